// SPDX-FileCopyrightText: 2026 The Nesoi authors
// SPDX-License-Identifier: Apache-2.0

#pragma once

#include "net/nodes.h"

#include <cstddef>
#include <map>
#include <set>
#include <string>
#include <vector>

namespace nesoi::client
{

/// Follows each message that relies on instances. Without --srv, `nesoi run` registers nothing.
inline constexpr char onlySrvNote[] = "Nesoi sees only the instances that run with --srv.";

/// Finds the live instances of applications, to tell the user how many of them a direct write affects, and how.
///
/// Create it before the write, because instances may exit right after it. It counts for at most two seconds, and asks
/// about turns for as long. It never fails, and says so if it may have missed instances. It does not change which node
/// the command uses.
class AffectedInstances
{
public:
    /// paths: what the command may write. Only applications and their files count, and "/app" stands for all of them.
    /// patchName: if the write changes only this patch, just the instances count that get it.
    AffectedInstances(Nodes &nodes, const std::vector<std::string> &paths, std::string patchName = {});

    /// etag: of the version that was written; empty if it is unknown.
    void logChange(const std::string &path, const std::string &etag);
    /// Says so if the write takes turns. This is all that a creation needs, whose name instances may still use.
    void logTurns(const std::string &path, const std::string &etag);
    void logPlannedChange(const std::string &path); ///< For a dry run
    void logDeletion(const std::string &path); ///< Also says so if it has found no instance.
    /// Compat(0.1.0): Names the instances whose `nesoi run` cannot deliver files.
    void warnOfOldHosts(const std::string &path);

    /// Returns whether instances must wait for a turn to get the stored version. updatedAt: of that version.
    [[nodiscard]] bool waitFor(const std::string &application, const std::string &updatedAt);
    [[nodiscard]] bool areAllKnown() const { return m_doubt.empty(); }
    /// Returns why instances may be missing, as a phrase.
    [[nodiscard]] const std::string &doubt() const { return m_doubt; }
    [[nodiscard]] const std::set<std::string> &hostsOf(const std::string &application)
    {
        return m_users[application].hosts;
    }

private:
    class Reader;
    struct Laggard {
        std::string host;
        std::string version;
    };
    struct Users {
        std::set<std::string> hosts;
        std::vector<std::string> oldHosts;
        std::map<std::string, Laggard> laggards; ///< For each service, the host with the oldest version
        bool areWaiting = false; ///< A host says so.
    };

    void search(Reader &reader, const std::set<std::string> &applications);
    void readService(Reader &reader, const std::string &service);
    void leaveOutForbiddenHosts(Reader &reader, const std::string &subject);
    void logCount(const std::string &path, const std::string &subject, const char *verb, const std::string &consequence,
                  const std::string &advice = {});
    [[nodiscard]] HttpResponse readAsHost(const std::string &application, const std::string &host);

    Nodes &m_nodes;
    Clock::duration m_timeForTurns; ///< What is left of it
    std::string m_patchName;
    std::map<std::string, Users> m_users; ///< By the paths of the applications
    std::string m_doubt; ///< Why instances may be missing; empty if all were found
    bool m_hasLoggedDoubt = false;
    bool m_hasLoggedSrvNote = false;
};

} // namespace nesoi::client
