// SPDX-FileCopyrightText: 2026 The Nesoi authors
// SPDX-License-Identifier: Apache-2.0

#pragma once

#include <QNetworkRequest>

#include <chrono>

class QNetworkReply;

namespace nesoi
{

// The node's own requests. A server must not be able to make it read or wait without a limit.

/// Returns a request whose response is neither decompressed nor followed to another address. ca: the only CAs to trust,
/// in PEM format, which may be intermediate ones; empty: those of the system and the environment.
[[nodiscard]] QNetworkRequest plainRequest(const QUrl &url, const QByteArray &ca = {});

/// Aborts a reply when its time is over or its body is too large.
void boundReply(QNetworkReply *reply, std::chrono::milliseconds timeout, qint64 maxBytes);
/// Returns whether a finished reply has exceeded one of these bounds.
[[nodiscard]] bool isOutOfBounds(const QNetworkReply &reply);

} // namespace nesoi
