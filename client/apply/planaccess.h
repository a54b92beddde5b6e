// SPDX-FileCopyrightText: 2026 The Nesoi authors
// SPDX-License-Identifier: Apache-2.0

#pragma once

#include "apply/apply.h"

// These functions log each change of a plan that a node would refuse. They return true if there is none, or if the node
// does not tell.

namespace nesoi::client
{

bool checkRightsForPlan(Nodes &nodes, const Plan &plan);
bool checkPoliciesForPlan(Nodes &nodes, const Plan &plan, const ApplyOptions &options);

} // namespace nesoi::client
