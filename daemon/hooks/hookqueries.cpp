// SPDX-FileCopyrightText: 2026 The Nesoi authors
// SPDX-License-Identifier: Apache-2.0

#include "hooks/hookqueries.h"

#include "clocks.h"
#include "gossip/gossipservice.h"
#include "resource/hookregistration.h"

#include <algorithm>
#include <cstdlib>
#include <memory>
#include <utility>

using namespace Qt::StringLiterals;

namespace nesoi
{

namespace
{

constexpr int statesTimeoutMs = 1000;
/// Number of hooks. A response with this many is small compared to the limit of HookPeers.
constexpr qsizetype statesAtOnce = 4096;
constexpr qint64 bytesOfShownState = 700; ///< With the copies that a response makes.
constexpr int attemptsTimeoutMs = 2000;
constexpr int forwardTimeoutMs = 2000; ///< In addition to the time for the delivery.
constexpr qint64 clockJumpMs = 100;

QByteArray timeText(qint64 wallMs)
{
    return HybridTime::fromMicroseconds(wallMs * 1000).toUpdatedAt();
}

QJsonObject toJson(const Problem &problem)
{
    return {{u"status"_s, problem.status},
            {u"type"_s, QString::fromUtf8(problem.type)},
            {u"detail"_s, QString::fromUtf8(problem.detail)}};
}

QJsonObject hookRequest(const QString &what, const ResourcePath &hook)
{
    return {{u"ask"_s, what}, {u"hook"_s, QString::fromLatin1(hook.text())}};
}

QJsonObject statesRequest(const HookSelection &hooks)
{
    const auto &[prefix, after, limit] = hooks.selection;
    QJsonObject request = hookRequest(u"states"_s, hooks.path);
    request.insert(u"prefix"_s, QString::fromUtf8(prefix));
    request.insert(u"after"_s, QString::fromUtf8(after));
    request.insert(u"limit"_s, limit);
    return request;
}

Selection parseSelection(const QJsonObject &request)
{
    const qint64 limit = request["limit"_L1].toInteger(-1);
    return {.prefix = request["prefix"_L1].toString().toUtf8(),
            .after = request["after"_L1].toString().toUtf8(),
            .limit = limit > 0 ? limit : -1};
}

/// Parses the response of a member to a test request. Returns nothing if it is malformed.
std::optional<Result<HookAttempt, Problem>> parseTestResponse(const QJsonObject &answer)
{
    if (const auto attempt = parseAttempt(answer["attempt"_L1].toObject()))
        return *attempt;
    const QJsonObject problem = answer["problem"_L1].toObject();
    const int status = problem["status"_L1].toInt();
    if (status < 400 || status > 599)
        return std::nullopt;
    return Problem{status, problem["type"_L1].toString().toUtf8(), problem["detail"_L1].toString().toUtf8()};
}

} // namespace

HookQueries::HookQueries(const HookSetup &setup, const Notifier &notifier, const AttemptLog &attempts, HookPeers &peers,
                         TestHere testHere)
    : m_setup(setup)
    , m_notifier(notifier)
    , m_attempts(attempts)
    , m_peers(peers)
    , m_testHere(std::move(testHere))
{
}

std::optional<NetworkAddress> HookQueries::otherLeader() const
{
    const std::shared_ptr<const ClusterView> view = m_setup.gossip.view();
    const auto leader = std::ranges::find(view->members, view->leader, &Member::id);
    if (m_notifier.isLeading() || view->leader == view->self || leader == view->members.end())
        return std::nullopt;
    return leader->address;
}

/// Asks the leader in several requests if there are many hooks.
void HookQueries::states(HookSelection hooks, const HookService::StatesFound &found, ShownHookStates &&known)
{
    if (hooks.isForClient && !known.reservation) {
        known.reservation = std::make_shared<MemoryReservation>(m_setup.memory);
        known.refusal = known.reservation->growTo(std::ssize(find(hooks).records) * bytesOfShownState);
        if (known.refusal)
            return found(std::move(known));
    }
    const auto leader = otherLeader();
    if (!leader) {
        known.merge(ownStates(find(hooks)));
        found(std::move(known));
        return;
    }
    HookSelection part = hooks;
    qsizetype &left = hooks.selection.limit;
    part.selection.limit = left < 0 ? statesAtOnce : std::min(left, statesAtOnce);
    left = left < 0 ? left : left - part.selection.limit;
    auto received = [this, hooks, found, known = std::move(known)](const std::optional<QJsonObject> &response) mutable {
        const QJsonObject json = response.value_or(QJsonObject());
        known.merge(parseStates(json["states"_L1].toObject()));
        const QByteArray next = json["next"_L1].toString().toUtf8();
        if (next <= hooks.selection.after || hooks.selection.limit == 0) {
            found(std::move(known));
            return;
        }
        hooks.selection.after = next;
        states(std::move(hooks), found, std::move(known));
    };
    m_peers.send(*leader, statesRequest(part), statesTimeoutMs, std::move(received));
}

Members HookQueries::find(const HookSelection &hooks) const
{
    if (!hooks.path.isRecord())
        return m_setup.store.members(hooks.path, hooks.selection);
    Members one;
    if (RecordPointer hook = m_setup.store.find(hooks.path))
        one.records.push_back(std::move(hook));
    return one;
}

ShownHookStates HookQueries::ownStates(const Members &hooks)
{
    const qint64 wallAhead = wallMicroseconds() / 1000 - monotonicMilliseconds();
    // Otherwise `next_try` and the entity tag would change all the time.
    if (std::abs(wallAhead - m_wallAhead) > clockJumpMs)
        m_wallAhead = wallAhead;
    ShownHookStates states;
    for (const RecordPointer &hook : hooks.records) {
        const ResourcePath path = hook->path();
        if (const auto state = m_notifier.queue().combinedState(path))
            states[path] = {.lastDelivery = state->lastDeliveryMs ? timeText(*state->lastDeliveryMs) : QByteArray(),
                            .lastStatus = state->lastStatus,
                            .failures = state->failures,
                            .nextTry = state->nextTry ? timeText(m_wallAhead + *state->nextTry) : QByteArray(),
                            .isFailing = state->isFailing};
    }
    return states;
}

/// Collects the attempts of all live members, because earlier leaders may know some.
void HookQueries::attempts(const ResourcePath &hook, const HookService::AttemptsFound &found)
{
    const std::shared_ptr<const ClusterView> view = m_setup.gossip.view();
    const std::vector<Member> others = CheckpointSchedule::liveOthers(view->members, view->self);
    const auto add = [found, all = std::make_shared<std::vector<HookAttempt>>(),
                      outstanding = std::make_shared<size_t>(others.size() + 1)](const std::vector<HookAttempt> &more) {
        all->insert(all->end(), more.begin(), more.end());
        if (--*outstanding > 0)
            return;
        std::ranges::stable_sort(*all, std::ranges::greater(),
                                 [](const HookAttempt &attempt) { return attempt.response.startedAtMs; });
        all->resize(std::min(all->size(), HookService::maxAttempts));
        found(std::move(*all));
    };
    add(m_attempts.of(hook));
    for (const Member &member : others) {
        m_peers.send(member.address, hookRequest(u"attempts"_s, hook), attemptsTimeoutMs,
                     [add](const std::optional<QJsonObject> &json) {
                         add(parseEach(json.value_or(QJsonObject()).value("attempts"_L1), parseAttempt));
                     });
    }
}

void HookQueries::test(const ResourcePath &hook, const HookService::Tested &tested)
{
    const auto leader = otherLeader();
    const RecordPointer record = m_setup.store.find(hook);
    if (!leader || !record) {
        m_testHere(hook, tested);
        return;
    }
    const auto received = [this, hook, tested](const std::optional<QJsonObject> &json) {
        auto result = json ? parseTestResponse(*json) : std::nullopt;
        const bool isUnknownThere = result && !*result && result->error().status == 404;
        if (result && !isUnknownThere)
            tested(*std::move(result));
        else
            m_testHere(hook, tested); // The leader is down or does not know the hook yet.
    };
    const int deliveryMs = parseHook(record->body()).chat ? m_setup.sender.chatTimeoutMs() : m_setup.sender.timeoutMs;
    const int timeoutMs = m_setup.sender.connectTimeoutMs + deliveryMs + forwardTimeoutMs;
    m_peers.send(*leader, hookRequest(u"test"_s, hook), timeoutMs, received);
}

void HookQueries::respond(const QJsonObject &request, const HookPeers::Received &responded)
{
    const QString ask = request["ask"_L1].toString();
    const auto path = ResourcePath::parse(request["hook"_L1].toString().toUtf8());
    const bool isOneHook = path && isHookKind(path->kind());
    if (ask == "states"_L1 && path && path->isOfHooks()) {
        const Members found = find({*path, parseSelection(request)});
        QJsonObject response{{u"states"_s, toJson(ownStates(found))}};
        if (found.more) // The next request continues after the last hook of this response.
            response.insert(u"next"_s, QString::fromLatin1(path->keyOf(found.records.back()->pathText())));
        responded(std::move(response));
    } else if (ask == "attempts"_L1 && isOneHook) {
        responded(QJsonObject{{u"attempts"_s, toJsonArray(m_attempts.of(*path))}});
    } else if (ask == "test"_L1 && isOneHook) {
        m_testHere(*path, [responded](const Result<HookAttempt, Problem> &result) {
            responded(result ? QJsonObject{{u"attempt"_s, toJson(*result)}}
                             : QJsonObject{{u"problem"_s, toJson(result.error())}});
        });
    } else {
        responded(std::nullopt);
    }
}

} // namespace nesoi
