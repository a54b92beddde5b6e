// SPDX-FileCopyrightText: 2026 The Nesoi authors
// SPDX-License-Identifier: Apache-2.0

#include "transfer/restore.h"
#include "base/apipath.h"
#include "base/document.h"
#include "base/exitcode.h"
#include "base/output.h"
#include "base/uploadfile.h"
#include "common/files/formats/configfile.h"
#include "common/files/patches/patches.h"
#include "common/review/pinchanges.h"
#include "common/text/webencoding.h"
#include "net/clustertime.h"
#include "net/refusal.h"
#include "net/resourcechanges.h"
#include "rollout/rolloutstart.h"
#include "transfer/upload.h"

#include <fcntl.h>
#include <fnmatch.h>
#include <unistd.h>

#include <algorithm>
#include <array>
#include <cstddef>
#include <cstdio>
#include <ctime>
#include <filesystem>
#include <functional>
#include <limits>
#include <map>
#include <optional>
#include <string_view>
#include <system_error>
#include <utility>
#include <vector>

namespace nesoi::client
{

namespace
{

struct ChangeKind {
    std::string_view name;
    std::string_view meaning; ///< For the summary
    bool isWrite = false;
};

constexpr std::array<ChangeKind, 9> changeKinds{{
    {"created", "", true},
    {"replaced", "", true},
    {"deleted", ": not in the backup", true},
    {"kept", ": not in the backup, or hosts that are alive", false},
    {"revoked", ": tokens whose secret stays revoked", false},
    {"expired", ": hosts whose ttl has passed", false},
    {"destroyed", ": versions of secrets that stay destroyed", false},
    {"unreadable", ": versions of secrets whose key is lost", false},
    {"other", "", true}, // Those of a newer node
}};

using BackupDocuments = std::map<std::string, ConfigValue>; ///< By path

/// Returns how a resource of the backup differs from the one that it would replace.
std::vector<std::string> describeReplacement(Nodes &nodes, const std::string &path, const BackupDocuments &documents,
                                             bool showsSecrets)
{
    const auto document = documents.find(path);
    // Compat(0.2.0): These nodes send no documents.
    if (document == documents.end())
        return {"The node has not sent the differences. Name fewer paths, or upgrade nesoid."};
    const HttpResponse current = sendAndWait(nodes, comparisonRequest(path));
    if (current.status != 200)
        return {"The differences are unknown. " + printable(problemOf(current))};
    ResourceChanges changes(nodes, path, showsSecrets, ResourceChanges::Schemas::WithHistory);
    if (const auto schema = documents.find(path + "/schema"); schema != documents.end())
        changes.addSchema(schema->second);
    return changes.describe(parseResponse(current.body), document->second);
}

/// Prints the changes of a restore for people: a list, all tokens, and a summary.
class RestoreReport
{
public:
    /// maxListed: upper limit for the listed changes of each kind. Tokens are always listed.
    explicit RestoreReport(std::FILE *output, std::size_t maxListed = std::numeric_limits<std::size_t>::max())
        : m_output(output)
        , m_maxListed(maxListed)
    {
    }

    void add(const Change &change);
    /// describe: returns the differences of a path. It is empty unless this is a preview.
    void finish(const std::function<std::vector<std::string>(const std::string &)> &describe);
    [[nodiscard]] bool hasWrites() const { return m_hasWrites; }

private:
    void printSection(const std::string &heading, const std::string &lines);

