// SPDX-FileCopyrightText: 2026 The Nesoi authors
// SPDX-License-Identifier: Apache-2.0

#pragma once

#include "editing/resource/statusdelegate.h"
#include "shell/window/navigator.h"

#include <QListWidget>

namespace nesoi
{

/// A node or an application on the overview.
struct Tile {
    enum class Dot : quint8 { Down, Starting, Warning, Trying, Healthy };
    struct Site {
        QString name;
        QList<Dot> dots{}; ///< One for each instance, the worst first.
        int healthy = 0;
    };

    QString title;
    QString state{};
    Place place{};
    StatusLook look{}; ///< Only a problem has a tint.
    QString label{}; ///< A word or two beside the title.
    QString details{}; ///< More lines for the tool tip and for screen readers.
    QList<Site> sites{};
};

/// A grid of tiles that is as high as its rows.
class TileList : public QListWidget
{
    Q_OBJECT

public:
    TileList(int maxRows, QWidget *parent);

    [[nodiscard]] qsizetype capacity() const { return qsizetype(m_maxRows) * columns(); }
    /// total: if it exceeds capacity(), the last tile counts the rest, and leads to the page of the first one.
    void setTiles(QList<Tile> tiles, qsizetype total);
    [[nodiscard]] const QList<Tile> &tiles() const { return m_tiles; }

Q_SIGNALS:
    void chosen(const nesoi::Place &place); ///< Emitted after a click, Enter or Space.

protected:
    void keyPressEvent(QKeyEvent *event) override;

private:
    [[nodiscard]] int columns() const { return std::max(1, width() / (13 * fontMetrics().height())); }

    const int m_maxRows;
    QList<Tile> m_tiles;
};

} // namespace nesoi
