// SPDX-FileCopyrightText: 2026 The Nesoi authors
// SPDX-License-Identifier: Apache-2.0

#pragma once

#include "config/rollout/latecomerrule.h"
#include "net/nodes.h"
#include "rules/versionrule.h"

#include <functional>
#include <optional>
#include <string>

namespace nesoi
{

/// Runs a LatecomerRule while the application of a VersionRule is deferred, and asks the nodes for the host's place.
class LatecomerWatch
{
public:
    /// application, host: their paths. changed: called if the VersionRule must choose again, or state() has changed.
    LatecomerWatch(EventLoop &loop, Nodes &nodes, std::string application, std::string host, VersionRule &versions,
                   std::function<void()> changed);

    /// Call it after each choice of the VersionRule.
    void update();
    /// See LatecomerRule::shareTurn().
    void shareTurn();
    /// See ApplicationWatch::setHealthy(). loaded: the version that the program has.
    void setHealthy(bool isHealthy, const SharedOffer &loaded);
    /// Returns nothing unless the host is a latecomer.
    [[nodiscard]] std::optional<LateState> state() const;

private:
    void ask();
    void receive(const HttpResponse &response);
    void beginTrial();

    std::string m_application;
    std::string m_host;
    VersionRule &m_versions;
    std::function<void()> m_changed;
    SharedOffer m_deferred; ///< What m_rule is about; may be null
    LatecomerRule m_rule;
    bool m_isHealthy = false;
    NodeRequest m_request;
    Timer m_pause;
};

} // namespace nesoi
