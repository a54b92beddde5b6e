// SPDX-FileCopyrightText: 2026 The Nesoi authors
// SPDX-License-Identifier: Apache-2.0

#include "net/login.h"
#include "base/output.h"
#include "common/text/webencoding.h"
#include "net/credentials.h"

#include <openssl/evp.h>
#include <openssl/rand.h>
#include <openssl/sha.h>

#include <algorithm>
#include <array>
#include <chrono>
#include <ctime>
#include <functional>
#include <thread>
#include <utility>

namespace nesoi::client
{

using namespace std::chrono_literals;

namespace
{

/// Returns the sentences for a problem. url: of the last request. advice: follows if that request has failed.
std::string describeLoginProblem(const LoginProblem &problem, const std::string &url, const std::string &advice)
{
    using Kind = LoginProblem::Kind;
    switch (problem.kind) {
    case Kind::Unreachable:
        return problem.detail + advice;
    case Kind::Refused:
        return "The issuer responds with " + problem.detail
            + (problem.description.empty() ? "." : " (" + problem.description + ").") + advice;
    case Kind::NotOpenId:
        return url + " responds with HTTP status " + problem.detail + ", and not as an OpenID provider does." + advice;
    case Kind::InsecureUrl:
        return "The issuer must use HTTPS, but names \"" + problem.detail + "\".";
    case Kind::InsecureTokenEndpoint:
        return "The issuer must use HTTPS for its token endpoint.";
    case Kind::OtherIssuer:
        return "The issuer calls itself \"" + problem.detail + "\". If you trust it, use that as --issuer.";
    case Kind::NoDeviceFlow:
        return "The issuer does not offer the device flow. Ask its administrator to enable it.";
    case Kind::NoCode:
        return "The issuer has sent no code, or no page with HTTPS on which to enter it.";
    case Kind::CodeExpired:
        return "The code has expired. Run nesoi login again.";
    case Kind::NoIdToken:
        return "The issuer has sent no ID token that is a JWT of at most 16 KiB. --scope must include openid.";
    case Kind::NoRenewal:
        return "The issuer does not renew ID tokens.";
    }
    return {};
}

std::string loginAdvice(const LoginProblem &problem, LoginFlow::Phase phase, const Login &login)
{
    if (phase == LoginFlow::Phase::Discovery)
        return " Check --issuer.";
    if (problem.refusesClient() || (phase == LoginFlow::Phase::Confirmation && problem.detail == "invalid_request"))
        return login.clientSecret.empty() ? " Check --client-id, and whether the client needs --client-secret-file."
                                          : " Check --client-id and the secret in --client-secret-file, and whether "
                                            "the client may use the device flow.";
    if (phase == LoginFlow::Phase::Code && problem.kind == LoginProblem::Kind::Refused)
        return " Check --client-id and --scope.";
    return phase == LoginFlow::Phase::Confirmation ? " You are not signed in." : "";
}

/// Returns the status and the body for LoginFlow::receive().
std::pair<long, std::string> sendToIssuer(const Login &login, const IssuerRequest &wanted)
{
    HttpRequest request;
    request.url = wanted.url;
    request.timeout = IssuerRequest::timeout;
    request.maxResponse = IssuerRequest::maxResponseBytes;
    request.fields = {"Accept: application/json"};
    if (!wanted.authorization.empty())
        request.fields.push_back("Authorization: " + wanted.authorization);
    request.purpose = HttpRequest::Purpose::Issuer;
    if (!wanted.form.empty()) {
        request.method = "POST";
        request.contentType = "application/x-www-form-urlencoded";
        request.body = wanted.form;
    }
    if (!login.certificates.empty()) {
        CredentialFile file;
        if (const std::optional<Error> problem = file.open(login.certificates))
            return {0, "--issuer-ca: " + problem->text};
        request.certificates = file.text();
    }
    EventLoop loop;
    HttpTransfer transfer(loop);
    HttpResponse response;
    transfer.send(std::move(request), [&](HttpResponse received) { response = std::move(received); });
    while (transfer.isInFlight())
        loop.processEvents();
    if (response.status == 0)
        return {0, "The request to " + wanted.url + " has failed: " + response.error + '.'};
    return {response.status, response.body};
}

using ProofBytes = std::array<unsigned char, SHA256_DIGEST_LENGTH>;

std::string printProofBytes(const ProofBytes &bytes)
{
    std::string text = encodeBase64(std::string(bytes.begin(), bytes.end()));
    std::erase(text, '=');
    std::ranges::replace(text, '+', '-');
    std::ranges::replace(text, '/', '_');
    return text;
}

std::optional<ProofKey> makeProofKey()
{
    ProofBytes bytes{};
    if (RAND_bytes(bytes.data(), sizeof bytes) != 1)
        return std::nullopt;
    const std::string verifier = printProofBytes(bytes);
    if (EVP_Digest(verifier.data(), verifier.size(), bytes.data(), nullptr, EVP_sha256(), nullptr) != 1)
        return std::nullopt;
    return ProofKey{verifier, printProofBytes(bytes)};
}

std::optional<Error> runLoginFlow(Login &login, const std::function<LoginStep(LoginFlow &)> &start)
{
    LoginFlow flow(login);
    LoginStep step = start(flow);
    std::string url;
    while (step.request) {
        url = step.request->url;
        std::this_thread::sleep_for(step.request->delay);
        const auto [status, body] = sendToIssuer(login, *step.request);
        step = flow.receive(status, body, std::chrono::system_clock::to_time_t(std::chrono::system_clock::now()));
        if (!step.code.empty())
            log("To sign in, open " + step.page + " and confirm the code " + step.code);
        if (step.outage)
            log(describeLoginProblem(*step.outage, url, " Trying again."));
    }
    if (step.problem)
        return Error{describeLoginProblem(*step.problem, url, loginAdvice(*step.problem, flow.phase(), login))};
    return std::nullopt;
}

} // namespace

std::optional<Error> signIn(Login &login)
{
    const std::optional<ProofKey> key = makeProofKey();
    if (!key)
        return Error{"OpenSSL cannot make a random key. Check its configuration."};
    return runLoginFlow(login, [&key = *key](LoginFlow &flow) { return flow.signIn(key); });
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
        if (m_login.needsRenewal(std::time(nullptr)) && Clock::now() >= m_nextRenewal)
            renew();
    }
    return m_login.idToken;
}

std::string LoginSession::hint() const
{
    const bool isOverdue = std::time(nullptr) >= m_login.renewAt;
    std::string reason;
    if (isOverdue && m_problem)
        reason = "The login cannot be renewed: " + m_problem->text + ' ';
    else if (isOverdue && m_login.refreshToken.empty())
        reason = "The issuer does not renew this login. ";
    return reason + "To sign in again, run `nesoi login --context " + m_context + "`.";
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
            if (login->needsRenewal(std::time(nullptr)))
                m_problem = runLoginFlow(*login, &LoginFlow::renew);
            m_login = *login;
        }
        return std::nullopt; // A failure can change the refresh token, too.
    });
    if (problem)
        m_problem = problem;
    // An issuer that does not respond must not block a long command all the time.
    m_nextRenewal = Clock::now() + 1s + (m_problem ? 3 * (Clock::now() - start) : 0s);
}

} // namespace nesoi::client
