// SPDX-FileCopyrightText: 2026 The Nesoi authors
// SPDX-License-Identifier: Apache-2.0

#include "net/login.h"
#include "base/output.h"
#include "commands/common/nodeoptions.h"
#include "common/text/encoding.h"
#include "net/contexts.h"
#include "net/refusal.h"

#include <memory>

namespace nesoi::client
{

namespace
{

struct LoginOptions : Login {
    std::optional<std::string> clientSecretFile;
};

/// file: empty for no secret.
Result<std::string, Error> readClientSecret(const std::string &file)
{
    if (file.empty())
        return std::string();
    const Result<std::string, Error> bytes = readFile(file, maxTokenBytes);
    if (!bytes)
        return Error{"--client-secret-file: " + bytes.error().text};
    std::string secret = normalizeUnicode(*bytes);
    secret.erase(secret.find_last_not_of(" \t\r\n") + 1);
    if (secret.empty() || secret.contains('\n'))
        return Error{"--client-secret-file: " + file + " must contain only the secret, on one line."};
    return secret;
}

/// Completes the options from the last login of the context, if that was at the same issuer.
Result<Login, Error> completeLoginOptions(const std::string &context, LoginOptions options)
{
    if (context.empty())
        return Error{"login needs a context. Add one with `nesoi context set NAME --node URL`, and name it in "
                     "--context."};
    Result<ClientSettings, Error> settings = readSettings();
    if (!settings)
        return settings.error();
    if (const std::optional<Error> problem = makeLastingPath("--issuer-ca", options.certificates))
        return *problem;
    Login login = settings->contexts[context].login;
    if (!options.issuer.empty() && options.issuer != login.issuer) {
        login = {};
        login.clientId = Login::defaultClientId;
        login.scope = Login::defaultScope;
    }
    if (options.clientSecretFile || (!options.clientId.empty() && options.clientId != login.clientId)) {
        const Result<std::string, Error> secret = readClientSecret(options.clientSecretFile.value_or(""));
        if (!secret)
            return secret.error();
        login.clientSecret = *secret;
    }
    for (const auto option : {&Login::issuer, &Login::certificates, &Login::clientId, &Login::scope}) {
        if (!(options.*option).empty())
            login.*option = options.*option;
    }
    if (!login.issuer.starts_with("https://"))
        return Error{"Name your OpenID provider with HTTPS, such as --issuer https://id.example.org."};
    return login;
}

std::optional<Error> saveLogin(const CommonOptions &common, const Login &login)
{
    return changeSettings([&](ClientSettings &settings) -> std::optional<Error> {
        Context &context = settings.contexts[common.context];
        if (!context.hasNodes(common.nodes.urls))
            return Error{"The context " + common.context + " has changed in the meantime. Run nesoi login again."};
        context.forgetCredentials();
        context.login = login;
        context.tokenName = common.nodes.tokenName.value_or(context.tokenName);
        return std::nullopt;
    });
}

/// Shows whether the nodes accept the login, and returns the exit code.
int tryLogin(CommonOptions &common, const Login &login)
{
    common.nodes.login.emplace(common.context, common.nodes.urls, login);
    HttpResponse response = sendAndWait(common.nodes, commandRequest("GET", "/"));
    if (common.printsJson)
        printBody(response.body);
    if (response.status != 200) {
        response.hint.clear(); // Signing in again would not help.
        return logRefusal(response,
                          response.status != 401 ? "The login is saved."
                                                 : "The login is saved. Ask an administrator for a token with --issuer "
                                  + login.issuer + " --audience " + login.clientId + ", if there is none yet.");
    }
    const ConfigValue token = parseResponse(response.body).at("token");
    const std::string identity
        = " as " + stringMember(token, "subject") + ", with the token " + stringMember(token, "name");
    if (!common.printsJson)
        printLines({"signed in to " + common.context + (token.find("subject") != nullptr ? identity : "")});
    return Success;
}

int logIn(CommonOptions &common, const LoginOptions &options)
{
    Result<Login, Error> login = completeLoginOptions(common.context, options);
    if (!login)
        return logError(login.error().text, WrongUsage);
    if (const std::optional<Error> problem = signIn(*login))
        return logError(problem->text);
    if (const std::optional<Error> problem = saveLogin(common, *login))
        return logError(problem->text);
    if (login->refreshToken.empty())
        log("Warning: The issuer has sent no refresh token, so you must sign in again when the ID token expires.");
    warnOfVariables({"NESOI_CONTEXT_FILE", "NESOI_NODE", "NESOI_TOKEN_FILE", "NESOI_TOKEN_COMMAND", "NESOI_TOKEN"});
    return tryLogin(common, *login);
}

} // namespace

Command makeLoginCommand(CommonOptions &common)
{
    const auto options = std::make_shared<LoginOptions>();
    Command command;
    command.name = "login";
    command.summary = "Signs in at an OpenID provider, and saves that in the context";
    command.options = {
        {"--issuer URL", &options->issuer, "The provider. The context remembers these options"},
        {"--issuer-ca FILE",
         &options->certificates,
         "The certificate of the provider or of its CA",
         {Completion::Kind::Files}},
        {"--client-id ID", &options->clientId, "The name of Nesoi at the provider. Default: nesoi"},
        {"--client-secret-file FILE",
         &options->clientSecretFile,
         "A file with the client's secret, if it has one",
         {Completion::Kind::Files}},
        {"--scope SCOPES", &options->scope, "Default: \"openid email profile offline_access\""},
    };
    command.examples = {
        {"Sign in for the first time", "nesoi login --issuer https://id.example.org"},
        {"Sign in again", "nesoi login"},
    };
    command.run = [options, &common] { return logIn(common, *options); };
    return command;
}

} // namespace nesoi::client
