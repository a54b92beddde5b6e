// SPDX-FileCopyrightText: 2026 The Nesoi authors
// SPDX-License-Identifier: Apache-2.0

#pragma once

#include "client/catalog/attentionreport.h"
#include "client/transport/httpclient.h"

#include <QObject>
#include <QTimer>

#include <map>
#include <memory>
#include <optional>

namespace nesoi
{

class ClusterClient;
class PolicyWatch;

/// The entries that describe one problem. It is the most severe of them.
struct AttentionProblem : AttentionEntry {
    QList<AttentionEntry> others{};
    qsizetype causeIndex = -1; ///< In `others`; -1: the entry itself.

    /// Returns the entry whose advice applies.
    [[nodiscard]] const AttentionEntry &cause() const { return causeIndex < 0 ? *this : others.at(causeIndex); }
};

/// Follows GET /status or GET /instances of the entry node with long polling.
///
/// Threads: one, with Qt's event loop. Responses are parsed in the background.
class StatusWatch : public QObject
{
    Q_OBJECT

public:
    enum class Route : quint8 { Status, Instances };

    /// client: must outlive this object.
    explicit StatusWatch(const ClusterClient &client, Route route = Route::Status);
    /// Returns the watch of all entries, which all parts of the console share. The client owns it.
    [[nodiscard]] static StatusWatch &of(ClusterClient &client);

    /// Forgets the report, and follows the entries at this path. Empty: all entries. Nothing: stops.
    void follow(const std::optional<QByteArray> &path);
    /// Sets the entries that the console adds to those of the node. They must have the severity Info.
    void setOwnEntries(const QList<AttentionEntry> &entries);
    [[nodiscard]] const AttentionReport &report() const { return m_report; }
    /// Returns the entries as `nesoi status` groups them, the most urgent first.
    [[nodiscard]] const QList<AttentionProblem> &problems() const { return m_problems; }

Q_SIGNALS:
    void changed();

private:
    void followServices();
    void updateOwnDetails();
    void restart();
    void read();
    void processResponse(const ApiResponse &response);
    void checkWorkingVersions();
    void checkAgeOfService(const AttentionEntry &entry);
    void fail(AttentionReport::Phase phase, const QString &reason);

    const ClusterClient &m_client;
    const Route m_route;
    HttpClient m_http; ///< Has its own connections, so that no other request waits behind a long poll.
    std::optional<QByteArray> m_path;
    AttentionReport m_report;
    QList<AttentionProblem> m_problems;
    QList<AttentionEntry> m_ownEntries;
    OwnDetails m_ownDetails;
    const PolicyWatch *m_policies = nullptr; ///< Only the shared watch has it, like m_services.
    /// The instances of the services that have lost some, by path.
    std::map<QByteArray, std::unique_ptr<StatusWatch>> m_services;
    OwnDetails m_unusedChanges; ///< The detail `unused_at` of services.
    QByteArray m_etag;
    RequestHandle m_request;
    RequestHandle m_hostsRequest;
    QTimer m_nextRead;
    quint64 m_round = 0; ///< restart() increases it. Responses of an earlier round are ignored.
};

} // namespace nesoi
