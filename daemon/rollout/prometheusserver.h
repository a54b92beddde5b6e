// SPDX-FileCopyrightText: 2026 The Nesoi authors
// SPDX-License-Identifier: Apache-2.0

#pragma once

#include "result.h"

#include <QByteArray>
#include <QString>

class QNetworkProxy;
class QNetworkRequest;

namespace nesoi
{

/// How a node reaches Prometheus, or another server with its API. Each setting may be empty.
struct PrometheusServer {
    QByteArray url{}; ///< No slash at the end. It may have a path, a user and a password.
    QByteArray proxyUrl{}; ///< It may have a user and a password.
    QString headersFile{};
    QString caFile{};

    /// Returns the request for a query, or a sentence without secrets. It reads the files each time.
    [[nodiscard]] Result<QNetworkRequest, QString> request() const;
    [[nodiscard]] QNetworkProxy proxy() const;
};

} // namespace nesoi
