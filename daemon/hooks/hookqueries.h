// SPDX-FileCopyrightText: 2026 The Nesoi authors
// SPDX-License-Identifier: Apache-2.0

#pragma once

#include "hooks/attemptlog.h"
#include "hooks/hookpeers.h"
#include "hooks/hookservice.h"
#include "hooks/notifier.h"

#include <QJsonObject>

#include <functional>
#include <optional>

namespace nesoi
{

/// Finds the states and attempts of web-hooks, and has tests sent. It asks the members that know, and responds to the
/// same requests from them. HookService describes the public functions.
///
/// Threads: "hooks".
class HookQueries
{
public:
    using TestHere = std::function<void(const ResourcePath &hook, const HookService::Tested &tested)>;
    HookQueries(const HookSetup &setup, const Notifier &notifier, const AttemptLog &attempts, HookPeers &peers,
                TestHere testHere);

    /// known: the states that earlier responses of the leader have brought.
    void states(HookSelection hooks, const HookService::StatesFound &found, ShownHookStates &&known = {});
    void attempts(const ResourcePath &hook, const HookService::AttemptsFound &found);
    void test(const ResourcePath &hook, const HookService::Tested &tested);
    /// Responds to the request of another member; with nothing if it is not valid.
    void respond(const QJsonObject &request, const HookPeers::Received &responded);

private:
    [[nodiscard]] std::optional<NetworkAddress> otherLeader() const; ///< Nothing if it is unknown or this node.
    [[nodiscard]] Members find(const HookSelection &hooks) const;
    [[nodiscard]] ShownHookStates ownStates(const Members &hooks);

    const HookSetup &m_setup;
    const Notifier &m_notifier;
    const AttemptLog &m_attempts;
    HookPeers &m_peers;
    const TestHere m_testHere; ///< Sends a test notification from this node.
    qint64 m_wallAhead = 0; ///< The wall clock minus the monotonic clock, in ms.
};

} // namespace nesoi
