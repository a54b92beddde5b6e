// SPDX-FileCopyrightText: 2026 The Nesoi authors
// SPDX-License-Identifier: Apache-2.0

#pragma once

#include "common/values/value.h"

#include <set>
#include <string>
#include <string_view>
#include <utility>
#include <vector>

namespace nesoi
{

/// Follows the references and combinations in the text of a JSON Schema of any draft, which need not be valid.
///
/// It finds all subschemas that may apply, and possibly more. The schema must outlive it.
class SchemaLinks
{
public:
    using Subschemas = std::set<const ConfigValue *>;

    explicit SchemaLinks(const ConfigValue &root);

    /// Adds the subschemas that a schema may directly apply to the same value, except that of `not`. Adds no null.
    void addAppliedInPlace(Subschemas &schemas, const ConfigValue &schema) const;
    /// parent: may be null.
    static void addChildren(Subschemas &schemas, const ConfigValue *parent);

private:
    void findNames(const ConfigValue &schema);
    void addTargets(Subschemas &targets, std::string_view reference) const;

    const ConfigValue &m_root;
    std::vector<std::pair<const ConfigValue *, std::string>> m_names; ///< Each `$id`, and each anchor as "#name"
};

} // namespace nesoi
