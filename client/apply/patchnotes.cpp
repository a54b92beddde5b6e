// SPDX-FileCopyrightText: 2026 The Nesoi authors
// SPDX-License-Identifier: Apache-2.0

#include "apply/patchnotes.h"

#include "base/output.h"
#include "common/files/patches/patches.h"
#include "common/text/duration.h"
#include "common/text/names.h"
#include "common/text/spelling.h"
#include "net/affectedinstances.h"
#include "net/instancelist.h"

#include <algorithm>
#include <map>
#include <set>

namespace nesoi::client
{

namespace
{

void warnOfDurationLabel(const std::string &path, const std::string &label)
{
    log("Warning: --for takes a label, not a duration. Only instances with the label " + label
        + " get this change, and it never expires. To remove it: nesoi set " + path + " --for " + label + " --reset");
}

} // namespace

PatchLabels PatchLabels::of(const std::string &path, const ConfigValue &document, const FolderApplication &files)
{
    PatchLabels labels{path};
    const ConfigValue &patches = patchesOf(document);
    for (const ConfigValue &patch : patches.children) {
        if (!isName(patch.key)) // No instance can get it, and no file can have its name.
            continue;
        labels.all.push_back(patch.key);
        if (!files.patchFiles.contains(patch.key))
            labels.withoutFile.push_back(patch.key);
    }
    return labels;
}

void notePatchesWithoutFile(const PatchLabels &patches, bool isPruned, bool needsRollout)
{
    const std::vector<std::string> &labels = patches.withoutFile;
    if (labels.empty())
        return;
    const bool isOne = labels.size() == 1;
    log("Note: " + patches.path + (isOne ? " keeps its patch for " : " keeps its patches for ")
        + listOf(labels, labels.size())
        + (isOne ? ", which has no file. To remove it, " : ", which have no files. To remove them, ")
        + (isPruned ? "" : "apply with --prune, or ") + "run: nesoi set " + patches.path + " --for "
        + (isOne ? labels.front() : "LABEL") + " --reset" + (needsRollout ? " --rollout" : ""));
}

void noteDoubtfulLabels(Nodes &nodes, const PatchLabels &patches, const std::vector<std::string> &labels)
{
    if (labels.empty())
        return;
    const InstanceList list(nodes, patches.path);
    std::set<std::string> ofInstances;
    for (const ConfigValue &instance : list.instances()) {
        const PatchCombination names = patchNamesOf(instance);
        ofInstances.insert(names.begin(), names.end());
    }
    std::map<std::string, std::set<std::string>> spellings; // By the name in lower case
    for (const std::string &name : ofInstances)
        spellings[toLowerCase(name)].insert(name);
    for (const std::string &name : patches.all)
        spellings[toLowerCase(name)].insert(name);

    std::vector<std::string> unused;
    for (const std::string &label : labels) {
        std::set<std::string> &others = spellings[toLowerCase(label)];
        others.erase(label); // This also keeps a pair of patches from getting two notes.
        if (!others.empty())
            log("Note: the label " + label + " in " + patches.path + " differs only in case from "
                + listOf({others.begin(), others.end()}) + ". An instance gets a patch only if the case matches.");
        if (ofInstances.contains(label))
            continue;
        unused.push_back(label);
        if (parseDuration(label) && !std::ranges::contains(patches.all, label))
            warnOfDurationLabel(patches.path, label);
    }
    // The token of a CI job may read only some services. If it sees no instance at all, a note would say nothing.
    if (!unused.empty() && (list.doubt.empty() || !ofInstances.empty()))
        log("Note: no registered instance of " + patches.path
            + (unused.size() == 1 ? " has the label or host name " : " has one of the labels or host names ")
            + listOf(unused) + (list.doubt.empty() ? ". " : ", but the list of instances may be incomplete. ")
            + onlySrvNote);
}

} // namespace nesoi::client
