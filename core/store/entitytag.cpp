// SPDX-FileCopyrightText: 2026 The Nesoi authors
// SPDX-License-Identifier: Apache-2.0

#include "store/entitytag.h"

#include <algorithm>

namespace nesoi
{

namespace
{

void putHex(char *end, quint64 number)
{
    for (int i = 0; i < 16; ++i) {
        *--end = "0123456789abcdef"[number & 0xf];
        number >>= 4;
    }
}

Hash128 hashOfName(QByteArrayView name)
{
    Hash128 hash;
    hash.absorb(name);
    return hash;
}

Fingerprint versionHash(QByteArrayView name, const Record &record)
{
    Hash128 hash = hashOfName(name);
    hash.absorb(record.time.ticks);
    hash.absorb(record.author.value);
    return hash.result();
}

/// Ignores refreshes of the host.
Fingerprint changeHash(QByteArrayView name, const Record &host)
{
    Hash128 hash = hashOfName(name);
    hash.absorb(host.changedAt.ticks);
    return hash.result();
}

bool isTagCharacter(char c)
{
    const auto byte = static_cast<uchar>(c);
    return byte == 0x21 || (byte >= 0x23 && byte != 0x7f);
}

/// Removes the name of a content coding that a proxy has appended: "TAG-gzip" becomes "TAG". Nesoi's own tags consist
/// of hexadecimal digits, "-" and "+", so none of them ends like this.
QByteArrayView withoutCoding(QByteArrayView tag)
{
    for (const QByteArrayView coding : {"-gzip", "-br", "-zstd", "-deflate"}) {
        if (tag.endsWith(coding))
            return tag.chopped(coding.size());
    }
    return tag;
}

/// Removes one entity-tag from the beginning of a field value and returns it in Nesoi's own form; null if there is
/// none.
QByteArray takeTag(QByteArrayView &rest)
{
    const qsizetype open = rest.startsWith("W/") ? 2 : 0;
    if (rest.size() <= open || rest[open] != '"')
        return {};
    qsizetype close = open + 1;
    while (close < rest.size() && isTagCharacter(rest[close]))
        ++close;
    if (close == rest.size() || rest[close] != '"')
        return {};
    const QByteArrayView tag = withoutCoding(rest.sliced(open + 1, close - open - 1));
    rest = rest.sliced(close + 1);
    return '"' + tag.toByteArray() + '"';
}

QByteArrayView trimmedFront(QByteArrayView text)
{
    while (!text.isEmpty() && (text.front() == ' ' || text.front() == '\t'))
        text = text.sliced(1);
    return text;
}

} // namespace

QByteArray entityTag(const RecordVersion &version)
{
    QByteArray tag(1 + 16 + 1 + 16 + 1, '"');
    putHex(tag.data() + 17, version.time.ticks);
    tag[17] = '-';
    putHex(tag.data() + 34, version.author.value);
    return tag;
}

QByteArray firstPart(QByteArrayView tag)
{
    const qsizetype plus = tag.indexOf('+');
    return plus < 0 ? tag.toByteArray() : tag.first(plus).toByteArray() + '"';
}

std::optional<RecordVersion> parseRecordTag(QByteArrayView tag)
{
    if (tag.startsWith("W/"))
        tag = tag.sliced(2);
    if (tag.size() > 1 && tag.startsWith('"') && tag.endsWith('"'))
        tag = tag.sliced(1).chopped(1);
    tag = withoutCoding(tag);
    const qsizetype dash = tag.indexOf('-');
    const auto isHex = [](char c) { return (c >= '0' && c <= '9') || (c >= 'a' && c <= 'f'); };
    if (dash != 16 || tag.size() != 33 || !std::ranges::all_of(tag.first(16), isHex)
        || !std::ranges::all_of(tag.sliced(17), isHex))
        return std::nullopt;
    return RecordVersion{{tag.first(16).toByteArray().toULongLong(nullptr, 16)},
                         {tag.sliced(17).toByteArray().toULongLong(nullptr, 16)}};
}

void CollectionHash::add(QByteArrayView name, const Record &record)
{
    m_versions += versionHash(name, record);
    if (record.pathKind() == ResourcePath::Kind::Host)
        m_changes += changeHash(name, record);
}

void CollectionHash::remove(QByteArrayView name, const Record &record)
{
    m_versions -= versionHash(name, record);
    if (record.pathKind() == ResourcePath::Kind::Host)
        m_changes -= changeHash(name, record);
}

quint64 CollectionHash::changes() const
{
    return m_changes.low ^ m_changes.high;
}

void CollectionHash::add(QByteArrayView name)
{
    m_versions += hashOfName(name).result();
}

void CollectionHash::remove(QByteArrayView name)
{
    m_versions -= hashOfName(name).result();
}

QByteArray CollectionHash::entityTag() const
{
    const bool hasHosts = m_changes != Fingerprint();
    QByteArray tag(1 + (hasHosts ? 33 : 0) + 32 + 1, '"');
    char *end = tag.end() - 1;
    putHex(end, m_versions.low);
    putHex(end - 16, m_versions.high);
    if (hasHosts) {
        end -= 33;
        *end = '+';
        putHex(end, m_changes.low);
        putHex(end - 16, m_changes.high);
    }
    return tag;
}

std::optional<EntityTagList> EntityTagList::parse(QByteArrayView fieldValue)
{
    EntityTagList list;
    QByteArrayView rest = fieldValue.trimmed();
    if (rest == QByteArrayView("*")) {
        list.m_any = true;
        return list;
    }
    // Recipients must accept empty list elements (RFC 9110, 5.6.1.2).
    bool expectsTag = true;
    for (rest = trimmedFront(rest); !rest.isEmpty(); rest = trimmedFront(rest)) {
        if (rest.front() == ',') {
            expectsTag = true;
            rest = rest.sliced(1);
            continue;
        }
        QByteArray tag = expectsTag ? takeTag(rest) : QByteArray();
        if (tag.isNull())
            return std::nullopt;
        list.m_tags.push_back(std::move(tag));
        expectsTag = false;
    }
    if (list.m_tags.empty())
        return std::nullopt;
    return list;
}

bool EntityTagList::matches(QByteArrayView tag) const
{
    return !tag.isNull() && (m_any || std::find(m_tags.begin(), m_tags.end(), tag) != m_tags.end());
}

void EntityTagList::keepFirstParts()
{
    for (QByteArray &tag : m_tags)
        tag = firstPart(tag);
}

bool Precondition::allowsWrite(QByteArrayView currentTag) const
{
    return (!ifMatch || ifMatch->matches(currentTag)) && (!ifNoneMatch || !ifNoneMatch->matches(currentTag));
}

void Precondition::keepFirstParts()
{
    if (ifMatch)
        ifMatch->keepFirstParts();
    if (ifNoneMatch)
        ifNoneMatch->keepFirstParts();
}

} // namespace nesoi
