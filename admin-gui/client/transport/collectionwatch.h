// SPDX-FileCopyrightText: 2026 The Nesoi authors
// SPDX-License-Identifier: Apache-2.0

#pragma once

#include "client/transport/httpclient.h"

#include <QByteArray>
#include <QObject>

#include <chrono>
#include <unordered_map>

namespace nesoi
{

/// Reports that collections of a node have changed, but not what has changed in them. It uses long polling (`HEAD` with
/// `Prefer: wait`) and replaces the event stream if a node or proxy refuses it.
///
/// Threads: one, with Qt's event loop.
class CollectionWatch : public QObject
{
    Q_OBJECT

public:
    static constexpr std::chrono::seconds wait{30};
    /// Interval for nodes that do not support waiting, or that responded with an error.
    static constexpr std::chrono::seconds pollInterval{2};
    /// Pause after each response. It combines many quick changes into one signal.
    static constexpr std::chrono::milliseconds pause{50};

    /// credentials: must outlive this object; may change.
    explicit CollectionWatch(const Credentials &credentials, QObject *parent = nullptr);

    /// Starts to watch /app, /srv and /web-hooks.
    void start(const NodeAddress &node);
    void stop();

Q_SIGNALS:
    void started(); ///< Emitted when all later changes will be reported.
    void changed(const QByteArray &path); ///< path: of the collection, such as "/app".

private:
    struct WatchedCollection {
        QByteArray etag;
        RequestHandle request;
        bool hasResponded = false;
    };
    void requestCollection(const QByteArray &path);
    void processResponse(const QByteArray &path, const ApiResponse &response);
    void requestLater(const QByteArray &path, std::chrono::milliseconds delay);

    HttpClient m_http;
    NodeAddress m_node;
    std::unordered_map<QByteArray, WatchedCollection> m_watched;
    quint64 m_round = 0; ///< start() and stop() increase it. Delayed requests of an earlier round are not sent.
    bool m_hasStarted = false;
};

} // namespace nesoi
