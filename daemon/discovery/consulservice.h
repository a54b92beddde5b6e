// SPDX-FileCopyrightText: 2026 The Nesoi authors
// SPDX-License-Identifier: Apache-2.0

#pragma once

#include "resource/serviceendpoint.h"

#include <QByteArray>
#include <QByteArrayList>
#include <QByteArrayView>

#include <optional>

namespace nesoi
{

/// The name of the only datacenter. It is Consul's default, so clients that name one mostly name this one.
inline constexpr QByteArrayView consulDatacenter("dc1");

/// What Consul's clients see of a host, over HTTP and in DNS.
struct ConsulService {
    ServiceEndpoint endpoint; ///< It has a port.
    QByteArrayList tags{};
    QByteArray meta{}; ///< A JSON object of strings.
};

/// Reads a host's canonical text. Returns nothing if the host has no endpoint with a port.
[[nodiscard]] std::optional<ConsulService> consulServiceOf(QByteArrayView hostText);

} // namespace nesoi
