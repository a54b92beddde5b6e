// SPDX-FileCopyrightText: 2026 The Nesoi authors
// SPDX-License-Identifier: Apache-2.0

#include "rest/streams/eventstreams.h"

#include "resource/canonicaljson.h"
#include "resource/pathfilter.h"
#include "rest/nodecontext.h"
#include "store/entitytag.h"
#include "store/recordfields.h"

#include <algorithm>
#include <utility>

namespace nesoi
{

namespace
{

/// Minimum time between two searches for silent streams.
constexpr auto keepAliveCheck = std::chrono::seconds(1);

EventBuffer::Refreshes refreshesIf(bool areWanted)
{
    return areWanted ? EventBuffer::Refreshes::Included : EventBuffer::Refreshes::LeftOut;
}

} // namespace

EventStreams::EventStreams(const EventBuffer &events, LiveState &state, Callbacks callbacks)
    : m_events(events)
    , m_state(state)
    , m_callbacks(std::move(callbacks))
{
}

Response EventStreams::head()
{
    Response response{.contentType = "text/event-stream", .isStream = true};
    response.addField("X-Accel-Buffering", "no"); // Makes nginx forward each part of the response at once.
    return response;
}

Response EventStreams::begin(quint64 token, Subscription &&subscription, Clock::time_point now)
{
    // First request to be woken, then read the position. Otherwise an event in between would be missed.
    if (m_streams.empty()) {
        m_state.hasStreams = true;
        m_position = m_events.last();
        m_nextKeepAlive = now + keepAliveInterval;
    }
    if (subscription.filter.refreshes)
        m_state.streamsWantRefreshes = true;
    quint64 position = m_events.last(); // It may be later than m_position.
    m_hasEvents = m_hasEvents || position > m_position;
    bool isReset = false;
    if (!subscription.lastEventId.isEmpty()) {
        const auto resumed = eventNumber(m_events, subscription.lastEventId);
        isReset = !resumed || *resumed > position
            || m_events.since(*resumed, 0, refreshesIf(subscription.filter.refreshes)).missed;
        position = isReset ? position : *resumed;
    }
    Response response = head();
    // The reset comes first. Otherwise a client that loses the connection after an id would assume that it has received
    // everything before that id.
    if (isReset) {
        response.body = resetText(eventId(m_events, position));
        m_state.resets.add();
    }
    response.body += "retry: 2000\n" + positionText(eventId(m_events, position));
    response.isStream = !m_isDraining;
    if (m_isDraining) {
        publishState();
        return response;
    }
    const auto group = join(std::move(subscription.filter), subscription.baseUrl);
    m_streams.emplace(token, Stream{.group = group, .position = position, .lastSent = now});
    m_behind.insert(token); // Even if it misses no events. It joins its group when it is processed next.
    publishState();
    return response;
}

EventStreams::SubscriberGroups::iterator EventStreams::join(EventFilter &&filter, const QByteArray &baseUrl)
{
    const auto [place, isNew] = m_groups.try_emplace({std::move(filter), baseUrl});
    if (isNew) {
        for (const QByteArray &path : place->first.first.paths)
            m_byPath[path].insert(&*place);
        m_groupsWithRefreshes += place->first.first.refreshes ? 1 : 0;
    }
    ++place->second.streams;
    return place;
}

void EventStreams::clientDisconnected(quint64 token)
{
    const auto stream = m_streams.find(token);
    if (stream == m_streams.end())
        return;
    const auto group = stream->second.group;
    group->second.tokens.erase(token);
    m_behind.erase(token);
    m_streams.erase(stream);
    if (--group->second.streams == 0) {
        for (const QByteArray &path : group->first.first.paths) {
            const auto place = m_byPath.find(path);
            place->second.erase(&*group);
            if (place->second.empty())
                m_byPath.erase(place);
        }
        m_groupsWithRefreshes -= group->first.first.refreshes ? 1 : 0;
        m_groups.erase(group);
    }
    publishState();
}

void EventStreams::publishState()
{
    m_state.streams = std::ssize(m_streams);
    m_state.hasStreams = !m_streams.empty();
    m_state.streamsWantRefreshes = m_groupsWithRefreshes > 0;
    m_hasEvents = m_hasEvents && !m_streams.empty();
}

void EventStreams::eventsAdded(Clock::time_point now)
{
    m_hasEvents = !m_streams.empty();
    while (finishRound(now) && m_hasEvents && m_callbacks.hasTime())
        planEvents();
}

/// Continues the present round. Returns whether it has ended.
bool EventStreams::finishRound(Clock::time_point now)
{
    while (!m_round.empty() && m_callbacks.hasTime()) {
        const Delivery delivery = std::move(m_round.front());
        m_round.pop_front();
        const auto stream = m_streams.find(delivery.token);
        if (stream == m_streams.end())
            continue;
        if (delivery.bytes.isNull() && m_behind.contains(delivery.token))
            sendNext(delivery.token, now);
        else if (!delivery.bytes.isNull() && stream->second.group->second.tokens.contains(delivery.token))
            send(delivery.token, delivery.bytes, now);
    }
    return m_round.empty();
}

/// Begins a round with the next events for the clients that are in their groups.
void EventStreams::planEvents()
{
    const EventBuffer::Events added = m_events.since(m_position, maxChunk, refreshesIf(m_groupsWithRefreshes > 0));
    if (added.missed) // This worker was busy for too long.
        leaveGroups(!added.missedChanges);
    m_position = added.missedChanges ? m_events.last() : added.position;
    m_hasEvents = added.events.size() == maxChunk;
    for (const LiveEvent &event : added.events)
        addToChunks(event);
    for (SubscriberGroups::value_type *entry : std::exchange(m_addressed, {})) {
        SubscriberGroup &group = entry->second;
        const QByteArray chunk = std::exchange(group.chunk, {});
        m_state.eventsSent.add(std::exchange(group.events, 0) * group.tokens.size());
        for (const quint64 token : group.tokens)
            m_round.push_back({token, chunk});
    }
}

void EventStreams::addToChunks(const LiveEvent &event)
{
    Texts texts;
    for (const QByteArray &path : filterPathsOf(event.record->path())) {
        const auto found = m_byPath.find(path);
        if (found == m_byPath.end())
            continue;
        for (SubscriberGroups::value_type *entry : found->second) {
            const auto &[filter, baseUrl] = entry->first;
            SubscriberGroup &group = entry->second;
            if (group.tokens.empty() || group.last == event.number || !filter.wantsAtPath(event))
                continue;
            QByteArray &text = texts[baseUrl];
            if (text.isNull())
                text = eventText(eventId(m_events, event.number), event, baseUrl);
            group.chunk += text; // If there is only one event, its text is shared and not copied.
            group.last = event.number;
            ++group.events;
            m_addressed.insert(entry);
        }
    }
}

/// Treats clients as being behind, because the buffer no longer contains their next events. They will be reset.
void EventStreams::leaveGroups(bool onlyWithRefreshes)
{
    for (auto &[key, group] : m_groups) {
        if (onlyWithRefreshes && !key.first.refreshes)
            continue;
        for (const quint64 token : std::exchange(group.tokens, {})) {
            m_streams.at(token).position = m_position;
            m_behind.insert(token);
            m_round.push_back({token});
        }
    }
}

/// Sends data to a client that is in its group or has received everything up to its position.
void EventStreams::send(quint64 token, const QByteArray &bytes, Clock::time_point now)
{
    if (!m_streams.contains(token))
        return;
    if (!m_callbacks.isCurrent(m_streams.at(token).group->first.first.access)) {
        clientDisconnected(token);
        return m_callbacks.endStream(token);
    }
    const bool isTaken = m_callbacks.stream(token, bytes);
    const auto place = m_streams.find(token);
    if (place == m_streams.end())
        return;
    Stream &stream = place->second;
    stream.lastSent = now;
    if (isTaken)
        return;
    if (stream.group->second.tokens.erase(token) > 0)
        stream.position = m_position;
    m_behind.erase(token);
    stream.isBlocked = true;
}

void EventStreams::writable(quint64 token, Clock::time_point now)
{
    const auto place = m_streams.find(token);
    if (place == m_streams.end())
        return;
    place->second.isBlocked = false;
    m_behind.insert(token);
    if (m_round.empty() && m_callbacks.hasTime())
        sendNext(token, now);
}

/// Sends the next chunk to a client that is behind. If it has caught up, it joins its group.
void EventStreams::sendNext(quint64 token, Clock::time_point now)
{
    Stream &stream = m_streams.at(token);
    const QByteArray chunk = nextFor(stream);
    if (!chunk.isEmpty()) {
        send(token, chunk, now);
    } else if (stream.position == m_position) {
        m_behind.erase(token);
        stream.group->second.tokens.insert(token);
    } else if (stream.position > m_position) {
        m_hasEvents = true; // It waits for its group.
    }
}

/// Returns the next chunk for a stream that is behind, and advances its position. It may be empty.
QByteArray EventStreams::nextFor(Stream &stream)
{
    if (stream.position >= m_position)
        return {};
    const auto &[filter, baseUrl] = stream.group->first;
    const EventBuffer::Events added = m_events.since(stream.position, maxChunk, refreshesIf(filter.refreshes));
    if (added.missed) {
        stream.position = m_events.last();
        m_state.resets.add();
        return resetText(eventId(m_events, stream.position));
    }
    stream.position = std::min(added.position, m_position); // It receives later events together with its group.
    QByteArray chunk;
    for (const LiveEvent &event : added.events) {
        if (event.number > m_position || !filter.wants(event))
            continue;
        chunk += eventText(eventId(m_events, event.number), event, baseUrl);
        m_state.eventsSent.add();
    }
    return chunk;
}

std::optional<EventStreams::Clock::time_point> EventStreams::nextDeadline() const
{
    if (m_hasEvents || !m_round.empty() || !m_behind.empty())
        return Clock::time_point(); // Immediately.
    return m_streams.empty() ? std::nullopt : std::optional(m_nextKeepAlive);
}

void EventStreams::deadlineReached(Clock::time_point now)
{
    while (finishRound(now) && m_callbacks.hasTime()) {
        const bool mustKeepAlive = !m_streams.empty() && m_nextKeepAlive <= now;
        if (!m_hasEvents && m_behind.empty() && !mustKeepAlive)
            return;
        planEvents();
        if (mustKeepAlive)
            planKeepAlives(now);
        for (const quint64 token : m_behind)
            m_round.push_back({token});
    }
}

void EventStreams::planKeepAlives(Clock::time_point now)
{
    const QByteArray text = positionText(eventId(m_events, m_position));
    auto next = now + keepAliveInterval;
    for (const auto &[token, stream] : m_streams) {
        if (stream.isBlocked || m_behind.contains(token))
            continue;
        if (stream.lastSent + keepAliveInterval <= now)
            m_round.push_back({token, text});
        else
            next = std::min(next, stream.lastSent + keepAliveInterval);
    }
    m_nextKeepAlive = std::max(next, now + keepAliveCheck);
}

void EventStreams::endOutdated(const std::function<bool(const TokenPointer &)> &isCurrent)
{
    std::set<const SubscriberGroup *> outdated;
    for (const auto &[key, group] : m_groups) {
        if (!isCurrent(key.first.access))
            outdated.insert(&group);
    }
    if (!outdated.empty())
        endStreams([&](const Stream &stream) { return outdated.contains(&stream.group->second); });
}

void EventStreams::endAll()
{
    endStreams([](const Stream &) { return true; });
}

void EventStreams::drain()
{
    m_isDraining = true;
    endAll();
}

void EventStreams::endStreams(const std::function<bool(const Stream &)> &isChosen)
{
    std::vector<quint64> tokens;
    for (const auto &[token, stream] : m_streams) {
        if (isChosen(stream))
            tokens.push_back(token);
    }
    for (const quint64 token : tokens) {
        clientDisconnected(token);
        m_callbacks.endStream(token);
    }
}

QByteArray eventId(const EventBuffer &events, quint64 number)
{
    return events.run() + '-' + QByteArray::number(number);
}

std::optional<quint64> eventNumber(const EventBuffer &events, QByteArrayView id)
{
    const QByteArrayView run(events.run());
    if (id.size() < run.size() + 2 || !id.startsWith(run) || id[run.size()] != '-')
        return std::nullopt;
    const QByteArray digits = id.sliced(run.size() + 1).toByteArray();
    bool fits = false;
    const quint64 number = digits.toULongLong(&fits);
    if (!fits || QByteArray::number(number) != digits) // No sign, space or leading zero: exactly the same text.
        return std::nullopt;
    return number;
}

QByteArray eventText(const QByteArray &id, const LiveEvent &event, const QByteArray &baseUrl)
{
    const Record &record = *event.record;
    QByteArray text;
    const bool isExpiry = event.kind == LiveEvent::Kind::Expired; // No client has requested it.
    text.append("id: ").append(id).append("\nevent: ").append(toText(event.kind)).append("\ndata: {\"by\": ");
    text.append(jsonString(isExpiry ? QByteArrayView("nesoi") : record.client()));
    text.append(isEmergency(record.fields()) ? ", \"emergency\": true" : "").append(", \"etag\": ");
    text.append(record.isTombstone() ? QByteArray("null") : jsonString(entityTag(record)));
    text.append(", \"path\": ").append(jsonString(record.pathText()));
    if (const QByteArray reason = reasonOf(record); !reason.isEmpty() && !isExpiry)
        text.append(", \"reason\": ").append(jsonString(reason));
    text.append(", \"updated_at\": ").append(jsonString(record.updatedAt().toUpdatedAt()));
    text.append(", \"uri\": ").append(jsonString(baseUrl + record.path().text()));
    return text.append("}\n\n");
}

QByteArray resetText(const QByteArray &id)
{
    return "id: " + id + "\nevent: reset\ndata: {}\n\n";
}

QByteArray positionText(const QByteArray &id)
{
    return "id: " + id + "\nevent: position\ndata: {}\n\n";
}

} // namespace nesoi
