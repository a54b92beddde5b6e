// SPDX-FileCopyrightText: 2026 The Nesoi authors
// SPDX-License-Identifier: Apache-2.0

#pragma once

#include "result.h"

#include <cstddef>
#include <string>
#include <string_view>
#include <vector>

namespace nesoi
{

/// All that a client needs to reach a cluster. Such a file comes from other people, so it names no command and no path.
struct ContextFile {
    static constexpr std::size_t maxBytes = std::size_t{1} << 20U;

    std::vector<std::string> nodes{}; ///< URLs without a slash at the end
    std::string certificates{}; ///< In PEM format. Empty: those of the system are trusted.
    std::string token{};
    std::string tokenName{}; ///< Of a token that has no secret, but accepts JWTs

    /// The error is a phrase such as "it is empty". It contains nothing of the file.
    [[nodiscard]] static Result<ContextFile, std::string> parse(std::string_view bytes);
    /// Leaves out the passwords of URLs, and whatever is no certificate, such as a private key.
    [[nodiscard]] std::string print() const;
};

} // namespace nesoi
