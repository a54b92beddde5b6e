// SPDX-FileCopyrightText: 2026 The Nesoi authors
// SPDX-License-Identifier: Apache-2.0

#include "editing/collection/listpage.h"

#include "client/transport/clusterclient.h"
#include "editing/places.h"
#include "editing/rightsnotice.h"
#include "shell/language/keeptranslated.h"
#include "shell/look/boxes.h"
#include "shell/look/controls.h"
#include "shell/look/emptystate.h"
#include "shell/look/label.h"
#include "shell/look/shortening.h"
#include "shell/look/symbol.h"

#include <QHeaderView>
#include <QPushButton>
#include <QScrollBar>
#include <QSignalBlocker>
#include <QSplitter>
#include <QStackedWidget>
#include <QToolButton>
#include <QTreeWidget>

#include <utility>

namespace nesoi
{

using namespace Qt::StringLiterals;

QTreeWidget *makeTextList(int columns, int stretched, QWidget *parent)
{
    auto *list = new QTreeWidget(parent);
    list->setRootIsDecorated(false);
    list->setUniformRowHeights(true);
    list->setItemDelegate(new ShorteningDelegate(list));
    list->setAllColumnsShowFocus(true);
    list->setColumnCount(columns);
    list->header()->setStretchLastSection(false);
    list->header()->setSectionResizeMode(QHeaderView::ResizeToContents);
    list->header()->setSectionResizeMode(stretched, QHeaderView::Stretch);
    return list;
}

QTreeWidgetItem *addTextRow(QTreeWidget &list, const QStringList &texts)
{
    auto *item = new QTreeWidgetItem(texts);
    for (int column = 0; column < texts.size(); ++column)
        item->setToolTip(column, texts[column]);
    list.addTopLevelItem(item);
    return item;
}

ListPage::ListPage(PageContext context, ResourcePath collection, const QString &prefix)
    : m_context(std::move(context))
    , m_collection(std::move(collection))
    , m_title(new Label(Label::Rank::Title, this))
    , m_hint(new Label(Label::Rank::Hint, this))
    , m_buttons(boxRow(6, {}))
    , m_stack(new QStackedWidget(this))
    , m_nothing(new EmptyState(symbol(placeOf(m_collection).page), this))
    , m_createFirst(m_nothing->addButton())
    , m_signIn(m_nothing->addButton())
    , m_splitter(named("panes", new QSplitter(this)))
    , m_list(makeTextList(2, 1, m_splitter))
    , m_new(addListAction(prefix + u".new"_s, u"add"_s, WindowMenus::Menu::File))
{
    m_new->setShortcut(QKeySequence::New);
    m_list->setObjectName(placeOf(m_collection).page);
    m_list->setSortingEnabled(true);
    m_list->sortByColumn(0, Qt::AscendingOrder);
    m_list->setContextMenuPolicy(Qt::ActionsContextMenu);
    auto *content = new QWidget(this);
    boxColumn(10, {boxRow(0, {m_buttons, freeSpace}), {m_splitter, 1}}, content);
    m_stack->addWidget(m_nothing);
    m_stack->addWidget(content);
    boxColumn(12, {boxColumn(4, {m_title, m_hint}), {m_stack, 1}}, this)->setContentsMargins(20, 16, 20, 16);
    forwardFocus(*this, *m_list);
}

/// Deletes the detail before m_context, because it refers to m_context.
ListPage::~ListPage()
{
    m_list->disconnect(this);
    delete m_splitter->widget(1);
}

void ListPage::setDetail(QWidget *detail)
{
    auto *right = new QWidget;
    boxColumn(0, {detail}, right)->setContentsMargins(8, 0, 0, 0);
    m_splitter->addWidget(right);
    m_splitter->setChildrenCollapsible(false);
    m_splitter->setSizes({380, 720});
    const ClusterClient &client = m_context.client;
    connect(&client, &ClusterClient::reloadNeeded, this, &ListPage::read);
    connect(&client, &ClusterClient::rightsChanged, this, &ListPage::showState);
    connect(&client, &ClusterClient::clusterLeft, this, [this] {
        m_isRead = false;
        m_request.cancel();
        m_failure.reset();
        m_list->clear();
        showState();
    });
    connect(m_new, &QAction::triggered, this, [this] { create(); });
    connect(m_createFirst, &QPushButton::clicked, m_new, &QAction::trigger);
    connect(m_signIn, &QPushButton::clicked, &client, &ClusterClient::requestSignIn);
    connect(m_list, &QTreeWidget::itemActivated, detail, qOverload<>(&QWidget::setFocus));
    connect(m_list, &QTreeWidget::currentItemChanged, this, &ListPage::showState);
    keepTranslated(*this, [this] { showState(); });
    onEvents(*this, {QEvent::Show, QEvent::LanguageChange}, [this] { read(); });
}

QAction *ListPage::addListAction(const QString &name, const QString &icon, WindowMenus::Menu menu)
{
    auto *action = new QAction(symbol(icon), {}, this);
    action->setObjectName(name);
    auto *button = new QToolButton(this);
    button->setDefaultAction(action);
    button->setToolButtonStyle(Qt::ToolButtonTextBesideIcon);
    button->setFocusPolicy(Qt::StrongFocus);
    m_buttons->addWidget(button);
    m_list->addAction(action);
    m_entries.append({menu, action});
    return action;
}

void ListPage::create(const QString &application)
{
    if (m_new->isEnabled())
        openCreateDialog(application);
}

void ListPage::select(const QString &selection)
{
    m_selection = selection.section(u'/', 2, 2);
    read();
}

std::optional<ResourcePath> ListPage::current() const
{
    const QTreeWidgetItem *item = m_list->currentItem();
    const auto path = m_collection.member(item ? item->text(0).toUtf8() : QByteArray());
    return path ? std::optional(*path) : std::nullopt;
}

bool ListPage::has(const ResourcePath &path) const
{
    return !m_list->findItems(QString::fromLatin1(path.name()), Qt::MatchExactly).isEmpty();
}

void ListPage::read()
{
    if (isVisible())
        m_request = m_context.client.send(ApiRequest::get(m_collection), this,
                                          [this](const ApiResponse &response) { showRows(response); });
}

void ListPage::showRows(const ApiResponse &response)
{
    if (m_isRead && !m_context.client.isOnline())
        return; // The window says how old the data is.
    const bool keepsSelection = m_selection.isEmpty() && m_shown;
    const QString name = keepsSelection ? QString::fromLatin1(m_shown->name()) : std::exchange(m_selection, {});
    const int position = m_list->verticalScrollBar()->value();
    const QSignalBlocker blocker(m_list); // The detail keeps its member meanwhile.
    m_list->clear();
    m_isRead = response.ok() && addRows(*m_list, response.body);
    m_failure = m_isRead ? std::nullopt : std::optional(response);
    m_list->setCurrentItem(m_list->findItems(name, Qt::MatchExactly).value(0));
    if (keepsSelection)
        m_list->verticalScrollBar()->setValue(position);
    if (!m_list->currentItem() && !showCurrent()) // An editor still shows a member that was deleted elsewhere.
        m_list->setCurrentItem(m_list->topLevelItem(0));
    showState();
}

void ListPage::showState()
{
    const ClusterClient &client = m_context.client;
    const Texts shown = texts();
    const int status = m_failure ? m_failure->status : 0;
    const bool lacksKey = client.status().isOpen && m_collection != ResourcePath::policies();
    const bool isForbidden = status == 401 || status == 403
        || (client.readable(m_collection.text()) == Readable::Nothing && !client.mayWrite(m_collection));
    m_title->setText(shown.title);
    m_hint->setText(shown.hint);
    m_list->setAccessibleName(shown.title);
    m_list->setHeaderLabels(shown.columns);
    m_new->setText(shown.create);
    m_new->setEnabled(!lacksKey && status != 404 && (client.status().isOpen || client.ownToken())
                      && client.mayWrite(m_collection));
    m_createFirst->setText(shown.create);
    m_createFirst->setVisible(m_new->isEnabled() && m_isRead);
    m_signIn->setVisible(isForbidden);
    m_signIn->setText(RightsNotice::buttonText(client));
    if (lacksKey)
        m_nothing->setTexts(
            tr("This cluster is open to everyone"),
            tr("Anyone who can reach a node can read and change everything, without a token. To protect the cluster, "
               "start its nodes with a cluster key. Create the key with nesoid --new-cluster-key FILE."));
    else if (status == 404) // Compat(0.2.0): such nodes have neither policies nor secrets.
        m_nothing->setTexts(tr("The list cannot be shown"), tr("This page needs release 0.3.0. Upgrade the nodes."));
    else if (isForbidden)
        m_nothing->setTexts(tr("No access"), RightsNotice::text(client, m_collection.text()));
    else if (m_failure)
        m_nothing->setTexts(tr("The list cannot be shown"), m_failure->reason());
    else if (!m_isRead)
        m_nothing->setTexts(tr("Reading the resources…"), {});
    else
        m_nothing->setTexts(shown.none, shown.purpose);
    m_shown = showCurrent();
    m_stack->setCurrentIndex(!lacksKey && !m_failure && (m_list->topLevelItemCount() > 0 || m_shown) ? 1 : 0);
}

} // namespace nesoi
