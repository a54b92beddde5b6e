// SPDX-FileCopyrightText: 2026 The Nesoi authors
// SPDX-License-Identifier: Apache-2.0

#include "net/outcome.h"
#include "base/apipath.h"
#include "base/document.h"
#include "base/output.h"
#include "common/review/pinchanges.h"
#include "common/text/names.h"
#include "net/copies.h"
#include "net/resourcechanges.h"
#include "net/watchposition.h"

#include <algorithm>
#include <set>
#include <string_view>
#include <utility>
#include <vector>

namespace nesoi::client
{

namespace
{

constexpr int maxConditionalDeletions = 3; ///< After these, a deletion removes whichever version there is.
constexpr std::chrono::seconds historyHeadTimeout{3}; ///< An import must not wait long for what only adds a warning.

/// index: the response to GET /. The name is empty in open mode.
std::string tokenNameIn(const HttpResponse &index)
{
    return stringMember(parseResponse(index.body).at("token"), "name");
}

/// entry: of a history. Returns false if one of the two tokens is not known.
bool isByOtherToken(const ConfigValue &entry, const std::string &token)
{
    const std::string client = stringMember(entry, "by");
    return !token.empty() && !client.empty() && client.substr(0, client.find('/')) != token;
}

bool isTokenPath(const std::string &path)
{
    return matchesPath(path, {"/tokens/*"});
}

bool isMissingResource(const HttpResponse &response)
{
    return response.status == 404 && !isUnknownRoute(response);
}

bool isPresentResource(const HttpResponse &response)
{
    return response.status == 200 || response.status == 304;
}

/// Returns the command that shows whether a write of this path has happened, or an empty text.
std::string commandToCheck(const std::string &path)
{
    if (hasOwnHistory(path))
        return "nesoi history " + path;
    if (matchesPath(path, {"/secrets/*", "/secrets/*/*"}))
        return "nesoi secret list " + nameInPath(path);
    if (matchesPath(path, {"/app/*/rollout/*"}))
        return "nesoi rollout /app/" + nameInPath(path) + " --no-wait";
    for (const auto &[pattern, command] :
         {std::pair("/cluster/voters", "nesoi voters list"), std::pair("/cluster/members/*", "nesoi members --ids"),
          std::pair("/secret-keys/*", "nesoi secret keys"), std::pair("/cluster/acknowledgement", "nesoi status"),
          std::pair("/app/*/acknowledgement", "nesoi status")}) {
        if (matchesPath(path, {pattern}))
            return command;
    }
    return {};
}

WriteOutcome unknownOutcome(HttpResponse response, const std::string &path)
{
    std::string text = problemOf(response);
    if (response.status == 412)
        text = path + " has changed in the meantime.";
    else if (response.status == 404)
        text = "The node does not have " + path + '.';
    if (response.status != 0) // Otherwise NodeRequest has said it.
        text += " The request may have been sent twice, so the change may have been stored.";
    const std::string command = commandToCheck(path);
    response.error = command.empty() ? text : text + " See: " + command;
    return {std::move(response), true};
}

/// Returns the outcome of a write that is not read back.
WriteOutcome outcomeOfResponse(HttpResponse response, const std::string &path)
{
    return hasLostAttempt(response) ? unknownOutcome(std::move(response), path) : WriteOutcome{std::move(response)};
}

/// Like outcomeOfResponse(). The write of a token may end the very token that its repetition is sent with.
/// before: the response to a read before the write.
WriteOutcome outcomeAfterRead(HttpResponse response, const std::string &path, const HttpResponse &before)
{
    if (isTokenPath(path) && response.status == 401 && isPresentResource(before))
        return unknownOutcome(std::move(response), path);
    return outcomeOfResponse(std::move(response), path);
}

/// Turns the success of a write that gives a token its secret into a failure if the response lacks that secret.
WriteOutcome requireNewSecret(WriteOutcome outcome, const std::string &path)
{
    if (!isTokenPath(path) || path == "/tokens/anonymous" || outcome.status / 100 != 2)
        return outcome;
    const ConfigValue token = parseResponse(outcome.body);
    if (token.find("token") != nullptr || token.find("trust") != nullptr)
        return outcome;
    outcome.status = 409;
    outcome.error = "The token " + nameInPath(path)
        + " has just been stored, probably by this command, but the response with its secret was lost. For a new "
          "secret, use `nesoi token rotate "
        + nameInPath(path) + " --overlap 0`.";
    return outcome;
}

/// Returns the live versions of a secret. secret: the response to a GET of it.
std::vector<ConfigValue> listedSecretVersions(const HttpResponse &secret)
{
    return parseResponse(secret.body).at("versions").children;
}

const ConfigValue *findListedVersion(const std::vector<ConfigValue> &versions, const std::string &id)
{
    const auto found
        = std::ranges::find_if(versions, [&id](const ConfigValue &one) { return one.at("version").text == id; });
    return found == versions.end() ? nullptr : &*found;
}

/// Returns the other versions of a secret that the author of this one has added between two reads.
std::vector<std::string> findTwinVersions(const HttpResponse &before, const HttpResponse &after, const std::string &id)
{
    const std::vector<ConfigValue> versions = listedSecretVersions(after);
    const ConfigValue *own = findListedVersion(versions, id);
    if (own == nullptr || (before.status != 200 && before.status != 404))
        return {};
    std::set<std::string> known{id};
    for (const ConfigValue &version : listedSecretVersions(before))
        known.insert(version.at("version").text);
    std::vector<std::string> twins;
    for (const ConfigValue &version : versions) {
        if (!known.contains(version.at("version").text) && version.at("client").text == own->at("client").text)
            twins.push_back(version.at("version").text);
    }
    return twins;
}

/// Returns the entries of a history that have directly replaced a version, or may have. There are several if nodes have
/// decided alone. etag: empty for the entry that has created the present resource.
std::vector<ConfigValue> findSuccessors(const std::vector<ConfigValue> &history, const std::string &etag)
{
    std::vector<ConfigValue> successors;
    for (const ConfigValue &entry : history) {
        const std::string &event = entry.at("event").text;
        if (etag.empty() && event != "replaced")
            return event == "created" ? std::vector{entry} : successors;
        // The history lacks heartbeats, so the successor of one names an earlier version.
        if (versionOfTag(entry.at("etag").text) > versionOfTag(etag) && !etag.empty()
            && versionOfTag(stringMember(entry, "replaces")) <= versionOfTag(etag))
            successors.push_back(entry);
    }
    return successors;
}

} // namespace

ResultTest hasValuesOf(const std::string &path, const ConfigValue &document)
{
    const auto ownValues = [path](const ConfigValue &version) {
        ConfigValue values = withoutAddedMembers(path, version);
        if (!isSchemaPath(path))
            std::erase_if(values.children, isPinsMember);
        return values;
    };
    return [ownValues, wanted = ownValues(document)](const ConfigValue &version) {
        return haveSameValues(ownValues(version), wanted);
    };
}

bool hasLostAttempt(const HttpResponse &response)
{
    return response.isRepeated && response.status / 100 != 2 && !hasProblemType(response, "too-few-copies");
}

WriteSender::WriteSender(Nodes &nodes, Send send)
    : m_nodes(nodes)
    , m_send(std::move(send))
{
}

WriteSender::WriteSender(EventLoop &loop, Nodes &nodes)
    : WriteSender(nodes, [&loop, &nodes](HttpRequest request) { return sendAndWait(loop, nodes, std::move(request)); })
{
}

WriteOutcome WriteSender::send(HttpRequest request)
{
    const std::string path = resourceOfPath(request.url);
    const bool puts = request.method == "PUT";
    const bool deletes = request.method == "DELETE";
    if (puts && matchesPath(path, {"/secrets/*"}))
        return addSecretVersion(std::move(request), path);
    if (deletes && matchesPath(path, {"/secrets/*/*"}))
        return destroySecretVersion(std::move(request), path);
    if (puts && hasOwnHistory(path))
        return put(std::move(request), path);
    if (deletes && hasOwnHistory(path))
        return remove(request, path);
    if (matchesPath(path, {"/tokens/*/rotate"})) // A repetition only replaces the secret that was lost.
        return put(std::move(request), "/tokens/" + nameInPath(path));
    // All other writes have the same effect and response if they are repeated, or have no history that could tell.
    return outcomeOfResponse(m_send(std::move(request)), path);
}

WriteOutcome WriteSender::replace(HttpRequest request, const std::string &etag, const ResultTest &isResult)
{
    const Intent intent{resourceOfPath(request.url), etag, isResult};
    request.fields.push_back(etag.empty() ? "If-None-Match: *" : "If-Match: " + etag);
    return judge(m_send(std::move(request)), intent);
}

WriteOutcome WriteSender::create(HttpRequest request, const ResultTest &isResult)
{
    HttpResponse before = readState(resourceOfPath(request.url), request);
    if (before.status == 0)
        return {std::move(before)};
    if (before.status == 404)
        return replace(std::move(request), {}, isResult);
    request.fields.emplace_back("If-None-Match: *");
    return {m_send(std::move(request))};
}

/// Reads whether a resource exists, and its ETag. Only a token comes with its document.
HttpResponse WriteSender::readState(const std::string &path, const HttpRequest &write)
{
    HttpRequest request = commandRequest("GET", path);
    request.needsCurrentData = write.needsCurrentData;
    if (!isTokenPath(path))
        request.fields.emplace_back("If-None-Match: *");
    return m_send(std::move(request));
}

/// A repetition stores the same text again, but does not know that the resource is new.
WriteOutcome WriteSender::put(HttpRequest request, const std::string &path)
{
    HttpResponse before = readState(path, request);
    if (before.status == 0)
        return {std::move(before)};
    WriteOutcome outcome = outcomeAfterRead(m_send(std::move(request)), path, before);
    if (outcome.status != 200)
        return outcome;
    if (before.status == 404)
        outcome.status = 201;
    const bool getsSecret = before.status == 404 || flagMember(parseResponse(before.body), "revoked");
    return getsSecret ? requireNewSecret(std::move(outcome), path) : outcome;
}

/// The condition keeps a repetition from deleting what another client has created since. Hosts get none, because each
/// heartbeat changes their ETag. Neither do tokens, because a revocation must not wait for the leader.
WriteOutcome WriteSender::remove(const HttpRequest &request, const std::string &path)
{
    const bool takesCondition = !matchesPath(path, {"/srv/*/*", "/tokens/*"});
    WriteOutcome outcome;
    for (int attempt = 1;; ++attempt) {
        HttpResponse before = readState(path, request);
        if (outcome.isUnknown && !isPresentResource(before))
            return outcome;
        if (before.status == 0)
            return {std::move(before)};
        if (!isPresentResource(before) || before.etag.empty()) {
            HttpResponse response = m_send(request);
            const bool hasNeverExisted = before.status == 404 && response.status == 404;
            return hasNeverExisted ? WriteOutcome{std::move(response)} : outcomeOfResponse(std::move(response), path);
        }
        if (!takesCondition || attempt > maxConditionalDeletions)
            return judge(m_send(request), {path, before.etag, nullptr});
        outcome = replace(request, before.etag, nullptr);
        if (outcome.status != 412)
            return outcome;
    }
}

/// A secret takes no condition, so a repetition adds a second version. That one is not destroyed, because another job
/// with the same token may have stored it.
WriteOutcome WriteSender::addSecretVersion(HttpRequest request, const std::string &path)
{
    HttpResponse before = read(path);
    if (before.status == 0)
        return {std::move(before)};
    WriteOutcome outcome = outcomeOfResponse(m_send(std::move(request)), path);
    if (outcome.status / 100 != 2)
        return outcome;
    const std::string id = stringMember(parseResponse(outcome.body), "version");
    const std::vector<std::string> twins = findTwinVersions(before, read(path), id);
    for (const std::string &twin : twins)
        log("Warning: your token has just stored a second version. If the request was sent twice, it has the same "
            "value. To remove it: nesoi secret destroy "
            + nameInPath(path) + ' ' + twin);
    if (twins.empty() && outcome.isRepeated) // The node may not have it yet.
        log("Warning: the response of a node was lost, so a second version may have the same value. See: "
            + commandToCheck(path));
    return outcome;
}

WriteOutcome WriteSender::destroySecretVersion(HttpRequest request, const std::string &path)
{
    const std::size_t slash = path.rfind('/');
    HttpResponse before = read(path.substr(0, slash));
    if (before.status == 0)
        return {std::move(before)};
    HttpResponse response = m_send(std::move(request));
    if (response.status == 410 && findListedVersion(listedSecretVersions(before), path.substr(slash + 1)) != nullptr)
        return accept({}, {path, {}, nullptr});
    return outcomeOfResponse(std::move(response), path);
}

/// Reads back if the response may be that to a repetition, or if there is none.
WriteOutcome WriteSender::judge(HttpResponse response, const Intent &intent)
{
    const auto &[path, etag, isResult] = intent;
    const bool mayBeOwnEffect = response.status == 412 || (!isResult && isMissingResource(response));
    const bool mayHaveEndedAccess = isTokenPath(path) && !etag.empty() && isRefusedAccess(response);
    if (!mayBeOwnEffect && !mayHaveEndedAccess && !hasLostAttempt(response))
        return {std::move(response)};

    HttpResponse current = read(path);
    const bool isNewer = current.status == 200 && versionOfTag(current.etag) > versionOfTag(etag);
    if (isNewer && isResult && isResult(parseResponse(current.body)) && !isByOtherClient(path, current.etag))
        return accept(std::move(current), intent);
    if (isNewer || (isMissingResource(current) && !etag.empty())) {
        if (std::optional<WriteOutcome> outcome = searchHistory(response, intent)) {
            if (outcome->status / 100 == 2 && (isNewer || isResult))
                log("Note: another write has changed " + path + " since. See: " + commandToCheck(path));
            return *std::move(outcome);
        }
    }
    if (current.status == 200 && !isNewer && !hasLostAttempt(response) && !mayBeOwnEffect)
        return {std::move(response)};
    return unknownOutcome(std::move(response), path);
}

/// Looks at the version that has followed the one that the write replaces. Returns nothing if the history lacks it.
std::optional<WriteOutcome> WriteSender::searchHistory(const HttpResponse &response, const Intent &intent)
{
    const HttpResponse list = read(intent.path + "/history");
    const std::vector<ConfigValue> history = (list.status == 200 ? parseResponse(list.body) : ConfigValue()).children;
    const auto isDeletion = [&intent](const ConfigValue &entry) {
        return entry.at("event").text == "deleted" && versionOfTag(entry.at("etag").text) > versionOfTag(intent.etag);
    };
    const auto isOwnDeletion = [&](const ConfigValue &entry) { return isDeletion(entry) && !isByOtherClient(entry); };
    if (!intent.isResult && std::ranges::any_of(history, isOwnDeletion))
        return accept({}, intent);
    bool isOvertaken = false;
    for (const ConfigValue &entry : findSuccessors(history, intent.etag)) {
        if (intent.isResult && !isDeletion(entry) && !isByOtherClient(entry)) {
            const std::optional<std::string> name = versionName(entry.at("etag").text);
            HttpResponse version = name ? read(intent.path + "/history/" + *name) : HttpResponse();
            if (version.status != 200)
                return std::nullopt;
            if (intent.isResult(parseResponse(version.body)))
                return accept(std::move(version), intent);
        }
        isOvertaken |= !flagMember(entry, "follows_gap");
    }
    // Without a condition, a deletion can still follow.
    return isOvertaken && response.status == 412 ? std::optional(WriteOutcome{response}) : std::nullopt;
}

/// Two clients can make the same change at the same time. Only another token or reason tells them apart.
bool WriteSender::isByOtherClient(const ConfigValue &entry)
{
    const std::string reason = stringMember(entry, "reason");
    if (!reason.empty() && !m_nodes.reason.empty() && !m_nodes.reason.contains(reason))
        return true; // Nodes remove spaces around a reason.
    if (!m_tokenName)
        m_tokenName = tokenNameIn(read("/"));
    return isByOtherToken(entry, *m_tokenName);
}

bool WriteSender::isByOtherClient(const std::string &path, const std::string &etag)
{
    const ConfigValue history = parseResponse(read(path + "/history").body);
    return std::ranges::any_of(history.children, [&](const ConfigValue &entry) {
        return versionOfTag(entry.at("etag").text) == versionOfTag(etag) && isByOtherClient(entry);
    });
}

/// Returns the success of an earlier attempt. version: the response to a read of what it has stored.
WriteOutcome WriteSender::accept(HttpResponse version, const Intent &intent)
{
    version.status = !intent.isResult ? 204 : intent.etag.empty() ? 201 : 200;
    version.warnings.clear();
    version.isRepeated = true;
    if (!m_nodes.copies.empty())
        version.copies = requestCopies(m_nodes, m_nodes.current).copies;
    const bool isNew = version.status == 201;
    return isNew ? requireNewSecret({std::move(version)}, intent.path) : WriteOutcome{std::move(version)};
}

UnlistedChanges::UnlistedChanges(Nodes &nodes)
    : m_nodes(nodes)
{
    if (const HttpResponse response = read("/history?limit=1"); response.status == 200) {
        const std::vector<ConfigValue> last = parseResponse(response.body).children;
        m_lastChange = last.empty() ? "" : last.front().at("updated_at").text;
    }
}

void UnlistedChanges::warn()
{
    if (!m_lastChange)
        return;
    const std::string token = tokenNameIn(read("/"));
    const ConfigValue history = parseResponse(read("/history").body);
    std::set<std::string> paths;
    for (const ConfigValue &entry : history.children) {
        if (entry.at("updated_at").text > *m_lastChange && !isByOtherToken(entry, token))
            paths.insert(entry.at("path").text);
    }
    if (!paths.empty())
        log("Warning: if the request was sent twice, its first attempt has written what is not listed. Changed while "
            "the command ran: "
            + listOf({paths.begin(), paths.end()}) + ". See: nesoi history /");
}

HttpResponse UnlistedChanges::read(const std::string &path)
{
    HttpRequest request;
    request.url = path;
    request.timeout = historyHeadTimeout;
    return sendAndWait(m_nodes, std::move(request));
}

} // namespace nesoi::client
