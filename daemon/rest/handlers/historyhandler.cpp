// SPDX-FileCopyrightText: 2026 The Nesoi authors
// SPDX-License-Identifier: Apache-2.0

#include "rest/handlers/historyhandler.h"

#include "history/historyservice.h"
#include "http/bodysource.h"
#include "resource/pathfilter.h"
#include "rest/handlers/handlers.h"
#include "rest/handlers/readhandler.h"
#include "rest/jsontext.h"
#include "rest/streams/eventfilter.h"
#include "store/bypass.h"
#include "store/entitytag.h"
#include "store/exportdocument.h"
#include "store/recordfields.h"

#include <QDateTime>
#include <QJsonArray>
#include <QJsonObject>

#include <algorithm>
#include <memory>
#include <mutex>
#include <utility>

using namespace Qt::StringLiterals;

namespace nesoi
{

namespace
{

constexpr quint64 defaultVersions = 100;
constexpr quint64 maxVersions = 1000;

Problem noSuchVersion(const ResourcePath &path)
{
    return {404, "not-found",
            "This version of " + path.text() + " is not known: see " + path.text() + "/history for those that are."};
}

/// what: the beginning of a sentence.
Problem notReached(const QByteArray &what)
{
    return {503, "incomplete", what + " is not known here, and a node that may have it has not responded: try again."};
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

/// Returns whether the last change of a resource is not among its newest versions. A host outlives that version if it
/// sends heartbeats. current: its record from before the search; may be null.
bool lacksLastChange(const RecordPointer &current, const HistoryPage &page)
{
    return current && (page.versions.empty() || page.versions.front().record->time < current->changedAt);
}

/// Returns a callback for HistoryService. next: takes the value on the worker's thread, and returns the response or
/// nothing. An error is sent to the client.
template <typename Continue>
auto unlessRefused(const Reply &reply, const Continue &next)
{
    return reply.then([next](const auto &outcome) -> std::optional<Response> {
        return outcome ? std::optional<Response>(next(*outcome)) : Response::refusal(outcome.error());
    });
}

Result<HistoryKinds, Problem> parseHistoryKinds(const Target &target)
{
    const auto hosts = target.flag("hosts");
    if (!hosts)
        return hosts.error();
    const qsizetype rollouts
        = QByteArrayList{"false", "true", "only"}.indexOf(target.value("rollouts").value_or("false"));
    if (rollouts < 0)
        return badParameter("rollouts", "true, false or only");
    return HistoryKinds{*hosts || !target.value("hosts"), HistoryKinds::Rollouts(rollouts)};
}

std::optional<Response> listVersions(const ApiCall &call, std::vector<QByteArray> &&paths, HistoryKinds kinds = {},
                                     bool findsKeys = false)
{
    const auto selection = call.target.selection();
    if (!selection)
        return Response::of(selection.error());
    HistoryQuery query{
        .paths = std::move(paths), .access = historyRules(call.access), .limit = defaultVersions, .kinds = kinds};
    const bool isDescribed = findsKeys || kinds != HistoryKinds() || (!call.resource && call.target.value("hosts"));
    if (selection->limit > 0)
        query.limit = std::min(quint64(selection->limit), maxVersions);
    if (const auto before = call.target.value("before")) {
        query.before = parseRecordTag(*before);
        if (!query.before)
            return Response::of(badParameter("before", "the `etag` of a version"));
    }
    QByteArray next = "?limit=" + QByteArray::number(query.limit);
    for (const auto &[name, value] : call.target.query) {
        if (name == "path" || name == "hosts" || name == "keys" || name == "rollouts")
            next += '&' + name + '=' + value.toPercentEncoding("/");
    }
    const auto current
        = call.resource && !query.before ? call.node.store.findIncludingTombstone(*call.resource) : RecordPointer();
    const auto print = [=, base = call.baseUrl(), path = call.target.path](const HistoryPage &page) {
        QByteArrayList texts;
        for (size_t i = 0; i < page.versions.size(); ++i)
            texts.append(printVersion(page.versions[i], base, isDescribed ? page.details[i] : QJsonObject()));
        Response response{.body = toArray(texts)};
        if (lacksLastChange(current, page) || std::ranges::any_of(page.versions, &Version::followsGap)
            || page.hasHiddenGap || (isDescribed && page.hasSilentMembers))
            response.addField("Nesoi-History", "incomplete");
        if (page.hasMore) {
            const QByteArray last = entityTag(*page.versions.back().record);
            response.addField("Link",
                              '<' + base + path + next + "&before=" + last.sliced(1).chopped(1) + ">; rel=\"next\"");
        }
        return response;
    };
    if (isDescribed)
        call.node.history.describe(query, findsKeys, unlessRefused(call.request.reply(), print));
    else
        call.node.history.find(query, unlessRefused(call.request.reply(), print));
    return std::nullopt;
}

/// Sends the text of a version as clients see it. They can send it back with PUT.
std::optional<Response> sendVersion(const NodeContext &node, const Reply &reply, const VersionName &version,
                                    bool isOfFile)
{
    const auto print = [&node, path = version.path, isOfFile](const HistoryText &text) -> Response {
        if (!text.record || text.record->isTombstone())
            return Response::refusal(missingVersion(path, !text.record && text.hasSilentMembers));
        const Record &record = *text.record;
        MemoryReservation memory(node.memory);
        if (const auto problem = memory.waitFor(isOfFile ? MemoryCost::parsingOf(record.body()) : 0))
            return Response::refusal(*problem);
        if (isOfFile)
            return fileResponse(record);
        return {.body = writableText(node.store, path, record.shownBody()), .entityTag = entityTag(record)};
    };
    node.history.read(version, unlessRefused(reply, print));
    return std::nullopt;
}

std::optional<Response> sendPrevious(const ApiCall &call)
{
    const ResourcePath &path = *call.resource;
    const Reply reply = call.request.reply();
    const auto send = [&node = call.node, reply, path, current = call.node.store.findIncludingTombstone(path),
                       isOfFile = call.isOfFile()](const HistoryPage &page) -> std::optional<Response> {
        const PreviousVersion previous = findPrevious(page.versions);
        if (previous.version)
            return sendVersion(node, reply, {path, previous.version->record->version()}, isOfFile);
        if (!previous.isMissing && !lacksLastChange(current, page))
            return Response::of({404, "not-found", "No earlier content of " + path.text() + " is known."});
        if (page.hasSilentMembers && !page.hasMore)
            return Response::refusal(notReached("The previous content of " + path.text()));
        return Response::of({404, "incomplete",
                             "The previous content of " + path.text() + " cannot be found: choose a version from "
                                 + path.text() + "/history."});
    };
    call.node.history.find({.paths = {path.text()}, .access = historyRules(call.access), .limit = maxVersions},
                           unlessRefused(reply, send));
    return std::nullopt;
}

/// Passes the parts of a state from the thread "history" to a client. One part is printed while the previous one is
/// sent.
class StateSource : public BodySource
{
public:
    StateSource(HistoryService &history, const RebuiltState &state, Reply reply)
        : m_history(history)
        , m_printer(state.rest)
        , m_reply(std::move(reply))
    {
        m_next->part = state.first;
    }

    State read(QByteArray &part) override
    {
        const std::lock_guard lock(m_next->mutex);
        if (!m_next->part)
            return m_next->hasFailed ? State::Failed : State::Waiting;
        const StatePart next = *std::exchange(m_next->part, std::nullopt);
        part.append(next.text);
        if (next.isLast)
            return State::Complete;
        m_history.print(m_printer, [slot = m_next, reply = m_reply](std::optional<StatePart> &&printed) {
            {
                const std::lock_guard slotLock(slot->mutex);
                slot->hasFailed = !printed;
                slot->part = std::move(printed);
            }
            reply.resume();
        });
        return State::More;
    }

private:
    struct Slot {
        std::mutex mutex;
        std::optional<StatePart> part;
        bool hasFailed = false;
    };

    HistoryService &m_history;
    const std::shared_ptr<StatePrinter> m_printer;
    const Reply m_reply;
    const std::shared_ptr<Slot> m_next = std::make_shared<Slot>();
};

std::optional<Response> stateAt(const ApiCall &call, const QByteArray &time, std::vector<QByteArray> &&paths)
{
    const auto at = parseHistoryTime(time);
    if (!at)
        return Response::of(badParameter("at", "a UTC time such as 2026-11-24T21:13:33Z"));
    const auto isPartial = call.target.flag("partial");
    if (!isPartial)
        return Response::of(isPartial.error());
    const Reply reply = call.request.reply();
    const auto send = [&history = call.node.history, reply](const RebuiltState &state) {
        return Response{.source
                        = [&history, state, reply] { return std::make_unique<StateSource>(history, state, reply); }};
    };
    call.node.history.rebuild(
        {.paths = std::move(paths), .access = historyRules(call.access), .at = *at, .isPartial = *isPartial},
        unlessRefused(reply, send));
    return std::nullopt;
}

} // namespace

Problem missingVersion(const ResourcePath &path, bool hasSilentMembers)
{
    return hasSilentMembers ? notReached("This version of " + path.text()) : noSuchVersion(path);
}

QByteArray printVersion(const Version &version, const QByteArray &baseUrl, const QJsonObject &details)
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
    if (const QByteArray reason = reasonOf(record); !reason.isEmpty())
        object[u"reason"_s] = QString::fromUtf8(reason);
    if (const QByteArrayList approvers = approversIn(record.fields()); !approvers.isEmpty()) {
        QJsonArray names;
        for (const QByteArray &approver : approvers)
            names.append(QString::fromLatin1(approver));
        object[u"approved_by"_s] = names;
    }
    if (const auto bypass = bypassOf(record))
        object[u"bypass"_s] = QString::fromLatin1(bypassNames.at(size_t(*bypass)));
    if (isUrgent(record.fields()))
        object[u"urgent"_s] = true;
    if (isUntested(record.fields()))
        object[u"untested"_s] = true;
    if (isEmergency(record.fields()))
        object[u"emergency"_s] = true;
    if (const auto reverted = revertTimeIn(record.fields())) {
        object[u"revert"_s] = true;
        object[u"reverted_at"_s] = QString::fromLatin1(HybridTime::fromMicroseconds(*reverted).toUpdatedAt());
    }
    if (version.isOverwritten)
        object[u"overwritten"_s] = true;
    if (version.followsGap)
        object[u"follows_gap"_s] = true;
    if (details.contains(u"rollout"_s))
        object.remove(u"reason"_s); // That of an abort would seem to be the author's.
    for (auto detail = details.begin(); detail != details.end(); ++detail)
        object.insert(detail.key(), detail.value());
    return toText(object);
}

std::optional<HybridTime> parseHistoryTime(QByteArrayView text)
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
    const auto kinds = parseHistoryKinds(call.target);
    const auto findsKeys = call.target.flag("keys");
    if (!kinds || !findsKeys)
        return Response::of(kinds ? findsKeys.error() : kinds.error());
    return listVersions(call, std::move(filter->paths), *kinds, *findsKeys);
}

std::optional<Response> getVersion(const ApiCall &call)
{
    const ResourcePath &path = *call.resource;
    const QByteArray version = call.rest().sliced(call.rest().lastIndexOf('/') + 1).toByteArray();
    if (version == "previous")
        return sendPrevious(call);
    const auto name = parseRecordTag(version);
    return name ? sendVersion(call.node, call.request.reply(), {path, *name}, call.isOfFile())
                : Response::of(noSuchVersion(path));
}

} // namespace nesoi
