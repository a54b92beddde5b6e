// SPDX-FileCopyrightText: 2026 The Nesoi authors
// SPDX-License-Identifier: Apache-2.0

#pragma once

#include <QObject>
#include <QPointer>

#include <functional>

class QMessageBox;
class QWidget;

namespace nesoi
{

class Drafts;

/// Asks for confirmation before unsaved changes are lost: when the window closes, and in confirmDiscard().
class UnsavedGuard : public QObject
{
    Q_OBJECT

public:
    UnsavedGuard(QWidget &window, Drafts &drafts); ///< Both must outlive this object.

    /// Calls proceed. If there are unsaved changes, the user must first agree to discard them.
    void confirmDiscard(const std::function<void()> &proceed);

    /// Returns a question, not open yet, whether to discard changes or to keep editing. It deletes itself.
    [[nodiscard]] static QMessageBox *makeQuestion(QWidget &parent, const QString &title, const QString &text,
                                                   const std::function<void()> &discard);

protected:
    bool eventFilter(QObject *watched, QEvent *event) override;

private:
    QWidget &m_window;
    Drafts &m_drafts;
    QPointer<QMessageBox> m_question;
};

} // namespace nesoi
