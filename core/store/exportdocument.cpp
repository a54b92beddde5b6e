// SPDX-FileCopyrightText: 2026 The Nesoi authors
// SPDX-License-Identifier: Apache-2.0

#include "store/exportdocument.h"

#include "resource/canonicaljson.h"
#include "resource/document.h"
#include "resource/hookregistration.h"
#include "resource/pathfilter.h"
#include "store/exportreader.h"
#include "store/store.h"

#include <algorithm>
#include <limits>

namespace nesoi
{

namespace
{

QByteArray exportedText(const Record &record)
{
    // All members of a schema are its author's.
    return record.pathKind() == ResourceKind::Schema ? record.shownBody() : withoutUpdatedAt(record.shownBody());
}

} // namespace

QByteArray withoutUpdatedAt(const QByteArray &text)
{
    const QByteArrayView value = topLevelMember(text, "updated_at"); // A line of its own, and never the first.
    if (value.isNull())
        return text;
    const qsizetype begin = text.lastIndexOf('\n', value.data() - text.constData()); // The end of the line before.
    const qsizetype end = value.data() + value.size() - text.constData();
    if (text.at(end) == ',')
        return text.first(begin) + text.sliced(end + 1);
    return text.first(begin - 1) + text.sliced(end); // The last member: no comma before it.
}

QByteArray ExportDocument::print() const
{
    QByteArray out;
    ExportPrinter printer(cluster, exportedAt);
    for (const auto &[path, text] : resources)
        printer.add(out, path, text);
    printer.finish(out);
    return out;
}

ExportPrinter::ExportPrinter(const QByteArray &cluster, const QByteArray &exportedAt)
    : m_head("{\n  \"cluster\": " + jsonString(cluster) + ",\n  \"exported_at\": " + jsonString(exportedAt)
             + ",\n  \"nesoi_export\": " + exportVersion.toByteArray() + ",\n  \"resources\": {")
{
}

void ExportPrinter::add(QByteArray &out, const Record &record)
{
    add(out, record.pathText(), exportedText(record));
}

void ExportPrinter::add(QByteArray &out, QByteArrayView path, QByteArrayView text)
{
    out.append(m_head.isEmpty() ? QByteArrayView(",") : m_head).append("\n    ").append(jsonString(path)).append(": ");
    m_head.clear();
    appendIndented(out, text, "    ");
}

void ExportPrinter::finish(QByteArray &out, QByteArrayView members)
{
    out.append(m_head).append(m_head.isEmpty() ? "\n  }" : "}").append(members).append("\n}\n");
}

bool anySelects(std::span<const QByteArray> paths, const Record &record)
{
    const auto isAbove
        = [&record](const QByteArray &path) { return path.endsWith('/') && record.pathText().startsWith(path); };
    return std::ranges::any_of(paths, isAbove) || anySelects(paths, record.path());
}

ExportRecords::ExportRecords(const Store &store, std::vector<QByteArray> paths, Tombstones tombstones)
    : m_paths(std::move(paths))
{
    RecordQueue deleted;
    m_queues = store.snapshot(tombstones == Tombstones::Included ? &deleted : nullptr);
    m_queues.push_back(std::move(deleted));
}

bool ExportRecords::isEmpty() const
{
    return std::ranges::all_of(m_queues, &RecordQueue::isEmpty);
}

RecordPointer ExportRecords::takeFirst()
{
    const auto isBefore = [](const RecordQueue &left, const RecordQueue &right) {
        return !left.isEmpty() && (right.isEmpty() || left.first()->pathText() < right.first()->pathText());
    };
    RecordPointer record = std::ranges::min_element(m_queues, isBefore)->takeFirst();
    return anySelects(m_paths, *record) ? record : RecordPointer();
}

Result<ExportDocument, ExportError> ExportDocument::parse(QByteArrayView file, int maxDepth)
{
    static constexpr qsizetype partSize = 1024 * 1024;
    QByteArrayView rest = file;
    const auto input = [&rest] {
        const QByteArrayView part = rest.first(std::min(rest.size(), partSize));
        rest = rest.sliced(part.size());
        return part.toByteArray();
    };
    ExportReader reader(input, std::numeric_limits<qint64>::max());
    ExportDocument document;
    auto error = reader.read([&](const QByteArray &path, QByteArrayView text) {
        document.resources.emplace_hint(document.resources.end(), path, text.toByteArray());
        return reader.checkSyntax(maxDepth);
    });
    if (error)
        return *std::move(error);
    document.cluster = reader.member("cluster").string;
    document.exportedAt = reader.member("exported_at").string;
    const QByteArray gaps = reader.member("gaps").text;
    document.hasGaps = !gaps.isEmpty() && gaps != "[]";
    return document;
}

QByteArray writableText(const Store &store, const ResourcePath &path, const QByteArray &text)
{
    if (!isHookKind(path.kind()))
        return text;
    auto object = parseCanonicalObject(text, maxStoredDepth);
    if (!object)
        return text;
    const RecordPointer record = store.find(path);
    const HookRegistration current = record ? parseHook(record->body()) : HookRegistration();
    const JsonMember *endpoint = object->find("endpoint");
    QByteArray url = endpoint ? endpoint->string : QByteArray();
    const auto chat = ChatAddress::parse(url);
    if (chat)
        url = chat->isOriginOnly() ? chat->urlIn(current.secret) : chat->url;
    const auto removeUnless = [&object](bool canBeKept, QByteArrayView key) {
        if (const JsonMember *member = object->find(key); !canBeKept && member && member->text == "true")
            object->remove(key);
    };
    const size_t count = object->members.size();
    removeUnless(chat ? !url.isEmpty() : !current.secret.isEmpty() && !isChatSecret(current.secret), "secret");
    removeUnless(current.authorization && !current.authorization->valueFor(url).isEmpty(), authorizationMember);
    return object->members.size() == count ? text : object->print();
}

} // namespace nesoi
