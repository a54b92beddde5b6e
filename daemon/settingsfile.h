// SPDX-FileCopyrightText: 2026 The Nesoi authors
// SPDX-License-Identifier: Apache-2.0

#pragma once

#include "result.h"

#include <QList>
#include <QString>
#include <QStringList>

namespace nesoi
{

/// One "key = value" of a settings file.
struct SettingsEntry {
    int line = 1; ///< The line on which it begins. Counts from 1.
    QString key; ///< With its section, if it has one: "port" or "nesoi/port".
    QStringList values; ///< Commas outside of double quotes separate them.
    QString warning; ///< Sentences that say why the value may not be what the user meant. Usually empty.
};

/// Parses a settings file whose lines end with LF. The error is the number of the first line that is no entry, section
/// or comment.
///
/// The syntax is the INI format of QSettings, and a line that begins with # is a comment. QSettings itself reports
/// neither lines nor repeated keys.
[[nodiscard]] Result<QList<SettingsEntry>, int> parseSettingsFile(QStringView text);

} // namespace nesoi
