// SPDX-FileCopyrightText: 2026 The Nesoi authors
// SPDX-License-Identifier: Apache-2.0

#pragma once

#include "common/text/textfinder.h"
#include "http/target.h"
#include "resource/problem.h"
#include "result.h"

#include <QByteArray>
#include <QJsonArray>

#include <vector>

namespace nesoi
{

/// The lines of a text that contain what was searched.
struct FoundLines {
    qsizetype count = 0;
    QJsonArray first{}; ///< The first ones, as GET /search shows them.
};

/// The text that a client of GET /search looks for. Case is ignored, unless the client sends ?case=true.
class TextSearch
{
public:
    static constexpr qsizetype maxCharacters = 200;
    static constexpr qsizetype maxShownLines = 5;

    /// Reads ?q= and ?case=. Returns a 400 Problem if one is invalid.
    [[nodiscard]] static Result<TextSearch, Problem> of(const Target &target);

    /// text: canonical JSON.
    [[nodiscard]] FoundLines findIn(QByteArrayView text) const;
    /// Returns whether the text has characters outside ASCII whose case is ignored. Older nodes respect their case.
    [[nodiscard]] bool foldsUnicode() const { return m_foldsUnicode; }

private:
    TextSearch(const QByteArray &text, bool isCaseSensitive);

    bool m_foldsUnicode;
    qsizetype m_size; ///< Of the longest form.
    std::vector<TextFinder> m_forms; ///< The text as it is, and as JSON escapes it if that differs.
};

} // namespace nesoi
