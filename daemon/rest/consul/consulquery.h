// SPDX-FileCopyrightText: 2026 The Nesoi authors
// SPDX-License-Identifier: Apache-2.0

#pragma once

#include "http/response.h"
#include "http/target.h"
#include "resource/problem.h"
#include "resource/resourcepath.h"
#include "resource/token.h"
#include "result.h"

#include <QByteArray>
#include <QByteArrayList>

#include <chrono>
#include <optional>

namespace nesoi
{

/// A response up to about this size is made at once, and all clients share it. A larger one is sent in parts.
inline constexpr qsizetype maxWholeConsulBytes = 2 * 1024 * 1024;

/// The part of a key that selects applications: "app/NAME" or "config/NAME/…".
struct KeyScope {
    bool hasFiles = false; ///< Keys below "app/" may match.
    bool hasValues = false; ///< Keys below "config/" may match.
    QByteArray spelling{}; ///< The name as the client wrote it. Spring has a comma in front of a profile.
    QByteArray name{}; ///< The name of the application, or its beginning.
    bool isWholeName = false;
};

/// A GET of Consul's API (docs/reference/consul.md). It can be repeated after the HTTP request is gone.
struct ConsulQuery {
    enum class Endpoint : quint8 {
        // From the hosts:
        ServiceHealth,
        ServiceChecks,
        ChecksInState,
        NodeChecks,
        Services,
        Service,
        Nodes,
        Node,
        // From the applications:
        Keys,
        // From the cluster:
        Datacenters,
        Agent,
        Leader,
        Peers,
    };
    enum class KeyForm : quint8 { Entry, Raw, Entries, Names }; ///< Without a parameter, ?raw, ?recurse, ?keys.

    Endpoint endpoint = Endpoint::Agent;
    QByteArray argument{}; ///< The rest of the path: a service, a node, a state or a key.
    /// The resource or collection that has the data. It decides on rights and waiting. Nothing: the cluster.
    std::optional<ResourcePath> scope{};
    QByteArrayList tags{}; ///< An instance must have all of them.
    bool onlyPassing = false;
    KeyForm keyForm = KeyForm::Entry;
    QByteArray separator{};
    bool isPretty = false;
    quint64 index = 0; ///< What the client has seen; 0: nothing, so it does not wait.
    std::chrono::milliseconds wait{};

    /// Returns a 400 Problem for all that the view cannot respond to as Consul would.
    [[nodiscard]] static Result<ConsulQuery, Problem> parse(const Target &target);

    [[nodiscard]] bool isOfService() const
    {
        return endpoint == Endpoint::ServiceHealth || endpoint == Endpoint::ServiceChecks
            || endpoint == Endpoint::Service;
    }
    [[nodiscard]] bool isOfNode() const { return endpoint == Endpoint::Node || endpoint == Endpoint::NodeChecks; }
    [[nodiscard]] bool isOfPrefix() const { return keyForm == KeyForm::Entries || keyForm == KeyForm::Names; }
    [[nodiscard]] bool isOfRawValue() const { return endpoint == Endpoint::Keys && keyForm == KeyForm::Raw; }
    [[nodiscard]] KeyScope keyScope() const;
    /// Returns a text that is equal for queries with the same body. restriction: the client's token, unless it may read
    /// all that the query can find.
    [[nodiscard]] QByteArray cacheKey(const Token *restriction) const;
    /// Returns whether the response has the index that the client has seen.
    [[nodiscard]] bool isUnchanged(const Response &response) const;
};

/// The body of a response of the view.
struct ConsulAnswer {
    int status = 200;
    QByteArray body{};
    quint64 hash = 0; ///< Of what a blocking query waits for. It is the same on all nodes.
    quint64 modifyIndex = 0; ///< Of a single key, otherwise 0.
    BodySourceFactory source{}; ///< If set, it makes the body.
    std::optional<Problem> refusal{}; ///< If set, the node lacks the memory for the answer.
};

/// Returns an answer whose hash is that of its body.
[[nodiscard]] ConsulAnswer consulAnswerOf(QByteArray body);
/// Indents the body if the query asks for it.
[[nodiscard]] ConsulAnswer finishConsulAnswer(const ConsulQuery &query, ConsulAnswer answer);

/// Returns the smallest number from `seen` on whose low 32 bits are `hash`. So all nodes agree on whether a client has
/// the present state, and its index never goes back. It is never 0, and begins again before it reaches 2^53.
[[nodiscard]] quint64 nextConsulIndex(quint64 seen, quint32 hash);

/// Returns whether a decoded path belongs to Consul's API.
[[nodiscard]] inline bool isConsulPath(QByteArrayView path)
{
    return path.startsWith("/v1/");
}

} // namespace nesoi
