// SPDX-FileCopyrightText: 2026 The Nesoi authors
// SPDX-License-Identifier: Apache-2.0

#pragma once

#include "models/hookmodel.h"

#include <QColor>
#include <QCoreApplication>
#include <QIcon>
#include <QString>

namespace nesoi
{

/// Texts, icons and colours for the states of web-hooks and their deliveries. A state is never shown by colour alone.
class HookTexts
{
    Q_DECLARE_TR_FUNCTIONS(HookTexts)

public:
    [[nodiscard]] static QIcon icon(HookModel::State state);
    [[nodiscard]] static QColor colour(HookModel::State state); ///< A colour of the current theme.

    [[nodiscard]] static QString title(HookModel::State state); ///< Such as "Retrying".
    /// Returns a text such as "3 attempts in a row have failed. The last answer had the status 503. Next try in 8 s."
    /// now: microseconds since 1970.
    [[nodiscard]] static QString description(const HookRow &row, qint64 now);
    /// Returns what the user can do if the last attempt failed. Otherwise returns an empty text.
    [[nodiscard]] static QString advice(const HookRow &row);
};

} // namespace nesoi
