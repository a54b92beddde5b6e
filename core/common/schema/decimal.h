// SPDX-FileCopyrightText: 2026 The Nesoi authors
// SPDX-License-Identifier: Apache-2.0

#pragma once

#include <compare>
#include <cstddef>
#include <cstdint>
#include <optional>
#include <string>
#include <string_view>

namespace nesoi::json_schema
{

/// The exact value of a JSON number: its digits, times a power of ten. Each function takes linear time in the digits.
struct Decimal {
    static constexpr std::size_t maxExponentDigits = 15;
    static constexpr std::size_t maxDivisorDigits = 18;

    bool isNegative = false; ///< False for zero.
    std::string digits{}; ///< Without zeros at either end. Empty for zero.
    std::int64_t exponent = 0;

    /// Parses a valid JSON number. Returns nothing if its exponent has too many digits.
    [[nodiscard]] static std::optional<Decimal> parse(std::string_view number);

    [[nodiscard]] bool isInteger() const { return exponent >= 0; }
    /// divisor: not zero, and with at most maxDivisorDigits.
    [[nodiscard]] bool isMultipleOf(const Decimal &divisor) const;
    /// Converts an integer that is not negative. Returns the greatest size if it has more than nine digits.
    [[nodiscard]] std::size_t toSize() const;
    [[nodiscard]] std::strong_ordering compare(const Decimal &other) const;
};

} // namespace nesoi::json_schema
