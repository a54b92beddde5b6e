// SPDX-FileCopyrightText: 2026 The Nesoi authors
// SPDX-License-Identifier: Apache-2.0

#include "rest/handlers/versionreader.h"

#include "common/files/formats/parsingcost.h"
#include "rest/access/accesscontrol.h"
#include "rest/handlers/historyhandler.h"
#include "store/entitytag.h"
#include "store/memorycost.h"

#include <algorithm>
#include <future>
#include <memory>
#include <utility>

namespace nesoi
{

namespace
{

constexpr auto maxWaitForHistory = std::chrono::seconds(10);
constexpr quint64 maxEarlierSchemas = 1000;

} // namespace

VersionReader::VersionReader(const ApiCall &call)
    : m_call(call)
    , m_deadline(std::chrono::steady_clock::now() + maxWaitForHistory)
    , m_memory(call.node.memory)
    , m_memoryOfPast(call.node.memory)
{
}

/// Passes a callback to `start`, and waits for its call.
template <typename Value, typename Start>
Result<Value, Problem> VersionReader::await(const Start &start) const
{
    const auto promise = std::make_shared<std::promise<Result<Value, Problem>>>();
    auto future = promise->get_future();
    start([promise](Result<Value, Problem> &&result) { promise->set_value(std::move(result)); });
    if (future.wait_until(m_deadline) != std::future_status::ready)
        return Problem{503, "overloaded", "Reading the history has taken too long: try again, or ask another node."};
    return future.get();
}

std::optional<Problem> VersionReader::checkAccess(const ResourcePath &path) const
{
    const auto missing = m_call.access ? missingRightTo(Right::Read, m_call.access->rules, path) : std::nullopt;
    return missing ? std::optional(forbidden(*m_call.access, *missing)) : std::nullopt;
}

Result<RecordPointer, Problem> VersionReader::read(const VersionName &version) const
{
    if (RecordPointer stored = m_call.node.store.findIncludingTombstone(version.path);
        stored && stored->version() == version.version)
        return stored;
    const auto text = await<HistoryText>([&](const auto &done) { m_call.node.history.read(version, done); });
    if (!text || !text->record)
        return text ? missingVersion(version.path, text->hasSilentMembers) : text.error();
    return text->record;
}

Result<RecordPointer, Problem> VersionReader::read(const ResourcePath &path, const std::string &etag) const
{
    const auto version = parseRecordTag(etag);
    return version ? read({path, *version}) : missingVersion(path, false);
}

Result<HistoryPage, Problem> VersionReader::list(const ResourcePath &path, quint64 limit) const
{
    return await<HistoryPage>(
        [&](const auto &done) { m_call.node.history.find({.paths = {path.text()}, .limit = limit}, done); });
}

std::optional<Problem> VersionReader::reserve(qint64 bytes)
{
    auto problem = m_memory.growTo(m_reservedBytes + bytes);
    m_reservedBytes += problem ? 0 : bytes;
    return problem;
}

Result<ConfigValue, Problem> VersionReader::parse(QByteArrayView text)
{
    constexpr qint64 copiesForPatches = 5;
    const qint64 ofPatches = text.contains("\"for\": {") ? copiesForPatches * MemoryCost::parsingOf(text) : 0;
    if (auto problem = reserve(MemoryCost::editingOf(text) + ofPatches))
        return *std::move(problem);
    return parseResponse(asStd(text));
}

std::optional<Problem> VersionReader::addSchemas(std::vector<ConfigValue> &schemas, bool includesEarlierOnes)
{
    auto problem = readSchemas(schemas, includesEarlierOnes);
    if (problem)
        schemas.push_back(unknownSchema());
    return problem;
}

std::optional<Problem> VersionReader::readSchemas(std::vector<ConfigValue> &schemas, bool includesEarlierOnes)
{
    const ResourcePath path = m_call.resource->part(ResourceKind::Schema);
    const auto add = [&](const RecordPointer &schema) {
        const QByteArrayView text = schema ? schema->body() : QByteArrayView();
        auto problem = reserve(parsingCostOfJson(text.size(), std::ranges::count(text, '\n')));
        if (!problem)
            schemas.push_back(parseResponse(asStd(text)));
        return problem;
    };
    if (auto problem = checkAccess(path))
        return problem;
    if (auto problem = add(m_call.node.store.find(path)); problem || !includesEarlierOnes)
        return problem;
    const auto page = list(path, maxEarlierSchemas);
    if (!page)
        return page.error();
    for (const Version &version : page->versions) {
        const auto schema = read({path, version.record->version()});
        if (auto problem = schema ? add(*schema) : schema.error(); problem && problem->status != 404)
            return problem;
    }
    return std::nullopt;
}

/// Returns a JSON null if there is no memory to compare it with a few others.
ConfigValue VersionReader::parseEarlier(const Record &record)
{
    constexpr qint64 versionsAtOnce = 3;
    const qint64 bytes = versionsAtOnce * MemoryCost::editingOf(record.body());
    ConfigValue json = m_memoryOfPast.growTo(bytes) ? ConfigValue() : parseResponse(asStd(record.body()));
    const ConfigValue &document = record.pathKind() == ResourceKind::Rollout ? json.at("application") : json;
    return m_memoryOfPast.growTo(bytes + 2 * costOfDifferences(document)) ? ConfigValue() : std::move(json);
}

ApplicationPast VersionReader::readPast()
{
    const ResourcePath &path = *m_call.resource;
    ApplicationPast past;
    const RecordPointer rollout = m_call.node.store.find(path.part(ResourceKind::Rollout));
    if (rollout && !checkAccess(rollout->path()) && !parseEarlier(*rollout).children.empty())
        past.rollout = RolloutRecord::parse(asStd(rollout->body()));
    if (const auto page = list(path, ApplicationPast::maxEntries)) {
        for (const Version &version : page->versions)
            past.entries.push_back(parseResponse(asStd(printVersion(version, {}, {}))));
    }
    past.readVersion = [this, &path](const std::string &etag) {
        const auto record = read(path, etag);
        return record ? parseEarlier(**record) : ConfigValue();
    };
    past.readSchemas = [this] {
        std::vector<ConfigValue> schemas;
        addSchemas(schemas, true);
        return schemas;
    };
    return past;
}

} // namespace nesoi
