// SPDX-FileCopyrightText: 2026 The Nesoi authors
// SPDX-License-Identifier: Apache-2.0

#include "common/values/consulwalk.h"

namespace nesoi
{

namespace
{

/// key: it is the same again afterwards.
void walkConsulKeys(std::string &key, const ConfigValue &value, const auto &visit, const auto &isWanted)
{
    if (isWanted && !isWanted(key))
        return;
    const bool isArray = value.type == ConfigValue::Type::Array;
    if (!isArray && value.type != ConfigValue::Type::Object) {
        visit(key, value.text);
        return;
    }
    const std::size_t size = key.size();
    key += '/';
    if (value.children.empty())
        visit(key, std::string());
    for (std::size_t i = 0; i < value.children.size(); ++i) {
        key.resize(size + 1);
        key += isArray ? std::to_string(i) : value.children[i].key;
        walkConsulKeys(key, value.children[i], visit, isWanted);
    }
    key.resize(size);
}

} // namespace

void visitConsulKeys(std::string key, const ConfigValue &value,
                     const std::function<void(const std::string &key, const std::string &text)> &visit,
                     const std::function<bool(std::string_view key)> &isWanted)
{
    walkConsulKeys(key, value, visit, isWanted);
}

} // namespace nesoi
