// SPDX-FileCopyrightText: 2026 The Nesoi authors
// SPDX-License-Identifier: Apache-2.0

#include "common/files/patches/patchcheck.h"

#include "common/files/editing/excerpts.h"
#include "common/files/editing/secretvalues.h"
#include "common/files/formats/folder.h"
#include "common/files/patches/instanceconfig.h"
#include "common/files/patches/patches.h"
#include "common/text/encoding.h"

namespace nesoi
{

namespace
{

std::optional<PatchRefusal> tryPatch(const ConfigFile &file, const ConfigValue &patch, const SecretPins &pins)
{
    InstanceConfig patched = InstanceConfig::ofFile(file);
    if (const auto cause = patched.applyPatches({patch}))
        return PatchRefusal{PatchRefusal::Cause::Misfit, *cause, patch.key};
    // Without a spelling, a reference gets the quotes that its secret needs.
    SecretNames keys = patch.spelling.empty() ? SecretNames() : referenceKeysIn(patch);
    std::erase_if(keys, [&pins](const std::string &key) { return !pins.contains(secretOfKey(key)); });
    const std::string_view cause = keys.empty() ? "" : whyReferencesAreUnusable(patched.file, keys);
    if (cause.empty())
        return std::nullopt;
    return PatchRefusal{PatchRefusal::Cause::Reference,
                        "A secret cannot be written into the patch for " + abbreviate(patch.key) + ". "
                            + std::string(cause),
                        patch.key};
}

} // namespace

std::optional<PatchRefusal> findUnfitPatch(const ConfigFile &file, std::span<const ConfigValue> patches,
                                           const SecretPins &pins)
{
    std::optional<PatchRefusal> refusal;
    forEachExcerpt(file, patches, [&](const ConfigValue &patch, const ConfigFile &excerpt) {
        if (!refusal && tryPatch(excerpt, patch, pins))
            refusal = tryPatch(file, patch, pins);
    });
    return refusal;
}

std::optional<PatchRefusal> findUnfitFolderPatch(ConfigValue entries, std::span<const ConfigValue> patches)
{
    constexpr std::size_t effortPerFile = 100;
    std::size_t effort = 0;
    for (ConfigValue &entry : entries.children) { // Only the paths matter, and each patch needs a copy.
        entry = {.type = ConfigValue::Type::String, .key = entry.key};
        effort += patches.size() * (effortPerFile + entry.key.size());
    }
    if (effort > maxPatchedBytes)
        return PatchRefusal{PatchRefusal::Cause::TooMany,
                            "The folder has too many patches for its number of files: move the files that differ into "
                            "an application of their own."};
    for (const ConfigValue &patch : patches) {
        ConfigValue patched = entries;
        applyMergePatch(patched, patch);
        if (const auto files = filesOfFolder(patched); !files)
            return PatchRefusal{
                PatchRefusal::Cause::Misfit,
                "The patch for " + abbreviate(patch.key) + " cannot be applied. " + files.error().detail, patch.key};
    }
    return std::nullopt;
}

} // namespace nesoi
