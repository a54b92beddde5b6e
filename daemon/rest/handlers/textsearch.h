// SPDX-FileCopyrightText: 2026 The Nesoi authors
// SPDX-License-Identifier: Apache-2.0

#pragma once

#include "http/target.h"
#include "resource/problem.h"
#include "result.h"

#include <QByteArray>
#include <QByteArrayMatcher>
#include <QJsonArray>

#include <vector>

namespace nesoi
{

/// The lines of a text that contain what was searched.
struct FoundLines {
    qsizetype count = 0;
    QJsonArray first{}; ///< The first ones, as GET /search shows them.
};

/// The text that a client of GET /search looks for. Upper and lower case letters of ASCII are equal, unless the client
/// sends ?case=true.
class TextSearch
{
public:
    static constexpr qsizetype maxCharacters = 200;
    static constexpr qsizetype maxShownLines = 5;

    /// Reads ?q= and ?case=. Returns a 400 Problem if one is invalid.
    [[nodiscard]] static Result<TextSearch, Problem> of(const Target &target);

    /// text: canonical JSON.
    [[nodiscard]] FoundLines findIn(QByteArrayView text) const;

private:
    TextSearch(const QByteArray &text, bool isCaseSensitive);

    [[nodiscard]] qsizetype find(const QByteArrayMatcher &form, QByteArrayView text, qsizetype from) const;

    bool m_isCaseSensitive;
    qsizetype m_size; ///< Of the longest form.
    std::vector<QByteArrayMatcher> m_forms; ///< The text as it is, and as JSON escapes it if that differs.
};

} // namespace nesoi
