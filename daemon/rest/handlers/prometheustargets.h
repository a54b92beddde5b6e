// SPDX-FileCopyrightText: 2026 The Nesoi authors
// SPDX-License-Identifier: Apache-2.0

#pragma once

#include "store/record.h"

#include <QByteArray>
#include <QList>

#include <optional>

namespace nesoi
{

/// The printed labels of a host for Prometheus, apart from those that tell its state.
struct PrometheusHost {
    struct Target {
        QByteArray endpoint;
        QByteArray head; ///< The text of its group, up to the labels of the state.
    };

    /// Returns nothing if the host has no endpoint for HTTP.
    [[nodiscard]] static std::optional<PrometheusHost> of(const Record &host);

    QList<Target> targets{};
    QByteArray tail{}; ///< The text behind the labels of the state.
};

} // namespace nesoi
