// SPDX-FileCopyrightText: 2026 The Nesoi authors
// SPDX-License-Identifier: Apache-2.0

#include "common/review/patchdifferences.h"

#include "common/files/editing/excerpts.h"
#include "common/files/patches/instanceconfig.h"
#include "common/files/patches/patches.h"
#include "common/files/patches/writtenvalues.h"
#include "common/text/names.h"
#include "common/text/printable.h"

#include <algorithm>
#include <iterator>
#include <map>
#include <set>
#include <utility>

namespace nesoi
{

namespace
{

struct DifferingKeys {
    std::set<std::string> keys;

    DifferingKeys() = default;
    explicit DifferingKeys(const std::vector<ConfigDifference> &differences)
    {
        for (const ConfigDifference &difference : differences)
            keys.insert(difference.key);
    }

    /// Returns whether one of them is this key, or lies above or below it.
    [[nodiscard]] bool overlap(const std::string &key) const
    {
        const auto hasBelow = [this](const std::string &prefix) {
            const auto next = keys.lower_bound(prefix);
            return next != keys.end() && next->starts_with(prefix);
        };
        for (std::size_t end = 0; end != std::string::npos; end = key.find_first_of(".[", end + 1)) {
            if (keys.contains(key.substr(0, end)))
                return true;
        }
        return key.empty() ? !keys.empty() : keys.contains(key) || hasBelow(key + '.') || hasBelow(key + '[');
    }
};

/// Returns phrases for what changes in the way that a value is written. plain: as it would be without a spelling.
std::vector<std::string> describeRespelling(const WrittenValue &before, const WrittenValue &plain,
                                            const WrittenValue &after, bool showsSecrets)
{
    const auto show = [showsSecrets](const std::string &text) {
        return text.empty() ? "nothing" : shownPart(showsSecrets ? text : maskSecretsInText(text));
    };
    const auto hasQuotes = [](const std::string &text) { return text.starts_with('"') || text.starts_with('\''); };
    std::vector<std::string> phrases;
    const std::string &oldKey = before.key.empty() ? plain.key : before.key;
    if (!oldKey.empty() && !after.key.empty() && oldKey != after.key)
        phrases.push_back("has the key " + show(after.key) + " instead of " + show(oldKey));
    if (before.text == after.text && !before.spelling.empty()) {
        if (before.spelling != after.spelling)
            phrases.push_back("is written as " + show(after.spelling) + " instead of " + show(before.spelling));
    } else if ((after.spelling != plain.spelling && after.spelling != "null" && after.spelling != before.spelling)
               || (!before.spelling.empty() && hasQuotes(before.spelling) != hasQuotes(after.spelling))) {
        phrases.push_back("is written as " + show(after.spelling)); // The new value has a line of its own.
    }
    if (before.usedTooEarly != after.usedTooEarly) {
        const std::set<std::string> &names = after.usedTooEarly.empty() ? before.usedTooEarly : after.usedTooEarly;
        phrases.push_back((after.usedTooEarly.empty() ? "no longer uses " : "uses ")
                          + show(listOf({names.begin(), names.end()})) + " before the definition");
    }
    return phrases;
}

/// Describes what the instances with each patch, and with each live combination, get. The documents must outlive it.
class PatchDifferences
{
public:
    PatchDifferences(const ConfigValue &before, const ConfigValue &after, const DifferenceOptions &options,
                     const Secrets &secrets)
        : m_before{InstanceConfig::of(before.find("config") != nullptr ? before : after), patchesOf(before)}
        , m_after{InstanceConfig::of(after), patchesOf(after)}
        , m_application(after.at("name").text)
        , m_options(options)
        , m_secrets(secrets)
    {
    }

