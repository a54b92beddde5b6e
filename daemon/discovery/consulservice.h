// SPDX-FileCopyrightText: 2026 The Nesoi authors
// SPDX-License-Identifier: Apache-2.0

#pragma once

#include "resource/serviceendpoint.h"

#include <QByteArray>
#include <QByteArrayView>

#include <functional>
#include <optional>

namespace nesoi
{

/// The name of the only datacenter. It is Consul's default, so clients that name one mostly name this one.
inline constexpr QByteArrayView consulDatacenter("dc1");

// What Consul's clients see of a host, over HTTP and in DNS. hostText: its canonical text.

/// Returns an endpoint that has a port, or nothing. Without one, the host is not shown.
[[nodiscard]] std::optional<ServiceEndpoint> consulEndpointOf(QByteArrayView hostText);
void visitConsulTags(QByteArrayView hostText, const std::function<void(QByteArrayView tag)> &visit);
/// Returns a JSON object of strings. Consul's clients accept nothing else.
[[nodiscard]] QByteArray printConsulMeta(QByteArrayView hostText, const ServiceEndpoint &endpoint);

} // namespace nesoi
