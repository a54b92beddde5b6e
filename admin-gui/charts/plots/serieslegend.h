// SPDX-FileCopyrightText: 2026 The Nesoi authors
// SPDX-License-Identifier: Apache-2.0

#pragma once

#include <QSet>
#include <QWidget>

class QCheckBox;
class QPushButton;

namespace nesoi
{

/// The legend of a plot: a check box for each line. Unchecking it hides the line. The line of the check box under the
/// mouse, or with the keyboard focus, is highlighted.
class SeriesLegend : public QWidget
{
    Q_OBJECT

public:
    struct Entry {
        QByteArray key;
        QString name;
        int color = 0; ///< Index for ChartTheme::series().

        bool operator==(const Entry &) const = default;
    };

    explicit SeriesLegend(QWidget *parent = nullptr);

    void setEntries(const QList<Entry> &entries);
    [[nodiscard]] const QSet<QByteArray> &hidden() const { return m_hidden; } ///< Returns the keys of the hidden lines.
    /// Returns the key of the highlighted line. Empty: none.
    [[nodiscard]] QByteArray highlighted() const { return m_highlighted; }

Q_SIGNALS:
    void hiddenChanged();
    void highlightedChanged();

protected:
    bool eventFilter(QObject *watched, QEvent *event) override;

private:
    void addBox(const Entry &entry);
    void showAll();
    void paintSwatches();

    QList<Entry> m_entries;
    QList<QCheckBox *> m_boxes; ///< One for each entry.
    QPushButton *m_showAll;
    QSet<QByteArray> m_hidden;
    QByteArray m_highlighted;
};

} // namespace nesoi
