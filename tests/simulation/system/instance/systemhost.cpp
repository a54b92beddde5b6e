// SPDX-FileCopyrightText: 2026 The Nesoi authors
// SPDX-License-Identifier: Apache-2.0

#include "system/instance/systemhost.h"

#include "common/api/instances/hostattributes.h"
#include "resource/canonicaljson.h"
#include "store/floors.h"

#include <algorithm>
#include <utility>

namespace nesoi::simulation
{

namespace
{

ConfigValue enumValue(const auto &names, auto value)
{
    return ConfigValue::string(std::string(names.at(size_t(value))));
}

ConfigValue objectWithVersion(const std::string &version, const char *key, ConfigValue value)
{
    ConfigValue object{ConfigValue::Type::Object};
    object.set("version", ConfigValue::string(version));
    object.set(key, std::move(value));
    return object;
}

/// Sets the value of an application in an attribute of a document.
void setEntry(ConfigValue &document, const char *attribute, Script::Application application, ConfigValue value)
{
    ConfigValue entries = document.at(attribute);
    entries.type = ConfigValue::Type::Object;
    entries.set(SystemWorld::pathOf(application).text().toStdString(), std::move(value));
    document.set(attribute, std::move(entries));
}

void setRefusal(ConfigValue &document, Script::Application application, const RefusedVersion &refusal)
{
    setEntry(document, host_attribute::refused, application,
             objectWithVersion(refusal.version, "cause", ConfigValue::string(refusal.cause.name())));
}

} // namespace

SystemHost::SystemHost(const SystemWorld &world, Registry &registry, Machine &machine)
    : m_world(world)
    , m_registry(registry)
    , m_machine(machine)
    , m_rule(std::chrono::microseconds(world.script.ttl / 3))
{
}

void SystemHost::setNotes(Notes notes)
{
    for (const size_t number : Script::applications)
        m_owesRolloutReport
            |= notes.applications[number].refusesRollout && !m_notes.applications[number].refusesRollout;
    logRefusals(notes);
    m_notes = std::move(notes);
    m_document.reset();
}

void SystemHost::logRefusals(const Notes &notes) const
{
    for (const Script::Application application : Script::applications) {
        const std::optional<RefusedVersion> &refusal = notes.applications[application].refusal;
        if (refusal == m_notes.applications[application].refusal)
            continue;
        m_world.log(m_machine, [&] {
            const QByteArray path = SystemWorld::pathOf(application).text();
            return refusal ? "refuses a version of " + path + ": " + toByteArray(refusal->detail)
                           : "refuses no version of " + path;
        });
    }
}

void SystemHost::noteStop(Script::Application application, const std::string &rollout)
{
    m_rolloutsAtStop[application] = rollout;
    m_owesRolloutReport |= !rollout.empty();
}

void SystemHost::setAction(std::optional<client::LastAction> action)
{
    if (!action || !action->wouldHide(m_action))
        m_action = std::move(action);
}

void SystemHost::enter(InstanceState state)
{
    m_rule.enter(state, "Simulated", m_world.steadyNow());
}

void SystemHost::checked(bool isHealthy)
{
    if (isHealthy)
        m_rule.checkPassed(m_world.steadyNow());
    else
        m_rule.checkFailed("Simulated", m_world.steadyNow());
    m_mayBeRegistered |= isHealthy;
    m_isLeftToExpire &= !isHealthy;
    RegistryNode *node = m_registry.nodeFor(m_machine);
    if (!isHealthy || !node)
        return m_machine.heardSince.reset();
    if (!m_document)
        m_document = hostDocument();
    node->write({.document = *m_document});
    m_expiresAt = m_world.now() + m_world.script.ttl;
    m_machine.heardSince = m_machine.heardSince.value_or(m_world.now());
}

void SystemHost::remove()
{
    if (RegistryNode *node = m_registry.nodeFor(m_machine); node && m_mayBeRegistered)
        node->remove(m_machine.host);
    m_mayBeRegistered = m_isLeftToExpire = false;
    m_machine.heardSince.reset();
}

std::optional<VirtualTime> SystemHost::letExpire()
{
    const std::optional<client::ReportRule::Report> report = m_rule.report();
    if (!m_mayBeRegistered || !m_hasFloor || !report || report->state != InstanceState::Unhealthy)
        return std::nullopt;
    m_isLeftToExpire = true;
    return std::max<VirtualTime>(m_expiresAt - m_world.now(), 0);
}

/// Returns what the host and its health report have in common.
ConfigValue SystemHost::attributes() const
{
    ConfigValue object{ConfigValue::Type::Object};
    object.set(host_attribute::rolloutSupport, jsonNumber(1));
    object.set("labels",
               {ConfigValue::Type::Array, {}, {ConfigValue::string("site-" + std::to_string(m_machine.site))}});
    if (m_notes.doubt)
        object.set(host_attribute::doubt, enumValue(doubtStateNames, *m_notes.doubt));
    if (!m_notes.awaitsHostsSince.empty())
        object.set(host_attribute::hostsTurn, ConfigValue::string(m_notes.awaitsHostsSince));
    if (m_notes.restartLimit)
        object.set(host_attribute::startTimeout, jsonNumber(m_notes.restartLimit->count()));
    for (const Script::Application application : Script::applications) {
        const Notes::Application &notes = m_notes.applications[application];
        if (!notes.used.empty())
            setEntry(object, host_attribute::used, application, ConfigValue::string(notes.used));
        if (notes.refusal)
            setRefusal(object, application, *notes.refusal);
        if (notes.late)
            setEntry(object, host_attribute::late, application, enumValue(lateStateNames, *notes.late));
        if (notes.turn)
            setEntry(object, host_attribute::turn, application, notes.turn->toJson());
    }
    return object;
}

Document SystemHost::hostDocument() const
{
    ConfigValue object = attributes();
    object.set("name", ConfigValue::string(std::string(asStd(m_machine.host.name()))));
    object.set("endpoints", {ConfigValue::Type::Object});
    object.set("ttl", jsonNumber(m_world.script.ttl / second));
    object.set("reap", jsonNumber(3600));
    for (const char *name : {host_attribute::turnSupport, host_attribute::siteSupport, host_attribute::budgetSupport})
        object.set(name, jsonNumber(1));
    if (m_machine.isMaster && !m_world.has(Mutant::HideMaster))
        object.set("master", jsonBoolean(true));
    if (m_notes.isTrial)
        object.set(host_attribute::trial, ConfigValue::string(std::to_string(m_startedAt)));
    return *parseDocument(m_machine.host, toByteArray(printCompact(object)), {}, {});
}

void SystemHost::sendReports()
{
    RegistryNode *node = m_registry.nodeFor(m_machine);
    if (!node || m_world.script.isJob() || (m_world.has(Mutant::HideDeploy) && !m_rule.isInterrupted()))
        return;
    if (m_owesRolloutReport)
        sendRolloutReport(*node);
    if (const std::optional<client::ReportRule::Report> report = m_rule.report())
        return sendHealth(*node, *report);
    if (m_sent && m_sent->state == InstanceState::Unhealthy)
        node->remove(m_machine.host.part(ResourceKind::Health));
    m_sent.reset();
}

void SystemHost::sendHealth(RegistryNode &node, const client::ReportRule::Report &report)
{
    const Health health{report.state, m_rule.isInterrupted(), m_action, m_notes};
    const bool isFailure = report.state == InstanceState::Unhealthy;
    const auto isSameTrial = [](const Notes::Application &a, const Notes::Application &b) {
        return a.used == b.used && a.late == b.late && a.refusal == b.refusal;
    };
    const bool isUrgent = !m_sent || m_sent->state != report.state || m_sent->notes.doubt != m_notes.doubt
        || !std::ranges::equal(m_sent->notes.applications, m_notes.applications, isSameTrial);
    const VirtualTime pause = health == m_sent ? 100 * second : isFailure ? m_failurePause : 2 * second;
    if (m_world.steadyNow() < report.dueAt || (!isUrgent && m_world.now() < m_sentAt + pause))
        return;
    ConfigValue object = attributes();
    object.set(isFailure ? "detail" : "reason", ConfigValue::string(report.reason));
    object.set("duration_ms", jsonNumber(1 + (m_world.steadyNow() - report.since) / std::chrono::milliseconds(1)));
    if (!isFailure)
        object.set(host_attribute::state, enumValue(instanceStateNames, report.state));
    if (report.state == InstanceState::Crashed)
        object.set("uptime_ms", jsonNumber(1 + (m_world.now() - m_startedAt) / millisecond));
    if (report.isUnplanned)
        object.set(host_attribute::unplanned, jsonBoolean(true));
    if (health.isInterrupted)
        object.set(host_attribute::interrupted, jsonBoolean(true));
    if (m_action && !m_world.has(Mutant::HideAction))
        object.set(host_attribute::action, m_action->toJson());
    node.put(m_machine.host.part(ResourceKind::Health), toByteArray(printCompact(object)));
    m_hasFloor = floorOf(node.store(), m_machine.host.collection()) > 0;
    m_failurePause = std::min<VirtualTime>(isUrgent ? second : 2 * m_failurePause, m_world.script.ttl);
    m_sent = health;
    m_sentAt = m_world.now();
}

void SystemHost::sendRolloutReport(RegistryNode &node)
{
    m_owesRolloutReport = false;
    ConfigValue object{ConfigValue::Type::Object};
    for (const Script::Application application : Script::applications) {
        if (const Notes::Application &notes = m_notes.applications[application]; notes.refusesRollout)
            setRefusal(object, application, *notes.refusal);
        if (const std::string &rollout = m_rolloutsAtStop[application]; !rollout.empty())
            setEntry(object, host_attribute::stopped, application, ConfigValue::string(rollout));
    }
    if (!object.children.empty())
        node.put(m_machine.host.part(ResourceKind::Report), toByteArray(printCompact(object)));
}

} // namespace nesoi::simulation
