// SPDX-FileCopyrightText: 2026 The Nesoi authors
// SPDX-License-Identifier: Apache-2.0

#include "rest/streams/longpolls.h"

#include "resource/document.h"
#include "rest/consul/consulquery.h"
#include "rest/nodecontext.h"

#include <algorithm>

namespace nesoi
{

namespace
{

constexpr auto askInterval = std::chrono::seconds(1);
// These pauses limit the load on the leader, however many reads wait for however many hooks:
constexpr auto askPause = std::chrono::milliseconds(1); ///< for each request;
constexpr auto statePause = std::chrono::microseconds(100); ///< for each state in the response.
constexpr size_t eventsPerStep = 128;

template <typename Key, typename Visit>
void forEachAt(const std::set<std::pair<Key, quint64>> &tokens, const Key &key, Visit visit)
{
    for (auto place = tokens.lower_bound({key, 0}); place != tokens.end() && place->first == key; ++place)
        visit(place->second);
}

bool isNotSeenYet(const Response &response)
{
    // After a lack of memory, nothing would end the wait, and the client would miss the change.
    return response.status == 503 && !(response.problem && response.problem->subtype == "memory");
}

bool isOfMaster(const Read &read)
{
    return read.onlyMaster && read.path.kind() == ResourceKind::Service;
}

/// Returns whether the refresh of a host can end a wait. It is no change for a collection, but it may make this host
/// the master.
bool followsRefreshes(const Read &read)
{
    return !read.consul && (read.path.kind() == ResourceKind::Host || isOfMaster(read));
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
    HookSelection hooks{.path = read.path, .selection = read.selection, .isForClient = true};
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
    if (followsRefreshes(read))
        m_state.readsWantRefreshes = true;
    const auto wait = read.consul ? read.consul->wait : read.wait.value_or(std::chrono::seconds(0));
    const auto end = m_isDraining ? now : now + wait;
    auto response = m_callbacks.evaluate(read);
    const bool isUnseen = response && isNotSeenYet(*response);
    const auto deadline = isUnseen && !m_isDraining ? now + maxUnseen : end;
    if (response && (now >= deadline || (!isUnseen && !read.isUnchanged(*response)))) {
        publishState();
        return granted(read, *std::move(response));
    }
    const auto &waiting = add(token, {std::move(read), deadline, end});
    if (!response)
        prepare(waiting.read);
    return std::nullopt;
}

void LongPolls::clientDisconnected(quint64 token)
{
    if (const auto place = m_waiting.find(token); place != m_waiting.end())
        remove(place);
}

void LongPolls::eventsAdded(Clock::time_point now)
{
    m_hasEvents = !m_waiting.empty();
    while (hasWork() && m_callbacks.hasTime())
        step(now);
}

void LongPolls::noteStatus(quint64 revision)
{
    if (std::exchange(m_statusRevision, revision) != revision)
        wake(Topic::Status, {});
}

void LongPolls::receiveStates(const HookSelection &hooks, const ShownHookStates &states, Clock::time_point now)
{
    m_asked.erase(hooks);
    m_nextAsking += statePause * states.size();
    std::set<quint64> tokens;
    std::optional<Evaluation> last;
    forEachAt(m_onHooks, hooks, [&](quint64 token) { tokens.insert(token); });
    for (const quint64 token : tokens) {
        const auto place = m_waiting.find(token);
        if (place == m_waiting.end())
            continue;
        const Read &read = place->second.read;
        if (!last || last->read != read)
            last = {read, m_callbacks.evaluateWith(read, states)};
        answerOrWait(place, Response(last->response), now);
    }
}

std::optional<LongPolls::Clock::time_point> LongPolls::nextDeadline() const
{
    if (hasWork())
        return Clock::time_point(); // Immediately.
    std::optional<Clock::time_point> next;
    if (!m_deadlines.empty())
        next = m_deadlines.begin()->first;
    if (!m_onHooks.empty() && (!next || m_nextAsking < *next))
        next = m_nextAsking;
    return next;
}

void LongPolls::deadlineReached(Clock::time_point now)
{
    const auto isDue = [&] { return !m_deadlines.empty() && m_deadlines.begin()->first <= now; };
    while ((hasWork() || isDue()) && m_callbacks.hasTime()) {
        step(now);
        if (isDue())
            timeIsUp(m_deadlines.begin()->second, now);
    }
    if (!m_onHooks.empty() && m_nextAsking <= now)
        askAboutAll(now);
}

void LongPolls::endWait(quint64 token, Clock::time_point now)
{
    shortenWait(token, now);
    if (m_waiting.contains(token) && m_callbacks.hasTime())
        timeIsUp(token, now);
}

void LongPolls::shortenWait(quint64 token, Clock::time_point now)
{
    const auto place = m_waiting.find(token);
    if (place == m_waiting.end())
        return;
    place->second.end = now;
    setDeadline(place, now);
}

void LongPolls::endAllWaits(Clock::time_point now)
{
    for (const auto &[token, waiting] : m_waiting)
        shortenWait(token, now);
    deadlineReached(now);
}

void LongPolls::endOutdated(const std::function<bool(const TokenPointer &)> &isCurrent)
{
    if (std::ranges::all_of(m_accesses, [&](const auto &access) { return isCurrent(access.first); }))
        return;
    std::vector<quint64> tokens;
    for (const auto &[token, waiting] : m_waiting) {
        if (!isCurrent(waiting.read.access))
            tokens.push_back(token);
    }
    for (const quint64 token : tokens) {
        const auto place = m_waiting.find(token);
        remove(place);
        m_callbacks.answer(token, Response::refusal(tokenChanged()));
    }
}

void LongPolls::drain()
{
    m_isDraining = true;
    while (!m_deadlines.empty())
        timeIsUp(m_deadlines.begin()->second, m_deadlines.begin()->first);
}

/// Returns what can change the response to a read.
std::vector<LongPolls::Subject> LongPolls::subjectsOf(const Read &read)
{
    if (read.consul) // Its client may spell the name of a service in any case.
        return {{Topic::Consul, read.path.text().toLower()}};
    if (!read.statusOf.isEmpty())
        return {{Topic::Status, {}}};
    if (read.electionFor)
        return {{Topic::Roles, read.path.text()}, {Topic::Changes, read.electionFor->text()}};
    std::vector<Subject> subjects{{isOfMaster(read) ? Topic::Roles : Topic::Changes, read.path.text()}};
    if (followsRefreshes(read))
        subjects.emplace_back(Topic::Refreshes, read.path.text());
    return subjects;
}

const LongPolls::Waiting &LongPolls::add(quint64 token, Waiting &&waiting)
{
    const ResourcePath &path = waiting.read.path;
    waiting.number = ++m_lastNumber;
    for (Subject &subject : subjectsOf(waiting.read))
        m_readers[std::move(subject)].tokens.emplace(waiting.number, token);
    m_readsOfRefreshes += followsRefreshes(waiting.read) ? 1 : 0;
    ++m_accesses[waiting.read.access];
    m_deadlines.emplace(waiting.deadline, token);
    m_rolloutWaits.add(token, waiting.read);
    if (path.isOfHooks()) {
        if (m_onHooks.empty())
            m_nextAsking = Clock::now() + askInterval;
        m_onHooks.emplace(hooksOf(waiting.read), token);
    }
    const auto place = m_waiting.emplace(token, std::move(waiting)).first;
    publishState();
    return place->second;
}

void LongPolls::remove(All::iterator place)
{
    const auto &[token, waiting] = *place;
    for (const Subject &subject : subjectsOf(waiting.read)) {
        const auto readers = m_readers.find(subject);
        readers->second.tokens.erase(waiting.number);
        if (readers->second.tokens.empty() && readers->second.passEnd == 0)
            m_readers.erase(readers);
    }
    m_readsOfRefreshes -= followsRefreshes(waiting.read) ? 1 : 0;
    if (--m_accesses[waiting.read.access] == 0)
        m_accesses.erase(waiting.read.access);
    m_rolloutWaits.remove(token, waiting.read);
    m_woken.erase(token);
    m_onHooks.erase({hooksOf(waiting.read), token});
    m_deadlines.erase({waiting.deadline, token});
    m_waiting.erase(place);
    publishState();
}

void LongPolls::publishState()
{
    m_state.waitingReads = std::ssize(m_waiting);
    m_state.hasReads = !m_waiting.empty();
    m_state.readsWantRefreshes = m_readsOfRefreshes > 0;
}

void LongPolls::setDeadline(All::iterator place, Clock::time_point deadline)
{
    auto &[token, waiting] = *place;
    m_deadlines.erase({waiting.deadline, token});
    waiting.deadline = deadline;
    m_deadlines.emplace(deadline, token);
}

void LongPolls::step(Clock::time_point now)
{
    if (m_hasEvents)
        takeEvents();
    if (!m_passes.empty())
        continuePass(now);
    if (!m_woken.empty()) {
        std::unique_ptr<Evaluation> unshared;
        recheck(m_woken.extract(m_woken.begin()).value(), unshared, now);
    }
}

void LongPolls::takeEvents()
{
    using enum EventBuffer::Refreshes;
    const EventBuffer::Events added
        = m_events.since(m_position, eventsPerStep, m_readsOfRefreshes > 0 ? Included : LeftOut);
    m_position = added.missedChanges ? m_events.last() : added.position;
    m_hasEvents = added.events.size() == eventsPerStep;
    if (added.missed) {
        const auto first = added.missedChanges ? m_readers.begin() : m_readers.lower_bound({Topic::Refreshes, {}});
        const auto last = added.missedChanges ? m_readers.end() : m_readers.lower_bound({Topic::Consul, {}});
        for (auto readers = first; readers != last; ++readers)
            wake(readers);
    }
    for (const LiveEvent &event : added.events)
        concerns(event);
}

/// Wakes the reads that an event concerns: those of the resource and of the collections that contain it.
void LongPolls::concerns(const LiveEvent &event)
{
    if (event.isRefresh) {
        wake(Topic::Refreshes, event.record->pathText());
        if (isMaster(event.record->body()) && m_callbacks.hasSeveralMasters(event.record->path().subject()))
            wake(Topic::Refreshes, event.record->path().subject().text());
        return;
    }
    m_rolloutWaits.findConcerned(event.record, m_woken);
    const ResourcePath path = event.record->path();
    for (const ResourcePath &place : path.shownAt())
        wake(Topic::Changes, place.text());
    if (event.concernsRoles)
        wake(Topic::Roles, path.subject().text());
    if (m_readers.empty() || m_readers.rbegin()->first.first != Topic::Consul)
        return;
    const ResourcePath subject = path.subject();
    for (const ResourcePath &scope : {subject, subject.collection()})
        wake(Topic::Consul, scope.text().toLower());
}

void LongPolls::wake(Topic topic, QByteArrayView path)
{
    const auto readers = m_readers.find({topic, QByteArray::fromRawData(path.data(), path.size())});
    if (readers != m_readers.end())
        wake(readers);
}

void LongPolls::wake(ReadersBySubject::iterator readers)
{
    Readers &woken = readers->second;
    if (woken.passEnd == 0)
        m_passes.push_back(readers);
    if (woken.passed == 0)
        woken.passEnd = m_lastNumber;
    else
        woken.needsAnotherPass = true;
}

/// Evaluates the next read of the pass whose turn it is.
void LongPolls::continuePass(Clock::time_point now)
{
    const ReadersBySubject::iterator place = m_passes.front();
    m_passes.pop_front();
    Readers &readers = place->second;
    const auto next = readers.tokens.upper_bound(readers.passed);
    if (next != readers.tokens.end() && next->first <= readers.passEnd) {
        readers.passed = next->first;
        m_passes.push_back(place);
        recheck(next->second, readers.evaluation, now);
        return;
    }
    readers.passed = 0;
    readers.passEnd = 0;
    readers.evaluation.reset();
    if (readers.tokens.empty())
        m_readers.erase(place);
    else if (std::exchange(readers.needsAnotherPass, false))
        wake(place);
}

void LongPolls::recheck(quint64 token, std::unique_ptr<Evaluation> &last, Clock::time_point now)
{
    const auto place = m_waiting.find(token);
    const Read &read = place->second.read;
    if (!last || last->read != read) {
        auto response = m_callbacks.evaluate(read);
        if (!response) {
            prepare(read);
            return;
        }
        last = std::make_unique<Evaluation>(Evaluation{read, *std::move(response)});
    }
    answerOrWait(place, Response(last->response), now);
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
    } else { // It is answered as soon as the leader has sent the delivery states, or the work is finished.
        prepare(waiting.read);
        m_deadlines.erase({waiting.deadline, token});
    }
}

/// Gets what Callbacks::evaluate() lacks for a read. A query of Consul's API only needs another turn.
void LongPolls::prepare(const Read &read)
{
    if (read.consul)
        wake(m_readers.find(subjectsOf(read).front()));
    else
        requestStates(hooksOf(read));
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
