// SPDX-FileCopyrightText: 2026 The Nesoi authors
// SPDX-License-Identifier: Apache-2.0

#include "storage/schema.h"

#include "gossip/digest.h"
#include "gossip/message.h"
#include "gossip/wirecodec.h"

#include <QtEndian>

#include <algorithm>
#include <array>
#include <map>

#include <zlib.h>

namespace nesoi::schema
{

namespace
{

using namespace Qt::StringLiterals;

// A backup is accepted only if its tables were created by exactly these texts.
// Compat(preview): The tables of its data file.
constexpr char tablesOf4[] = R"(
CREATE TABLE log(
    seq INTEGER PRIMARY KEY,
    path TEXT NOT NULL,
    time INTEGER NOT NULL,
    origin INTEGER NOT NULL,
    version INTEGER NOT NULL,
    kind INTEGER NOT NULL,
    body TEXT NOT NULL,
    checksum INTEGER NOT NULL);
CREATE TABLE meta(key TEXT PRIMARY KEY, value) WITHOUT ROWID;
CREATE VIEW resource AS
SELECT path,
       strftime('%Y-%m-%d %H:%M:%S', (time >> 16) / 1000, 'unixepoch')
           || printf('.%06d', (time >> 16) % 1000 * 1000 + ((time & 65535) * 1000 >> 16)) AS updated_at,
       printf('%016x', origin) AS origin,
       version,
       body,
       seq
FROM (SELECT *, row_number() OVER (PARTITION BY path ORDER BY time DESC, origin < 0 DESC, origin DESC) AS age FROM log)
WHERE age = 1 AND kind = 1;
CREATE TABLE mark(
    origin INTEGER PRIMARY KEY,
    seen INTEGER NOT NULL,
    collected INTEGER NOT NULL,
    checksum INTEGER NOT NULL);
CREATE TABLE doubt(
    origin INTEGER PRIMARY KEY,
    after INTEGER NOT NULL,
    up_to INTEGER NOT NULL,
    checksum INTEGER NOT NULL);
CREATE TABLE member(address TEXT PRIMARY KEY) WITHOUT ROWID;
CREATE TABLE hook_register(body TEXT NOT NULL, checksum INTEGER NOT NULL);
)";
constexpr char tablesOf10[] = R"(
CREATE TABLE log(
    seq INTEGER PRIMARY KEY,
    time INTEGER NOT NULL,
    author INTEGER NOT NULL,
    changed_at INTEGER NOT NULL,
    replaces INTEGER NOT NULL,
    kind INTEGER NOT NULL,
    path TEXT NOT NULL,
    client TEXT NOT NULL,
    body TEXT NOT NULL,
    checksum INTEGER NOT NULL);
CREATE VIEW resource AS
SELECT path,
       strftime('%Y-%m-%d %H:%M:%S', (time >> 16) / 1000, 'unixepoch')
           || printf('.%06d', (time >> 16) % 1000 * 1000 + ((time & 65535) * 1000 >> 16)) AS updated_at,
       printf('%016x', author) AS author,
       body,
       seq
FROM (SELECT *, row_number() OVER (PARTITION BY path ORDER BY time DESC, author < 0 DESC, author DESC) AS age FROM log)
WHERE age = 1 AND kind = 1;
CREATE TABLE meta(key TEXT PRIMARY KEY, value) WITHOUT ROWID;
CREATE TABLE member(address TEXT PRIMARY KEY) WITHOUT ROWID;
CREATE TABLE checkpoint(
    hook TEXT PRIMARY KEY,
    registered_at INTEGER NOT NULL,
    registered_by INTEGER NOT NULL,
    state INTEGER NOT NULL,
    accepted INTEGER NOT NULL,
    given_up INTEGER NOT NULL,
    pending_ms INTEGER NOT NULL,
    time INTEGER NOT NULL,
    leader INTEGER NOT NULL,
    others TEXT NOT NULL,
    checksum INTEGER NOT NULL) WITHOUT ROWID;
CREATE TABLE running(period INTEGER PRIMARY KEY, seq INTEGER NOT NULL);
)";
constexpr char addedIn11[] = R"(ALTER TABLE log ADD COLUMN fields BLOB;
CREATE TABLE roster(
    id INTEGER PRIMARY KEY,
    generation INTEGER NOT NULL,
    address TEXT NOT NULL,
    version TEXT NOT NULL,
    has_left INTEGER NOT NULL,
    down_ms INTEGER NOT NULL);
