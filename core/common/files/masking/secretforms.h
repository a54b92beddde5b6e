// SPDX-FileCopyrightText: 2026 The Nesoi authors
// SPDX-License-Identifier: Apache-2.0

#pragma once

#include <string>
#include <string_view>

namespace nesoi
{

/// Masks the secrets of a line that their form tells, whatever their name is: the tokens of known services, hashes of
/// passwords, the addresses of chat web-hooks, signatures in URLs, and passwords in some command lines and files.
[[nodiscard]] std::string maskSecretForms(std::string_view line);

} // namespace nesoi
