// SPDX-FileCopyrightText: 2026 The Nesoi authors
// SPDX-License-Identifier: Apache-2.0

#pragma once

#include "common/values/value.h"

#include <chrono>
#include <cstdint>
#include <optional>
#include <string>
#include <string_view>

namespace nesoi
{

inline constexpr std::size_t maxTokenBytes = 16U << 10U;

/// Returns whether a text has the form of a signed JWT, and fits into a request.
[[nodiscard]] bool isJwt(std::string_view text);
/// Returns a time shortly before a JWT expires, or nothing if it has no `exp`. Times are in seconds since 1970.
[[nodiscard]] std::optional<std::int64_t> renewalTimeOf(const std::string &jwt, std::int64_t now);

/// The options and the result of signing in at an OpenID provider. Times are in seconds since 1970.
struct Login {
    static constexpr const char *defaultClientId = "nesoi";
    static constexpr const char *defaultScope = "openid email profile offline_access";

    std::string issuer{};
    std::string certificates{}; ///< The path of the issuer's CA; empty if the system's CAs are trusted
    std::string clientId{};
    std::string clientSecret{}; ///< Empty for a public client
    /// How the issuer has accepted the secret: in the body (empty), or with HTTP Basic ("basic", "basic-unencoded")
    std::string secretMethod{};
    std::string scope{};
    std::string tokenEndpoint{};
    std::string idToken{}; ///< Empty if the user is not signed in
    std::string refreshToken{}; ///< Empty if the ID token cannot be renewed
    std::int64_t renewAt = 0; ///< Shortly before the ID token expires

    [[nodiscard]] bool needsRenewal(std::int64_t now) const { return !refreshToken.empty() && now >= renewAt; }
};

/// The secret that ties the tokens to the program that has asked for the code (PKCE, RFC 7636).
struct ProofKey {
    std::string verifier{}; ///< 32 random bytes, in base64url
    std::string challenge{}; ///< The SHA-256 of the verifier, in base64url
};

/// Its sender must not follow redirections.
struct IssuerRequest {
    static constexpr std::chrono::seconds timeout{10};
    static constexpr std::size_t maxResponseBytes = 256U << 10U;

    std::string url{};
    std::string form{}; ///< The body of a POST; empty for a GET
    std::chrono::seconds delay{}; ///< How long to wait before sending it
    std::string authorization{}; ///< The value of that header; may be empty
};

struct LoginProblem {
    enum class Kind : std::uint8_t {
        Unreachable, ///< detail: the sender's reason
        Refused, ///< detail: the error code of OAuth, such as "invalid_grant"
        NotOpenId, ///< detail: the HTTP status
        InsecureUrl, ///< detail: the URL
        InsecureTokenEndpoint, ///< detail: the URL
        OtherIssuer, ///< detail: the name that the issuer gives itself
        NoDeviceFlow,
        NoCode,
        CodeExpired,
        NoIdToken,
        NoRenewal, ///< The issuer renews only access tokens.
    };

    Kind kind;
    std::string detail{};
    std::string description{}; ///< The issuer's words for a refusal

    [[nodiscard]] bool refusesClient() const;
};

/// What a program does next. Without a request the flow has ended, successfully unless there is a problem.
struct LoginStep {
    std::optional<IssuerRequest> request{};
    std::optional<LoginProblem> problem{};
    std::optional<LoginProblem> outage{}; ///< Why the last poll has failed, if that alone does not end the flow
    std::string code{}; ///< If it is not empty, ask the user to confirm it on the page.
    std::string page{};
};

/// The rules of the device flow of OAuth (RFC 8628), and of the renewal of its tokens. The caller sends the requests.
class LoginFlow
{
public:
    enum class Phase : std::uint8_t { Discovery, Code, Confirmation, Renewal };

    /// login: has the options and receives the result. It must outlive this object.
    explicit LoginFlow(Login &login)
        : m_login(login)
    {
    }

    [[nodiscard]] LoginStep signIn(ProofKey key);
    [[nodiscard]] LoginStep renew();
    /// Handles the response to the last request. status: 0 if there is none; then the body is the reason.
    [[nodiscard]] LoginStep receive(long status, std::string_view body, std::int64_t now);
    [[nodiscard]] Phase phase() const { return m_phase; }

private:
    LoginStep enter(Phase phase, const std::string &url, const std::string &form, std::chrono::seconds delay = {});
    [[nodiscard]] LoginStep authenticateRequest() const;
    LoginStep requestCode(const ConfigValue &discovery);
    LoginStep requestScope(const std::string &endpoint);
    LoginStep startPolling(const ConfigValue &device, std::int64_t now);
    LoginStep pollAgain(const LoginProblem &problem, bool isOutage, std::int64_t now);
    LoginStep acceptTokens(const ConfigValue &tokens, std::int64_t now);

    Login &m_login;
    Phase m_phase = Phase::Discovery;
    ProofKey m_proofKey; ///< Empty if the issuer does not offer PKCE
    IssuerRequest m_request; ///< The last one, without the client's secret
    std::int64_t m_codeExpiry = 0;
};

} // namespace nesoi
