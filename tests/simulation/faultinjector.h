// SPDX-FileCopyrightText: 2026 The Nesoi authors
// SPDX-License-Identifier: Apache-2.0

#pragma once

#include "cluster.h"
#include "faults.h"
#include "voteroperator.h"

#include <map>
#include <optional>
#include <vector>

namespace nesoi::simulation
{

/// Injects faults, which may overlap, until heal() is called.
class FaultInjector
{
public:
    FaultInjector(Cluster &cluster, Faults faults);

    /// Lets the schedule also have changes of the voters. Call it before start().
    void setOperator(VoterOperator &voters) { m_operator = &voters; }
    /// schedule: the faults to inject instead of random ones.
    void start(const std::optional<Schedule> &schedule = {});
    [[nodiscard]] const Schedule &injected() const { return m_injected; }
    /// Ends all faults. Nodes that are down come back, except those that left permanently. All clocks are corrected.
    void heal();

private:
    void injectOne();
    void changeVoters();
    void chooseNodeFor(std::optional<Fault> fault);
    void inject(const ScheduledFault &step);
    void watchContacts();
    void watchForTotalLoss(VirtualTime since);
    /// Returns whether two nodes were out of contact for longer than the grace of a tombstone: one may have dropped it
    /// while the other lacks it.
    [[nodiscard]] bool areStrangers(int left, int right, const Record &tombstone) const;
    void dropped(const SimulatedNode &node, const RecordPointer &tombstone);
    void takeBackups();
    /// Runs an event later, unless heal() was called before. It gets random numbers of its own.
    void later(VirtualTime delay, std::function<void()> event);

    void worsen(double NetworkConditions::*part, double least, double most);
    void delayAll();
    void partition();
    void cutOneWay();
    void cutLinks();
    void crash(SimulatedNode &node, VirtualTime least, VirtualTime most);
    void restoreBackup(SimulatedNode &node);
    void removeForLong(SimulatedNode &node);
    void skewClock(SimulatedNode &node);
    void setClock(SimulatedNode &node);
    void breakClock();
    void breakDisk(SimulatedNode &node);
    void blockTcp(const SimulatedNode &node);
    void replace(SimulatedNode &node, VirtualTime maxDownTime);
    void turnOver(SimulatedNode &node);
    void removeMember(SimulatedNode &node);
    void blackOut();
    void join(SimulatedNode::DataFile file = {});
    void leave(SimulatedNode &node);
    void comeBack(int number);
    void exchangeDataFile(SimulatedNode &node, SimulatedNode::DataFile file);
    void accountForLoss(const SimulatedNode::DataFile &file);
    [[nodiscard]] bool isHeld(const Record &record);
    /// Returns whether a node meets a condition, also one that is down.
    [[nodiscard]] bool anyNode(const std::function<bool(const SimulatedNode &)> &condition);

    Cluster &m_cluster;
    Random m_random; ///< Of the event that is running.
    Random m_healingRandom;
    VoterOperator *m_operator = nullptr;
    Schedule m_injected;
    Faults m_faults;
    std::vector<Fault> m_kinds;
    bool m_healed = false;
    struct Backup {
        size_t rows; ///< Number of rows in the data file.
        VirtualTime at;
    };
    std::map<int, std::vector<Backup>> m_backups;
    int m_absent = -1; ///< The node that is down or isolated for a long time; −1: none.
    struct Contact {
        VirtualTime since = -1; ///< −1: not in touch.
        VirtualTime last = 0; ///< When they were last in contact for long enough to notice each other.
    };
    std::map<std::pair<int, int>, Contact> m_contacts;
};

} // namespace nesoi::simulation
