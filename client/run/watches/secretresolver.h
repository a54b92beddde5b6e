// SPDX-FileCopyrightText: 2026 The Nesoi authors
// SPDX-License-Identifier: Apache-2.0

#pragma once

#include "base/configuration.h"
#include "run/watches/secretrequest.h"

#include <functional>
#include <optional>
#include <string>

namespace nesoi::client
{

/// Replaces the references in an offer by the values of their secrets. After a failure that may pass, it tries again
/// with growing pauses. It keeps the last values, so that an unchanged pin needs no request.
class SecretResolver
{
public:
    /// application: its path. needsFile: see withSecrets(). changed: called if result() changes after resolve().
    SecretResolver(EventLoop &loop, Nodes &nodes, std::string application, bool needsFile,
                   std::function<void()> changed);

    /// Starts on another offer, which may be null. It also uses the values that the other resolver has.
    ///
    /// patience: how long the nodes may respond without a value before this counts as a failure. Unless it is zero, an
    /// outage of all nodes never does.
    void resolve(SharedOffer offer, Clock::duration patience, const SecretResolver &other);

    [[nodiscard]] const SharedOffer &offer() const { return m_offer; }
    /// Returns the offer with its secrets, or with a failure. Returns null until one of them is known.
    [[nodiscard]] const SharedOffer &result() const { return m_result; }
    [[nodiscard]] bool isWaiting() const { return m_offer && !m_result; }

private:
    void request();
    void receive(Result<SecretValues, SecretFailure> &values);
    void processFailure(const SecretFailure &failure);
    void complete();
    void fail(const std::string &detail);

    std::string m_application;
    bool m_needsFile;
    std::function<void()> m_changed;
    SecretRequest m_request;
    Timer m_retry;
    SharedOffer m_offer;
    SharedOffer m_result;
    SecretPins m_pins; ///< Of the last offer that had some
    SecretValues m_values; ///< Those of m_pins that are known
    Clock::duration m_patience{};
    Clock::duration m_pause{}; ///< The last one between two requests
    std::optional<Clock::time_point> m_failingSince; ///< Nothing while no node responds
    std::string m_problem; ///< The last one that was logged
    std::string m_warnedVersion; ///< The last one whose warnings were logged
};

} // namespace nesoi::client
