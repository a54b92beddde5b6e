// SPDX-FileCopyrightText: 2026 The Nesoi authors
// SPDX-License-Identifier: Apache-2.0

#pragma once

#include "client/transport/clusterclient.h"

#include <QObject>

#include <optional>

namespace nesoi
{

/// Duplicates or renames an application, a host or a web-hook. To rename, it creates a copy and then deletes the
/// original, unless that has changed since it was read. If the deletion fails, both exist, and outcome() says so.
///
/// Threads: one, with Qt's event loop.
class CopyJob : public QObject
{
    Q_OBJECT

public:
    enum class Kind : quint8 { Duplicate, Rename };
    enum class Outcome : quint8 {
        Done,
        NothingChanged, ///< The resource was neither created nor deleted.
        BothExist, ///< Rename: the copy was created, but the original could not be deleted.
        Unknown, ///< The connection was lost during the creation. The copy may or may not exist.
    };

    CopyJob(ClusterClient &client, Kind kind, ResourcePath from, QByteArray newName, QObject *parent = nullptr);

    void start();

    [[nodiscard]] Outcome outcome() const { return m_outcome; }
    /// One or more sentences for the user. Empty if successful.
    [[nodiscard]] const QString &reason() const { return m_reason; }
    [[nodiscard]] const ResourcePath &from() const { return m_from; }
    /// Returns nothing if the new name is invalid.
    [[nodiscard]] std::optional<ResourcePath> to() const { return m_to; }

Q_SIGNALS:
    void finished();

private:
    void read(const ApiResponse &response);
    void created(const ApiResponse &response);
    void deleted(const ApiResponse &response);
    void end(Outcome outcome, const QString &reason = {});

    ClusterClient &m_client;
    const Kind m_kind;
    const ResourcePath m_from;
    const QByteArray m_newName;
    std::optional<ResourcePath> m_to;
    QByteArray m_etag;
    RequestHandle m_request;
    Outcome m_outcome = Outcome::NothingChanged;
    QString m_reason;
};

} // namespace nesoi
