// SPDX-FileCopyrightText: 2026 The Nesoi authors
// SPDX-License-Identifier: Apache-2.0

#include "transfer/upload.h"
#include "base/apipath.h"
#include "base/document.h"
#include "base/exitcode.h"
#include "base/membersplitter.h"
#include "base/output.h"
#include "base/progress.h"
#include "net/affectedinstances.h"
#include "net/copies.h"
#include "net/dryrun.h"
#include "net/outcome.h"
#include "net/refusal.h"

#include <unistd.h>

#include <algorithm>
#include <array>
#include <csignal>
#include <cstdint>
#include <cstdio>
#include <cstdlib>
#include <optional>
#include <string_view>
#include <utility>
#include <vector>

namespace nesoi::client
{

namespace
{

constexpr std::size_t maxSortedChanges = 1U << 17U; ///< Longer lists are sorted in parts of this size.
constexpr std::string_view linesType = "application/x-ndjson";
constexpr std::string_view repeatHint
    = "Some of the changes may have been written. Repeat the command to write the rest.";

/// While it exists, a signal that ends this process first says that the command can be repeated.
class InterruptionNotice
{
public:
    InterruptionNotice()
    {
        for (auto &[signal, previous] : m_handlers) {
            previous = std::signal(signal, SIG_IGN);
            if (previous != SIG_IGN) // As with nohup
                std::signal(signal, &handle);
        }
    }
    ~InterruptionNotice()
    {
        for (const auto &[signal, previous] : m_handlers)
            std::signal(signal, previous);
    }
    InterruptionNotice(const InterruptionNotice &) = delete;
    InterruptionNotice &operator=(const InterruptionNotice &) = delete;

private:
    static void handle(int signal)
    {
        using namespace std::string_view_literals;
        for (const std::string_view text : {"\nnesoi: Interrupted. "sv, repeatHint, "\n"sv}) {
            if (write(STDERR_FILENO, text.data(), text.size()) < 0)
                break;
        }
        std::signal(signal, SIG_DFL);
        sigset_t signals;
        sigemptyset(&signals);
        sigprocmask(SIG_SETMASK, &signals, nullptr);
        std::raise(signal);
        _exit(128 + signal); // Process 1 does not get its own signal.
    }

    std::array<std::pair<int, void (*)(int)>, 3> m_handlers{{{SIGINT, {}}, {SIGTERM, {}}, {SIGHUP, {}}}};
};

/// Reads a successful response, which has lines of JSON.
class UploadResponse
{
public:
    UploadResponse(const Upload &upload, Progress &progress)
        : m_upload(upload)
        , m_progress(progress)
    {
    }

    /// Removes from the body what it can use. Returns false if the body is not valid.
    bool consume(HttpResponse &response);
    /// Returns the response that the lines stand for. It has an error if the result is unknown.
    HttpResponse resultOf(HttpResponse response);
    /// Returns whether a change has arrived. Changes come when the node has done all work.
    [[nodiscard]] bool hasChanges() const { return m_hasChanges; }

private:
    bool parseLine(std::string_view text);
    void warn(const ApiWarnings &warnings);
    void addChange(Change change);
    void passOnChanges();

