// SPDX-FileCopyrightText: 2026 The Nesoi authors
// SPDX-License-Identifier: Apache-2.0

#pragma once

#include "resource/resourcepath.h"

#include <QByteArray>
#include <QString>

#include <optional>

namespace nesoi
{

/// The name of an application with one asterisk, such as "staging-*". The asterisk stands for any text, the stem.
class NamePattern
{
public:
    /// Returns nothing unless the text has exactly one asterisk, and can give a valid name. It may begin with "/app/".
    [[nodiscard]] static std::optional<NamePattern> parse(const QString &text);

    [[nodiscard]] QString text() const { return QString::fromLatin1(m_prefix + '*' + m_suffix); }
    /// Returns the stem of a name, or nothing if the name does not match.
    [[nodiscard]] std::optional<QByteArray> stemOf(QByteArrayView name) const;
    /// Returns the application with this stem, or nothing if its name would be invalid.
    [[nodiscard]] std::optional<ResourcePath> pathWith(const QByteArray &stem) const;

    bool operator==(const NamePattern &) const = default;

private:
    QByteArray m_prefix;
    QByteArray m_suffix;
};

} // namespace nesoi
