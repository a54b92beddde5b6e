// SPDX-FileCopyrightText: 2026 The Nesoi authors
// SPDX-License-Identifier: Apache-2.0

#pragma once

#include "client/catalog/catalogrows.h"

#include <QByteArrayView>

#include <optional>

class QJsonObject;

namespace nesoi
{

// Parse a resource's JSON, as GET returns it, into a row for a list. They return nothing if it is no such resource.

/// Does not set isAlive and isTrustedMaster, because the text does not contain them.
[[nodiscard]] std::optional<HostRow> parseHostRow(const QByteArray &service, QByteArrayView json);
[[nodiscard]] std::optional<HookRow> parseHookRow(const QByteArray &path, QByteArrayView json);

/// object: one with the field `cause`, such as an entry of the attribute `refused`.
[[nodiscard]] RolloutHost parseHostFailure(const QJsonObject &object);

} // namespace nesoi
