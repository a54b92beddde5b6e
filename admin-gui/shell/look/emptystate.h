// SPDX-FileCopyrightText: 2026 The Nesoi authors
// SPDX-License-Identifier: Apache-2.0

#pragma once

#include <QWidget>

class QHBoxLayout;
class QLabel;
class QPushButton;

namespace nesoi
{

/// Shown instead of empty content. It has an icon, a title, a hint that says what to do next, and buttons.
class EmptyState : public QWidget
{
    Q_OBJECT

public:
    explicit EmptyState(const QIcon &icon, QWidget *parent = nullptr);

    void setTexts(const QString &title, const QString &hint);
    /// Adds a button below the texts. The caller must set its text.
    QPushButton *addButton();

private:
    void showIcon();

    QIcon m_icon;
    QLabel *m_picture;
    QLabel *m_title;
    QLabel *m_hint;
    QHBoxLayout *m_buttons;
};

} // namespace nesoi
