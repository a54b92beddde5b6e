// SPDX-FileCopyrightText: 2026 The Nesoi authors
// SPDX-License-Identifier: Apache-2.0

#include "net/login.h"
#include "base/apipath.h"
#include "base/base64.h"
#include "base/output.h"
#include "net/credentials.h"

#include <algorithm>
#include <chrono>
#include <cstdlib>
#include <ctime>
#include <thread>
#include <utility>

namespace nesoi
{

using namespace std::chrono_literals;

namespace
{

constexpr std::size_t maxIssuerResponse = 256U << 10U;
constexpr std::chrono::seconds issuerTimeout = 10s;
constexpr std::chrono::seconds defaultDeviceInterval = 5s; ///< RFC 8628 also adds it after each `slow_down`.
constexpr std::chrono::seconds maxDeviceInterval = 1min;
constexpr std::chrono::seconds maxSignInTime = 30min;
constexpr std::chrono::seconds maxRenewalMargin = 5min;

struct IssuerResponse {
    long status = 0;
    ConfigValue json{};
    std::string problem{}; ///< A sentence; empty after a success

    /// Returns the error code of OAuth, such as "invalid_grant".
    [[nodiscard]] std::string code() const { return stringMember(json, "error"); }
};

/// Sends a GET, or a POST if there is a form. It follows no redirection.
IssuerResponse requestFromIssuer(const Login &login, const std::string &url, const std::string &form = {})
{
    if (!url.starts_with("https://"))
        return {.problem = "The issuer must use HTTPS, but names \"" + url.substr(0, 200) + "\"."};
    HttpRequest request;
    request.url = url;
    request.timeout = issuerTimeout;
    request.maxResponse = maxIssuerResponse;
    request.fields = {"Accept: application/json"};
    request.purpose = HttpRequest::Purpose::Issuer;
    if (!form.empty()) {
        request.method = "POST";
        request.contentType = "application/x-www-form-urlencoded";
        request.body = form + "&client_id=" + percentEncoded(login.clientId);
    }
    if (!login.certificates.empty()) {
        CredentialFile file;
        if (const std::optional<Error> problem = file.open(login.certificates))
            return {.problem = "--issuer-ca: " + problem->text};
        request.certificates = file.text();
    }
    EventLoop loop;
    HttpTransfer transfer(loop);
    HttpResponse response;
    transfer.send(std::move(request), [&](HttpResponse received) { response = std::move(received); });
    while (transfer.isInFlight())
        loop.processEvents();

    IssuerResponse result{response.status, parseResponse(response.body)};
    const std::string description = stringMember(result.json, "error_description").substr(0, 300);
    if (response.status == 0)
        result.problem = "The request to " + url + " has failed: " + response.error + '.';
    else if (!result.code().empty())
        result.problem = "The issuer responds with " + result.code().substr(0, 100)
            + (description.empty() ? "." : " (" + description + ").");
    else if (response.status != 200 || result.json.type != ConfigValue::Type::Object)
        result.problem = url + " responds with HTTP status " + std::to_string(response.status)
            + ", and not as an OpenID provider does.";
    return result;
}

/// Returns a number of seconds that is safe to calculate with, or 0.
std::chrono::seconds secondsMember(const ConfigValue &object, std::string_view name)
{
    return std::chrono::seconds(
        std::clamp(std::strtoll(memberOf(object, name).text.c_str(), nullptr, 10), 0LL, 1LL << 40));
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
    return parseResponse(decodeBase64(encoded).value_or(""));
}

/// Copies the tokens from a successful response of the token endpoint.
std::optional<Error> acceptTokens(Login &login, const ConfigValue &tokens)
{
    if (std::string refreshToken = stringMember(tokens, "refresh_token"); !refreshToken.empty())
        login.refreshToken = std::move(refreshToken);
    std::string idToken = stringMember(tokens, "id_token");
    const ConfigValue claims = parseJwtClaims(idToken);
    const std::chrono::seconds expiry = secondsMember(claims, "exp");
    if (expiry == 0s)
        return Error{"The issuer has sent no ID token that is a JWT of at most 16 KiB. --scope must include openid."};
    // The lifetime also counts, because the clock of this machine may be behind.
    const std::chrono::seconds lifetime = expiry - secondsMember(claims, "iat");
    const std::chrono::seconds end = std::min(expiry, std::chrono::seconds(std::time(nullptr)) + lifetime);
    login.renewAt = (end - std::clamp<std::chrono::seconds>(lifetime / 4, 1s, maxRenewalMargin)).count();
    login.idToken = std::move(idToken);
    return std::nullopt;
}

/// Sets Login::tokenEndpoint, and returns the device authorization endpoint.
Result<std::string, Error> discoverEndpoints(Login &login)
{
    const std::string base = login.issuer.substr(0, login.issuer.find_last_not_of('/') + 1);
    const IssuerResponse response = requestFromIssuer(login, base + "/.well-known/openid-configuration");
    if (!response.problem.empty())
        return Error{response.problem + " Check --issuer."};
    if (const std::string name = stringMember(response.json, "issuer"); name != login.issuer)
        return Error{"The issuer calls itself \"" + name.substr(0, 200) + "\". If you trust it, use that as --issuer."};
    login.tokenEndpoint = stringMember(response.json, "token_endpoint");
    const std::string device = stringMember(response.json, "device_authorization_endpoint");
    if (device.empty())
        return Error{"The issuer does not offer the device flow. Ask its administrator to enable it."};
    if (!login.tokenEndpoint.starts_with("https://"))
        return Error{"The issuer must use HTTPS for its token endpoint."};
    return device;
}

/// Polls the token endpoint. device: the response of the device authorization endpoint.
std::optional<Error> awaitConfirmation(Login &login, const ConfigValue &device)
{
    const std::string form = "grant_type=" + percentEncoded("urn:ietf:params:oauth:grant-type:device_code")
        + "&device_code=" + percentEncoded(stringMember(device, "device_code"));
    const Clock::time_point end = Clock::now() + std::min(secondsMember(device, "expires_in"), maxSignInTime);
    std::chrono::seconds interval = secondsMember(device, "interval");
    if (interval == 0s)
        interval = defaultDeviceInterval;
    do {
        std::this_thread::sleep_for(std::min(interval, maxDeviceInterval));
        const IssuerResponse response = requestFromIssuer(login, login.tokenEndpoint, form);
        if (response.problem.empty())
            return acceptTokens(login, response.json);
        const bool isUnreachable = response.status == 0 || response.status >= 500;
        if (isUnreachable)
            log(response.problem + " Trying again.");
        if (isUnreachable || response.code() == "slow_down")
            interval += defaultDeviceInterval;
        else if (response.code() != "authorization_pending")
            return Error{response.problem + " You are not signed in."};
    } while (Clock::now() < end);
    return Error{"The code has expired. Run nesoi login again."};
}

bool needsRenewal(const Login &login)
{
    return !login.refreshToken.empty() && std::time(nullptr) >= login.renewAt;
}

std::optional<Error> refreshTokens(Login &login)
{
    const IssuerResponse response = requestFromIssuer(
        login, login.tokenEndpoint, "grant_type=refresh_token&refresh_token=" + percentEncoded(login.refreshToken));
    if (response.code() == "invalid_grant") // It will never work again.
        login.refreshToken.clear();
    return response.problem.empty() ? acceptTokens(login, response.json) : Error{response.problem};
}

} // namespace

std::optional<Error> signIn(Login &login)
{
    login.refreshToken.clear();
    const Result<std::string, Error> endpoint = discoverEndpoints(login);
    if (!endpoint)
        return endpoint.error();
    const IssuerResponse device = requestFromIssuer(login, *endpoint, "scope=" + percentEncoded(login.scope));
    if (!device.problem.empty())
        return Error{device.problem + (device.code().empty() ? "" : " Check --client-id and --scope.")};
    const std::string code = stringMember(device.json, "user_code");
    std::string page = stringMember(device.json, "verification_uri_complete");
    if (page.empty())
        page = stringMember(device.json, "verification_uri");
    if (code.empty() || !page.starts_with("https://"))
        return Error{"The issuer has sent no code, or no page with HTTPS on which to enter it."};
    log("To sign in, open " + page.substr(0, 2000) + " and confirm the code " + code.substr(0, 100));
    return awaitConfirmation(login, device.json);
}

LoginSession::LoginSession(std::string context, std::vector<std::string> urls, Login login)
    : m_context(std::move(context))
    , m_urls(std::move(urls))
    , m_login(std::move(login))
{
}

std::string LoginSession::currentToken()
{
    // Another process may have renewed the token, or the user may have signed in again.
    Result<ClientSettings, Error> settings = readSettings();
    if (const Login *login = settings ? findLogin(*settings) : nullptr) {
        m_login = *login;
        if (needsRenewal(m_login) && Clock::now() >= m_nextRenewal)
            renew();
    }
    return m_login.idToken;
}

std::string LoginSession::hint() const
{
    const bool isOverdue = m_problem && std::time(nullptr) >= m_login.renewAt;
    return (isOverdue ? "The login cannot be renewed: " + m_problem->text + ' ' : "")
        + "To sign in again, run `nesoi login --context " + m_context + "`.";
}

/// Returns null if the context is no longer signed in, or now stands for other nodes.
Login *LoginSession::findLogin(ClientSettings &settings) const
{
    const auto found = settings.contexts.find(m_context);
    if (found == settings.contexts.end() || !found->second.hasNodes(m_urls) || found->second.login.idToken.empty())
        return nullptr;
    return &found->second.login;
}

/// Uses the refresh token only under the lock, because an issuer may end the session if it gets one twice.
void LoginSession::renew()
{
    const Clock::time_point start = Clock::now();
    m_problem.reset();
    const std::optional<Error> problem = changeSettings([this](ClientSettings &settings) {
        if (Login *login = findLogin(settings)) {
            if (needsRenewal(*login))
                m_problem = refreshTokens(*login);
            m_login = *login;
        }
        return std::nullopt; // A failure can change the refresh token, too.
    });
    if (problem)
        m_problem = problem;
    // An issuer that does not respond must not block a long command all the time.
    m_nextRenewal = Clock::now() + 1s + (m_problem ? 3 * (Clock::now() - start) : 0s);
}

} // namespace nesoi
