// SPDX-FileCopyrightText: 2026 The Nesoi authors
// SPDX-License-Identifier: Apache-2.0

#pragma once

#include "base/offer.h"
#include "config/instances/instanceconfig.h"

#include <map>
#include <string>

namespace nesoi
{

/// Returns the versions that `nesoi run` has refused, with the reasons. A member `refused` of another form is the
/// user's.
std::map<std::string, RefusedVersion> refusedApplications(const ConfigValue &host);

} // namespace nesoi
