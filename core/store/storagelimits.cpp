// SPDX-FileCopyrightText: 2026 The Nesoi authors
// SPDX-License-Identifier: Apache-2.0

#include "store/storagelimits.h"

#include "resource/token.h"

#include <QByteArrayList>

#include <algorithm>

namespace nesoi
{

namespace
{

// Shares of MemoryUse::limit. The rest of the memory is for reads, heartbeats and the writes of other nodes.
constexpr double highMemory = 0.6;
constexpr double fullMemory = 0.7;
constexpr double maxMemoryForGrowth = 0.84;
constexpr double maxMemoryForInstances = 0.87;
constexpr double maxMemoryForSmallWrites = 0.9;
constexpr double maxMemoryForRequests = 0.95;
constexpr double grantedForParsing = 0.05; ///< This part of what no write may fill is enough to parse most resources.

constexpr qint64 memoryWithoutData = 8 << 20;
constexpr qint64 memoryOfOldVersion = 48;
constexpr qint64 parsesAtOnce = 2; ///< For a read, and on a thread of the node. Neither can be refused.

QByteArray describeUsage(const Account &account)
{
    const QByteArray usage = jsonString(account.name) + " uses " + QByteArray::number(account.bytes) + " bytes";
    return account.tombstoneBytes == 0
        ? usage
        : usage + " (" + QByteArray::number(account.tombstoneBytes) + " for deleted resources)";
}

Problem quotaExceeded(const Account &account, qint64 growth)
{
    return {.status = 507,
            .type = "storage-full",
            .detail = "This would exceed the token's quota of " + QByteArray::number(account.quota())
                + " bytes: " + describeUsage(account) + ", and needs " + QByteArray::number(growth)
                + " more. Ask an administrator to raise the quota, or shorten or delete live resources. What deleted "
                  "resources use is only freed after up to 30 days.",
            .subtype = "quota"};
}

Problem tooManyValues()
{
    return {.status = 507,
            .type = "storage-full",
            .detail = "The node has too little memory for a resource with this many values. Split it, store it with "
                      "format=text, or give every node more memory.",
            .subtype = "memory"};
}

Problem storageFull(StorageLimits::Shortage shortage, const QByteArray &usage)
{
    if (shortage == StorageLimits::Shortage::Memory)
        return {.status = 507,
                .type = "storage-full",
                .detail = "The node has too little memory for more data: " + usage
                    + ". Give every node more memory, or shorten or delete live resources.",
                .subtype = "memory"};
    return {507, "storage-full",
            "The stored data has reached --max-storage: " + usage
                + ". Raise the limit on every node, or shorten or delete live resources. What deleted resources use is "
                  "only freed after up to 30 days."};
}

} // namespace

void StorageGrowth::add(QByteArrayView client, const Document &document, QByteArrayView fields,
                        const RecordPointer &replaced)
{
    const MemoryCost before = replaced ? MemoryCost::of(*replaced) : MemoryCost();
    const MemoryCost after = MemoryCost::of(document.path.kind(), document.path.text(), document.text);
    memory.lasting += after.lasting - before.lasting;
    if (after.parsing > before.parsing)
        memory.parsing = std::max(memory.parsing, after.parsing);

    const qint64 size = storedSize(document.path.text(), document.text) + fields.size();
    const qint64 freed = replaced ? storedSizeOf(*replaced) : 0;
    total += size - freed;
    const bool hasSameWriter = replaced && replaced->fields().isEmpty() && replaced->client() == client;
    own += hasSameWriter || (replaced && ownerOf(*replaced) == tokenNameOf(client)) ? size - freed : size;
}

void MemoryUse::update(qint64 nowUsed, qint64 nowLimit, const Store &store)
{
    used = nowUsed;
    limit = nowLimit;
    ofData = store.memoryCost();
    if (!storedWithRoom || !isFull())
        storedWithRoom = store.size().stored;
}

qint64 MemoryUse::expected() const
{
    return memoryWithoutData + ofData.lasting + oldVersions * memoryOfOldVersion;
}

qint64 MemoryUse::needed(const StorageGrowth &growth) const
{
    const qint64 forParsing
        = parsesAtOnce * std::max(ofData.parsing, growth.memory.parsing) - qint64(grantedForParsing * double(limit));
    const qint64 forData = expected() + growth.memory.lasting + std::max<qint64>(forParsing, 0);
    return std::max(used + growth.total, forData);
}

qint64 MemoryUse::roomForRequests() const
{
    const qint64 taken = std::max(used, expected()) + parsesAtOnce * ofData.parsing;
    // The allocator keeps what earlier requests have freed, so some memory is available however much seems to be used.
    return std::max(qint64(maxMemoryForRequests * double(limit)) - taken, limit / 64);
}

double MemoryUse::ratio() const
{
    return double(needed()) / double(std::min(limit, throttledAbove));
}

bool MemoryUse::isHigh() const
{
    return ratio() > highMemory;
}

bool MemoryUse::isFull() const
{
    return double(needed()) >= fullMemory * double(limit);
}

bool MemoryUse::isExhausted() const
{
    return double(used) >= maxMemoryForRequests * double(limit);
}

QByteArray describeLargestAccounts(const Store &store)
{
    constexpr qsizetype maxNamed = 3;
    std::vector<Account> accounts = store.accounts();
    std::erase_if(accounts, [](const Account &account) { return account.bytes == 0; });
    const auto end = accounts.begin() + std::min<qsizetype>(maxNamed, std::ssize(accounts));
    std::ranges::partial_sort(accounts, end, std::greater(), &Account::bytes);
    QByteArrayList usages;
    for (auto account = accounts.begin(); account != end; ++account)
        usages.append(describeUsage(*account));
    return usages.isEmpty() ? QByteArray("nothing is stored yet") : usages.join(", ");
}

StorageLimits::StorageLimits(const Store &store, qint64 maxStorage, const MemoryUse &memory, bool isOpen)
    : m_store(store)
    , m_maxStorage(maxStorage)
    , m_memory(memory)
    , m_isOpen(isOpen)
{
}

void StorageLimits::count(const Record &record, const RecordPointer &replaced)
{
    if (replaced && countTheSame(record, *replaced))
        return;
    const qint64 size = storedSizeOf(record);
    const qint64 freed = replaced ? storedSizeOf(*replaced) : 0;
    m_growth += size - freed;
    m_growthInMemory += MemoryCost::of(record).lasting - (replaced ? MemoryCost::of(*replaced).lasting : 0);
    m_growthByOwner[ownerOf(record).toByteArray()] += size;
    if (replaced)
        m_growthByOwner[ownerOf(*replaced).toByteArray()] -= freed;
}

bool StorageLimits::fitsQuota(QByteArrayView client, const StorageGrowth &growth) const
{
    if (growth.own <= 0 || m_isOpen)
        return true;
    const Account account = accountOf(client);
    return account.quota() == 0 || account.bytes + growth.own <= account.quota();
}

bool StorageLimits::fitsStorage(QByteArrayView client, const StorageGrowth &growth, WritePurpose purpose) const
{
    const qint64 excess = growth.total <= 0 ? 0 : m_store.size().stored + m_growth + growth.total - m_maxStorage;
    if (excess <= 0)
        return true;
    const qint64 reserve = m_maxStorage / 10;
    const Account account = accountOf(client);
    const qint64 left = reserve - excess;
    // Whatever they use, instances may fill half of the reserve, and administrators three quarters.
    return left >= account.bytes + growth.own || (purpose == WritePurpose::ReturningInstance && left >= reserve / 2)
        || (account.isOfAdministrator() && left >= reserve / 4);
}

bool StorageLimits::fitsMemory(QByteArrayView client, const StorageGrowth &growth, WritePurpose purpose) const
{
    const qint64 added = m_growth + growth.total;
    const MemoryCost cost{m_growthInMemory + growth.memory.lasting, growth.memory.parsing};
    const double ratio = double(m_memory.needed({.total = added, .memory = cost})) / double(m_memory.limit);
    if (ratio < fullMemory)
        return true;
    // A write that needs nothing more may be the way out, if the node has got more data than it would have accepted.
    if (growth.memory.lasting <= 0 && growth.memory.parsing == 0)
        return double(m_memory.used) < maxMemoryForSmallWrites * double(m_memory.limit);
    // This much data is harmless even if it needs fifteen times its size.
    const qint64 little = m_memory.limit / 512;
    const qint64 excess = m_store.size().stored + added - m_memory.storedWithRoom.value_or(0);
    // A change may be a rollback, which must still fit if reads have taken more memory since it became full.
    if (accountOf(client).bytes + growth.own <= little || (purpose == WritePurpose::Change && excess <= 8 * little))
        return ratio < maxMemoryForSmallWrites;
    // A write that adds no bytes can still need more memory, for example if it replaces a text with labels.
    if (purpose == WritePurpose::ReturningInstance || growth.total <= 0)
        return ratio < maxMemoryForInstances;
    // The data may grow a little, so that a short peak of other work refuses nothing. But it must leave the room for
    // parsing, which needed() takes for granted.
    const double forParsing
        = std::min(double(parsesAtOnce * m_memory.ofData.parsing) / double(m_memory.limit), grantedForParsing);
    return (excess <= little || purpose == WritePurpose::Change) && ratio + forParsing < maxMemoryForGrowth;
}

std::optional<Problem> StorageLimits::check(QByteArrayView client, const StorageGrowth &growth, WritePurpose purpose)
{
    if (!fitsQuota(client, growth))
        return quotaExceeded(accountOf(client), growth.own);
    const bool hasStorage = fitsStorage(client, growth, purpose);
    if (hasStorage && fitsMemory(client, growth, purpose))
        return std::nullopt;
    const StorageGrowth withoutParsing{growth.total, growth.own, {.lasting = growth.memory.lasting}};
    if (hasStorage && growth.memory.lasting > 0 && fitsMemory(client, withoutParsing, purpose))
        return tooManyValues();
    m_shortage = hasStorage ? Shortage::Memory : Shortage::Storage;
    if (const Account account = accountOf(client); !m_isOpen && !account.isOfAdministrator())
        return storageFull(m_shortage, describeUsage(account) + ", and the node's log shows who uses most");
    if (m_largestAccounts.isEmpty())
        m_largestAccounts = describeLargestAccounts(m_store);
    return storageFull(m_shortage, m_largestAccounts);
}

Account StorageLimits::accountOf(QByteArrayView client) const
{
    Account account = m_store.accountOf(client);
    if (const auto growth = m_growthByOwner.find(account.name); growth != m_growthByOwner.end())
        account.bytes += growth->second;
    return account;
}

} // namespace nesoi
