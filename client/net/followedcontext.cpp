// SPDX-FileCopyrightText: 2026 The Nesoi authors
// SPDX-License-Identifier: Apache-2.0

#include "net/followedcontext.h"

#include "base/output.h"
#include "net/nodes.h"

#include <algorithm>
#include <filesystem>
#include <set>
#include <utility>

namespace nesoi::client
{

namespace
{

Result<ContextFile, Error> parseContextFile(const std::string &path, const std::string &bytes)
{
    Result<ContextFile, std::string> file = ContextFile::parse(bytes);
    if (!file)
        return Error{(path == "-" ? "The input" : path) + " is no context file: " + file.error()
                     + ". `nesoi token create --as-context` prints one."};
    if (!file->token.empty())
        warnOfPublicToken(path);
    return *std::move(file);
}

std::set<std::string> distinctUrls(const std::vector<std::string> &urls)
{
    return {urls.begin(), urls.end()};
}

void replaceUrls(Nodes &nodes, std::vector<std::string> urls)
{
    if (!nodes.spreadKey.empty())
        spreadOverNodes(urls, nodes.spreadKey);
    nodes.urls = std::move(urls);
}

std::optional<Error> adoptContextFile(Nodes &nodes, const ContextFile &file)
{
    FollowedContext &followed = nodes.contextFile;
    const std::set<std::string> used = distinctUrls(nodes.urls);
    if (file.nodes != followed.nodes && used == distinctUrls(followed.nodes))
        replaceUrls(nodes, file.nodes);
    else if (!std::ranges::includes(distinctUrls(file.nodes), used))
        return Error{followed.path + " no longer lists the nodes of --node."};
    followed.nodes = file.nodes;

    const auto assign = [&followed](CredentialFile &credential, const std::string &text) {
        credential = {};
        if (!text.empty())
            credential.assign(followed.path, text);
    };
    if (followed.givesToken)
        assign(nodes.tokenFile, file.token);
    if (followed.givesCertificates)
        assign(nodes.certificates, file.certificates);
    return std::nullopt;
}

} // namespace

Result<ContextFile, Error> readContextFile(const std::string &path)
{
    const Result<std::string, Error> bytes = readFile(path, ContextFile::maxBytes);
    return bytes ? parseContextFile(path, *bytes) : bytes.error();
}

void followContextFile(Nodes &nodes)
{
    FollowedContext &followed = nodes.contextFile;
    if (std::error_code error; followed.path.empty() || !std::filesystem::is_regular_file(followed.path, error))
        return;
    const Result<std::string, Error> bytes = readFile(followed.path, ContextFile::maxBytes);
    const std::string &seen = bytes ? *bytes : bytes.error().text;
    if (seen.empty() || seen == followed.bytes) // An empty file is being written.
        return;
    const bool isFirst = std::exchange(followed.bytes, seen).empty();
    const Result<ContextFile, Error> file = bytes ? parseContextFile(followed.path, *bytes) : bytes.error();
    if (const std::optional<Error> problem = file ? adoptContextFile(nodes, *file) : file.error())
        log("Warning: " + problem->text + " The previous nodes and credentials stay in use.");
    else if (!isFirst)
        log("The new content of " + followed.path + " is used.");
}

} // namespace nesoi::client
