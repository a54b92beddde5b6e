// SPDX-FileCopyrightText: 2026 The Nesoi authors
// SPDX-License-Identifier: Apache-2.0

#pragma once

#include <QSslConfiguration>

namespace nesoi
{

/// Makes a connection also trust the CAs in SSL_CERT_FILE and SSL_CERT_DIR.
void addAuthoritiesOfEnvironment(QSslConfiguration &configuration);

} // namespace nesoi
