// SPDX-FileCopyrightText: 2026 The Nesoi authors
// SPDX-License-Identifier: Apache-2.0

#pragma once

#include "live/serviceindex.h"
#include "status/instanceindex.h"
#include "status/lag.h"
#include "status/secondpass.h"
#include "status/servicechecks.h"
#include "status/statusboard.h"

#include <map>
#include <vector>

namespace nesoi
{

/// Keeps the entries for services, applications, policies and tokens up to date. It checks such a subject again when
/// one of its records has changed, or when a time has come that the last check has named.
///
/// Memory: 200 bytes from the StatusBudget for each subject that waits for such a time. The last rollout of an
/// application needs 300 bytes, and up to 1,500 bytes and twice its reason if it has entries.
///
/// Threads: one.
class ResourceChecks
{
public:
    ResourceChecks(const Store &store, const Liveness &liveness, const ServiceIndex &services, StatusBoard &board,
                   StatusBudget &budget);

    /// Checks all that the store has. now: the cluster's time, in microseconds since 1970.
    void load(qint64 now);
    /// changed: the records that were written since the last call, and the hosts that have expired or come back.
    void update(std::vector<RecordPointer> changed, qint64 now);
    /// Returns whether something may be missing, because the budget has had no room for it.
    [[nodiscard]] bool isIncomplete() const { return m_secondPass.isNeeded(); }

private:
    using Entries = std::vector<StatusEntry>;

    /// What is needed of a rollout, whose record is too large to parse it after each change of a host.
    struct RolloutFacts {
        qint64 startedAt = 0;
        qint64 endedAt = 0; ///< 0 while it runs.
        RecordVersion base{};
        std::optional<StatusEntry> entry{};
        std::optional<StatusEntry> bypass{}; ///< Set if it is urgent.
    };

    /// The last refusal under a restart budget after which no version has passed. An instance stops reporting it
    /// when it tries the next version.
    struct OpenRefusal {
        qint64 version = 0;
        qint64 since = 0; ///< The first version in this row of refusals
        QByteArray service{}; ///< The path of the one in which it has happened
        QJsonObject details{};
    };

    struct FilePatchFacts {
        InstanceIndex::FilePatchNames names{};
        StatusBudget::Share share{};
    };

    void noteAll(std::vector<RecordPointer> changed);
    void noteAgain(std::vector<RecordPointer> records);
    void note(const ResourcePath &path, QSet<ResourcePath> &subjects);
    void noteInstance(const ResourcePath &host, QSet<ResourcePath> &subjects);
    [[nodiscard]] bool hasRoomToParse(const ResourcePath &host);
    void noteRollout(const ResourcePath &path);
    void noteProposal(const ResourcePath &path);
    void notePins(const ResourcePath &application);
    void checkAll(QSet<ResourcePath> &subjects);
    void check(const ResourcePath &subject);

    [[nodiscard]] Entries checkApplication(const ResourcePath &application);
    [[nodiscard]] Entries checkInstances(const Record &application, const RolloutFacts &rollout);
    [[nodiscard]] std::optional<qint64> findOverdueStart(const Record &application, const ReportedVersions &versions,
                                                         qint64 since);
    [[nodiscard]] StatusEntry describeRefusal(const Record &application, const QByteArray &host,
                                              const InstanceCounts &counts, qint64 heldBack, qint64 suspected,
                                              qint64 absent);
    [[nodiscard]] std::optional<OpenRefusal> trackRefusals(const Record &application, const RolloutFacts &rollout);
    [[nodiscard]] StatusEntry describeEarlierRefusal(const ResourcePath &application, const OpenRefusal &refusal) const;
    [[nodiscard]] bool sparesCountingServices(const Record &application, const InstanceIndex::Absent &absent) const;
    [[nodiscard]] Entries checkPatches(const Record &application);
    [[nodiscard]] Entries checkMissingApplication(const ResourcePath &application);
    [[nodiscard]] Entries checkBypasses(const Record &application, const RolloutFacts &rollout);
    [[nodiscard]] bool isNews(qint64 moment, const ResourcePath &application);
    [[nodiscard]] Entries checkPolicy(const ResourcePath &path);
    [[nodiscard]] Entries checkKeptVersions(const ResourcePath &application) const;
    [[nodiscard]] bool isKept(const ResourcePath &application, qint64 version) const;
    [[nodiscard]] Entries checkRestoreWarning() const;
    [[nodiscard]] Entries checkToken(const ResourcePath &path);

    /// Returns whether a moment has come. If not, the subject is checked again then.
    bool hasCome(qint64 moment, const ResourcePath &subject);

    const Store &m_store;
    const Liveness &m_liveness;
    StatusBoard &m_board;
    StatusBudget &m_budget;

    qint64 m_now = 0;
    SecondPass m_secondPass{m_store, m_budget};
    InstanceIndex m_instances{m_store, m_budget};
    TroubleIndex m_troubles{m_store, m_budget};
    Suspects m_suspects{m_store};
    ServiceChecks m_services;
    QHash<ResourcePath, RolloutFacts> m_rollouts; ///< By application.
    QHash<ResourcePath, RolloutFacts> m_failedProposals; ///< By application.
    std::map<ResourcePath, FilePatchFacts> m_filePatches; ///< Of the applications that have old instances.
    QHash<ResourcePath, Lag> m_lags; ///< Of the applications with outdated instances.
    QHash<ResourcePath, OpenRefusal> m_openRefusals; ///< By application.
    QHash<ResourcePath, qint64> m_nextChecks;
    std::set<std::pair<qint64, ResourcePath>> m_schedule; ///< The same, ordered by time.
};

} // namespace nesoi
