// SPDX-FileCopyrightText: 2026 The Nesoi authors
// SPDX-License-Identifier: Apache-2.0

#include "pages/tokens/tokenspage.h"

#include "client/catalog/catalog.h"
#include "client/catalog/collectionparser.h"
#include "client/jobs/resourcetexts.h"
#include "client/transport/timeparser.h"
#include "editing/places.h"
#include "editing/resource/createdialog.h"
#include "editing/resource/resourceeditor.h"
#include "editing/resource/resourceoperations.h"
#include "editing/rightsnotice.h"
#include "editor/jsoneditor.h"
#include "editor/text/jsontext.h"
#include "models/agetext.h"
#include "pages/tokens/tokenform.h"
#include "resource/canonicaljson.h"
#include "resource/token.h"
#include "shell/language/keeptranslated.h"
#include "shell/look/boxes.h"
#include "shell/look/controls.h"
#include "shell/look/emptystate.h"
#include "shell/look/label.h"
#include "shell/look/symbol.h"

#include <QAction>
#include <QEvent>
#include <QHeaderView>
#include <QPushButton>
#include <QSignalBlocker>
#include <QSplitter>
#include <QStackedWidget>
#include <QToolButton>
#include <QTreeWidget>

#include <limits>
#include <utility>

namespace nesoi
{

using namespace Qt::StringLiterals;

namespace
{

enum Column : quint8 { Name, Rules, Expires, Changed };

/// Returns the rules as one line, such as "/app/shop: write, /srv: read".
QString summaryOf(const AccessRules &rules)
{
    const auto object = parseCanonicalObject(rules.print(), 2);
    QStringList texts;
    for (const JsonMember &member : object->members)
        texts << QString::fromUtf8(member.key + ": " + member.string);
    return texts.join(", "_L1);
}

/// Asks for the application that will use a new token. Fills in the name and a rule: the token may read this
/// application. The user can change both.
class ApplicationField : public NameField
{
public:
    ApplicationField(const Catalog &catalog, CreateDialog &dialog)
        : NameField(
            ResourcePath::applications(), [](const ResourcePath &) { return false; }, &dialog)
        , m_hint(new Label(Label::Rank::Hint, this))
        , m_unknown(new Label(Label::Rank::Warning, this))
    {
        setObjectName(u"application"_s);
        m_unknown->setObjectName(u"unknownApplication"_s);
        m_unknown->hide();
        layout()->addWidget(m_unknown);
        layout()->addWidget(m_hint);
        QStringList names;
        for (const ApplicationRow &row : catalog.applications().rows())
            names << QString::fromLatin1(row.name);
        suggest(names);
        connect(this, &CheckedField::edited, &dialog, [this, &dialog, names] {
            m_unknown->setVisible(path() && !names.contains(text()));
            fillIn(dialog);
        });
        dialog.addAbove(this);
        keepTranslated(*this, [this] { retranslate(); });
    }

private:
    void fillIn(CreateDialog &dialog) const
    {
        const std::optional<ResourcePath> application = path();
        if (!application)
            return;
        dialog.name().setText(text());
        const QByteArray rules = "{\n    " + jsonString(application->text()) + ": \"read\"\n  }";
        dialog.content().apply(editMember(dialog.content().text(), "allow", rules));
    }
    void retranslate()
    {
        setLabel(TokensPage::tr("For the &application"));
        m_unknown->setText(TokensPage::tr("The console knows no application with this name. Check the spelling."));
        m_hint->setText(
            TokensPage::tr("The token can then read this application with its history, schema, rollout and web-hooks, "
                           "but cannot change anything. Leave this empty to choose other rules."));
    }

