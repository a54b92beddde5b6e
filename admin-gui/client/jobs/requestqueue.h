// SPDX-FileCopyrightText: 2026 The Nesoi authors
// SPDX-License-Identifier: Apache-2.0

#pragma once

#include "client/transport/httpclient.h"

#include <QList>
#include <QObject>

#include <deque>
#include <optional>

namespace nesoi
{

class ClusterClient;

/// Sends any number of requests, in any order. Each callback gets the response of a single request.
///
/// A request costs much more than its content. So the queue puts those for applications, schemas and hosts into batches
/// (docs/reference/rest-api.md#batches), unless the node refuses them. An application and its schema that are added
/// together share a batch, and only their new texts have to fit each other.
///
/// Threads: one, with Qt's event loop.
class RequestQueue : public QObject
{
    Q_OBJECT

public:
    /// client: must outlive this object, except for its destructor, which cancels all requests.
    explicit RequestQueue(ClusterClient &client, QObject *parent = nullptr);

    void setNode(const std::optional<NodeAddress> &node) { m_node = node; } ///< Nothing: the entry node, as at first.
    /// The event loop sends the request later. The callback may call all functions, but not delete the queue.
    void add(ApiRequest request, HttpClient::Callback callback);
    /// Drops the requests that were not sent yet, without a callback. Those in flight continue.
    void dropPending();
    [[nodiscard]] bool isIdle() const { return m_inFlight == 0 && m_added.isEmpty() && m_pending.empty(); }

Q_SIGNALS:
    void finished(); ///< Emitted from the event loop when the queue has become idle.

private:
    struct Entry {
        ApiRequest request;
        HttpClient::Callback callback;
    };
    using Batch = QList<Entry>;

    void makeBatches();
    static void addToBatch(Batch &batch, Entry entry);
    void sendPending();
    void receive(const Batch &batch, const ApiResponse &response);

    ClusterClient &m_client;
    std::optional<NodeAddress> m_node;
    QList<Entry> m_added; ///< Not in a batch yet.
    std::deque<Batch> m_pending; ///< A batch with one entry is sent as a single request.
    int m_inFlight = 0;
    bool m_isDropped = false; ///< dropPending() was called after the last add().
    bool m_usesBatches = true; ///< Compat(0.1.0): false once the node has said that it has no /batch.
};

} // namespace nesoi
