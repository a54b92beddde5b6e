// SPDX-FileCopyrightText: 2026 The Nesoi authors
// SPDX-License-Identifier: Apache-2.0

#pragma once

#include "hooks/checkpoint.h"
#include "storage/database.h"
#include "store/record.h"
#include "store/store.h"

#include <QByteArray>
#include <QHash>

#include <map>
#include <vector>

namespace nesoi::format4
{

/// Compat(preview): Turns the table hook_register into checkpoints, so that pending notifications are delivered after a
/// migration, and no others.
///
/// The table has a register for each recent leader. It says: "I have delivered all changes up to these counters of
/// their nodes, except to these web-hooks." If a register is damaged or missing, web-hooks may be notified once more.
class HookRegisters
{
public:
    /// database: must outlive this object. node: the member id in the file.
    HookRegisters(Database &database, NodeId node);

    /// Adds the next record of visitRecords().
    void add(const RecordPointer &record);
    /// Returns a checkpoint for each web-hook.
    [[nodiscard]] std::vector<Checkpoint> finish();
    /// Returns when the last register was written, in microseconds since 1970; 0: there is none.
    [[nodiscard]] qint64 lastTime() const { return m_lastTime; }

private:
    struct Pending {
        MonotonicMs ms = 0;
        bool isGivenUp = false;
    };
    using Counters = std::map<NodeId, qint64>;

    void addRegister(const QByteArray &json);
    void finishSubject();
    [[nodiscard]] Counters countersOf(const std::vector<RecordPointer> &records) const;
    [[nodiscard]] bool isDelivered(const Counters &counters) const;
    [[nodiscard]] Checkpoint checkpointOf(const RecordPointer &hook, const Counters &changes) const;

    Database &m_database;
    NodeId m_node;
    std::vector<Counters> m_registers;
    QHash<QByteArray, Pending> m_pending; ///< By the path of the web-hook.
    qint64 m_lastTime = 0;

    RecordPointer m_last; ///< The last record that was added.
    // The current records of its subject:
    std::vector<RecordPointer> m_hooks; ///< Without tombstones.
    std::vector<RecordPointer> m_watched; ///< The application or the hosts, with tombstones.

    Store m_store; ///< Has the subjects with web-hooks.
    std::vector<Checkpoint> m_checkpoints;
};

} // namespace nesoi::format4
