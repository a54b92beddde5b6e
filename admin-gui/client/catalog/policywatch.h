// SPDX-FileCopyrightText: 2026 The Nesoi authors
// SPDX-License-Identifier: Apache-2.0

#pragma once

#include "client/transport/httpclient.h"
#include "resource/policy.h"

#include <QHash>
#include <QMap>
#include <QObject>

#include <optional>

namespace nesoi
{

class ClusterClient;

/// All policies of a cluster.
class PolicySet
{
public:
    using Texts = QMap<QByteArray, QByteArray>; ///< By name. A deleted policy has a null text.

    [[nodiscard]] PolicySet with(const Texts &changes) const;
    /// Returns the policy that counts for all of a path or a Policy::covers, or null.
    [[nodiscard]] const Policy *find(const QByteArray &scope) const;
    [[nodiscard]] QByteArrayList scopes() const { return m_byScope.keys(); }
    [[nodiscard]] bool isEmpty() const { return m_byScope.isEmpty(); }

private:
    Texts m_texts;
    QHash<QByteArray, Policy> m_byScope;
};

/// Follows GET /policies, if the token may read it.
class PolicyWatch : public QObject
{
    Q_OBJECT

public:
    [[nodiscard]] static const PolicyWatch &of(ClusterClient &client); ///< The client owns it.

    [[nodiscard]] const std::optional<PolicySet> &policies() const { return m_policies; } ///< Nothing: not known.
    [[nodiscard]] const Policy *find(const QByteArray &path) const
    {
        return m_policies ? m_policies->find(path) : nullptr;
    }

Q_SIGNALS:
    void changed();

private:
    explicit PolicyWatch(ClusterClient &client);
    void read();
    void processResponse(const ApiResponse &response);

    ClusterClient &m_client;
    std::optional<PolicySet> m_policies;
    RequestHandle m_request;
    QByteArray m_etag;
    bool m_hasFailed = false;
};

} // namespace nesoi
