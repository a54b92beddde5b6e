// SPDX-FileCopyrightText: 2026 The Nesoi authors
// SPDX-License-Identifier: Apache-2.0

#pragma once

#include <QFile>

#include <unistd.h>

namespace nesoi
{

/// Returns the resident memory of this process.
[[nodiscard]] inline double residentMiB()
{
    QFile statm(QStringLiteral("/proc/self/statm"));
    if (!statm.open(QIODevice::ReadOnly))
        return 0;
    return statm.readAll().split(' ').value(1).toDouble() * getpagesize() / (1 << 20);
}

} // namespace nesoi
