// SPDX-FileCopyrightText: 2026 The Nesoi authors
// SPDX-License-Identifier: Apache-2.0

#include "system/instance/systemwatch.h"

#include "common/files/formats/format.h"
#include "resource/canonicaljson.h"
#include "store/recordfields.h"

#include <tuple>
#include <utility>

namespace nesoi::simulation
{

namespace
{

client::Configuration configurationOf(const SystemWorld &world, size_t config, std::string version)
{
    client::Configuration configuration{.bytes = std::to_string(config), .version = std::move(version)};
    if (world.script.configs[config].application == Script::Shop)
        configuration.pins["db"] = std::to_string(world.passwords[config]);
    return configuration;
}

client::SharedOffer offerOf(const SystemWorld &world, const Record &application)
{
    return std::make_shared<const client::Offer>(client::Offer{configurationOf(
        world, SystemWorld::configIn(application.body()), application.time.toUpdatedAt().toStdString())});
}

} // namespace

SystemWatch::SystemWatch(const SystemWorld &world, Registry &registry, const Machine &machine,
                         Script::Application application, client::Controller &controller, Disk &disk)
    : m_world(world)
    , m_registry(registry)
    , m_machine(machine)
    , m_path(SystemWorld::pathOf(application))
    , m_controller(controller)
    , m_disk(disk)
    , m_ledger(controller.addLedger(
          {.hasPeers = hasHost() && world.has(Protection::Evidence) && !world.has(Mutant::BlameAtOnce),
           .lot = machine.number},
          disk.memory))
    , m_rule(machine.host.text().toStdString(), disk.lastFailure)
{
}

bool SystemWatch::poll(RegistryNode *node)
{
    const CandidateRule::Time now = m_world.steadyNow();
    const auto isDue = [now](std::optional<CandidateRule::Time> time) { return time && now >= *time; };
    if (m_rule.refreshTime() != m_refreshedAt && isDue(m_rule.refreshTime())) {
        m_refreshedAt = m_rule.refreshTime();
        m_meaning.clear();
        m_revision = {};
    }
    const bool hasNews = node && (m_revision.first != node || m_revision.second != node->revision());
    if (!hasNews && !isDue(m_rule.dueTime()) && m_world.now() < m_asksAt && m_ledger.written())
        return false;
    if (hasNews) {
        m_revision = {node, node->revision()};
        if (!m_world.has(Mutant::MissWrites) || !m_controller.isRunning())
            readApplication(*node);
        if (hasHost())
            readPart(node->store());
    }
    m_ledger.useLocalCopy(m_disk.file);
    m_rule.advanceTo(now);
    offerCandidate();
    if (m_world.now() >= m_asksAt)
        askForPlace(node);
    return true;
}

void SystemWatch::readApplication(RegistryNode &node)
{
    const RecordPointer stored = node.store().find(m_path);
    if (stored == m_application || stored->version() < m_disk.position)
        return;
    m_application = stored;
    m_disk.position = stored->version();
    const client::SharedOffer offer = offerOf(m_world, *stored);
    if (!hasHost())
        return m_ledger.store(offer);
    if (!takesTurnsInService(node.store(), *stored, SystemWorld::service()))
        return m_ledger.store(offer, hasLatecomerRules(*stored) ? client::TurnReason::Waves : client::TurnReason::None);
    if (!m_ledger.written()) {
        const TurnPlace place = *node.latecomers().placeInService(m_path, m_machine.host, m_world.clusterNow());
        if (const RecordPointer earlier = m_registry.findVersion(m_path, toByteArray(place.startVersion))) {
            m_postponed = offer;
            m_startPlace = place;
            return m_ledger.store(offerOf(m_world, *earlier));
        }
    }
    m_ledger.store(offer, client::TurnReason::Budget);
}

void SystemWatch::readPart(const Store &store)
{
    const RecordPointer rollout = store.find(m_path.part(ResourceKind::Rollout));
    if (!rollout) {
        m_meaning.clear();
        return m_rule.observeAbsence(m_world.steadyNow());
    }
    RolloutSeats &seats = m_registry.seatsOf(rollout);
    seats.setTurns(turnsIn(store.find(m_path.part(ResourceKind::Turns))));
    const RolloutPart part = seats.partOf(asStd(m_machine.host.text()));
    if (part.meaning() == m_meaning)
        return;
    m_meaning = part.meaning();

    if (m_rule.observe(parseJsonOrNull(part.print("{}")), m_world.steadyNow()))
        m_rollout = rollout;
}

void SystemWatch::offerCandidate()
{
    if (m_rule.candidate().empty()) {
        m_candidate.reset();
    } else if (!m_candidate || m_candidate->version() != m_rule.candidate()) {
        const ConfigValue rollout = parseJsonOrNull(asStd(m_rollout->body()));
        client::Offer offer{
            configurationOf(m_world, countMember(rollout.at("application"), "config"), m_rule.candidate()),
            client::Offer::Source::Rollout};
        if (const std::optional<CandidateRule::Duration> timeout = m_rule.timeout())
            offer.dueAt = m_world.steadyNow() + *timeout;
        m_candidate = std::make_shared<const client::Offer>(std::move(offer));
    }
    m_ledger.setRollout(m_rule.base(), m_candidate);
    m_disk.lastFailure = m_rule.lastFailure();
}

void SystemWatch::askForPlace(RegistryNode *node)
{
    std::chrono::seconds pause = m_ledger.turn().pause();
    if (node) {
        const auto ask
            = m_queue == client::Controller::Queue::Service ? &Latecomers::placeInService : &Latecomers::placeOf;
        TurnPlace place = (node->latecomers().*ask)(m_path, m_machine.host, m_world.clusterNow()).value_or(TurnPlace());
        if (m_world.has(Mutant::NoScout))
            place.scoutAdvice = DoubtAdvice::Keep;
        if (m_world.scenario.tracesNodes)
            m_world.log(m_machine,
                        [&] { return "has its place for " + m_path.text() + ": " + toByteArray(place.print()); });
        pause = m_controller.observePlace(m_ledger, place, m_world.steadyNow());
    }
    m_asksAt = m_world.now() + pause.count() * second;
}

void SystemWatch::follow()
{
    if (m_postponed && (m_ledger.written() || (m_ledger.refusal() && !m_ledger.good())))
        m_ledger.store(std::exchange(m_postponed, {}), client::TurnReason::Budget);
    if (!m_startPlace.version.empty() && m_startPlace.version == m_ledger.awaitedVersion())
        m_controller.observePlace(m_ledger, std::exchange(m_startPlace, {}), m_world.steadyNow());
    if (m_rule.isWithdrawn()
        && (!m_controller.isHealthy() || m_ledger.wanted() != m_candidate || m_ledger.written() != m_candidate)) {
        m_rule.skipQueue();
        offerCandidate();
    }
    std::ignore = m_ledger.takeTransitions();
    keepMemory();
    if (const client::Controller::Queue queue = m_controller.queueOf(m_ledger); queue != m_queue) {
        m_queue = queue;
        const VirtualTime pause = m_ledger.awaitedVersion().empty() ? 0 : second;
        m_asksAt = queue == client::Controller::Queue::None ? farAhead : m_world.now() + pause;
    }
}

/// See LocalCopy::keep().
void SystemWatch::keepMemory()
{
    client::Ledger::Memory memory = m_ledger.memory();
    if (!m_world.has(Protection::Fallback) && !memory.refusal)
        memory.versions.clear();
    const bool endsRefusal = m_disk.memory.refusal && memory.refusal != m_disk.memory.refusal; // It is overwritten.
    if (!isDiskFull() || endsRefusal)
        m_disk.memory = std::move(memory);
}

/// See ApplicationWatch::write().
bool SystemWatch::write(const client::SharedOffer &offer)
{
    if (!canWrite(offer)) {
        m_world.log(m_machine, [&] { return "cannot write " + toByteArray(offer->configuration.bytes); });
        if (m_ledger.hasChanged())
            m_ledger.writeFailed();
        if (!m_ledger.written() && !offer->isCandidate() && m_disk.file)
            m_ledger.keepFiles(m_disk.file);
        return false;
    }
    const client::SharedOffer good = offer->isCandidate() ? m_ledger.good() : offer;
    m_disk.file = std::make_shared<const client::Offer>(
        client::Offer{{good->configuration.bytes}, client::Offer::Source::File});
    m_controller.written(m_ledger, offer, m_world.steadyNow());
    return true;
}

/// On a full disk, only earlier content is written, in place.
bool SystemWatch::canWrite(const client::SharedOffer &offer) const
{
    const client::SharedOffer &present = m_ledger.written() ? m_ledger.written() : m_disk.file;
    if (!isDiskFull() || (present && present->configuration.bytes == offer->configuration.bytes))
        return true;
    return !offer->isCandidate() && present && m_ledger.wantsEarlierContent();
}

bool SystemWatch::isIdleUntil(VirtualTime time) const
{
    const auto isDue
        = [time](std::optional<CandidateRule::Time> due) { return due && *due <= SystemWorld::steadyTime(time); };
    return m_asksAt > time && !isDue(m_rule.dueTime())
        && (m_rule.refreshTime() == m_refreshedAt || !isDue(m_rule.refreshTime()));
}

} // namespace nesoi::simulation
