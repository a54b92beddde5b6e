// SPDX-FileCopyrightText: 2026 The Nesoi authors
// SPDX-License-Identifier: Apache-2.0

#pragma once

#include "http/bodysource.h"

#include <QByteArray>

#include <functional>
#include <memory>
#include <optional>
#include <utility>
#include <vector>

namespace nesoi
{

/// A JSON value whose elements are made only when they are printed, in the layout of all responses. So a long list
/// needs the memory of one element. A copy prints the same, if its functions keep their positions by value.
struct LazyJson {
    /// Returns the next element or member, and nothing after the last one. Members must come in the order of their
    /// keys.
    using Next = std::function<std::optional<LazyJson>()>;

    QByteArray text{}; ///< A scalar or a canonical text. Empty if `next` makes the value.
    Next next{};
    bool isObject = false;
    QByteArray key{}; ///< If it is a member.

    [[nodiscard]] static LazyJson array(Next elements) { return {.next = std::move(elements)}; }
    [[nodiscard]] static LazyJson object(Next members) { return {.next = std::move(members), .isObject = true}; }
    [[nodiscard]] static LazyJson member(QByteArray name, LazyJson value);

    /// Returns a function that makes a value of each item in turn. make: may return nothing to leave one out.
    template <typename Item, typename Make>
    [[nodiscard]] static Next each(std::vector<Item> items, const Make &make)
    {
        return [all = std::make_shared<const std::vector<Item>>(std::move(items)), make, at = size_t(0)]() mutable {
            std::optional<LazyJson> value;
            while (!value && at < all->size())
                value = make((*all)[at++]);
            return value;
        };
    }
    /// Returns a function that goes through these values.
    [[nodiscard]] static Next each(std::vector<LazyJson> values);
};

/// Returns the Response::source that prints a value.
[[nodiscard]] BodySourceFactory sourceOf(LazyJson value);

} // namespace nesoi
