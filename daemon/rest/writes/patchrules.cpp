// SPDX-FileCopyrightText: 2026 The Nesoi authors
// SPDX-License-Identifier: Apache-2.0

#include "rest/writes/patchrules.h"

#include "config/instances/instanceconfig.h"
#include "config/instances/patches.h"
#include "gossip/gossipservice.h"
#include "gossip/level.h"
#include "resource/application.h"
#include "resource/somenames.h"
#include "rest/writes/pinning.h"
#include "rollout/instances/oldclients.h"

#include <algorithm>
#include <memory>

namespace nesoi
{

namespace
{

/// Compat(0.3.0): Its `nesoi run` patches only JSON.
std::optional<Problem> checkInstancesOfPatches(const NodeContext &node, const ResourcePath &application,
                                               const PatchNames &names)
{
    const auto isPatch = [&names](const std::string &name) { return names.contains(name); };
    SomeNames<10> found;
    const IsHostAlive isAlive = std::bind_front(&Liveness::isAlive, &node.liveness);
    for (const Instance &instance : instancesOf(node.store, isAlive, application, {.filter = patchesOnlyJson})) {
        if (instance.runs() && std::ranges::any_of(patchNamesOfOldInstance(*instance.host, application), isPatch))
            found.add(instance.path.text());
    }
    if (found.isEmpty())
        return std::nullopt;
    return Problem{409, "old-instances",
                   "Instances of " + application.text()
                       + " would ignore their patches, because the file is not JSON: upgrade nesoi on " + found.toText()
                       + ", or stop them."};
}

/// Tries each patch alone, because a node does not know which labels an instance will have.
std::optional<Problem> tryPatches(QByteArrayView text, QByteArrayView base, const PatchNames &changed)
{
    constexpr size_t maxPatchedBytes = 16 << 20; // They take a few seconds.
    const ConfigValue document = parseJsonOrNull(asStd(text));
    const InstanceConfig config = InstanceConfig::of(document);
    const std::vector<ConfigValue> &patches = patchesOf(document).children;
    if (patches.size() * config.file.text.size() > maxPatchedBytes)
        return Problem{413, "body-too-large",
                       "The size of the file times the number of its patches may be at most 16 MiB: move the values "
                       "that differ into an application of their own."};
    const ConfigFile before = storedFile(base).value_or(EffectiveFile()).file;
    const bool keepsFile = before.format == config.file.format && before.encoding == config.file.encoding
        && before.text == config.file.text;
    for (const ConfigValue &patch : patches) {
        if (keepsFile && !changed.contains(patch.key))
            continue;
        if (const auto cause = InstanceConfig(config).applyPatches({&patch}))
            return Problem{400, "bad-patch", toByteArray(*cause), "/for" + pointerStep(toByteArray(patch.key))};
    }
    return std::nullopt;
}

struct PatchRules {
    const NodeContext &node;
    bool isRestore; ///< What a cluster has once stored is not tried again.
    bool allowsOldInstances;

    [[nodiscard]] std::optional<Problem> check(const Document &application, const RecordPointer &base) const
    {
        const ConfigValue patches = filePatchesIn(application.text);
        if (patches.children.empty())
            return std::nullopt;
        const QByteArrayView baseText = base ? base->body() : QByteArrayView();
        const PatchNames changed = changedPatches(filePatchesIn(baseText), patches);
        PatchNames written; // An old program that has come later must not block other changes.
        for (const ConfigValue &patch : patches.children) {
            if (changed.contains(patch.key))
                written.insert(patch.key);
        }
        auto problem = written.empty() ? std::nullopt : checkSiteLevel(node, "A patch for a file that is not JSON");
        if (!problem && !written.empty() && !allowsOldInstances)
            problem = checkInstancesOfPatches(node, application.path, written);
        return problem || isRestore ? problem : tryPatches(application.text, baseText, written);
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
    return rules.check(request.document, write.node.store.find(write.path()));
}

std::optional<Problem> checkSiteLevel(const NodeContext &node, QByteArrayView feature)
{
    return checkLevel(node.gossip.view()->members, siteLevel, feature);
}

} // namespace nesoi
