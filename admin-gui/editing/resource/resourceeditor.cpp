// SPDX-FileCopyrightText: 2026 The Nesoi authors
// SPDX-License-Identifier: Apache-2.0

#include "editing/resource/resourceeditor.h"

#include "client/jobs/applicationfile.h"
#include "client/transport/clusterclient.h"
#include "editing/form/documenteditor.h"
#include "editing/places.h"
#include "editing/resource/editorhints.h"
#include "editing/resource/policylock.h"
#include "editing/resource/resourceheader.h"
#include "editor/jsoneditor.h"
#include "shell/banner/bannerstack.h"
#include "shell/language/keeptranslated.h"
#include "shell/look/boxes.h"
#include "shell/look/controls.h"
#include "shell/look/emptystate.h"
#include "shell/look/symbol.h"

#include <QAction>
#include <QClipboard>
#include <QGuiApplication>
#include <QMenu>
#include <QPushButton>
#include <QStackedWidget>
#include <QTabBar>
#include <QToolButton>

#include <utility>

namespace nesoi
{

using namespace Qt::StringLiterals;
using namespace std::chrono_literals;

namespace
{

constexpr auto bannerLifetime = 4s; // How long messages such as "Copied" are shown.
// The previous resource stays visible for this time while the next one is read. This avoids flicker.
constexpr auto loadingDelay = 250ms;

QString textOf(const ResourcePath &path)
{
    return QString::fromLatin1(path.text());
}

} // namespace

ResourceEditor::ResourceEditor(PageContext &context, QWidget *parent)
    : QWidget(parent)
    , m_context(context)
    , m_stack(named("resourceStack", new QStackedWidget(this)))
    , m_nothing(new EmptyState(symbol(u"edit"_s), this))
    , m_retry(m_nothing->addButton())
    , m_resourceView(new QWidget(this))
    , m_header(new ResourceHeader(m_resourceView))
    , m_lock(named("policyLock", new PolicyLock(context.client, m_resourceView)))
    , m_saveButton(named("save", new QPushButton(m_resourceView)))
    , m_discardButton(named("discard", new QPushButton(m_resourceView)))
    , m_more(named("more", new QToolButton(m_resourceView)))
    , m_document(new DocumentEditor(m_resourceView))
    , m_session(new EditSession(context, *m_document))
{
    makeActions();
    createLayout();
    connect(m_session, &EditSession::changed, this, &ResourceEditor::showState);
    connect(m_session, &EditSession::partnerChanged, this, &ResourceEditor::schemaChanged);
    connect(m_session, &EditSession::rolloutStarted, this, &ResourceEditor::rolloutStarted);
    connect(m_session, &EditSession::read, this, &ResourceEditor::read);
    connect(m_retry, &QPushButton::clicked, m_session, &EditSession::readAgain);
    const auto readPolicy = [this] { m_lock->read(path()); };
    connect(this, &ResourceEditor::pathChanged, this, readPolicy);
    connect(this, &ResourceEditor::editedChanged, this, readPolicy);
    connect(m_lock, &PolicyLock::changed, this, [this] {
        enableActions();
        Q_EMIT policyChanged(m_lock->needsApproval());
    });
    m_loadingTimer.setSingleShot(true);
    connect(&m_loadingTimer, &QTimer::timeout, this, &ResourceEditor::showState);
    keepTranslated(*this, [this] { retranslate(); });
    close();
}

void ResourceEditor::makeActions()
{
    const auto add = [this](Action one, const QString &name, const std::function<void()> &run) {
        m_actions.at(static_cast<size_t>(one)) = new QAction(this);
        action(one)->setObjectName(u"resource."_s + name);
        connect(action(one), &QAction::triggered, this, run);
    };
    add(Action::Save, u"save"_s, [this] { save(); });
    add(Action::Discard, u"discard"_s, [this] { shown().discard(); });
    add(Action::Merge, u"merge"_s, [this] { shown().merge(); });
    add(Action::ShowChanged, u"showChanged"_s, [this] { shown().showChanged(); });
    add(Action::CopyPath, u"copyPath"_s, [this] { copy(textOf(*shownPath()), tr("The path was copied.")); });
    add(Action::CopyGet, u"copyGet"_s, [this] { copyCurl(false); });
    add(Action::CopyPut, u"copyPut"_s, [this] { copyCurl(true); });
    add(Action::Reload, u"reload"_s, [this] { shown().readAgain(); });
    add(Action::ShowHistory, u"history"_s, [this] { m_context.open({pageId::changes, textOf(*shownPath())}); });
    action(Action::Save)->setShortcut(QKeySequence::Save);
    action(Action::Reload)->setShortcut(QKeySequence::Refresh);
    action(Action::ShowHistory)->setIcon(symbol(pageId::changes));
    action(Action::CopyPath)->setIcon(symbol(u"copy"_s));
}

void ResourceEditor::createLayout()
{
    m_retry->setObjectName(u"retryRead"_s);
    m_saveButton->setAutoDefault(false);
    m_saveButton->setDefault(true); // Only for the appearance: outside of dialogs, Enter does not press it.
    m_discardButton->setAutoDefault(false);
    connect(m_saveButton, &QPushButton::clicked, this, &ResourceEditor::save);
    connect(m_discardButton, &QPushButton::clicked, action(Action::Discard), &QAction::trigger);
    m_more->setPopupMode(QToolButton::InstantPopup);
    m_more->setFocusPolicy(Qt::StrongFocus);
    auto *menu = new QMenu(m_more);
    menu->addAction(action(Action::ShowHistory));
    menu->addSeparator();
    menu->addActions({action(Action::CopyPath), action(Action::CopyGet), action(Action::CopyPut)});
    m_more->setMenu(menu);
    m_header->addMark(m_lock);
    m_header->addButton(m_discardButton);
    m_header->addButton(m_saveButton);
    m_header->addButton(m_more);

    boxColumn(12, {m_header, named("hints", new EditorHints(m_context, *m_session)), {m_document, 1}}, m_resourceView);
    m_stack->addWidget(m_nothing);
    m_stack->addWidget(m_resourceView);
    boxColumn(0, {m_stack}, this);
    forwardFocus(*this, *m_document);
    setTabOrder(m_more, m_document->tabBar()); // Otherwise, the Tab key would skip the tabs.
}

void ResourceEditor::addMoreActions(const QList<QAction *> &actions)
{
    m_more->menu()->addSeparator();
    m_more->menu()->addActions(actions);
}

void ResourceEditor::setHint(const QString &title, const QString &hint)
{
    m_hintTitle = title;
    m_hint = hint;
    showState();
}

void ResourceEditor::addButton(QWidget *button)
{
    m_header->addButton(button, m_saveButton);
    setTabOrder(m_discardButton, button);
}

// ---- Tabs

QWidget *ResourceEditor::addSchemaTab(EditSession::Proposer propose)
{
    auto *text = named("schema", new DocumentEditor);
    m_schema = new EditSession(m_context, *text, std::move(propose));
    m_schemaTab = new QWidget;
    boxColumn(8, {new EditorHints(m_context, *m_schema), {text, 1}}, m_schemaTab);
    m_schemaTab->setFocusProxy(text);
    json().addStandIn(&text->json());
    //: Tab: the JSON Schema of an application.
    m_document->addPage(m_schemaTab, [] { return tr("Schema"); });
    connect(m_schema, &EditSession::changed, this, &ResourceEditor::showState);
    connect(m_document, &QTabWidget::currentChanged, this, &ResourceEditor::followSchema);
    connect(this, &ResourceEditor::pathChanged, this, &ResourceEditor::followSchema);
    return m_schemaTab;
}

void ResourceEditor::followSchema()
{
    const bool isShown = path() && m_document->currentWidget() == m_schemaTab;
    if (!isShown && !m_schema->state().path)
        return;
    m_schema->open(std::nullopt); // Clears the text, which may belong to another application.
    if (isShown)
        m_schema->open(path()->part(ResourceKind::Schema));
}

EditSession &ResourceEditor::shown() const
{
    return m_schema && m_schema->state().path ? *m_schema : *m_session;
}

void ResourceEditor::showTab(QWidget *widget)
{
    m_document->setCurrentWidget(widget);
}

// ---- The resource

void ResourceEditor::open(const ResourcePath &path)
{
    if (this->path() == path)
        return;
    if (path.kind() == ResourceKind::Application)
        m_document->addConfiguration();
    m_hit = {};
    m_loadingTimer.start(loadingDelay);
    m_header->setName(QString::fromLatin1(path.name()), textOf(path));
    json().setTextName(tr("JSON of %1").arg(textOf(path)));
    m_session->open(path);
    Q_EMIT pathChanged();
}

void ResourceEditor::close()
{
    m_session->open(std::nullopt);
    Q_EMIT pathChanged();
}

void ResourceEditor::selectHit(const Place &place)
{
    if (!path() || textOf(*path()) != place.selection)
        return;
    m_hit = place.hit;
    showState();
}

void ResourceEditor::edit(const QByteArray &document)
{
    m_document->setCurrentIndex(0);
    m_document->replaceText(document);
    m_document->restoreFocus();
}

QByteArray ResourceEditor::document() const
{
    return m_document->text();
}

bool ResourceEditor::isValid() const
{
    const bool isValid = m_document->isValid();
    if (!isValid)
        m_document->goToError();
    return isValid;
}

bool ResourceEditor::mayWriteInEmergency() const
{
    const ClusterClient &client = m_context.client;
    return base() && client.mayWrite(*path()) && (!m_lock->policy() || client.mayBypass(*m_lock->policy()));
}

JsonEditor &ResourceEditor::json() const
{
    return m_document->json();
}

bool ResourceEditor::isInText(const QWidget *widget) const
{
    while (widget && !qobject_cast<const JsonEditor *>(widget))
        widget = widget->parentWidget();
    return widget && isAncestorOf(widget);
}

void ResourceEditor::copyCurl(bool writes)
{
    const EditSession::State &state = shown().state();
    ApiRequest request = ApiRequest::get(*state.path);
    if (writes) {
        const QByteArray text = shown().document().text();
        request = shown().document().isValid() ? makeWriteRequest(*state.path, text, state.base->etag, state.base->text)
                                               : ApiRequest::replace(*state.path, text, state.base->etag);
    }
    copy(toCurl(request, m_context.client.state().node, !m_context.client.credentials().token.isEmpty()),
         writes ? tr("The command that writes it was copied.") : tr("The command that reads it was copied."));
}

void ResourceEditor::copy(const QString &text, const QString &what)
{
    QGuiApplication::clipboard()->setText(text);
    m_context.banners.post(Banner::done(what, u"copied"_s, bannerLifetime));
}

// ---- Display

void ResourceEditor::showState()
{
    const EditSession::State &state = shown().state();
    if (base())
        m_stack->setCurrentWidget(m_resourceView);
    else
        showNothing();
    if (state.base) {
        m_header->setState(state.base->updatedAt, state.theirs ? QString() : state.author);
        QString remark;
        if (state.isSaving)
            //: Beside the name of a resource: its changes are being sent to the node.
            remark = tr("Saving…");
        else if (state.isEdited || isEdited())
            //: Beside the name of a resource: it has unsaved changes.
            remark = tr("Edited");
        m_header->setRemark(remark);
    }
    enableActions();
    if (base() && !m_hit.text.isEmpty())
        m_document->select(std::exchange(m_hit, {}));
    if (std::exchange(m_wasEdited, isEdited()) != isEdited())
        Q_EMIT editedChanged(isEdited());
}

/// Says why no resource is shown.
void ResourceEditor::showNothing()
{
    const EditSession::State &state = m_session->state();
    const bool isReading = state.path && !state.isGone && state.readFailure.isEmpty();
    if (!isReading || !m_loadingTimer.isActive())
        m_stack->setCurrentWidget(m_nothing);
    m_retry->setVisible(!state.readFailure.isEmpty());
    if (!state.path)
        m_nothing->setTexts(m_hintTitle, m_hint);
    else if (state.isGone)
        //: %1: path of a resource.
        m_nothing->setTexts(tr("%1 does not exist").arg(textOf(*state.path)), tr("It may have been deleted."));
    else if (!isReading)
        //: %1: path of a resource.
        m_nothing->setTexts(tr("%1 could not be read").arg(textOf(*state.path)), state.readFailure);
    else
        //: While a resource is being read. %1: its path.
        m_nothing->setTexts(tr("Reading %1…").arg(textOf(*state.path)), {});
}

void ResourceEditor::enableActions()
{
    const EditSession::State &state = shown().state();
    action(Action::Save)->setEnabled(shown().canSave());
    action(Action::Discard)->setEnabled(state.isEdited);
    action(Action::Merge)->setEnabled(state.theirs.has_value());
    action(Action::ShowChanged)->setEnabled(state.theirs.has_value());
    for (const Action one : {Action::CopyPath, Action::CopyGet, Action::Reload, Action::ShowHistory})
        action(one)->setEnabled(state.path.has_value());
    action(Action::CopyPut)->setEnabled(state.base.has_value());
    m_saveButton->setEnabled(shown().canSave());
    m_discardButton->setVisible(state.isEdited);

    const bool saves = !m_lock->needsApproval() || state.path != path() || state.isGone;
    //: Button: shows a change, and then asks other people to approve it.
    const QString propose = tr("Propose…");
    //: Shows the changes to a resource before they are sent.
    action(Action::Save)->setText(saves ? tr("&Save…") : propose);
    //: Button: shows the changes to a resource before they are sent.
    m_saveButton->setText(saves ? tr("Save…") : propose);
}

void ResourceEditor::retranslate()
{
    action(Action::Discard)->setText(tr("&Discard Changes"));
    //: Merges the user's own changes with those that another user made meanwhile.
    action(Action::Merge)->setText(tr("&Merge…"));
    action(Action::ShowChanged)->setText(tr("Show What &Changed Elsewhere"));
    action(Action::CopyPath)->setText(tr("Copy Pat&h"));
    //: curl is a program; GET is an HTTP method.
    action(Action::CopyGet)->setText(tr("Copy as curl (&GET)"));
    //: curl is a program; PUT is an HTTP method.
    action(Action::CopyPut)->setText(tr("Copy as curl (PUT)"));
    action(Action::Reload)->setText(tr("&Read Again"));
    //: Shows all versions of a resource.
    action(Action::ShowHistory)->setText(tr("&History"));
    m_saveButton->setToolTip(tr("Shows the difference before anything is sent (%1)")
                                 .arg(QKeySequence(QKeySequence::Save).toString(QKeySequence::NativeText)));
    m_discardButton->setText(tr("Discard"));
    m_discardButton->setToolTip(tr("Reverts to the version stored on the node. You can undo this."));
    //: Button: opens a menu with more actions.
    m_more->setText(tr("More"));
    m_retry->setText(tr("Retry"));
    if (path())
        json().setTextName(tr("JSON of %1").arg(textOf(*path())));
    showState();
}

} // namespace nesoi
