// SPDX-FileCopyrightText: 2026 The Nesoi authors
// SPDX-License-Identifier: Apache-2.0

#include "store/store.h"

#include "resource/document.h"
#include "resource/token.h"

#include <algorithm>

namespace nesoi
{

namespace
{

using Kind = ResourcePath::Kind;

/// No name contains a slash, and no hook has this path, so no member has the same hash.
constexpr QByteArrayView cutMark("/more");

/// Returns the text of the collection around a resource: path.collection().text().
QByteArrayView collectionText(QByteArrayView path)
{
    return path.first(path.lastIndexOf('/'));
}

bool isRevocationTombstone(const RecordPointer &record)
{
    return record && record->pathKind() == Kind::Revocation && record->isTombstone();
}

/// Returns the key of a record in m_secretVersions.
std::array<std::string_view, 3> secretVersionKey(const Record &version)
{
    const std::string_view secret = asStd(collectionText(version.pathText()));
    return {secret.substr(secret.rfind('/') + 1), asStd(topLevelMember(version.body(), "created_at")),
            asStd(version.name())};
}

bool isEverything(const Selection &selection)
{
    return selection.prefix.isEmpty() && selection.after.isEmpty() && selection.limit < 0;
}

/// Visits the selected names in a sorted set. Returns whether some were left out because of the limit. lowerBound:
/// returns the first place that is not before a name. visit: called with each place.
template <typename Place, typename LowerBound, typename NameAt, typename Visit>
bool walk(const Selection &selection, Place end, LowerBound lowerBound, NameAt nameAt, Visit visit)
{
    const bool resumes = selection.after >= selection.prefix;
    Place place = lowerBound(resumes ? selection.after : selection.prefix);
    if (resumes && place != end && nameAt(place) == selection.after)
        ++place;
    for (qsizetype taken = 0; place != end && nameAt(place).startsWith(selection.prefix); ++place, ++taken) {
        if (taken == selection.limit)
            return true;
        visit(place);
    }
    return false;
}

} // namespace

QByteArray selectionTag(const ResourcePath &collection, std::span<const RecordPointer> members, bool more)
{
    CollectionHash hash;
    for (const RecordPointer &member : members)
        hash.add(collection.keyOf(member->pathText()), *member);
    if (more && members.empty())
        hash.add(cutMark);
    else if (more)
        hash.add(cutMark, *members.back()); // Counts as a member, so that it affects both parts of a service's tag.
    return hash.entityTag();
}

QByteArray servicesTag(RecordQueue hosts, bool more)
{
    CollectionHash hash;
    while (!hosts.isEmpty())
        hash.add(hosts.takeFirst()->pathText());
    if (more)
        hash.add(cutMark);
    return hash.entityTag();
}

RecordPointer masterAmong(std::span<const RecordPointer> hosts)
{
    RecordPointer master;
    for (const RecordPointer &host : hosts) {
        if (isMaster(host->body()) && (!master || supersedes(*host, *master)))
            master = host;
    }
    return master;
}

Store::Store(const TombstoneGrace &grace)
    : m_grace(grace)
    , m_parts(grace)
{
}

RecordPointer Store::find(const ResourcePath &path) const
{
    const std::shared_lock lock(m_mutex);
    return findLive(path);
}

bool Store::holds(const ResourcePath &path) const
{
    const std::shared_lock lock(m_mutex);
    if (path.isRecord())
        return findLive(path) != nullptr;
    if (path.listsPaths())
        return !listOf(path).members.isEmpty();
    const NamedCollection *collection = collectionOf(path);
    return collection && !collection->members.isEmpty();
}

RecordPointer Store::findIncludingTombstone(const ResourcePath &path) const
{
    const std::shared_lock lock(m_mutex);
    RecordPointer live = findLive(path);
    return live ? live : m_tombstones.find(path.text());
}

RecordPointer Store::maintenanceOf(const ResourcePath &host) const
{
    const std::shared_lock lock(m_mutex);
    return m_size.of(Kind::Maintenance) == 0 ? RecordPointer() : findLive(host.part(Kind::Maintenance));
}

PolicyPointer Store::policyOf(const ResourcePath &subject) const
{
    return m_policies.find(subject.text());
}

RecordPointer Store::firstWithSameSecret(const ResourcePath &token) const
{
    const std::shared_lock lock(m_mutex);
    const auto found = m_firstWithSecret.find(token);
    return found == m_firstWithSecret.end() ? RecordPointer() : found->second;
}

RecordPointer Store::latestVersionOf(std::string_view secretName) const
{
    const std::shared_lock lock(m_mutex);
    const auto end = m_secretVersions.lower_bound({secretName, "\xFF", ""});
    if (end == m_secretVersions.begin() || std::prev(end)->first[0] != secretName)
        return {};
    return m_secretVersions.lower_bound({secretName, std::prev(end)->first[1], ""})->second;
}

HostOrigin Store::originOf(const Record &host) const
{
    const std::shared_lock lock(m_mutex);
    return m_origins.of(host);
}

quint64 Store::originCorrections() const
{
    const std::shared_lock lock(m_mutex);
    return m_origins.corrections();
}

Members Store::members(const ResourcePath &path, const Selection &selection) const
{
    Members members;
    CollectionHash hash;
    const auto select = [&](const auto &collection) {
        const auto &all = collection.members;
        if (isEverything(selection))
            members.records.reserve(static_cast<size_t>(all.size()));
        members.more = walk(
            selection, all.end(), [&](QByteArrayView name) { return all.lowerBound(name); },
            [&](auto place) { return path.keyOf((*place)->pathText()); },
            [&](auto place) { members.records.push_back(*place); });
        hash = collection.hash;
    };
    {
        const std::shared_lock lock(m_mutex);
        if (path.listsPaths())
            select(listOf(path));
        else if (const NamedCollection *collection = collectionOf(path))
            select(*collection);
    }
    members.entityTag = isEverything(selection) ? hash.entityTag() : selectionTag(path, members.records, members.more);
    return members;
}

QByteArray Store::membersTag(const ResourcePath &path) const
{
    const std::shared_lock lock(m_mutex);
    if (path.listsPaths())
        return listOf(path).hash.entityTag();
    const NamedCollection *collection = collectionOf(path);
    return (collection ? collection->hash : CollectionHash()).entityTag();
}

std::pair<RecordQueue, QByteArray> Store::allMembers(const ResourcePath &path) const
{
    const auto all = [](const auto &collection) {
        RecordQueue queue;
        collection.members.appendTo(queue);
        return std::pair(queue, collection.hash.entityTag());
    };
    const std::shared_lock lock(m_mutex);
    if (path.listsPaths())
        return all(listOf(path));
    if (path.kind() == Kind::Services) {
        RecordQueue hosts;
        for (const auto &[text, service] : collectionsOf(Kind::Host))
            service.members.appendTo(hosts);
        return {hosts, m_servicesHash.entityTag()};
    }
    const NamedCollection *collection = collectionOf(path);
    return collection ? all(*collection) : all(NamedCollection());
}

std::vector<RecordQueue> Store::snapshot(RecordQueue *tombstones) const
{
    std::vector<RecordQueue> queues;
    const std::shared_lock lock(m_mutex);
    if (tombstones)
        m_tombstones.appendTo(*tombstones);
    for (const KindTraits &traits : resourceKinds) {
        if (!traits.isExported)
            continue;
        RecordQueue &queue = queues.emplace_back();
        if (traits.kind == Kind::Hook || traits.kind == Kind::Maintenance) { // Their lists need no sorting.
            (traits.kind == Kind::Hook ? m_allHooks : m_allMaintenance).members.appendTo(queue);
            continue;
        }
        std::vector<const NamedCollection *> all;
        for (const auto &[text, collection] : collectionsOf(traits.kind))
            all.push_back(&collection);
        // "/srv/a" comes before "/srv/a-b", but its hosts do not.
        std::ranges::sort(all, {}, [](const NamedCollection *one) { return (*one->members.begin())->pathText(); });
        for (const NamedCollection *collection : all)
            collection->members.appendTo(queue);
    }
    return queues;
}

Services Store::services(const Selection &selection) const
{
    auto [hosts, more] = hostsOfServices(selection);
    Services services{.services = {}, .more = more, .entityTag = nesoi::servicesTag(hosts, more)};
    while (!hosts.isEmpty()) {
        const RecordPointer host = hosts.takeFirst();
        const QByteArrayView name = ResourcePath::services().keyOf(collectionText(host->pathText()));
        if (services.services.empty() || services.services.back().name != name)
            services.services.push_back({name.toByteArray(), {}});
        services.services.back().hosts.push_back(host->name().toByteArray());
    }
    return services;
}

std::pair<RecordQueue, bool> Store::hostsOfServices(const Selection &selection) const
{
    RecordQueue hosts;
    const std::shared_lock lock(m_mutex);
    const Collections &all = collectionsOf(Kind::Host);
    const QByteArray root = ResourcePath::services().text() + '/';
    const bool more = walk(
        selection, all.end(), [&](const QByteArray &name) { return all.lower_bound(root + name); },
        [&](auto place) { return QByteArrayView(place->first).sliced(root.size()); },
        [&](auto place) { place->second.members.appendTo(hosts); });
    return {std::move(hosts), more};
}

QByteArray Store::servicesTag() const
{
    const std::shared_lock lock(m_mutex);
    return m_servicesHash.entityTag();
}

ServiceNames::Match Store::matchService(QByteArrayView name) const
{
    const std::shared_lock lock(m_mutex);
    return m_serviceNames.match(name);
}

Change Store::apply(const RecordPointer &record)
{
    const std::unique_lock lock(m_mutex);
    const RecordPointer live = findLive(record->path());
    const RecordPointer current = live ? live : m_tombstones.find(record->pathText());
    if (record->pathKind() == Kind::Token)
        noteSecret(record, current);
    if (record->pathKind() == Kind::Host && current && record->changedAt != current->changedAt)
        m_origins.note(*record, *current);
    if (current && !supersedes(*record, *current))
        return {Change::Kind::Stale, current, current};

    if (current)
        m_parts.remove(*current);
    m_parts.add(record);
    m_size.stored += storedSizeOf(*record);
    if (current)
        m_size.stored -= storedSizeOf(*current);
    m_accounts.replace(current.data(), record.data());
    m_memoryCosts.replace(current.data(), record.data());
    if (!current || record->pathKind() == Kind::PrefixHook)
        m_subscriptions += countSubscriptions(*record) - (current ? countSubscriptions(*current) : 0);
    m_policies.replace(current.data(), record.data());
    m_size.revocations += int(isRevocationTombstone(record)) - int(isRevocationTombstone(current));
    if (record->isTombstone()) {
        if (live)
            removeFromCollections(live);
        m_tombstones.insert(record);
    } else {
        if (current && !live)
            m_tombstones.erase(record->pathText());
        addToCollections(record, live);
    }
    if (current && current->version() == record->version())
        return {Change::Kind::Completed, current, record};
    if (record->isTombstone())
        return {Change::Kind::Deleted, current, record};
    return {live ? Change::Kind::Replaced : Change::Kind::Created, current, record};
}

std::vector<RecordPointer> Store::tombstones(QByteArrayView prefix) const
{
    const std::shared_lock lock(m_mutex);
    return {m_tombstones.lowerBound(prefix), m_tombstones.lowerBound(prefix.toByteArray().append('\x7F'))};
}

std::vector<RecordPointer> Store::liveRecords(ResourceKind kind, const QByteArray &prefix) const
{
    std::vector<RecordPointer> records;
    const std::shared_lock lock(m_mutex);
    const Collections &all = collectionsOf(kind);
    for (auto one = all.lower_bound(prefix); one != all.end() && one->first.startsWith(prefix); ++one)
        records.insert(records.end(), one->second.members.begin(), one->second.members.end());
    return records;
}

std::vector<RecordPointer> Store::recordsMentioning(const ResourcePath &mentioned, ResourceKind kind) const
{
    std::vector<RecordPointer> records;
    {
        const std::shared_lock lock(m_mutex);
        records = m_mentions.find(kind, mentioned);
    }
    std::ranges::sort(records, {}, [](const RecordPointer &record) {
        return std::pair(asStd(collectionText(record->pathText())), asStd(record->pathText()));
    });
    return records;
}

void Store::drop(std::span<const RecordPointer> records)
{
    const std::unique_lock lock(m_mutex);
    for (const RecordPointer &record : records) {
        const RecordPointer live = findLive(record->path());
        if (live == record)
            removeFromCollections(live);
        else if (m_tombstones.find(record->pathText()) == record)
            m_tombstones.erase(record->pathText());
        else
            continue;
        m_parts.remove(*record);
        m_size.stored -= storedSizeOf(*record);
        m_accounts.replace(record.data(), nullptr);
        m_memoryCosts.replace(record.data(), nullptr);
        m_subscriptions -= countSubscriptions(*record);
        m_policies.replace(record.data(), nullptr);
        m_size.revocations -= int(isRevocationTombstone(record));
        if (record->pathKind() == Kind::Token)
            m_firstWithSecret.erase(record->path());
        if (record->pathKind() == Kind::Host)
            m_origins.remove(record->path());
    }
}

Fingerprint Store::fingerprint(qint64 period, WireFormat format) const
{
    return readParts(period, [format](const PartIndex &parts) { return parts.total(format); });
}

bool Store::needsFormat3(qint64 period) const
{
    return readParts(period,
                     [](const PartIndex &parts) { return parts.total(WireFormat::V2) != parts.total(WireFormat::V3); });
}

quint64 Store::changesOf(const ResourcePath &subject) const
{
    const std::shared_lock lock(m_mutex);
    if (subject.kind() == Kind::Service) {
        const NamedCollection *collection = collectionOf(subject);
        quint64 changes = collection ? collection->hash.changes() : 0;
        const auto &all = m_allMaintenance.members;
        const QByteArray prefix = subject.text() + '/';
        for (auto one = all.lowerBound(prefix); one != all.end() && (*one)->pathText().startsWith(prefix); ++one)
            changes += fingerprintOf(**one).low;
        return changes;
    }
    const RecordPointer record = findLive(subject);
    return record ? fingerprintOf(*record).low : 0;
}

Store::Size Store::size() const
{
    const std::shared_lock lock(m_mutex);
    Size size = m_size;
    size.unknown = size.of(Kind::Revocation) + size.of(Kind::Unknown) + size.of(Kind::UnknownBelowTokens);
    size.services = std::ssize(collectionsOf(Kind::Host));
    size.tombstones = m_tombstones.size() - size.revocations;
    return size;
}

MemoryCost Store::memoryCost() const
{
    const std::shared_lock lock(m_mutex);
    return m_memoryCosts.total(std::ssize(collectionsOf(Kind::Host)), m_subscriptions);
}

/// Returns the number of pairs of a live PrefixHook and an application that a record is part of. A deleted application
/// counts, because the leader remembers it for as long as its tombstone.
qsizetype Store::countSubscriptions(const Record &record) const
{
    qsizetype count = 0;
    if (record.pathKind() == Kind::Application) {
        const Collections &hooks = collectionsOf(Kind::PrefixHook);
        for (qsizetype size = 0; !hooks.empty() && size <= record.name().size(); ++size) {
            const auto covering = hooks.find(QByteArray("/prefix-hooks/app.").append(record.name().first(size)));
            count += covering == hooks.end() ? 0 : covering->second.members.size();
        }
        return count;
    }
    const bool isLiveHook = record.pathKind() == Kind::PrefixHook && !record.isTombstone();
    const std::optional<QByteArray> prefix = isLiveHook ? record.path().coveredPrefix() : std::nullopt;
    if (!prefix)
        return 0;
    const auto countFrom = [&count](const auto &records, const QByteArray &first) {
        const auto end = records.lowerBound(QByteArray(first + '\x7F'));
        for (auto one = records.lowerBound(first); one != end; ++one)
            count += (*one)->pathKind() == Kind::Application ? 1 : 0;
    };
    if (const NamedCollection *applications = collectionOf(ResourcePath::applications()))
        countFrom(applications->members, *prefix);
    countFrom(m_tombstones, "/app/" + *prefix);
    return count;
}

Account Store::accountOf(QByteArrayView client) const
{
    const std::shared_lock lock(m_mutex);
    return m_accounts.find(tokenNameOf(client));
}

std::vector<Account> Store::accounts() const
{
    const std::shared_lock lock(m_mutex);
    return m_accounts.all();
}

const Store::NamedCollection *Store::collectionOf(const ResourcePath &path) const
{
    const std::optional<Kind> member = path.traits().member;
    if (!member)
        return nullptr;
    const auto found = collectionsOf(*member).find(path.text());
    return found == collectionsOf(*member).end() ? nullptr : &found->second;
}

const Store::Collection<Store::textOf> &Store::listOf(const ResourcePath &path) const
{
    if (path.kind() == Kind::AllPrefixHooks)
        return m_allPrefixHooks;
    return path.kind() == Kind::AllHooks ? m_allHooks : m_allMaintenance;
}

RecordPointer Store::findLive(const ResourcePath &path) const
{
    const Collections &collections = collectionsOf(path.kind()); // Empty if the path is no record.
    const auto found = collections.find(QByteArrayView(path.text()).chopped(path.name().size() + 1));
    return found == collections.end() ? RecordPointer() : found->second.members.find(path.name());
}

/// Adds a live record to its collections. replaced: the record that it replaces; null: none.
void Store::addToCollections(const RecordPointer &record, const RecordPointer &replaced)
{
    const Kind kind = record->pathKind();
    const QByteArrayView path = record->pathText();
    Collections &collections = m_collections[size_t(kind)];
    const auto found = collections.find(collectionText(path)); // Avoids a copy of the text.
    if (kind == Kind::Host && found == collections.end())
        m_serviceNames.insert(record->path().subject().name());
    (found == collections.end() ? collections[collectionText(path).toByteArray()] : found->second)
        .insert(record, replaced);
    if (kind == Kind::Hook)
        m_allHooks.insert(record, replaced);
    if (kind == Kind::PrefixHook)
        m_allPrefixHooks.insert(record, replaced);
    if (kind == Kind::Maintenance)
        m_allMaintenance.insert(record, replaced);
    if (kind == Kind::Host && !replaced)
        m_servicesHash.add(path);
    if (kind == Kind::SecretVersion && replaced)
        m_secretVersions.erase(secretVersionKey(*replaced));
    if (kind == Kind::SecretVersion)
        m_secretVersions.emplace(secretVersionKey(*record), record);
    m_mentions.replace(replaced.data(), record.data());
    if (replaced)
        count(*replaced, -1);
    count(*record, +1);
}

void Store::removeFromCollections(const RecordPointer &record)
{
    const Kind kind = record->pathKind();
    count(*record, -1);
    m_mentions.replace(record.data(), nullptr);
    Collections &collections = m_collections[size_t(kind)];
    const auto found = collections.find(collectionText(record->pathText()));
    found->second.erase(*record);
    if (kind == Kind::Host && found->second.members.isEmpty())
        m_serviceNames.erase(record->path().subject().name());
    if (found->second.members.isEmpty())
        collections.erase(found);
    if (kind == Kind::Host)
        m_servicesHash.remove(record->pathText());
    if (kind == Kind::Hook)
        m_allHooks.erase(*record);
    if (kind == Kind::PrefixHook)
        m_allPrefixHooks.erase(*record);
    if (kind == Kind::Maintenance)
        m_allMaintenance.erase(*record);
    if (kind == Kind::SecretVersion)
        m_secretVersions.erase(secretVersionKey(*record));
}

template <auto KeyOf>
void Store::Collection<KeyOf>::insert(const RecordPointer &record, const RecordPointer &replaced)
{
    if (replaced)
        hash.remove(KeyOf(*replaced), *replaced);
    members.insert(record);
    hash.add(KeyOf(*record), *record);
}

template <auto KeyOf>
void Store::Collection<KeyOf>::erase(const Record &record)
{
    hash.remove(KeyOf(record), record);
    members.erase(KeyOf(record));
}

void Store::count(const Record &live, qsizetype by)
{
    m_size.byKind[size_t(live.pathKind())] += by;
    m_size.live += by;
    m_size.bytes += by * live.body().size();
}

/// Updates m_firstWithSecret with a new or outdated version of a token. current: before it is applied.
void Store::noteSecret(const RecordPointer &token, const RecordPointer &current)
{
    const QByteArrayView hash = secretHashIn(token->body());
    if (current && !hash.isEmpty() && hash == secretHashIn(current->body())) {
        RecordPointer &first = m_firstWithSecret.at(token->path());
        if (supersedes(*first, *token))
            first = token;
    } else if (!current || supersedes(*token, *current)) {
        if (token->isTombstone())
            m_firstWithSecret.erase(token->path());
        else if (!hash.isEmpty())
            m_firstWithSecret.insert_or_assign(token->path(), token);
    }
}

bool isRefresh(const Change &change)
{
    return change.kind == Change::Kind::Replaced && change.after->pathKind() == ResourcePath::Kind::Host
        && change.before->changedAt == change.after->changedAt;
}

} // namespace nesoi
