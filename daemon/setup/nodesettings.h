// SPDX-FileCopyrightText: 2026 The Nesoi authors
// SPDX-License-Identifier: Apache-2.0

#pragma once

#include "result.h"
#include "setup/installation.h"
#include "setup/setup.h"

#include <QByteArray>
#include <QString>
#include <QStringList>

namespace nesoi
{

/// Returns the settings file of a production node. ownHosts: hostsOfThisMachine(). The error is a sentence.
[[nodiscard]] Result<QByteArray, QString> printNodeSettings(const SetupRequest &request, const NodeList &nodes,
                                                            const QStringList &ownHosts, const Installation &place);

} // namespace nesoi
