// SPDX-FileCopyrightText: 2026 The Nesoi authors
// SPDX-License-Identifier: Apache-2.0

#pragma once

#include "http/requesthead.h"
#include "resource/problem.h"
#include "rest/access/tokenindex.h"
#include "rest/nodecontext.h"
#include "rest/routing.h"
#include "rest/target.h"
#include "result.h"

#include <QByteArray>

#include <memory>
#include <optional>

namespace nesoi
{

/// Returns the right that a client with these rules lacks for a PUT of a resource.
[[nodiscard]] std::optional<QByteArray> missingRightToPut(const AccessRules &rules, const ResourcePath &path);
/// Returns the Problem of a client without this right.
[[nodiscard]] Problem forbidden(const Token &token, const QByteArray &right);

/// Decides which requests are refused (docs/security.md): those without the necessary token or right, and those of web
/// pages that must not have access.
///
/// Threads: one instance per HTTP worker, on its thread.
class AccessControl
{
public:
    explicit AccessControl(const NodeContext &node);

    /// Returns the token of a request that is allowed, or why it is refused. A refused request is logged. client: its
    /// IP address.
    [[nodiscard]] Result<TokenPointer, Problem> check(const RequestHead &head, const Target &target,
                                                      const RouteMatch &match, const QByteArray &client);

    /// Returns whether a token is still valid and has the same rules as before.
    [[nodiscard]] bool isCurrent(const TokenPointer &token);

private:
    [[nodiscard]] bool isMisdirected(const RequestHead &head) const;
    [[nodiscard]] Result<TokenPointer, Problem> authorize(const RequestHead &head, const Target &target,
                                                          const RouteMatch &match);
    [[nodiscard]] TokenPointer findToken(const RequestHead &head);
    [[nodiscard]] bool isValid(const TokenPointer &token) const;
    void update();

    const NodeContext &m_node;
    const QByteArrayList m_ownNames; ///< DNS names of this node, in lower case.
    std::shared_ptr<const TokenIndex::Snapshot> m_tokens;
    quint64 m_revision = 0; ///< TokenIndex::revision() of m_tokens.
    /// The last Authorization with a known token, and this token. Many clients send the same one again and again, so
    /// this saves most hashes.
    QByteArray m_lastAuthorization;
    TokenPointer m_lastToken;
};

} // namespace nesoi