CREATE TABLE standing(past INTEGER NOT NULL, lone_writes INTEGER NOT NULL, held_since INTEGER NOT NULL);
)";

uLong crc(uLong sum, QByteArrayView bytes)
{
    if (bytes.isEmpty()) // It may be a null pointer, which would reset crc32().
        return sum;
    return crc32(sum, reinterpret_cast<const Bytef *>(bytes.data()), uInt(bytes.size()));
}

uLong crc(uLong sum, quint64 value)
{
    char number[8];
    qToBigEndian(value, number);
    return crc(sum, QByteArrayView(number, sizeof(number)));
}

qint64 checksumOf(std::span<const qint64> numbers, QByteArrayView text = {})
{
    uLong sum = crc(crc32(0, nullptr, 0), text);
    for (const qint64 number : numbers)
        sum = crc(sum, quint64(number));
    return qint64(sum);
}

using MetaValues = std::map<QByteArray, qint64>;

/// Returns the checksum of the table meta.
qint64 checksumOf(const MetaValues &values)
{
    uLong sum = crc32(0, nullptr, 0);
    for (const auto &[key, value] : values)
        sum = crc(sum, quint64(value));
    return qint64(sum);
}

/// Returns the rows of the table meta, except for the checksum.
MetaValues valuesOf(const Meta &meta, int version)
{
    MetaValues values{{"deleted_rows", meta.deletedRows},   {"generation", qint64(meta.generation)},
                      {"has_key", meta.hasClusterKey},      {"last_seq", meta.lastSequence},
                      {"node_id", qint64(meta.node.value)}, {"noted_time", meta.notedTime}};
    if (meta.lacksData)
        values["lacks_data"] = 1;
    if (version > 10) { // Compat(0.1.0): Version 10 lacks these keys.
        values["history_copied"] = meta.bounds.isCopied;
        values["history_forgotten"] = qint64(meta.bounds.forgotten.ticks);
        values["history_forgotten_hosts"] = qint64(meta.bounds.forgottenHosts.ticks);
        values["history_lost_after"] = qint64(meta.bounds.lostAfter.ticks);
        values["history_lost_until"] = qint64(meta.bounds.lostUntil.ticks);
        values["history_oldest"] = qint64(meta.bounds.oldest.ticks);
        values["history_since"] = qint64(meta.bounds.since.ticks);
    }
    return values;
}

/// Compat(preview): Returns the checksum of the table meta in version 4.
qint64 checksumIn4(MetaValues values)
{
    uLong sum = crc32(0, nullptr, 0);
    for (const char *key : {"node_id", "generation", "last_version", "last_seq", "deleted_rows"})
        sum = crc(crc(sum, QByteArrayView(key)), quint64(values[key]));
    return qint64(sum);
}

/// Compat(preview): Returns the checksum of a row in version 4. counter: its column version.
quint32 checksumIn4(const Row &row, quint64 counter)
{
    uLong sum = crc32(0, nullptr, 0);
    for (const quint64 number : {quint64(row.sequence), row.time.ticks, row.author.value, counter})
        sum = crc(sum, number);
    const char kind = char(row.kind);
    for (const QByteArrayView bytes : {QByteArrayView(&kind, 1), row.path, QByteArrayView("", 1), row.body})
        sum = crc(sum, bytes);
    return quint32(sum);
}

QString describeFault(const Row &row, const QString &fault)
{
    constexpr qsizetype maxShown = 300;
    const QByteArray path = row.path.first(std::min(row.path.size(), maxShown)).toByteArray();
    return u"row %1, %2, "_s.arg(row.sequence).arg(QString::fromLatin1(path.toPercentEncoding("/"))) + fault;
}

