// SPDX-FileCopyrightText: 2026 The Nesoi authors
// SPDX-License-Identifier: Apache-2.0

#pragma once

#include "common/values/value.h"
#include "net/nodes.h"

#include <functional>
#include <optional>
#include <string>

// Finds out what became of a write. libcurl, a proxy or NodeRequest may send any request twice, and the client sees
// only the last response. So a refusal may be the result of the write's own first attempt.

namespace nesoi::client
{

/// The response that a command reports. If an earlier attempt has stored the write, it is the response to that attempt,
/// as far as it can be reconstructed.
struct WriteOutcome : HttpResponse {
    bool isUnknown = false; ///< The write may be stored or not. `error` says so, and what to check.

    /// Returns whether another write has come first, so that this one has certainly changed nothing.
    [[nodiscard]] bool isConflict() const { return status == 412 && !isUnknown; }
};

/// Returns whether a version of a resource is the one that a write makes.
using ResultTest = std::function<bool(const ConfigValue &)>;

/// Returns a test for a version that has the values of this document, apart from what nodes add.
ResultTest hasValuesOf(const std::string &path, const ConfigValue &document);

/// Sends the writes of commands, and reads back whenever the response alone does not tell the outcome.
class WriteSender
{
public:
    using Send = std::function<HttpResponse(HttpRequest)>;

    /// send: sends a request to these nodes, and waits for the response.
    WriteSender(Nodes &nodes, Send send);
    WriteSender(EventLoop &loop, Nodes &nodes);

    /// Sends a write that does not depend on an earlier read of the command.
    WriteOutcome send(HttpRequest request);
    /// Writes or deletes a resource only if it still has the version that the command has read.
    /// etag: empty if the resource did not exist. isResult: null for a deletion.
    WriteOutcome replace(HttpRequest request, const std::string &etag, const ResultTest &isResult);
    /// Writes a resource only if it does not exist.
    WriteOutcome create(HttpRequest request, const ResultTest &isResult);

private:
    /// What a write means to do with a resource; as for replace().
    struct Intent {
        std::string path;
        std::string etag;
        ResultTest isResult;
    };

    HttpResponse read(const std::string &path) { return m_send(commandRequest("GET", path)); }
    HttpResponse readState(const std::string &path, const HttpRequest &write);
    WriteOutcome put(HttpRequest request, const std::string &path);
    WriteOutcome remove(const HttpRequest &request, const std::string &path);
    WriteOutcome addSecretVersion(HttpRequest request, const std::string &path);
    WriteOutcome destroySecretVersion(HttpRequest request, const std::string &path);
    WriteOutcome judge(HttpResponse response, const Intent &intent);
    std::optional<WriteOutcome> searchHistory(const HttpResponse &response, const Intent &intent);
    bool isByOtherClient(const ConfigValue &entry);
    bool isByOtherClient(const std::string &path, const std::string &etag);
    WriteOutcome accept(HttpResponse version, const Intent &intent);

    Nodes &m_nodes;
    Send m_send;
    std::optional<std::string> m_tokenName; ///< Read when it is first needed
};

/// Returns whether the client has seen that a write may be stored, although the response is no success.
bool hasLostAttempt(const HttpResponse &response);

/// Notices the changes that an import or a restore does not list, because its first attempt has made them.
class UnlistedChanges
{
public:
    explicit UnlistedChanges(Nodes &nodes); ///< Must be called before the request is sent.

    /// Warns of the changes that this client has made since. For a response that lists none.
    void warn();

private:
    HttpResponse read(const std::string &path);

    Nodes &m_nodes;
    std::optional<std::string> m_lastChange; ///< Its `updated_at`; empty if there is none, nothing if it is unknown
};

} // namespace nesoi::client
