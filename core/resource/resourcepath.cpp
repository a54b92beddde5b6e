// SPDX-FileCopyrightText: 2026 The Nesoi authors
// SPDX-License-Identifier: Apache-2.0

#include "resource/resourcepath.h"

#include "common/text/names.h"

#include <algorithm>

namespace nesoi
{

namespace
{

constexpr QByteArrayView hooksSegment("web-hooks");
constexpr QByteArrayView revocationPrefix("/tokens/_revoked.");
constexpr int maxUnknownSegments = 8;

constexpr QByteArrayView holdsRoot("/holds");

Problem badName()
{
    return {400, "bad-name",
            "Use a name of 1 to 128 of the characters 0-9, A-Z, a-z, \".\", \"_\" and \"-\" that is neither \".\" nor "
            "\"..\"."};
}

Problem reservedHostName()
{
    return {400, "bad-name", "Use another name for the host: \"web-hooks\" stands for the web-hooks of the service."};
}

Problem reservedTokenName()
{
    return {400, "bad-name", "Use another name for the token: \"_revoked.\" with 64 hexadecimal digits is reserved."};
}

bool isHexadecimalHash(QByteArrayView text)
{
    const auto isDigit = [](char c) { return (c >= '0' && c <= '9') || (c >= 'a' && c <= 'f'); };
    return text.size() == 64 && std::all_of(text.begin(), text.end(), isDigit);
}

bool isRevocationPath(QByteArrayView path)
{
    return path.startsWith(revocationPrefix) && isHexadecimalHash(path.sliced(revocationPrefix.size()));
}

QByteArray joined(QByteArrayView parent, QByteArrayView name)
{
    QByteArray text;
    text.reserve(parent.size() + 1 + name.size());
    return text.append(parent).append('/').append(name);
}

/// Removes the first slash and the segment after it from a path. Returns both.
QByteArrayView takeSegment(QByteArrayView &path)
{
    const QByteArrayView segment(path.begin(), std::find(path.begin() + 1, path.end(), '/'));
    path = path.sliced(segment.size());
    return segment;
}

std::optional<ResourceKind> kindBelow(const KindTraits &above, QByteArrayView name)
{
    if (above.hasHooks && name == hooksSegment)
        return ResourceKind::Hooks;
    if (above.member)
        return above.member;
    const auto part = std::ranges::find(resourceKinds, name, &KindTraits::part);
    return part == resourceKinds.end() || part->owner != above.kind ? std::nullopt : std::optional(part->kind);
}

/// Follows a path through the table of kinds.
Result<ResourceKind, Problem> kindAt(QByteArrayView path)
{
    if (!path.startsWith('/'))
        return Problem{404, "not-found", "Ask for a path that begins with /app or /srv."};
    const auto root = std::ranges::find(resourceKinds, takeSegment(path), &KindTraits::root);
    if (root == resourceKinds.end())
        return unknownPath("applications are below /app, services and their hosts below /srv, all "
                           "web-hooks at /web-hooks, and tokens below /tokens.");
    ResourceKind kind = root->kind;
    bool hasGoodNames = true;
    while (!path.isEmpty()) {
        const QByteArrayView name = takeSegment(path).sliced(1);
        const auto below = kindBelow(traitsOf(kind), name);
        if (!below || name.isEmpty())
            return unknownPath(
                "the paths are /app/NAME, /srv/NAME, /srv/NAME/HOST, and below an application or a service, web-hooks "
                "and web-hooks/HOOK. /web-hooks lists all web-hooks, and tokens are at /tokens/NAME.");
        kind = *below;
        hasGoodNames = hasGoodNames && ResourcePath::isName(name);
    }
    if (!hasGoodNames)
        return badName();
    return kind;
}

/// Returns whether a later version may have a record at this path. All versions must agree on these limits.
bool isWithinUnknownLimits(QByteArrayView path)
{
    if (!path.startsWith('/') || path.size() > ResourcePath::maxSize)
        return false;
    int segments = 0;
    for (; !path.isEmpty(); ++segments) {
        if (!ResourcePath::isName(takeSegment(path).sliced(1)))
            return false;
    }
    return segments >= 2 && segments <= maxUnknownSegments;
}

} // namespace

ResourcePath::ResourcePath(Kind root)
    : ResourcePath(root, traitsOf(root).root.toByteArray())
{
}

ResourcePath::ResourcePath(Kind kind, QByteArray text)
    : m_text(std::move(text))
    , m_kind(kind)
{
    const bool hasName = isRecord() || kind == Kind::Service || kind == Kind::Secret;
    m_nameAt = static_cast<quint16>(hasName ? m_text.lastIndexOf('/') + 1 : m_text.size());
}

Result<ResourcePath, Problem> ResourcePath::parse(QByteArrayView decodedPath)
{
    if (decodedPath.size() > 1 && decodedPath.endsWith('/'))
        decodedPath.chop(1);
    const auto kind = kindAt(decodedPath);
    if (!kind)
        return kind.error();
    if (isRevocationPath(decodedPath))
        return reservedTokenName();
    return ResourcePath(*kind, decodedPath.toByteArray());
}

std::optional<ResourcePath> ResourcePath::fromRecordText(QByteArrayView text)
{
    if (isRevocationPath(text))
        return ResourcePath(Kind::Revocation, text.toByteArray());
    if (const auto kind = kindAt(text))
        return traitsOf(*kind).parse ? std::optional(ResourcePath(*kind, text.toByteArray())) : std::nullopt;
    if (!isWithinUnknownLimits(text))
        return std::nullopt;
    if (text.first(text.lastIndexOf('/')) == holdsRoot)
        return ResourcePath(Kind::Hold, text.toByteArray());
    return ResourcePath(text.startsWith("/tokens/") ? Kind::UnknownBelowTokens : Kind::Unknown, text.toByteArray());
}

std::optional<ResourcePath> ResourcePath::fromKnownRecordText(QByteArrayView text)
{
    std::optional<ResourcePath> path = fromRecordText(text);
    if (path && !path->isKnown())
        path.reset();
    return path;
}

std::optional<ResourcePath> ResourcePath::revocation(QByteArrayView hash)
{
    if (!isHexadecimalHash(hash))
        return std::nullopt;
    return ResourcePath(Kind::Revocation, revocationPrefix.toByteArray().append(hash));
}

ResourcePath ResourcePath::holdOf(const ResourcePath &service)
{
    return {Kind::Hold, joined(holdsRoot, service.name())};
}

bool ResourcePath::isName(QByteArrayView name)
{
    return nesoi::isName({name.begin(), name.end()});
}

Result<ResourcePath, Problem> ResourcePath::member(QByteArrayView name) const
{
    if (!isName(name))
        return badName();
    if (!traits().member)
        return Problem{400, "not-a-collection", "Name a collection: " + m_text + " is not one."};
    if (traits().hasHooks && name == hooksSegment)
        return reservedHostName();
    QByteArray text = joined(m_text, name);
    if (isRevocationPath(text))
        return reservedTokenName();
    return ResourcePath(*traits().member, std::move(text));
}

QByteArrayView ResourcePath::keyOf(QByteArrayView member) const
{
    return listsPaths() ? member : member.sliced(member.lastIndexOf('/') + 1);
}

bool ResourcePath::isOfHooks() const
{
    return isHookKind(m_kind) || isHookKind(traits().listed.value_or(traits().member.value_or(m_kind)));
}

std::optional<QByteArray> ResourcePath::coveredPrefix() const
{
    constexpr QByteArrayView beginning("/prefix-hooks/app.");
    if (m_kind != Kind::PrefixHook || !m_text.startsWith(beginning))
        return std::nullopt;
    return m_text.first(m_nameAt - 1).sliced(beginning.size());
}

ResourcePath ResourcePath::collection() const
{
    if (!traits().root.isEmpty() || !isKnown())
        return *this;
    QByteArray above = m_text.first(m_text.lastIndexOf('/'));
    // Hooks are the member of nothing, and have two kinds above them.
    const auto found = std::ranges::find(resourceKinds, m_kind, &KindTraits::member);
    const Kind kind = found == resourceKinds.end() ? *kindAt(above) : found->kind;
    return {kind, std::move(above)};
}

std::vector<ResourcePath> ResourcePath::shownAt() const
{
    if (!isKnown())
        return {};
    if (m_kind == Kind::Maintenance)
        return {*this, allMaintenance()};
    if (isPart())
        return {*this};
    std::vector<ResourcePath> places{*this, collection()};
    if (m_kind == Kind::Host)
        places.push_back(services());
    if (m_kind == Kind::Hook)
        places.push_back(allHooks());
    if (m_kind == Kind::PrefixHook)
        places.push_back(allPrefixHooks());
    return places;
}

ResourcePath ResourcePath::subject() const
{
    const bool isBelow
        = m_kind == Kind::Host || m_kind == Kind::Hooks || m_kind == Kind::Hook || m_kind == Kind::Review || isPart();
    return isBelow ? collection().subject() : *this;
}

ResourcePath ResourcePath::hooks() const
{
    return {Kind::Hooks, joined(subject().text(), hooksSegment)};
}

ResourcePath ResourcePath::part(Kind kind) const
{
    const KindTraits &wanted = traitsOf(kind);
    if (m_kind == wanted.owner)
        return {kind, joined(m_text, wanted.part)};
    return {kind, joined((wanted.owner == Kind::Rollout ? part(Kind::Rollout) : subject()).text(), wanted.part)};
}

std::strong_ordering ResourcePath::operator<=>(const ResourcePath &other) const
{
    const auto [mine, others]
        = std::mismatch(m_text.cbegin(), m_text.cend(), other.m_text.cbegin(), other.m_text.cend());
    if (mine == m_text.cend() || others == other.m_text.cend())
        return m_text.size() <=> other.m_text.size();
    const auto rank = [](char c) { return c == '/' ? 0 : static_cast<int>(static_cast<uchar>(c)); };
    return rank(*mine) <=> rank(*others);
}

} // namespace nesoi