bool isValidEntry(const RosterEntry &entry)
{
    return entry.generation > 0 && entry.generation < DigestEntry::endOfNumbers && entry.address.port != 0
        && entry.downMs >= 0 && entry.version.size() <= MemberDetails::maxVersionSize
        && std::ranges::all_of(entry.version, [](char c) { return c >= ' ' && c <= '~'; });
}

/// Gossip would spread damaged voters instead of correcting them, so they have a checksum.
QByteArray toCheckedText(const Voters &voters)
{
    Encoder out;
    encode(out, voters);
    const QByteArray bytes = out.take();
    return bytes.toHex() + ' ' + QByteArray::number(quint64(crc(0, bytes)), 16);
}

/// A damaged text gives a voter that does not exist. So the node is cut off until it gets a real list, which is later.
Voters votersFromCheckedText(const QByteArray &text)
{
    if (text.isEmpty())
        return {};
    const QByteArray bytes = QByteArray::fromHex(text.left(text.indexOf(' ')));
    Decoder in(bytes);
    const Voters voters = decodeVoters(in);
    return toCheckedText(voters) == text ? voters : Voters({{.edition = 1, .ids = {NodeId{1}}}});
}

/// The columns of the table checkpoint between hook and others.
using CheckpointNumbers = std::array<qint64, 8>;

CheckpointNumbers numbersOf(const Checkpoint &checkpoint)
{
    return {qint64(checkpoint.registration.time.ticks),
            qint64(checkpoint.registration.author.value),
            qint64(checkpoint.state),
            checkpoint.isAccepted,
            checkpoint.isGivenUp,
            checkpoint.pendingMs,
            qint64(checkpoint.time.ticks),
            qint64(checkpoint.leader.value)};
}

} // namespace

bool create(Database &database)
{
    const QByteArray stamp = "PRAGMA application_id = " + QByteArray::number(applicationId);
    return database.run(stamp.constData()) && database.run(tablesOf10) && upgradeFrom10(database);
}

bool upgradeFrom10(Database &database)
{
    const QByteArray stamp = "PRAGMA user_version = " + QByteArray::number(currentVersion);
    return database.run(addedIn11) && database.run(stamp.constData());
}

QByteArray tablesOf(int version)
{
    if (version == 4) // Compat(preview): Its data file has version 4.
        return tablesOf4;
    // Compat(0.1.0): Its data file has version 10.
    return QByteArray(tablesOf10) + (version == 10 ? "" : addedIn11);
}

std::optional<StorageError> refuseVersion(const QString &file, qint64 found)
{
    // Compat(0.1.0): Accepts version 10.
    // Compat(preview): Accepts version 4.
    if (found == currentVersion || found == 10 || found == 4)
        return std::nullopt;
    if (found > currentVersion)
        return StorageError{
            u"%1 was made by a newer nesoid (schema version %2, this one knows up to %3): start that nesoid, "
            "or restore a backup from before the upgrade."_s.arg(file)
                .arg(found)
                .arg(currentVersion)};
    if (found > 0)
        return StorageError{
            u"%1 was made by an earlier nesoid that was never released (schema version %2): start that nesoid, "
            "export everything with its console, and import it into the new node."_s.arg(file)
                .arg(found)};
    return StorageError{u"%1 has schema version %2, which has never existed: restore a backup."_s.arg(file).arg(found)};
}

