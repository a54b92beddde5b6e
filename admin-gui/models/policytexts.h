// SPDX-FileCopyrightText: 2026 The Nesoi authors
// SPDX-License-Identifier: Apache-2.0

#pragma once

#include "client/catalog/policywatch.h"

#include <QCoreApplication>
#include <QStringList>

namespace nesoi
{

/// Says in words what policies demand.
class PolicyTexts
{
    Q_DECLARE_TR_FUNCTIONS(nesoi::PolicyTexts)

public:
    [[nodiscard]] static QString describe(const Policy &policy); ///< Returns its name, and a line for each rule.
    [[nodiscard]] static QString mainRule(const Policy &policy); ///< Such as "2 approvals".
    /// Returns a paragraph for each scope that these changes protect less. stored: nothing if they are not known.
    [[nodiscard]] static QStringList losses(const std::optional<PolicySet> &stored, const PolicySet::Texts &changes);

private:
    /// Returns a sentence for each rule of a policy that the other one does not guarantee.
    [[nodiscard]] static QStringList rulesBeyond(const Policy &policy, const Policy &other);
};

} // namespace nesoi
