// SPDX-FileCopyrightText: 2026 The Nesoi authors
// SPDX-License-Identifier: Apache-2.0

#pragma once

#include "charts/charttheme.h"
#include "shell/look/enterbutton.h"

namespace nesoi
{

/// A tile that shows a number, its title, and its state as a short text. It is a button
/// that opens a page with details.
class StatTile : public EnterButton
{
    Q_OBJECT

public:
    enum class Status : quint8 { Neutral, Good, Warning, Critical };

    explicit StatTile(QWidget *parent = nullptr);

    void setTitle(const QString &title); ///< Such as "Members".
    void setNumber(const QString &number); ///< The number in the format of the locale, or "–" if it is not known.
    /// Sets the state. text: a short text such as "all alive", shown with the symbol and colour of the status. May be
    /// empty.
    void setStatus(Status status, const QString &text);
    void setStale(bool stale); ///< Draws in grey, because the number is not current.

    [[nodiscard]] QSize sizeHint() const override;
    [[nodiscard]] QSize minimumSizeHint() const override { return sizeHint(); }

protected:
    void paintEvent(QPaintEvent *event) override;

private:
    [[nodiscard]] QFont numberFont() const;
    void refresh();
    void paintStatus(QPainter &painter, const QRectF &line, const ChartTheme &theme) const;

    QString m_title;
    QString m_number;
    QString m_statusText;
    Status m_status = Status::Neutral;
    bool m_stale = false;
};

} // namespace nesoi