    Label *m_hint;
    Label *m_unknown;
};

} // namespace

TokensPage::TokensPage(PageContext context, QWidget *parent)
    : QWidget(parent)
    , m_context(std::move(context))
    , m_actions{new QAction(symbol(u"add"_s), {}, this), new QAction(symbol(u"remove"_s), {}, this)}
    , m_title(new Label(Label::Rank::Title, this))
    , m_hint(new Label(Label::Rank::Hint, this))
    , m_stack(new QStackedWidget(this))
    , m_nothing(new EmptyState(symbol(pageId::tokens), this))
    , m_createFirst(m_nothing->addButton())
    , m_signIn(m_nothing->addButton())
    , m_list(named("tokens", new QTreeWidget(this)))
    , m_editor(new ResourceEditor(m_context, this))
    , m_operations(new ResourceOperations(
          m_context,
          [this](const ResourcePath &path) {
              const auto exactly = Qt::MatchExactly | Qt::MatchCaseSensitive;
              return !m_list->findItems(QString::fromLatin1(path.name()), exactly).isEmpty();
          },
          *this))
{
    const auto makeForm = [&catalog = m_context.catalog](JsonEditor &json) { return new TokenForm(json, catalog); };
    m_editor->setForm(makeForm);
    m_operations->setForm(makeForm);
    createLayout();
    connectSignals();
    keepTranslated(*this, [this] { retranslate(); });
    onEvents(*this, {QEvent::LanguageChange}, [this] { read(); });
    onEvents(*this, {QEvent::Show}, [this] {
        if (!m_isRead)
            read();
    });
}

/// Deletes the editor before m_context, because it refers to m_context.
TokensPage::~TokensPage()
{
    delete m_editor;
}

void TokensPage::createLayout()
{
    action(Action::New)->setObjectName(u"token.new"_s);
    action(Action::Delete)->setObjectName(u"token.delete"_s);
    action(Action::New)->setShortcut(QKeySequence::New);
    action(Action::Delete)->setShortcut(QKeySequence::Delete);
    action(Action::Delete)->setShortcutContext(Qt::WidgetShortcut); // In the text, Del deletes characters.
    m_list->setRootIsDecorated(false);
    m_list->setUniformRowHeights(true);
    m_list->setAllColumnsShowFocus(true);
    m_list->setSortingEnabled(true);
    m_list->sortByColumn(Name, Qt::AscendingOrder);
    m_list->setColumnCount(4);
    m_list->header()->setStretchLastSection(false);
    m_list->header()->setSectionResizeMode(QHeaderView::ResizeToContents);
    m_list->header()->setSectionResizeMode(Rules, QHeaderView::Stretch);
    m_list->addActions({m_actions.begin(), m_actions.end()});
    m_list->setContextMenuPolicy(Qt::ActionsContextMenu);

    auto *buttons = boxRow(6, {});
    for (QAction *one : m_actions) {
        auto *button = new QToolButton(this);
        button->setDefaultAction(one);
        button->setToolButtonStyle(Qt::ToolButtonTextBesideIcon);
        button->setFocusPolicy(Qt::StrongFocus);
        buttons->addWidget(button);
    }
    buttons->addStretch();
    auto *splitter = named("tokensSplitter", new QSplitter(Qt::Vertical, this));
    splitter->setChildrenCollapsible(false);
    splitter->addWidget(m_list);
    splitter->addWidget(m_editor);
    splitter->setSizes({180, 420});
    auto *content = new QWidget(this);
    boxColumn(10, {buttons, {splitter, 1}}, content);
    m_stack->addWidget(m_nothing);
    m_stack->addWidget(content);
    boxColumn(12, {boxColumn(4, {m_title, m_hint}), {m_stack, 1}}, this)->setContentsMargins(20, 16, 20, 16);
    forwardFocus(*this, *m_list);
}

void TokensPage::connectSignals()
{
    const ClusterClient &client = m_context.client;
    connect(&client, &ClusterClient::reloadNeeded, this, &TokensPage::read);
    connect(&client, &ClusterClient::rightsChanged, this, &TokensPage::showState);
    connect(&client, &ClusterClient::clusterLeft, this, [this] {
        m_isRead = false;
        m_request.cancel();
        m_problem.clear();
        m_list->clear();
        m_editor->close();
        showState();
    });
    connect(&client, &ClusterClient::changed, this, [this](const ChangeEvent &event) {
        if (event.path.kind() == ResourcePath::Kind::Token)
            read();
    });
    connect(action(Action::New), &QAction::triggered, this, [this] { create(); });
    connect(action(Action::Delete), &QAction::triggered, this, &TokensPage::remove);
    connect(m_createFirst, &QPushButton::clicked, this, [this] { create(); });
    connect(m_signIn, &QPushButton::clicked, &client, &ClusterClient::requestSignIn);
    connect(m_list, &QTreeWidget::itemActivated, m_editor, qOverload<>(&QWidget::setFocus));
    connect(m_list, &QTreeWidget::currentItemChanged, this, &TokensPage::showCurrent);
    connect(m_operations, &ResourceOperations::created, this,
            [this](const ResourcePath &path) { select(QString::fromLatin1(path.text())); });
    connect(m_operations, &ResourceOperations::deleted, this, [this] {
        m_editor->close();
        read();
    });
}

// ---- Reading

void TokensPage::read()
{
    if (!isVisible()) {
        m_isRead = false; // It reads them when it is shown.
        return;
    }
    m_request = m_context.client.send(ApiRequest::get(ResourcePath::tokens()), this,
                                      [this](const ApiResponse &response) { showTokens(response); });
}

void TokensPage::showTokens(const ApiResponse &response)
{
    if (m_selection.isEmpty() && m_editor->path())
        m_selection = m_editor->path()->text();
    const auto members = response.ok() ? parseCollection(response.body) : std::nullopt;
    m_isRead = members.has_value();
    m_problem = m_isRead ? QString() : response.reason();
    const QSignalBlocker blocker(m_list); // The editor keeps its resource meanwhile.
    m_list->clear();
    for (const CollectionMember &member : members.value_or(QList<CollectionMember>())) {
        const auto token = parseToken(withoutIndent(member.text));
        if (!token)
            continue;
        const bool isLimited = token->expires != std::numeric_limits<qint64>::max();
        const qint64 changedAt = parseTime(member.updatedAt).value_or(0);
        auto *item = new QTreeWidgetItem(m_list,
                                         {QString::fromUtf8(token->name), summaryOf(token->rules),
                                          isLimited ? timeText(token->expires) : tr("never"),
                                          ageText(changedAt, nowMicroseconds())});
        if (token->isRevoked) {
            //: State of a token, in place of the time at which it expires.
            item->setText(Expires, tr("secret revoked"));
            item->setToolTip(Expires,
                             tr("This token cannot be used. Delete it, or save a change to get a new secret."));
        }
        item->setToolTip(Rules, item->text(Rules));
        item->setToolTip(Changed, timeText(changedAt));
        if (m_selection == "/tokens/" + token->name)
            m_list->setCurrentItem(item);
    }
    // If the shown token was deleted elsewhere, the editor still shows it.
    if (m_selection.isEmpty())
        m_list->setCurrentItem(m_list->topLevelItem(0));
    m_selection.clear();
    showState();
}

// ---- Display

std::optional<ResourcePath> TokensPage::current() const
{
    const QTreeWidgetItem *item = m_list->currentItem();
    const auto path = ResourcePath::tokens().member(item ? item->text(Name).toUtf8() : QByteArray());
    return path ? std::optional(*path) : std::nullopt;
}

void TokensPage::showCurrent()
{
    const std::optional<ResourcePath> path = current();
    if (path)
        m_editor->open(*path);
    action(Action::Delete)->setEnabled(path && m_context.client.mayWrite(ResourcePath::tokens()));
}

void TokensPage::showState()
{
    const ClusterClient &client = m_context.client;
    const bool isOpen = client.status().isOpen;
    const bool mayWrite = client.ownToken() && client.mayWrite(ResourcePath::tokens());
    action(Action::New)->setEnabled(mayWrite);
    m_createFirst->setVisible(mayWrite && m_isRead);
    const bool isForbidden = client.readable("/tokens") == Readable::Nothing;
    m_signIn->setVisible(isForbidden);
    m_signIn->setText(RightsNotice::buttonText(client));
    m_hint->setText(client.ownToken()
                        //: %1: name of a token.
                        ? tr("You use the token “%1”.").arg(QString::fromUtf8(client.ownToken()->name))
                        : QString());
    if (isOpen)
        m_nothing->setTexts(
            tr("This cluster is open to everyone"),
            tr("Anyone who can reach a node can read and change everything, without a token. To protect the cluster, "
               "start its nodes with a cluster key. Create the key with nesoid --new-cluster-key FILE."));
    else if (isForbidden)
        m_nothing->setTexts(tr("No access"),
                            tr("Your token does not have permission to read tokens. Use an administrator’s token."));
    else if (!m_problem.isEmpty())
        m_nothing->setTexts(tr("The tokens cannot be shown"), m_problem);
    else if (!m_isRead)
        m_nothing->setTexts(tr("Reading tokens…"), {});
    else
        m_nothing->setTexts(tr("There are no tokens yet"),
                            tr("Create one for each application or person. A token defines what its owner has "
                               "permission to read and change."));
    m_stack->setCurrentIndex(!isOpen && (m_list->topLevelItemCount() > 0 || m_editor->path()) ? 1 : 0);
    showCurrent();
}

void TokensPage::retranslate()
{
    m_title->setText(tr("Tokens"));
    action(Action::New)->setText(tr("&New Token…"));
    action(Action::Delete)->setText(tr("De&lete Token…"));
    m_createFirst->setText(tr("New Token…"));
    m_editor->setHint(tr("No token selected"), tr("Choose one in the list to see and change its rules."));
    m_list->setAccessibleName(tr("Tokens"));
    m_list->setHeaderLabels({tr("Name"), tr("Rules"), tr("Expires"), tr("Changed")});
    showState();
}

// ---- Actions

void TokensPage::select(const QString &selection)
{
    m_selection = selection.toLatin1();
    read();
}

void TokensPage::create(const QString &application)
{
    if (!action(Action::New)->isEnabled())
        return;
    CreateDialog &dialog = m_operations->create(ResourcePath::tokens(), R"({"allow": {}})");
    auto *field = new ApplicationField(m_context.catalog, dialog);
    field->setText(application.section(u'/', -1));
    if (application.isEmpty())
        field->setFocus();
}

void TokensPage::remove()
{
    if (const std::optional<ResourcePath> path = current())
        m_operations->remove({*path});
}

QList<ConsolePage::Entry> TokensPage::entries() const
{
    using Menu = WindowMenus::Menu;
    using Edit = ResourceEditor::Action;
    return {{Menu::File, action(Action::New)},
            {Menu::File, m_editor->action(Edit::Save)},
            {Menu::Edit, action(Action::Delete)},
            {Menu::Edit, m_editor->action(Edit::Discard)},
            {Menu::Edit, m_editor->action(Edit::Merge)},
            {Menu::View, m_editor->action(Edit::Reload)},
            {Menu::View, m_editor->action(Edit::ShowHistory)}};
}

ConsolePage tokensPage(const PageContext &context)
{
    auto *widget = new TokensPage(context);
    const Page page{pageId::tokens, symbol(pageId::tokens), [] { return TokensPage::tr("Tokens"); }, widget,
                    [widget](const QString &selection) { widget->select(selection); }};
    return {page, widget->entries(), [widget](const QString &selection) { widget->create(selection); }};
}

} // namespace nesoi
