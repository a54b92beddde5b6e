// SPDX-FileCopyrightText: 2026 The Nesoi authors
// SPDX-License-Identifier: Apache-2.0

#include "common/files/differences/changedkeys.h"

#include <algorithm>
#include <array>
#include <cstddef>
#include <map>
#include <utility>

namespace nesoi
{

namespace
{

class ChangedKeyFinder
{
public:
    using Pair = std::array<const ConfigValue *, 2>; ///< Before and after. Null stands for a missing value.

    explicit ChangedKeyFinder(const Secrets &secrets)
        : m_secrets(secrets)
    {
    }

    void compareChildren(const Pair &values)
    {
        std::map<std::string_view, Pair> members;
        std::map<std::size_t, Pair> elements;
        for (std::size_t side = 0; side < values.size(); ++side) {
            const std::size_t count = hasKeys(values[side]) ? values[side]->children.size() : 0;
            for (std::size_t i = 0; i < count; ++i) {
                const ConfigValue &child = values[side]->children[i];
                (values[side]->type == ConfigValue::Type::Object ? members[child.key] : elements[i])[side] = &child;
            }
        }
        for (const auto &[name, pair] : members) {
            if (differ(pair))
                add((m_key.empty() ? "" : ".") + m_secrets.maskedKey(*(pair[0] ? pair[0] : pair[1])), pair);
        }
        for (const auto &[index, pair] : elements) {
            if (differ(pair))
                add('[' + std::to_string(index) + ']', pair);
        }
    }

    /// values: those of a file of a folder. A missing file is a JSON null.
    void compareFile(const std::string &path, const Pair &values)
    {
        const std::size_t count = found.names.size();
        m_prefix = path + ": ";
        if (!m_secrets.contains(*values[0]) && !m_secrets.contains(*values[1]))
            compareChildren(values);
        if (found.names.size() == count)
            addName(path);
    }

    ChangedKeys found;

private:
    static constexpr std::size_t maxBytes = 64 * 1024;

    [[nodiscard]] static bool hasKeys(const ConfigValue *value)
    {
        return value != nullptr && std::ranges::any_of(value->children, [value](const ConfigValue &child) {
                   return value->type == ConfigValue::Type::Object || !child.children.empty();
               });
    }

    [[nodiscard]] bool differ(const Pair &values) const
    {
        return !found.isCut && (!values[0] || !values[1] || !haveSameValues(*values[0], *values[1]));
    }

    void add(const std::string &segment, const Pair &values)
    {
        const auto isSecret = [this](const ConfigValue *value) { return value && m_secrets.contains(*value); };
        m_key += segment;
        if (std::ranges::any_of(values, hasKeys) && std::ranges::none_of(values, isSecret))
            compareChildren(values);
        else
            addName(m_prefix + m_key);
        m_key.resize(m_key.size() - segment.size());
    }

    void addName(std::string name)
    {
        m_bytes += name.size();
        found.isCut = m_bytes > maxBytes;
        if (!found.isCut)
            found.names.push_back(std::move(name));
    }

    const Secrets &m_secrets;
    std::string m_prefix; ///< Names the file, if it is in a folder
    std::string m_key; ///< Of the values that are being compared
    std::size_t m_bytes = 0;
};

/// Returns ".servers.0.port." for "Servers[0].port".
std::string delimitedKey(std::string_view key)
{
    std::string text = ".";
    for (const char c : key) {
        if (c == ' ' && text.ends_with(':'))
            text.back() = '.';
        else if (c != ']')
            text += c == '[' ? '.' : c >= 'A' && c <= 'Z' ? char(c - 'A' + 'a') : c;
    }
    return text.ends_with('.') ? text : text + '.';
}

} // namespace

ChangedKeys findChangedKeys(const ConfigValue &before, const ConfigValue &after, const Secrets &secrets)
{
    ChangedKeyFinder finder(secrets);
    finder.compareChildren({&before, &after});
    return std::move(finder.found);
}

ChangedKeys findChangedKeys(const std::vector<ChangedFile> &files, std::span<const ConfigValue> schemas)
{
    const auto valuesOf = [](const std::optional<ConfigFile> &file) {
        if (!file)
            return ConfigValue();
        auto values = parseConfig(file->format, file->text);
        return values ? *std::move(values) : ConfigValue();
    };
    Secrets secrets;
    ChangedKeyFinder finder(secrets);
    for (auto file = files.begin(); file != files.end() && !finder.found.isCut; ++file) {
        const ConfigValue before = valuesOf(file->before);
        const ConfigValue after = valuesOf(file->after);
        secrets = {};
        secrets.findInConfig(before, schemas, {}, file->path);
        secrets.findInConfig(after, schemas, {}, file->path);
        finder.compareFile(file->path, {&before, &after});
    }
    return std::move(finder.found);
}

bool isKeyWanted(std::string_view changed, std::string_view wanted)
{
    const std::string key = delimitedKey(changed);
    const std::string part = delimitedKey(wanted);
    return key.contains(part) || part.starts_with(key);
}

} // namespace nesoi
