// SPDX-FileCopyrightText: 2026 The Nesoi authors
// SPDX-License-Identifier: Apache-2.0

#pragma once

#include "common/files/editing/secretvalues.h"
#include "common/values/secretreferences.h"
#include "net/nodes.h"

#include <cstddef>
#include <cstdint>
#include <functional>
#include <string>

namespace nesoi::client
{

/// Why the values of secrets cannot be read.
struct SecretFailure {
    /// A later kind says more.
    enum class Kind : std::uint8_t {
        NoNode, ///< No node has responded.
        Doubtful, ///< The nodes that respond may only be behind, or lack the key.
        Forbidden,
        Destroyed,
    };

    Kind kind = Kind::NoNode;
    std::string detail{}; ///< A fixed sentence that names the secret
    std::string problem{}; ///< problemOf() the response, for the log
};

/// Reads versions of secrets, with one request for each 50. It asks the nodes in turn, until one has the values or
/// refuses them for certain.
class SecretRequest
{
public:
    using Done = std::function<void(Result<SecretValues, SecretFailure>)>;

    SecretRequest(EventLoop &loop, Nodes &nodes);

    /// Cancels the previous request. pins: at least one.
    void send(SecretPins pins, Done done);
    void cancel() { m_request.cancel(); }

private:
    void requestNextPart();
    void askNode();
    void receive(const HttpResponse &response);
    [[nodiscard]] bool takeValues(const HttpResponse &response);
    void finish(Result<SecretValues, SecretFailure> result);

    Nodes &m_nodes;
    NodeRequest m_request;
    Done m_done;
    SecretPins m_pending;
    SecretPins m_part; ///< In flight
    SecretValues m_values;
    std::size_t m_node = 0; ///< Index in Nodes::targets
    std::size_t m_failedNodes = 0; ///< For this part
    SecretFailure m_failure;
};

} // namespace nesoi::client
