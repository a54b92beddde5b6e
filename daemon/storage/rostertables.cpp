// SPDX-FileCopyrightText: 2026 The Nesoi authors
// SPDX-License-Identifier: Apache-2.0

#include "storage/rostertables.h"

#include "gossip/digest.h"
#include "gossip/message.h"
#include "storage/schema.h"

#include <algorithm>
#include <vector>

namespace nesoi::schema
{

namespace
{

bool isValidEntry(const RosterEntry &entry)
{
    return entry.generation > 0 && entry.generation < DigestEntry::endOfNumbers && entry.address.port != 0
        && entry.downMs >= 0 && entry.version.size() <= MemberDetails::maxVersionSize
        && std::ranges::all_of(entry.version, [](char c) { return c >= ' ' && c <= '~'; });
}

} // namespace

Roster readRoster(Database &database)
{
    Roster roster;
    Statement standing(database.handle(), "SELECT past, lone_writes, held_since FROM standing");
    if (standing.step() == SQLITE_ROW) {
        roster.past = Roster::Past(std::clamp<qint64>(standing.integer(0), 0, qint64(Roster::Past::Named)));
        roster.hasLoneWrites = standing.integer(1) != 0;
        roster.heldSince = std::max<qint64>(standing.integer(2), 0);
    } else if (!readMembers(database).empty()) {
        // Compat(0.1.0): Its data file has only the addresses of members.
        roster.past = Roster::Past::Unnamed;
    }
    Statement row(database.handle(), "SELECT * FROM roster ORDER BY id < 0, id");
    while (row.step() == SQLITE_ROW) {
        RosterEntry entry{.id = {quint64(row.integer(0))},
                          .generation = quint64(row.integer(1)),
                          .address = NetworkAddress::fromText(row.bytes(2)).value_or(NetworkAddress()),
                          .version = row.bytes(3).toByteArray(),
                          .hasLeft = row.integer(4) != 0,
                          .downMs = row.integer(5)};
        if (entry.id == NodeId()) {
            roster.firstAddress = entry.address;
            roster.time = {.offset = std::clamp(entry.downMs, -Roster::Time::max, Roster::Time::max),
                           .reached = std::clamp<qint64>(qint64(entry.generation), 0, Roster::Time::max)};
        } else if (isValidEntry(entry)) {
            roster.members.push_back(std::move(entry));
        }
    }
    return roster;
}

bool writeRoster(Database &database, const Roster &roster)
{
    Statement standing(database.handle(), "INSERT INTO standing VALUES(?1, ?2, ?3)");
    standing.bind(1, qint64(roster.past));
    standing.bind(2, qint64(roster.hasLoneWrites));
    standing.bind(3, roster.heldSince);
    std::vector<RosterEntry> rows = roster.members;
    // Compat(0.2.0): It refuses backups with another table or column, and ignores a row with the id 0.
    if (roster.firstAddress.port != 0 || roster.time != Roster::Time())
        rows.push_back({.id = NodeId(),
                        .generation = quint64(roster.time.reached),
                        .address = roster.firstAddress,
                        .downMs = roster.time.offset});
    Statement insert(database.handle(), "INSERT INTO roster VALUES(?1, ?2, ?3, ?4, ?5, ?6)");
    return database.run("DELETE FROM standing; DELETE FROM roster") && standing.run()
        && std::ranges::all_of(rows, [&insert](const RosterEntry &entry) {
               const QByteArray address = entry.address.toText();
               insert.bind(1, qint64(entry.id.value));
               insert.bind(2, qint64(entry.generation));
               insert.bind(3, QByteArrayView(address));
               insert.bind(4, QByteArrayView(entry.version));
               insert.bind(5, qint64(entry.hasLeft));
               insert.bind(6, entry.downMs);
               return insert.run();
           });
}

} // namespace nesoi::schema
