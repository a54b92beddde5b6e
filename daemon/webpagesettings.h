// SPDX-FileCopyrightText: 2026 The Nesoi authors
// SPDX-License-Identifier: Apache-2.0

#pragma once

#include <QByteArray>

namespace nesoi
{

/// The settings of the node's web page (docs/guides/web-page.md).
struct WebPageSettings {
    bool isEnabled = true;
    QByteArray issuer{}; ///< The https URL of an OpenID provider. If it is empty, people sign in only with tokens.
    QByteArray clientId{"nesoi"};
    QByteArray scope{"openid email profile"};
};

} // namespace nesoi
