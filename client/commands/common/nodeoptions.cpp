// SPDX-FileCopyrightText: 2026 The Nesoi authors
// SPDX-License-Identifier: Apache-2.0

#include "commands/common/nodeoptions.h"
#include "base/output.h"
#include "base/proxy.h"
#include "common/text/names.h"
#include "net/contexts.h"
#include "process/tokencommand.h"

#include <algorithm>
#include <cctype>
#include <cstdlib>
#include <filesystem>
#include <functional>
#include <memory>
#include <sstream>
#include <tuple>
#include <utility>

namespace nesoi::client
{

namespace
{

std::string valueOfVariable(const char *name)
{
    const char *value = std::getenv(name);
    return value != nullptr ? value : "";
}

void setIfMissing(std::optional<std::string> &option, std::string value)
{
    if (!option && !value.empty())
        option = std::move(value);
}

/// Uses the file, or else the command, unless one of the two is already chosen.
void setTokenSource(CommonOptions &common, const std::string &file, const std::string &command)
{
    if (!common.tokenCommand)
        setIfMissing(common.tokenFile, file);
    if (!common.tokenFile && valueOfVariable(TokenCommand::markerVariable).empty())
        setIfMissing(common.tokenCommand, command);
}

void applyVariables(CommonOptions &common)
{
    std::istringstream urls(common.nodes.urls.empty() ? valueOfVariable("NESOI_NODE") : "");
    for (std::string url; std::getline(urls, url, ',');) {
        if (!url.empty())
            common.nodes.urls.push_back(url);
    }
    setTokenSource(common, valueOfVariable("NESOI_TOKEN_FILE"), valueOfVariable("NESOI_TOKEN_COMMAND"));
    setIfMissing(common.nodes.tokenName, valueOfVariable("NESOI_TOKEN_NAME"));
    setIfMissing(common.certificates, valueOfVariable("NESOI_CA"));
    // Compat(0.2.0): The file wins, because a script may set NESOI_TOKEN for another program.
    if (const std::string token = valueOfVariable("NESOI_TOKEN");
        !token.empty() && !common.tokenFile && !common.tokenCommand)
        common.nodes.tokenFile.assign("NESOI_TOKEN", token);
    common.context = valueOfVariable("NESOI_CONTEXT");
    setIfMissing(common.contextFile, valueOfVariable("NESOI_CONTEXT_FILE"));
}

bool hasTokenSource(const CommonOptions &common)
{
    return common.tokenFile || common.tokenCommand || common.nodes.tokenFile.isOpen();
}

bool isHostAndPort(const std::string &node)
{
    const std::size_t colon = node.find_last_not_of("0123456789");
    const auto isAllowed = [](char c) {
        return std::isalnum(static_cast<unsigned char>(c)) != 0 || std::string_view(".-_:[]").contains(c);
    };
    return colon != std::string::npos && colon > 0 && colon + 1 < node.size() && node[colon] == ':'
        && std::ranges::all_of(node, isAllowed);
}

bool isOnThisMachine(const std::string &hostAndPort)
{
    const std::string host = hostAndPort.substr(0, hostAndPort.rfind(':'));
    return host == "localhost" || host == "[::1]"
        || (host.starts_with("127.") && host.find_first_not_of("0123456789.") == std::string::npos);
}

/// Replaces each HOST:PORT by its URL in a context.
void takeUrlsOfContext(std::vector<std::string> &urls, const Context &context)
{
    for (std::string &url : urls) {
        for (const char *scheme : {"https://", "http://"}) {
            if (context.hasNodes({scheme + url}))
                url.insert(0, scheme);
        }
    }
}

/// origin: names the context in messages.
void applyContext(CommonOptions &common, const Context &context, const std::string &origin)
{
    Nodes &nodes = common.nodes;
    if (nodes.urls.empty())
        nodes.urls = context.nodes;
    setIfMissing(common.certificates, context.certificates);
    if (!common.certificates && !context.certificateText.empty())
        nodes.certificates.assign(origin, context.certificateText);
    if (hasTokenSource(common))
        return;
    setIfMissing(nodes.tokenName, context.tokenName);
    if (!context.login.idToken.empty())
        nodes.login.emplace(common.context, nodes.urls, context.login);
    else if (!context.token.empty())
        nodes.tokenFile.assign(origin, context.token);
    else
        setTokenSource(common, context.tokenFile, context.tokenCommand);
}

Error foreignNode(const std::string &origin)
{
    return {"--node or NESOI_NODE names a node that is not in " + origin + ". Name either the nodes or the context."};
}

/// yields: as for selectContext().
std::optional<Error> applyContextFile(CommonOptions &common, const std::string &path, bool yields)
{
    if (!common.context.empty())
        return Error{"Set either NESOI_CONTEXT or NESOI_CONTEXT_FILE."};
    if (path.contains("\"nesoi_context\"")) // Other errors would print the token.
        return Error{"--context-file needs the path of a file, and not its content. So does NESOI_CONTEXT_FILE."};
    const Result<ContextFile, Error> file = readContextFile(path);
    if (!file)
        return Error{"--context-file: " + file.error().text};
    const Context context = Context::of(*file);
    takeUrlsOfContext(common.nodes.urls, context);
    if (!context.hasNodes(common.nodes.urls))
        return yields ? std::nullopt : std::optional(foreignNode(path));
    if (std::error_code error; canBeReadAgain(path)) {
        common.nodes.contextFile = {.path = std::filesystem::absolute(path, error),
                                    .nodes = file->nodes,
                                    .givesToken = !hasTokenSource(common),
                                    .givesCertificates = !common.certificates};
    }
    if (file->token.empty()) // The name is meant for a JWT from another option.
        setIfMissing(common.nodes.tokenName, file->tokenName);
    applyContext(common, context, "the context file");
    return std::nullopt;
}

/// Applies the named context, or else the current one. yields: nodes of other clusters are no error.
std::optional<Error> selectContext(CommonOptions &common, bool yields)
{
    const Result<ClientSettings, Error> settings = readSettings();
    if (!settings)
        return settings.error();
    if (common.context.empty())
        common.context = settings->current;
    if (common.context.empty())
        return std::nullopt;
    const auto found = settings->contexts.find(common.context);
    if (found == settings->contexts.end())
        return unknownContext(common.context);
    if (found->second.nodes.empty())
        return Error{"The context " + common.context + " has no nodes. Add them with `nesoi context set`."};
    takeUrlsOfContext(common.nodes.urls, found->second);
    if (found->second.hasNodes(common.nodes.urls))
        applyContext(common, found->second, "the context " + common.context);
    else if (yields)
        common.context.clear();
    else
        return foreignNode("the context " + common.context);
    return std::nullopt;
}

} // namespace

std::optional<Error> normalizeNodeUrls(std::vector<std::string> &urls)
{
    for (std::string &url : urls) {
        if (isHostAndPort(url))
            continue;
        const std::size_t scheme = url.starts_with("https://") ? 8 : 7;
        if ((!url.starts_with("http://") && scheme == 7) || url.size() == scheme
            || url.find_first_of("?# ") != std::string::npos)
            return Error{"--node must be HOST:PORT or a URL such as http://127.0.0.1:6553, not \""
                         + withoutPassword(url) + "\"."};
        url.erase(url.find_last_not_of('/') + 1);
    }
    return std::nullopt;
}

void addMissingSchemes(CommonOptions &common, bool hasToken)
{
    const bool hasCertificates = !common.certificates.value_or("").empty();
    for (std::string &url : common.nodes.urls) {
        if (isHostAndPort(url))
            url.insert(0, hasCertificates || (hasToken && !isOnThisMachine(url)) ? "https://" : "http://");
    }
}

std::optional<Error> chooseNodes(CommonOptions &common)
{
    std::vector<std::string> &urls = common.nodes.urls;
    const bool hasNodeOption = !urls.empty();
    const bool hasContextOption = !common.context.empty() || common.contextFile;
    if (!hasContextOption) // Otherwise the variables may belong to another cluster.
        applyVariables(common);
    std::optional<Error> problem = normalizeNodeUrls(urls);
    const bool yields = hasNodeOption && !hasContextOption;
    if (!problem && common.contextFile)
        problem = applyContextFile(common, *common.contextFile, yields);
    else if (!problem && (urls.empty() || !common.context.empty()))
        problem = selectContext(common, yields);
    addMissingSchemes(common, hasTokenSource(common));
    if (urls.empty())
        urls = {"http://127.0.0.1:6553"};
    return problem ? problem : checkTokenName(common.nodes);
}

std::optional<Error> checkTokenName(const Nodes &nodes)
{
    if (const std::string name = nodes.tokenName.value_or(""); !name.empty() && !isName(name))
        return Error{"--token-name needs the name of a token, such as oncall."};
    return std::nullopt;
}

std::optional<Error> openCredentialFiles(CommonOptions &common)
{
    for (const auto &[option, path, file] :
         {std::tuple("--token-file", common.tokenFile.value_or(""), &common.nodes.tokenFile),
          std::tuple("--ca", common.certificates.value_or(""), &common.nodes.certificates)}) {
        if (const std::optional<Error> problem = path.empty() ? std::nullopt : file->open(path))
            return Error{std::string(option) + ": " + problem->text};
    }
    if (!common.tokenCommand || common.tokenCommand->empty())
        return std::nullopt;
    const auto command = std::make_shared<TokenCommand>(*common.tokenCommand);
    common.nodes.tokenCommand = std::bind_front(&TokenCommand::currentToken, command);
    return command->run();
}

void warnOfVariables(std::initializer_list<const char *> names)
{
    for (const char *name : names) {
        if (!valueOfVariable(name).empty())
            log(std::string("Warning: ") + name + " takes precedence over the current context. Unset it.");
    }
}

bool canBeReadAgain(const std::string &path)
{
    std::error_code error;
    return !isNamelessFile(path) && std::filesystem::is_regular_file(path, error);
}

std::optional<Error> makeLastingPath(const std::string &option, std::string &path)
{
    if (path.empty())
        return std::nullopt;
    std::error_code error;
    if (!canBeReadAgain(path))
        return Error{option + ": " + path + " must be a regular file, because the context remembers its path."};
    if (const std::optional<Error> problem = CredentialFile().open(path))
        return Error{option + ": " + problem->text};
    path = std::filesystem::absolute(path, error); // Symbolic links stay, because their targets can change.
    return std::nullopt;
}

} // namespace nesoi::client
