// SPDX-FileCopyrightText: 2026 The Nesoi authors
// SPDX-License-Identifier: Apache-2.0

#pragma once

#include "history/historyaccess.h"
#include "history/historycodec.h"
#include "history/historycopier.h"
#include "history/historyservice.h"

#include <QObject>

#include <atomic>
#include <functional>
#include <memory>
#include <optional>
#include <span>
#include <utility>
#include <vector>

namespace nesoi
{

/// Does the work of HistoryService, on its thread.
class HistoryLoop : public QObject
{
    Q_OBJECT

public:
    HistoryLoop(QString dataFile, const Store &store, const GossipService &gossip, PeerSecurity &security,
                Writer &writer, std::atomic<bool> &isCopied);

    void start() { m_copier.start(); }
    /// reservation: destroyed when the state needs no memory any more.
    void rebuild(const StateQuery &query, const std::shared_ptr<void> &reservation,
                 const std::function<void(HistoryService::Rebuilt &&)> &answer);
    void find(const HistoryQuery &query, const std::function<void(HistoryService::Found &&)> &answer);
    void describe(const HistoryQuery &query, bool findsKeys,
                  const std::function<void(HistoryService::Found &&)> &answer);
    void read(const VersionName &version, const std::function<void(HistoryService::Text &&)> &answer);
    [[nodiscard]] std::optional<QByteArray> respondToPeer(const QByteArray &request);

private:
    struct Responses {
        /// Compat(0.1.0): Each response has the format of its member.
        std::vector<std::pair<QByteArray, WireFormat>> contents{};
        bool hasSilentMembers = false;
    };
    void askMembers(const HistoryRequest &request, std::function<void(Responses &&)> received);
    [[nodiscard]] HistoryPage merge(const HistoryQuery &query, std::vector<Version> &&versions) const;
    void relate(std::span<Version> versions) const;

    HistoryAccess m_access;
    HistoryCopier m_copier;
};

} // namespace nesoi
