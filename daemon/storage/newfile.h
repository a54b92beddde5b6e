// SPDX-FileCopyrightText: 2026 The Nesoi authors
// SPDX-License-Identifier: Apache-2.0

#pragma once

#include <QByteArray>
#include <QString>

#include <optional>

#include <sys/types.h>

namespace nesoi
{

/// The default is a file that only this user can read.
struct FileAccess {
    uid_t user = static_cast<uid_t>(-1);
    gid_t group = static_cast<gid_t>(-1);
    mode_t mode = 0600;
};

/// Creates a small file, and syncs it. It replaces nothing, and leaves nothing after a failure. The error is a phrase
/// such as "File exists".
[[nodiscard]] std::optional<QString> writeNewFile(const QString &path, const QByteArray &content,
                                                  const FileAccess &access = {});

} // namespace nesoi
