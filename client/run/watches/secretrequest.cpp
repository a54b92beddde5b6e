// SPDX-FileCopyrightText: 2026 The Nesoi authors
// SPDX-License-Identifier: Apache-2.0

#include "run/watches/secretrequest.h"
#include "base/document.h"
#include "base/output.h"
#include "common/review/pinchanges.h"

#include <chrono>
#include <utility>
#include <vector>

namespace nesoi::client
{

namespace
{

constexpr std::size_t maxPinsPerRequest = 50;

/// Returns the secret that a refusal names, or else some of those that were requested.
std::string secretsInRefusal(const HttpResponse &response, const SecretPins &pins)
{
    if (const std::string secret = ApiProblem::parse(response.body).facts.secret; pins.contains(secret))
        return "The secret " + secret;
    std::vector<std::string> names;
    for (const auto &[name, id] : pins)
        names.push_back(name);
    return (names.size() == 1 ? "The secret " : "One of the secrets ") + listOf(names, 3);
}

SecretFailure failureOfSecrets(const HttpResponse &response, const SecretPins &pins)
{
    using enum SecretFailure::Kind;
    const auto failure = [&](SecretFailure::Kind kind, const char *cause) {
        return SecretFailure{kind, secretsInRefusal(response, pins) + " cannot be read: " + cause,
                             response.status == 200 ? "The response lacks a value." : problemOf(response)};
    };
    if (hasProblemType(response, "secret-destroyed"))
        return failure(Destroyed, "Its pinned version is destroyed.");
    if (hasProblemType(response, "no-secret"))
        return failure(Doubtful, "No node has its pinned version.");
    if (hasProblemType(response, "no-secrets-key") || hasProblemType(response, "secret-unreadable"))
        return failure(Doubtful, "No node can decrypt it.");
    if (response.status == 403 && !hasProblemType(response, "token-changed"))
        return failure(response.mayBeOutdated() ? Doubtful : Forbidden,
                       "The token has no read permission on it. Add that with `nesoi token set`.");
    if (response.status == 0 || isUnavailable(response))
        return failure(NoNode, "No node is available.");
    return failure(Doubtful, "The nodes refuse the request.");
}

} // namespace

SecretRequest::SecretRequest(EventLoop &loop, Nodes &nodes)
    : m_nodes(nodes)
    , m_request(loop, nodes)
{
}

void SecretRequest::send(SecretPins pins, Done done)
{
    m_pending = std::move(pins);
    m_done = std::move(done);
    m_values.clear();
    m_node = m_nodes.current;
    requestNextPart();
}

void SecretRequest::requestNextPart()
{
    m_part.clear();
    while (!m_pending.empty() && m_part.size() < maxPinsPerRequest)
        m_part.insert(m_pending.extract(m_pending.begin()));
    m_failedNodes = 0;
    askNode();
}

void SecretRequest::askNode()
{
    HttpRequest request;
    request.url = withPinParameters("/secret-values", m_part);
    request.timeout = std::chrono::seconds(5);
    request.progressRestartsTimeout = true;
    request.maxResponse *= 2; // JSON needs six bytes for a control character.
    m_request.sendTo(m_node, std::move(request), [this](const HttpResponse &response) { receive(response); });
}

void SecretRequest::receive(const HttpResponse &response)
{
    if (takeValues(response))
        return m_pending.empty() ? finish(std::move(m_values)) : requestNextPart();
    if (SecretFailure failure = failureOfSecrets(response, m_part); m_failedNodes == 0 || failure.kind > m_failure.kind)
        m_failure = std::move(failure);
    if (++m_failedNodes == m_nodes.count() || m_failure.kind > SecretFailure::Kind::Doubtful)
        return finish(m_failure);
    m_node = (m_node + 1) % m_nodes.count();
    askNode();
}

/// Returns false unless the response has all values of the part.
bool SecretRequest::takeValues(const HttpResponse &response)
{
    const ConfigValue values = response.status == 200 ? parseResponse(response.body) : ConfigValue();
    for (const auto &[name, id] : m_part) {
        if (values.at(name).type != ConfigValue::Type::String)
            return false;
        m_values[name] = values.at(name).text;
    }
    return true;
}

void SecretRequest::finish(Result<SecretValues, SecretFailure> result)
{
    const Done done = std::exchange(m_done, {}); // It may send the next request.
    done(std::move(result));
}

} // namespace nesoi::client
