// SPDX-FileCopyrightText: 2026 The Nesoi authors
// SPDX-License-Identifier: Apache-2.0

#pragma once

#include "client/transport/httpclient.h"
#include "resource/policy.h"

#include <QToolButton>

#include <optional>

namespace nesoi
{

class ClusterClient;

/// The lock beside the name of a protected application. A click shows the rules of its policy.
class PolicyLock : public QToolButton
{
    Q_OBJECT

public:
    PolicyLock(ClusterClient &client, QWidget *parent);

    /// Reads the policy of a resource. Most tokens get no events about policies, so call it again when it matters.
    void read(const std::optional<ResourcePath> &path);
    [[nodiscard]] const std::optional<Policy> &policy() const { return m_policy; }
    [[nodiscard]] bool needsApproval() const { return m_policy && m_policy->approvals > 0; }

Q_SIGNALS:
    void changed();

private:
    void setPolicy(std::optional<Policy> policy);

    ClusterClient &m_client;
    std::optional<ResourcePath> m_path;
    std::optional<Policy> m_policy;
    RequestHandle m_request;
};

} // namespace nesoi
