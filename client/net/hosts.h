// SPDX-FileCopyrightText: 2026 The Nesoi authors
// SPDX-License-Identifier: Apache-2.0

#pragma once

#include "base/offer.h"
#include "config/values/value.h"

#include <map>
#include <string>

namespace nesoi
{

/// Returns the paths and the `updated_at` of the applications that `nesoi run` has noted in a host. A member `using` of
/// another form is the user's.
std::map<std::string, std::string> usedApplications(const ConfigValue &host);

/// Returns the versions that `nesoi run` has refused, with the reasons. A member `refused` of another form is the
/// user's.
std::map<std::string, RefusedVersion> refusedApplications(const ConfigValue &host);

} // namespace nesoi
