// SPDX-FileCopyrightText: 2026 The Nesoi authors
// SPDX-License-Identifier: Apache-2.0

#include "run/watches/secretresolver.h"
#include "base/output.h"

#include <algorithm>
#include <chrono>
#include <memory>
#include <utility>

namespace nesoi::client
{

using namespace std::chrono_literals;

SecretResolver::SecretResolver(EventLoop &loop, Nodes &nodes, std::string application, bool needsFile,
                               std::function<void()> changed)
    : m_application(std::move(application))
    , m_needsFile(needsFile)
    , m_changed(std::move(changed))
    , m_request(loop, nodes)
    , m_retry(loop, [this] { request(); })
{
}

void SecretResolver::resolve(SharedOffer offer, Clock::duration patience, const SecretResolver &other)
{
    m_request.cancel();
    m_retry.stop();
    m_offer = m_result = std::move(offer);
    if (!m_offer || m_offer->configuration.pins.empty())
        return;
    SecretValues values;
    for (const SecretResolver *source : {&other, &std::as_const(*this)}) {
        for (const auto &[name, value] : source->m_values) {
            const auto pin = m_offer->configuration.pins.find(name);
            if (pin != m_offer->configuration.pins.end() && pin->second == source->m_pins.at(name))
                values.emplace(name, value);
        }
    }
    m_pins = m_offer->configuration.pins;
    m_values = std::move(values);
    m_result.reset();
    m_patience = patience;
    m_pause = {};
    m_failingSince.reset();
    m_problem.clear();
    m_values.size() == m_pins.size() ? complete() : request();
}

void SecretResolver::request()
{
    SecretPins missing = m_pins;
    std::erase_if(missing, [this](const auto &pin) { return m_values.contains(pin.first); });
    m_request.send(std::move(missing), [this](Result<SecretValues, SecretFailure> values) { receive(values); });
}

void SecretResolver::receive(Result<SecretValues, SecretFailure> &values)
{
    const SharedOffer before = m_result;
    if (values) {
        m_values.merge(*values);
        complete();
    } else {
        processFailure(values.error());
    }
    if (m_result != before)
        m_changed();
}

void SecretResolver::processFailure(const SecretFailure &failure)
{
    using enum SecretFailure::Kind;
    if (failure.problem != std::exchange(m_problem, failure.problem))
        log("The secrets of " + m_application + " cannot be read: " + failure.problem);
    const Clock::time_point since = m_failingSince.value_or(Clock::now());
    m_failingSince = failure.kind == NoNode ? std::nullopt : std::optional(since);
    if (failure.kind > Doubtful || m_patience == 0s || (failure.kind == Doubtful && Clock::now() - since >= m_patience))
        fail(failure.detail);
    if (failure.kind == Destroyed || (m_result && m_offer->isCandidate())) // The refusal of a candidate is final.
        return;
    m_pause = std::clamp<Clock::duration>(2 * m_pause, 250ms, m_result ? 15s : 2s);
    m_retry.start(m_pause - randomDelay(m_pause / 2));
}

void SecretResolver::complete()
{
    Result<Configuration, Error> configuration = withSecrets(m_offer->configuration, m_values, m_needsFile);
    if (!configuration)
        return fail(configuration.error().text);
    if (std::exchange(m_warnedVersion, m_offer->version()) != m_offer->version()) {
        for (const std::string &warning : configuration->secretWarnings)
            log("Warning: " + m_application + ": " + warning);
    }
    Offer offer = *m_offer;
    offer.configuration = *std::move(configuration);
    if (!offer.isCandidate())
        offer.document = documentToKeep(offer.document, m_values);
    m_result = std::make_shared<const Offer>(std::move(offer));
}

void SecretResolver::fail(const std::string &detail)
{
    if (!m_result || m_result->failure != detail)
        m_result = std::make_shared<const Offer>(
            Offer{.configuration = {.version = m_offer->version()}, .source = m_offer->source, .failure = detail});
}

} // namespace nesoi::client
