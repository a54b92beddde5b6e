// SPDX-FileCopyrightText: 2026 The Nesoi authors
// SPDX-License-Identifier: Apache-2.0

#pragma once

#include <QLabel>

namespace nesoi
{

/// A label whose rank determines its font and colour. The size follows the application's font and therefore the zoom.
/// The colour follows the theme. Texts wrap, except for titles and headings.
class Label : public QLabel
{
    Q_OBJECT

public:
    enum class Rank : quint8 { Title, Heading, Body, Hint, Warning, Problem };

    explicit Label(Rank rank, QWidget *parent = nullptr);

    void setRank(Rank rank);
    void showText(const QString &text); ///< An empty text hides the label.

protected:
    bool event(QEvent *event) override;

private:
    void applyStyle();

    Rank m_rank;
    bool m_isStyling = false; ///< Setting the font and the palette causes change events, which are ignored meanwhile.
};

} // namespace nesoi
