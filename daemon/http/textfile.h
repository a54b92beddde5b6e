// SPDX-FileCopyrightText: 2026 The Nesoi authors
// SPDX-License-Identifier: Apache-2.0

#pragma once

#include "result.h"

#include <QByteArray>
#include <QString>

namespace nesoi
{

/// Reads a file that a user has saved, such as a certificate or the settings. Converts UTF-16 to UTF-8 and all line
/// ends to LF, and removes byte order marks. The error is a phrase such as "Permission denied".
[[nodiscard]] Result<QByteArray, QString> readTextFile(const QString &path);

/// Returns whether a file is a pipe or a device. Reading it a second time could block forever.
[[nodiscard]] bool isReadableOnlyOnce(const QString &path);

} // namespace nesoi
