// SPDX-FileCopyrightText: 2026 The Nesoi authors
// SPDX-License-Identifier: Apache-2.0

#include "rest/handlers/historyhandler.h"

#include "gossip/gossipservice.h"
#include "http/httpworker.h"
#include "resource/pathfilter.h"
#include "rest/exportfile.h"
#include "rest/handlers/recordhandler.h"
#include "rest/jsontext.h"
#include "rest/streams/eventfilter.h"
#include "store/entitytag.h"

#include <QDateTime>
#include <QJsonObject>

#include <algorithm>
#include <utility>

using namespace Qt::StringLiterals;

namespace nesoi
{

namespace
{

using Kind = ResourcePath::Kind;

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

HistoryHandler::HistoryHandler(const NodeContext &node, HttpWorker &worker, std::shared_ptr<WorkerInbox> inbox)
    : m_node(node)
    , m_worker(worker)
    , m_inbox(std::move(inbox))
{
}

/// Returns a function that sends the response. It must be called on the worker's thread.
HistoryHandler::Respond HistoryHandler::responder(const Call &call) const
{
    return [this, token = call.request.token, fields = call.fields](Response &&response) {
        response.fields += fields;
        m_worker.answer(token, std::move(response));
    };
}

/// Returns a function that takes an outcome of HistoryService on any thread. next: takes its value on the worker's
/// thread. An error is sent to the client.
template <typename Outcome, typename Continue>
HistoryHandler::Receiver<Outcome> HistoryHandler::receiver(const Respond &respond, Continue next) const
{
    return [inbox = m_inbox, respond, next](Outcome &&received) {
        inbox->put([respond, next, outcome = std::move(received)] {
            if (outcome)
                next(*outcome);
            else
                respond(Response::refusal(outcome.error()));
        });
    };
}

std::optional<Response> HistoryHandler::versionsOf(const ResourcePath &path, const Call &call) const
{
    return list({path.text()}, call);
}

std::optional<Response> HistoryHandler::allVersions(const Call &call) const
{
    auto filter = EventFilter::of(call.target);
    if (!filter)
        return Response::of(filter.error());
    if (const auto time = call.target.value("at"))
        return stateAt(*time, withAllBelow(std::move(filter->paths)), call);
    return list(std::move(filter->paths), call);
}

std::optional<Response> HistoryHandler::list(std::vector<QByteArray> &&paths, const Call &call) const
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
    const Respond respond = responder(call);
    const auto print
        = [respond, next, base = baseUrl(call.request, m_node), path = call.target.path](const HistoryPage &page) {
              QByteArrayList texts;
              for (const Version &version : page.versions)
                  texts.append(printVersion(version, base));
              Response response{.body = toArray(texts)};
              if (page.hasMore) {
                  const QByteArray last = entityTag(*page.versions.back().record);
                  response.addField(
                      "Link", '<' + base + path + next + "&before=" + last.sliced(1).chopped(1) + ">; rel=\"next\"");
              }
              respond(std::move(response));
          };
    m_node.history.find(query, receiver<HistoryService::Found>(respond, print));
    return std::nullopt;
}

std::optional<Response> HistoryHandler::text(const ResourcePath &path, const QByteArray &version,
                                             const Call &call) const
{
    const Respond respond = responder(call);
    if (version != "previous") {
        const auto name = parseRecordTag(version);
        if (!name)
            return Response::of(noSuchVersion(path));
        readText({path, *name}, call.isOfFile, respond);
        return std::nullopt;
    }
    const auto readPrevious = [this, path, isOfFile = call.isOfFile, respond](const HistoryPage &page) {
        if (const Version *previous = previousOf(page.versions))
            readText({path, previous->record->version()}, isOfFile, respond);
        else
            respond(Response::of({404, "not-found", "No earlier text of " + path.text() + " is known."}));
    };
    m_node.history.find({.paths = {path.text()}, .access = historyRules(call.access), .limit = maxVersions},
                        receiver<HistoryService::Found>(respond, readPrevious));
    return std::nullopt;
}

void HistoryHandler::readText(const VersionName &version, bool isOfFile, const Respond &respond) const
{
    const auto print = [this, path = version.path, isOfFile, respond](const std::vector<RecordPointer> &records) {
        if (records.empty() || records.front()->isTombstone())
            respond(Response::of(noSuchVersion(path)));
        else if (isOfFile)
            respond(fileResponse(*records.front()));
        else
            respond({.body = restorableText(*records.front()), .entityTag = entityTag(*records.front())});
    };
    m_node.history.read({version}, receiver<HistoryService::Texts>(respond, print));
}

/// Returns the text that clients see. They can send it back with PUT.
QByteArray HistoryHandler::restorableText(const Record &record) const
{
    const QByteArray text = shownText(record);
    return record.pathKind() == Kind::Hook ? restorableHook(m_node.store, record.path(), text) : text;
}

// ---- States as a whole

Response HistoryHandler::exportFile(const Target &target) const
{
    auto filter = EventFilter::of(target);
    if (!filter)
        return Response::of(filter.error());
    ExportFile file{.cluster = m_node.gossip.view()->cluster,
                    .time = HybridTime::fromMicroseconds(m_node.liveness.now())};
    for (const RecordPointer &record : exportedRecords(m_node.store, withAllBelow(std::move(filter->paths))))
        file.add(*record);
    return {.body = file.print()};
}

std::optional<Response> HistoryHandler::stateAt(const QByteArray &time, std::vector<QByteArray> &&paths,
                                                const Call &call) const
{
    const auto at = parseMoment(time);
    if (!at)
        return Response::of(invalidQuery("?at must be a UTC time such as 2026-11-24T21:13:33Z."));
    ExportFile file{.cluster = m_node.gossip.view()->cluster, .time = *at};
    for (const RecordPointer &record : exportedRecords(m_node.store, paths)) {
        if (record->changedAt <= *at)
            file.add(*record);
    }
    const Respond respond = responder(call);
    const auto readTexts = [this, file, respond](const HistoryPage &page) {
        std::vector<VersionName> names;
        for (const Version &version : page.versions) {
            const bool isExported = version.record->pathKind() != Kind::Token && !version.record->isTombstone();
            if (isExported && !file.resources.contains(version.record->pathText().toByteArray()))
                names.push_back({version.record->path(), version.record->version()});
        }
        const auto print = [file, respond, count = names.size()](const std::vector<RecordPointer> &records) {
            if (records.size() < count) {
                respond(Response::refusal(
                    {503, "incomplete", "Some versions could not be read from other members: try again."}));
                return;
            }
            ExportFile complete = file;
            for (const RecordPointer &record : records)
                complete.add(*record);
            respond({.body = complete.print()});
        };
        m_node.history.read(names, receiver<HistoryService::Texts>(respond, print));
    };
    m_node.history.find({.paths = std::move(paths), .access = historyRules(call.access), .at = at},
                        receiver<HistoryService::Found>(respond, readTexts));
    return std::nullopt;
}

} // namespace nesoi
