// SPDX-FileCopyrightText: 2026 The Nesoi authors
// SPDX-License-Identifier: Apache-2.0

#include "pages/applications/applicationspage.h"

#include "client/transport/clusterclient.h"
#include "common/api/rollouts/pagelinks.h"
#include "common/files/formats/format.h"
#include "common/schema/proposal.h"
#include "editing/copylinkaction.h"
#include "editing/form/configeditor.h"
#include "editing/form/documenteditor.h"
#include "editing/form/patchbar.h"
#include "editing/places.h"
#include "editing/plan/plan.h"
#include "editing/resource/fileintake.h"
#include "editing/resource/resourcebrowser.h"
#include "editing/resource/resourceeditor.h"
#include "editing/resource/resourceoperations.h"
#include "editor/jsoneditor.h"
#include "pages/applications/applicationlist.h"
#include "pages/applications/compareaction.h"
#include "pages/applications/instancemodel.h"
#include "pages/applications/instancesline.h"
#include "pages/applications/instancestab.h"
#include "pages/applications/rolloutview.h"
#include "pages/applications/timelineview.h"
#include "resource/canonicaljson.h"
#include "shell/language/keeptranslated.h"
#include "shell/look/boxes.h"
#include "shell/look/controls.h"
#include "shell/look/symbol.h"

#include <QAction>
#include <QTabBar>
#include <QTreeView>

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

QByteArray proposedSchemaText(const QByteArray &application)
{
    return toByteArray(printIndented(proposeSchema(parseJsonOrNull(asStd(application)))));
}

} // namespace

ApplicationsPage::ApplicationsPage(PageContext context, QWidget *parent)
    : QWidget(parent)
    , m_context(std::move(context))
    , m_browser(new ResourceBrowser(m_context,
                                    new ApplicationList(m_context.client, m_context.catalog, m_context.drafts), texts,
                                    u"applications"_s, this))
    , m_newToken(new QAction(symbol(pageId::tokens), {}, this))
    , m_deleteSchema(new QAction(symbol(u"remove"_s), {}, this))
    , m_compare(addCompareAction(*m_browser, m_context))
    , m_copyLink(new CopyLinkAction(
          m_context, [this](const std::string &page) { return linkToView(page); }, this))
{
    ResourceEditor &editor = m_browser->editor();
    auto *watch = new RolloutWatch(m_context.client, &editor);
    connect(&editor, &ResourceEditor::pathChanged, watch, [watch, &editor] { watch->follow(editor.path()); });
    auto *instances = new InstanceModel(m_context, editor, *watch);
    new InstancesLine(editor, *instances);
    m_rollout = new RolloutView(m_context, editor, *watch, *instances);
    connect(instances, &InstanceModel::changed, this, [instances, &editor] {
        PatchBar::Instances labels;
        for (const InstanceRow &row : instances->rows())
            labels.insert(row.name, row.labels);
        editor.views().configuration()->patchBar().setInstances(labels);
    });
    m_instances = new InstancesTab(m_context, editor, *instances, *m_rollout);
    m_history = new TimelineView(m_context, editor);
    QWidget *schemaTab = editor.addSchemaTab(proposedSchemaText);
    QTabBar &tabs = *editor.views().tabBar();
    tabs.moveTab(editor.views().indexOf(&editor.json()), tabs.count() - 1);
    tabs.setStyleSheet(u"QTabBar::tab { padding: 7px; }"_s); // Five tabs must fit into a small window.
    editor.views().setElideMode(Qt::ElideRight);
    editor.views().setUsesScrollButtons(false);
    connect(&m_rollout->watch(), &RolloutWatch::changed, this, [this, &editor, schemaTab] {
        // Compat(0.1.0): a node without rollouts has no schemas either.
        if (const auto status = m_rollout->watch().reading().status; status != RolloutWatch::Status::Unread)
            editor.views().setTabVisible(editor.views().indexOf(schemaTab),
                                         status != RolloutWatch::Status::Unsupported);
    });
    m_deleteSchema->setObjectName(u"applications.deleteSchema"_s);
    connect(m_deleteSchema, &QAction::triggered, this, [this, &editor] {
        const ResourcePath schema = editor.path()->part(ResourceKind::Schema);
        review(PlanTarget::of(m_context), deletePlan({schema}, m_context.catalog), *this);
    });
    m_newToken->setObjectName(u"applications.newToken"_s);
    m_browser->list().view().addAction(m_newToken);
    editor.addMoreActions({m_copyLink, m_newToken, m_deleteSchema});
    connect(m_newToken, &QAction::triggered, this, [this] {
        const QString application = QString::fromLatin1(m_browser->editor().path()->text());
        m_context.create({pageId::tokens, application});
    });
    connect(&editor, &ResourceEditor::schemaChanged, this, &ApplicationsPage::enableActions);
    connect(&editor, &ResourceEditor::pathChanged, this, &ApplicationsPage::enableActions);
    connect(&m_context.client, &ClusterClient::rightsChanged, this, &ApplicationsPage::enableActions);
    boxColumn(0, {m_browser}, this)->setContentsMargins(16, 14, 16, 12);
    acceptConfigurations(*m_browser, m_context);
    forwardFocus(*this, *m_browser);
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
    m_browser->list().showAll();
    const auto path = ResourcePath::fromKnownRecordText(selection.section(u'/', 0, 2).toLatin1());
    if (!path || path->kind() != ResourceKind::Application)
        return;
    m_browser->show(*path);
    if (const QString tab = selection.section(u'/', 3); tab == "rollout"_L1)
        m_browser->editor().showTab(m_instances);
    else if (tab == "status"_L1)
        m_instances->showProblem();
}

void ApplicationsPage::create()
{
    m_browser->operations().create(ResourcePath::applications(), "{\"config\": {}}");
}

/// Returns the link to what the editor shows. page: the URL of the web page.
std::string ApplicationsPage::linkToView(const std::string &page) const
{
    const std::string path = m_browser->editor().path()->text().toStdString();
    const RolloutWatch::Reading &reading = m_rollout->watch().reading();
    if (m_rollout->isVisible() && reading.proposal)
        return linkToRollout(page, path, asStd(reading.proposal->id));
    if (m_rollout->isVisible() && reading.rollout)
        return linkToRollout(page, path, asStd(reading.rollout->proposal), asStd(reading.rollout->version()));
    return m_history->isVisible() ? linkToHistory(page, path)
                                  : linkToResource(page, m_instances->isVisible() ? path + "/instances" : path);
}

void ApplicationsPage::enableActions()
{
    const ClusterClient &client = m_context.client;
    const std::optional<ResourcePath> &path = m_browser->editor().path();
    m_copyLink->setHasTarget(path.has_value());
    // Only clusters with a key have tokens.
    m_newToken->setEnabled(path && client.ownToken() && client.mayWrite(ResourcePath::tokens()));
    m_deleteSchema->setEnabled(path && !m_browser->editor().schema().isNull()
                               && client.mayWrite(path->part(ResourceKind::Schema)));
}

QList<PageEntry> ApplicationsPage::entries() const
{
    QList<PageEntry> entries = m_browser->entries();
    using Menu = WindowMenus::Menu;
    entries += {{Menu::File, m_rollout->startAction()}, {Menu::File, m_newToken}, {Menu::Edit, m_deleteSchema}};
    entries += {{Menu::File, m_compare}, {Menu::Edit, m_copyLink}};
    return entries;
}

void ApplicationsPage::retranslate()
{
    m_newToken->setText(tr("New &Token for This Application…"));
    m_deleteSchema->setText(tr("Delete Schema…"));
}

} // namespace nesoi
