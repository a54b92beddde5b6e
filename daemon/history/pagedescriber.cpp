// SPDX-FileCopyrightText: 2026 The Nesoi authors
// SPDX-License-Identifier: Apache-2.0

#include "history/pagedescriber.h"

#include "common/api/rollouts/rolloutrecord.h"
#include "common/files/differences/changedkeys.h"
#include "common/files/formats/configfile.h"
#include "common/files/formats/folder.h"
#include "common/files/formats/format.h"
#include "common/files/formats/parsingcost.h"
#include "history/historyaccess.h"
#include "resource/canonicaljson.h"
#include "resource/jsonshape.h"
#include "rollout/records/recordmembers.h"
#include "store/bypass.h"
#include "store/entitytag.h"

#include <QJsonArray>
#include <QJsonDocument>

#include <algorithm>
#include <utility>

using namespace Qt::StringLiterals;

namespace nesoi
{

namespace
{

constexpr qsizetype maxDescribedBytes = 2 * 1024 * 1024;
constexpr size_t maxMissingTexts = 32;
constexpr qsizetype maxMaskingSchemas = 20;

/// Parses what a list needs of a rollout or a proposal. The candidate is not among it, because that may be large.
ConfigValue parseListedMembers(QByteArrayView text)
{
    ConfigValue members{ConfigValue::Type::Object};
    for (const char *name : {"approvals", "approved_by", "base_tag", "client", "detail", "ended_at", "failure",
                             "reason", "rejected_by", "state", "step", "steps", "urgent"}) {
        const QByteArrayView nested = nestedValueIn(text, name);
        if (auto value = parseStrictJson(asStd(nested.isEmpty() ? topLevelMember(text, name) : nested)))
            members.set(name, *std::move(value));
    }
    return members;
}

/// Returns the members of a rollout or a proposal that a list shows. isCurrent: no later one has replaced it.
QJsonObject summarizeRollout(const ConfigValue &record, bool isCurrent)
{
    ConfigValue members{ConfigValue::Type::Object};
    for (const char *name : {"approvals", "approved_by", "base_tag", "client", "detail", "ended_at", "reason",
                             "rejected_by", "state", "step"}) {
        if (const ConfigValue *member = record.find(name))
            members.children.push_back(*member);
    }
    if (const ConfigValue *failure = record.find("failure"))
        members.set("failure", RolloutHost::parse(*failure).toJson());
    QJsonObject summary = QJsonDocument::fromJson(toByteArray(printCompact(members))).object();
    if (const ConfigValue *steps = record.find("steps"))
        summary[u"steps"_s] = qint64(steps->children.size());
    const std::string &state = record.at("state").text;
    if (!isCurrent && parseProposalState(state) == ProposalState::Waiting)
        summary[u"state"_s] = u"superseded"_s;
    else if (state.empty() || (!isCurrent && isStateInProgress(state)))
        summary[u"state"_s] = u"unknown"_s;
    return summary;
}

} // namespace

PageDescriber::PageDescriber(HistoryAccess &access, HistoryQuery query, bool findsKeys, HistoryPage page)
    : m_access(access)
    , m_query(std::move(query))
    , m_findsKeys(findsKeys)
    , m_page(std::move(page))
    , m_reservation(access.memory)
{
    QSet<ResourcePath> schemas;
    for (const Version &version : m_page.versions) {
        if (const ResourcePath subject = version.record->path().subject(); subject.kind() == ResourceKind::Application)
            schemas.insert(subject.part(ResourceKind::Schema));
    }
    if (const auto reader = access.reader(); reader && findsKeys)
        m_schemas = (*reader)->schemaVersions(schemas, maxMaskingSchemas);
}

std::vector<VersionName> PageDescriber::begin()
{
    for (const Version &version : m_page.versions) {
        const size_t missing = m_missing.size();
        if (m_bytes >= maxDescribedBytes || missing >= maxMissingTexts) {
            m_page.hasMore = true;
            break;
        }
        m_details.push_back(describe(version));
        if (m_missing.size() > missing) {
            m_unfinished.insert(m_details.size() - 1);
            m_bytes += qsizetype(std::min<quint64>(version.size, maxDescribedBytes)); // The other members send it.
        }
    }
    m_page.versions.resize(m_details.size());
    return m_missing;
}

void PageDescriber::addTexts(const std::vector<RecordPointer> &records)
{
    for (const RecordPointer &record : records)
        m_received[{record->path(), record->version()}] = record;
}

HistoryPage PageDescriber::finish()
{
    HistoryPage page{.versions = {}, .hasMore = m_page.hasMore, .hasSilentMembers = m_page.hasSilentMembers};
    for (size_t i = 0; i < m_details.size(); ++i) {
        const Version &version = m_page.versions[i];
        if (auto details = m_unfinished.contains(i) ? describe(version) : m_details[i]) {
            page.versions.push_back(version);
            page.details.push_back(*std::move(details));
        } else if (version.followsGap) {
            page.hasHiddenGap = true;
            const auto later
                = std::ranges::find(page.versions.rbegin(), page.versions.rend(), version.record->pathText(),
                                    [](const Version &other) { return other.record->pathText(); });
            if (later != page.versions.rend())
                later->followsGap = true;
        }
    }
    return page;
}

std::optional<QJsonObject> PageDescriber::describe(const Version &version)
{
    m_valueBytes = 0;
    m_lacksMemory = false;
    const ResourcePath path = version.record->path();
    if (m_query.kinds.adds(path.kind()))
        return describeRollout(version);
    if (!m_findsKeys)
        return QJsonObject();
    if (!path.traits().isListed) // A rollout's record has a configuration, whose secrets only the schema tells.
        return describeKeys(path, {}, {});
    return describeKeys(path, version.event == Version::Event::Created ? ConfigValue() : read(path, version.replaces),
                        version.event == Version::Event::Deleted ? ConfigValue()
                                                                 : read(path, version.record->version()));
}

std::optional<QJsonObject> PageDescriber::describeRollout(const Version &version)
{
    if (version.isOverwritten || version.record->isTombstone())
        return std::nullopt;
    const RecordPointer stored = readRecord({version.record->path(), version.record->version()});
    const QByteArrayView text = stored ? stored->body() : QByteArrayView();
    const ConfigValue record = parseListedMembers(text);
    if (parseProposalState(record.at("state").text) == ProposalState::Started) // The rollout stands for its proposal.
        return std::nullopt;
    QJsonObject details;
    if (m_findsKeys) {
        const ResourcePath application = version.record->path().subject();
        const auto base = parseRecordTag(toByteArray(record.at("base_tag").text));
        const bool mayRead = m_query.access.allows(Right::Read, application.text());
        const QByteArrayView candidate = nestedValueIn(text, "application");
        details = describeKeys(application, mayRead ? read(application, base) : Text(),
                               candidate.isEmpty() ? ConfigValue() : parse(candidate));
    }
    QJsonObject summary = summarizeRollout(record, version.isCurrent);
    // The leader writes most states, so only the text tells who has asked for the rollout, and why.
    details[u"by"_s] = summary.contains(u"client"_s) ? summary.take(u"client"_s) : QJsonValue();
    for (const QString &name : {u"approved_by"_s, u"reason"_s}) {
        if (const QJsonValue value = summary.take(name); value != QJsonValue(QJsonArray()))
            details.insert(name, value);
    }
    if (flagMember(record, "urgent")) { // The record of a Version lacks the text with this mark.
        details[u"bypass"_s] = QString::fromLatin1(bypassNames.at(size_t(Bypass::Urgent)));
        details[u"emergency"_s] = true;
        details[u"urgent"_s] = true;
    }
    details[u"rollout"_s] = summary;
    return details;
}

QJsonObject PageDescriber::describeKeys(const ResourcePath &path, Text before, Text after)
{
    const bool isApplication = path.kind() == ResourceKind::Application;
    const std::vector<ConfigValue> schemas
        = isApplication && before && after ? readSchemas(path) : std::vector<ConfigValue>();
    const std::vector<ChangedFile> files
        = isApplication && before && after ? takeChangedFiles(*before, *after) : std::vector<ChangedFile>();
    if (!before || !after || m_lacksMemory) // Without one of the schemas, a key might show a secret.
        return {{u"keys"_s, QJsonArray()}, {u"keys_incomplete"_s, true}};
    Secrets secrets;
    for (ConfigValue *document : {&*before, &*after}) {
        for (const QByteArrayView name : path.traits().addedMembers)
            document->remove(asStd(name));
        document->remove("name");
        if (hasFileMarker(document->at("config_file")))
            document->remove("config_file");
        if (path.kind() == ResourceKind::Schema)
            secrets.findInSchema(*document);
        else
            secrets.findInApplication(*document, schemas);
    }
    const ChangedKeys changed = findChangedKeys(*before, *after, secrets);
    const ChangedKeys ofFiles = findChangedKeys(files, schemas);
    QJsonArray keys;
    for (const std::string &name : ofFiles.names) {
        keys.append(QString::fromStdString(name));
        m_bytes += std::ssize(name);
    }
    for (const std::string &name : changed.names) {
        if (!files.empty() && name == "config_file.nesoi_folder")
            continue;
        const bool isInConfig = isApplication && name.starts_with("config.");
        keys.append(QString::fromStdString(name.substr(isInConfig ? name.find('.') + 1 : 0)));
        m_bytes += std::ssize(name);
    }
    QJsonObject details{{u"keys"_s, keys}};
    if (changed.isCut || ofFiles.isCut)
        details[u"keys_incomplete"_s] = true;
    return details;
}

/// Removes the entries from the documents of a folder. Returns the files that differ, and reserves what parsing needs.
std::vector<ChangedFile> PageDescriber::takeChangedFiles(ConfigValue &before, ConfigValue &after)
{
    if (!isFolder(before) && !isFolder(after))
        return {};
    reserve(m_valueBytes); // For the copies of the files
    if (m_lacksMemory)
        return {};
    const auto costOf = [](const std::optional<ConfigFile> &file) {
        return file ? parsingCostOfFile(file->format, file->text, {}) : 0;
    };
    std::vector<ChangedFile> files = findChangedFiles(folderEntriesOf(before), folderEntriesOf(after));
    qint64 bytes = 0;
    for (const ChangedFile &file : files) // They are parsed in turn.
        bytes = std::max<qint64>(bytes, costOf(file.before) + costOf(file.after));
    reserve(bytes);
    for (ConfigValue *document : {&before, &after}) {
        if (isFolder(*document))
            document->remove("config");
    }
    return files;
}

void PageDescriber::reserve(qint64 bytes)
{
    m_valueBytes += bytes;
    m_lacksMemory = m_lacksMemory || m_reservation.growTo(m_valueBytes).has_value();
}

/// Returns the latest schemas of an application. What an earlier one has marked as a secret is still one.
std::vector<ConfigValue> PageDescriber::readSchemas(const ResourcePath &application)
{
    const ResourcePath path = application.part(ResourceKind::Schema);
    std::vector<ConfigValue> schemas;
    for (const RecordVersion &version : m_schemas.value(path)) {
        if (Text schema = read(path, version))
            schemas.push_back(*std::move(schema));
    }
    return schemas;
}

PageDescriber::Text PageDescriber::read(const ResourcePath &path, const std::optional<RecordVersion> &version)
{
    const RecordPointer record = version ? readRecord({path, *version}) : RecordPointer();
    if (!record)
        return std::nullopt;
    return record->traits().show ? parse(record->shownBody()) : parse(record->body());
}

/// Returns null if the text is missing, and notes that.
RecordPointer PageDescriber::readRecord(const VersionName &name)
{
    const auto reader = m_access.reader();
    const auto found = reader ? (*reader)->read({&name, 1}) : reader.error();
    RecordPointer record = found && !found->empty() ? found->front() : m_received[name];
    if (record)
        m_bytes += record->body().size();
    else
        m_missing.push_back(name);
    return record;
}

PageDescriber::Text PageDescriber::parse(QByteArrayView text)
{
    reserve(JsonShape::of(text).treeBytes());
    if (m_lacksMemory)
        return std::nullopt;
    ParseLimits limits;
    ++limits.maxDepth; // A rollout encloses its application.
    auto value = parseStrictJson(asStd(text), limits);
    return value ? Text(*std::move(value)) : std::nullopt;
}

} // namespace nesoi
