// SPDX-FileCopyrightText: 2026 The Nesoi authors
// SPDX-License-Identifier: Apache-2.0

#pragma once

#include <cstddef>
#include <memory>
#include <optional>
#include <string>
#include <string_view>

namespace nesoi
{

/// Finds a text in UTF-8. The node, the client and the console all search with it, so they agree on what is found.
///
/// It can ignore case as Unicode's simple case folding does, whatever the locale is. Then "ß" also equals "ss", and the
/// Turkish "İ" and "ı" equal "i". An object and its copies must be used by one thread at a time.
class TextFinder
{
public:
    struct Place {
        std::size_t begin = 0;
        std::size_t size = 0; ///< In bytes. A letter can have another size in its other case.
    };

    /// wanted: valid UTF-8, and not empty.
    TextFinder(std::string wanted, bool isCaseSensitive);

    /// Returns the first place at or after `from`. Its time depends only on the distance to that place.
    [[nodiscard]] std::optional<Place> find(std::string_view text, std::size_t from = 0) const;
    [[nodiscard]] bool isIn(std::string_view text) const { return find(text).has_value(); }

private:
    class Caseless;

    std::string m_wanted;
    std::shared_ptr<Caseless> m_caseless; ///< Null if case counts
};

} // namespace nesoi
