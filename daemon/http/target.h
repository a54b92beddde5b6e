// SPDX-FileCopyrightText: 2026 The Nesoi authors
// SPDX-License-Identifier: Apache-2.0

#pragma once

#include "resource/problem.h"
#include "result.h"
#include "store/store.h"

#include <QByteArray>
#include <QByteArrayList>
#include <QByteArrayView>

#include <optional>
#include <utility>
#include <vector>

namespace nesoi
{

/// The parts of a request's target, percent-decoded once.
struct Target {
    QByteArray path; ///< Begins with "/", or is "*".
    std::vector<std::pair<QByteArray, QByteArray>> query{};

    /// Parses origin-form ("/app?limit=2"), absolute-form ("http://node/app") or "*". An encoded slash in a name
    /// that cannot have one, a control character and an invalid escape are 400 Problems.
    [[nodiscard]] static Result<Target, Problem> parse(QByteArrayView raw);

    /// Returns the value of a parameter. If it occurs more than once, the first one counts.
    [[nodiscard]] std::optional<QByteArray> value(QByteArrayView name) const;
    [[nodiscard]] QByteArrayList values(QByteArrayView name) const;
    /// Returns the value of ?name=true or ?name=false. A missing parameter is false, any other value is a 400 Problem.
    [[nodiscard]] Result<bool, Problem> flag(QByteArrayView name) const;
    /// Reads ?prefix=, ?after= and ?limit=.
    [[nodiscard]] Result<Selection, Problem> selection() const;
};

/// Returns the 400 Problem of a wrong parameter.
[[nodiscard]] Problem badQuery(QByteArray detail);

} // namespace nesoi
