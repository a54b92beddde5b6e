// SPDX-FileCopyrightText: 2026 The Nesoi authors
// SPDX-License-Identifier: Apache-2.0

#pragma once

#include <QByteArray>

#include <optional>

namespace nesoi
{

/// Returns a sentence that says why notifications cannot be sent to a URL, or nothing if they can. It quotes at most
/// one character, because the URL may have a password.
[[nodiscard]] std::optional<QByteArray> findFaultOfEndpoint(const QByteArray &url);

} // namespace nesoi