std::optional<Meta> readMeta(Database &database, int version)
{
    MetaValues values;
    Statement row(database.handle(), "SELECT substr(key, 1, 100), value FROM meta WHERE key <> 'probe' LIMIT 100");
    while (row.step() == SQLITE_ROW)
        values[row.bytes(0).toByteArray()] = row.integer(1);
    const qint64 checksum = values["checksum"];
    values.erase("checksum");
    const MetaValues stored = values;
    const auto time = [&values](const char *key) { return HybridTime{quint64(values[key])}; };
    Meta meta{.node = {quint64(values["node_id"])},
              .generation = quint64(values["generation"]),
              .lastSequence = values["last_seq"],
              .deletedRows = values["deleted_rows"],
              .notedTime = values["noted_time"],
              .hasClusterKey = values["has_key"] != 0};
    // Compat(0.1.0): Version 10 has neither lacks_data nor the bounds.
    meta.lacksData = version > 10 && values.contains("lacks_data");
    if (version > 10)
        meta.bounds = {.since = time("history_since"),
                       .oldest = time("history_oldest"),
                       .forgotten = time("history_forgotten"),
                       .forgottenHosts = time("history_forgotten_hosts"),
                       .isCopied = values["history_copied"] != 0,
                       .lostAfter = time("history_lost_after"),
                       .lostUntil = time("history_lost_until")};
    // Compat(preview): Version 4 has other keys and another checksum.
    const bool isIntact = version == 4 ? stored.size() == 5 && checksum == checksumIn4(stored)
                                       : stored == valuesOf(meta, version) && checksum == checksumOf(stored);
    return isIntact && meta.node.value != 0 ? std::optional(meta) : std::nullopt;
}

bool writeMeta(Database &database, const Meta &meta)
{
    MetaValues values = valuesOf(meta, currentVersion);
    const qint64 checksum = checksumOf(values);
    values["checksum"] = checksum;
    Statement update(database.handle(), "INSERT OR REPLACE INTO meta VALUES(?1, ?2)");
    return std::ranges::all_of(
        values, [&update](const MetaValues::value_type &entry) { return update.runWith(entry.first, entry.second); });
}

std::vector<NetworkAddress> readMembers(Database &database)
{
    std::vector<NetworkAddress> members;
    Statement row(database.handle(), "SELECT address FROM member");
    while (row.step() == SQLITE_ROW) {
        if (const auto member = NetworkAddress::fromText(row.bytes(0)))
            members.push_back(*member);
    }
    return members;
}

bool writeMembers(Database &database, const std::vector<NetworkAddress> &members)
{
    Statement insert(database.handle(), "INSERT OR IGNORE INTO member VALUES(?1)");
    return database.run("DELETE FROM member") && std::ranges::all_of(members, [&insert](const NetworkAddress &member) {
               return insert.runWith(member.toText());
           });
}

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
            roster.voters = votersFromCheckedText(entry.version);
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
    std::vector<RosterEntry> rows = roster.members;
    // Compat(0.2.0): It refuses backups with another table or column, and ignores a row with the id 0.
    if (roster.firstAddress.port != 0 || roster.time != Roster::Time() || roster.voters.wasEverDeclared())
        rows.push_back({.id = NodeId(),
                        .generation = quint64(roster.time.reached),
                        .address = roster.firstAddress,
                        .version = roster.voters.wasEverDeclared() ? toCheckedText(roster.voters) : QByteArray(),
                        .downMs = roster.time.offset});
    Statement insert(database.handle(), "INSERT INTO roster VALUES(?1, ?2, ?3, ?4, ?5, ?6)");
    const auto write = [&insert](const RosterEntry &entry) {
        return insert.runWith(qint64(entry.id.value), qint64(entry.generation), entry.address.toText(), entry.version,
                              entry.hasLeft, entry.downMs);
    };
    return database.run("DELETE FROM standing; DELETE FROM roster")
        && standing.runWith(qint64(roster.past), roster.hasLoneWrites, roster.heldSince)
        && std::ranges::all_of(rows, write);
}