    bool append(DifferenceLines &lines)
    {
        constexpr std::size_t maxComparedBytes = 64U << 20U;
        if (m_before.isFolder() != m_after.isFolder())
            return false;
        const PatchNames changed = changedPatches(m_before.patches, m_after.patches);
        const bool changesConfig = !haveSameValues(m_before.config.values, m_after.config.values);
        PatchNames names = changesConfig ? changedPatches({}, m_after.patches) : PatchNames();
        names.insert(changed.begin(), changed.end());
        const bool canCombine = !changed.empty()
            && std::max({m_before.patches.children.size(), m_after.patches.children.size(), changed.size()}) > 1;
        const LivePatches live = canCombine && m_options.readLivePatches ? m_options.readLivePatches() : LivePatches();
        m_mayMissCombinations = canCombine && (!m_options.readLivePatches || !live.doubt.empty());
        const auto combinations = changedCombinations(m_before.patches, m_after.patches, live.instances);
        const std::size_t count = names.size() + combinations.size();
        if (count * (m_before.config.file.text.size() + m_after.config.file.text.size() + count) > maxComparedBytes)
            return false;
        makeExcerpts();
        m_common = compare(m_before.config.values, m_after.config.values);
        std::vector<PatchCombination> groups;
        groups.reserve(count);
        for (const std::string &name : names)
            groups.push_back({name});
        for (const PatchCombination &combination : combinations) {
            groups.push_back(combination);
            const DifferingKeys reached(compare(m_before.values(combination), m_after.values(combination)));
            for (const std::string &name : combination)
                m_reachedTogether[name].keys.insert(reached.keys.begin(), reached.keys.end());
        }
        appendGroups(lines, groups, changed);
        if (!live.doubt.empty())
            lines.emplace_back(
                "Warning: instances with several patches may get other changes, but not all hosts can be read. "
                + printable(live.doubt));
        return true;
    }

private:
    void appendGroups(DifferenceLines &lines, const std::vector<PatchCombination> &groups,
                      const PatchNames &changed) const
    {
        std::map<std::pair<std::string, bool>, std::vector<std::string>> namesOfLine;
        std::vector<std::pair<DifferenceLine, bool>> order;
        for (const PatchCombination &group : groups) {
            const bool isChanged = group.size() > 1 || changed.contains(group.front());
            std::string title;
            for (const std::string &name : group)
                title += (title.empty() ? "" : " + ") + shownPart(name);
            for (DifferenceLine &line : describe(group, isChanged)) {
                const auto [entry, isNew] = namesOfLine.try_emplace({line.text, isChanged});
                entry->second.push_back(title);
                if (isNew)
                    order.emplace_back(std::move(line), isChanged);
            }
        }
        for (auto &[line, isChanged] : order) {
            const std::vector<std::string> &all = namesOfLine[{line.text, isChanged}];
            // An approver must see each changed patch.
            line.prepend("for " + (isChanged ? listOf(all, all.size()) : listOf(all)));
            lines.push_back(std::move(line));
        }
    }

    struct Side {
        InstanceConfig config;
        ConfigValue patches;
        InstanceConfig excerpt{}; ///< For the patches of both sides, if one of them has a spelling

        [[nodiscard]] bool isFolder() const { return config.file.format == ConfigFormat::Folder; }

        [[nodiscard]] WrittenValues writtenValues(const PatchCombination &names, bool usesSpelling = true) const
        {
            InstancePatches own;
            for (const std::string &name : names) {
                if (const ConfigValue *patch = patches.find(name))
                    own.emplace_back(*patch).spelling = usesSpelling ? patch->spelling : "";
            }
            for (const InstanceConfig *source : {&excerpt, &config}) {
                if (InstanceConfig result = *source; !result.applyPatches(own))
                    return writtenValuesOf(result.file);
            }
            return {};
        }

        [[nodiscard]] ConfigValue values(const PatchCombination &names) const
        {
            ConfigValue result = config.values;
            for (const std::string &name : names) {
                if (const ConfigValue *patch = patches.find(name))
                    patchValues(result, *patch, config.file.format);
            }
            return result;
        }
    };

    /// Returns the objects of a patch without their values, so that a comparison names each value of a new patch.
    static ConfigValue outlineOf(ConfigValue patch)
    {
        std::erase_if(patch.children, [](const ConfigValue &child) { return child.type != ConfigValue::Type::Object; });
        for (ConfigValue &child : patch.children)
            child = outlineOf(std::move(child));
        return patch;
    }

    /// For a folder, each difference has only the path of a file.
    [[nodiscard]] std::vector<ConfigDifference> compare(ConfigValue before, ConfigValue after) const
    {
        if (m_after.isFolder()) {
            std::vector<ConfigDifference> paths;
            std::ranges::transform(findChangedFiles(before, after), std::back_inserter(paths),
                                   [](const ChangedFile &file) { return ConfigDifference{file.path}; });
            return paths;
        }
        Secrets secrets = m_secrets;
        secrets.findInConfig(before, m_options.schemas, m_application);
        secrets.findInConfig(after, m_options.schemas, m_application);
        const bool isWhole = secrets.contains(before) || secrets.contains(after);
        return findDifferences(isWhole ? &before : &patchTarget(before, m_before.config.file.format),
                               isWhole ? &after : &patchTarget(after, m_after.config.file.format),
                               m_options.showsSecrets ? nullptr : &secrets);
    }

    [[nodiscard]] DifferingKeys writtenKeys(const PatchCombination &group) const
    {
        DifferingKeys written;
        for (const std::string &name : group) {
            const ConfigValue *before = m_before.patches.find(name);
            const ConfigValue *after = m_after.patches.find(name);
            written.keys.merge(DifferingKeys(compare(before != nullptr ? *before : outlineOf(m_after.patches.at(name)),
                                                     after != nullptr ? *after : outlineOf(m_before.patches.at(name))))
                                   .keys);
        }
        return written;
    }

    [[nodiscard]] bool mayChangeInCombination(const std::string &name, const std::string &key) const
    {
        const auto reached = m_reachedTogether.find(name);
        return m_mayMissCombinations || (reached != m_reachedTogether.end() && reached->second.overlap(key));
    }

