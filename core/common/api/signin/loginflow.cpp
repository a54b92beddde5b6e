// SPDX-FileCopyrightText: 2026 The Nesoi authors
// SPDX-License-Identifier: Apache-2.0

#include "common/api/signin/loginflow.h"

#include "common/files/formats/format.h"
#include "common/text/webencoding.h"

#include <algorithm>
#include <cstdlib>
#include <utility>

namespace nesoi
{

namespace
{

constexpr std::chrono::seconds defaultDeviceInterval{5}; ///< RFC 8628 also adds it after each `slow_down`.
constexpr std::chrono::seconds maxDeviceInterval{60};
constexpr std::int64_t maxSignInSeconds = 1800;
constexpr std::int64_t maxRenewalMarginSeconds = 300;

/// Returns a number of seconds that is safe to calculate with, or 0.
std::int64_t issuerSeconds(const ConfigValue &object, std::string_view name)
{
    return std::clamp(std::strtoll(object.at(name).text.c_str(), nullptr, 10), 0LL, 1LL << 40);
}

/// Returns the claims of a JWT, or null. The nodes verify its signature.
ConfigValue parseJwtClaims(const std::string &jwt)
{
    if (!isJwt(jwt))
        return {};
    const std::size_t begin = jwt.find('.') + 1;
    std::string encoded = jwt.substr(begin, jwt.rfind('.') - begin);
    std::ranges::replace(encoded, '-', '+');
    std::ranges::replace(encoded, '_', '/');
    encoded.append((4 - encoded.size() % 4) % 4, '=');
    return parseJsonOrNull(decodeBase64(encoded).value_or(""));
}

std::optional<LoginProblem> checkIssuerResponse(long status, std::string_view body, const ConfigValue &json)
{
    if (status == 0)
        return LoginProblem{LoginProblem::Kind::Unreachable, std::string(body)};
    if (const std::string code = stringMember(json, "error").substr(0, 100); !code.empty())
        return LoginProblem{LoginProblem::Kind::Refused, code, stringMember(json, "error_description").substr(0, 300)};
    if (status != 200 || json.type != ConfigValue::Type::Object)
        return LoginProblem{LoginProblem::Kind::NotOpenId, std::to_string(status)};
    return std::nullopt;
}

LoginStep failedLogin(LoginProblem::Kind kind, const std::string &detail = {})
{
    return {.problem = LoginProblem{kind, detail.substr(0, 200)}};
}

/// Returns the pair for HTTP Basic. RFC 6749 wants its parts encoded, but some issuers do not decode them.
std::string basicCredentials(const Login &login, bool isEncoded)
{
    return isEncoded ? percentEncoded(login.clientId) + ':' + percentEncoded(login.clientSecret)
                     : login.clientId + ':' + login.clientSecret;
}

/// Returns the next way to send the secret, or null. An issuer does not announce which one it wants of this client.
const char *nextSecretMethod(const Login &login)
{
    if (login.secretMethod.empty())
        return login.clientSecret.empty() ? nullptr : "basic";
    const bool encodingMatters = basicCredentials(login, true) != basicCredentials(login, false);
    return login.secretMethod == "basic" && encodingMatters ? "basic-unencoded" : nullptr;
}

} // namespace

bool LoginProblem::refusesClient() const
{
    return detail == "invalid_client" || detail == "unauthorized_client" || detail == "401";
}

bool isJwt(std::string_view text)
{
    constexpr std::string_view characters = "ABCDEFGHIJKLMNOPQRSTUVWXYZabcdefghijklmnopqrstuvwxyz0123456789-_.";
    return text.size() <= maxTokenBytes && text.starts_with('e') && std::ranges::count(text, '.') == 2
        && text.find_first_not_of(characters) == std::string_view::npos;
}

std::optional<std::int64_t> renewalTimeOf(const std::string &jwt, std::int64_t now)
{
    const ConfigValue claims = parseJwtClaims(jwt);
    const std::int64_t expiry = issuerSeconds(claims, "exp");
    if (expiry == 0)
        return std::nullopt;
    const std::int64_t lifetime = expiry - (claims.find("iat") ? issuerSeconds(claims, "iat") : now);
    const std::int64_t margin = std::clamp<std::int64_t>(lifetime / 4, 2, maxRenewalMarginSeconds);
    // If the clock of this machine is behind, the lifetime counts. If it is ahead, renewals still have a pause.
    return std::max(std::min(expiry, now + lifetime) - margin, now + margin / 2);
}

LoginStep LoginFlow::signIn(ProofKey key)
{
    m_proofKey = std::move(key);
    m_login.refreshToken.clear();
    m_login.secretMethod.clear();
    const std::string base = m_login.issuer.substr(0, m_login.issuer.find_last_not_of('/') + 1);
    return enter(Phase::Discovery, base + "/.well-known/openid-configuration", {});
}

LoginStep LoginFlow::renew()
{
    return enter(Phase::Renewal, m_login.tokenEndpoint,
                 "grant_type=refresh_token&refresh_token=" + percentEncoded(m_login.refreshToken));
}

LoginStep LoginFlow::enter(Phase phase, const std::string &url, const std::string &form, std::chrono::seconds delay)
{
    m_phase = phase;
    if (!url.starts_with("https://"))
        return failedLogin(LoginProblem::Kind::InsecureUrl, url);
    m_request = {url, form.empty() ? form : form + "&client_id=" + percentEncoded(m_login.clientId), delay};
    return authenticateRequest();
}

/// Returns the last request with the client's secret.
LoginStep LoginFlow::authenticateRequest() const
{
    IssuerRequest request = m_request;
    if (request.form.empty() || m_login.clientSecret.empty())
        return {.request = request};
    if (m_login.secretMethod.empty())
        request.form += "&client_secret=" + percentEncoded(m_login.clientSecret);
    else
        request.authorization = "Basic " + encodeBase64(basicCredentials(m_login, m_login.secretMethod == "basic"));
    return {.request = request};
}

LoginStep LoginFlow::receive(long status, std::string_view body, std::int64_t now)
{
    const ConfigValue json = parseJsonOrNull(body);
    if (const std::optional<LoginProblem> problem = checkIssuerResponse(status, body, json)) {
        const char *method = nextSecretMethod(m_login);
        if (method && problem->refusesClient() && (m_phase == Phase::Code || m_phase == Phase::Confirmation)) {
            m_login.secretMethod = method;
            return authenticateRequest();
        }
        if (m_phase == Phase::Confirmation)
            return pollAgain(*problem, status == 0 || status >= 500, now);
        if (m_phase == Phase::Code && problem->detail == "invalid_scope" && m_login.scope == Login::defaultScope) {
            m_login.scope = "openid email profile"; // Google refuses offline_access, and needs none.
            return requestScope(m_request.url);
        }
        // The refresh token will never work again. Dex says invalid_request, but also for its own faults, with 500.
        if (problem->detail == "invalid_grant" || (problem->detail == "invalid_request" && status == 400))
            m_login.refreshToken.clear();
        return {.problem = problem};
    }
    if (m_phase == Phase::Discovery)
        return requestCode(json);
    return m_phase == Phase::Code ? startPolling(json, now) : acceptTokens(json, now);
}

LoginStep LoginFlow::requestCode(const ConfigValue &discovery)
{
    if (const std::string name = stringMember(discovery, "issuer"); name != m_login.issuer)
        return failedLogin(LoginProblem::Kind::OtherIssuer, name);
    m_login.tokenEndpoint = stringMember(discovery, "token_endpoint");
    const std::string endpoint = stringMember(discovery, "device_authorization_endpoint");
    if (endpoint.empty())
        return failedLogin(LoginProblem::Kind::NoDeviceFlow);
    if (!m_login.tokenEndpoint.starts_with("https://"))
        return failedLogin(LoginProblem::Kind::InsecureTokenEndpoint, m_login.tokenEndpoint);
    if (std::ranges::count(discovery.at("code_challenge_methods_supported").children, "S256", &ConfigValue::text) == 0)
        m_proofKey = {};
    return requestScope(endpoint);
}

LoginStep LoginFlow::requestScope(const std::string &endpoint)
{
    std::string form = "scope=" + percentEncoded(m_login.scope);
    if (!m_proofKey.challenge.empty())
        form += "&code_challenge_method=S256&code_challenge=" + m_proofKey.challenge;
    return enter(Phase::Code, endpoint, form);
}

LoginStep LoginFlow::startPolling(const ConfigValue &device, std::int64_t now)
{
    m_codeExpiry = now + std::min(issuerSeconds(device, "expires_in"), maxSignInSeconds);
    const std::chrono::seconds interval(issuerSeconds(device, "interval"));
    const std::string form = "grant_type=" + percentEncoded("urn:ietf:params:oauth:grant-type:device_code")
        + "&device_code=" + percentEncoded(stringMember(device, "device_code"))
        + (m_proofKey.verifier.empty() ? "" : "&code_verifier=" + m_proofKey.verifier);
    LoginStep step = enter(Phase::Confirmation, m_login.tokenEndpoint, form,
                           interval.count() == 0 ? defaultDeviceInterval : std::min(interval, maxDeviceInterval));
    for (const char *name : {"verification_uri_complete", "verification_uri", "verification_url"}) { // The last: Google
        if (step.page.empty())
            step.page = stringMember(device, name).substr(0, 2000);
    }
    step.code = stringMember(device, "user_code").substr(0, 100);
    return step.code.empty() || !step.page.starts_with("https://") ? failedLogin(LoginProblem::Kind::NoCode) : step;
}

LoginStep LoginFlow::pollAgain(const LoginProblem &problem, bool isOutage, std::int64_t now)
{
    if (isOutage || problem.detail == "slow_down")
        m_request.delay = std::min(m_request.delay + defaultDeviceInterval, maxDeviceInterval);
    else if (problem.detail != "authorization_pending")
        return {.problem = problem};
    LoginStep step = now < m_codeExpiry ? authenticateRequest() : failedLogin(LoginProblem::Kind::CodeExpired);
    if (isOutage)
        step.outage = problem;
    return step;
}

LoginStep LoginFlow::acceptTokens(const ConfigValue &tokens, std::int64_t now)
{
    if (std::string refreshToken = stringMember(tokens, "refresh_token"); !refreshToken.empty())
        m_login.refreshToken = std::move(refreshToken);
    std::string idToken = stringMember(tokens, "id_token");
    const std::optional<std::int64_t> renewal = renewalTimeOf(idToken, now);
    if (!renewal) {
        m_login.refreshToken.clear(); // Another renewal would have the same result.
        return failedLogin(m_phase == Phase::Renewal && idToken.empty() ? LoginProblem::Kind::NoRenewal
                                                                        : LoginProblem::Kind::NoIdToken);
    }
    m_login.renewAt = *renewal;
    m_login.idToken = std::move(idToken);
    return {};
}

} // namespace nesoi
