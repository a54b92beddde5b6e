// SPDX-FileCopyrightText: 2026 The Nesoi authors
// SPDX-License-Identifier: Apache-2.0

#include "client/jobs/namepattern.h"

#include <QByteArrayList>

namespace nesoi
{

std::optional<NamePattern> NamePattern::parse(const QString &text)
{
    const QByteArray name = text.trimmed().toUtf8();
    const QByteArrayList parts = (name.startsWith("/app/") ? name.sliced(5) : name).split('*');
    if (parts.size() != 2)
        return std::nullopt;
    NamePattern pattern;
    pattern.m_prefix = parts.first();
    pattern.m_suffix = parts.last();
    return pattern.pathWith("a") ? std::optional(pattern) : std::nullopt;
}

std::optional<QByteArray> NamePattern::stemOf(QByteArrayView name) const
{
    const qsizetype size = name.size() - m_prefix.size() - m_suffix.size();
    if (size < 0 || !name.startsWith(m_prefix) || !name.endsWith(m_suffix))
        return std::nullopt;
    return name.sliced(m_prefix.size(), size).toByteArray();
}

std::optional<ResourcePath> NamePattern::pathWith(const QByteArray &stem) const
{
    const QByteArray name = m_prefix + stem + m_suffix;
    const auto path = ResourcePath::applications().member(name);
    return path ? std::optional(*path) : std::nullopt;
}

} // namespace nesoi
