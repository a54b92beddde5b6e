// SPDX-FileCopyrightText: 2026 The Nesoi authors
// SPDX-License-Identifier: Apache-2.0

#include "rest/handlers/historyhandler.h"

#include "gossip/gossipservice.h"
#include "history/historyservice.h"
#include "resource/pathfilter.h"
#include "rest/handlers/recordhandler.h"
#include "rest/jsontext.h"
#include "rest/streams/eventfilter.h"
#include "store/entitytag.h"
#include "store/exportdocument.h"

#include <QDateTime>
#include <QJsonObject>

#include <algorithm>
#include <utility>

using namespace Qt::StringLiterals;

namespace nesoi
{

namespace
{

constexpr quint64 defaultVersions = 100;
constexpr quint64 maxVersions = 1000;

Problem invalidQuery(const QByteArray &detail)
{
    return {400, "bad-query", detail};
}

Problem noSuchVersion(const ResourcePath &path)
{
    return {404, "not-found",
            "This version of " + path.text() + " is not known: see " + path.text() + "/history for those that are."};
}

AccessRules historyRules(const TokenPointer &access)
{
    return access ? access->rules : AccessRules::everything();
}

QString nameOf(Version::Event event)
{
    switch (event) {
    case Version::Event::Created:
        return u"created"_s;
    case Version::Event::Replaced:
        return u"replaced"_s;
    case Version::Event::Deleted:
        return u"deleted"_s;
    }
    return {};
}

QByteArray printVersion(const Version &version, const QByteArray &baseUrl)
{
    const Record &record = *version.record;
    const QString path = QString::fromLatin1(record.pathText());
    QJsonObject object{
        {u"by"_s, record.client().isEmpty() ? QJsonValue() : QString::fromLatin1(record.client())},
        {u"etag"_s, QString::fromLatin1(entityTag(record))},
        {u"event"_s, nameOf(version.event)},
        {u"path"_s, path},
        {u"replaces"_s,
         version.replaces ? QJsonValue(QString::fromLatin1(entityTag(*version.replaces))) : QJsonValue()},
        {u"size"_s, qint64(version.size)},
        {u"updated_at"_s, QString::fromLatin1(record.time.toUpdatedAt())},
        {u"uri"_s, QString::fromLatin1(baseUrl) + path}};
    if (version.isOverwritten)
        object[u"overwritten"_s] = true;
    return toText(object);
}

/// Returns the last document that differs from the current one; null if there is none. So a client that has written the
/// same again does not hide the previous text.
const Version *previousOf(const std::vector<Version> &versions)
{
    const auto current = std::ranges::find(versions, true, &Version::isCurrent);
    const auto begin = current == versions.end() ? versions.begin() : current + 1;
    const auto found = std::find_if(begin, versions.end(), [&](const Version &version) {
        const bool isSame = current != versions.end() && version.textHash == current->textHash;
        return !version.record->isTombstone() && !version.isOverwritten && !isSame;
    });
    return found == versions.end() ? nullptr : &*found;
}

/// Returns a callback for HistoryService. next: takes the value on the worker's thread, and returns the response or
/// nothing. An error is sent to the client.
template <typename Continue>
auto unlessRefused(const Reply &reply, Continue next)
{
    return reply.then([next](const auto &outcome) -> std::optional<Response> {
        return outcome ? std::optional<Response>(next(*outcome)) : Response::refusal(outcome.error());
    });
}

std::optional<Response> listVersions(const ApiCall &call, std::vector<QByteArray> &&paths)
{
    const auto selection = call.target.selection();
    if (!selection)
        return Response::of(selection.error());
    HistoryQuery query{.paths = std::move(paths), .access = historyRules(call.access), .limit = defaultVersions};
    if (selection->limit > 0)
        query.limit = std::min(quint64(selection->limit), maxVersions);
    if (const auto before = call.target.value("before")) {
        query.before = parseRecordTag(*before);
        if (!query.before)
            return Response::of(invalidQuery("?before must be the `etag` of a version."));
    }
    QByteArray next = "?limit=" + QByteArray::number(query.limit);
    for (const auto &[name, value] : call.target.query) {
        if (name == "path")
            next += "&path=" + value.toPercentEncoding("/");
    }
    const auto print = [next, base = call.baseUrl(), path = call.target.path](const HistoryPage &page) {
        QByteArrayList texts;
        for (const Version &version : page.versions)
            texts.append(printVersion(version, base));
        Response response{.body = toArray(texts)};
        if (page.hasMore) {
            const QByteArray last = entityTag(*page.versions.back().record);
            response.addField("Link",
                              '<' + base + path + next + "&before=" + last.sliced(1).chopped(1) + ">; rel=\"next\"");
        }
        return response;
    };
    call.node.history.find(query, unlessRefused(call.request.reply(), print));
    return std::nullopt;
}

/// Sends the text of a version as clients see it. They can send it back with PUT.
std::optional<Response> sendVersion(const NodeContext &node, const Reply &reply, const VersionName &version,
                                    bool isOfFile)
{
    const auto print = [&node, path = version.path, isOfFile](const std::vector<RecordPointer> &records) -> Response {
        if (records.empty() || records.front()->isTombstone())
            return Response::of(noSuchVersion(path));
        const Record &record = *records.front();
        if (isOfFile)
            return fileResponse(record);
        return {.body = writableText(node.store, path, record.shownBody()), .entityTag = entityTag(record)};
    };
    node.history.read({version}, unlessRefused(reply, print));
    return std::nullopt;
}

std::optional<Response> stateAt(const ApiCall &call, const QByteArray &time, std::vector<QByteArray> &&paths)
{
    const NodeContext &node = call.node;
    const auto at = parseMoment(time);
    if (!at)
        return Response::of(invalidQuery("?at must be a UTC time such as 2026-11-24T21:13:33Z."));
    ExportDocument file{.cluster = node.gossip.view()->cluster, .exportedAt = at->toUpdatedAt()};
    for (const RecordPointer &record : recordsToExport(node.store, paths)) {
        if (record->changedAt <= *at)
            file.add(*record);
    }
    const Reply reply = call.request.reply();
    const auto readTexts = [&node, file, reply](const HistoryPage &page) {
        std::vector<VersionName> names;
        for (const Version &version : page.versions) {
            const bool isExported = version.record->traits().isExported && !version.record->isTombstone();
            if (isExported && !file.resources.contains(version.record->pathText().toByteArray()))
                names.push_back({version.record->path(), version.record->version()});
        }
        const auto print = [file, count = names.size()](const std::vector<RecordPointer> &records) {
            if (records.size() < count)
                return Response::refusal(
                    {503, "incomplete", "Some versions could not be read from other members: try again."});
            ExportDocument complete = file;
            for (const RecordPointer &record : records)
                complete.add(*record);
            return Response{.body = complete.print()};
        };
        node.history.read(names, unlessRefused(reply, print));
        return std::nullopt;
    };
    node.history.find({.paths = std::move(paths), .access = historyRules(call.access), .at = at},
                      unlessRefused(reply, readTexts));
    return std::nullopt;
}

} // namespace

std::optional<HybridTime> parseMoment(QByteArrayView text)
{
    constexpr qsizetype secondsSize = 19;
    constexpr qsizetype maxDigits = 6;
    if (text.endsWith('Z'))
        text.chop(1);
    if (text.size() < secondsSize || (text[10] != ' ' && text[10] != 'T'))
        return std::nullopt;
    QByteArray seconds = text.first(secondsSize).toByteArray();
    seconds[10] = ' ';
    qint64 unit = 1'000'000;
    qint64 microseconds
        = QDateTime::fromString(QString::fromLatin1(seconds) + u'Z', Qt::ISODate).toSecsSinceEpoch() * unit;
    // Qt also accepts other separators, and 24:00.
    if (HybridTime::fromMicroseconds(microseconds).toUpdatedAt().first(secondsSize) != seconds)
        return std::nullopt;
    const QByteArrayView fraction = text.sliced(secondsSize);
    if (!fraction.isEmpty() && (fraction[0] != '.' || fraction.size() > maxDigits + 1))
        return std::nullopt;
    for (const char digit : fraction.sliced(std::min<qsizetype>(1, fraction.size()))) {
        if (digit < '0' || digit > '9')
            return std::nullopt;
        unit /= 10;
        microseconds += (digit - '0') * unit;
    }
    return HybridTime{HybridTime::fromMicroseconds(microseconds + unit).ticks - 1};
}

std::optional<Response> getVersions(const ApiCall &call)
{
    return listVersions(call, {call.resource->text()});
}

std::optional<Response> getHistory(const ApiCall &call)
{
    auto filter = EventFilter::of(call.target);
    if (!filter)
        return Response::of(filter.error());
    if (const auto time = call.target.value("at"))
        return stateAt(call, *time, withAllBelow(std::move(filter->paths)));
    return listVersions(call, std::move(filter->paths));
}

std::optional<Response> getVersion(const ApiCall &call)
{
    const ResourcePath &path = *call.resource;
    const QByteArray version = call.rest().sliced(call.rest().lastIndexOf('/') + 1).toByteArray();
    const Reply reply = call.request.reply();
    if (version != "previous") {
        const auto name = parseRecordTag(version);
        return name ? sendVersion(call.node, reply, {path, *name}, call.isOfFile()) : Response::of(noSuchVersion(path));
    }
    const auto sendPrevious = [&node = call.node, reply, path, isOfFile = call.isOfFile()](const HistoryPage &page) {
        const Version *previous = previousOf(page.versions);
        return previous ? sendVersion(node, reply, {path, previous->record->version()}, isOfFile)
                        : Response::of({404, "not-found", "No earlier text of " + path.text() + " is known."});
    };
    call.node.history.find({.paths = {path.text()}, .access = historyRules(call.access), .limit = maxVersions},
                           unlessRefused(reply, sendPrevious));
    return std::nullopt;
}

std::optional<Response> getExport(const ApiCall &call)
{
    auto filter = EventFilter::of(call.target);
    if (!filter)
        return Response::of(filter.error());
    ExportDocument file{.cluster = call.node.gossip.view()->cluster,
                        .exportedAt = HybridTime::fromMicroseconds(call.node.liveness.now()).toUpdatedAt()};
    for (const RecordPointer &record : recordsToExport(call.node.store, withAllBelow(std::move(filter->paths))))
        file.add(*record);
    return Response{.body = file.print()};
}

} // namespace nesoi
