// SPDX-FileCopyrightText: 2026 The Nesoi authors
// SPDX-License-Identifier: Apache-2.0

#include "writes/detours.h"

#include <algorithm>
#include <array>
#include <iterator>
#include <utility>

namespace nesoi
{

namespace
{

constexpr MonotonicMs minSearchPause = 150;
constexpr MonotonicMs linkCheckPause = 1000;
constexpr MonotonicMs findingsLifetime = 60'000;
/// How many further members get a Seek, by the number of its relays so far. Among five members, it tries all routes.
constexpr std::array<size_t, DetourMessage::maxRelays> seekFanouts{4, 2, 1};
constexpr qint64 maxPassedBytes = 128 * 1024 * 1024;
constexpr qint64 passedRequestOverhead = 16 * 1024; // So that the number of small requests is limited, too.

} // namespace

QByteArray Way::head(quint64 cluster) const
{
    return route.empty() ? QByteArray() : encode(DetourMessage{.route = route}, cluster);
}

/// Long routes are tried only if short ones fail, because a member that is merely slow would get all these datagrams.
size_t Detours::Findings::relaysToTry() const
{
    if (directSearch == search)
        return 1;
    return detourSearch == search ? detour.size() - 2 : DetourMessage::maxRelays;
}

Detours::Detours(const WriteEnvironment &environment)
    : m_environment(environment)
{
}

// ---- The calls of this node

void Detours::seek(NodeId member)
{
    const MonotonicMs now = m_environment.now();
    const auto known = m_findings.find(member);
    if ((known != m_findings.end() && now < known->second.soughtAt + minSearchPause) || !findRelay(member))
        return;
    if (known == m_findings.end())
        std::erase_if(m_findings, [now](const auto &each) { return now > each.second.soughtAt + findingsLifetime; });
    Findings &findings = m_findings[member];
    const size_t relays = findings.relaysToTry();
    findings.search = ++m_lastSearch;
    findings.soughtAt = now;
    spread({.kind = DetourMessage::Kind::Seek,
            .route = {m_environment.roster().self.id, member},
            .search = findings.search,
            .wantedRelays = relays});
}

std::optional<Way> Detours::anyTo(NodeId member) const
{
    const auto found = m_findings.find(member);
    const WritePeer *first = found == m_findings.end() ? nullptr : nextOn(found->second.detour);
    return first ? std::optional(Way{first->address, found->second.detour}) : std::nullopt;
}

std::optional<Way> Detours::neededTo(NodeId member)
{
    const auto found = m_findings.find(member);
    if (found == m_findings.end() || !found->second.needsDetour())
        return std::nullopt;
    if (m_environment.now() >= found->second.soughtAt + linkCheckPause)
        seek(member);
    return anyTo(member);
}

/// Of the detours of one search, the fastest one counts.
void Detours::noteFound(const DetourMessage &found)
{
    const auto known = m_findings.find(found.route.front());
    if (known == m_findings.end() || found.search > known->second.search)
        return;
    Findings &findings = known->second;
    if (found.route.size() == 2) {
        findings.directSearch = std::max(findings.directSearch, found.search);
    } else if (found.search > findings.detourSearch) {
        findings.detourSearch = found.search;
        findings.detour.assign(found.route.rbegin(), found.route.rend());
    }
}

// ---- Messages

bool Detours::endsHere(const DetourMessage &message) const
{
    return message.kind == DetourMessage::Kind::Carry && message.route.back() == m_environment.roster().self.id;
}

void Detours::receive(DetourMessage &&message)
{
    const NodeId self = m_environment.roster().self.id;
    NodeRoute &route = message.route;
    if (message.kind != DetourMessage::Kind::Seek) {
        if (message.kind == DetourMessage::Kind::Found && route.back() == self)
            noteFound(message);
        else
            sendAlongRoute(message);
    } else if (route.back() == self) {
        std::ranges::reverse(route);
        message.kind = DetourMessage::Kind::Found;
        sendAlongRoute(message);
    } else if (route.size() - 2 < message.wantedRelays && std::ranges::count(route, self) == 0) {
        route.insert(route.end() - 1, self);
        spread(message);
    }
}

/// Sends a Seek to the member that it looks for, and to some others. These change from search to search.
void Detours::spread(const DetourMessage &seek)
{
    send(seek.route.back(), seek);
    const size_t relays = seek.route.size() - 2;
    if (relays >= seek.wantedRelays)
        return;
    const WriteRoster &roster = m_environment.roster();
    std::vector<WritePeer> others = roster.relays;
    std::erase_if(others, [&seek](const WritePeer &peer) { return std::ranges::count(seek.route, peer.id) > 0; });
    const size_t fanout = std::min(seekFanouts.at(relays), others.size());
    for (size_t i = 0; i < fanout; ++i)
        send(others[(roster.self.id.value + seek.search * fanout + i) % others.size()].id, seek);
}

void Detours::passOn(const DetourMessage &message, Respond respond)
{
    if (message.kind != DetourMessage::Kind::Carry)
        return respond(std::nullopt);
    const WritePeer *next = nextOn(message.route);
    const qint64 bytes = message.content.size() + passedRequestOverhead;
    const QByteArray noAnswer = headOfAnswers(m_environment.cluster);
    if (!next || m_passedBytes + bytes > maxPassedBytes)
        return respond(noAnswer);
    m_passedBytes += bytes;
    const auto ended = [this, bytes, noAnswer, respond = std::move(respond)](QByteArrayView response) {
        m_passedBytes -= bytes;
        respond(response.isEmpty() ? noAnswer : response.toByteArray());
    };
    m_outgoing.requests.push_back({next->address, encode(message, m_environment.cluster), ended});
}

void Detours::sendAlongRoute(const DetourMessage &message)
{
    if (const WritePeer *next = nextOn(message.route))
        send(next->id, message);
}

void Detours::send(NodeId to, const DetourMessage &message)
{
    if (const WritePeer *peer = findRelay(to))
        m_outgoing.datagrams.push_back({peer->address, encode(message, m_environment.cluster)});
}

const WritePeer *Detours::findRelay(NodeId id) const
{
    const std::vector<WritePeer> &relays = m_environment.roster().relays;
    const auto found = std::ranges::find(relays, id, &WritePeer::id);
    return found == relays.end() ? nullptr : &*found;
}

/// Returns the member that follows this node on a route, or null if there is none that is live.
const WritePeer *Detours::nextOn(const NodeRoute &route) const
{
    const auto here = std::ranges::find(route, m_environment.roster().self.id);
    return route.end() - here < 2 ? nullptr : findRelay(*(here + 1));
}

void Detours::take(OutgoingWrites &outgoing)
{
    std::ranges::move(std::exchange(m_outgoing.datagrams, {}), std::back_inserter(outgoing.datagrams));
    std::ranges::move(std::exchange(m_outgoing.requests, {}), std::back_inserter(outgoing.requests));
}

} // namespace nesoi
