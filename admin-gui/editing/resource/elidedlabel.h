// SPDX-FileCopyrightText: 2026 The Nesoi authors
// SPDX-License-Identifier: Apache-2.0

#pragma once

#include "shell/look/label.h"

namespace nesoi
{

/// A line of plain text that never makes its window wider. A text that is too long is elided in the middle, and the
/// tool tip shows all of it.
class ElidedLabel : public Label
{
    Q_OBJECT

public:
    explicit ElidedLabel(Rank rank, QWidget *parent = nullptr);

    void setFullText(const QString &text);
    [[nodiscard]] const QString &fullText() const { return m_fullText; }
    [[nodiscard]] QSize sizeHint() const override;
    [[nodiscard]] QSize minimumSizeHint() const override;

private:
    void updateElidedText();

    QString m_fullText;
};

} // namespace nesoi
