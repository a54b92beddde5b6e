// SPDX-FileCopyrightText: 2026 The Nesoi authors
// SPDX-License-Identifier: Apache-2.0

#include "commands/common/clusterpaths.h"
#include "base/apipath.h"
#include "base/membersplitter.h"
#include "common/text/names.h"
#include "common/text/spelling.h"

#include <algorithm>
#include <map>
#include <optional>
#include <string_view>
#include <utility>

namespace nesoi::client
{

namespace
{

constexpr std::size_t maxOfferedNames = 200;

struct FoundNames {
    std::vector<std::string> names;
    bool isComplete = false;
};

/// Returns the names in a collection that have this beginning.
FoundNames fetchNames(Nodes &nodes, const std::string &collection, const std::string &beginning)
{
    FoundNames found;
    const auto add = [&](const std::string &name) {
        if (found.names.size() < maxOfferedNames && isName(name) && name.starts_with(beginning))
            found.names.push_back(name);
    };
    MemberSplitter splitter([&](const ConfigValue &member) {
        if (collection != "/secrets")
            return add(member.key);
        for (const ConfigValue &secret : member.children)
            add(secret.at("name").text);
    });
    HttpRequest request;
    request.url
        = collection + "?limit=" + std::to_string(maxOfferedNames) + (beginning.empty() ? "" : "&prefix=" + beginning);
    request.timeout = completionTimeout / std::min<int>(static_cast<int>(nodes.urls.size()), 3);
    request.consume = [&](HttpResponse &response) {
        response.isFinal = true;
        return splitter.add(std::exchange(response.body, {}));
    };

    EventLoop loop;
    bool isDone = false;
    Timer deadline(loop, [&] { isDone = true; });
    deadline.start(completionTimeout);
    NodeRequest nodeRequest(loop, nodes);
    nodeRequest.send(std::move(request), [&](const HttpResponse &) { isDone = true; });
    while (!isDone)
        loop.processEvents();
    found.isComplete = splitter.isComplete() && found.names.size() < maxOfferedNames;
    return found;
}

/// Returns what follows a folder such as "/app/shop/" in a pattern, or nothing if the pattern does not go through it.
std::optional<std::string_view> restOfPattern(std::string_view pattern, std::string_view folder)
{
    while (!folder.empty()) {
        const std::size_t patternEnd = pattern.find('/');
        const std::string_view wanted = pattern.substr(0, patternEnd);
        const std::string_view given = folder.substr(0, folder.find('/'));
        if (patternEnd == std::string_view::npos || (wanted == "*" ? !isName(given) : wanted != given))
            return std::nullopt;
        pattern.remove_prefix(wanted.size() + 1);
        folder.remove_prefix(given.size() + 1);
    }
    return pattern;
}

/// What the patterns allow after a segment.
struct SegmentUse {
    bool canEnd = false;
    bool canContinue = false;
};

} // namespace

std::vector<std::string> completePath(Nodes *nodes, const std::vector<std::string> &patterns, const std::string &typed)
{
    const std::size_t slash = typed.rfind('/');
    const std::string folder = typed.empty() ? "/" : typed.substr(0, slash + 1);
    const std::string beginning = typed.substr(slash + 1);
    if (!folder.starts_with('/') || (!beginning.empty() && !isName(beginning)))
        return {};
    std::map<std::string, SegmentUse> segments;
    for (const std::string &pattern : patterns) {
        if (const std::optional<std::string_view> rest = restOfPattern(pattern, folder)) {
            const std::size_t end = rest->find('/');
            SegmentUse &use = segments[std::string(rest->substr(0, end))];
            (end == std::string_view::npos ? use.canEnd : use.canContinue) = true;
        }
    }

    std::vector<std::string> paths;
    const auto add = [&](const std::string &segment, SegmentUse use, bool isOnly) {
        if (use.canEnd)
            paths.push_back(folder + segment);
        if (use.canContinue && (isOnly || !use.canEnd)) // Both forms of each name would double a list.
            paths.push_back(folder + segment + '/');
    };
    for (const auto &[segment, use] : segments) {
        if (segment != "*" && segment.starts_with(beginning)) {
            add(segment, use, false);
        } else if (segment == "*" && nodes != nullptr) {
            const FoundNames found = fetchNames(*nodes, folder.substr(0, folder.size() - 1), beginning);
            for (const std::string &name : found.names)
                add(name, use, found.names.size() == 1);
            if (!found.isComplete && !found.names.empty())
                paths.push_back(typed);
        }
    }
    return paths;
}

std::string suggestSimilarPath(Nodes &nodes, const std::string &path)
{
    const std::string collection = path.substr(0, path.rfind('/'));
    const std::string name = path.substr(collection.size() + 1);
    if (!isName(name))
        return {};
    FoundNames found = fetchNames(nodes, collection, {});
    if (!found.isComplete)
        found = fetchNames(nodes, collection, name.substr(0, name.size() * 2 / 3));
    const std::vector<std::string> similar = similarNames(name, found.names);
    return similar.empty() || similar.front() == name ? "" : "Did you mean " + collection + '/' + similar.front() + '?';
}

std::string adviceForPath(Nodes &nodes, const std::string &path, const HttpResponse &refusal)
{
    const std::string resource = resourceOfPath(path);
    if (refusal.status == 405 && matchesPath(resource, {"/srv/*"}))
        return "A service exists as long as it has hosts. Name one, as in " + resource
            + "/HOST, or remove all expired ones: nesoi delete " + resource + " --expired";
    if (isUnknownRoute(refusal) && matchesPath(resource, {"/app/*/history/*/config"})) {
        const std::string version = resource.substr(0, resource.rfind('/'));
        return "Did you mean /app/" + nameInPath(version) + "/config/history" + version.substr(version.rfind('/'))
            + '?';
    }
    if (isUnknownRoute(refusal) && matchesPath(resource, {"/app/*/*", "/app/*/*/*"})) {
        const std::string application = "/app/" + nameInPath(resource);
        return "For a single value, use: nesoi get " + application + " KEY, or nesoi set " + application + " KEY=VALUE";
    }
    const bool isMissing = refusal.status == 404 && isProblemOfNode(refusal);
    return isMissing && matchesPath(resource, {"/app/*", "/srv/*/*"}) ? suggestSimilarPath(nodes, resource) : "";
}

} // namespace nesoi::client
