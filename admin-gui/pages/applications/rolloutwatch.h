// SPDX-FileCopyrightText: 2026 The Nesoi authors
// SPDX-License-Identifier: Apache-2.0

#pragma once

#include "client/transport/clusterclient.h"
#include "rollout/rollout.h"

#include <QObject>

#include <optional>

namespace nesoi
{

/// Reads the last rollout of an application. The event stream leaves rollouts out, so the caller polls it.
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
        std::optional<Rollout> rollout{}; ///< Nothing: there is none, or it is not known.
        QByteArray candidate{}; ///< The application with the change, as in ResourceSnapshot::text.
        QByteArray base{}; ///< The application before the change. Null if the history has not delivered it.

        [[nodiscard]] bool isRunning() const { return rollout && !rollout->hasEnded(); }
    };

    explicit RolloutWatch(ClusterClient &client, QObject *parent = nullptr); ///< client: must outlive this object.

    void follow(const std::optional<ResourcePath> &application); ///< Forgets the last one, and reads at once.
    void poll(); ///< Reads the rollout if it has changed.
    [[nodiscard]] const Reading &reading() const { return m_reading; }

Q_SIGNALS:
    void changed();

private:
    void processResponse(const ApiResponse &response);
    void setRollout(Rollout rollout, const QByteArray &etag);

    ClusterClient &m_client;
    std::optional<ResourcePath> m_path; ///< Of the rollout.
    Reading m_reading;
    RequestHandle m_request;
    RequestHandle m_baseRequest;
};

} // namespace nesoi
