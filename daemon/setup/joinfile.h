// SPDX-FileCopyrightText: 2026 The Nesoi authors
// SPDX-License-Identifier: Apache-2.0

#pragma once

#include "result.h"
#include "setup/authority.h"
#include "setup/nodelist.h"

#include <QByteArray>
#include <QString>

namespace nesoi
{

/// What --init writes and --join reads: settings, followed by the CA in PEM format. Errors are sentences that contain
/// nothing of the file.
struct JoinFile {
    NodeList nodes{};
    QByteArray clusterKeys{}; ///< The text of a valid key file
    QByteArray secretsKeys{}; ///< The same
    Authority authority{};

    /// Creates new keys and a new CA.
    [[nodiscard]] static Result<JoinFile, QString> create(const NodeList &nodes);
    [[nodiscard]] static Result<JoinFile, QString> read(const QString &path);

    [[nodiscard]] QByteArray print() const;
    /// Returns the context file of the administrator.
    [[nodiscard]] QByteArray printContext() const;
};

} // namespace nesoi
