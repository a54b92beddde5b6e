// SPDX-FileCopyrightText: 2026 The Nesoi authors
// SPDX-License-Identifier: Apache-2.0

#include "rest/streams/longpolls.h"

#include "resource/document.h"
#include "rest/consul/consulquery.h"
#include "rest/nodecontext.h"

#include <limits>

namespace nesoi
{

namespace
{

constexpr auto askInterval = std::chrono::seconds(1);
// These pauses limit the load on the leader, however many reads wait for however many hooks:
constexpr auto askPause = std::chrono::milliseconds(1); ///< for each request;
constexpr auto statePause = std::chrono::microseconds(100); ///< for each state in the response.

template <typename Key, typename Visit>
void forEachAt(const std::set<std::pair<Key, quint64>> &tokens, const Key &key, Visit visit)
{
    for (auto place = tokens.lower_bound({key, 0}); place != tokens.end() && place->first == key; ++place)
        visit(place->second);
}

constexpr const char *masterSuffix = "?master";
constexpr const char *electionSuffix = "?election";

/// Returns the keys under which concerns() looks for a read.
std::vector<QByteArray> waitingKeysOf(const Read &read)
{
    if (read.electionFor)
        return {read.path.text() + electionSuffix, read.electionFor->text() + electionSuffix};
    const bool isOfMaster = read.onlyMaster && read.path.kind() == ResourceKind::Service;
    return {isOfMaster ? read.path.text() + masterSuffix : read.path.text()};
}

bool isNotSeenYet(const Response &response)
{
    return response.status == 503;
}

/// Adds the field that confirms the client's preference.
Response granted(const Read &read, Response &&response)
{
    if (read.wait)
        response.addField("Preference-Applied", "wait=" + QByteArray::number(qint64(read.wait->count())));
    return std::move(response);
}

} // namespace

HookSelection hooksOf(const Read &read)
{
    HookSelection hooks{read.path, read.selection};
    if (!read.path.isRecord() && !read.mayReadAll())
        hooks.selection.limit = -1; // The page contains other hooks than the first ones.
    return hooks;
}

LongPolls::LongPolls(const EventBuffer &events, LiveState &state, Callbacks callbacks)
    : m_events(events)
    , m_state(state)
    , m_callbacks(std::move(callbacks))
{
}

Response LongPolls::notSeenYet()
{
    return Response::refusal({503, "not-yet-seen",
                              "This node has not received the version that ?seen names yet: try again in a second, or "
                              "ask another node."});
}

std::optional<Response> LongPolls::begin(quint64 token, Read &&read, Clock::time_point now)
{
    // Read the position before the state. A change in between is then checked twice instead of missed.
    if (m_waiting.empty()) {
        m_state.hasReads = true;
        m_position = m_events.last();
    }
    const auto wait = read.consul ? read.consul->wait : read.wait.value_or(std::chrono::seconds(0));
    const auto end = m_isDraining ? now : now + wait;
    auto response = m_callbacks.evaluate(read);
    const bool isUnseen = response && isNotSeenYet(*response);
    const auto deadline = isUnseen && !m_isDraining ? now + maxUnseen : end;
    if (response && (now >= deadline || (!isUnseen && !read.isUnchanged(*response)))) {
        m_state.hasReads = !m_waiting.empty();
        return granted(read, *std::move(response));
    }
    const auto &waiting = add(token, {std::move(read), deadline, end});
    if (!response)
        requestStates(hooksOf(waiting.read));
    return std::nullopt;
}

void LongPolls::clientDisconnected(quint64 token)
{
    if (const auto place = m_waiting.find(token); place != m_waiting.end())
        remove(place);
}

void LongPolls::eventsAdded(Clock::time_point now)
{
    while (!m_waiting.empty()) {
        const EventBuffer::Events added = m_events.since(m_position);
        std::set<quint64> tokens;
        if (added.missed) {
            for (const auto &[token, waiting] : m_waiting)
                tokens.insert(token);
            m_position = m_events.last();
        } else if (!added.events.empty()) {
            m_position = added.events.back().number;
            for (const LiveEvent &event : added.events) {
                concerns(event, tokens);
                m_rolloutWaits.findConcerned(event.record, tokens);
            }
        } else {
            break;
        }
        for (const quint64 token : tokens)
            recheck(token, now);
        m_lastEvaluation.reset();
    }
}

void LongPolls::receiveStates(const HookSelection &hooks, const ShownHookStates &states, Clock::time_point now)
{
    m_asked.erase(hooks);
    m_nextAsking += statePause * states.size();
    std::set<quint64> tokens;
    forEachAt(m_onHooks, hooks, [&](quint64 token) { tokens.insert(token); });
    for (const quint64 token : tokens) {
        const auto place = m_waiting.find(token);
        if (place == m_waiting.end())
            continue;
        const Read &read = place->second.read;
        if (!m_lastEvaluation || m_lastEvaluation->read != read)
            m_lastEvaluation = {read, m_callbacks.evaluateWith(read, states)};
        answerOrWait(place, Response(m_lastEvaluation->response), now);
    }
    m_lastEvaluation.reset();
}

std::optional<LongPolls::Clock::time_point> LongPolls::nextDeadline() const
{
    std::optional<Clock::time_point> next;
    if (!m_deadlines.empty())
        next = m_deadlines.begin()->first;
    if (!m_onHooks.empty() && (!next || m_nextAsking < *next))
        next = m_nextAsking;
    return next;
}

void LongPolls::deadlineReached(Clock::time_point now)
{
    while (!m_deadlines.empty() && m_deadlines.begin()->first <= now)
        timeIsUp(m_deadlines.begin()->second, now);
    if (!m_onHooks.empty() && m_nextAsking <= now)
        askAboutAll(now);
}

void LongPolls::endWait(quint64 token, Clock::time_point now)
{
    const auto place = m_waiting.find(token);
    if (place == m_waiting.end())
        return;
    place->second.end = now;
    setDeadline(place, now);
    timeIsUp(token, now);
}

void LongPolls::endAllWaits(Clock::time_point now)
{
    std::vector<quint64> tokens;
    tokens.reserve(m_waiting.size());
    for (const auto &[token, waiting] : m_waiting)
        tokens.push_back(token);
    for (const quint64 token : tokens)
        endWait(token, now);
}

void LongPolls::endOutdated(const std::function<bool(const TokenPointer &)> &isCurrent)
{
    std::vector<quint64> tokens;
    for (const auto &[token, waiting] : m_waiting) {
        if (!isCurrent(waiting.read.access))
            tokens.push_back(token);
    }
    for (const quint64 token : tokens) {
        const auto place = m_waiting.find(token);
        Response response = Response::refusal(
            {503, "token-changed", "The token of this request changed or expired while it waited: send it again."});
        remove(place);
        m_callbacks.answer(token, std::move(response));
    }
}

void LongPolls::drain()
{
    m_isDraining = true;
    deadlineReached(m_deadlines.empty() ? Clock::time_point::min() : m_deadlines.rbegin()->first);
}

const LongPolls::Waiting &LongPolls::add(quint64 token, Waiting &&waiting)
{
    const ResourcePath &path = waiting.read.path;
    for (const QByteArray &key : waitingKeysOf(waiting.read))
        (waiting.read.consul ? m_byScope : m_byPath).emplace(key, token);
    m_deadlines.emplace(waiting.deadline, token);
    m_rolloutWaits.add(token, waiting.read);
    if (path.isOfHooks()) {
        if (m_onHooks.empty())
            m_nextAsking = Clock::now() + askInterval;
        m_onHooks.emplace(hooksOf(waiting.read), token);
    }
    const auto place = m_waiting.emplace(token, std::move(waiting)).first;
    m_state.waitingReads = std::ssize(m_waiting);
    return place->second;
}

void LongPolls::remove(All::iterator place)
{
    const auto &[token, waiting] = *place;
    for (const QByteArray &key : waitingKeysOf(waiting.read))
        (waiting.read.consul ? m_byScope : m_byPath).erase({key, token});
    m_rolloutWaits.remove(token, waiting.read);
    m_onHooks.erase({hooksOf(waiting.read), token});
    m_deadlines.erase({waiting.deadline, token});
    m_waiting.erase(place);
    m_state.waitingReads = std::ssize(m_waiting);
    m_state.hasReads = !m_waiting.empty();
}

void LongPolls::setDeadline(All::iterator place, Clock::time_point deadline)
{
    auto &[token, waiting] = *place;
    m_deadlines.erase({waiting.deadline, token});
    waiting.deadline = deadline;
    m_deadlines.emplace(deadline, token);
}

/// Finds the reads that an event concerns: those of the resource and of the collections that contain it. The refresh of
/// a host is no change for a collection, but it may make this host the master instead of another one.
void LongPolls::concerns(const LiveEvent &event, std::set<quint64> &tokens) const
{
    const auto collect = [&tokens](const auto &reads, const QByteArray &key) {
        forEachAt(reads, key, [&tokens](quint64 token) { tokens.insert(token); });
    };
    const ResourcePath path = event.record->path();
    if (event.isRefresh) {
        collect(m_byPath, path.text());
        if (isMaster(event.record->body()) && m_callbacks.hasSeveralMasters(path.subject()))
            collect(m_byPath, path.subject().text() + masterSuffix);
        return;
    }
    for (const ResourcePath &place : path.shownAt())
        collect(m_byPath, place.text());
    const ResourcePath subject = path.subject();
    if (path.kind() == ResourceKind::Host)
        collect(m_byPath, path.text() + electionSuffix);
    if (event.concernsRoles) {
        collect(m_byPath, subject.text() + masterSuffix);
        collect(m_byPath, subject.text() + electionSuffix);
    }
    for (const ResourcePath &scope : {subject, subject.collection()})
        collect(m_byScope, scope.text());
}

void LongPolls::recheck(quint64 token, Clock::time_point now)
{
    const auto place = m_waiting.find(token);
    if (place == m_waiting.end())
        return;
    const Read &read = place->second.read;
    if (!m_lastEvaluation || m_lastEvaluation->read != read) {
        auto response = m_callbacks.evaluate(read);
        if (!response) {
            requestStates(hooksOf(read));
            return;
        }
        m_lastEvaluation = {read, *std::move(response)};
    }
    answerOrWait(place, Response(m_lastEvaluation->response), now);
}

/// Answers the read, unless the response is not new and there is time left.
void LongPolls::answerOrWait(All::iterator place, Response &&response, Clock::time_point now)
{
    const quint64 token = place->first;
    Waiting &waiting = place->second;
    const bool isUnseen = isNotSeenYet(response);
    if (!isUnseen && waiting.deadline != waiting.end)
        setDeadline(place, waiting.end);
    if ((isUnseen || waiting.read.isUnchanged(response)) && now < waiting.deadline && !m_isDraining) {
        if (waiting.read.path.isOfHooks() && !isUnseen)
            waiting.unchanged = std::make_unique<Response>(std::move(response));
        return;
    }
    Response answer = granted(waiting.read, std::move(response));
    remove(place);
    m_callbacks.answer(token, std::move(answer));
}

void LongPolls::timeIsUp(quint64 token, Clock::time_point now)
{
    const auto place = m_waiting.find(token);
    Waiting &waiting = place->second;
    if (waiting.unchanged) {
        answerOrWait(place, std::move(*waiting.unchanged), now);
    } else if (auto response = m_callbacks.evaluate(waiting.read)) {
        answerOrWait(place, *std::move(response), now);
    } else { // It is answered as soon as the leader has sent the delivery states.
        requestStates(hooksOf(waiting.read));
        m_deadlines.erase({waiting.deadline, token});
    }
}

void LongPolls::askAboutAll(Clock::time_point now)
{
    std::set<HookSelection> all;
    for (const auto &[hooks, token] : m_onHooks)
        all.insert(hooks);
    m_nextAsking = now + askInterval + askPause * all.size();
    for (const HookSelection &hooks : all)
        requestStates(hooks);
}

void LongPolls::requestStates(const HookSelection &hooks)
{
    if (m_asked.insert(hooks).second)
        m_callbacks.requestStates(hooks);
}

} // namespace nesoi
