// SPDX-FileCopyrightText: 2026 The Nesoi authors
// SPDX-License-Identifier: Apache-2.0

#include "pages/applications/applicationspage.h"

#include "client/transport/clusterclient.h"
#include "editing/places.h"
#include "editing/resource/resourcebrowser.h"
#include "editing/resource/resourceeditor.h"
#include "editing/resource/resourceoperations.h"
#include "pages/applications/applicationlist.h"
#include "shell/language/keeptranslated.h"
#include "shell/look/focusforwarder.h"
#include "shell/look/symbol.h"

#include <QAction>
#include <QTreeView>
#include <QVBoxLayout>

namespace nesoi
{

using namespace Qt::StringLiterals;

namespace
{

ResourceBrowser::Texts texts(int selected)
{
    return {
        .name = ApplicationsPage::tr("Applications"),
        .create = ApplicationsPage::tr("&New Application…"),
        .related = ApplicationsPage::tr("Show Its &Web-hooks"),
        .noneSelected = ApplicationsPage::tr("No application selected"),
        .choose = ApplicationsPage::tr("Choose one in the list to see and edit it."),
        .severalSelected = ApplicationsPage::tr("%Ln application(s) selected", nullptr, selected),
    };
}

} // namespace

ApplicationsPage::ApplicationsPage(PageContext context, QWidget *parent)
    : QWidget(parent)
    , m_context(std::move(context))
    , m_browser(new ResourceBrowser(m_context,
                                    new ApplicationList(m_context.client, m_context.catalog, m_context.drafts), texts,
                                    u"applications"_s, this))
    , m_newToken(new QAction(symbol(pageId::tokens), {}, this))
{
    m_newToken->setObjectName(u"applications.newToken"_s);
    m_browser->list().view().addAction(m_newToken);
    m_browser->editor().addMoreActions({m_newToken});
    connect(m_newToken, &QAction::triggered, this, [this] {
        const QString application = QString::fromLatin1(m_browser->editor().path()->text());
        m_context.create({pageId::tokens, application});
    });
    connect(&m_browser->editor(), &ResourceEditor::pathChanged, this, &ApplicationsPage::enableActions);
    connect(&m_context.client, &ClusterClient::rightsChanged, this, &ApplicationsPage::enableActions);
    auto *column = new QVBoxLayout(this);
    column->setContentsMargins(16, 14, 16, 12);
    column->addWidget(m_browser);
    new FocusForwarder(*this, *m_browser);
    connect(m_browser, &ResourceBrowser::createRequested, this, &ApplicationsPage::create);
    keepTranslated(*this, [this] { retranslate(); });
    enableActions();
}

/// Deletes the browser before m_context, because it refers to m_context.
ApplicationsPage::~ApplicationsPage()
{
    delete m_browser;
}

void ApplicationsPage::select(const QString &selection)
{
    const std::optional<ResourcePath> path = ResourcePath::fromKnownRecordText(selection.toLatin1());
    if (path && path->kind() == ResourcePath::Kind::Application)
        m_browser->show(*path);
}

void ApplicationsPage::create()
{
    m_browser->operations().create(ResourcePath::applications(), "{\"config\": {}}");
}

/// Only clusters with a key have tokens.
void ApplicationsPage::enableActions()
{
    const ClusterClient &client = m_context.client;
    m_newToken->setEnabled(m_browser->editor().path() && client.ownToken() && client.mayWrite(ResourcePath::tokens()));
}

QList<ConsolePage::Entry> ApplicationsPage::entries() const
{
    QList<ConsolePage::Entry> entries = m_browser->entries();
    entries << ConsolePage::Entry{WindowMenus::Menu::File, m_newToken};
    return entries;
}

void ApplicationsPage::retranslate()
{
    m_newToken->setText(tr("New &Token for This Application…"));
}

ConsolePage applicationsPage(const PageContext &context)
{
    auto *widget = new ApplicationsPage(context);
    const Page page{pageId::applications, symbol(pageId::applications),
                    [] { return ApplicationsPage::tr("Applications"); }, widget,
                    [widget](const QString &selection) { widget->select(selection); }};
    return {page, widget->entries(), [widget](const QString & /*selection*/) { widget->create(); }};
}

} // namespace nesoi
