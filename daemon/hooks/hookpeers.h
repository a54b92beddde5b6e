// SPDX-FileCopyrightText: 2026 The Nesoi authors
// SPDX-License-Identifier: Apache-2.0

#pragma once

#include "gossip/peerclient.h"
#include "hooks/checkpoint.h"
#include "hooks/hookservice.h"

#include <QByteArray>
#include <QJsonArray>
#include <QJsonObject>
#include <QObject>

#include <functional>
#include <optional>
#include <vector>

namespace nesoi
{

/// Sends requests about web-hooks to other members: POST /cluster/hooks with a JSON object. The response is another
/// JSON object.
///
/// Threads: one, with Qt's event loop.
class HookPeers
{
public:
    /// cluster: its name. Requests of other clusters are refused. parent: an object of the same thread.
    HookPeers(QByteArray cluster, PeerSecurity &security, QObject *parent);

    /// received: called once, never from within send(); with nothing if no valid response arrived in time.
    using Received = std::function<void(std::optional<QJsonObject> &&response)>;
    void send(const NetworkAddress &member, QJsonObject request, int timeoutMs, Received received);

    /// Parses the request of another member. Returns nothing if it is malformed or from another cluster.
    [[nodiscard]] std::optional<QJsonObject> parse(const QByteArray &request) const;
    [[nodiscard]] static QByteArray toText(const QJsonObject &response);

private:
    QByteArray m_cluster;
    PeerClient m_client;
};

// Convert checkpoints, states and attempts to and from JSON, for requests between members. The parsers check everything
// and return nothing if the input is malformed.

[[nodiscard]] QJsonObject toJson(const Checkpoint &checkpoint);
[[nodiscard]] std::optional<Checkpoint> parseCheckpoint(const QJsonObject &json);

[[nodiscard]] QJsonObject toJson(const ShownHookStates &states);
[[nodiscard]] ShownHookStates parseStates(const QJsonObject &json);

[[nodiscard]] QJsonObject toJson(const HookAttempt &attempt);
[[nodiscard]] std::optional<HookAttempt> parseAttempt(const QJsonObject &json);

template <typename Item>
[[nodiscard]] QJsonArray toJsonArray(const std::vector<Item> &items)
{
    QJsonArray array;
    for (const Item &item : items)
        array.append(toJson(item));
    return array;
}

/// Parses an array with one of the functions above. Leaves out malformed items.
template <typename Item>
[[nodiscard]] std::vector<Item> parseEach(const QJsonValue &array, std::optional<Item> (*parse)(const QJsonObject &))
{
    std::vector<Item> items;
    for (const auto &value : array.toArray()) {
        if (auto item = parse(value.toObject()))
            items.push_back(*std::move(item));
    }
    return items;
}

} // namespace nesoi
