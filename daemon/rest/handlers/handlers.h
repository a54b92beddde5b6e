// SPDX-FileCopyrightText: 2026 The Nesoi authors
// SPDX-License-Identifier: Apache-2.0

#pragma once

#include "http/requesthandler.h"
#include "resource/resourcepath.h"
#include "rest/access/tokenindex.h"
#include "rest/nodecontext.h"

#include <QByteArray>

#include <optional>
#include <string>

namespace nesoi
{

class EventStreams;
class LongPolls;
class RequestBatches; // NOLINT(cppcoreguidelines-virtual-class-destructor): it is final.
class Searches;
class Transfers;
struct ConsulQuery;

/// What the handlers of one worker share.
struct WorkerContext {
    WriteListener &writes; ///< Responds to the writes of clients when they are on disk.
    Transfers &transfers;
    RequestBatches &batches;
    Searches &searches;
    LongPolls &longPolls;
    EventStreams &streams;
};

/// A request that the client may send. It is valid only while its handler runs: copy what is needed later.
struct ApiCall {
    const NodeContext &node;
    const WorkerContext &worker;
    const Request &request;
    const Target &target;
    /// The resource or collection with which the path begins. Only routes whose Access refers to one have
    /// it. For Access::Consul, it is the scope of the query, if there is one.
    const std::optional<ResourcePath> &resource;
    const TokenPointer &access; ///< The client's token.
    Handling &handling;
    const Result<ConsulQuery, Problem> *consulQuery; ///< Null unless the route has Access::Consul.

    /// Returns the path behind the resource, such as "/history/previous", without a slash at its end.
    [[nodiscard]] QByteArrayView rest() const;
    /// Returns whether the client wants the bare file of an application.
    [[nodiscard]] bool isOfFile() const { return rest().startsWith("/config") || pathInFolder(); }
    /// Returns the PATH of /app/NAME/files/PATH, which is not checked yet.
    [[nodiscard]] std::optional<std::string> pathInFolder() const;
    /// Returns Token::client(), or an empty text in open mode.
    [[nodiscard]] QByteArray identity() const { return access ? access->client() : QByteArray(); }
    /// Returns Record::client.
    [[nodiscard]] QByteArray client() const { return access ? access->client() : request.client; }
    /// Returns what the URIs in a response begin with, such as "https://nesoi.example/config": a scheme, a host and
    /// perhaps a path, without a slash at the end.
    ///
    /// This is --public-url if it is set. Otherwise it is how the client addressed the node, or the proxy in front of
    /// it: X-Forwarded-Proto, X-Forwarded-Host and X-Forwarded-Prefix if they are given and valid, else its own scheme
    /// and the Host field.
    [[nodiscard]] QByteArray baseUrl() const;
};

// The handlers of the route table. They run on the worker's thread, unless LargeRequests takes them. Each returns the
// response, or returns nothing and sends it later with Request::reply().

// readhandler.cpp
std::optional<Response> getResource(const ApiCall &call);
std::optional<Response> getEvents(const ApiCall &call);
// recordhandler.cpp
std::optional<Response> putRecord(const ApiCall &call);
std::optional<Response> postKeepAlive(const ApiCall &call);
std::optional<Response> deleteRecord(const ApiCall &call);
std::optional<Response> postHook(const ApiCall &call);
// applicationhandler.cpp
std::optional<Response> putFile(const ApiCall &call);
// folderhandler.cpp
std::optional<Response> putFolderFile(const ApiCall &call);
std::optional<Response> deleteFolderFile(const ApiCall &call);
// tokenhandler.cpp
std::optional<Response> putToken(const ApiCall &call);
std::optional<Response> postRotation(const ApiCall &call);
std::optional<Response> getLeftovers(const ApiCall &call);
// policyhandler.cpp
std::optional<Response> putPolicy(const ApiCall &call);
std::optional<Response> getPolicyOfApplication(const ApiCall &call);
// secrethandler.cpp
std::optional<Response> putSecret(const ApiCall &call);
std::optional<Response> getSecretValue(const ApiCall &call);
std::optional<Response> getSecretValues(const ApiCall &call);
std::optional<Response> deleteSecretVersion(const ApiCall &call);
// secretkeyhandler.cpp
std::optional<Response> getSecretKeys(const ApiCall &call);
std::optional<Response> postReencryption(const ApiCall &call);
// secretlisthandler.cpp
std::optional<Response> getSecrets(const ApiCall &call);
std::optional<Response> getSecret(const ApiCall &call);
std::optional<Response> getSecretsOfApplication(const ApiCall &call);
// hookhandler.cpp
std::optional<Response> getDeliveries(const ApiCall &call);
std::optional<Response> testHook(const ApiCall &call);
// historyhandler.cpp
std::optional<Response> getVersions(const ApiCall &call);
std::optional<Response> getVersion(const ApiCall &call);
std::optional<Response> getHistory(const ApiCall &call);
// peerhandler.cpp
std::optional<Response> postComparison(const ApiCall &call);
std::optional<Response> postHookRequest(const ApiCall &call);
std::optional<Response> postHistoryRequest(const ApiCall &call);
std::optional<Response> postWriteRequest(const ApiCall &call);
std::optional<Response> postSecretKeysRequest(const ApiCall &call);
std::optional<Response> postStatusReport(const ApiCall &call);
// statushandler.cpp
std::optional<Response> getIndex(const ApiCall &call);
std::optional<Response> getOpenApi(const ApiCall &call);
std::optional<Response> getLiveness(const ApiCall &call);
std::optional<Response> getReadiness(const ApiCall &call);
// Each in a file of its own
std::optional<Response> getExport(const ApiCall &call);
std::optional<Response> postImport(const ApiCall &call);
std::optional<Response> postRestore(const ApiCall &call);
std::optional<Response> getSearch(const ApiCall &call);
std::optional<Response> getOverview(const ApiCall &call);
std::optional<Response> getCluster(const ApiCall &call);
std::optional<Response> getMetrics(const ApiCall &call);
std::optional<Response> getPrometheusTargets(const ApiCall &call);

} // namespace nesoi
