// SPDX-FileCopyrightText: 2026 The Nesoi authors
// SPDX-License-Identifier: Apache-2.0

#pragma once

#include "shell/connection/connection.h"

#include <QCoreApplication>
#include <QSet>

#include <functional>

class QSettings;
class QWidget;

namespace nesoi
{

class ClusterClient;

/// Turns a ContextFile into a saved connection with its credentials.
class ContextImport
{
    Q_DECLARE_TR_FUNCTIONS(nesoi::ContextImport)

public:
    using Confirmed = std::function<void(const ContextImport &named, bool isRemembered)>;

    /// The error is a text for the user. It never contains the token.
    [[nodiscard]] static Result<ContextImport, QString> read(const QString &fileName);

    /// Shows what the file would add or replace, asks for a name, and calls back if the user agrees.
    void confirm(QSettings &settings, QWidget &window, const Confirmed &confirmed) const;
    /// Returns the saved connection. One that has these addresses already keeps its colour and read-only mode.
    [[nodiscard]] Connection save(QSettings &settings, bool isRemembered) const;
    /// Connects a client with this context, and saves nothing.
    void tryWith(ClusterClient &client, const QSet<QByteArray> &acceptedCertificates) const;

private:
    Connection m_connection;
    QByteArray m_token;
    QString m_tokenName;
    bool m_isTokenPublic = false; ///< All users can read its file.
};

} // namespace nesoi
