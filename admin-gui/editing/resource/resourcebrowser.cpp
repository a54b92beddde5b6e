// SPDX-FileCopyrightText: 2026 The Nesoi authors
// SPDX-License-Identifier: Apache-2.0

#include "editing/resource/resourcebrowser.h"

#include "client/jobs/applicationfile.h"
#include "client/transport/clusterclient.h"
#include "editing/form/documenteditor.h"
#include "editing/places.h"
#include "editing/resource/fileexchange.h"
#include "editing/resource/resourceeditor.h"
#include "editing/resource/resourcelist.h"
#include "editing/resource/resourceoperations.h"
#include "editor/jsoneditor.h"
#include "shell/banner/bannerstack.h"
#include "shell/language/keeptranslated.h"
#include "shell/look/boxes.h"
#include "shell/look/controls.h"
#include "shell/look/symbol.h"

#include <QApplication>
#include <QSplitter>
#include <QTreeView>

#include <algorithm>

namespace nesoi
{

using namespace Qt::StringLiterals;
using namespace std::chrono_literals;

namespace
{

// After this time, a selected resource is added to the history. So scrolling with the arrow keys does not fill the
// history.
constexpr auto visitDelay = 600ms;

QAction *separator(QObject *parent)
{
    auto *action = new QAction(parent);
    action->setSeparator(true);
    return action;
}

} // namespace

ResourceBrowser::ResourceBrowser(PageContext &context, ResourceList *list, TextsOf texts, const QString &prefix,
                                 QWidget *parent)
    : QWidget(parent)
    , m_context(context)
    , m_texts(std::move(texts))
    , m_prefix(prefix)
    , m_list(list)
    , m_editor(new ResourceEditor(context))
    , m_operations(new ResourceOperations(
          context, [list](const ResourcePath &path) { return list->has(path); }, *this))
    , m_files(new FileExchange(context, *this))
    , m_splitter(new QSplitter(this))
{
    makeActions();
    createLayout();
    connectSignals();
    keepTranslated(*this, [this] { retranslate(); });
    enableActions();
}

/// Disconnects from focusChanged() first, because deleting the child widgets moves the focus.
ResourceBrowser::~ResourceBrowser()
{
    disconnect(qApp, nullptr, this, nullptr);
    delete m_splitter;
}

void ResourceBrowser::makeActions()
{
    const auto add = [this](Action one, const QString &name, const QString &icon, const QKeySequence &keys, auto slot) {
        QAction *made = m_actions.at(static_cast<size_t>(one))
            = new QAction(icon.isEmpty() ? QIcon() : symbol(icon), {}, this);
        made->setObjectName(m_prefix + u'.' + name);
        made->setShortcut(keys);
        connect(made, &QAction::triggered, this, slot);
    };
    add(Action::New, u"new"_s, u"add"_s, QKeySequence::New, &ResourceBrowser::createRequested);
    add(Action::Duplicate, u"duplicate"_s, u"copy"_s, Qt::CTRL | Qt::Key_D, &ResourceBrowser::duplicate);
    add(Action::Rename, u"rename"_s, u"edit"_s, Qt::Key_F2, [this] { m_operations->rename(*m_editor->path()); });
    add(Action::Delete, u"delete"_s, u"remove"_s, QKeySequence::Delete,
        [this] { m_operations->remove(m_list->selected()); });
    add(Action::ShowRelated, u"related"_s, u"webhooks"_s, {}, &ResourceBrowser::showRelated);
    add(Action::Filter, u"filter"_s, {}, QKeySequence::Find, &ResourceBrowser::filter);
    add(Action::SwitchPane, u"switch"_s, {}, Qt::Key_F6, &ResourceBrowser::switchPane);
    add(Action::Import, u"import"_s, u"import"_s, {}, [this] { m_files->askToImport(); });
    add(Action::Export, u"export"_s, u"export"_s, {}, &ResourceBrowser::exportSelected);
    add(Action::CopyToCluster, u"copyToCluster"_s, {}, {},
        [this] { m_context.compare(QString::fromLatin1(m_editor->path()->text())); });

    // Only in the list: in the text, Del deletes characters.
    for (const Action one : {Action::Duplicate, Action::Rename, Action::Delete})
        action(one)->setShortcutContext(Qt::WidgetShortcut);
    using Edit = ResourceEditor::Action;
    m_list->view().addActions({action(Action::New), action(Action::Duplicate), action(Action::Rename),
                               action(Action::ShowRelated), separator(this), m_editor->action(Edit::CopyPath),
                               m_editor->action(Edit::CopyGet), m_editor->action(Edit::CopyPut), separator(this),
                               action(Action::CopyToCluster), action(Action::Export), action(Action::Delete)});
    m_editor->addMoreActions({action(Action::Duplicate), action(Action::Rename), action(Action::CopyToCluster),
                              action(Action::ShowRelated), action(Action::Delete)});
}

void ResourceBrowser::createLayout()
{
    m_splitter->setObjectName(m_prefix + u"Splitter"_s);
    auto *right = new QWidget(m_splitter);
    m_splitter->insertWidget(0, m_list);
    // After the list, because this is the order of the Tab key.
    boxColumn(0, {m_editor}, right)->setContentsMargins(8, 0, 0, 0);
    m_splitter->addWidget(right);
    m_splitter->setChildrenCollapsible(false);
    m_splitter->setSizes({340, 620});
    boxColumn(0, {m_splitter}, this);
    forwardFocus(*this, *m_list);
}

void ResourceBrowser::setForm(const ResourceForm::Maker &makeForm)
{
    m_editor->views().setForm(makeForm);
    m_operations->setForm(makeForm);
}

void ResourceBrowser::setEditorBelow()
{
    m_splitter->setOrientation(Qt::Vertical);
    m_editor->parentWidget()->layout()->setContentsMargins(0, 8, 0, 0);
    m_splitter->setStretchFactor(1, 1);
    m_splitter->setSizes({190, 410});
}

void ResourceBrowser::setParentList(ResourceList *parentList)
{
    m_parentList = parentList;
    connect(parentList, &ResourceList::selectionChanged, this, &ResourceBrowser::enableActions);
}

void ResourceBrowser::connectSignals()
{
    connect(m_list, &ResourceList::selectionChanged, this, &ResourceBrowser::selectionChanged);
    connect(m_list, &ResourceList::createRequested, this, &ResourceBrowser::createRequested);
    connect(m_list, &ResourceList::opened, m_editor, [this] { m_editor->setFocus(); });
    connect(m_list, &ResourceList::resourcesAdded, this, [this] {
        if (m_pendingSelection)
            show(ResourcePath(*m_pendingSelection));
    });
    connect(m_editor, &ResourceEditor::editedChanged, this, &ResourceBrowser::enableActions);
    connect(m_editor, &ResourceEditor::read, this, &ResourceBrowser::enableActions);
    connect(m_operations, &ResourceOperations::created, this, qOverload<const ResourcePath &>(&ResourceBrowser::show));
    connect(m_operations, &ResourceOperations::renamed, this, [this](const ResourcePath &from, const ResourcePath &to) {
        if (m_editor->path() == from)
            show(to);
    });
    connect(m_operations, &ResourceOperations::deleting, this,
            [this](const QList<ResourcePath> &paths) { m_next = m_list->neighbourOf(paths); });
    connect(m_operations, &ResourceOperations::deleted, this, &ResourceBrowser::deleted);
    connect(qApp, &QApplication::focusChanged, this, [this](QWidget *, QWidget *now) { updateFilterShortcut(now); });
    connect(&m_context.client, &ClusterClient::clusterLeft, this, &ResourceBrowser::showNothing);
    connect(&m_context.client, &ClusterClient::rightsChanged, this, &ResourceBrowser::enableActions);
    m_visitTimer.setSingleShot(true);
    connect(&m_visitTimer, &QTimer::timeout, this, [this] {
        if (m_pendingVisit && isVisible()) // Otherwise the user has opened another page meanwhile.
            m_context.visit(placeOf(*m_pendingVisit));
    });
}

QList<PageEntry> ResourceBrowser::entries() const
{
    using Menu = WindowMenus::Menu;
    using Edit = ResourceEditor::Action;
    using Text = JsonEditor::Action;
    const JsonEditor &text = m_editor->json();
    return {{Menu::File, action(Action::New)},
            {Menu::File, m_editor->action(Edit::Save)},
            {Menu::File, action(Action::Import)},
            {Menu::File, action(Action::Export)},
            {Menu::File, action(Action::CopyToCluster)},
            {Menu::Edit, action(Action::Filter)},
            {Menu::Edit, action(Action::Duplicate)},
            {Menu::Edit, action(Action::Rename)},
            {Menu::Edit, action(Action::Delete)},
            {Menu::Edit, m_editor->action(Edit::Discard)},
            {Menu::Edit, m_editor->action(Edit::Merge)},
            {Menu::Edit, m_editor->action(Edit::CopyPath)},
            {Menu::Edit, m_editor->action(Edit::CopyGet)},
            {Menu::Edit, m_editor->action(Edit::CopyPut)},
            {Menu::Edit, text.action(Text::Format)},
            {Menu::Edit, text.action(Text::FindNext)},
            {Menu::View, m_editor->action(Edit::Reload)},
            {Menu::View, m_editor->action(Edit::ShowChanged)},
            {Menu::View, m_editor->action(Edit::ShowHistory)},
            {Menu::Go, action(Action::SwitchPane)},
            {Menu::Go, action(Action::ShowRelated)},
            {Menu::Go, text.action(Text::GoToLine)},
            {Menu::Go, text.action(Text::GoToError)}};
}

// ---- Selection

void ResourceBrowser::show(const ResourcePath &path)
{
    m_pendingSelection.reset();
    if (m_list->select(path))
        return;
    // The resource was just created, or the catalog has not read it yet, or it was deleted, which the editor will show.
    m_pendingSelection = path;
    m_list->view().clearSelection();
    m_editor->open(path);
    enableActions();
}

void ResourceBrowser::showNothing()
{
    m_pendingSelection.reset();
    m_list->view().clearSelection();
    showHint();
    m_editor->close();
    enableActions();
}

void ResourceBrowser::selectionChanged()
{
    const QList<ResourcePath> selected = m_list->selected();
    if (selected.size() == 1) {
        m_editor->open(selected.first());
        visitSoon(selected.first());
    } else if (selected.size() > 1) {
        showHint();
        m_editor->close();
    }
    // If the selected resource was filtered out or deleted elsewhere, the editor still shows it.
    if (!selected.isEmpty())
        m_pendingSelection.reset();
    enableActions();
}

void ResourceBrowser::showHint()
{
    const int count = static_cast<int>(m_list->selected().size());
    const Texts texts = m_texts(count);
    if (count > 1)
        m_editor->setHint(texts.severalSelected, tr("Select a single one to see its content."));
    else
        m_editor->setHint(texts.noneSelected, texts.choose);
}

void ResourceBrowser::visitSoon(const ResourcePath &path)
{
    m_pendingVisit = path;
    m_visitTimer.start(visitDelay);
}

/// Disables the shortcut of the filter while the focus is in the text, because the text has its own search.
void ResourceBrowser::updateFilterShortcut(const QWidget *now)
{
    const bool isInText = m_editor->isInText(now);
    action(Action::Filter)->setShortcut(isInText ? QKeySequence() : QKeySequence(QKeySequence::Find));
}

void ResourceBrowser::filter()
{
    const bool isInParentList
        = m_parentList && (!m_list->isVisible() || m_parentList->isAncestorOf(QApplication::focusWidget()));
    (isInParentList ? m_parentList : m_list)->focusFilter();
}

/// Moves the focus to the next pane that has content.
void ResourceBrowser::switchPane()
{
    QList<QWidget *> panes{m_list, m_editor};
    if (m_parentList)
        panes.prepend(m_parentList);
    const auto hasFocus = [](const QWidget *pane) { return pane->isAncestorOf(QApplication::focusWidget()); };
    const auto canTakeFocus = [this](QWidget *pane) {
        const auto *list = qobject_cast<ResourceList *>(pane);
        return list ? list->view().isVisible() : m_editor->isVisible() && m_editor->base();
    };
    auto now = std::ranges::find_if(panes, hasFocus);
    if (now == panes.end())
        now = panes.begin();
    std::rotate(panes.begin(), now + 1, panes.end());
    const auto next = std::ranges::find_if(panes, canTakeFocus);
    if (next != panes.end())
        (*next)->setFocus(Qt::ShortcutFocusReason);
}

std::optional<ResourcePath> ResourceBrowser::shown() const
{
    if (m_editor->path() && m_list->selected().size() <= 1)
        return m_editor->path();
    const QList<ResourcePath> selected = m_parentList ? m_parentList->selected() : QList<ResourcePath>();
    return selected.size() == 1 ? std::optional(selected.first()) : std::nullopt;
}

void ResourceBrowser::enableActions()
{
    const QList<ResourcePath> selected = m_list->selected();
    const bool isOne = m_editor->path() && selected.size() <= 1;
    const bool isRead = isOne && m_editor->base();
    const auto mayWrite = [this](const ResourcePath &path) { return m_context.client.mayWrite(path); };
    const bool isReadOnly = !m_context.client.mayWriteSome("/");
    action(Action::New)->setEnabled(!isReadOnly);
    action(Action::Import)->setEnabled(!isReadOnly);
    action(Action::Duplicate)->setEnabled(isRead && !isReadOnly);
    const bool isForPrefix = isOne && m_editor->path()->kind() == ResourceKind::PrefixHook;
    action(Action::CopyToCluster)->setEnabled(isRead && !isForPrefix);
    action(Action::Rename)->setEnabled(isRead && !m_editor->isEdited() && mayWrite(*m_editor->path()));
    action(Action::Delete)->setEnabled(!selected.isEmpty() && std::ranges::all_of(selected, mayWrite));
    action(Action::ShowRelated)->setEnabled(shown() && !isForPrefix);
}

// ---- Actions

void ResourceBrowser::duplicate()
{
    // The dialog accepts file and values as it gets them, so an edit must not have made them disagree.
    if (!hasConfigFile(*m_editor->path(), m_editor->document()) || !m_editor->isEdited() || m_editor->isValid())
        m_operations->duplicate(*m_editor->path(), m_editor->document(), m_editor->schema());
}

void ResourceBrowser::deleted(const QList<ResourcePath> &gone)
{
    const bool wasShown = !m_editor->path() || gone.contains(*m_editor->path());
    if (!wasShown)
        return; // The user has opened another resource meanwhile.
    showHint();
    m_editor->close();
    if (m_next)
        show(ResourcePath(*m_next));
    enableActions();
}

/// Opens the resource that a web-hook watches. For other resources, opens the list of their web-hooks.
void ResourceBrowser::showRelated()
{
    const ResourcePath path = *shown();
    const bool isHook = path.kind() == ResourcePath::Kind::Hook;
    m_context.open(placeOf(isHook ? path.subject() : path.subject().hooks()));
}

/// Exports the selected resources, or all if none is selected.
void ResourceBrowser::exportSelected()
{
    QList<ResourcePath> paths = m_list->selected().isEmpty() ? m_list->all() : m_list->selected();
    if (paths.removeIf([](const ResourcePath &path) { return path.kind() == ResourceKind::PrefixHook; }) > 0)
        m_context.banners.post(
            {.severity = Banner::Severity::Warning,
             .text = tr("An export leaves out the web-hooks for a prefix. Only a backup keeps them.")});
    m_files->askToExport(paths);
}

// ---- Language

void ResourceBrowser::retranslate()
{
    const Texts texts = m_texts(0);
    action(Action::New)->setText(texts.create);
    action(Action::Duplicate)->setText(tr("Dupl&icate…"));
    action(Action::Rename)->setText(tr("R&ename…"));
    action(Action::Delete)->setText(tr("De&lete…"));
    action(Action::Import)->setText(tr("&Import…"));
    action(Action::Export)->setText(tr("E&xport…"));
    //: Copies a resource, after the user has chosen the cluster and seen the difference.
    action(Action::CopyToCluster)->setText(tr("Cop&y to Another Cluster…"));
    action(Action::ShowRelated)->setText(texts.related);
    //: Moves the focus to the field that filters the list.
    action(Action::Filter)->setText(tr("&Filter the List"));
    //: Moves the focus between the list and the text beside or below it.
    action(Action::SwitchPane)->setText(tr("&Switch Between List and Text"));
    m_splitter->setAccessibleName(texts.name);
    showHint();
}

} // namespace nesoi
