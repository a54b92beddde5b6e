// SPDX-FileCopyrightText: 2026 The Nesoi authors
// SPDX-License-Identifier: Apache-2.0

#pragma once

#include "client/jobs/requestqueue.h"
#include "common/api/instances/hostattributes.h"
#include "editing/plan/plan.h"

#include <QObject>
#include <QSet>

namespace nesoi
{

/// Carries out a Plan. First, prepare() finds out the new text of each resource, without changing any. Then send()
/// writes those that the user has chosen. A resource that another user has changed meanwhile is not overwritten.
///
/// Threads: one, with Qt's event loop.
class PlanRun : public QObject
{
    Q_OBJECT

public:
    using State = PlanItem::State;

    PlanRun(const PlanTarget &target, Plan plan); ///< The target must live until abandon() or the destructor.

    void prepare(); ///< Reads all chosen resources that have not been changed yet, and lets the plan decide.
    void send(const QByteArray &reason);
    void stop(); ///< Ends send() after the requests in flight.
    void abandon() { m_queue.reset(); } ///< Cancels all work for ever. No signal follows.

    [[nodiscard]] const Plan &plan() const { return m_plan; }
    [[nodiscard]] const QList<PlanItem> &items() const { return m_items; }
    void setChosen(qsizetype index, bool isChosen);
    /// Returns the changes of an item that is Ready. Call applyChoice() after choosing among them.
    [[nodiscard]] std::shared_ptr<ChangeSet> changesOf(qsizetype index);
    void applyChoice(qsizetype index);
    [[nodiscard]] const PlanDelivery &delivery() const { return m_delivery; }
    void setDelivery(const PlanDelivery &delivery);
    /// Takes running rollouts, waiting proposals and refusals from the status. Returns whether an item has changed.
    bool updatePending();
    [[nodiscard]] bool mayHaveInstances(const ResourcePath &application) const;

Q_SIGNALS:
    void progressed(int done, int total);
    void finished(); ///< Emitted at the end of prepare() and of send().

private:
    friend class PlanStep;
    using Step = void (PlanRun::*)(qsizetype index);

    /// Calls step for each item in m_selected, with pauses for the event loop. Then waits until all have called
    /// endStep(), and calls then.
    void runSteps(Step step, std::function<void()> then);
    void continueSteps(Step step, qsizetype first);
    void endStep();

    void read(qsizetype index);
    void takeVersion(qsizetype index, const ApiResponse &response);
    void decide(qsizetype index);
    void decided(qsizetype index, State state, const QString &problem = {});
    void readPolicies();
    void readPolicy(qsizetype index);
    [[nodiscard]] bool mayHavePolicy(const PlanItem &item) const;
    void finishItem(qsizetype index);
    /// Returns all schemas that say what is secret in an application, as ChangeSet takes them.
    [[nodiscard]] QByteArray maskingSchemasOf(const PlanItem &item) const;
    void checkText(PlanItem &item) const;
    void checkAgain(PlanItem &item) const;
    [[nodiscard]] QString problemOf(const PlanItem &item) const;
    /// Returns the schema that an application has after sending. Null: it has none.
    [[nodiscard]] const QByteArray &schemaOf(const PlanItem &item) const;
    void write(qsizetype index);
    void takeOutcome(qsizetype index, const SendOutcome &outcome);

    ClusterClient &m_client;
    const Catalog &m_catalog;
    const Plan m_plan;
    PlanDelivery m_delivery;
    mutable std::optional<QSet<QByteArray>> m_usedApplications; ///< By live hosts. Made when it is first needed.
    QList<PlanItem> m_items; ///< Never resized or shared while there is work, so callbacks may refer to its items.
    QHash<ResourcePath, qsizetype> m_indexes;
    std::unique_ptr<RequestQueue> m_queue; ///< Also the context of all other work.
    QList<qsizetype> m_selected; ///< The items that are being prepared or sent.
    std::function<void()> m_then;
    int m_done = 0;
    QList<qsizetype> m_unsent; ///< Of an ordered plan.
    QByteArray m_reason;
};

} // namespace nesoi
