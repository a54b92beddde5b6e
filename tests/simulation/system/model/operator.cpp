// SPDX-FileCopyrightText: 2026 The Nesoi authors
// SPDX-License-Identifier: Apache-2.0

#include "system/model/operator.h"

#include "resource/canonicaljson.h"
#include "rollout/requests/startrequest.h"
#include "store/recordfields.h"

#include <algorithm>
#include <functional>
#include <utility>

namespace nesoi::simulation
{

Operator::Operator(SystemWorld &world, Registry &registry, Platform &platform)
    : m_world(world)
    , m_registry(registry)
    , m_platform(platform)
{
    storePolicies(*registry.leader());
    for (const size_t config : Script::applications)
        registry.leader()->write({.document = documentOf(config)});
    for (const Script::Event &event : world.script.events) {
        world.timeline.after(event.time, [this, &event] { carryOut(event); });
        world.expectChange(event.time);
        world.expectChange(event.time + event.length);
    }
}

void Operator::storePolicies(RegistryNode &node) const
{
    if (m_world.setup() == Setup::All)
        node.put(*ResourcePath::policies().member("shop"),
                 QByteArray(R"({"name": "shop", "covers": "/app/shop", "waves": "site-*", )")
                     + (m_world.has(Mutant::CountAllServices) ? "" : R"("services": ["/srv/web"], )")
                     + R"("auto_revert": )" + (m_world.has(Protection::Reverts) ? "true}" : "false}"));
    if (m_world.setup() < Setup::Budget)
        return;
    QByteArray policy = R"({"name": "web", "covers": "/srv/web")";
    if (m_world.has(Protection::Floor))
        policy += R"(, "floor": "50%")";
    const int budget = m_world.script.budget * (m_world.has(Mutant::DoubleBudget) ? 2 : 1);
    if (m_world.has(Protection::Budget))
        policy += R"(, "restart_budget": ")" + QByteArray::number(budget) + R"(%")";
    node.put(*ResourcePath::policies().member("web"), policy + '}');
}

void Operator::carryOut(const Script::Event &event)
{
    Script::Event done = event;
    m_world.expectChange(m_world.now());
    if (event.isChange()) {
        const size_t config = event.targets.front();
        const Script::Event *&last = m_lastChanges.at(m_world.script.configs[config].application);
        last = std::max(last, &event, std::less());
        if (&event != last || m_world.now() >= m_world.script.end)
            return;
        done.action = actionFor(event);
        if (!m_registry.leader() || !change(*m_registry.leader(), done.action, config))
            return m_world.timeline.after(5 * second, [this, &event] { carryOut(event); });
    }
    m_world.trace.add(TraceLog::noNode, [&] { return "EVENT: " + m_world.script.describe(done); });
    m_world.notify(&SystemObserver::happened, done);
    if (done.action == Script::Action::Emergency && !m_world.script.episodes.empty())
        storeAgainOnceItWorks(event);
    if (event.isChange())
        return;
    alterWorld(event);
    for (const size_t target : event.targets)
        disturb(event, target);
}

// ---- Changes

/// A policy reverts a good version that does not work yet, and says so. Its author stores it again once it would.
void Operator::storeAgainOnceItWorks(const Script::Event &event)
{
    const size_t config = event.targets.front();
    const Script::Config &values = m_world.script.configs[config];
    if (m_lastChanges.at(values.application) != &event || m_world.isFlawed(config)
        || m_world.now() >= m_world.script.end)
        return;
    const bool works = m_world.fits(config, m_world.code)
        && std::ranges::all_of(m_world.machines, std::bind_front(&SystemWorld::isDatabaseUp, &m_world));
    if (m_registry.storedConfigs()[values.application] != config && works)
        return carryOut(event);
    m_world.timeline.after(second, [this, &event] { storeAgainOnceItWorks(event); });
}

/// Plain files have no rollouts. Under the policy of the shop, only an emergency write is direct.
Script::Action Operator::actionFor(const Script::Event &change) const
{
    using enum Script::Action;
    if (change.action == RollOut && m_world.setup() == Setup::Plain)
        return Write;
    const bool isProtected
        = m_world.setup() == Setup::All && m_world.script.configs[change.targets.front()].application == Script::Shop;
    return isProtected && (change.action == Write || change.action == Undo) ? Emergency : change.action;
}

Document Operator::documentOf(size_t config) const
{
    const ResourcePath &path = SystemWorld::pathOf(m_world.script.configs[config].application);
    return *parseDocument(
        path, R"({"name": )" + jsonString(path.name()) + R"(, "config": )" + QByteArray::number(config) + '}', {});
}

/// Returns false if the node refuses the change, as during another rollout.
bool Operator::change(RegistryNode &node, Script::Action action, size_t config)
{
    using enum Script::Action;
    const Document document = documentOf(config);
    const RecordPointer base = node.store().find(document.path);
    const size_t password = m_world.passwords[SystemWorld::configIn(base->body())];
    if (action != Rotate && !m_world.script.configs[config].hasNewPassword && !m_registry.wasStored(config))
        m_world.passwords[config] = password;
    if (action != RollOut && action != Rotate)
        return bool(
            node.write({.document = document, .fields = action == Emergency ? withEmergency({}) : QByteArray()}));
    const RolloutStart start{base, document,
                             *RolloutOptions::parse({.bake = QByteArray::number(m_world.script.bake / second)})};
    auto request = startRollout(node.store(), node.isAlive(), start, {.now = m_world.clusterNow()});
    if (!request || !node.write(*std::move(request)))
        return false;
    if (action == Rotate)
        revokeOnceUnused(password);
    return true;
}

void Operator::revokeOnceUnused(size_t password)
{
    if (!m_registry.leader() || isInUse(password, m_registry.leader()->store()))
        return m_world.timeline.after(5 * second, [this, password] { revokeOnceUnused(password); });
    m_world.trace.add(TraceLog::noNode,
                      [=] { return "EVENT: revoke the password of " + QByteArray::number(password); });
    m_world.revokedPasswords.insert(password);
}

bool Operator::isInUse(size_t password, const Store &store) const
{
    std::vector configs{SystemWorld::configIn(store.find(SystemWorld::pathOf(Script::Shop))->body())};
    for (size_t slot = 0; slot < m_world.script.instances; ++slot) {
        configs.push_back(m_platform.machineIn(slot).configs[Script::Shop]);
        for (const client::SharedOffer &offer : m_platform.instanceIn(slot).memoryOf(Script::Shop).versions) {
            if (!m_world.script.revokesEarly)
                configs.push_back(std::stoul(offer->configuration.bytes));
        }
    }
    return std::ranges::any_of(configs, [&](size_t config) { return m_world.passwords[config] == password; });
}

// ---- Faults

/// Carries out the events that have no targets.
void Operator::alterWorld(const Script::Event &event)
{
    using enum Script::Action;
    if (event.action == DeployCode)
        ++m_world.code;
    if (event.action == Deploy || event.action == DeployCode)
        m_platform.deploy();
    else if (event.action == ChangeHosts)
        ++m_world.hostList;
    else if (event.action == Grow)
        m_world.startTime = event.length;
    else if (event.action == OpenAddress)
        ++m_world.newestAddress;
    else if (event.action == CloseAddress)
        ++m_world.oldestAddress;
}

void Operator::extend(VirtualTime &until, VirtualTime length) const
{
    until = std::max(until, m_world.now() + length);
}

void Operator::disturb(const Script::Event &event, size_t target)
{
    using enum Script::Action;
    if (event.action == DatabaseFails)
        return extend(m_world.sites.at(target).databaseDownUntil, event.length);
    if (event.action != LoseNode && event.action != CutSite)
        return disturbInstance(event, target);
    SystemWorld::Site &site = m_world.sites.at(target);
    extend(event.action == LoseNode ? site.nodeDownUntil : site.cutUntil, event.length);
    m_world.timeline.after(event.length + Registry::catchUpTime, [this] { m_registry.compare(); });
}

void Operator::disturbInstance(const Script::Event &event, size_t slot)
{
    using enum Script::Action;
    Machine &machine = m_platform.machineIn(slot);
    if (event.action == Maintenance) {
        disable(machine, event.length);
    } else if (event.action == Replace) {
        machine.downUntil = farAhead;
        machine.isRetired = true;
        m_platform.replace(slot, event.length);
    } else if (event.action == ScaleOut) {
        m_world.timeline.after(event.length, [this, old = m_platform.replace(slot, 0)] { m_platform.retire(old); });
    } else if (event.action == ScaleIn) {
        m_platform.retire(m_platform.replace(slot, event.length));
    } else if (event.action == Stop) {
        m_platform.stop(slot, event.length);
    } else if (event.action == CloseAddress) {
        machine.keepsConnection = true;
    } else if (event.action == FillDisk) {
        extend(machine.diskFullUntil, event.length);
    } else {
        extend(event.action == Mute ? machine.mutedUntil : machine.downUntil, event.length);
    }
}

void Operator::disable(Machine &machine, VirtualTime length)
{
    RegistryNode *node = m_registry.nodeFor(machine.site);
    if (!node || machine.inServiceFrom == farAhead)
        return;
    node->put(machine.host.part(ResourceKind::Maintenance), "{}");
    machine.inServiceFrom = farAhead;
    m_world.timeline.after(length, [this, &machine] { enable(machine); });
}

void Operator::enable(Machine &machine)
{
    const ResourcePath path = machine.host.part(ResourceKind::Maintenance);
    RegistryNode *node = m_registry.nodeFor(machine.site);
    if (!node || !node->store().holds(path))
        return m_world.timeline.after(second, [this, &machine] { enable(machine); });
    node->remove(path);
    machine.inServiceFrom = m_world.now();
}

} // namespace nesoi::simulation
