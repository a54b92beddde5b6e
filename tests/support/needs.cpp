// SPDX-FileCopyrightText: 2026 The Nesoi authors
// SPDX-License-Identifier: Apache-2.0

#include "needs.h"

#include <QProcess>

namespace nesoi
{

std::string findSkipReason(const std::string &needs)
{
    QProcess check;
    check.start(QStringLiteral(PYTHON_PATH),
                QStringList{QStringLiteral(NEEDS_PATH), QStringLiteral("--check")}
                    + QString::fromStdString(needs).split(u' '));
    if (!check.waitForFinished(-1) || check.exitStatus() != QProcess::NormalExit || check.exitCode() != 0)
        qFatal("Cannot check the needs \"%s\": %s", needs.c_str(), check.readAllStandardError().constData());
    return check.readAllStandardOutput().trimmed().toStdString();
}

} // namespace nesoi
