// SPDX-FileCopyrightText: 2026 The Nesoi authors
// SPDX-License-Identifier: Apache-2.0

#include "editing/resource/unsavedguard.h"

#include "editing/plan/planeffects.h"
#include "editing/resource/drafts.h"
#include "shell/look/dialog.h"

#include <QEvent>
#include <QMessageBox>
#include <QPushButton>

namespace nesoi
{

UnsavedGuard::UnsavedGuard(QWidget &window, Drafts &drafts)
    : m_window(window)
    , m_drafts(drafts)
{
    window.installEventFilter(this);
}

bool UnsavedGuard::eventFilter(QObject *watched, QEvent *event)
{
    if (event->type() != QEvent::Close || m_drafts.isEmpty())
        return QObject::eventFilter(watched, event);
    event->ignore();
    confirmDiscard([this] { m_window.close(); });
    return true;
}

void UnsavedGuard::confirmDiscard(const std::function<void()> &proceed)
{
    if (m_drafts.isEmpty()) {
        proceed();
        return;
    }
    if (m_question) {
        m_question->raise();
        return;
    }
    constexpr qsizetype maxNames = 8;
    QStringList names;
    for (const ResourcePath &path : m_drafts.paths())
        names << QString::fromLatin1(path.text());
    const QString text = tr("%n change(s) were not saved. Discard them?", nullptr, static_cast<int>(names.size()));
    m_question = makeQuestion(m_window, tr("Unsaved Changes"), text, [this, proceed] {
        m_drafts.clear();
        proceed();
    });
    m_question->setInformativeText(joinFirst(names, QStringLiteral("\n"), maxNames));
    m_question->open();
}

QMessageBox *UnsavedGuard::makeQuestion(QWidget &parent, const QString &title, const QString &text,
                                        const std::function<void()> &discard)
{
    auto *question = new QMessageBox(QMessageBox::Warning, title, text, QMessageBox::NoButton, &parent);
    question->setAttribute(Qt::WA_DeleteOnClose);
    //: Button: closes this question, so that the user can save the changes.
    QPushButton *stay = question->addButton(tr("Keep &Editing"), QMessageBox::RejectRole);
    //: Button: discards the unsaved changes.
    const QPushButton *leave = question->addButton(tr("&Discard Changes"), QMessageBox::DestructiveRole);
    question->setDefaultButton(stay);
    question->setEscapeButton(stay);
    ignoreTyping(*question);
    connect(leave, &QPushButton::clicked, question, discard);
    return question;
}

} // namespace nesoi
