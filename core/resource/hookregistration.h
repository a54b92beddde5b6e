// SPDX-FileCopyrightText: 2026 The Nesoi authors
// SPDX-License-Identifier: Apache-2.0

#pragma once

#include "resource/chataddress.h"

#include <QByteArray>
#include <QByteArrayView>

#include <optional>

namespace nesoi
{

inline constexpr QByteArrayView authorizationMember("nesoi_authorization");
/// Compat(0.5.0): These nodes store any value under this name. So no value is refused, and only `true` has an effect.
inline constexpr QByteArrayView linksMember("nesoi_links");

/// The value of a web-hook's Authorization header. It is only ever sent to the URL for which it was given.
///
/// Compat(0.5.0): The stored text has `"nesoi_authorization": true`, and the value is packed into `secret`. So an old
/// node that joins later hides it, too. It cannot sign with such a secret, so it sends nothing.
struct HookAuthorization {
    QByteArray url{};
    QByteArray value{};

    /// Returns the value if it was given for this URL, and otherwise an empty text.
    [[nodiscard]] QByteArray valueFor(const QByteArray &target) const { return target == url ? value : QByteArray(); }
    /// Returns the `secret` to store for this and the web-hook's own secret, which may be empty.
    [[nodiscard]] QByteArray packWith(const QByteArray &secret) const;
    bool operator==(const HookAuthorization &) const = default;
};

/// The stored text of a web-hook, parsed. Clients never see the secret, the authorization and `_seen`.
struct HookRegistration {
    QByteArray endpoint; ///< With `chat`, only the origin.
    QByteArray secret{}; ///< Empty: none.
    bool refreshes = false; ///< It is also notified when a host is merely refreshed.
    /// subjectState() when the hook was registered; with `chat`, chatState(). For a PrefixHook, see subscribedSince().
    quint64 seen = 0;
    std::optional<ChatAddress> chat{}; ///< Its URL is empty if the web-hook has lost it, as in an export.
    std::optional<HookAuthorization> authorization{}; ///< An old node may have lost it, or changed the endpoint.
    bool wantsLinks = false; ///< Messages to its chat link to the web page.

    [[nodiscard]] const QByteArray &url() const { return chat ? chat->url : endpoint; } ///< Where notifications go.
};

/// Parses the stored text of a Hook.
[[nodiscard]] HookRegistration parseHook(QByteArrayView text);

/// Returns the text that clients see: `"secret": true` instead of the secret, and no `_seen`.
[[nodiscard]] QByteArray shownHook(QByteArrayView text);

/// Returns the HMAC key for a secret. For "whsec_BASE64" these are the decoded bytes (24 to 64), for any other text (16
/// to 256 bytes) the text itself. Returns nothing if the secret is invalid.
[[nodiscard]] std::optional<QByteArray> signingKey(QByteArrayView secret);

/// Returns the receiver of an endpoint, "http://host:port" in lower case; a missing port is added. Endpoints with the
/// same receiver share connections.
[[nodiscard]] QByteArray receiverOf(const QByteArray &endpoint);

} // namespace nesoi
