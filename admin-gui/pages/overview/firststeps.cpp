// SPDX-FileCopyrightText: 2026 The Nesoi authors
// SPDX-License-Identifier: Apache-2.0

#include "pages/overview/firststeps.h"

#include "client/transport/clusterclient.h"
#include "editing/places.h"
#include "shell/banner/bannerstack.h"
#include "shell/language/keeptranslated.h"
#include "shell/look/boxes.h"
#include "shell/look/label.h"
#include "shell/look/symbol.h"

#include <QAction>
#include <QClipboard>
#include <QFontDatabase>
#include <QGuiApplication>
#include <QLineEdit>
#include <QPushButton>

namespace nesoi
{

using namespace Qt::StringLiterals;

FirstSteps::FirstSteps(const PageContext &context, QWidget *parent)
    : QWidget(parent)
    , m_context(context)
    , m_steps(boxColumn(16, {}, this))
{
    addStep(pageId::applications, u"applications.import"_s, [] {
        return QStringList{tr("Store a configuration"), tr("Drop a configuration file on this window, or choose one."),
                           tr("Choose a File…"), u"put %1 /app/shop/config shop.yaml"_s};
    });
    addStep(pageId::services, u"services.new"_s, [] {
        return QStringList{tr("Register a service"),
                           tr("Add its first host here, or let your program register itself."), tr("New Service…"),
                           u"run %1 --srv shop/web1 -- sleep 3600"_s};
    });
    addStep(pageId::applications, u"applications.import"_s, [] {
        return QStringList{tr("Import existing data"), tr("Bring in an export of another Nesoi cluster."),
                           tr("Import…"), u"import %1 export.json"_s};
    });
    m_steps->addStretch();
}

/// action: the name of the page's action. texts: returns the title, the hint, the button's text and the command.
void FirstSteps::addStep(const QString &page, const QString &action, const std::function<QStringList()> &texts)
{
    auto *title = new Label(Label::Rank::Heading, this);
    auto *hint = new Label(Label::Rank::Hint, this);
    auto *button = new QPushButton(symbol(page), {}, this);
    auto *command = new QLineEdit(this);
    command->setReadOnly(true);
    command->setLayoutDirection(Qt::LeftToRight);
    command->setFont(QFontDatabase::systemFont(QFontDatabase::FixedFont).family());
    QAction *copy = command->addAction(symbol(u"copy"_s), QLineEdit::TrailingPosition);
    connect(copy, &QAction::triggered, this, [this, command] {
        QGuiApplication::clipboard()->setText(command->text());
        m_context.banners.post(Banner::done(tr("The command was copied."), u"copied"_s, std::chrono::seconds(4)));
    });
    connect(button, &QPushButton::clicked, this, [this, page, action] {
        m_context.open({page});
        if (auto *found = window()->findChild<QAction *>(action))
            found->trigger();
    });
    const auto show = [=, this] {
        const QStringList shown = texts();
        title->setText(shown.at(0));
        hint->setText(shown.at(1));
        button->setText(shown.at(2));
        button->setEnabled(m_context.client.mayWriteSome("/"));
        const bool needsContext = !m_context.client.credentials().token.isEmpty();
        const QString node = u"--node "_s + m_context.client.state().node.toText();
        command->setText(u"nesoi "_s + shown.at(3).arg(needsContext ? u"--context-file admin.context"_s : node));
        command->setCursorPosition(0);
        command->setAccessibleName(shown.at(0));
        copy->setText(tr("Copy the Command"));
    };
    keepTranslated(*button, show);
    connect(&m_context.client, &ClusterClient::stateChanged, this, show);
    connect(&m_context.client, &ClusterClient::rightsChanged, this, show);
    m_steps->addLayout(boxColumn(6, {boxRow(12, {{boxColumn(2, {title, hint}), 1}, button}), command}));
}

} // namespace nesoi
