// SPDX-FileCopyrightText: 2026 The Nesoi authors
// SPDX-License-Identifier: Apache-2.0

#pragma once

#include "editing/pagecontext.h"
#include "editing/resource/resourcewriter.h"
#include "shell/connection/connection.h"

#include <QHash>
#include <QList>
#include <QPointer>
#include <QStringList>

#include <functional>
#include <memory>
#include <optional>

class QDialog;

// The one way to change resources. A caller makes a Plan, and review() does the rest.

namespace nesoi
{

struct AttentionReport;
class ChangeSet;
struct HostRow;
class PlanRun;
struct Policy;

/// How the changes of applications get to their instances. The user chooses it in the review.
struct PlanDelivery {
    bool rollsOut = false; ///< Otherwise, only the applications that have a policy get a rollout.
    bool allowsUntested = false; ///< If no instance can try a change, the leader stores it.
    bool isEmergency = false; ///< Everything is written directly, in spite of policies.
    bool isUrgent = false; ///< Rollouts skip the approvals, the metric and the minimum bake time of policies.
    ApiRequest::Query options{}; ///< Of each rollout: only those that the user has entered.

    bool operator==(const PlanDelivery &) const = default;
};

/// One resource of a plan, and what becomes of it.
struct PlanItem {
    enum class State : quint8 { Unread, Ready, Unchanged, Refused, Done, Failed }; ///< Failed: another try may work.
    enum class Pending : quint8 { Nothing, Rollout, Proposal, OwnProposal };

    ResourcePath path;
    State state = State::Unread;
    bool isChosen = true;
    bool keepsRevived = false; ///< See PlanStep::removeExpired().
    ResourceSnapshot before{}; ///< Its text is null if the resource did not exist.
    QByteArray schema{}; ///< Of an application. Null: it has none.
    QByteArray planned{}; ///< The new text with all changes. Null: the resource is deleted.
    QByteArray text{}; ///< What is sent: the new text with the changes that the user has chosen.
    std::shared_ptr<ChangeSet> changes{}; ///< Made when it is first needed.
    QString problem{}; ///< Why it was not sent, or cannot be sent as it is.
    QStringList warnings{};
    QStringList fileWarnings{}; ///< About `text`. Those that the stored file does not have come first.
    std::optional<SendOutcome> outcome{}; ///< Of the last attempt to send it.
    std::shared_ptr<const Policy> policy{}; ///< That protects the application. Null: none.
    bool mayBypass = false; ///< `policy` allows emergencies and urgent rollouts, or there is only a restart budget.
    Pending pending = Pending::Nothing; ///< Another change of the application that is in progress.
    /// Set if instances have refused the stored version: the time of the one that works, or 0 if that is unknown.
    std::optional<qint64> workingVersion{};
    std::optional<qint64> restoredVersion{}; ///< The time of the version that an undo brings back.
    bool isRollout = false; ///< Sending only starts or proposes a rollout, so the application stays as it is for now.

    /// Returns the path that the user knows: that of the host, if the item takes it out of service or puts it back.
    [[nodiscard]] QString shownPath() const
    {
        return QString::fromLatin1((path.kind() == ResourceKind::Maintenance ? path.collection() : path).text());
    }
    [[nodiscard]] bool isDone() const { return state == State::Done; }
    [[nodiscard]] bool isStored() const { return isDone() && !isRollout; }
    [[nodiscard]] bool isToSend() const { return state == State::Ready && isChosen && problem.isEmpty(); }
};
using PlanResult = QList<PlanItem>; ///< In the order of Plan::paths.

/// Lets a plan decide about one resource. Call exactly one of write(), remove(), removeExpired() and refuse(), now or
/// later. These do nothing if the dialog has been closed meanwhile, but the getters are invalid then.
class PlanStep
{
public:
    PlanStep(PlanRun &run, qsizetype index);

    [[nodiscard]] qsizetype index() const { return m_index; } ///< In Plan::paths.
    [[nodiscard]] const ResourcePath &path() const { return item(m_index).path; }
    /// Returns the present version. Its ETag is empty if the resource does not exist.
    [[nodiscard]] const ResourceSnapshot &now() const { return item(m_index).before; }
    [[nodiscard]] const PlanItem &item(qsizetype index) const; ///< For a decision that depends on other resources.

