// SPDX-FileCopyrightText: 2026 The Nesoi authors
// SPDX-License-Identifier: Apache-2.0

#pragma once

#include "net/eventloop.h"

#include <cstddef>
#include <future>
#include <map>
#include <string>
#include <vector>

namespace nesoi::client
{

/// One node that can get a request: a URL, or one machine behind its name.
struct NodeTarget {
    std::string url;
    std::string addresses{}; ///< HttpRequest::addresses
    bool sharesUrl = false; ///< Other targets have the same one.

    /// Returns what names the node in messages.
    [[nodiscard]] std::string name() const;
    /// Returns the value of HttpRequest::node.
    [[nodiscard]] std::string key() const { return url + ' ' + addresses; }
    bool operator==(const NodeTarget &) const = default;
};

/// Sorts the URLs or addresses of nodes into the order of one instance (rendezvous hashing). So a fleet is spread
/// evenly, and so are the instances of a node that fails. A new node takes over only its own share.
void spreadOverNodes(std::vector<std::string> &nodes, const std::string &instance);

/// Looks up the names in the URLs of nodes, each on a thread of its own. So a look-up outlives the request that has
/// begun it, and the last known addresses stay in use until it succeeds.
class NodeNames
{
public:
    /// Returns at least one target for each URL, and begins the look-up of each new name. spreadKey: may be empty
    [[nodiscard]] std::vector<NodeTarget> targetsOf(const std::vector<std::string> &urls, const std::string &spreadKey);
    /// Looks up the names again, but each at most once in a few seconds.
    void refresh();
    /// Returns whether the first look-up for this URL is still running.
    [[nodiscard]] bool isAwaited(const std::string &url) const;

private:
    using Addresses = std::vector<std::string>;

    struct Name {
        std::string host{}; ///< Empty if it is left to libcurl
        Addresses addresses{};
        std::shared_future<Addresses> lookup{}; ///< Valid until its result has been taken
        Clock::time_point nextLookup{};
        bool hasResult = false;

        void lookUp();
        void takeResult();
    };

    std::map<std::string, Name> m_names; ///< For each URL
};

} // namespace nesoi::client
