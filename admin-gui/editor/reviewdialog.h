// SPDX-FileCopyrightText: 2026 The Nesoi authors
// SPDX-License-Identifier: Apache-2.0

#pragma once

#include <QByteArray>
#include <QDialog>
#include <QString>

class QLabel;
class QPushButton;

namespace nesoi
{

class DiffView;

/// A change that the user wants to send.
struct ReviewedChange {
    enum class Kind : quint8 { Create, Replace, Delete };

    Kind kind = Kind::Replace;
    QString path; ///< Path of the resource, such as "/app/shop".
    QString node; ///< Address of the node to which the change is sent.
    QByteArray before{}; ///< The stored text. Empty if the resource does not exist.
    QByteArray after{};
};

/// Shows a change before it is sent: a sentence that says what will happen, and the differences. The dialog is accepted
/// if the user sends the change. Both texts are shown as canonical JSON, so that only differences in content count.
///
/// Ctrl+Enter sends the change. Escape returns to the editor.
class ReviewDialog : public QDialog
{
    Q_OBJECT

public:
    explicit ReviewDialog(const ReviewedChange &change, QWidget *parent = nullptr);

    [[nodiscard]] DiffView &diff() const { return *m_diff; }

private:
    void retranslate();
    void send();
    [[nodiscard]] QString title() const;

    ReviewedChange m_change;
    QLabel *m_title;
    DiffView *m_diff;
    QPushButton *m_back;
    QPushButton *m_send;
};

} // namespace nesoi