std::vector<Checkpoint> readCheckpoints(Database &database)
{
    std::vector<Checkpoint> checkpoints;
    Statement row(database.handle(), "SELECT * FROM checkpoint");
    while (row.step() == SQLITE_ROW) {
        const QByteArrayView text = row.bytes(0);
        CheckpointNumbers numbers;
        for (int i = 0; i < int(numbers.size()); ++i)
            numbers[size_t(i)] = row.integer(i + 1);
        constexpr int othersColumn = int(std::tuple_size_v<CheckpointNumbers>) + 1;
        const QByteArrayView othersText = row.bytes(othersColumn);
        const std::optional<ResourcePath> hook = parseSubscription(text);
        const std::optional<LeaderTimes> others = parseLeaderTimes(othersText);
        if (!hook || !others
            || row.integer(othersColumn + 1) != checksumOf(numbers, text.toByteArray() + othersText.toByteArray()))
            continue;
        const auto &[registeredAt, registeredBy, state, isAccepted, isGivenUp, pendingMs, time, leader] = numbers;
        checkpoints.push_back({.hook = *hook,
                               .registration = {{quint64(registeredAt)}, {quint64(registeredBy)}},
                               .state = quint64(state),
                               .isAccepted = isAccepted != 0,
                               .isGivenUp = isGivenUp != 0,
                               .pendingMs = pendingMs,
                               .time = {quint64(time)},
                               .leader = {quint64(leader)},
                               .others = *others});
    }
    return checkpoints;
}

bool writeCheckpoints(Database &database, std::span<const Checkpoint> checkpoints)
{
    Statement insert(database.handle(),
                     "INSERT OR REPLACE INTO checkpoint VALUES(?1, ?2, ?3, ?4, ?5, ?6, ?7, ?8, ?9, ?10, ?11)");
    return std::ranges::all_of(checkpoints, [&insert](const Checkpoint &checkpoint) {
        const QByteArrayView hook = checkpoint.hook.text();
        const CheckpointNumbers numbers = numbersOf(checkpoint);
        insert.bind(1, hook);
        for (int i = 0; i < int(numbers.size()); ++i)
            insert.bind(i + 2, numbers[size_t(i)]);
        const QByteArray others = toText(checkpoint.others);
        insert.bind(int(numbers.size()) + 2, QByteArrayView(others));
        insert.bind(int(numbers.size()) + 3, checksumOf(numbers, hook.toByteArray() + others));
        return insert.run();
    });
}

std::vector<quint64> readLastRows(Database &database)
{
    std::vector<quint64> rows;
    Statement row(database.handle(), "SELECT seq FROM running ORDER BY period");
    while (row.step() == SQLITE_ROW)
        rows.push_back(quint64(row.integer(0)));
    return rows;
}

bool addLastRow(Database &database, qint64 sequence, qint64 max)
{
    Statement insert(database.handle(), "INSERT INTO running SELECT ifnull(max(period), 0) + 1, ?1 FROM running");
    Statement remove(database.handle(), "DELETE FROM running WHERE period <= (SELECT max(period) FROM running) - ?1");
    return insert.runWith(sequence) && remove.runWith(max);
}

QByteArray selectRowsOf(int version)
{
    if (version == 4) // Compat(preview): Version 4 has other columns.
        return "SELECT seq, time, origin, time, 0, kind, path, '', body, checksum, NULL, version FROM log ";
    // Compat(0.1.0): Version 10 has no column for the fields.
    return version == 10 ? QByteArray(selectRows).replace("fields", "NULL") : QByteArray(selectRows);
}

Row readRow(const Statement &statement)
{
    return {.sequence = statement.integer(0),
            .time = {quint64(statement.integer(1))},
            .author = {quint64(statement.integer(2))},
            .changedAt = {quint64(statement.integer(3))},
            .replaces = {quint64(statement.integer(4))},
            .kind = statement.integer(5),
            .path = statement.bytes(6),
            .client = statement.bytes(7),
            .body = statement.bytes(8),
            .checksum = statement.integer(9),
            .fields = statement.bytes(10)};
}

Record *toRecord(const Row &row)
{
    const std::optional<ResourcePath> path = ResourcePath::fromRecordText(row.path);
    if (!path || row.client.size() > Record::maxClientSize || row.fields.size() > Record::maxFieldsSize
        || row.kind < qint64(Record::Kind::Value) || row.kind > qint64(Record::Kind::ShortLivedTombstone))
        return nullptr;
    Record *record = Record::create(*path, row.time, row.author, Record::Kind(row.kind), row.body, row.changedAt,
                                    row.client, row.replaces, row.fields);
    record->sequence = quint64(row.sequence);
    return record;
}

