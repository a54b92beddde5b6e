// SPDX-FileCopyrightText: 2026 The Nesoi authors
// SPDX-License-Identifier: Apache-2.0

#include "config/signin/loginflow.h"

#include "config/formats/format.h"
#include "config/text/webencoding.h"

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

} // namespace

bool isJwt(std::string_view text)
{
    constexpr std::string_view characters = "ABCDEFGHIJKLMNOPQRSTUVWXYZabcdefghijklmnopqrstuvwxyz0123456789-_.";
    return text.size() <= maxTokenBytes && text.starts_with('e') && std::ranges::count(text, '.') == 2
        && text.find_first_not_of(characters) == std::string_view::npos;
}

LoginStep LoginFlow::signIn()
{
    m_login.refreshToken.clear();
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
    return {.request = m_request};
}

LoginStep LoginFlow::receive(long status, std::string_view body, std::int64_t now)
{
    const ConfigValue json = parseJsonOrNull(body);
    if (const std::optional<LoginProblem> problem = checkIssuerResponse(status, body, json)) {
        if (m_phase == Phase::Confirmation)
            return pollAgain(*problem, status == 0 || status >= 500, now);
        if (problem->detail == "invalid_grant") // It will never work again.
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
    return enter(Phase::Code, endpoint, "scope=" + percentEncoded(m_login.scope));
}

LoginStep LoginFlow::startPolling(const ConfigValue &device, std::int64_t now)
{
    m_codeExpiry = now + std::min(issuerSeconds(device, "expires_in"), maxSignInSeconds);
    const std::chrono::seconds interval(issuerSeconds(device, "interval"));
    const std::string form = "grant_type=" + percentEncoded("urn:ietf:params:oauth:grant-type:device_code")
        + "&device_code=" + percentEncoded(stringMember(device, "device_code"));
    LoginStep step = enter(Phase::Confirmation, m_login.tokenEndpoint, form,
                           interval.count() == 0 ? defaultDeviceInterval : std::min(interval, maxDeviceInterval));
    const std::string pageWithCode = stringMember(device, "verification_uri_complete");
    step.page = (pageWithCode.empty() ? stringMember(device, "verification_uri") : pageWithCode).substr(0, 2000);
    step.code = stringMember(device, "user_code").substr(0, 100);
    return step.code.empty() || !step.page.starts_with("https://") ? failedLogin(LoginProblem::Kind::NoCode) : step;
}

LoginStep LoginFlow::pollAgain(const LoginProblem &problem, bool isOutage, std::int64_t now)
{
    if (isOutage || problem.detail == "slow_down")
        m_request.delay = std::min(m_request.delay + defaultDeviceInterval, maxDeviceInterval);
    else if (problem.detail != "authorization_pending")
        return {.problem = problem};
    LoginStep step = now < m_codeExpiry ? LoginStep{m_request} : failedLogin(LoginProblem::Kind::CodeExpired);
    if (isOutage)
        step.outage = problem;
    return step;
}

LoginStep LoginFlow::acceptTokens(const ConfigValue &tokens, std::int64_t now)
{
    if (std::string refreshToken = stringMember(tokens, "refresh_token"); !refreshToken.empty())
        m_login.refreshToken = std::move(refreshToken);
    std::string idToken = stringMember(tokens, "id_token");
    const ConfigValue claims = parseJwtClaims(idToken);
    const std::int64_t expiry = issuerSeconds(claims, "exp");
    if (expiry == 0)
        return failedLogin(LoginProblem::Kind::NoIdToken);
    const std::int64_t lifetime = expiry - (claims.find("iat") ? issuerSeconds(claims, "iat") : now);
    const std::int64_t margin = std::clamp<std::int64_t>(lifetime / 4, 2, maxRenewalMarginSeconds);
    // If the clock of this machine is behind, the lifetime counts. If it is ahead, renewals still have a pause.
    m_login.renewAt = std::max(std::min(expiry, now + lifetime) - margin, now + margin / 2);
    m_login.idToken = std::move(idToken);
    return {};
}

} // namespace nesoi
