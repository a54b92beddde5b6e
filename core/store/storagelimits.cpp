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

Problem storageFull(const QByteArray &usage)
{
    return {507, "storage-full",
            "The stored data has reached --max-storage: " + usage
                + ". Raise the limit on every node, or shorten or delete live resources. What deleted resources use is "
                  "only freed after up to 30 days."};
}

} // namespace

void StorageGrowth::add(QByteArrayView client, qint64 size, const RecordPointer &replaced)
{
    const qint64 freed = replaced ? storedSizeOf(*replaced) : 0;
    total += size - freed;
    const bool hasSameWriter = replaced && replaced->fields().isEmpty() && replaced->client() == client;
    own += hasSameWriter || (replaced && ownerOf(*replaced) == tokenNameOf(client)) ? size - freed : size;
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

StorageLimits::StorageLimits(const Store &store, qint64 maxStorage, bool isOpen)
    : m_store(store)
    , m_maxStorage(maxStorage)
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

bool StorageLimits::fitsStorage(QByteArrayView client, const StorageGrowth &growth, bool registersAgain) const
{
    const qint64 excess = growth.total <= 0 ? 0 : m_store.size().stored + m_growth + growth.total - m_maxStorage;
    if (excess <= 0)
        return true;
    const qint64 reserve = m_maxStorage / 10;
    const Account account = accountOf(client);
    const qint64 left = reserve - excess;
    // Whatever they use, instances may fill half of the reserve, and administrators three quarters.
    return left >= account.bytes + growth.own || (registersAgain && left >= reserve / 2)
        || (account.isOfAdministrator() && left >= reserve / 4);
}

std::optional<Problem> StorageLimits::check(QByteArrayView client, const StorageGrowth &growth, bool registersAgain)
{
    if (!fitsQuota(client, growth))
        return quotaExceeded(accountOf(client), growth.own);
    if (fitsStorage(client, growth, registersAgain))
        return std::nullopt;
    m_wasFull = true;
    if (const Account account = accountOf(client); !m_isOpen && !account.isOfAdministrator())
        return storageFull(describeUsage(account) + ", and the node's log shows who uses most");
    if (m_largestAccounts.isEmpty())
        m_largestAccounts = describeLargestAccounts(m_store);
    return storageFull(m_largestAccounts);
}

Account StorageLimits::accountOf(QByteArrayView client) const
{
    Account account = m_store.accountOf(client);
    if (const auto growth = m_growthByOwner.find(account.name); growth != m_growthByOwner.end())
        account.bytes += growth->second;
    return account;
}

} // namespace nesoi
