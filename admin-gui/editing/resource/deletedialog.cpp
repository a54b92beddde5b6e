// SPDX-FileCopyrightText: 2026 The Nesoi authors
// SPDX-License-Identifier: Apache-2.0

#include "editing/resource/deletedialog.h"

#include "shell/language/keeptranslated.h"
#include "shell/look/label.h"

#include <QHBoxLayout>
#include <QListWidget>
#include <QLocale>
#include <QPushButton>
#include <QVBoxLayout>

namespace nesoi
{

using namespace Qt::StringLiterals;

DeleteDialog::DeleteDialog(QList<ResourcePath> paths, Effects effects, QWidget *parent)
    : QDialog(parent)
    , m_paths(std::move(paths))
    , m_effects(std::move(effects))
    , m_title(new Label(Label::Rank::Title, this))
    , m_names(new QListWidget(this))
    , m_more(new Label(Label::Rank::Hint, this))
    , m_hint(new Label(Label::Rank::Body, this))
    , m_cancel(new QPushButton(this))
    , m_delete(new QPushButton(this))
{
    m_title->setWordWrap(true);
    m_title->setObjectName(u"title"_s);
    m_names->setObjectName(u"names"_s);
    m_hint->setObjectName(u"hint"_s);
    m_cancel->setObjectName(u"cancel"_s);
    m_delete->setObjectName(u"delete"_s);
    m_cancel->setDefault(true);
    m_delete->setAutoDefault(false);
    const qsizetype shown = std::min(m_paths.size(), maxShown);
    for (const ResourcePath &path : m_paths.first(shown))
        m_names->addItem(QString::fromLatin1(path.text()));
    m_names->setSelectionMode(QAbstractItemView::NoSelection);
    m_names->setVisible(m_paths.size() > 1);
    m_more->setVisible(m_paths.size() > shown);

    auto *buttons = new QHBoxLayout;
    buttons->setSpacing(8);
    buttons->addStretch();
    buttons->addWidget(m_cancel);
    buttons->addWidget(m_delete);
    auto *column = new QVBoxLayout(this);
    column->setContentsMargins(20, 18, 20, 18);
    column->setSpacing(14);
    column->addWidget(m_title);
    column->addWidget(m_names, 1);
    column->addWidget(m_more);
    column->addWidget(m_hint);
    column->addLayout(buttons);
    resize(480, m_paths.size() > 1 ? 400 : 200);
    connect(m_cancel, &QPushButton::clicked, this, &QDialog::reject);
    connect(m_delete, &QPushButton::clicked, this, &QDialog::accept);
    m_cancel->setFocus();
    keepTranslated(*this, [this] { retranslate(); });
}

QString DeleteDialog::title() const
{
    const ResourcePath &first = m_paths.first();
    const QString name = QString::fromLatin1(first.name());
    const int count = static_cast<int>(m_paths.size());
    switch (first.kind()) {
    case ResourcePath::Kind::Application:
        return count == 1 ? tr("Delete the application %1?").arg(name)
                          : tr("Delete %n application(s)?", nullptr, count);
    case ResourcePath::Kind::Host:
        //: %1: name of a host, %2: name of a service.
        return count == 1 ? tr("Delete the host %1 of %2?").arg(name, QString::fromLatin1(first.subject().name()))
                          : tr("Delete %n host(s)?", nullptr, count);
    case ResourcePath::Kind::Token:
        return tr("Delete the token %1?").arg(name);
    default:
        return count == 1 ? tr("Remove the web-hook %1?").arg(name) : tr("Remove %n web-hook(s)?", nullptr, count);
    }
}

QString DeleteDialog::hint() const
{
    switch (m_paths.first().kind()) {
    case ResourcePath::Kind::Application:
        break;
    case ResourcePath::Kind::Host:
        return hostHint();
    case ResourcePath::Kind::Token:
        return tr("Its users lose access at once. A new token of this name has another secret.");
    default:
        return tr("Its receiver will no longer be notified.");
    }
    const int count = static_cast<int>(m_paths.size());
    QString gone = count == 1 ? tr("Its configuration is gone for good.")
                              : tr("Their configurations are gone for good.", "", count);
    if (m_effects.hooks == 0)
        return gone;
    return gone + u' '
        + tr("%n web-hook(s) stay, and are notified of the deletion.", nullptr, static_cast<int>(m_effects.hooks));
}

QString DeleteDialog::hostHint() const
{
    QString gone = m_paths.size() == 1
        ? tr("Clients no longer find it. If it is still running, it may register itself again.")
        : tr("Clients no longer find them. Those that are still running may register themselves again.");
    if (m_effects.keepsRevived)
        gone = tr("Hosts that come back before they are deleted are kept.");
    if (m_effects.emptied.isEmpty())
        return gone;
    const int count = static_cast<int>(m_effects.emptied.size());
    const QString services = count == 1
        //: %1: name of a service.
        ? tr("The service %1 has no other hosts, so it is gone as well.").arg(m_effects.emptied.first())
        : tr("%n service(s) have no other hosts, so they are gone as well.", nullptr, count);
    return services + u' ' + gone;
}

void DeleteDialog::retranslate()
{
    setWindowTitle(tr("Delete"));
    m_title->setText(title());
    //: Below a list that does not show all names.
    m_more->setText(tr("…and %n more", nullptr, static_cast<int>(m_paths.size() - m_names->count())));
    m_hint->setText(hint());
    m_names->setAccessibleName(tr("What will be deleted"));
    m_cancel->setText(tr("Cancel"));
    m_delete->setText(m_paths.size() == 1 ? tr("&Delete")
                                          : tr("&Delete %n", nullptr, static_cast<int>(m_paths.size())));
}

} // namespace nesoi
