// SPDX-FileCopyrightText: 2026 The Nesoi authors
// SPDX-License-Identifier: Apache-2.0

#pragma once

#include <QByteArray>

namespace nesoi
{

/// Returns the name of a SQLite VFS that reads a database which does not change. It takes no lock and looks at no file
/// beside the database. Unlike SQLite's own immutable mode it resolves no links, so it can open /proc/self/fd/N of a
/// file without a name. Can be called from any thread.
[[nodiscard]] QByteArray immutableVfs();

} // namespace nesoi
