// SPDX-FileCopyrightText: 2026 The Nesoi authors
// SPDX-License-Identifier: Apache-2.0

#include "common/schema/decimal.h"

#include <algorithm>
#include <iterator>
#include <limits>

namespace nesoi::json_schema
{

namespace
{

/// Parses what follows the "e" of a number.
std::optional<std::int64_t> parseExponent(std::string_view text)
{
    const std::string_view digits = text.substr(std::min(text.find_first_not_of("+-0"), text.size()));
    if (digits.size() > Decimal::maxExponentDigits)
        return std::nullopt;
    std::int64_t exponent = 0;
    for (const char digit : digits)
        exponent = exponent * 10 + (digit - '0');
    return text.starts_with('-') ? -exponent : exponent;
}

} // namespace

std::optional<Decimal> Decimal::parse(std::string_view number)
{
    Decimal result{.isNegative = number.starts_with('-')};
    bool isFraction = false;
    std::size_t at = result.isNegative ? 1 : 0;
    for (; at < number.size() && number[at] != 'e' && number[at] != 'E'; ++at) {
        if (isFraction)
            --result.exponent;
        if (number[at] == '.')
            isFraction = true;
        else if (number[at] != '0' || !result.digits.empty())
            result.digits += number[at];
    }
    if (result.digits.empty())
        return Decimal{};
    for (; result.digits.back() == '0'; ++result.exponent)
        result.digits.pop_back();
    const auto written = at < number.size() ? parseExponent(number.substr(at + 1)) : 0;
    if (!written)
        return std::nullopt;
    result.exponent += *written;
    return result;
}

bool Decimal::isMultipleOf(const Decimal &divisor) const
{
    if (digits.empty() || exponent < divisor.exponent)
        return digits.empty();
    std::uint64_t modulus = 0;
    for (const char digit : divisor.digits)
        modulus = modulus * 10 + static_cast<std::uint64_t>(digit - '0');
    std::uint64_t rest = 0;
    for (const char digit : digits)
        rest = (rest * 10 + static_cast<std::uint64_t>(digit - '0')) % modulus;
    // The modulus has fewer than 64 factors 2 or 5. So more zeros than that change nothing.
    for (auto zeros = std::min<std::int64_t>(exponent - divisor.exponent, 64); zeros > 0 && rest != 0; --zeros)
        rest = rest * 10 % modulus;
    return rest == 0;
}

std::size_t Decimal::toSize() const
{
    if (std::ssize(digits) + exponent > 9)
        return std::numeric_limits<std::size_t>::max();
    return std::stoul('0' + digits + std::string(static_cast<std::size_t>(exponent), '0'));
}

std::strong_ordering Decimal::compare(const Decimal &other) const
{
    if (isNegative != other.isNegative)
        return other.isNegative <=> isNegative;
    if (digits.empty() || other.digits.empty())
        return other.digits.empty() <=> digits.empty();
    const Decimal &left = isNegative ? other : *this;
    const Decimal &right = isNegative ? *this : other;
    const auto byMagnitude = std::ssize(left.digits) + left.exponent <=> std::ssize(right.digits) + right.exponent;
    return std::is_neq(byMagnitude) ? byMagnitude : left.digits <=> right.digits;
}

} // namespace nesoi::json_schema
