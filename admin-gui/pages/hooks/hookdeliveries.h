// SPDX-FileCopyrightText: 2026 The Nesoi authors
// SPDX-License-Identifier: Apache-2.0

#pragma once

#include "client/jobs/deliveries.h"
#include "client/transport/clusterclient.h"
#include "resource/resourcepath.h"

#include <QObject>
#include <QTimer>

#include <chrono>
#include <optional>

namespace nesoi
{

/// Reads the last deliveries to one web-hook, every few seconds while they are shown, and sends tests to it.
///
/// Invariant: all signals concern the current web-hook. Requests for the previous one are cancelled.
class HookDeliveries : public QObject
{
    Q_OBJECT

public:
    static constexpr std::chrono::seconds interval{3};
    static constexpr std::chrono::seconds testTimeout{150}; ///< Nodes wait at most two minutes for a receiver.

    explicit HookDeliveries(ClusterClient &client, QObject *parent = nullptr); ///< client: must outlive this object.

    void follow(const std::optional<ResourcePath> &hook); ///< Changes the current web-hook; nothing: none.
    [[nodiscard]] const std::optional<ResourcePath> &hook() const { return m_hook; }
    void setWatched(bool isWatched); ///< Must be called when the deliveries are shown or hidden.
    void readNow();

    void test();
    [[nodiscard]] bool isTesting() const { return m_test.isActive(); }

Q_SIGNALS:
    void read(const QList<nesoi::DeliveryAttempt> &attempts);
    void notFound(); ///< Emitted if the web-hook does not exist, or if an old node does not know deliveries.
    void failed(const QString &reason);
    void tested(const nesoi::DeliveryAttempt &attempt); ///< Emitted whether or not the receiver accepted it.
    void testFailed(const QString &reason); ///< Emitted if it is unknown whether the test was sent.

private:
    void processResponse(const ApiResponse &response);
    void processTestResponse(const ApiResponse &response);

    ClusterClient &m_client;
    std::optional<ResourcePath> m_hook;
    bool m_isWatched = false;
    RequestHandle m_reading;
    RequestHandle m_test;
    QTimer m_timer;
};

} // namespace nesoi