Row toRow(const Record &record, qint64 sequence)
{
    return {.sequence = sequence,
            .time = record.time,
            .author = record.author,
            .changedAt = record.changedAt,
            .replaces = record.replaces,
            .kind = qint64(record.kind),
            .path = record.pathText(),
            .client = record.client(),
            .body = record.body(),
            .fields = record.fields()};
}

void bindRow(Statement &statement, const Row &row)
{
    int column = 0;
    for (const qint64 number : {row.sequence, qint64(row.time.ticks), qint64(row.author.value),
                                qint64(row.changedAt.ticks), qint64(row.replaces.ticks), row.kind})
        statement.bind(++column, number);
    for (const QByteArrayView text : {row.path, row.client, row.body})
        statement.bind(++column, text);
    statement.bind(++column, qint64(checksumOf(row)));
    statement.bindBlob(++column, row.fields);
    // When SQLite rebalances pages, it leaves copies of rows in their unused space, even with secure_delete. But it
    // never moves what comes after the first page of a row. So a ciphertext gets a page of spaces before it: they
    // follow the digits of `replaces`, which SQLite still reads as that number.
    constexpr int replacesParameter = 5;
    if (isOfSecrets(row.path) && !row.body.isEmpty())
        statement.bindCopyOfBlob(replacesParameter,
                                 QByteArray::number(qint64(row.replaces.ticks)).leftJustified(pageSize));
}

quint32 checksumOf(const Row &row)
{
    char numbers[41];
    qToBigEndian(row.sequence, numbers);
    qToBigEndian(row.time.ticks, numbers + 8);
    qToBigEndian(row.author.value, numbers + 16);
    qToBigEndian(row.changedAt.ticks, numbers + 24);
    qToBigEndian(row.replaces.ticks, numbers + 32);
    numbers[40] = char(row.kind);
    uLong sum = crc(crc32(0, nullptr, 0), QByteArrayView(numbers, sizeof(numbers)));
    for (const QByteArrayView text : {row.path, row.client})
        sum = crc(crc(sum, text), QByteArrayView("", 1));
    sum = crc(sum, row.body);
    return quint32(row.fields.isEmpty() ? sum : crc(crc(sum, row.fields), quint64(row.fields.size())));
}

std::optional<QString> checkLog(Database &database, int version, const Meta &meta,
                                const std::function<void(RecordPointer &&)> &visit)
{
    qint64 lastSequence = 0;
    qint64 rows = 0;
    Statement statement(database.handle(), (selectRowsOf(version) + "ORDER BY seq").constData());
    int result = statement.step();
    for (; result == SQLITE_ROW; result = statement.step(), ++rows) {
        const Row row = readRow(statement);
        // Compat(preview): Version 4 has another checksum.
        const quint32 checksum = version == 4 ? checksumIn4(row, quint64(statement.integer(11))) : checksumOf(row);
        if (checksum != row.checksum || row.sequence <= lastSequence)
            return describeFault(row, u"is corrupt"_s);
        RecordPointer record(toRecord(row));
        if (!record)
            return describeFault(row, u"has content that this nesoid does not know"_s);
        lastSequence = row.sequence;
        visit(std::move(record));
    }
    if (result != SQLITE_DONE)
        return std::nullopt;
    const qint64 missing = std::max(lastSequence, meta.lastSequence) - rows;
    return missing == meta.deletedRows ? QString() : u"rows of the log are missing"_s;
}

std::optional<QString> findDamage(Database &database, int version)
{
    if (std::optional<QString> damage = database.findDamage(); !damage || !damage->isEmpty())
        return damage;
    const std::optional<Meta> meta = readMeta(database, version);
    if (!meta)
        return u"the table meta is corrupt"_s;
    return checkLog(database, version, *meta, [](RecordPointer &&) {});
}

} // namespace nesoi::schema
