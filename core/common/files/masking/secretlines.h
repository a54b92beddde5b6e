// SPDX-FileCopyrightText: 2026 The Nesoi authors
// SPDX-License-Identifier: Apache-2.0

#pragma once

#include <algorithm>
#include <cstddef>
#include <initializer_list>
#include <set>
#include <string>
#include <string_view>

// Finds secrets in names and in lines of any text. Secrets adds what it knows from the values of a file.

namespace nesoi
{

using WordList = std::initializer_list<std::string_view>;
using SecretKeyNames = std::set<std::string_view>;

inline constexpr std::string_view nameCharacters = "abcdefghijklmnopqrstuvwxyzABCDEFGHIJKLMNOPQRSTUVWXYZ0123456789_-.";

[[nodiscard]] inline bool isListed(std::string_view word, WordList list)
{
    return std::ranges::find(list, word) != list.end();
}

[[nodiscard]] inline bool hasPart(std::string_view text, std::string_view part)
{
    return text.contains(part);
}

/// Names such as "auth" name a secret if their value is a text. Otherwise it is a section with ordinary settings.
[[nodiscard]] bool isSecretNameOfText(std::string_view name);
/// Returns the position after the first secret name of a line, or npos. A folder, a host or a password is no such name.
[[nodiscard]] std::size_t endOfSecretName(std::string_view line);
/// Returns the position after the first of these names in a line, or npos. A name may have any characters.
[[nodiscard]] std::size_t endOfListedName(std::string_view line, const SecretKeyNames &names);
/// Returns whether a text is a full line of PEM. If a key is split into members or elements, its heading is elsewhere.
[[nodiscard]] bool isLineOfPem(std::string_view text);

/// Masks a secret, but not the references to secrets in it, nor the quotes and separators beside them.
[[nodiscard]] std::string maskAroundReferences(std::string_view secret);
/// Overwrites the references to secrets with a filler, because their words would count as secret names.
[[nodiscard]] std::string withBlankedReferences(std::string_view line);

/// Masks the lines of a text in turn. It knows no syntax, only how most formats continue a value on further lines.
/// References to secrets stay visible.
class LineMasker
{
public:
    /// names: further secret names for this line. An empty one makes all of it secret.
    std::string mask(std::string_view line, const SecretKeyNames &names = {});

    /// Masks the line that mask() got last as a whole. The lines that are indented further become secret, too.
    std::string maskWithContinuation(std::string_view line);

private:
    struct FoundSecret {
        std::size_t nameEnd = std::string_view::npos;
        std::size_t begin = std::string_view::npos;
    };

    /// line: has no references.
    std::string maskBlanked(std::string_view line, const SecretKeyNames &names);

    /// Masks what follows the secret names of a line, and the passwords of its URLs.
    std::string maskSettings(std::string_view line, std::size_t indentation, const SecretKeyNames &names);

    bool continuesSecret(std::string_view text, std::size_t indentation, const SecretKeyNames &names);

    /// Notes how a secret of this line may continue. Returns its place.
    FoundSecret scan(std::string_view text, std::size_t indentation, const SecretKeyNames &names);

    /// Returns the text that ends a value on a later line. Returns nothing if the value ends on this one.
    static std::string closingOf(std::string_view value);

    std::string m_closing; ///< All lines up to the one with this text are secret.
    std::size_t m_indentation = std::string_view::npos; ///< Lines that are indented further are secret.
    bool m_mayBeList = false; ///< So are items of a YAML list with the same indentation.
    bool m_continues = false; ///< The next line is secret.
    bool m_mayHaveValue = false; ///< The next line is secret if it begins with "value".
    bool m_isInSection = false; ///< The last heading was one such as [credentials].
};

} // namespace nesoi
