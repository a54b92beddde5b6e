// SPDX-FileCopyrightText: 2026 The Nesoi authors
// SPDX-License-Identifier: Apache-2.0

#pragma once

#include "http/requesthandler.h"
#include "http/response.h"
#include "http/target.h"
#include "resource/problem.h"
#include "resource/resourcepath.h"
#include "rest/access/tokenindex.h"
#include "result.h"
#include "store/entitytag.h"
#include "store/store.h"

#include <QByteArrayView>

#include <chrono>
#include <iterator>
#include <memory>
#include <optional>
#include <string>
#include <vector>

namespace nesoi
{

struct ConsulQuery;
struct InstancePoll;

/// A GET or HEAD of a resource or a collection. It can be repeated after the HTTP request is gone.
struct Read {
    ResourcePath path;
    // Of collections:
    Selection selection{};
    bool onlyMaster = false; ///< Of a Service: only the master.
    bool onlyAlive = false; ///< Of a Service: only live hosts.
    QByteArray preferredLabel{}; ///< Of a Service: only the live hosts with this label, if there are any.
    std::optional<QByteArray> since{}; ///< Of a Service: only the difference from this state.
    std::optional<ResourcePath> electionFor{}; ///< Of a Service: only what this host needs for an election.
    bool onlyNames = false; ///< Of Services: without their hosts.

    // Of a record:
    /// ?seen=: a version that the client knows. The response must not be older.
    std::optional<RecordVersion> seen{};
    bool isOfFile = false; ///< Of an Application: only its bare file.
    std::optional<std::string> pathInFolder{}; ///< Of that file, if it is one of a folder
    QByteArray rolloutHost{}; ///< Of a Rollout, its Turns or an Application: the path of the client's host.
    bool isInService = false; ///< Of Turns: the place of that host in the queue of its service.
    std::optional<QByteArray> rolloutTag{}; ///< Of an Application: the tag of that part, as the client knows it.

    Precondition conditions{};
    QByteArray baseUrl{}; ///< The beginning of links: ApiCall::baseUrl().
    std::optional<std::chrono::seconds> wait{}; ///< Prefer: wait.
    /// By the steady clock, unless it may wait. A text that was printed after this time is new enough.
    std::optional<qint64> arrivedAtUs{};
    TokenPointer access{}; ///< The client's token. Members of a collection that it may not read are left out.
    /// If set, this is a blocking query of Consul's API, and only `path` and `access` count besides it.
    std::shared_ptr<const ConsulQuery> consul{};
    QByteArray statusOf{}; ///< If set, this is GET /status for the entries below this path, and `path` does not count.
    bool listsUses = false; ///< Of the status: also the applications that have instances.
    std::shared_ptr<InstancePoll> instances{}; ///< If this is set as well, it is GET /instances.

    /// Creates a read from a request. Returns a 400 Problem if the query or a condition is invalid.
    [[nodiscard]] static Result<Read, Problem> of(const ResourcePath &path, const Request &request);

    /// Returns whether the client may read all members of the collection.
    [[nodiscard]] bool mayReadAll() const;
    /// Returns whether it may, and no Selection leaves any of them out.
    [[nodiscard]] bool isWhole() const { return selection == Selection() && mayReadAll(); }
    /// Returns whether the client waits for changes, which the refreshes of hosts are not.
    [[nodiscard]] bool isFollower() const;
    /// Returns the selected members of the collection that the client may read, and their entity tag.
    [[nodiscard]] Members members(const Store &store) const;

    /// Returns whether the node has the version that the client knows, or a later one.
    [[nodiscard]] bool isSeen(const Store &store) const;

    /// Returns whether this response contains nothing new, so a client with Prefer: wait should wait. This is a 304, a
    /// response in which hosts of a service were merely refreshed, or a 404 if the client knows nothing of the
    /// resource.
    [[nodiscard]] bool isUnchanged(const Response &response) const;

    bool operator==(const Read &) const = default;
};

/// Removes the members of a page beyond its limit; −1: unlimited. Returns whether there were any.
template <typename Member>
[[nodiscard]] bool cutPage(std::vector<Member> &members, qsizetype limit)
{
    const bool more = limit >= 0 && std::ssize(members) > limit;
    if (more)
        members.resize(static_cast<size_t>(limit));
    return more;
}

/// Parses If-Match and If-None-Match. Returns a 400 Problem if one of them is malformed.
[[nodiscard]] Result<Precondition, Problem> parseConditions(const Request &request);

/// Evaluates the conditions of a GET, given the tag of its response. Returns a 304, a 412, or nothing if the response
/// should be sent (RFC 9110, 13.2.2).
[[nodiscard]] std::optional<Response> answerConditions(const Precondition &conditions, const QByteArray &entityTag);

/// Maximum time that a read may wait. A longer preference is shortened to it.
inline constexpr std::chrono::seconds maxWait{300};

/// Parses "wait=SECONDS" in a Prefer field (RFC 7240). Returns nothing if it is missing or invalid, because unknown
/// preferences are ignored and never an error. If there are several, the first one counts.
[[nodiscard]] std::optional<std::chrono::seconds> waitPreference(QByteArrayView prefer);
/// Returns whether a Prefer field has a preference with this name.
[[nodiscard]] bool hasPreference(QByteArrayView prefer, QByteArrayView name);

} // namespace nesoi
