// SPDX-FileCopyrightText: 2026 The Nesoi authors
// SPDX-License-Identifier: Apache-2.0

#pragma once

#include <QByteArray>
#include <QByteArrayList>

class QJsonObject;

namespace nesoi
{

/// Returns the text of an object in the layout of all responses. At most 16 levels deep.
[[nodiscard]] QByteArray toText(const QJsonObject &object);

/// Returns an array of these texts, in the layout of all responses.
[[nodiscard]] QByteArray toArray(const QByteArrayList &texts);

} // namespace nesoi
