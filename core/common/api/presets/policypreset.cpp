// SPDX-FileCopyrightText: 2026 The Nesoi authors
// SPDX-License-Identifier: Apache-2.0

#include "common/api/presets/policypreset.h"

#include <charconv>
#include <string>
#include <utility>

namespace nesoi
{

namespace
{

/// Returns the number in a rule such as 60 or "50%", and 0 for a missing rule.
double strengthOfRule(const ConfigValue &rule)
{
    double number = 0;
    std::from_chars(rule.text.data(), rule.text.data() + rule.text.size(), number);
    return number;
}

void raiseRule(ConfigValue &policy, const char *key, ConfigValue minimum)
{
    if (strengthOfRule(policy.at(key)) < strengthOfRule(minimum))
        policy.set(key, std::move(minimum));
}

} // namespace

void applyProductionPreset(ConfigValue &policy)
{
    if (stringMember(policy, "covers").starts_with("/srv/")) {
        raiseRule(policy, "floor", ConfigValue::string("50%"));
        return;
    }
    raiseRule(policy, "approvals", jsonNumber(1));
    raiseRule(policy, "min_bake", jsonNumber(60));
    policy.set("auto_revert", jsonBoolean(true));
}

} // namespace nesoi
