// SPDX-FileCopyrightText: 2026 The Nesoi authors
// SPDX-License-Identifier: Apache-2.0

#pragma once

#include "document.h"

namespace nesoi
{

/// The instance of a program that asks for its configuration.
struct Instance {
    std::vector<std::string> labels; ///< The patch of a later label overrides those of earlier ones.
    std::string host;
};

/// Returns the configuration of an application for one instance: the member `config` with the patches (RFC 7396) for
/// its labels and its host, which are in the member `for`.
Result<Json, Problem> configurationFor(const Instance &instance, const Json &document);

} // namespace nesoi
