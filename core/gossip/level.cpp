// SPDX-FileCopyrightText: 2026 The Nesoi authors
// SPDX-License-Identifier: Apache-2.0

#include "gossip/level.h"

#include "gossip/message.h"
#include "resource/somenames.h"

#include <QByteArrayList>

#include <algorithm>

namespace nesoi
{

namespace
{

constexpr QByteArrayView levelMark(" L");
constexpr QByteArrayView noneMark(" new");
constexpr QByteArrayView partialMark(" part");
constexpr qsizetype maxLevelDigits = 3;
constexpr qsizetype maxNamedMembers = 5;

QByteArray describeMember(const Member &member)
{
    QByteArrayList facts{member.id.toHex(), member.version.isEmpty() ? "unknown release" : "release " + member.version};
    if (member.state == MemberState::Dead)
        facts.append("dead");
    else if (member.state == MemberState::Left)
        facts.append("counts for a day after it has left");
    return member.address.port == 0 ? facts.join(", ") : member.address.toText() + " (" + facts.join(", ") + ')';
}

} // namespace

VersionAndLevel VersionAndLevel::parse(const QByteArray &text)
{
    const qsizetype mark = text.lastIndexOf(levelMark);
    const QByteArray digits = mark < 0 ? QByteArray() : text.sliced(mark + levelMark.size());
    if (digits.isEmpty() || digits.size() > maxLevelDigits
        || !std::ranges::all_of(digits, [](char c) { return c >= '0' && c <= '9'; }))
        return {.version = text};
    const QByteArray version = text.first(mark);
    if (version.endsWith(noneMark))
        return {version.chopped(noneMark.size()), digits.toInt(), DataState::None};
    if (version.endsWith(partialMark))
        return {version.chopped(partialMark.size()), digits.toInt(), DataState::Partial};
    return {.version = version, .level = digits.toInt()};
}

QByteArray VersionAndLevel::toText() const
{
    // Compat(0.1.0): The text of level 0 has no suffix.
    QByteArray suffix = level == 0 ? QByteArray() : levelMark.toByteArray() + QByteArray::number(level);
    if (level > 0 && data != DataState::Complete)
        suffix.prepend(data == DataState::None ? noneMark : partialMark);
    return version.left(MemberDetails::maxVersionSize - suffix.size()) + suffix;
}

std::optional<Problem> checkLevel(std::span<const Member> members, int level, QByteArrayView feature, LeftMembers left)
{
    SomeNames<maxNamedMembers> names;
    for (const Member &member : members) {
        const bool counts = member.isLevelKnown && (member.state != MemberState::Left || left == LeftMembers::Count);
        if (counts && member.level < level)
            names.add(describeMember(member));
    }
    if (names.isEmpty())
        return std::nullopt;
    return Problem{409, "old-member",
                   feature.toByteArray() + " needs a newer nesoid on all nodes: upgrade " + names.toText() + '.'};
}

std::optional<Problem> checkKeepAliveLevel(std::span<const Member> members)
{
    // Compat(0.2.0): If such a node returns, it takes hosts that were kept alive for expired, and may delete them.
    return checkLevel(members, keepAliveLevel, "A keep-alive", LeftMembers::Count);
}

} // namespace nesoi
