// SPDX-FileCopyrightText: 2026 The Nesoi authors
// SPDX-License-Identifier: Apache-2.0

#pragma once

#include "net/eventloop.h"

#include <map>
#include <set>
#include <string>

namespace nesoi::client
{

/// The versions in a response, by the names of the members of a collection. A single resource has the name "-". A
/// version is an ETag without quotes, so a later one has a greater text.
using MemberVersions = std::map<std::string, std::string>;

/// Returns the version that an ETag names, or an empty string.
std::string versionOfTag(const std::string &etag);

/// Returns the least version that has this `updated_at`, or an empty string if the text is no time.
std::string versionOfTime(const std::string &updatedAt);

/// Returns an entry to add to the versions in a collection: the latest version that the node has there. It is no member
/// itself. It may be a heartbeat that the response lacks, or belong to a member that is deleted or filtered out.
MemberVersions latestVersion(const std::string &name, const std::string &updatedAt);

/// Returns the latestVersion(), or else the greatest version, or an empty string if there is none.
std::string newestVersion(const MemberVersions &members);

/// How far a client has followed a path. It tells whether a response shows an older state.
///
/// The ETags of a collection have no order. So a collection is as new as its newest member, and of two collections with
/// the same newest member, the one that still has a removed member is older. Paths without versions are never older.
class WatchPosition
{
public:
    /// text: from toText(). It is ignored if it is damaged or belongs to another path.
    explicit WatchPosition(std::string path, const std::string &text = {});

    [[nodiscard]] std::string toText() const;
    /// Returns the `updated_at` of the newest version, or an empty string if there is none.
    [[nodiscard]] std::string updatedAt() const;
    [[nodiscard]] bool isSingleResource() const { return m_isSingle; }

    /// response: has the status 200 or 404.
    [[nodiscard]] MemberVersions versionsIn(const HttpResponse &response) const;
    [[nodiscard]] bool isLater(const MemberVersions &members) const { return newestVersion(members) > m_version; }
    /// hasSeenNewest: the node has responded to seenPath(), so it knows why the newest member is missing.
    [[nodiscard]] bool isOlder(const MemberVersions &members, bool hasSeenNewest) const;
    /// Returns whether a member that has disappeared is there again, and no member is later.
    [[nodiscard]] bool hasReturnedMember(const MemberVersions &members) const;
    /// Returns a path that a node refuses with `not-yet-seen` unless it has the newest version, a later one, or its
    /// deletion.
    [[nodiscard]] std::string seenPath() const;

    void advance(const MemberVersions &members);

private:
    std::string m_path;
    bool m_isSingle;
    std::string m_name; ///< Of the newest member so far; it may have been removed
    std::string m_version; ///< Of that member; empty if there was none
    std::set<std::string> m_removed; ///< Members that have disappeared since that version arrived
    MemberVersions m_members; ///< Of the last response; only the newest one after a restart
};

} // namespace nesoi::client
