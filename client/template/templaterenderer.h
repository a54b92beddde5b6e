// SPDX-FileCopyrightText: 2026 The Nesoi authors
// SPDX-License-Identifier: Apache-2.0

#pragma once

#include "base/configuration.h"
#include "template/template.h"

#include <map>
#include <string>

namespace nesoi::client
{

/// The lists of hosts and the configurations of a template, by names such as "srv/shop:http" and "app/shop".
using TemplateValues = std::map<std::string, ConfigValue>;

/// Returns what a template sees of a configuration. If its format has only strings, `false` is the boolean.
[[nodiscard]] ConfigValue templateValueOf(const Configuration &configuration);

/// Returns the file in the encoding of the template. Values are printed as they are, and a missing one is a problem.
Result<std::string, Error> renderTemplate(const Template &source, const TemplateValues &values);

} // namespace nesoi::client