    const Upload &m_upload;
    Progress &m_progress;
    /// Compat(0.1.0): These nodes send one object instead of lines.
    MemberSplitter m_object{[this](const ConfigValue &member) { addChange({member.key, member.text}); }};
    std::optional<ConfigValue> m_lastLine;
    std::vector<Change> m_changes; ///< Those that have not been passed on
    bool m_hasChanges = false;
};

bool UploadResponse::consume(HttpResponse &response)
{
    warn(std::exchange(response.warnings, {}));
    if (!response.contentType.starts_with(linesType)) // Compat(0.1.0): These nodes send one object.
        return m_object.add(std::exchange(response.body, {}));
    std::string_view rest = response.body;
    for (std::size_t end = 0; (end = rest.find('\n')) != std::string_view::npos; rest.remove_prefix(end + 1)) {
        if (end > 0 && !parseLine(rest.substr(0, end)))
            return false;
    }
    response.body.erase(0, response.body.size() - rest.size());
    return true;
}

bool UploadResponse::parseLine(std::string_view text)
{
    const ConfigValue line = parseResponse(text);
    const auto number = [&](std::string_view name) { return std::strtod(line.at(name).text.c_str(), nullptr); };
    if (line.type != ConfigValue::Type::Object || m_lastLine)
        return false;
    if (line.find("status") != nullptr) {
        m_progress.clear();
        m_lastLine = line;
        return number("status") >= 200 && number("status") < 600;
    }
    if (line.find("change") != nullptr) {
        if (const ConfigValue *document = line.find("document"); document && m_upload.previewed)
            m_upload.previewed(line.at("path").text, *document);
        addChange({line.at("path").text, line.at("change").text});
    } else if (line.find("phase") != nullptr) {
        const double share = number("done") / number("total");
        const bool isKnown = share >= 0 && share <= 1;
        m_progress.show(line.at("phase").text.substr(0, 40)
                        + (isKnown ? ", " + std::to_string(static_cast<int>(100 * share)) + '%' : ""));
    } else {
        warn(WarningHeaders{line.at("warning").text}.parse());
    }
    return true;
}

void UploadResponse::warn(const ApiWarnings &warnings)
{
    if (warnings.empty())
        return;
    m_progress.clear();
    logWarnings(warnings);
}

void UploadResponse::addChange(Change change)
{
    m_hasChanges = true;
    m_changes.push_back(std::move(change));
    if (m_changes.size() == maxSortedChanges)
        passOnChanges();
}

/// A node sends its lines in the order of the file, so they are sorted first.
void UploadResponse::passOnChanges()
{
    m_progress.clear();
    std::ranges::sort(m_changes, {}, &Change::path);
    for (const Change &change : m_changes)
        m_upload.changed(change);
    m_changes.clear();
}

HttpResponse UploadResponse::resultOf(HttpResponse response)
{
    if (response.status / 100 != 2)
        return response;
    if (!m_lastLine && !response.body.empty() && !parseLine(response.body)) // It has no line end.
        m_lastLine.reset();
    if (m_lastLine) {
        response.status = std::strtol(m_lastLine->at("status").text.c_str(), nullptr, 10);
        response.body = printIndented(*m_lastLine);
        response.copies = m_lastLine->at("copies").text; // The fields were sent before the first write.
    } else if (!m_object.isComplete()) {
        response = {};
        response.error = "The response ended before the result was sent.";
    }
    if (response.status / 100 == 2)
        passOnChanges();
    return response;
}

/// Compat(0.1.0): Returns whether the node that has responded last is older than POST /restore and imports of any size.
bool isOldNode(EventLoop &loop, Nodes nodes)
{
    HttpRequest request;
    request.url = "/restore";
    nodes = nodes.only(nodes.current);
    return isUnknownRoute(sendAndWait(loop, nodes, std::move(request)));
}

/// Returns what to do if a policy has refused an upload, and otherwise an empty text.
std::string_view protectionAdvice(const HttpResponse &response, const Upload &upload)
{
    if (!hasProblemType(response, "protected"))
        return {};
    if (needsRollout(response) && upload.target.starts_with("/restore"))
        return "To roll out this application from the backup, name only its path, and add --rollout.";
    return "To write everything directly, repeat the command with --emergency --reason TEXT.";
}

struct Attempt {
    HttpResponse response;
    bool mayHaveWritten = false;
    bool needsRepeatHint = false;
    bool allowsNextNode = false;
};

/// Sends the file until a node responds.
Attempt attemptUpload(Nodes &nodes, const UploadFile &file, const Upload &upload)
{
    EventLoop loop;
    Progress progress;
    UploadResponse reader(upload, progress);
    bool isSent = false;
    HttpRequest request = commandRequest("POST", upload.target);
    request.url = withCopies(upload.isDryRun ? withParameter(request.url, "dry_run=true") : request.url, nodes);
    if (file.isDataFile())
        request.contentType = "application/vnd.sqlite3";
    if (file.isGzip())
        request.fields.emplace_back("Content-Encoding: gzip");
    request.fields.push_back("Accept: " + std::string(linesType) + ", application/json");
    if (upload.previewed)
        request.fields.emplace_back("Prefer: return=representation");
    if (upload.isDryRun && upload.previewsRollout) {
        request.fields.emplace_back("Nesoi-Emergency: true");
        if (nodes.reason.empty())
            request.fields.emplace_back("Nesoi-Reason: Preview of a rollout");
    }
    request.file = &file;
    request.needsCurrentData = true; // The node writes only what differs from its own data.
    request.sent = [&](std::uint64_t bytes) {
        isSent |= bytes == file.size();
        progress.show("sending, " + megabytes(bytes) + " of " + megabytes(file.size()));
    };
    request.consume = [&](HttpResponse &response) {
        response.isFinal = true;
        return reader.consume(response);
    };
    Attempt attempt{.response = reader.resultOf(sendAndWait(loop, nodes, std::move(request)))};
    HttpResponse &response = attempt.response;
    // A node says itself what it has written. Other errors may come from a proxy.
    const bool isUnclear = response.status == 0 || (response.status >= 500 && !isProblemOfNode(response));
    attempt.mayHaveWritten = isSent && !upload.isDryRun && (response.status == 0 || response.status >= 500);
    attempt.needsRepeatHint = attempt.mayHaveWritten && isUnclear;
    attempt.allowsNextNode = isUnavailable(response) && !reader.hasChanges();
    // Compat(0.1.0): These nodes cannot restore, and limit the size of an import.
    if ((response.status == 404 || response.status == 413) && isOldNode(loop, nodes)) {
        attempt.allowsNextNode = true;
        const std::string node = "The node " + nodes.target(nodes.current).name();
        if (upload.target.starts_with("/restore"))
            response.error = node + " is too old to restore a backup. Upgrade nesoid.";
        else
            response.hint = node + (response.status == 413 ? " is too old for larger files." : " is too old to import.")
                + " Upgrade nesoid.";
    }
    return attempt;
}

} // namespace

int sendUpload(Nodes &nodes, const UploadFile &file, const Upload &upload)
{
    std::optional<InterruptionNotice> notice;
    std::optional<AffectedInstances> affected;
    std::optional<UnlistedChanges> unlisted;
    bool listsWrites = false;
    Upload observed = upload;
    if (!upload.isDryRun) {
        affected.emplace(nodes, std::vector<std::string>{"/app"});
        observed.changed = [&](const Change &change) {
            upload.changed(change);
            listsWrites |= change.kind == "created" || change.kind == "replaced" || change.kind == "deleted";
            if (change.kind == "replaced")
                affected->logChange(change.path, {});
            else if (change.kind == "created")
                affected->logTurns(change.path, {});
            else if (change.kind == "deleted")
                affected->logDeletion(change.path);
        };
        unlisted.emplace(nodes);
        notice.emplace();
    }
    bool mayHaveWritten = false;
    for (std::size_t triedNodes = 0;;) {
        const Attempt attempt = attemptUpload(nodes, file, observed);
        triedNodes += attempt.response.failedNodes + 1;
        const HttpResponse &response = attempt.response;
        if (response.status / 100 == 2) {
            if (mayHaveWritten || (unlisted && response.isRepeated))
                log("Warning: the list does not include changes that the first attempt may have written.");
            else if (unlisted && !listsWrites)
                unlisted->warn();
            upload.finished();
            if (upload.isDryRun)
                warnOfUncheckedCopies(nodes, response);
            return upload.isDryRun || confirmCopies(response, nodes) ? Success : Failure;
        }
        const bool needsRepeatHint = mayHaveWritten || attempt.needsRepeatHint;
        mayHaveWritten |= attempt.mayHaveWritten;
        if (attempt.allowsNextNode && triedNodes < nodes.count()) {
            log(problemOf(response) + " The next node is tried.");
            nodes.current = (nodes.current + 1) % nodes.count();
            continue;
        }
        logWarnings(response.warnings);
        if (upload.printsJson && response.status != 0)
            printBody(response.body);
        logRefusal(response, needsRepeatHint ? repeatHint : protectionAdvice(response, upload));
        if (response.hasUnreadableFile)
            return WrongUsage;
        return response.status == 0 || isUnavailable(response) ? NoNode : Failure;
    }
}

int sendAndPrintChanges(Nodes &nodes, const UploadFile &file, Upload upload)
{
    const auto quoted = [](const std::string &text) { return printCompact(ConfigValue::string(printable(text))); };
    bool isEmpty = true;
    upload.changed = [&](const Change &change) {
        const char *separator = std::exchange(isEmpty, false) ? "{\n  " : ",\n  ";
        const std::string text
            = upload.printsJson ? separator + quoted(change.path) + ": " + quoted(change.kind) : lineOf(change);
        std::fputs(text.c_str(), stdout);
    };
    upload.finished = [&] {
        if (upload.printsJson)
            std::puts(isEmpty ? "{}" : "\n}");
        else if (isEmpty)
            std::puts("Nothing differs.");
    };
    return sendUpload(nodes, file, upload);
}

std::string lineOf(const Change &change)
{
    return printable(change.kind) + ' ' + printable(change.path) + '\n';
}

} // namespace nesoi::client
