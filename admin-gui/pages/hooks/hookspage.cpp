// SPDX-FileCopyrightText: 2026 The Nesoi authors
// SPDX-License-Identifier: Apache-2.0

#include "pages/hooks/hookspage.h"

#include "client/catalog/catalog.h"
#include "editing/form/documenteditor.h"
#include "editing/places.h"
#include "editing/resource/createdialog.h"
#include "editing/resource/resourcebrowser.h"
#include "editing/resource/resourceeditor.h"
#include "editing/resource/resourceoperations.h"
#include "pages/hooks/deliveriespane.h"
#include "pages/hooks/hookform.h"
#include "pages/hooks/hooklist.h"
#include "pages/hooks/subjectfield.h"
#include "shell/look/boxes.h"
#include "shell/look/controls.h"

#include <QAction>
#include <QSplitter>
#include <QTabBar>
#include <QTreeView>

namespace nesoi
{

using namespace Qt::StringLiterals;

namespace
{

ResourceBrowser::Texts hookBrowserTexts(int selected)
{
    return {
        .name = HooksPage::tr("Web-hooks"),
        .create = HooksPage::tr("&New Web-hook…"),
        .related = HooksPage::tr("Show &Watched Resource"),
        .noneSelected = HooksPage::tr("No web-hook selected"),
        .choose = HooksPage::tr("Choose one in the list to edit it and to see its recent deliveries."),
        .severalSelected = HooksPage::tr("%Ln web-hook(s) selected", nullptr, selected),
    };
}

} // namespace

HooksPage::HooksPage(PageContext context, QWidget *parent)
    : QWidget(parent)
    , m_context(std::move(context))
    , m_list(new HookList(m_context.client, m_context.catalog, m_context.drafts))
    , m_browser(new ResourceBrowser(m_context, m_list, hookBrowserTexts, u"webhooks"_s, this))
    , m_deliveries(new DeliveriesPane(m_context))
{
    m_browser->setForm([](JsonEditor &json) { return new HookForm(json); });
    addDeliveries();
    m_browser->splitter().setObjectName(u"hooksSplitter"_s); // Compat(0.2.0): ignores its saved, wide list.
    m_browser->splitter().setStretchFactor(0, 1); // In a usual window, the list has room for the URLs.
    m_browser->splitter().setSizes({470, 600});
    m_list->view().addAction(m_deliveries->testAction());
    boxColumn(0, {m_browser}, this)->setContentsMargins(16, 14, 16, 12);
    forwardFocus(*this, *m_browser);
    connect(m_browser, &ResourceBrowser::createRequested, this, &HooksPage::create);
    ResourceEditor &editor = m_browser->editor();
    connect(&editor, &ResourceEditor::pathChanged, m_deliveries,
            [this, &editor] { m_deliveries->follow(editor.path()); });
    connect(&editor.views(), &DocumentEditor::showsSecretsChanged, m_deliveries, &DeliveriesPane::setShowsSecrets);
    connect(m_list, &HookList::subjectRemoved, this, [this] { m_context.visit(placeOf(ResourcePath::allHooks())); });
}

/// Adds the deliveries as the first tab of the editor.
void HooksPage::addDeliveries()
{
    DocumentEditor &views = m_browser->editor().views();
    views.setObjectName({}); // The window does not save the tab, so that the page always starts with the deliveries.
    //: Tab: the notifications that were sent to a web-hook.
    views.addPage(m_deliveries, [] { return tr("Deliveries"); });
    views.tabBar()->moveTab(views.indexOf(m_deliveries), 0);
    views.setCurrentWidget(m_deliveries);
    forwardFocus(*m_deliveries, *views.tabBar());
    connect(m_deliveries->testAction(), &QAction::triggered, this,
            [this] { m_browser->editor().showTab(m_deliveries); });
}

/// Deletes the browser before m_context, because it refers to m_context.
HooksPage::~HooksPage()
{
    delete m_browser;
}

void HooksPage::select(const QString &selection)
{
    const auto path = ResourcePath::parse(selection.toLatin1());
    if (!path)
        return;
    m_list->setSubject(std::nullopt);
    m_list->showAll();
    if (isHookKind(path->kind())) {
        m_browser->editor().showTab(m_deliveries);
        m_browser->show(*path);
    } else if (path->kind() == ResourcePath::Kind::Hooks) {
        m_list->setSubject(path->subject());
        m_browser->showNothing();
    }
}

void HooksPage::create()
{
    const auto &shown = m_browser->editor().path(); // The new web-hook will probably watch the same.
    const std::optional<ResourcePath> subject
        = shown && !shown->coveredPrefix() ? std::optional(shown->subject()) : m_list->subject();
    // If there is no subject yet, begins with any application. The user enters the subject in the SubjectField.
    const ResourcePath collection = subject.value_or(*ResourcePath::applications().member("name")).hooks();
    CreateDialog &dialog = m_browser->operations().create(collection, R"({"endpoint": ""})");
    auto *field = new SubjectField(m_context.client, m_context.catalog, &dialog);
    dialog.addAbove(field);
    const auto choose = [&dialog, field] { dialog.setCollection(field->collection()); };
    connect(field, &SubjectField::edited, &dialog, choose);
    if (subject)
        field->setText(QString::fromLatin1(subject->text()));
    else
        field->setFocus();
    choose();
}

QList<PageEntry> HooksPage::entries() const
{
    QList<PageEntry> entries = m_browser->entries();
    entries << PageEntry{WindowMenus::Menu::Edit, m_deliveries->testAction()};
    return entries;
}

void HooksPage::showEvent(QShowEvent * /*event*/)
{
    m_context.catalog.followHooks(true);
}

void HooksPage::hideEvent(QHideEvent * /*event*/)
{
    m_context.catalog.followHooks(false);
}

} // namespace nesoi
