// SPDX-FileCopyrightText: 2026 The Nesoi authors
// SPDX-License-Identifier: Apache-2.0

#pragma once

#include "client/transport/httpclient.h"

#include <QHash>
#include <QObject>

#include <optional>

namespace nesoi
{

class ClusterClient;

/// Finds out with one request in which services all hosts are alive, or none. The document of a host does not say this.
///
/// Threads: one, with Qt's event loop. The response is parsed in the background.
class ServiceSurvey : public QObject
{
    Q_OBJECT

public:
    enum class Alive : quint8 { Unknown, All, None };

    explicit ServiceSurvey(ClusterClient &client); ///< Sends the request. client: must outlive this object.

    [[nodiscard]] Alive aliveIn(const QByteArray &service) const;

Q_SIGNALS:
    void finished(); ///< Also emitted if the request has failed.

private:
    using Exceptions = std::optional<QHash<QByteArray, Alive>>;

    [[nodiscard]] static Exceptions parseExceptions(const QByteArray &status);

    const ClusterClient &m_client;
    RequestHandle m_request;
    Exceptions m_exceptions; ///< The services in which not all hosts are alive. Nothing: they are not known.
};

} // namespace nesoi
