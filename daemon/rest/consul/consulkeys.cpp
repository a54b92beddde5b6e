// SPDX-FileCopyrightText: 2026 The Nesoi authors
// SPDX-License-Identifier: Apache-2.0

#include "rest/consul/consulkeys.h"

#include "common/files/formats/configfile.h"
#include "common/values/consulwalk.h"
#include "resource/canonicaljson.h"
#include "store/hash128.h"

#include <algorithm>
#include <map>
#include <optional>
#include <string>
#include <string_view>
#include <vector>

namespace nesoi
{

namespace
{

/// Upper limit for the applications that one query parses, and for the keys and values that it finds. The second may be
/// far larger than the first, because each key repeats the names above it.
constexpr qsizetype maxKeyQueryBytes = 32 * 1024 * 1024;
constexpr size_t bytesAroundKey = 100; ///< The other members of an entry.

/// Collects the keys of applications that match a query.
class KeyCollector
{
public:
    struct Entry {
        std::string value;
        qint64 modifyIndex;
    };

    KeyCollector(const ConsulQuery &query, WorkingMemory &memory)
        : m_query(query)
        , m_scope(query.keyScope())
        , m_wanted(asStd(query.argument))
        , m_reservation(memory)
    {
    }

    void addApplication(const Record &application);
    [[nodiscard]] bool isTooLarge() const { return m_bytes > size_t(maxKeyQueryBytes); }
    [[nodiscard]] const std::optional<Problem> &refusal() const { return m_refusal; }
    [[nodiscard]] const std::map<std::string, Entry> &entries() const { return m_entries; }

private:
    void add(std::string_view key, std::string_view value);
    void reserve();
    /// Returns whether keys that begin with this text may match.
    [[nodiscard]] bool mayMatch(std::string_view start) const
    {
        return m_wanted.starts_with(start) || (m_query.isOfPrefix() && start.starts_with(m_wanted));
    }

