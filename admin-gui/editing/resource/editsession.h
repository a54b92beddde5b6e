// SPDX-FileCopyrightText: 2026 The Nesoi authors
// SPDX-License-Identifier: Apache-2.0

#pragma once

#include "editing/pagecontext.h"
#include "editing/resource/resourcewriter.h"

#include <QObject>

#include <functional>
#include <optional>

class QDialog;

namespace nesoi
{

class DocumentEditor;
class ResourceWatch;
struct PlanItem;

/// Connects the text in a DocumentEditor with one resource: it follows the changes on all nodes, checks the text, and
/// saves it. A change replaces only the version that was edited. If the resource was changed elsewhere meanwhile, the
/// user merges both versions.
///
/// Invariant: an edited text is in Drafts until it is sent or discarded. So nothing is lost if another resource is
/// shown. After that, Drafts keeps it as an unconfirmed save.
class EditSession : public QObject
{
    Q_OBJECT

public:
    /// Returns a first schema for the document of an application.
    using Proposer = std::function<QByteArray(const QByteArray &application)>;

    struct State {
        std::optional<ResourcePath> path{};
        /// The version that is edited; nothing until it has been read. A proposal has no ETag.
        std::optional<ResourceSnapshot> base{};
        /// A different, newer version that was written elsewhere while the user edited `base`.
        std::optional<ResourceSnapshot> theirs{};
        std::optional<SendOutcome> failure{}; ///< Why the text could not be sent the last time.
        QString readFailure{};
        QString author{}; ///< Who has written the newest version that was read. Empty: unknown.
        QString reason{}; ///< Of the draft. It outlasts a moment in which the typed text equals `base` again.
        bool isGone = false; ///< The resource does not exist.
        bool isEdited = false;
        bool isSaving = false;
        bool wasRollout = false; ///< Whether `failure` is about the start of a rollout.
    };

    /// context: must outlive this object. document: becomes its parent. propose: only for schemas.
    EditSession(PageContext &context, DocumentEditor &document, Proposer propose = {});

    void open(const std::optional<ResourcePath> &path); ///< Nothing closes the resource.
    void readAgain();
    [[nodiscard]] const State &state() const { return m_state; }
    [[nodiscard]] DocumentEditor &document() const { return m_document; }
    /// Returns the stored schema of an application, or the stored application of a schema. Null: there is none.
    [[nodiscard]] const QByteArray &partner() const { return m_partner; }
    [[nodiscard]] QByteArray schema() const { return m_propose ? QByteArray() : m_partner; }
    [[nodiscard]] bool canSave() const;

    void rollOut(); ///< Like save(), but the review begins with a rollout chosen.
    void save(); ///< Checks the text, and opens the review.
    void retry() { send(m_state.wasRollout); } ///< Opens the review again after State::failure.
    void discard(); ///< Restores the newest version that was read. The user can undo this.
    void merge();
    void showChanged(); ///< Shows what was changed elsewhere.

Q_SIGNALS:
    void rolloutStarted(); ///< Also emitted for a proposal.
    void changed(); ///< state() or the user's rights may have changed.
    void partnerChanged();
    void closing(); ///< Emitted before another resource is opened, or none.
    /// Emitted for each version that is read, even while the text is edited.
    void read(const nesoi::ResourceSnapshot &snapshot);

private:
    void send(bool rollsOut);
    void mergeAndSend(bool rollsOut);
    void processVersion(const ResourceSnapshot &theirs);
    void takeAsSaved(const ResourceSnapshot &version);
    void resourceGone();
    void afterSchema(const std::function<void()> &show);
    void readAuthor(const ResourceSnapshot &version);
    void setPartner(const QByteArray &text);
    void showVersion(const ResourceSnapshot &version);
    void restoreDraft();
    void setBase(const ResourceSnapshot &base, const QByteArray &text);
    void textEdited();
    void updateDraft();
    void followDrafts();
    void showReplacedDraft();
    [[nodiscard]] QStringList leftOut() const; ///< Returns Draft::leftOut.
    [[nodiscard]] bool lacksOnlyLeftOut(const ResourceSnapshot &version) const;
    void update();
    [[nodiscard]] std::optional<Problem> check(const QByteArray &text,
                                               const std::optional<ResourceSnapshot> &base) const;
    void finished(const PlanItem &item, const QByteArray &reviewed);
    void finishedElsewhere(const PlanItem &item, bool isAllSent);
    void openDialog(QDialog *dialog);

    PageContext &m_context;
    DocumentEditor &m_document;
    Proposer m_propose;
    ResourceWatch *m_watch;
    ResourceWatch *m_partnerWatch;
    State m_state;
    QByteArray m_partner;
    std::function<void()> m_afterSchema; ///< Not null until the node has responded about the schema.
    QByteArray m_authoredText; ///< Of the version that State::author belongs to.
    RequestHandle m_authorRequest;
    bool m_isSettingText = false; ///< The program changes the text, not the user.
};

} // namespace nesoi
