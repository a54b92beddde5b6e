// SPDX-FileCopyrightText: 2026 The Nesoi authors
// SPDX-License-Identifier: Apache-2.0

#include "editing/resource/editsession.h"

#include "editing/form/configeditor.h"
#include "editing/form/documenteditor.h"
#include "editing/places.h"
#include "editing/plan/plan.h"
#include "editing/resource/drafts.h"
#include "editing/resource/mergedialog.h"
#include "editing/resource/resourcewatch.h"
#include "editor/diffview.h"
#include "editor/jsoneditor.h"
#include "editor/text/changeset.h"
#include "editor/text/jsontext.h"
#include "resource/document.h"
#include "resource/schemaviolations.h"
#include "shell/banner/bannerstack.h"
#include "shell/look/dialog.h"

#include <QJsonDocument>
#include <QJsonValue>
#include <QPushButton>
#include <QRegularExpression>
#include <QScopedValueRollback>

#include <utility>

namespace nesoi
{

using namespace Qt::StringLiterals;

namespace
{

/// Returns the place at which a schema usually has the keyword of the first violation.
QByteArray keywordPointerOf(const QByteArray &violations)
{
    static const QRegularExpression index(u"/properties/\\d+(?=/|$)"_s);
    const QJsonValue first = QJsonDocument::fromJson(violations)[0];
    QString place = first["pointer"_L1].toString().mid("/config"_L1.size());
    place.replace(u'/', "/properties/"_L1).replace(index, u"/items"_s);
    return (place + u'/' + first["keyword"_L1].toString()).toUtf8();
}

} // namespace

EditSession::EditSession(PageContext &context, DocumentEditor &document, Proposer propose)
    : QObject(&document)
    , m_context(context)
    , m_document(document)
    , m_propose(std::move(propose))
    , m_watch(new ResourceWatch(context.client, this))
    , m_partnerWatch(new ResourceWatch(context.client, this))
{
    connect(m_watch, &ResourceWatch::read, this,
            [this](const ResourceSnapshot &now) { afterSchema([this, now] { processVersion(now); }); });
    connect(m_watch, &ResourceWatch::gone, this, [this] { afterSchema([this] { resourceGone(); }); });
    const auto showFailure = [this](const QString &reason) {
        m_state.readFailure = reason; // If the resource is already shown, the window says that it may be out of date.
        update();
    };
    connect(m_watch, &ResourceWatch::failed, this, showFailure);
    connect(m_partnerWatch, &ResourceWatch::read, this, [this](const ResourceSnapshot &now) { setPartner(now.text); });
    connect(m_partnerWatch, &ResourceWatch::gone, this, [this] { setPartner({}); });
    const auto endWaiting = [this] {
        if (m_afterSchema)
            std::exchange(m_afterSchema, {})();
    };
    connect(m_partnerWatch, &ResourceWatch::read, this, endWaiting);
    connect(m_partnerWatch, &ResourceWatch::gone, this, endWaiting);
    connect(m_partnerWatch, &ResourceWatch::failed, this, [=, this](const QString &reason, int status) {
        if (status == 401 || status == 403) // This user will never get the schema.
            endWaiting();
        else if (m_afterSchema)
            showFailure(reason);
    });
    connect(this, &EditSession::read, this, &EditSession::readAuthor);
    connect(&document.json(), &JsonEditor::textChanged, this, &EditSession::textEdited);
    connect(&document, &DocumentEditor::typed, this, [this] {
        if (!m_state.isEdited)
            textEdited(); // The first key counts at once, so that no new version replaces it.
    });
    connect(&document, &DocumentEditor::holdingChanged, this, &EditSession::textEdited);
    connect(&context.client, &ClusterClient::rightsChanged, this, &EditSession::update);
    followDrafts();
    document.json().setCheck([this](const QByteArray &text) { return check(text, m_state.base); });
    update();
}

void EditSession::followDrafts()
{
    const auto whenShown = [this](auto signal, const std::function<void()> &react) {
        connect(&m_context.drafts, signal, this, [this, react](const ResourcePath &path) {
            if (m_state.path == path && m_state.base)
                react();
        });
    };
    whenShown(&Drafts::aboutToReplace, [this] { static_cast<void>(m_document.text()); });
    whenShown(&Drafts::replaced, [this] { showReplacedDraft(); });
    whenShown(&Drafts::reviewRequested, [this] { m_watch->readNow(); });
}

void EditSession::open(const std::optional<ResourcePath> &path)
{
    Q_EMIT closing();
    static_cast<void>(m_document.text()); // Puts the last keys into the draft.
    m_state = {.path = path};
    if (ConfigEditor *configuration = m_document.configuration()) {
        configuration->discardHeldText(); // The draft has it.
        configuration->showSharedFile();
    }
    m_partner = {};
    m_authoredText.clear();
    m_authorRequest.cancel();
    m_document.setShowsSecrets(false);
    m_afterSchema = path && path->kind() == ResourceKind::Application ? [] {} : std::function<void()>();
    m_watch->follow(path);
    if (path && path->kind() == ResourceKind::Application)
        m_partnerWatch->follow(path->part(ResourceKind::Schema));
    else
        m_partnerWatch->follow(path && path->isPart() ? std::optional(path->subject()) : std::nullopt);
    if (!path)
        m_document.setText({});
    update();
}

void EditSession::readAgain()
{
    m_watch->readNow();
    m_partnerWatch->readNow();
}

void EditSession::update()
{
    m_document.setReadOnly(!m_state.base || !m_context.client.mayWrite(*m_state.path));
    m_document.setStored(m_state.base ? m_state.base->text : QByteArray());
    Q_EMIT changed();
}

// ---- Changes of the resource

/// An application is not shown before its schema is known, because the schema may mark secrets.
void EditSession::afterSchema(const std::function<void()> &show)
{
    if (m_afterSchema)
        m_afterSchema = show;
    else
        show();
}

void EditSession::readAuthor(const ResourceSnapshot &version)
{
    if (std::exchange(m_authoredText, version.text) == version.text) // A heartbeat is no change.
        return;
    m_state.author.clear();
    Q_EMIT changed();
    const ApiRequest request{.path = m_state.path->text() + "/history", .query = {{"limit", "1"}}};
    m_authorRequest = m_context.client.send(request, this, [this](const ApiResponse &response) {
        m_state.author = QJsonDocument::fromJson(response.body)[0]["by"_L1].toString();
        Q_EMIT changed();
    });
}

void EditSession::processVersion(const ResourceSnapshot &theirs)
{
    if (std::exchange(m_state.isGone, false))
        m_state.failure.reset();
    m_state.readFailure.clear();
    restoreDraft();
    const QByteArray text = m_document.text();
    if (m_state.base && (theirs.text == m_state.base->text || lacksOnlyLeftOut(theirs)))
        setBase(theirs, text);
    else if (!m_state.isEdited)
        showVersion(theirs);
    else if (theirs.text == canonicalJson(text, m_state.path->text()))
        takeAsSaved(theirs);
    else
        m_state.theirs = theirs;
    if (!m_state.isEdited)
        m_state.failure.reset(); // Nothing is left to send. The write may have happened without a response.
    update();
    Q_EMIT read(theirs);
    if (m_context.drafts.takeReviewRequest(*m_state.path))
        save();
}

/// The node already has the edited text, but it may be the only one.
void EditSession::takeAsSaved(const ResourceSnapshot &version)
{
    m_context.drafts.addUnconfirmed(*m_state.path,
                                    {.base = *m_state.base, .text = version.text, .savedEtag = version.etag});
    setBase(version, version.text);
}

void EditSession::resourceGone()
{
    m_state.isGone = true;
    m_state.readFailure.clear();
    m_state.theirs.reset();
    restoreDraft();
    if (m_propose && !m_state.isEdited)
        showVersion({m_propose(m_partner.isNull() ? QByteArray(R"({"config": {}})") : m_partner)});
    update();
}

void EditSession::setPartner(const QByteArray &text)
{
    if (std::exchange(m_partner, text) == text)
        return;
    if (m_propose && m_state.isGone)
        resourceGone(); // The proposal follows the application.
    if (m_state.base) // Until then, the text of the previous resource is shown.
        m_document.setResource(*m_state.path, schema());
    m_document.json().check();
    Q_EMIT partnerChanged();
}

/// Shows a version in place of an unedited text.
void EditSession::showVersion(const ResourceSnapshot &version)
{
    const QScopedValueRollback setting(m_isSettingText, true);
    const bool isFirst = !m_state.base;
    m_state.base = version;
    m_state.theirs.reset();
    m_document.setResource(*m_state.path, schema());
    m_document.setText(version.text, !isFirst);
}

/// Shows the draft, if there is one and nothing is shown yet. The user can undo its changes.
void EditSession::restoreDraft()
{
    if (const Draft *kept = m_state.base ? nullptr : m_context.drafts.find(*m_state.path)) {
        const Draft draft = *kept;
        showVersion(draft.base);
        setBase(draft.base, draft.text);
        if (ConfigEditor *configuration = m_document.configuration(); configuration && !draft.held.label.isEmpty()) {
            m_state.reason = draft.reason;
            configuration->restoreHeldText(draft.held);
        }
    }
}

void EditSession::showReplacedDraft()
{
    if (const Draft *kept = m_context.drafts.find(*m_state.path)) {
        const Draft draft = *kept;
        setBase(draft.base, draft.text);
        update();
    } else {
        discard();
    }
    m_watch->readNow();
}

/// Makes this version the one that is edited, and changes the text in a way that the user can undo.
void EditSession::setBase(const ResourceSnapshot &base, const QByteArray &text)
{
    const QScopedValueRollback setting(m_isSettingText, true);
    m_state.base = base;
    m_state.theirs.reset();
    m_watch->setKnownEtag(base.etag);
    if (text != m_document.text()) {
        m_document.setReadOnly(false);
        m_document.replaceText(text);
    }
    updateDraft();
    if (!m_state.isEdited) {
        m_state.reason.clear();
        m_document.json().setModified(false);
    }
}

// ---- Editing

void EditSession::textEdited()
{
    if (m_isSettingText || !m_state.base)
        return;
    const bool wasEdited = m_state.isEdited;
    updateDraft();
    const bool wasRefused = m_state.failure && m_state.failure->kind == SendOutcome::Kind::Refused;
    if (wasRefused)
        m_state.failure.reset(); // It was about the previous text.
    if (wasRefused || wasEdited != m_state.isEdited)
        Q_EMIT changed();
}

void EditSession::updateDraft()
{
    const QByteArray text = m_document.text();
    m_state.isEdited = text != m_state.base->text || m_document.holdsText();
    if (const Draft *draft = m_context.drafts.find(*m_state.path))
        m_state.reason = draft->reason;
    const HeldText held = m_document.holdsText() ? m_document.configuration()->heldText() : HeldText();
    if (m_state.isEdited)
        m_context.drafts.put(*m_state.path, {*m_state.base, text, m_state.reason, leftOut(), held});
    else
        m_context.drafts.remove(*m_state.path);
}

QStringList EditSession::leftOut() const
{
    const Draft *draft = m_context.drafts.find(*m_state.path);
    return draft ? draft->leftOut : QStringList();
}

/// Returns whether a version has just the edits that the user chose, as after their rollout. It then needs no merge.
bool EditSession::lacksOnlyLeftOut(const ResourceSnapshot &version) const
{
    if (leftOut().isEmpty())
        return false;
    ChangeSet edits(*m_state.path, m_state.base->text, m_document.text(), schema());
    edits.leaveOutAgain(leftOut());
    return ChangeSet(*m_state.path, edits.preview().text, version.text).changes().isEmpty();
}

/// Applies the rules of a node, and checks an application and its schema against each other.
std::optional<Problem> EditSession::check(const QByteArray &text, const std::optional<ResourceSnapshot> &base) const
{
    if (!base || !m_state.path)
        return std::nullopt;
    const bool isSchema = m_state.path->kind() == ResourceKind::Schema;
    std::optional<Problem> problem = findProblem(*m_state.path, text, &*base);
    if (problem || (!isSchema && m_partner.isNull()))
        return problem;
    const auto schema = compileSchemaText(isSchema ? text : m_partner);
    if (!schema) // The node decides about a stored schema that the console cannot compile.
        return isSchema ? std::optional(schema.error()) : std::nullopt;
    if (m_partner.isNull())
        return std::nullopt;
    // A file without `config` gets its values first.
    const auto application = parseDocument(m_state.path->subject(), isSchema ? m_partner : text, storedLimits);
    SchemaBudget budget;
    problem = application ? findViolations(*schema, application->path, application->text, budget) : std::nullopt;
    if (problem && isSchema) // The places in `errors` are not in this text.
        problem->pointer = keywordPointerOf(std::exchange(problem->errors, {}));
    return problem;
}

void EditSession::discard()
{
    if (!m_state.isEdited && !m_state.theirs)
        return;
    if (ConfigEditor *configuration = m_document.configuration())
        configuration->discardHeldText();
    const ResourceSnapshot newest = m_state.theirs.value_or(*m_state.base);
    setBase(newest, newest.text);
    m_state.failure.reset();
    update();
}

// ---- Saving

bool EditSession::canSave() const
{
    return m_state.base && !m_state.isSaving && (m_state.isEdited || m_state.isGone)
        && m_context.client.mayWrite(*m_state.path);
}

void EditSession::save()
{
    send(false);
}

void EditSession::rollOut()
{
    send(true);
}

void EditSession::send(bool rollsOut)
{
    const QByteArray text = m_document.text();
    if (!canSave())
        return;
    if (!m_document.isValid()) {
        m_document.goToError();
    } else if (m_state.theirs) {
        mergeAndSend(rollsOut);
    } else if (!m_state.isGone && canonicalJson(text, m_state.path->text()) == m_state.base->text) {
        discard(); // Only the white space differs, so there is nothing to send.
    } else {
        Plan plan = writePlan(*m_state.path, text, m_state.isGone ? ResourceSnapshot() : *m_state.base);
        plan.delivery.rollsOut = rollsOut;
        plan.closesOnFailure = true;
        plan.preselect = [earlier = leftOut()](ChangeSet &changes) { changes.leaveOutAgain(earlier); };
        plan.sending = [this] {
            m_state.failure.reset();
            m_state.isSaving = true;
            update();
        };
        plan.finished = [this, text](const PlanResult &result) { finished(result.first(), text); };
        connect(this, &EditSession::closing, &review(PlanTarget::of(m_context), plan, m_document), &QDialog::reject);
    }
}

/// reviewed: the text of the editor when the review began.
void EditSession::finished(const PlanItem &item, const QByteArray &reviewed)
{
    using Kind = SendOutcome::Kind;
    if (const Draft *draft = m_context.drafts.find(item.path); draft && item.changes)
        m_context.drafts.put(item.path,
                             {draft->base, draft->text, draft->reason, item.changes->leftOut(), draft->held});
    if (!item.outcome) {
        m_state.isSaving = false;
        update();
        m_document.restoreFocus();
        return;
    }
    const SendOutcome &outcome = *item.outcome;
    if (outcome.kind == Kind::Written)
        m_context.drafts.addUnconfirmed(item.path,
                                        {.base = item.before, .text = item.text, .savedEtag = outcome.now.etag});
    // Changes that the user has left out stay in the editor.
    const bool isAllSent = outcome.kind == Kind::Written && item.text == item.planned;
    if (m_state.path != item.path || !m_state.base) {
        finishedElsewhere(item, isAllSent);
        return;
    }
    m_state.isSaving = false;
    m_document.restoreFocus();
    switch (outcome.kind) {
    case Kind::Written:
        if (item.isRollout) {
            if (isAllSent && m_document.text() == reviewed) // The rollout has all edits now.
                discard();
            Q_EMIT rolloutStarted();
            break;
        }
        m_state.isGone = false;
        setBase(outcome.now, isAllSent && m_document.text() == reviewed ? outcome.now.text : m_document.text());
        m_watch->readNow(); // A newer version may have arrived meanwhile.
        Q_EMIT read(outcome.now);
        break;
    case Kind::Conflict:
        if (!outcome.reason.isEmpty())
            m_context.banners.post({.severity = Banner::Severity::Warning, .text = outcome.reason});
        processVersion(outcome.now);
        mergeAndSend(item.isRollout); // Does nothing if the text is the same as the one of the other user.
        break;
    case Kind::Gone:
        m_state.isGone = true;
        break;
    case Kind::Refused:
    case Kind::Unreached:
        m_state.failure = outcome;
        m_state.wasRollout = item.isRollout;
        if (outcome.problem && !outcome.problem->pointer.isNull()) {
            m_document.json().showProblem(*outcome.problem);
            m_document.goToError();
        }
        break;
    }
    update();
}

/// Handles the result if another resource was opened meanwhile.
void EditSession::finishedElsewhere(const PlanItem &item, bool isAllSent)
{
    if (isAllSent)
        m_context.drafts.remove(item.path);
    if (item.outcome->kind == SendOutcome::Kind::Written)
        return;
    const Place place = placeOf(item.path);
    //: %1: path of a resource.
    QString title = tr("%1 was not saved");
    if (item.outcome->mayBeWritten)
        //: %1: path of a resource.
        title = tr("It is not known whether %1 was saved");
    Banner banner = Banner::failed(title.arg(place.selection), item.outcome->reason);
    //: Button: shows the resource that could not be saved.
    banner.actions = {{tr("Show it"), [open = m_context.open, place] { open(place); }}};
    m_context.banners.post(banner);
}

void EditSession::merge()
{
    mergeAndSend(false);
}

void EditSession::mergeAndSend(bool rollsOut)
{
    const QByteArray mine = m_document.text();
    if (!m_state.theirs || !m_state.isEdited)
        return;
    if (m_document.holdsText()) // It lacks their changes, so its patch would undo them for the label.
        return m_document.goToError();
    const ResourceSnapshot theirs = *m_state.theirs;
    auto *dialog = new MergeDialog(
        {m_state.base->text, mine, theirs.text, schema()}, QString::fromLatin1(m_state.path->text()),
        [this, theirs](const QByteArray &text) { return check(text, theirs); }, &m_document);
    connect(dialog, &QDialog::accepted, this, [this, dialog, theirs, rollsOut] {
        setBase(theirs, dialog->mergedText());
        update();
        send(rollsOut);
    });
    openDialog(dialog);
}

void EditSession::showChanged()
{
    if (!m_state.theirs)
        return;
    auto *dialog = new Dialog(&m_document);
    auto *diff = new DiffView(dialog);
    dialog->setObjectName(u"changedElsewhere"_s);
    //: %1: path of a resource.
    dialog->setHeading(tr("What was changed elsewhere in %1").arg(QString::fromLatin1(m_state.path->text())));
    dialog->addContent({{diff, 1}});
    dialog->cancelButton().setText(tr("&Close"));
    dialog->resize(960, 600);
    //: Title of the version that the user began to edit.
    diff->setTitles(tr("When you started editing"),
                    //: Title of the version that is stored on the server.
                    tr("Now"));
    diff->setDocuments(*m_state.path, m_state.base->text, m_state.theirs->text, schema());
    diff->setFocus();
    openDialog(dialog);
}

void EditSession::openDialog(QDialog *dialog)
{
    dialog->setAttribute(Qt::WA_DeleteOnClose);
    connect(this, &EditSession::closing, dialog, [dialog] { dialog->done(QDialog::Rejected); });
    connect(dialog, &QDialog::rejected, &m_document, &DocumentEditor::restoreFocus);
    dialog->open();
}

} // namespace nesoi
