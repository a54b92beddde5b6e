// SPDX-FileCopyrightText: 2026 The Nesoi authors
// SPDX-License-Identifier: Apache-2.0

#pragma once

#include "store/hash128.h"
#include "store/record.h"

#include <QByteArray>
#include <QByteArrayView>

#include <optional>
#include <vector>

namespace nesoi
{

/// Returns a strong validator (RFC 9110, 8.8.3), quotes included. It depends on the replicated state alone, so all
/// nodes with the same data return the same tag.
///
/// The tag of a single resource names the record's version: "TIME-AUTHOR" in hexadecimal. The tag of a collection is a
/// hash of its members (CollectionHash).
[[nodiscard]] QByteArray entityTag(const RecordVersion &version);
[[nodiscard]] inline QByteArray entityTag(const Record &record)
{
    return entityTag(record.version());
}

/// Returns the first part of a tag that has two parts, "FIRST+SECOND". Returns any other tag unchanged.
///
/// The second part changes more often than most clients need: with the state of a web-hook, or with each refresh of a
/// host.
[[nodiscard]] QByteArray firstPart(QByteArrayView tag);

/// Returns the version that is named by a record's entityTag(), or nothing if the text is no such tag. The quotes may
/// be missing, and a proxy may have changed the tag (EntityTagList::parse()).
[[nodiscard]] std::optional<RecordVersion> parseRecordTag(QByteArrayView tag);

/// An order-independent hash of the members of a collection (a sum of well-mixed 128-bit hashes). Adding or removing a
/// member takes constant time. It is not keyed: it detects changes, but does not resist an attacker who may write.
class CollectionHash
{
public:
    void add(QByteArrayView name, const Record &record);
    void remove(QByteArrayView name, const Record &record);
    /// Adds a member that counts by its name alone (a host in the list of services, the end of a page).
    void add(QByteArrayView name);
    void remove(QByteArrayView name);

    /// Returns "32 hexadecimal digits", quotes included. With hosts among the members, these are two such numbers:
    /// "CHANGES+VERSIONS". A mere refresh of a host changes only the second one.
    [[nodiscard]] QByteArray entityTag() const;
    /// Returns a number that differs after each change of a host, but not after a refresh.
    [[nodiscard]] quint64 changes() const;
    bool operator==(const CollectionHash &) const = default;

private:
    Fingerprint m_versions;
    Fingerprint m_changes; ///< Changes of hosts, without refreshes.
};

/// The value of If-Match or If-None-Match: "*" or a list of tags.
class EntityTagList
{
public:
    /// Parses a header field's value. Returns nothing if it breaks the grammar.
    ///
    /// A proxy that compresses a response also changes its tag: "TAG" reaches the client as W/"TAG" (nginx, HAProxy),
    /// "TAG-gzip" (Apache) or similar. All these forms are read as "TAG", also in If-Match. RFC 9110 lets no weak tag
    /// match there, but Nesoi gives out strong tags only, so a weak one names exactly one state, too.
    [[nodiscard]] static std::optional<EntityTagList> parse(QByteArrayView fieldValue);

    /// Returns whether the list names this tag of a resource. A null tag means that the resource does not exist.
    [[nodiscard]] bool matches(QByteArrayView tag) const;

    /// Replaces each tag by its firstPart().
    void keepFirstParts();

    bool operator==(const EntityTagList &) const = default;

private:
    bool m_any = false; ///< "*"
    std::vector<QByteArray> m_tags; ///< As Nesoi gave them out, with their quotes.
};

/// The conditions of a request (RFC 9110, 13): absent ones hold.
struct Precondition {
    std::optional<EntityTagList> ifMatch{};
    std::optional<EntityTagList> ifNoneMatch{};

    /// Returns whether a write may proceed. currentTag: of the current resource; null if there is none.
    [[nodiscard]] bool allowsWrite(QByteArrayView currentTag) const;

    /// Ignores the second part of each tag. The tag of a web-hook also covers its delivery state, which changes without
    /// a write, so writes compare only what is stored.
    void keepFirstParts();

    bool operator==(const Precondition &) const = default;
};

} // namespace nesoi
