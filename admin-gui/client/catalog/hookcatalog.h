// SPDX-FileCopyrightText: 2026 The Nesoi authors
// SPDX-License-Identifier: Apache-2.0

#pragma once

#include "client/catalog/catalogpart.h"
#include "client/catalog/catalogrows.h"

#include <QTimer>

#include <chrono>
#include <unordered_map>

namespace nesoi
{

/// The web-hooks of all resources and their delivery states, sorted by path. A change of a delivery state causes no
/// event, and neither does a web-hook for a prefix. So the catalog reads all web-hooks regularly, and more often while
/// they are shown.
///
/// Threads: one, with Qt's event loop.
class HookCatalog : public CatalogPart
{
    Q_OBJECT

public:
    static constexpr std::chrono::seconds followedInterval{2}; ///< Five times as long if there are many.
    static constexpr std::chrono::seconds usualInterval{15};
    static constexpr qsizetype manyHooks = 2'000;
    /// Upper limit for requests of single web-hooks. If there are more, all are listed again.
    static constexpr size_t maxSingleReads = 16;

    explicit HookCatalog(ClusterClient &client, QObject *parent = nullptr);

    [[nodiscard]] const SortedTable<HookRow> &table() const { return m_table; }

    void setFollowed(bool isFollowed); ///< isFollowed: true while web-hooks are shown.

    void reload() override;
    void apply(const ChangeEvent &event) override;
    void clear() override;

private:
    void readAll();
    void merge(const CollectionPage &page, bool isOfPrefixes);
    void readHook(const QByteArray &path);
    void hookRead(const QByteArray &path, const ApiResponse &response);
    void finishReading();

    ClusterClient &m_client;
    CollectionReader m_reader;
    CollectionReader m_prefixReader; ///< Compat(0.5.0): These nodes respond with 404, which ends it.
    SortedTable<HookRow> m_table;
    QSet<QByteArray> m_changedMeanwhile; ///< Paths of web-hooks with events since a read began.
    std::unordered_map<QByteArray, RequestHandle> m_requests; ///< Keys are the paths of the web-hooks.
    QTimer m_readTimer;
    bool m_isFollowed = false;
};

} // namespace nesoi
