// SPDX-FileCopyrightText: 2026 The Nesoi authors
// SPDX-License-Identifier: Apache-2.0

#include "editing/resource/resourceeditor.h"

#include "client/jobs/applicationfile.h"
#include "client/transport/clusterclient.h"
#include "editing/form/documenteditor.h"
#include "editing/places.h"
#include "editing/resource/changedialog.h"
#include "editing/resource/mergedialog.h"
#include "editing/resource/resourceheader.h"
#include "editing/resource/resourcewatch.h"
#include "editing/resource/secretdialog.h"
#include "editor/errortext.h"
#include "editor/jsoneditor.h"
#include "editor/pane/codepane.h"
#include "editor/reviewdialog.h"
#include "editor/text/jsontext.h"
#include "shell/banner/bannerstack.h"
#include "shell/language/keeptranslated.h"
#include "shell/look/emptystate.h"
#include "shell/look/focusforwarder.h"
#include "shell/look/symbol.h"

#include <QAction>
#include <QClipboard>
#include <QGuiApplication>
#include <QMenu>
#include <QPushButton>
#include <QStackedWidget>
#include <QToolButton>
#include <QVBoxLayout>

namespace nesoi
{

using namespace Qt::StringLiterals;
using namespace std::chrono_literals;

using Kind = WriteOutcome::Kind;

namespace
{

constexpr auto bannerLifetime = 4s; // How long messages such as "Saved" are shown.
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
    , m_watch(new ResourceWatch(context.client, this))
    , m_stack(new QStackedWidget(this))
    , m_nothing(new EmptyState(symbol(u"edit"_s), this))
    , m_retry(m_nothing->addButton())
    , m_resourceView(new QWidget(this))
    , m_header(new ResourceHeader(m_resourceView))
    , m_saveButton(new QPushButton(m_resourceView))
    , m_discardButton(new QPushButton(m_resourceView))
    , m_more(new QToolButton(m_resourceView))
    , m_hints(new BannerStack(m_resourceView))
    , m_document(new DocumentEditor(m_resourceView))
    , m_json(&m_document->json())
{
    makeActions();
    createLayout();
    connect(m_watch, &ResourceWatch::read, this, &ResourceEditor::processVersion);
    connect(m_watch, &ResourceWatch::gone, this, &ResourceEditor::resourceGone);
    connect(m_watch, &ResourceWatch::failed, this, &ResourceEditor::readFailed);
    connect(m_json, &JsonEditor::textChanged, this, &ResourceEditor::textEdited);
    connect(m_json, &JsonEditor::modificationChanged, this, &ResourceEditor::textEdited);
    connect(m_retry, &QPushButton::clicked, m_watch, &ResourceWatch::readNow);
    m_loadingTimer.setSingleShot(true);
    connect(&m_loadingTimer, &QTimer::timeout, this, &ResourceEditor::showState);
    connect(m_hints, &BannerStack::focusLost, m_document, &DocumentEditor::restoreFocus);
    connect(&context.client, &ClusterClient::reloadNeeded, this, [this] {
        // An earlier text could not be sent because no node answered. This has changed, but the user decides whether to
        // send it.
        if (m_failure && m_failure->kind == Kind::Unreached)
            m_failure.reset();
        showHints();
    });
    connect(&context.client, &ClusterClient::rightsChanged, this, [this] {
        showHints();
        showState();
    });
    m_json->setCheck([this](const QByteArray &json) {
        return m_path ? findProblem(*m_path, json, m_base ? &*m_base : nullptr) : std::nullopt;
    });
    keepTranslated(*this, [this] { retranslate(); });
    close();
}

ResourceEditor::~ResourceEditor() = default;

void ResourceEditor::makeActions()
{
    const std::array<void (ResourceEditor::*)(), 4> own{&ResourceEditor::save, &ResourceEditor::discard,
                                                        &ResourceEditor::merge, &ResourceEditor::showChanged};
    for (QAction *&action : m_actions)
        action = new QAction(this);
    for (size_t i = 0; i < own.size(); ++i)
        connect(m_actions.at(i), &QAction::triggered, this, own.at(i));
    connect(action(Action::Reload), &QAction::triggered, m_watch, &ResourceWatch::readNow);
    connect(action(Action::ShowHistory), &QAction::triggered, this, [this] {
        m_context.open({pageId::changes, textOf(*m_path)});
    });
    connect(action(Action::CopyPath), &QAction::triggered, this,
            [this] { copy(textOf(*m_path), tr("The path was copied.")); });
    connect(action(Action::CopyGet), &QAction::triggered, this, [this] {
        copy(toCurl(ApiRequest::get(*m_path), m_context.client.state().node, hasToken()),
             tr("The command that reads it was copied."));
    });
    connect(action(Action::CopyPut), &QAction::triggered, this, [this] {
        const ApiRequest request = m_json->isValid() ? makeWriteRequest(*m_path, m_json->text(), m_base->etag)
                                                     : ApiRequest::replace(*m_path, m_json->text(), m_base->etag);
        copy(toCurl(request, m_context.client.state().node, hasToken()), tr("The command that writes it was copied."));
    });
    action(Action::Save)->setShortcut(QKeySequence::Save);
    action(Action::Reload)->setShortcut(QKeySequence::Refresh);
    action(Action::Save)->setObjectName(u"resource.save"_s);
    action(Action::Discard)->setObjectName(u"resource.discard"_s);
    action(Action::Merge)->setObjectName(u"resource.merge"_s);
    action(Action::ShowChanged)->setObjectName(u"resource.showChanged"_s);
    action(Action::CopyPath)->setObjectName(u"resource.copyPath"_s);
    action(Action::CopyGet)->setObjectName(u"resource.copyGet"_s);
    action(Action::CopyPut)->setObjectName(u"resource.copyPut"_s);
    action(Action::Reload)->setObjectName(u"resource.reload"_s);
    action(Action::ShowHistory)->setObjectName(u"resource.history"_s);
    action(Action::ShowHistory)->setIcon(symbol(pageId::changes));
    action(Action::CopyPath)->setIcon(symbol(u"copy"_s));
}

void ResourceEditor::createLayout()
{
    m_stack->setObjectName(u"resourceStack"_s);
    m_saveButton->setObjectName(u"save"_s);
    m_discardButton->setObjectName(u"discard"_s);
    m_more->setObjectName(u"more"_s);
    m_retry->setObjectName(u"retryRead"_s);
    m_hints->setObjectName(u"hints"_s);
    m_saveButton->setAutoDefault(false);
    m_saveButton->setDefault(true); // Only for the appearance: outside of dialogs, Enter does not press it.
    m_discardButton->setAutoDefault(false);
    connect(m_saveButton, &QPushButton::clicked, this, &ResourceEditor::save);
    connect(m_discardButton, &QPushButton::clicked, this, &ResourceEditor::discard);
    m_more->setPopupMode(QToolButton::InstantPopup);
    m_more->setFocusPolicy(Qt::StrongFocus);
    auto *menu = new QMenu(m_more);
    menu->addAction(action(Action::ShowHistory));
    menu->addSeparator();
    menu->addActions({action(Action::CopyPath), action(Action::CopyGet), action(Action::CopyPut)});
    m_more->setMenu(menu);
    m_header->addButton(m_discardButton);
    m_header->addButton(m_saveButton);
    m_header->addButton(m_more);

    auto *content = new QVBoxLayout(m_resourceView);
    content->setContentsMargins(0, 0, 0, 0);
    content->setSpacing(12);
    content->addWidget(m_header);
    content->addWidget(m_hints);
    content->addWidget(m_document, 1);

    m_stack->addWidget(m_nothing);
    m_stack->addWidget(m_resourceView);
    auto *column = new QVBoxLayout(this);
    column->setContentsMargins(0, 0, 0, 0);
    column->addWidget(m_stack);
    new FocusForwarder(*this, *m_document);
}

bool ResourceEditor::hasToken() const
{
    return !m_context.client.credentials().token.isEmpty();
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

// ---- Open and close

void ResourceEditor::setForm(const ResourceForm::Maker &makeForm)
{
    m_document->setForm(makeForm);
}

void ResourceEditor::open(const ResourcePath &path)
{
    if (m_path == path)
        return;
    reset();
    m_path = path;
    m_loadingTimer.start(loadingDelay);
    m_header->setName(QString::fromLatin1(path.name()), textOf(path));
    m_json->setTextName(tr("JSON of %1").arg(textOf(path)));
    m_watch->follow(path);
    showState();
    Q_EMIT pathChanged();
}

void ResourceEditor::close()
{
    reset();
    m_isSettingText = true;
    m_json->setText({});
    m_isSettingText = false;
    showHints();
    showState();
    Q_EMIT pathChanged();
}

void ResourceEditor::reset()
{
    m_watch->stop();
    m_path.reset();
    m_base.reset();
    m_theirs.reset();
    m_isGone = false;
    m_readFailure.clear();
    m_failure.reset();
    m_writer = nullptr; // It continues, and finishedElsewhere() handles its result.
    showHints();
}

bool ResourceEditor::isEdited() const
{
    return m_base && m_json->isModified();
}

// ---- Changes of the resource

void ResourceEditor::processVersion(const ResourceSnapshot &theirs)
{
    const bool wasGone = std::exchange(m_isGone, false);
    m_readFailure.clear();
    if (!m_base) {
        showFirstVersion(theirs);
    } else if (theirs.text == m_base->text) {
        setBase(theirs);
    } else if (!isEdited()) {
        showVersion(theirs);
    } else if (theirs.text == canonicalJson(m_json->text(), m_path->text())) {
        setBase(theirs);
        m_json->setModified(false);
    } else {
        m_theirs = theirs;
    }
    if (wasGone)
        m_failure.reset();
    showHints();
    showState();
    Q_EMIT read(theirs);
}

/// Shows the resource for the first time. If there is a draft, restores it. The user can undo its changes.
void ResourceEditor::showFirstVersion(const ResourceSnapshot &theirs)
{
    const Draft *kept = m_context.drafts.find(*m_path);
    if (!kept) {
        showVersion(theirs);
        return;
    }
    const Draft draft = *kept;
    showVersion(draft.base);
    m_isSettingText = true;
    m_json->replaceText(draft.text);
    m_isSettingText = false;
    processVersion(theirs);
}

/// Makes this version the one that is edited, without changing the text.
void ResourceEditor::setBase(const ResourceSnapshot &base)
{
    m_base = base;
    m_theirs.reset();
    m_watch->setKnownEtag(base.etag);
    if (isEdited())
        updateDraft();
}

/// Replaces the text, and keeps the position of the cursor and of the scroll bar.
void ResourceEditor::showVersion(const ResourceSnapshot &fresh)
{
    const bool isFirst = !m_base;
    m_base = fresh;
    m_theirs.reset();
    CodePane &pane = m_json->pane();
    const int line = pane.firstVisibleLine();
    int caretLine = 0;
    int caretColumn = 0;
    pane.getCursorPosition(&caretLine, &caretColumn);
    m_isSettingText = true;
    m_json->setReadOnly(false);
    m_json->setText(fresh.text);
    m_isSettingText = false;
    if (isFirst)
        return;
    pane.setCursorPosition(std::min(caretLine, pane.lines() - 1), caretColumn);
    pane.setFirstVisibleLine(line);
}

void ResourceEditor::resourceGone()
{
    m_isGone = true;
    m_readFailure.clear();
    m_theirs.reset();
    if (const Draft *draft = m_path && !m_base ? m_context.drafts.find(*m_path) : nullptr) {
        const Draft kept = *draft;
        showVersion(kept.base);
        m_isSettingText = true;
        m_json->replaceText(kept.text);
        m_isSettingText = false;
    }
    showHints();
    showState();
}

void ResourceEditor::readFailed(const QString &reason)
{
    m_readFailure = reason; // If the resource is already shown, the window says that it may be out of date.
    showState();
}

// ---- Actions of the user

void ResourceEditor::textEdited()
{
    if (m_isSettingText || !m_base)
        return;
    updateDraft();
    if (m_failure && m_failure->kind == Kind::Refused) {
        m_failure.reset(); // It was about the previous text.
        showHints();
    }
    showState();
}

void ResourceEditor::updateDraft()
{
    const bool hadDraft = m_context.drafts.contains(*m_path);
    if (isEdited())
        m_context.drafts.put(*m_path, {*m_base, m_json->text()});
    else
        m_context.drafts.remove(*m_path);
    if (hadDraft != isEdited())
        Q_EMIT editedChanged(isEdited());
}

void ResourceEditor::discard()
{
    if (!isEdited())
        return;
    const ResourceSnapshot to = m_theirs ? *m_theirs : *m_base;
    m_json->replaceText(to.text);
    setBase(to);
    m_json->setModified(false);
    m_failure.reset();
    showHints();
    showState();
}

void ResourceEditor::useTheirs()
{
    if (m_theirs)
        discard();
    m_document->restoreFocus();
}

void ResourceEditor::save()
{
    if (!m_base || m_writer || (!isEdited() && !m_isGone))
        return;
    if (!m_json->isValid()) {
        m_document->goToError();
        return;
    }
    if (m_isGone) {
        review({});
    } else if (m_theirs) {
        merge();
    } else if (canonicalJson(m_json->text(), m_path->text()) == m_base->text) {
        // Only the format differs, so there is nothing to send.
        m_json->replaceText(m_base->text);
        m_json->setModified(false);
    } else {
        review(*m_base);
    }
}

void ResourceEditor::review(const ResourceSnapshot &base)
{
    const QByteArray text = m_json->text();
    ReviewedChange change;
    change.kind = base.etag.isEmpty() ? ReviewedChange::Kind::Create : ReviewedChange::Kind::Replace;
    change.path = textOf(*m_path);
    change.node = m_context.client.state().node.toText();
    change.before = base.text;
    change.after = text;
    auto *dialog = new ReviewDialog(change, this);
    dialog->setAttribute(Qt::WA_DeleteOnClose);
    connect(this, &ResourceEditor::pathChanged, dialog, &QDialog::reject);
    connect(dialog, &QDialog::accepted, this, [this, text, base] { send(text, base); });
    connect(dialog, &QDialog::rejected, this, [this] { m_document->restoreFocus(); });
    dialog->open();
}

void ResourceEditor::send(const QByteArray &text, const ResourceSnapshot &base)
{
    m_failure.reset();
    auto *writer = new ResourceWriter(m_context.client, *m_path, text, base, this);
    m_writer = writer;
    m_sent = text;
    connect(writer, &ResourceWriter::finished, this,
            [this, writer](const WriteOutcome &outcome) { finished(writer, outcome); });
    writer->start();
    showHints();
    showState();
    m_document->restoreFocus();
}

void ResourceEditor::finished(ResourceWriter *writer, const WriteOutcome &outcome)
{
    writer->deleteLater();
    if (outcome.kind == Kind::Written) {
        const Draft *draft = m_context.drafts.find(writer->path());
        if (draft && draft->text == writer->text())
            m_context.drafts.remove(writer->path());
        showSecret(writer->path(), outcome.secret, this); // If a deleted token was created again.
    }
    if (writer != m_writer) {
        finishedElsewhere(writer->path(), outcome);
        return;
    }
    m_writer = nullptr;
    switch (outcome.kind) {
    case Kind::Written:
        written(writer->text(), outcome.now);
        break;
    case Kind::Conflict:
        processVersion(outcome.now);
        merge(); // Does nothing if the text is the same as the one of the other user.
        break;
    case Kind::Gone:
        m_isGone = true;
        break;
    case Kind::Refused:
        m_failure = outcome;
        if (outcome.problem && !outcome.problem->pointer.isNull()) {
            m_json->showProblem(*outcome.problem);
            m_document->goToError();
        }
        break;
    case Kind::Unreached:
        m_failure = outcome;
        break;
    }
    showHints();
    showState();
}

/// Handles the result if the user has opened another resource meanwhile.
void ResourceEditor::finishedElsewhere(const ResourcePath &path, const WriteOutcome &outcome)
{
    if (outcome.kind == Kind::Written) {
        Q_EMIT saved(path);
        return;
    }
    //: %1: path of a resource.
    Banner banner = Banner::failed(tr("%1 was not saved").arg(textOf(path)), outcome.reason);
    //: Button: shows the resource that could not be saved.
    banner.actions = {{tr("Show it"), [this, path] { open(path); }}};
    banner.key = u"save:"_s + textOf(path);
    m_context.banners.post(banner);
}

void ResourceEditor::written(const QByteArray &sent, const ResourceSnapshot &now)
{
    const bool hasChangedSince = m_json->text() != sent;
    m_isGone = false;
    if (!hasChangedSince && m_json->text() != now.text) {
        const int line = m_json->pane().firstVisibleLine();
        m_json->replaceText(now.text);
        m_json->pane().setFirstVisibleLine(line);
    }
    if (!hasChangedSince)
        m_json->setModified(false);
    setBase(now);
    updateDraft();
    //: %1: path of a resource.
    m_context.banners.post(Banner::done(tr("%1 was saved").arg(textOf(*m_path)), u"saved"_s, bannerLifetime));
    Q_EMIT saved(*m_path);
    Q_EMIT read(now);
}

void ResourceEditor::merge()
{
    if (!m_theirs || !isEdited())
        return;
    const auto check
        = [path = *m_path, theirs = *m_theirs](const QByteArray &json) { return findProblem(path, json, &theirs); };
    auto *dialog = new MergeDialog({m_base->text, m_json->text(), m_theirs->text}, textOf(*m_path), check, this);
    dialog->setAttribute(Qt::WA_DeleteOnClose);
    connect(this, &ResourceEditor::pathChanged, dialog, &QDialog::reject);
    connect(dialog, &QDialog::accepted, this,
            [this, dialog, theirs = *m_theirs] { applyMerged(dialog->mergedText(), theirs); });
    connect(dialog, &QDialog::rejected, this, [this] { m_document->restoreFocus(); });
    dialog->open();
}

void ResourceEditor::applyMerged(const QByteArray &merged, const ResourceSnapshot &theirs)
{
    m_json->replaceText(merged);
    setBase(theirs);
    if (canonicalJson(merged, m_path->text()) == theirs.text) {
        m_json->setModified(false);
        showHints();
        showState();
    } else {
        send(merged, theirs); // Without another review, because the merge dialog has already shown the differences.
    }
}

void ResourceEditor::showChanged()
{
    if (!m_theirs)
        return;
    auto *dialog = new ChangeDialog(m_base->text, m_theirs->text, textOf(*m_path), this);
    dialog->setAttribute(Qt::WA_DeleteOnClose);
    dialog->open();
}

void ResourceEditor::copy(const QString &text, const QString &what)
{
    QGuiApplication::clipboard()->setText(text);
    m_context.banners.post(Banner::done(what, u"copied"_s, bannerLifetime));
}

// ---- Display

void ResourceEditor::showHints()
{
    if (m_theirs) {
        Banner banner;
        banner.text = tr("It was changed elsewhere while you edited it");
        banner.reason = tr("Your text is kept. Saving shows both, to be merged.");
        //: Button: shows the difference between two texts.
        banner.actions = {{tr("Show what changed"), [this] { showChanged(); }, false},
                          //: Button: merges two texts.
                          {tr("Merge…"), [this] { merge(); }, false},
                          //: Button: replaces the user's own text with the one of another user.
                          {tr("Take theirs"), [this] { useTheirs(); }, false}};
        banner.key = u"changed"_s;
        banner.dismissible = false;
        m_hints->post(banner);
    } else {
        m_hints->remove(u"changed"_s);
    }
    if (m_isGone && m_base) {
        Banner banner;
        banner.severity = Banner::Severity::Warning;
        banner.text = tr("It was deleted elsewhere");
        banner.reason = tr("What you see here is all that is left of it.");
        banner.actions = {{tr("Create again…"), [this] { save(); }, false}};
        banner.key = u"gone"_s;
        banner.dismissible = false;
        m_hints->post(banner);
    } else {
        m_hints->remove(u"gone"_s);
    }
    if (m_path && !m_context.client.mayWrite(*m_path)) {
        Banner banner;
        banner.text = tr("You can read it, but not change it");
        if (m_context.client.isReadOnly())
            banner.reason = tr("This connection is read-only. To change that, open File → Connections.");
        else
            //: %1: name of a token, %2: path of a resource.
            banner.reason = tr("Your token “%1” has no right to write %2. Ask an administrator for it.")
                                .arg(QString::fromUtf8(m_context.client.ownToken()->name), textOf(*m_path));
        banner.key = u"readOnly"_s;
        banner.dismissible = false;
        m_hints->post(banner);
    } else {
        m_hints->remove(u"readOnly"_s);
    }
    showFailure();
}

void ResourceEditor::showFailure()
{
    if (!m_failure) {
        m_hints->remove(u"failure"_s);
        return;
    }
    Banner banner;
    banner.severity = Banner::Severity::Error;
    banner.text = m_failure->mayBeWritten ? tr("It is not known whether it was saved") : tr("It was not saved");
    banner.reason = m_failure->problem ? problemText(*m_failure->problem) : m_failure->reason;
    if (m_failure->kind == Kind::Unreached)
        banner.actions = {{tr("Retry"), [this] { retry(); }, false}};
    banner.key = u"failure"_s;
    m_hints->post(banner);
}

void ResourceEditor::retry()
{
    m_failure.reset();
    showHints();
    if (m_base && !m_writer && m_json->text() == m_sent)
        send(m_sent, m_isGone ? ResourceSnapshot() : *m_base);
    else
        save(); // The text has changed since then, so the user must review the difference again.
}

void ResourceEditor::showState()
{
    const bool isThere = m_path && m_base;
    const bool isLoading = m_path && !m_base && !m_isGone && m_readFailure.isEmpty() && m_loadingTimer.isActive();
    m_document->setReadOnly(!isThere || !m_context.client.mayWrite(*m_path));
    if (!isLoading)
        m_stack->setCurrentWidget(isThere ? m_resourceView : static_cast<QWidget *>(m_nothing));
    m_retry->setVisible(m_path && !m_readFailure.isEmpty());
    if (!m_path)
        m_nothing->setTexts(m_hintTitle, m_hint);
    else if (m_isGone)
        //: %1: path of a resource.
        m_nothing->setTexts(tr("%1 is not there").arg(textOf(*m_path)), tr("It may have been deleted."));
    else if (!m_readFailure.isEmpty())
        //: %1: path of a resource.
        m_nothing->setTexts(tr("%1 could not be read").arg(textOf(*m_path)), m_readFailure);
    else
        //: While a resource is being read. %1: its path.
        m_nothing->setTexts(tr("Reading %1…").arg(textOf(*m_path)), {});
    if (isThere) {
        m_header->setState(m_base->updatedAt, m_base->etag);
        QString remark;
        if (m_writer)
            //: Beside the name of a resource: its changes are being sent to the node.
            remark = tr("Saving…");
        else if (isEdited())
            //: Beside the name of a resource: it has unsaved changes.
            remark = tr("Edited");
        m_header->setRemark(remark);
    }
    enableActions();
}

void ResourceEditor::enableActions()
{
    const bool isThere = m_path && m_base;
    const bool canSave = isThere && !m_writer && (isEdited() || m_isGone) && m_context.client.mayWrite(*m_path);
    action(Action::Save)->setEnabled(canSave);
    action(Action::Discard)->setEnabled(isThere && isEdited());
    action(Action::Merge)->setEnabled(m_theirs.has_value());
    action(Action::ShowChanged)->setEnabled(m_theirs.has_value());
    for (const Action one : {Action::CopyPath, Action::CopyGet, Action::Reload, Action::ShowHistory})
        action(one)->setEnabled(m_path.has_value());
    action(Action::CopyPut)->setEnabled(isThere);
    m_saveButton->setEnabled(canSave);
    m_discardButton->setVisible(isThere && isEdited());
}

void ResourceEditor::retranslate()
{
    //: Shows the changes to a resource before they are sent.
    action(Action::Save)->setText(tr("&Save…"));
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
    //: Button: shows the changes to a resource before they are sent.
    m_saveButton->setText(tr("Save…"));
    m_saveButton->setToolTip(tr("Shows the difference before anything is sent (%1)")
                                 .arg(QKeySequence(QKeySequence::Save).toString(QKeySequence::NativeText)));
    m_discardButton->setText(tr("Discard"));
    m_discardButton->setToolTip(tr("Goes back to what stands on the node; can be undone"));
    //: Button: opens a menu with more actions.
    m_more->setText(tr("More"));
    m_retry->setText(tr("Retry"));
    if (m_path)
        m_json->setTextName(tr("JSON of %1").arg(textOf(*m_path)));
    showHints();
    showState();
}

} // namespace nesoi
