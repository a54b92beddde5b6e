// SPDX-FileCopyrightText: 2026 The Nesoi authors
// SPDX-License-Identifier: Apache-2.0

#include "common/files/editing/filepatch.h"

#include "common/files/masking/secrets.h"
#include "common/text/encoding.h"

#include <map>
#include <set>
#include <string>

namespace nesoi
{

namespace
{

/// The names of keys without a value, by the path of their section.
using Flags = std::multimap<std::string, std::string>;

std::string pathTo(const std::string &parent, const std::string &name)
{
    return parent + '\0' + name;
}

/// It points into the base, so it must not be used after a change of that.
class PatchCheck
{
public:
    PatchCheck(const SourceDocument &base, const FilePatch &patch)
        : m_base(base)
        , m_patch(patch)
    {
        index(base.values, {}, {});
        if (std::set<std::string> seen; base.format == ConfigFormat::Ini)
            findRepeated(base.outline, {}, seen);
        if (std::set<std::string> seen; patch.format == ConfigFormat::Ini)
            findRepeated(patch.outline, {}, seen);
    }

    /// key: from pathTo(). dotted: the same with a dot before each name, so that it is equal for all that Spring joins.
    [[nodiscard]] std::optional<EditError> check(const ConfigValue &patch, const std::string &key,
                                                 const std::string &dotted) const
    {
        using Type = ConfigValue::Type;
        const ConfigValue *old = findInBase(key);
        const auto refuse = [&dotted](const char *reason) {
            const std::string shown = abbreviate(maskSecretsInText(dotted.substr(1)));
            return EditError{.key = shown, .detail = '`' + shown + "` " + reason};
        };
        if (patch.type == Type::Object) {
            for (const ConfigValue &member : patch.children) {
                if (auto error = check(member, pathTo(key, member.key), dotted + '.' + member.key))
                    return error;
            }
        } else if (key.empty()) {
            return std::nullopt;
        } else if (!old && m_base.format == ConfigFormat::Yaml && m_dottedKeys.contains(dotted)) {
            return refuse("is split into other keys in the earlier file, so both would stay. Nest it in the same way.");
        } else if (patch.type != Type::Null && m_repeatedKeys.contains(key)) {
            return refuse(
                "occurs several times, and programs may read each of them. Keep this key in only one of the files.");
        } else if (old && patch.type == Type::Null && m_patch.format == ConfigFormat::Yaml
                   && (patch.spelling.starts_with('!') || (patch.spelling.empty() && !old->children.empty()))) {
            return refuse("has no value in the later file, which would remove it. To remove it, write null. A value "
                          "that begins with ! needs quotes.");
        }
        return std::nullopt;
    }

    /// A key without a value is a flag, such as MySQL's skip-name-resolve, or `batch:` in YAML. Unlike a written null,
    /// it removes only a key that has a value.
    void findFlags(const ConfigValue &patch, const std::string &key, Flags &flags) const
    {
        if (patch.type != ConfigValue::Type::Object)
            return;
        for (const ConfigValue &member : patch.children) {
            const std::string path = pathTo(key, member.key);
            const ConfigValue *old = findInBase(path);
            if (member.type == ConfigValue::Type::Null && member.spelling.empty()
                && (!old || old->type == ConfigValue::Type::Null))
                flags.emplace(key, member.key);
            findFlags(member, path, flags);
        }
    }

private:
    [[nodiscard]] const ConfigValue *findInBase(const std::string &key) const
    {
        const auto found = m_values.find(key);
        return found == m_values.end() ? nullptr : found->second;
    }

    void index(const ConfigValue &value, const std::string &key, const std::string &dotted)
    {
        m_values.emplace(key, &value);
        m_dottedKeys.insert(dotted);
        for (size_t i = 0; value.type == ConfigValue::Type::Object && i < value.children.size(); ++i)
            index(value.children[i], pathTo(key, value.children[i].key), dotted + '.' + value.children[i].key);
    }

    void findRepeated(const SourceEntry &entry, const std::string &key, std::set<std::string> &seen)
    {
        if (entry.form != SourceEntry::Form::Block && !seen.insert(key).second)
            m_repeatedKeys.insert(key);
        for (const SourceEntry &child : entry.children)
            findRepeated(child, pathTo(key, child.key), seen);
    }

    const SourceDocument &m_base;
    const FilePatch &m_patch;
    std::map<std::string, const ConfigValue *> m_values;
    std::set<std::string> m_dottedKeys;
    std::set<std::string> m_repeatedKeys;
};

/// merged: has none of the flags, because a merge patch has removed them.
void addFlags(ConfigValue &merged, const std::string &key, const Flags &flags)
{
    for (ConfigValue &member : merged.children) {
        if (member.type == ConfigValue::Type::Object)
            addFlags(member, pathTo(key, member.key), flags);
    }
    for (auto [flag, end] = flags.equal_range(key); flag != end; ++flag)
        merged.children.push_back({.key = flag->second});
}

} // namespace

std::optional<EditError> applyFilePatch(const SourceDocument &base, const FilePatch &patch)
{
    const PatchCheck check(base, patch);
    if (auto error = check.check(patch.values, {}, {}))
        return error;
    Flags flags;
    if (patch.format == ConfigFormat::Ini || patch.format == ConfigFormat::Yaml) // A shell would run a name in env.
        check.findFlags(patch.values, {}, flags);
    applyMergePatch(base.values, patch.values);
    if (!flags.empty())
        addFlags(base.values, {}, flags);
    return std::nullopt;
}

} // namespace nesoi
