// SPDX-FileCopyrightText: 2026 The Nesoi authors
// SPDX-License-Identifier: Apache-2.0

#include "editing/plan/planeffects.h"

#include "client/catalog/catalog.h"
#include "client/catalog/statuswatch.h"
#include "client/jobs/applicationfile.h"
#include "client/jobs/resourcetexts.h"
#include "common/api/instances/hostattributes.h"
#include "common/files/formats/configfile.h"
#include "common/files/formats/format.h"
#include "common/files/patches/instanceconfig.h"
#include "common/files/patches/patches.h"
#include "common/text/names.h"
#include "common/values/secretreferences.h"
#include "resource/application.h"
#include "resource/document.h"

#include <QMap>

#include <algorithm>
#include <map>
#include <set>
#include <utility>

namespace nesoi
{

using namespace Qt::StringLiterals;

namespace
{

constexpr qsizetype maxNamedInstances = 12;

/// What an application gives to its instances.
struct Delivered {
    /// text: one of those of the item.
    Delivered(const PlanItem &item, const QByteArray &text)
    {
        const auto stored = parseDocument(item.path, text, storedLimits); // Adds `config` if there is only a file.
        document = parseJsonOrNull(asStd(stored ? stored->text : text));
        if (ignoresPatches(document) && !keepsPatchesIgnored(text, item.before.text))
            setPatches(document, document.at("for"));
        unpatched = InstanceConfig::of(document);
    }

    [[nodiscard]] InstancePatches patchesOf(const HostRow &host) const
    {
        return findPatches(document, patchNames(host.labels, asStd(host.name)));
    }

    [[nodiscard]] std::string printPatchesOf(const HostRow &host) const
    {
        std::string text;
        for (const ConfigValue &patch : patchesOf(host))
            text += printCompact(patch) + patch.spelling;
        return text;
    }

    /// Returns nothing if the instance would refuse its patches.
    [[nodiscard]] std::optional<InstanceConfig> configOf(const HostRow &host) const
    {
        InstanceConfig config = unpatched;
        return config.applyPatches(patchesOf(host)) ? std::nullopt : std::optional(std::move(config));
    }