    void write(const QByteArray &text) const; ///< The present text leaves the resource alone. Null deletes it.
    void remove() const { write({}); }
    void removeExpired() const; ///< Deletes a host, unless it sends a heartbeat first.
    void refuse(const QString &why) const;
    void warn(const QString &text) const; ///< Call it before the decision.
    void setRestored(const QByteArray &etag) const; ///< Names the version that the step brings back.
    void fetch(const ApiRequest &request, const std::function<void(const ApiResponse &)> &then) const;
    /// Reads a text from the history. If this is impossible, refuses the resource instead of calling back.
    void readEarlier(const QByteArray &version, const std::function<void(const QByteArray &text)> &read) const;

private:
    QPointer<QObject> m_guard;
    PlanRun *m_run;
    qsizetype m_index;
};

/// A change of one or more resources that the user wants to make.
struct Plan {
    QString title{};
    QString button{}; ///< Empty: "Send".
    /// Returns the text of the banner for this number of changed resources. Null: a general one. Empty: no banner.
    std::function<QString(int count)> doneText{};
    QList<ResourcePath> paths{}; ///< Without duplicates.
    std::function<void(const PlanStep &)> decide{}; ///< Called after all were read, and again for another review.
    QHash<ResourcePath, ResourceSnapshot> seen{}; ///< Versions that the user has seen. They are not read again.
    /// By application. They say what is secret, instead of the schemas of the cluster.
    QHash<ResourcePath, QByteArray> schemas{};
    QByteArray editedText{}; ///< If the draft of the only path has this text, it keeps the reason.
    QStringList notes{}; ///< What else the user should know.
    std::function<bool(const HostRow &)> reaches{}; ///< Whether the change gets to an instance. Null: to all.
    std::function<void(ChangeSet &)> preselect{}; ///< Leaves out the changes that are not chosen at first.
    bool leavesSecretsOut = false; ///< Changes of secrets and of `for` are not chosen at first.
    bool isOrdered = false; ///< Sends one resource after the other, and stops at the first failure.
    bool isIndivisible = false; ///< The user can leave nothing out.
    bool isDeletion = false; ///< Enter cancels from the start. Other plans find out whether they delete by reading.
    bool hidesTexts = false; ///< The documents mean nothing to the user, so the review shows no difference.
    bool isUndo = false; ///< The banner offers "Redo".
    bool closesOnFailure = false; ///< If sending fails, the dialog closes, and `finished` deals with the outcome.
    QString reason{}; ///< What the field for the reason has at first.
    bool needsReason = false;
    bool isPromotion = false; ///< Its `request` changes the application, so a policy applies.
    /// What an approval, a rejection or an abort does. Such a plan changes no resource, and only the node checks it.
    QString verdict{};
    PlanDelivery delivery{}; ///< The choice with which the review begins. Plans with a `request` have no rollouts.
    /// Returns a request to send instead of PUT or DELETE, or why there is none. It needs its own condition. It is sent
    /// even if the text stays the same, and cannot be undone.
    std::function<Result<ApiRequest, QString>(const PlanItem &)> request{};
    // None of these is called after the parent of the dialog was destroyed.
    std::function<void()> sending{}; ///< Called when the user has confirmed, before the first write.
    std::function<void(const PlanResult &)> finished{}; ///< Called when the dialog closes, also if nothing was sent.
    std::function<void()> changed{}; ///< Called after the plan, its Undo or its Redo has changed resources.
};

/// The cluster that a plan changes. If the client leaves it or is destroyed, the dialog and the banner disappear.
struct PlanTarget {
    ClusterClient &client;
    const Catalog &catalog; ///< Of the client, and lives as long. It knows the running instances.
    BannerStack &banners;
    ShownConnection shown{}; ///< Name and colour. Without a title: those of the main window that has the banners.
    Drafts *drafts = nullptr;

    [[nodiscard]] static PlanTarget of(const PageContext &page)
    {
        return {page.client, page.catalog, page.banners, {}, &page.drafts};
    }
};

/// Opens the dialog in which the user reviews and sends the plan. Afterwards, it shows the secrets of new tokens, and
/// a banner that offers to undo it. The dialog deletes itself.
QDialog &review(const PlanTarget &target, Plan plan, QWidget &parent);

/// A change that can be undone. Texts that are null come from the history.
struct UndoableChange {
    ResourcePath path;
    QByteArray etag{}; ///< Of the version that was written. Empty, and no text: the resource was deleted.
    bool existed = true; ///< The resource existed before. Otherwise, to undo the change means to delete it.
    QByteArray before{}; ///< The version before, for ApiRequest::earlier(). Empty: unknown.
    QByteArray text{}; ///< Of the version that was written.
    QByteArray beforeText{};
};

/// Posts a banner with this text that offers to review the undo plan, for changes that were made without review().
void offerUndo(const PlanTarget &target, const QString &text, const Plan &undo, WriteRisk risk);

/// Removes the banner that offers to undo or redo a change of only this application, because a rollout has followed it.
void withdrawUndo(const PlanTarget &target, const ResourcePath &application);

/// Posts a banner with the warnings of the node about the last write. If there are none, removes the previous banner.
void reportWarnings(const PlanTarget &target, const QStringList &warnings);

/// Brings back what was there before these changes. If a resource has been changed since, the later changes stay. It
/// is refused if they have touched the same keys, or if the change is not given by its ETags.
[[nodiscard]] Plan undoPlan(const QList<UndoableChange> &changes);
/// The same for one change. If the status suspects its application of a problem, this also undoes later changes. If
/// the status knows an earlier version that works, this is the workingVersionPlan().
[[nodiscard]] Plan undoPlan(const UndoableChange &change, const AttentionReport &status);
/// Returns an application to the last version that works, which the status must know. During an outage, no
/// instance needs to try it.
[[nodiscard]] Plan workingVersionPlan(const ResourcePath &application, const AttentionReport &status);
/// Brings back a version from the history, also of a deleted resource. version: its ETag.
[[nodiscard]] Plan restorePlan(const ResourcePath &path, const QByteArray &version);
/// Applies a change that was overwritten to the stored version, whose other changes stay. It needs the ETags.
[[nodiscard]] Plan applyAgainPlan(const UndoableChange &change);
/// Writes one text. seen: the version that the user has edited; without an ETag, the resource is created.
[[nodiscard]] Plan writePlan(const ResourcePath &path, const QByteArray &text, const ResourceSnapshot &seen);
/// Deletes resources of one kind. Hosts that have expired are kept if they come back.
[[nodiscard]] Plan deletePlan(const QList<ResourcePath> &paths, const Catalog &catalog);
/// Takes hosts out of service, or puts them back.
[[nodiscard]] Plan maintenancePlan(const QList<ResourcePath> &hosts, bool takesOut);
/// Creates the resource under its new name, and then deletes the old one. An application takes its schema along.
[[nodiscard]] Plan renamePlan(const ResourcePath &from, const ResourcePath &to);

} // namespace nesoi
