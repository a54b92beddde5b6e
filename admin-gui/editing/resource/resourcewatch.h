// SPDX-FileCopyrightText: 2026 The Nesoi authors
// SPDX-License-Identifier: Apache-2.0

#pragma once

#include "client/transport/clusterclient.h"
#include "editing/resource/snapshot.h"

#include <QObject>

#include <optional>

namespace nesoi
{

/// Reads one resource, and reads it again after each change on any node and after each reconnection.
///
/// Threads: one, with Qt's event loop.
class ResourceWatch : public QObject
{
    Q_OBJECT

public:
    explicit ResourceWatch(ClusterClient &client, QObject *parent = nullptr); ///< client: must outlive this object.

    void follow(const std::optional<ResourcePath> &path); ///< Nothing stops it.
    void readNow();
    /// Sets the ETag of a version that the caller already has. It is not read again.
    void setKnownEtag(const QByteArray &etag) { m_knownEtag = etag; }

Q_SIGNALS:
    void read(const nesoi::ResourceSnapshot &snapshot);
    void gone(); ///< Emitted if the resource does not exist (any more).
    /// Emitted if the resource could not be read. It is read again after the next reconnection.
    void failed(const QString &reason, int status); ///< status: of the response, or 0.

private:
    void changed(const ChangeEvent &event);
    void processResponse(const ApiResponse &response);

    ClusterClient &m_client;
    std::optional<ResourcePath> m_path;
    QByteArray m_knownEtag; ///< ETag of the last version that was read or passed to setKnownEtag().
    RequestHandle m_request;
};

} // namespace nesoi
