// SPDX-FileCopyrightText: 2026 The Nesoi authors
// SPDX-License-Identifier: Apache-2.0

#include "rest/exportfile.h"

#include "resource/hookregistration.h"
#include "resource/pathfilter.h"

#include <algorithm>

namespace nesoi
{

namespace
{

constexpr QByteArrayView exportVersion("1");
constexpr int deepestHook = 1000; ///< Texts were accepted with this depth at most (--max-depth).

/// Returns the text without `updated_at`. It is a line of its own, and never the first member.
QByteArray withoutUpdatedAt(const QByteArray &text)
{
    const QByteArrayView value = topLevelMember(text, "updated_at");
    if (value.isNull())
        return text;
    const qsizetype begin = text.lastIndexOf('\n', value.data() - text.constData()); // The end of the line before.
    const qsizetype end = value.data() + value.size() - text.constData();
    if (text.at(end) == ',')
        return text.first(begin) + text.sliced(end + 1);
    return text.first(begin - 1) + text.sliced(end); // The last member: no comma before it.
}

} // namespace

void ExportFile::add(const Record &record)
{
    resources.insert_or_assign(record.pathText().toByteArray(),
                               record.pathKind() == ResourcePath::Kind::Hook
                                   ? shownHook(record.body())
                                   : withoutUpdatedAt(record.body().toByteArray()));
}

QByteArray ExportFile::print() const
{
    QByteArray out = "{\n  \"cluster\": " + jsonString(cluster)
        + ",\n  \"exported_at\": " + jsonString(time.toUpdatedAt())
        + ",\n  \"nesoi_export\": " + exportVersion.toByteArray() + ",\n  \"resources\": {";
    QByteArrayView separator("\n");
    for (const auto &[path, text] : resources) {
        out.append(separator).append("    " + jsonString(path) + ": " + text.chopped(1).replace('\n', "\n    "));
        separator = ",\n";
    }
    return out + (resources.empty() ? "}\n}\n" : "\n  }\n}\n");
}

Result<std::vector<JsonMember>, Problem> parseExport(QByteArrayView file, int maxDepth)
{
    const auto object = parseCanonicalObject(normalizeJsonFile(file), maxDepth + 2, KeyOrder::Kept);
    if (!object && object.error().type == "not-an-object")
        return Problem{400, "not-an-object",
                       "Send what GET /export has returned: a JSON object. Exports of other programs, such as the list "
                       "of `consul kv export`, cannot be imported.",
                       ""};
    if (!object)
        return object.error();
    const JsonMember *format = object->find("nesoi_export");
    const JsonMember *resources = object->find("resources");
    if (!format || format->text != exportVersion || !resources || resources->type != JsonMember::Type::Object)
        return Problem{400, "bad-export",
                       "Send what GET /export has returned: an object with `nesoi_export`: 1 and `resources`."};
    auto list = parseCanonicalObject(resources->text, maxDepth + 1, KeyOrder::Kept);
    if (!list)
        return list.error();
    return std::move(list->members);
}

QByteArray restorableHook(const Store &store, const ResourcePath &path, const QByteArray &text)
{
    const RecordPointer current = store.find(path);
    if (current && !parseHook(current->body()).secret.isEmpty())
        return text;
    auto object = parseCanonicalObject(text, deepestHook);
    const JsonMember *secret = object ? object->find("secret") : nullptr;
    if (!secret || secret->text != "true")
        return text;
    object->remove("secret");
    return object->print();
}

std::vector<RecordPointer> exportedRecords(const Store &store, std::span<const QByteArray> paths)
{
    std::vector<RecordPointer> records;
    const auto add = [&](const ResourcePath &collection) {
        std::ranges::copy_if(store.members(collection, {}).records, std::back_inserter(records),
                             [paths](const RecordPointer &record) { return anySelects(paths, record->path()); });
    };
    add(ResourcePath::applications());
    add(ResourcePath::allHooks());
    for (const ServiceSummary &service : store.services({}).services)
        add(*ResourcePath::services().member(service.name));
    return records;
}

} // namespace nesoi
