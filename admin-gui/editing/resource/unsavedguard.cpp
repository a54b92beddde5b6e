// SPDX-FileCopyrightText: 2026 The Nesoi authors
// SPDX-License-Identifier: Apache-2.0

#include "editing/resource/unsavedguard.h"

#include "editing/resource/drafts.h"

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
    const QList<ResourcePath> paths = m_drafts.paths();
    constexpr qsizetype maxNames = 8;
    QStringList names;
    for (const ResourcePath &path : paths.first(std::min(paths.size(), maxNames)))
        names << QString::fromLatin1(path.text());
    if (paths.size() > maxNames)
        //: Below a list that does not show all names.
        names << tr("…and %n more", nullptr, static_cast<int>(paths.size() - maxNames));

    m_question = new QMessageBox(&m_window);
    m_question->setAttribute(Qt::WA_DeleteOnClose);
    m_question->setIcon(QMessageBox::Warning);
    m_question->setWindowTitle(tr("Unsaved Changes"));
    m_question->setText(tr("%n change(s) were not saved. Discard them?", nullptr, static_cast<int>(paths.size())));
    m_question->setInformativeText(names.join(u'\n'));
    //: Button: closes this question, so that the user can save the changes.
    auto *stay = m_question->addButton(tr("Keep &Editing"), QMessageBox::RejectRole);
    //: Button: discards the unsaved changes.
    const auto *discard = m_question->addButton(tr("&Discard Changes"), QMessageBox::DestructiveRole);
    m_question->setDefaultButton(stay);
    m_question->setEscapeButton(stay);
    connect(discard, &QAbstractButton::clicked, this, [this, proceed] {
        m_drafts.clear();
        proceed();
    });
    m_question->open();
}

} // namespace nesoi
