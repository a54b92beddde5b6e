// SPDX-FileCopyrightText: 2026 The Nesoi authors
// SPDX-License-Identifier: Apache-2.0

#include "operator.h"

#include "resource/canonicaljson.h"
#include "rollout/requests/startrequest.h"
#include "store/recordfields.h"

#include <algorithm>
#include <utility>

namespace nesoi::simulation
{

Operator::Operator(SystemWorld &world, Registry &registry, SystemChecker &checker)
    : m_world(world)
    , m_registry(registry)
    , m_checker(checker)
{
    storePolicies(*registry.leader());
    for (const size_t config : Script::applications)
        registry.leader()->write({.document = documentOf(config)});
    Random random(world.scenario.seed);
    for (size_t number = 0; number < world.script.instances; ++number)
        m_machines.push_back(addInstance(number % world.script.sites, random.between(second, 6 * second)));
    for (const Script::Event &event : world.script.events)
        world.timeline.after(event.time, [this, &event] { carryOut(event); });
}

void Operator::storePolicies(RegistryNode &node) const
{
    node.put(*ResourcePath::policies().member("shop"),
             QByteArray(R"({"name": "shop", "covers": "/app/shop", "waves": "site-*", "auto_revert": )")
                 + (m_world.has(Protection::Reverts) ? "true}" : "false}"));
    QByteArray policy = R"({"name": "web", "covers": "/srv/web")";
    if (m_world.has(Protection::Floor))
        policy += R"(, "floor": "50%")";
    const int budget = m_world.script.budget * (m_world.has(Mutant::DoubleBudget) ? 2 : 1);
    if (m_world.has(Protection::Budget))
        policy += R"(, "restart_budget": ")" + QByteArray::number(budget) + R"(%")";
    node.put(*ResourcePath::policies().member("web"), policy + '}');
}

size_t Operator::addInstance(size_t site, VirtualTime delay)
{
    const size_t number = m_world.machines.size();
    m_world.machines.push_back({.number = number,
                                .site = site,
                                .host = *SystemWorld::service().member(QByteArray('w' + QByteArray::number(number))),
                                .downUntil = m_world.now() + delay});
    m_instances.emplace_back(m_world, m_registry, m_checker, m_world.machines.back());
    return number;
}

void Operator::carryOut(const Script::Event &event)
{
    if (event.action > Script::Action::Rotate) {
        for (const size_t target : event.targets)
            disturb(event, target);
    } else {
        const size_t config = event.targets.front();
        size_t &last = m_lastChanges.at(m_world.script.configs[config].application);
        last = std::max(last, config);
        if (config != last || m_world.now() >= Script::end)
            return;
        if (!m_registry.leader() || !change(*m_registry.leader(), event.action, config))
            return m_world.timeline.after(5 * second, [this, &event] { carryOut(event); });
    }
    m_world.trace.add(TraceLog::noNode, [&] { return "EVENT: " + m_world.script.describe(event); });
    m_checker.happened(event);
}

// ---- Changes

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
    if (action != Rotate)
        m_world.passwords[config] = password;
    if (action == Write || action == Emergency)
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
    for (const size_t number : m_machines) {
        configs.push_back(m_world.machines[number].configs[Script::Shop]);
        for (const client::SharedOffer &offer : m_instances[number].memoryOf(Script::Shop).versions) {
            if (!m_world.script.revokesEarly)
                configs.push_back(std::stoul(offer->configuration.bytes));
        }
    }
    return std::ranges::any_of(configs, [&](size_t config) { return m_world.passwords[config] == password; });
}

// ---- Faults

void Operator::disturb(const Script::Event &event, size_t target)
{
    using enum Script::Action;
    const auto extend = [&](VirtualTime &until) { until = std::max(until, m_world.now() + event.length); };
    if (event.action == DatabaseFails)
        return extend(m_world.sites.at(target).databaseDownUntil);
    if (event.action == LoseNode || event.action == CutSite) {
        SystemWorld::Site &site = m_world.sites.at(target);
        extend(event.action == LoseNode ? site.nodeDownUntil : site.cutUntil);
        return m_world.timeline.after(event.length + Registry::catchUpTime, [this] { m_registry.compare(); });
    }
    Machine &machine = m_world.machines[m_machines[target]];
    if (event.action == Maintenance) {
        disable(machine, event.length);
    } else if (event.action == Replace) {
        machine.downUntil = farAhead;
        m_machines[target] = addInstance(machine.site, event.length);
    } else {
        extend(event.action == Mute ? machine.mutedUntil : machine.downUntil);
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
