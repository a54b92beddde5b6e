// SPDX-FileCopyrightText: 2026 The Nesoi authors
// SPDX-License-Identifier: Apache-2.0

#include "rest/writes/patchrules.h"

#include "common/files/patches/instanceconfig.h"
#include "common/files/patches/patches.h"
#include "common/files/patches/writtenvalues.h"
#include "common/values/memberindex.h"
#include "gossip/gossipservice.h"
#include "gossip/level.h"
#include "instances/countingservices.h"
#include "instances/oldclients.h"
#include "resource/application.h"
#include "resource/folderchecks.h"
#include "resource/somenames.h"
#include "rest/writes/pinning.h"

#include <algorithm>
#include <memory>

namespace nesoi
{

namespace
{

/// Returns the live instances that have one of these patches, and are too old. It is empty if there are none.
QByteArray oldInstancesWith(const NodeContext &node, const ResourcePath &application, const PatchNames &names,
                            bool (*isTooOld)(const Record &host))
{
    if (names.empty())
        return {};
    const auto isPatch = [&names](const std::string &name) { return names.contains(name); };
    const CountingServices counting(node.store, application, CountingServices::Purpose::Rollouts);
    SomeNames<10> found;
    const IsHostAlive isAlive = std::bind_front(&Liveness::isAlive, &node.liveness);
    for (const Instance &instance : instancesOf(node.store, isAlive, application, {.filter = isTooOld})) {
        if (instance.runs() && !instance.isOutOfService && counting.includesHost(instance.path)
            && std::ranges::any_of(patchNamesOfOldInstance(*instance.host, application), isPatch))
            found.add(instance.path.text());
    }
    return found.toText();
}

std::optional<Problem> tryPatches(QByteArrayView text, QByteArrayView base, std::vector<ConfigValue> patches,
                                  const PatchNames &changed)
{
    const InstanceConfig config = InstanceConfig::of(parseJsonOrNull(asStd(text)));
    const ConfigFile &file = config.file;
    if (patches.size() * file.text.size() > maxPatchedBytes)
        return Problem{413, "body-too-large", tooManyPatches};
    const ConfigFile before = storedFile(base).value_or(EffectiveFile()).file;
    if (before.format == file.format && before.encoding == file.encoding && before.text == file.text)
        std::erase_if(patches, [&changed](const ConfigValue &patch) { return !changed.contains(patch.key); });
    const std::optional<PatchRefusal> refusal = findUnfitPatch(file, patches, config.pins);
    return refusal ? std::optional(problemOf(*refusal)) : std::nullopt;
}

/// The patches that a write adds or changes. An old program that has come later must not block other changes.
struct WrittenPatches {
    PatchNames all;
    PatchNames spelled;
    PatchNames wrongWithoutSpelling; ///< Not those that only get their spelling: old instances keep what they have.

    WrittenPatches(const FilePatches &before, const FilePatches &after)
    {
        const PatchNames changed = changedPatches(before.patches, after.patches);
        const MemberIndex stored(before.patches);
        for (const ConfigValue &patch : after.patches.children) {
            if (!changed.contains(patch.key))
                continue;
            all.insert(patch.key);
            if (!patch.spelling.empty())
                spelled.insert(patch.key);
            if (!haveSameValues(stored.at(patch.key), patch) && dependsOnSpelling(after.format, patch))
                wrongWithoutSpelling.insert(patch.key);
        }
    }
};

/// Compat(0.4.0): Its `nesoi run` ignores the spelling.
std::optional<ApiWarning> warnOfOldSpelling(const NodeContext &node, const ResourcePath &path,
                                            const WrittenPatches &written)
{
    const QByteArray hosts = oldInstancesWith(node, path, written.spelled, ignoresSpelling);
    if (hosts.isEmpty())
        return std::nullopt;
    ApiWarning warning = warningOf("old-spelling",
                                   "Instances are too old for the spelling of their patches, so they get the values "
                                   "with other quotes: upgrade nesoi on "
                                       + hosts + '.');
    warning.isAdvisory = true; // Their release accepts these patches with --strict.
    return warning;
}

struct PatchRules {
    const NodeContext &node;
    bool isRestore; ///< What a cluster has once stored is not tried again.
    bool allowsOldInstances;

