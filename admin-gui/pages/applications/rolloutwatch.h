// SPDX-FileCopyrightText: 2026 The Nesoi authors
// SPDX-License-Identifier: Apache-2.0

#pragma once

#include "client/transport/clusterclient.h"
#include "resource/policy.h"
#include "rollout/records/proposal.h"
#include "rollout/records/rollout.h"

#include <QObject>
#include <QSet>

#include <optional>

namespace nesoi
{

/// Reads the last rollout of an application, the readings of its metrics, and the last proposal. The event stream
/// leaves these out, so the caller polls them.
///
/// Threads: one, with Qt's event loop.
class RolloutWatch : public QObject
{
    Q_OBJECT

public:
    /// Compat(0.1.0): Unsupported means that the node has no rollouts.
    enum class Status : quint8 { Unread, Read, Unsupported, Forbidden, Failed };

    /// What is known about the application's rollout.
    struct Reading {
        Status status = Status::Unread;
        QString failure{}; ///< Why the status is Failed.
        QByteArray etag{};
        // At most one of these two is set: the later one.
        std::optional<Rollout> rollout{};
        std::optional<RolloutProposal> proposal{};
        QByteArray candidate{}; ///< The application with the change, as in ResourceSnapshot::text.
        QByteArray base{}; ///< The application before the change. Null if the history has not delivered it.
        QByteArray metrics{}; ///< The record of the readings. It may belong to an earlier rollout.
        /// It is read only while a change runs or waits. Its name is empty if the application has none.
        std::optional<Policy> policy{};

        [[nodiscard]] bool isRunning() const { return rollout && !rollout->hasEnded(); }
        [[nodiscard]] bool isWaiting() const { return proposal && proposal->state == ProposalState::Waiting; }
    };

    explicit RolloutWatch(ClusterClient &client, QObject *parent = nullptr); ///< client: must outlive this object.

    void follow(const std::optional<ResourcePath> &application); ///< Forgets the last one, and reads at once.
    void poll(); ///< Reads the rollout if it has changed.
    [[nodiscard]] const Reading &reading() const { return m_reading; }

Q_SIGNALS:
    void changed();

private:
    /// A record that is read only if it has changed.
    struct Poll {
        RequestHandle request{};
        QByteArray etag{};
    };

    void readDetails();
    void read(const QByteArray &path, Poll &poll, void (RolloutWatch::*process)(const ApiResponse &));
    void processRollout(const ApiResponse &response);
    void processProposal(const ApiResponse &response);
    void processReadings(const ApiResponse &response) { m_reading.metrics = response.body; }
    void processPolicy(const ApiResponse &response);
    void chooseLatest();

    ClusterClient &m_client;
    std::optional<ResourcePath> m_path; ///< Of the application.
    Reading m_reading;
    std::optional<Rollout> m_rollout;
    std::optional<RolloutProposal> m_proposal;
    qint64 m_changeTime = 0; ///< The start of the rollout or the proposal whose texts m_reading has.
    Poll m_rolloutPoll;
    Poll m_proposalPoll;
    Poll m_readingsPoll;
    Poll m_policyPoll;
    RequestHandle m_baseRequest;
};

/// Returns the paths of the hosts for which a rollout no longer waits.
[[nodiscard]] QSet<QByteArray> hostsLeftOut(const Rollout &rollout);

} // namespace nesoi