    void makeExcerpts()
    {
        std::vector<ConfigValue> all = m_before.patches.children;
        all.insert(all.end(), m_after.patches.children.begin(), m_after.patches.children.end());
        if (std::ranges::all_of(all, [](const ConfigValue &patch) { return patch.spelling.empty(); }))
            return;
        for (Side *side : {&m_before, &m_after})
            side->excerpt = InstanceConfig::ofFile(excerptFor(side->config.file, all).value_or(side->config.file));
    }

    /// Returns the values that the instances get afterwards, with their masks.
    [[nodiscard]] WrittenValues shownValues(const PatchCombination &group) const
    {
        ConfigValue values = m_after.values(group);
        Secrets secrets = m_secrets;
        secrets.findInConfig(values, m_options.schemas, m_application);
        ConfigValue shown = m_options.showsSecrets ? values : secrets.masked(values);
        return writtenValuesOf(patchTarget(shown, m_after.config.file.format));
    }

    /// Describes what a spelling changes besides the values, and adds these keys to those that are reached.
    void appendRespellings(DifferenceLines &lines, const PatchCombination &group, DifferingKeys &reached) const
    {
        const auto isSpelled = [this](const std::string &name) {
            return !m_before.patches.at(name).spelling.empty() || !m_after.patches.at(name).spelling.empty();
        };
        if (std::ranges::none_of(group, isSpelled))
            return;
        WrittenValues before = m_before.writtenValues(group);
        WrittenValues plain = m_after.writtenValues(group, false);
        const WrittenValues shown = shownValues(group);
        for (const auto &[key, value] : m_after.writtenValues(group)) {
            const auto phrases = describeRespelling(before[key], plain[key], value, m_options.showsSecrets);
            if (phrases.empty())
                continue;
            reached.keys.insert(key);
            if (!shown.contains(key) || shown.at(key).text != value.text) {
                lines.emplace_back((shown.contains(key) ? shownPart(key) + ": " : "")
                                   + "the spelling of a secret changes");
                continue;
            }
            for (const std::string &phrase : phrases)
                lines.emplace_back(shownPart(key) + ' ' + phrase);
        }
        lines.erase(std::unique(lines.begin(), lines.end()), lines.end());
    }

    void appendFiles(DifferenceLines &lines, const PatchCombination &group, const DifferingKeys &paths) const
    {
        std::vector<ChangedFile> files = findChangedFiles(m_before.values(group), m_after.values(group));
        std::erase_if(files, [&paths](const ChangedFile &file) { return !paths.keys.contains(file.path); });
        appendFolderDifferences(lines, files, m_application, m_options);
    }

    [[nodiscard]] DifferenceLines describe(const PatchCombination &group, bool isChanged) const
    {
        const bool isSingle = group.size() == 1;
        std::vector<ConfigDifference> own = compare(m_before.values(group), m_after.values(group));
        const DifferingKeys written = writtenKeys(group);
        DifferingKeys reached(own);
        DifferingKeys expected(m_common);
        std::erase_if(own, [&](const ConfigDifference &difference) {
            return !isChanged || (expected.keys.contains(difference.key) && !written.overlap(difference.key));
        });
        DifferenceLines lines;
        if (m_after.isFolder())
            appendFiles(lines, group, DifferingKeys(own));
        else
            appendDifferences(lines, own);
        if (isChanged && !m_after.isFolder() && !m_options.comparesOnlyValues)
            appendRespellings(lines, group, reached);
        if (isSingle && m_after.patches.find(group.front()) == nullptr)
            lines.emplace_back("the patch is removed");
        expected.keys.insert(written.keys.begin(), written.keys.end());
        for (const std::string &key : expected.keys) {
            if (!reached.overlap(key))
                lines.emplace_back((key.empty() ? "the configuration" : shownPart(key))
                                   + (isSingle && mayChangeInCombination(group.front(), key)
                                          ? " can change only together with another patch"
                                          : " stays as it is"));
        }
        if (isChanged && lines.empty() && !m_options.comparesOnlyValues)
            lines.emplace_back("the patch differs, but gives the same values");
        return lines;
    }

    Side m_before;
    Side m_after;
    std::string m_application;
    const DifferenceOptions &m_options;
    const Secrets &m_secrets;
    std::vector<ConfigDifference> m_common; ///< For the instances without a patch
    std::map<std::string, DifferingKeys> m_reachedTogether; ///< What changes in the live combinations of each patch
    bool m_mayMissCombinations = false;
};

} // namespace

bool appendPatchDifferences(DifferenceLines &lines, const ConfigValue &before, const ConfigValue &after,
                            const DifferenceOptions &options, const Secrets &secrets)
{
    return PatchDifferences(before, after, options, secrets).append(lines);
}

} // namespace nesoi
