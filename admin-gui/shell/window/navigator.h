// SPDX-FileCopyrightText: 2026 The Nesoi authors
// SPDX-License-Identifier: Apache-2.0

#pragma once

#include <QList>
#include <QString>

namespace nesoi
{

/// A match of a search in a resource.
struct TextHit {
    QString text{}; ///< Empty: there is none.
    int line = 0; ///< Counts from 1.
    bool isInFile = false; ///< The line is one of the application's file, not of the JSON document.
    QByteArray file{}; ///< The path of that file if the application is a folder.

    bool operator==(const TextHit &) const = default;
};

/// A place in the window: a page and what is selected on it.
struct Place {
    QString page;
    QString selection{}; ///< Defined by the page; empty: nothing.
    TextHit hit{}; ///< What the editor selects in the resource.

    bool operator==(const Place &) const = default;
};

/// The history of visited places, as in a web browser. Visiting a new place removes those that forward() would return.
class Navigator
{
public:
    static constexpr qsizetype maxPlaces = 200; ///< Maximum number of places.

    void visit(const Place &place);
    [[nodiscard]] bool canGoBack() const { return m_current > 0; }
    [[nodiscard]] bool canGoForward() const { return m_current + 1 < m_places.size(); }
    Place back() { return m_places[--m_current]; } ///< Must be called only if canGoBack().
    Place forward() { return m_places[++m_current]; } ///< Must be called only if canGoForward().
    [[nodiscard]] Place current() const { return m_places.value(m_current); }

private:
    QList<Place> m_places{};
    qsizetype m_current = -1;
};

} // namespace nesoi
