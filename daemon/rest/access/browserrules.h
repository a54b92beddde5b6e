// SPDX-FileCopyrightText: 2026 The Nesoi authors
// SPDX-License-Identifier: Apache-2.0

#pragma once

#include "http/requesthandler.h"
#include "resource/problem.h"
#include "rest/access/crossorigin.h"
#include "rest/nodecontext.h"

#include <QByteArrayList>

#include <optional>

namespace nesoi
{

/// Returns whether a person has opened an address in a browser. Programs that merely accept HTML do not count.
[[nodiscard]] bool isNavigation(const Request &request);

/// Removes the challenge for Basic authentication if a browser has sent the request, because it would ask for a
/// password and then repeat it in the requests of other pages.
void avoidPasswordDialog(const Request &request, Response &response);

/// Protects a node from the pages that its users visit (docs/reference/security.md#web-pages).
///
/// Threads: any.
class BrowserRules
{
public:
    explicit BrowserRules(const NodeContext &node);

    /// Returns why a request is refused, whatever its permissions are. hasToken: it has a valid one.
    [[nodiscard]] std::optional<Problem> check(const Request &request, bool hasToken) const;

private:
    [[nodiscard]] std::optional<Problem> checkWrite(const Request &request, bool hasToken) const;
    [[nodiscard]] std::optional<Problem> checkForDevNode(const Request &request) const;
    [[nodiscard]] bool isOfOwnPage(const Request &request) const;
    [[nodiscard]] bool mayBeOfReadingPage(const Request &request) const;
    [[nodiscard]] bool isOriginOfHost(const QByteArray &origin, const Request &request) const;
    [[nodiscard]] bool isMisdirected(const Request &request) const;

    const NodeContext &m_node;
    const CrossOrigin m_crossOrigin;
    const QByteArrayList m_ownNames; ///< DNS names of this node, in lower case.
    const QByteArray m_publicOrigin; ///< Empty without --public-url.
};

} // namespace nesoi
