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

/// Finds the live instances of applications, to tell the user how many of them a direct write affects.
///
/// Create it before the write, because instances may exit right after it. It reads for at most two seconds, never
/// fails, and says so if it may have missed instances. It does not change which node the command uses.
class AffectedInstances
{
public:
    /// paths: what the command may write. Only applications and their files count, and "/app" stands for all of them.
    /// patchName: if the write changes only this patch, just the instances count that get it.
    AffectedInstances(Nodes &nodes, const std::vector<std::string> &paths, std::string patchName = {});

    void logChange(const std::string &path);
    void logPlannedChange(const std::string &path); ///< For a dry run
    void logDeletion(const std::string &path);
    /// Compat(0.1.0): Names the instances whose `nesoi run` cannot deliver files.
    void warnOfOldHosts(const std::string &path);

private:
    class Reader;
    struct Users {
        std::set<std::string> hosts;
        std::vector<std::string> oldHosts;
    };

    void search(Reader &reader, const std::set<std::string> &applications);
    void readService(Reader &reader, const std::string &service);
    void leaveOutForbiddenHosts(Reader &reader, const std::string &subject);
    void logCount(const std::string &path, const std::string &subject, const char *verb,
                  const std::string &consequence);

    std::string m_patchName;
    std::map<std::string, Users> m_users; ///< By the paths of the applications
    std::string m_doubt; ///< Why instances may be missing; empty if all were found
    bool m_hasLoggedDoubt = false;
};

} // namespace nesoi::client
