// SPDX-FileCopyrightText: 2026 The Nesoi authors
// SPDX-License-Identifier: Apache-2.0

#pragma once

#include "resource/resourcepath.h"
#include "store/hybridclock.h"

#include <QByteArray>
#include <QByteArrayView>
#include <QExplicitlySharedDataPointer>
#include <QSharedData>

namespace nesoi
{

/// A random number, never 0: the id of a member, or of a process that accepts writes (an author).
struct NodeId {
    quint64 value = 0;

    auto operator<=>(const NodeId &) const = default;
    /// Returns 16 lower-case hexadecimal digits.
    [[nodiscard]] QByteArray toHex() const { return QByteArray::number(value, 16).rightJustified(16, '0'); }
};

/// Orders the records of a path: every node keeps the record with the latest version.
struct RecordVersion {
    HybridTime time;
    NodeId author; ///< The process that accepted the write. A node gets a new number at each start.

    auto operator<=>(const RecordVersion &) const = default;
};

/// The state of a resource after one write. Immutable once it is shared, so any thread may read it.
///
/// A node keeps millions of records. So each is one block of memory: this object, directly followed by its texts. The
/// views of texts are valid as long as the record.
class Record : public QSharedData
{
public:
    enum class Kind : quint8 {
        Value = 1,
        Tombstone = 2, ///< The resource was deleted.
        ShortLivedTombstone = 3, ///< The same for a host with `ttl` and `reap`, which may be forgotten after a day.
    };

    static constexpr qsizetype maxClientSize = 128;
    static constexpr qsizetype maxFieldsSize = 4096;

    /// path: one that ResourcePath::fromRecordText() accepts. changed: see changedAt; 0: this record is a change
    /// itself. replaced: see replaces. fields: at most maxFieldsSize bytes.
    [[nodiscard]] static Record *create(const ResourcePath &path, HybridTime writtenAt, NodeId writtenBy, Kind kind,
                                        QByteArrayView body, HybridTime changed = {}, QByteArrayView client = {},
                                        HybridTime replaced = {}, QByteArrayView fields = {});
    /// Returns a copy without a sequence.
    [[nodiscard]] Record *copy() const { return copy(body()); }
    /// Returns a copy with another body, which may be empty.
    [[nodiscard]] Record *copy(QByteArrayView otherBody) const;
    Q_DISABLE_COPY_MOVE(Record) // The compiler would copy no texts.

    // The order of all members leaves no gaps. What a search for a name reads is next to the texts.
private:
    const quint32 m_bodySize;

public:
    HybridTime time;
    NodeId author;
    HybridTime changedAt; ///< The time of the last record that was more than a refresh of a host.
    /// changedAt of the record that this one replaced on the node that accepted it, so that lost updates can be found
    /// later (Version). 0: there was none, or it is unknown. A refresh replaces no version: it has 0, or updatedAt() if
    /// keep-alives may follow it (store/keepalive.h).
    HybridTime replaces;
    /// Row number in this node's data file, set before the record is shared. Other nodes have other numbers.
    quint64 sequence = 0;
    Kind kind;

    [[nodiscard]] ResourcePath path() const { return ResourcePath::restore(m_pathKind, pathText().toByteArray()); }
    [[nodiscard]] ResourcePath::Kind pathKind() const { return m_pathKind; }
    [[nodiscard]] const KindTraits &traits() const { return traitsOf(m_pathKind); }
    [[nodiscard]] QByteArrayView pathText() const { return {texts(), m_pathSize}; }
    [[nodiscard]] QByteArrayView name() const { return pathText().last(m_nameSize); } ///< ResourcePath::name().
    /// The canonical text that GET returns; empty for a tombstone.
    [[nodiscard]] QByteArrayView body() const { return {texts() + m_pathSize + m_clientSize, m_bodySize}; }
    /// Returns the body as clients see it, without stored secrets. newSecret: see shownToken().
    [[nodiscard]] QByteArray shownBody(const QByteArray &newSecret = {}) const
    {
        return traits().show ? traits().show(body(), newSecret) : body().toByteArray();
    }
    /// Who requested the write: the name of a token; in open mode, the address of the client; "nesoi" for a reaped
    /// host.
    [[nodiscard]] QByteArrayView client() const { return {texts() + m_pathSize, m_clientSize}; }
    /// What later versions add to a record, encoded as in the wire format. A node stores it and passes it on unchanged.
    [[nodiscard]] QByteArrayView fields() const { return {body().data() + m_bodySize, m_fieldsSize}; }

    [[nodiscard]] bool isTombstone() const { return kind != Kind::Value; }
    /// Returns whether a host has merely repeated what it was.
    [[nodiscard]] bool isRefresh() const { return changedAt != time; }
    /// The time that clients see. It is later than `time` after a keep-alive.
    [[nodiscard]] HybridTime updatedAt() const { return isRefresh() && replaces > time ? replaces : time; }
    [[nodiscard]] RecordVersion version() const { return {time, author}; }

    /// The default one would be told a wrong size.
    static void operator delete(void *block) { ::operator delete(block); } // NOLINT(misc-new-delete-overloads)

private:
    Record(const ResourcePath &path, HybridTime writtenAt, NodeId writtenBy, Kind recordKind, QByteArrayView body,
           HybridTime changed, QByteArrayView client, HybridTime replaced, QByteArrayView fields);

    [[nodiscard]] const char *texts() const { return static_cast<const char *>(static_cast<const void *>(this + 1)); }

    const ResourcePath::Kind m_pathKind;
    const quint8 m_clientSize;
    const quint8 m_nameSize;
    const quint16 m_pathSize;
    const quint16 m_fieldsSize;
};

using RecordPointer = QExplicitlySharedDataPointer<const Record>;

/// Returns whether the candidate has the later version, or the same one and the fields that the other copy has lost on
/// its way through an old node. A record does not supersede itself.
[[nodiscard]] inline bool supersedes(const Record &candidate, const Record &current)
{
    // Compat(0.1.0): Only these nodes drop the fields of a record.
    if (candidate.version() == current.version())
        return !candidate.fields().isEmpty() && current.fields().isEmpty();
    return candidate.version() > current.version();
}

} // namespace nesoi