    const ConsulQuery &m_query;
    const KeyScope m_scope;
    const std::string_view m_wanted;
    std::map<std::string, Entry> m_entries;
    size_t m_bytes = 0;
    qint64 m_modifyIndex = 0; ///< Of the present application.
    MemoryReservation m_reservation; ///< It also covers the printing of the entries.
    qint64 m_parsingBytes = 0; ///< What the largest application so far needs while it is parsed.
    qint64 m_freeBytes = 0; ///< As many of m_bytes need no reservation.
    std::optional<Problem> m_refusal;
};

void KeyCollector::reserve()
{
    const qint64 memoryPerByte = m_query.isPretty ? 8 : 5;
    if (!m_refusal)
        m_refusal
            = m_reservation.growTo(m_parsingBytes + std::max<qint64>(qint64(m_bytes) - m_freeBytes, 0) * memoryPerByte);
}

void KeyCollector::addApplication(const Record &application)
{
    const std::string_view body = asStd(application.body());
    // One application is refused only if its keys are many times as large as it is.
    if (m_query.scope->isRecord())
        m_freeBytes = 4 * std::ssize(body) + 1024 * 1024;
    else
        m_parsingBytes = std::max(m_parsingBytes, MemoryCost::parsingOf(application.body()));
    reserve();
    if (m_refusal)
        return;
    const auto document = parseStrictJson(body);
    const ConfigValue *config = document ? document->find("config") : nullptr;
    if (!config)
        return;
    m_modifyIndex = application.time.toMicroseconds();
    const std::string fileKey = "app/" + std::string(asStd(application.name()));
    std::string key = "config/" + m_scope.spelling.toStdString();
    key += asStd(application.name().sliced(m_scope.name.size()));
    if (m_scope.hasValues) {
        visitConsulKeys(
            key, *config, [this](std::string_view name, std::string_view text) { add(name, text); },
            [this](std::string_view start) { return !isTooLarge() && !m_refusal && mayMatch(start); });
    }
    key += "/data"; // Spring reads it with the formats YAML and PROPERTIES.
    const bool mayHaveData = m_scope.hasValues && mayMatch(key) && document->find("config_file");
    const auto stored = m_scope.hasFiles || mayHaveData ? effectiveFile(*document) : std::nullopt;
    if (!stored)
        return;
    const std::string bytes = stored->file.bytes();
    add(fileKey, bytes);
    if (stored->file.format == ConfigFormat::Yaml || stored->file.format == ConfigFormat::Properties)
        add(key, bytes);
}

/// If two values have the same key, the first one counts.
void KeyCollector::add(std::string_view key, std::string_view value)
{
    if (m_query.isOfPrefix() ? !key.starts_with(m_wanted) : key != m_wanted)
        return;
    if (m_query.keyForm == ConsulQuery::KeyForm::Names) {
        const std::string_view separator = asStd(m_query.separator);
        if (const size_t at = key.find(separator, m_wanted.size()); !separator.empty() && at != std::string_view::npos)
            key = key.substr(0, at + separator.size());
        value = {};
    }
    m_bytes += key.size() + value.size(); // Also for a repeated key, because this limits the time, too.
    if (m_entries.try_emplace(std::string(key), Entry{std::string(value), m_modifyIndex}).second)
        m_bytes += bytesAroundKey;
    reserve();
}

std::vector<RecordPointer> applicationsWithKeys(const Store &store, const ConsulQuery &query,
                                                const TokenPointer &access)
{
    const KeyScope scope = query.keyScope();
    std::vector<RecordPointer> applications;
    if (query.scope->isRecord())
        applications.push_back(store.find(*query.scope));
    else if (!scope.isWholeName && (scope.hasFiles || scope.hasValues))
        applications = store.members(*query.scope, {.prefix = scope.name}).records;
    std::erase_if(applications, [&](const RecordPointer &one) { return !one || !mayRead(access, one->pathText()); });
    return applications;
}

QByteArray printKeyEntry(const std::string &key, const KeyCollector::Entry &entry)
{
    const QByteArray index = QByteArray::number(entry.modifyIndex);
    const QByteArray value = entry.value.empty() ? QByteArray("null") : '"' + toByteArray(entry.value).toBase64() + '"';
    return R"({"LockIndex":0,"Key":)" + jsonString(toByteArray(key)) + R"(,"Flags":0,"Value":)" + value
        + R"(,"CreateIndex":)" + index + R"(,"ModifyIndex":)" + index + '}';
}

ConsulAnswer printKeys(const ConsulQuery &query, const std::map<std::string, KeyCollector::Entry> &entries)
{
    const bool isOfNames = query.keyForm == ConsulQuery::KeyForm::Names;
    if (entries.empty())
        return isOfNames && query.argument.isEmpty() ? ConsulAnswer{.body = "[]"} : ConsulAnswer{.status = 404};
    const quint64 modifyIndex = query.isOfPrefix() ? 0 : quint64(entries.begin()->second.modifyIndex);
    Hash128 hash; // Without the ModifyIndex, which changes with every other key of the application.
    for (const auto &[key, entry] : entries) {
        hash.absorb(QByteArrayView(key));
        hash.absorb(QByteArrayView(entry.value));
    }
    if (query.keyForm == ConsulQuery::KeyForm::Raw)
        return {.body = toByteArray(entries.begin()->second.value), .hash = hash.low, .modifyIndex = modifyIndex};
    QByteArray body;
    for (const auto &[key, entry] : entries)
        body.append(body.isEmpty() ? '[' : ',')
            .append(isOfNames ? jsonString(toByteArray(key)) : printKeyEntry(key, entry));
    return {.body = body.append(']'), .hash = hash.low, .modifyIndex = modifyIndex};
}

ConsulAnswer tooManyKeys()
{
    const Problem problem{400, "consul-too-large",
                          "The applications or the keys below this prefix have more than 32 MiB: ask for a longer "
                          "prefix, such as config/NAME/."};
    return {problem.status, problem.toJson()};
}

} // namespace

ConsulAnswer readConsulKeys(const Store &store, WorkingMemory &memory, const ConsulQuery &query,
                            const TokenPointer &access)
{
    const std::vector<RecordPointer> applications = applicationsWithKeys(store, query, access);
    qsizetype bytes = 0;
    for (const RecordPointer &application : applications)
        bytes += application->body().size();
    if (bytes > maxKeyQueryBytes)
        return tooManyKeys();
    MemoryReservation forOne(memory);
    const bool isOfOne = query.scope->isRecord() && !applications.empty();
    if (auto problem = forOne.waitFor(isOfOne ? MemoryCost::parsingOf(applications.front()->body()) : 0))
        return {.refusal = std::move(problem)};
    KeyCollector collector(query, memory);
    for (const RecordPointer &application : applications) {
        collector.addApplication(*application);
        if (collector.isTooLarge())
            return tooManyKeys();
        if (collector.refusal())
            return {.refusal = collector.refusal()};
    }
    return finishConsulAnswer(query, printKeys(query, collector.entries()));
}

} // namespace nesoi