    std::FILE *m_output;
    std::size_t m_maxListed;
    std::array<std::size_t, changeKinds.size()> m_counts{};
    std::array<std::size_t, changeKinds.size()> m_listed{};
    std::size_t m_unlisted = 0;
    std::vector<std::string> m_replaced; ///< The listed applications, schemas and policies
    std::string m_returningTokens;
    std::string m_revokedTokens;
    std::string m_otherTokens;
    bool m_hasWrites = false;
    bool m_hasPrinted = false;
};

void RestoreReport::add(const Change &change)
{
    std::size_t kind = 0;
    while (kind + 1 < changeKinds.size() && changeKinds.at(kind).name != change.kind)
        ++kind;
    ++m_counts.at(kind);
    m_hasWrites |= changeKinds.at(kind).isWrite;
    if (!change.path.starts_with("/tokens/")) {
        const bool isListed = m_listed.at(kind)++ < m_maxListed;
        if (isListed)
            std::fputs(lineOf(change).c_str(), m_output);
        else
            ++m_unlisted;
        if (isListed && change.kind == "replaced"
            && matchesPath(change.path, {"/app/*", "/app/*/schema", "/policies/*"}))
            m_replaced.push_back(change.path);
        m_hasPrinted = true;
    } else if (change.kind == "created" || change.kind == "replaced") {
        m_returningTokens += lineOf(change);
    } else {
        (change.kind == "revoked" ? m_revokedTokens : m_otherTokens) += lineOf(change);
    }
}

void RestoreReport::finish(const std::function<std::vector<std::string>(const std::string &)> &describe)
{
    const bool isPreview = describe != nullptr;
    if (std::ranges::max(m_counts) == 0) {
        std::fputs("Nothing differs.\n", m_output);
        return;
    }
    if (m_unlisted > 0)
        std::fprintf(m_output, "and %zu more%s\n", m_unlisted, isPreview ? ", which --dry-run lists" : "");
    for (const std::string &path : isPreview ? m_replaced : std::vector<std::string>()) {
        std::string lines;
        for (const std::string &line : describe(path))
            lines.append("  ").append(line).append("\n");
        printSection("Changes to " + printable(path) + ':', lines);
    }
    printSection("Tokens that are restored:", m_returningTokens);
    printSection("Tokens that are not restored, because they were deleted or rotated:", m_revokedTokens);
    printSection("Tokens that are not in the backup:", m_otherTokens);
    std::string summary;
    for (std::size_t kind = 0; kind < changeKinds.size(); ++kind) {
        if (m_counts.at(kind) > 0)
            summary.append("  " + std::to_string(m_counts.at(kind)) + ' ')
                .append(changeKinds.at(kind).name)
                .append(changeKinds.at(kind).meaning)
                .append("\n");
    }
    if (!m_hasWrites)
        printSection("There is nothing to restore:", summary);
    else
        printSection(isPreview ? "Preview, nothing is written yet:" : "Restored:", summary);
}

void RestoreReport::printSection(const std::string &heading, const std::string &lines)
{
    if (lines.empty())
        return;
    std::fprintf(m_output, "%s%s\n%s", m_hasPrinted ? "\n" : "", heading.c_str(), lines.c_str());
    m_hasPrinted = true;
}

/// Returns the path of the newest scheduled backup in a folder. Their names begin with the time.
Result<std::string, Error> findNewestBackup(const std::string &folder)
{
    constexpr const char *pattern
        = "nesoi-[0-9][0-9][0-9][0-9][0-9][0-9][0-9][0-9]T[0-9][0-9][0-9][0-9][0-9][0-9]Z-*.db";
    std::filesystem::path newest;
    std::error_code error;
    for (std::filesystem::directory_iterator entry(folder, error), end; !error && entry != end;
         entry.increment(error)) {
        if (fnmatch(pattern, entry->path().filename().c_str(), 0) == 0)
            newest = std::max(newest, entry->path());
    }
    if (error)
        return Error{folder + " cannot be read: " + error.message() + '.'};
    if (newest.empty())
        return Error{folder + " has no backup with a name such as nesoi-20261124T211333Z-ID.db. Name a file."};
    return newest.string();
}

/// Refuses a scheduled backup that a node has made while its clock was ahead, because it may not be the newest one.
/// Returns the exit code.
int checkTimeOfBackup(Nodes &nodes, const std::string &path)
{
    constexpr std::time_t toleratedClockStep = 60; // In seconds, as on the nodes
    const std::optional<std::time_t> now = requestClusterTime(nodes);
    if (!now)
        return NoNode;
    std::tm time{};
    const std::string name = std::filesystem::path(path).filename().string();
    if (strptime(name.c_str(), "nesoi-%Y%m%dT%H%M%SZ", &time) != nullptr && timegm(&time) <= *now + toleratedClockStep)
        return Success;
    return logError("The backup " + path
                        + " is dated ahead of the cluster's time, so it may not be the newest one. Name the file to "
                          "restore instead of the folder.",
                    WrongUsage);
}

/// Returns a Error if a data file has changes in its write-ahead log, which a restore would miss.
std::optional<Error> checkWriteAheadLog(const std::string &path)
{
    std::error_code error;
    const std::string file = std::filesystem::canonical(path == "-" ? "/proc/self/fd/0" : path, error).string();
    if (error || std::filesystem::file_size(file + "-wal", error) == 0 || error)
        return std::nullopt;
    return Error{file + " is not complete without " + file + "-wal: a node uses it, or was not stopped properly. "
                 + "Make a complete copy with `sqlite3 " + file + " '.backup copy.db'`, and restore copy.db."};
}

std::optional<Error> openBackup(const std::string &path, UploadFile &file)
{
    std::optional<Error> problem = checkWriteAheadLog(path);
    if (!problem)
        problem = file.open(path);
    if (problem || file.isDataFile() || file.isGzip())
        return problem;
    const std::string name = path == "-" ? "The input" : path;
    if (file.isExport())
        return Error{name + " is an export, not a backup. Use: nesoi import " + path};
    return Error{name + " is not a backup. Name a file from the --backup-dir of a node, or a copy of a data file."};
}

std::string restoreTarget(const RestoreOptions &options)
{
    std::string target = options.prunes ? "/restore?prune=true" : "/restore";
    if (options.ignoresLostSecrets)
        target = withParameter(target, "ignore_lost_secrets=true");
    for (const std::string &path : options.paths)
        target = withParameter(target, "path=" + percentEncoded(path));
    return target;
}

/// Returns the file descriptor on which the user can answer a question, or -1.
int openTerminal(const RestoreOptions &options)
{
    if (isatty(STDIN_FILENO) != 0)
        return STDIN_FILENO;
    const bool hasBackupAsInput = options.backup == "-" || options.backup == "/dev/stdin";
    return hasBackupAsInput && isatty(STDERR_FILENO) != 0 ? open("/dev/tty", O_RDONLY | O_CLOEXEC) : -1;
}

int sendAndReport(Nodes &nodes, const UploadFile &file, Upload upload, RestoreReport &report, bool showsSecrets)
{
    BackupDocuments documents;
    std::function<std::vector<std::string>(const std::string &)> describe;
    if (upload.isDryRun) {
        upload.previewed = [&](const std::string &path, const ConfigValue &document) { documents[path] = document; };
        describe = [&](const std::string &path) { return describeReplacement(nodes, path, documents, showsSecrets); };
    }
    upload.changed = [&](const Change &change) { report.add(change); };
    upload.finished = [&] { report.finish(describe); };
    return sendUpload(nodes, file, upload);
}

/// Rolls out the configuration that an application has in the backup. upload: a dry run.
int rollOutBackup(Nodes &nodes, const UploadFile &file, Upload upload, const RestoreOptions &options)
{
    const std::string &path = options.paths.front();
    const HttpResponse current = sendAndWait(nodes, comparisonRequest(path));
    if (current.status == 404)
        return refuseNewApplication(path, "To bring it back, leave out --rollout.");
    if (current.status != 200)
        return reportRefusal(current, upload.printsJson);
    const ConfigValue before = parseResponse(current.body);
    ConfigValue after = before;
    std::string kind;
    bool hasDocument = false;
    upload.previewed = [&](const std::string &changed, const ConfigValue &document) {
        hasDocument = hasDocument || changed == path;
        if (changed == path)
            after = document;
    };
    upload.changed = [&](const Change &change) {
        if (change.path == path)
            kind = change.kind;
        else if (change.kind != "kept" && change.kind != "destroyed")
            log("Warning: " + change.path + " also differs in the backup. A rollout does not restore it.");
    };
    upload.finished = [] {};
    if (const int exitCode = sendUpload(nodes, file, upload); exitCode != Success)
        return exitCode;
    const std::optional<EffectiveFile> earlier = effectiveFile(after);
    if (!earlier || (!kind.empty() && !hasDocument)) {
        // Compat(0.2.0): These nodes send no documents.
        return logError(kind == "kept"
                            ? "The backup does not have " + path + ". Use another backup."
                            : "The node is too old to roll out a backup. Upgrade nesoid, or leave out --rollout.");
    }
    if (!canBeRolledOut(before, after))
        return Failure;
    Candidate candidate{nameInPath(path), earlier->file.bytes(), earlier->file.format, current.etag,
                        changedPins(before, after)};
    candidate.patches = patchesOf(after);
    return rollOutChange(nodes, before, candidate, "The backup", options).exitCode;
}

} // namespace

int restoreBackup(Nodes nodes, const RestoreOptions &options)
{
    constexpr std::size_t maxListedOnTerminal = 20;
    std::string path = options.backup;
    if (std::error_code error; path != "-" && std::filesystem::is_directory(path, error)) {
        const Result<std::string, Error> newest = findNewestBackup(path);
        if (!newest)
            return logError(newest.error().text, WrongUsage);
        path = *newest;
        if (const int exitCode = checkTimeOfBackup(nodes, path); exitCode != Success)
            return exitCode;
        log("The newest backup is " + path + '.');
    }
    UploadFile file;
    if (const std::optional<Error> problem = openBackup(path, file))
        return logError(problem->text, WrongUsage);
    Upload upload{.target = restoreTarget(options), .isDryRun = true, .printsJson = options.printsJson, .changed = {}};
    upload.previewsRollout = options.rollsOut;
    const int terminal = options.isDryRun || options.isConfirmed ? -1 : openTerminal(options);
    if (terminal >= 0) {
        RestoreReport preview(stderr, maxListedOnTerminal);
        if (const int exitCode = sendAndReport(nodes, file, upload, preview, options.showsSecrets); exitCode != Success)
            return exitCode;
        if (!preview.hasWrites()) {
            if (options.printsJson)
                std::puts("{}");
            return Success;
        }
        if (!confirm(terminal, "Restore this?"))
            return logError("Nothing was restored.");
    }
    if (options.rollsOut && !options.isDryRun)
        return rollOutBackup(nodes, file, upload, options);
    upload.isDryRun = options.isDryRun;
    const bool repeatsPreview = terminal >= 0 && isatty(STDOUT_FILENO) != 0;
    RestoreReport report = repeatsPreview ? RestoreReport(stdout, maxListedOnTerminal) : RestoreReport(stdout);
    const int exitCode = options.printsJson ? sendAndPrintChanges(nodes, file, upload)
                                            : sendAndReport(nodes, file, upload, report, options.showsSecrets);
    if (exitCode != Success || !options.rollsOut)
        return exitCode;
    RestoreOptions check = options;
    check.hasShownChange = true;
    check.printsJson = upload.printsJson = false;
    return rollOutBackup(nodes, file, upload, check);
}

} // namespace nesoi::client