    /// Compat(0.4.0): Its `nesoi run` ignores the spelling, and that of 0.3.0 patches only JSON.
    [[nodiscard]] std::optional<Problem> checkInstances(const ResourcePath &path, const WrittenPatches &written) const
    {
        const auto refuse = [&path](const char *what, const QByteArray &hosts) {
            return Problem{409, "old-instances",
                           "Instances of " + path.text() + " would ignore " + what + ": upgrade nesoi on " + hosts
                               + ", or stop them."};
        };
        if (const auto hosts = oldInstancesWith(node, path, written.all, patchesOnlyJson); !hosts.isEmpty())
            return refuse("their patches, because the file is not JSON", hosts);
        if (const auto hosts = oldInstancesWith(node, path, written.wrongWithoutSpelling, ignoresSpelling);
            !hosts.isEmpty())
            return refuse("the spelling of their patches, and get wrong values", hosts);
        return std::nullopt;
    }

    /// warnings: gets those about the patches, unless it is null.
    [[nodiscard]] std::optional<Problem> check(const Document &application, const RecordPointer &base,
                                               ApiWarnings *warnings = nullptr) const
    {
        FilePatches after = filePatchesIn(application.text);
        if (after.patches.children.empty())
            return std::nullopt;
        const QByteArrayView baseText = base ? base->body() : QByteArrayView();
        const WrittenPatches written(filePatchesIn(baseText), after);
        auto problem = written.all.empty() ? std::nullopt : checkSiteLevel(node, "A patch for a file that is not JSON");
        if (!problem && !allowsOldInstances)
            problem = checkInstances(application.path, written);
        if (!problem && !isRestore)
            problem = tryPatches(application.text, baseText, std::move(after.patches.children), written.all);
        if (auto warning = warnings && !problem ? warnOfOldSpelling(node, application.path, written) : std::nullopt)
            warnings->insert(warnings->begin(), *std::move(warning));
        return problem;
    }
};

} // namespace

std::optional<Problem> checkPatches(PendingWrite &write)
{
    WriteRequest &request = write.request;
    if (!write.stores(ResourceKind::Application)
        || (!request.derivation && !request.document.text.contains(patchedFlag)))
        return std::nullopt;
    const PatchRules rules{write.node, write.way == PendingWrite::Way::Restore,
                           write.isForced || ignoresOldInstances(write)};
    if (const auto unchecked = request.derivation) { // Another write may change the file or the patches first.
        const auto derive = [rules, unchecked](const RecordPointer &latest) -> Result<Document, Problem> {
            auto document = unchecked->derive(latest);
            if (auto problem = document ? rules.check(*document, latest) : std::nullopt)
                return *std::move(problem);
            return document;
        };
        request.derivation
            = std::make_shared<WriteRequest::Derivation>(WriteRequest::Derivation{unchecked->base, derive});
    }
    return rules.check(request.document, write.node.store.find(write.path()), &request.warnings);
}

std::optional<ApiWarning> warnOfIgnoredSpelling(const NodeContext &node, const Document &document)
{
    if (document.path.kind() != ResourceKind::Application || !document.text.contains(spellingMember))
        return std::nullopt;
    const RecordPointer base = node.store.find(document.path);
    const WrittenPatches written(filePatchesIn(base ? base->body() : QByteArrayView()), filePatchesIn(document.text));
    return warnOfOldSpelling(node, document.path, written);
}

std::optional<Problem> checkSiteLevel(const NodeContext &node, QByteArrayView feature)
{
    return checkLevel(node.gossip.view()->members, siteLevel, feature);
}

} // namespace nesoi
