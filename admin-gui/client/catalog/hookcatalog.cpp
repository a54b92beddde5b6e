// SPDX-FileCopyrightText: 2026 The Nesoi authors
// SPDX-License-Identifier: Apache-2.0

#include "client/catalog/hookcatalog.h"

#include "client/catalog/rowparser.h"

#include <algorithm>

namespace nesoi
{

HookCatalog::HookCatalog(ClusterClient &client, QObject *parent)
    : CatalogPart(parent)
    , m_client(client)
    , m_reader(client, ResourcePath::allHooks().text(), 500)
    , m_prefixReader(client, ResourcePath::allPrefixHooks().text(), 500)
{
    m_readTimer.setSingleShot(true);
    connect(&m_readTimer, &QTimer::timeout, this, &HookCatalog::readAll);
    connect(&m_reader, &CollectionReader::pageRead, this, [this](const auto &page) { merge(page, false); });
    connect(&m_prefixReader, &CollectionReader::pageRead, this, [this](const auto &page) { merge(page, true); });
    connect(&m_reader, &CollectionReader::finished, this, &HookCatalog::finishReading);
    connect(&client, &ClusterClient::stateChanged, this, [this] {
        if (!m_client.isOnline())
            m_readTimer.stop();
    });
}

void HookCatalog::setFollowed(bool isFollowed)
{
    if (isFollowed == m_isFollowed)
        return;
    m_isFollowed = isFollowed;
    if (m_readTimer.isActive() && isFollowed)
        m_readTimer.start(0);
}

void HookCatalog::reload()
{
    m_isComplete = false;
    m_changedMeanwhile.clear();
    m_requests.clear();
    m_readTimer.stop();
    m_prefixReader.stop();
    readAll();
}

void HookCatalog::readAll()
{
    if (!m_prefixReader.isActive() && m_client.readable(ResourcePath::allPrefixHooks().text()) != Readable::Nothing)
        m_prefixReader.start();
    m_reader.start();
}

void HookCatalog::apply(const ChangeEvent &event)
{
    const QByteArray path = event.path.text();
    if (m_reader.isActive() || !m_requests.empty())
        m_changedMeanwhile.insert(path);
    const qsizetype at = m_table.find(path);
    if (event.kind == ChangeEvent::Kind::Deleted) {
        m_requests.erase(path);
        if (at >= 0)
            m_table.remove(at, at);
        return;
    }
    HookRow row = at >= 0 ? m_table.at(at) : HookRow{.path = path};
    row.updatedAt = event.updatedAt;
    m_table.put(std::move(row));
    readHook(path);
}

void HookCatalog::clear()
{
    m_reader.stop();
    m_prefixReader.stop();
    m_readTimer.stop();
    m_requests.clear();
    m_changedMeanwhile.clear();
    m_isComplete = false;
    m_table.clear();
}

void HookCatalog::merge(const CollectionPage &page, bool isOfPrefixes)
{
    QList<HookRow> fresh;
    fresh.reserve(page.members.size());
    for (const CollectionMember &member : page.members) {
        if (auto row = parseHookRow(member.name.toByteArray(), member.text)) {
            const qsizetype at = m_table.find(row->key());
            row->updatedAt = at >= 0 ? m_table.at(at).updatedAt : 0;
            fresh.append(*std::move(row));
        }
    }
    const QByteArray last = page.last();
    const qsizetype first = page.after.isEmpty() ? 0 : upperBound(m_table, QByteArrayView(page.after));
    const qsizetype end = page.isLast ? m_table.size() : upperBound(m_table, QByteArrayView(last));
    const qsizetype read = fresh.size();
    for (qsizetype at = first; at < end; ++at) { // The rows of the other list stay.
        if (m_table.at(at).path.startsWith("/prefix-hooks/") != isOfPrefixes)
            fresh.append(m_table.at(at));
    }
    std::ranges::inplace_merge(fresh, fresh.begin() + read, {}, &HookRow::path);
    mergeRows(m_table, first, end, std::move(fresh), m_changedMeanwhile, &HookRow::path);
}

void HookCatalog::readHook(const QByteArray &path)
{
    if (m_requests.size() >= maxSingleReads) {
        m_readTimer.start(followedInterval); // Reads all web-hooks again. An active reader starts from the beginning.
        return;
    }
    m_requests[path] = m_client.send(ApiRequest::get(*ResourcePath::fromKnownRecordText(path)), this,
                                     [this, path](const ApiResponse &response) { hookRead(path, response); });
}

void HookCatalog::hookRead(const QByteArray &path, const ApiResponse &response)
{
    m_requests.erase(path);
    const qsizetype at = m_table.find(path);
    auto row = response.ok() ? parseHookRow(path, response.body) : std::nullopt;
    if (at >= 0 && row) {
        row->updatedAt = m_table.at(at).updatedAt;
        m_table.set(at, *std::move(row));
    }
    if (m_requests.empty() && !m_reader.isActive())
        m_changedMeanwhile.clear();
}

void HookCatalog::finishReading()
{
    const std::chrono::seconds interval = m_isFollowed ? followedInterval : usualInterval;
    m_readTimer.start(m_table.size() > manyHooks ? interval * 5 : interval);
    if (m_requests.empty())
        m_changedMeanwhile.clear();
    markComplete();
}

} // namespace nesoi
