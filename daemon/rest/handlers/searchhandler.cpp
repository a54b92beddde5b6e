// SPDX-FileCopyrightText: 2026 The Nesoi authors
// SPDX-License-Identifier: Apache-2.0

#include "rest/handlers/searchhandler.h"

#include "resource/pathfilter.h"
#include "rest/handlers/handlers.h"
#include "rest/jsontext.h"
#include "rest/streams/eventfilter.h"
#include "store/entitytag.h"

#include <QJsonObject>

#include <algorithm>
#include <utility>

using namespace Qt::StringLiterals;

namespace nesoi
{

namespace
{

using Kind = ResourcePath::Kind;

constexpr qsizetype defaultLimit = 100;
constexpr qsizetype maxLimit = 1000;
constexpr qsizetype maxFoundBytes = 1024 * 1024;
constexpr qsizetype recordsAtOnce = 100; ///< Of the Store, which is locked meanwhile.
constexpr auto turn = std::chrono::milliseconds(5); ///< How long other clients of the worker wait.
constexpr auto maxDuration = std::chrono::seconds(1);

/// Returns the text of a resource in the response, or an empty one if nothing was found.
QByteArray searchIn(const Record &record, const TextSearch &text)
{
    const FoundLines found = record.traits().show ? text.findIn(record.shownBody()) : text.findIn(record.body());
    if (found.count == 0)
        return {};
    return toText({{u"etag"_s, QString::fromLatin1(entityTag(record))},
                   {u"lines"_s, found.first},
                   {u"matches"_s, found.count},
                   {u"path"_s, QString::fromLatin1(record.pathText())}});
}

} // namespace

std::optional<Response> getSearch(const ApiCall &call)
{
    const Target &target = call.target;
    auto text = TextSearch::of(target);
    if (!text)
        return Response::of(text.error());
    auto filter = EventFilter::of(target);
    if (!filter)
        return Response::of(filter.error());
    const auto selection = target.selection();
    if (!selection)
        return Response::of(selection.error());
    Searches::Search search{.text = *std::move(text),
                            .paths = withAllBelow(std::move(filter->paths)),
                            .access = call.access,
                            .limit = selection->limit < 0 ? defaultLimit : std::min(selection->limit, maxLimit),
                            .reply = call.request.reply(),
                            .end = Searches::Clock::now() + maxDuration,
                            .collection = ResourcePath::applications()};
    if (!selection->after.isEmpty()) {
        const auto after = ResourcePath::fromKnownRecordText(selection->after);
        if (!after || after->isPart())
            return Response::of(badParameter("after", "the path of a resource: the value of `next`"));
        search.collection = after->kind() == Kind::Hook ? ResourcePath::allHooks() : after->collection();
        search.after = search.collection.keyOf(after->text()).toByteArray();
    }
    call.worker.searches.begin(std::move(search));
    return std::nullopt;
}

bool Searches::Search::hasEnough() const
{
    return found.size() == limit || foundBytes >= maxFoundBytes;
}

void Searches::begin(Search &&search)
{
    m_searches.push_back(std::move(search));
    if (m_searches.size() == 1)
        continueSoon();
}

void Searches::continueSoon()
{
    std::erase_if(m_searches, [](const Search &search) { return search.reply.isCancelled(); });
    if (m_searches.empty())
        return;
    m_searches.front().reply.post([this] {
        continueFirst();
        continueSoon();
        return std::nullopt;
    });
}

/// Continues the oldest search for some milliseconds.
void Searches::continueFirst()
{
    Search &first = m_searches.front();
    const bool isComplete = read(first, Clock::now() + turn);
    const bool isOver = Clock::now() >= first.end && !first.last.isEmpty();
    if (isComplete || isOver || first.hasEnough()) {
        const Search search = std::move(first);
        m_searches.pop_front();
        QByteArray body("{\n");
        if (search.text.foldsUnicode())
            body += "  \"folds_unicode\": true,\n";
        if (!isComplete)
            body += "  \"next\": \"" + search.last + "\",\n";
        appendIndented(body.append("  \"resources\": "), toArray(search.found));
        search.reply.send({.body = body + "\n}\n"});
    }
}

/// Searches resources until this time, or until there are enough. Returns whether there are no more.
bool Searches::read(Search &search, Clock::time_point end) const
{
    while (Clock::now() < end) {
        const Members members = m_store.members(search.collection, {.after = search.after, .limit = recordsAtOnce});
        for (const RecordPointer &record : members.records) {
            search.after = search.collection.keyOf(record->pathText()).toByteArray();
            if (anySelects(search.paths, record->path()) && mayRead(search.access, record->pathText())) {
                search.last = record->pathText().toByteArray();
                if (const QByteArray found = searchIn(*record, search.text); !found.isEmpty()) {
                    search.found.append(found);
                    search.foundBytes += found.size();
                }
            }
            if (search.hasEnough() || Clock::now() >= end)
                return false;
        }
        if (members.more)
            continue;
        const auto next = collectionAfter(search.collection);
        if (!next)
            return true;
        search.collection = *next;
        search.after.clear();
    }
    return false;
}

/// The order is: applications, hosts, web-hooks, tokens.
std::optional<ResourcePath> Searches::collectionAfter(const ResourcePath &collection) const
{
    if (collection == ResourcePath::tokens())
        return std::nullopt;
    if (collection.kind() == Kind::AllHooks)
        return ResourcePath::tokens();
    const QByteArray service = collection.kind() == Kind::Service ? collection.name().toByteArray() : QByteArray();
    const RecordQueue hosts = m_store.hostsOfServices({.after = service, .limit = 1}).first;
    return hosts.isEmpty() ? ResourcePath::allHooks() : hosts.first()->path().collection();
}

} // namespace nesoi