    ConfigValue document;
    InstanceConfig unpatched;
};

QString instanceName(const HostRow &host)
{
    return QString::fromLatin1(host.service + '/' + host.name);
}

bool changesApplication(const PlanItem &item)
{
    return item.path.kind() == ResourceKind::Application && item.state == PlanItem::State::Ready;
}

bool hasPatches(const PlanItem &item)
{
    return changesApplication(item) && !topLevelMember(item.text, "for").isNull();
}

} // namespace

QString joinFirst(const QStringList &texts, const QString &separator, qsizetype max)
{
    if (texts.size() <= max)
        return texts.join(separator);
    //: Ends a list that does not show all entries.
    return texts.first(max).join(separator) + separator
        + PlanEffects::tr("…and %Ln more", nullptr, static_cast<int>(texts.size() - max));
}

PlanEffects::PlanEffects(const PlanTarget &target, const Plan &plan, const QList<PlanItem> &items)
    : m_reaches(plan.reaches)
{
    const AttentionReport &status = StatusWatch::of(target.client).report();
    for (const PlanItem &item : items) {
        if (!changesApplication(item))
            continue;
        m_instances.insert(item.path.name().toByteArray(), {});
        for (const AttentionEntry &entry : status.entriesOf(item.path.text()))
            m_hasUnhealthy |= entry.isOneOf({StatusType::ServiceUnhealthy, StatusType::InstancesUnhealthy});
    }
    const SortedTable<HostRow> &hosts = target.catalog.hosts();
    for (qsizetype row = 0; row < hosts.size() && !m_instances.isEmpty(); ++row) {
        for (const ApplicationUse &use : hosts.at(row).uses) {
            if (!hosts.at(row).isExpired() && m_instances.contains(use.application))
                m_instances[use.application] << hosts.at(row);
        }
    }
    if (target.client.readable("/srv") != Readable::All)
        m_gap = tr("Your token does not have permission to read all hosts, so this review may miss instances.");
    else if (!target.catalog.progress().isComplete)
        m_gap = tr("The hosts are still being read, so this review may miss instances.");
}

QByteArrayList PlanEffects::labels() const
{
    std::set<QByteArray> labels;
    for (const QList<HostRow> &instances : m_instances) {
        for (const HostRow &host : instances)
            labels.insert(host.labels.begin(), host.labels.end());
    }
    return {labels.begin(), labels.end()};
}

struct PlanEffects::Instances {
    QStringList affected; ///< As the client counts them: in service, and with a version of the application.
    QStringList reconfigured; ///< Those of them that get another file, other values or other secrets.
    QStringList orphaned; ///< Like `affected`, but their application is deleted.
    QStringList idle; ///< Their configuration changes, but they are out of service or have refused every version.
};

void PlanEffects::addInstances(const PlanItem &item, Instances &found) const
{
    const QList<HostRow> instances = m_instances.value(item.path.name().toByteArray());
    if (instances.isEmpty())
        return;
    const Delivered before(item, item.before.text);
    const Delivered after(item, item.text);
    std::map<std::pair<std::string, std::string>, bool> differs; // Most instances get the same patches.
    const bool changesAll = before.unpatched != after.unpatched;
    for (const HostRow &host : instances) {
        if (m_reaches && !m_reaches(host))
            continue;
        const std::pair patches(before.printPatchesOf(host), after.printPatchesOf(host));
        if (!differs.contains(patches)
            && (changesAll || patches.first != patches.second)) // Patching a file takes long.
            differs[patches] = before.configOf(host) != after.configOf(host);
        const bool counts = !host.isOutOfService && host.useOf(item.path.name())->version != 0;
        if (counts)
            (item.text.isNull() ? found.orphaned : found.affected) << instanceName(host);
        if (differs[patches] && !counts)
            found.idle << instanceName(host);
        else if (differs[patches] && !item.text.isNull())
            found.reconfigured << instanceName(host);
    }
}

QString PlanEffects::instancesText(const QList<PlanItem> &items) const
{
    Instances found;
    bool hasApplications = false;
    for (const PlanItem &item : items) {
        if (changesApplication(item) && item.isChosen) {
            hasApplications = true;
            addInstances(item, found);
        }
    }
    for (QStringList *names : {&found.affected, &found.reconfigured, &found.orphaned, &found.idle})
        names->removeDuplicates();
    QStringList texts;
    const auto add = [&texts](const QStringList &names, const QString &text) {
        if (!names.isEmpty())
            texts << text.arg(joinFirst(names, u", "_s, maxNamedInstances));
    };
    //: %1: names of hosts.
    add(found.affected, tr("%Ln running instance(s) affected: %1", nullptr, static_cast<int>(found.affected.size())));
    if (!found.affected.isEmpty() && found.reconfigured.isEmpty())
        texts << tr("No instance in service gets a different configuration.");
    else if (found.reconfigured.size() < found.affected.size())
        //: %1: names of hosts.
        add(found.reconfigured, tr("The configuration changes only for: %1"));
    //: %1: names of hosts.
    add(found.orphaned,
        tr("%Ln running instance(s) use an application that will no longer exist: %1", nullptr,
           static_cast<int>(found.orphaned.size())));
    //: %1: names of hosts.
    add(found.idle, tr("Affected, but not in service: %1"));
    if (m_hasUnhealthy)
        texts << tr("Unhealthy instances get this change once it is stored. They cannot try it in a rollout.");
    if (hasApplications && (texts.isEmpty() || !m_gap.isEmpty()))
        texts << (m_gap.isEmpty()
                      ? tr("No registered instance is affected. Only instances that run with --srv are registered.")
                      : m_gap);
    return texts.join(u'\n');
}

QStringList PlanEffects::patchTexts(const PlanItem &item) const
{
    if (!hasPatches(item))
        return {};
    const Delivered after(item, item.text);
    QMap<QString, QStringList> hosts; // By the patches that they get.
    for (const HostRow &host : m_instances.value(item.path.name().toByteArray())) {
        QStringList patches;
        for (const ConfigValue &patch : after.patchesOf(host)) {
            QStringList keys;
            for (const ConfigValue &member : patch.children)
                keys << QString::fromStdString(member.key);
            const bool isPartial = patch.type == ConfigValue::Type::Object;
            //: In parentheses after the name of a patch: it replaces the whole configuration.
            patches << u"%1 (%2)"_s.arg(QString::fromStdString(patch.key),
                                        isPartial ? joinFirst(keys, u", "_s, 3) : tr("everything"));
        }
        if (!patches.isEmpty())
            hosts[patches.join(u" + "_s)] << instanceName(host);
    }
    QStringList texts;
    for (auto group = hosts.cbegin(); group != hosts.cend(); ++group)
        //: %1: names of hosts. %2: names of patches in the member “for”, each with the keys that it sets.
        texts << tr("Patches for %1: %2").arg(joinFirst(group.value(), u", "_s, maxNamedInstances), group.key());
    return texts;
}

QStringList PlanEffects::patchWarnings(const PlanItem &item) const
{
    Delivered after(item, item.text);
    const ConfigValue &config = patchTarget(after.unpatched.values, after.unpatched.file.format);
    if (after.document.at("for").type != ConfigValue::Type::Object)
        return {tr("“for” has no effect, because it is not an object.")};
    const QList<HostRow> instances = m_instances.value(item.path.name().toByteArray());
    QStringList warnings;
    for (const ConfigValue &patch : after.document.at("for").children) {
        const QString name = QString::fromStdString(patch.key);
        const auto getsIt = [key = toByteArray(patch.key)](const HostRow &host) {
            return host.name == key || host.labels.contains(key);
        };
        if (patch.type != ConfigValue::Type::Object || config.type != ConfigValue::Type::Object)
            //: %1: name of a host or a label.
            warnings << tr("The patch “%1” replaces the whole configuration. Only an object can change single keys of "
                           "an object.")
                            .arg(name);
        else if (patch.find("config") && !config.find("config"))
            //: Do not translate “config”.
            warnings
                << tr("The patch “%1” adds a key “config”. Write its keys without “config” around them.").arg(name);
        if (m_gap.isEmpty() && !m_hasUnhealthy && std::ranges::none_of(instances, getsIt))
            warnings << tr("No running instance has the name or the label “%1”.").arg(name);
    }
    return warnings;
}

QString PlanEffects::refusedBaseText()
{
    return tr("This change builds on a version that instances have refused. Unless it fixes the cause, it will fail "
              "too. The tab “Instances” leads back to the version that works.");
}

QStringList PlanEffects::warningsOf(const PlanItem &item) const
{
    QStringList warnings = item.warnings;
    if (item.state != PlanItem::State::Ready)
        return warnings;
    if (item.workingVersion && item.workingVersion != item.restoredVersion && !item.text.isNull())
        warnings << refusedBaseText();
    if (!item.isRollout && item.pending != PlanItem::Pending::Nothing)
        warnings << tr("This ends the rollout that is running or waiting for this application.");
    else if (item.isToSend() && item.pending != PlanItem::Pending::Nothing)
        warnings << tr("This replaces the proposal that is waiting. Its approvals no longer count.");
    if (hasPatches(item))
        warnings << patchWarnings(item);
    warnings << item.fileWarnings;
    const QByteArray &before = item.before.text;
    if (isHookKind(item.path.kind()) && hiddenSecretsOf(before).size() > hiddenSecretsOf(item.text).size())
        warnings << tr("The current secret of the web-hook will be lost. Undo cannot restore it.");
    if (item.path.kind() != ResourceKind::Host || item.text.isNull())
        return warnings;
    if (!topLevelMember(before, host_attribute::fileSupport).isNull())
        //: Do not translate “nesoi run”.
        warnings << tr("“nesoi run” writes this host, so its next heartbeat reverts the change.");
    else if (!topLevelMember(before, "ttl").isNull())
        //: Do not translate “nesoi run”.
        warnings << tr("If “nesoi run” or another program writes this host, its next heartbeat reverts the change.");
    return warnings;
}

} // namespace nesoi
