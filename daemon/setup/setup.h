// SPDX-FileCopyrightText: 2026 The Nesoi authors
// SPDX-License-Identifier: Apache-2.0

#pragma once

#include "endpoint.h"
#include "setup/nodelist.h"

#include <QHostAddress>
#include <QString>

#include <optional>

namespace nesoi
{

struct SetupRequest {
    NodeList nodes; ///< Of --init
    QString joinFile; ///< Of --join
    QString folder; ///< Empty: those of the package
    QHostAddress address; ///< Null: it follows from the nodes.
    quint16 port = 0; ///< 0: the same
    std::optional<Endpoint> advertise;
    bool hasShortCertificate = false;

    [[nodiscard]] bool isInit() const { return joinFile.isEmpty(); }
};

/// Carries out --init or --join, and prints its progress and the next steps. Returns why it has failed.
[[nodiscard]] std::optional<QString> setUpNode(const SetupRequest &request);

} // namespace nesoi
