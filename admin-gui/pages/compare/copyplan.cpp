// SPDX-FileCopyrightText: 2026 The Nesoi authors
// SPDX-License-Identifier: Apache-2.0

#include "pages/compare/copyplan.h"

#include "client/jobs/resourcetexts.h"
#include "common/files/formats/format.h"
#include "common/values/secretreferences.h"
#include "editing/resource/importplan.h"
#include "editor/text/changeset.h"

namespace nesoi
{

namespace
{

/// Returns the text of an application with the pins of the target. In one cluster, it keeps its own version of each
/// secret that both use.
QByteArray withPinsFor(const QByteArray &text, const QByteArray &target, bool isOneCluster)
{
    ConfigValue owner = parseJsonOrNull(asStd(target));
    ConfigValue pins = owner.at(secretPinsMember);
    if (!isOneCluster || pins.children.empty())
        return withPinsOf(text, target);
    for (const auto &[name, version] : secretPinsOf(parseJsonOrNull(asStd(text)))) {
        if (pins.find(name))
            pins.set(name, ConfigValue::string(version));
    }
    owner.set(std::string(secretPinsMember), pins);
    return withPinsOf(text, toByteArray(printCompact(owner)));
}

} // namespace

Plan CopyPlan::ofResources(const QList<Difference> &differences, size_t from, bool isRestore)
{
    ExportDocument document;
    QHash<ResourcePath, QByteArray> schemas;
    for (const Difference &difference : differences) {
        document.resources.emplace(difference.path, difference.texts.at(from));
        if (const auto path = ResourcePath::fromKnownRecordText(difference.path); path && !difference.schemas.isNull())
            schemas.insert(*path, difference.schemas);
    }
    Plan plan = ImportPlan::of(document, !isRestore);
    plan.schemas = schemas;
    plan.leavesSecretsOut = !isRestore;
    return plan;
}

Plan CopyPlan::ofKeys(const Difference &pair, size_t from, const ResourcePath &to, bool isOneCluster)
{
    Plan plan{.paths = {to}, .notes = {tr("Tick the keys that you want to copy. All others stay as they are.")}};
    const QByteArray text = renamedText(to, pair.texts.at(from));
    plan.decide = [=](const PlanStep &step) { step.write(withPinsFor(text, step.now().text, isOneCluster)); };
    if (!pair.schemas.isNull())
        plan.schemas.insert(to, pair.schemas);
    plan.preselect = [](ChangeSet &changes) {
        changes.setAllChosen(changes.before().isNull());
        changes.leaveOutSecrets();
    };
    return plan;
}

} // namespace nesoi
