// SPDX-FileCopyrightText: 2026 The Nesoi authors
// SPDX-License-Identifier: Apache-2.0

#pragma once

#include "client/jobs/namepattern.h"
#include "client/jobs/requestqueue.h"
#include "resource/rules.h"
#include "store/exportdocument.h"

#include <QObject>

#include <chrono>
#include <optional>

namespace nesoi
{

inline constexpr RequestLimits exportLimits{.timeout = std::chrono::seconds(60), .maxResponseBytes = 512 << 20};

/// Reads resources for a token that GET /export would refuse. Unlike an export, they are not from a single moment.
///
/// Threads: one, with Qt's event loop.
class PartialExport : public QObject
{
    Q_OBJECT

public:
    /// What is read. Without an application and a pattern, it is all that the token may read.
    struct Scope {
        std::optional<ResourcePath> application{}; ///< Only this application and its schema.
        std::optional<NamePattern> pattern{}; ///< Only the applications that match, and their schemas.
        std::optional<NodeAddress> node{}; ///< The only node that is asked. Nothing: the entry node.
    };

    PartialExport(ClusterClient &client, Scope scope, QObject *parent); ///< Starts to read.

    [[nodiscard]] const ExportDocument &document() const { return m_document; }
    /// Returns the rules that tell a missing resource from a hidden one.
    [[nodiscard]] const AccessRules &rules() const { return m_rules; }
    /// Returns why there is no document, as a sentence for the user. Empty: there is one.
    [[nodiscard]] const QString &failure() const { return m_failure; }

Q_SIGNALS:
    void finished();

private:
    void readCollections(const ApiResponse &index);
    void addMembers(const ResourcePath &collection, const ApiResponse &response);
    void read(const ResourcePath &path);
    [[nodiscard]] bool hasContent(const ApiResponse &response, bool mayBeHidden);
    void finishIfIdle();

    ClusterClient &m_client;
    const Scope m_scope;
    RequestQueue m_queue;
    int m_collectionsInFlight = 0;
    ExportDocument m_document;
    AccessRules m_rules = AccessRules::everything();
    QString m_failure;
};

} // namespace nesoi
