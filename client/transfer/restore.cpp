// SPDX-FileCopyrightText: 2026 The Nesoi authors
// SPDX-License-Identifier: Apache-2.0

#include "transfer/restore.h"
#include "base/apipath.h"
#include "base/exitcode.h"
#include "base/output.h"
#include "base/uploadfile.h"
#include "transfer/upload.h"

#include <curl/curl.h>
#include <fcntl.h>
#include <fnmatch.h>
#include <termios.h>
#include <unistd.h>

#include <algorithm>
#include <array>
#include <cstddef>
#include <cstdio>
#include <filesystem>
#include <limits>
#include <optional>
#include <string_view>
#include <system_error>

namespace nesoi
{

namespace
{

struct ChangeKind {
    std::string_view name;
    std::string_view meaning; ///< For the summary
    bool isWrite = false;
};

constexpr std::array<ChangeKind, 7> changeKinds{{
    {"created", "", true},
    {"replaced", "", true},
    {"deleted", ": not in the backup", true},
    {"kept", ": not in the backup, or hosts that are alive", false},
    {"revoked", ": tokens that stay deleted", false},
    {"expired", ": hosts whose ttl has passed", false},
    {"other", "", true}, // Those of a newer node
}};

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
    void finish(bool isPreview);
    [[nodiscard]] bool hasWrites() const { return m_hasWrites; }

private:
    void printSection(const std::string &heading, const std::string &lines);

    std::FILE *m_output;
    std::size_t m_maxListed;
    std::array<std::size_t, changeKinds.size()> m_counts{};
    std::array<std::size_t, changeKinds.size()> m_listed{};
    std::size_t m_unlisted = 0;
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
        if (m_listed.at(kind)++ < m_maxListed)
            std::fputs(lineOf(change).c_str(), m_output);
        else
            ++m_unlisted;
        m_hasPrinted = true;
    } else if (change.kind == "created" || change.kind == "replaced") {
        m_returningTokens += lineOf(change);
    } else {
        (change.kind == "revoked" ? m_revokedTokens : m_otherTokens) += lineOf(change);
    }
}

void RestoreReport::finish(bool isPreview)
{
    if (std::ranges::max(m_counts) == 0) {
        std::fputs("Nothing differs.\n", m_output);
        return;
    }
    if (m_unlisted > 0)
        std::fprintf(m_output, "and %zu more%s\n", m_unlisted, isPreview ? ", which --dry-run lists" : "");
    printSection("Tokens that are restored:", m_returningTokens);
    printSection("Tokens that are not restored, because they were deleted:", m_revokedTokens);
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

std::optional<Error> openBackup(std::string path, UploadFile &file)
{
    if (std::error_code error; path != "-" && std::filesystem::is_directory(path, error)) {
        const Result<std::string, Error> newest = findNewestBackup(path);
        if (!newest)
            return newest.error();
        path = *newest;
        log("The newest backup is " + path + '.');
    }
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
    for (const std::string &path : options.paths) {
        char *encoded = curl_easy_escape(nullptr, path.c_str(), 0);
        target = withParameter(target, std::string("path=") + encoded);
        curl_free(encoded);
    }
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

bool confirmRestore(int terminal)
{
    tcflush(terminal, TCIFLUSH); // What was typed before the preview is no answer to it.
    std::fputs("\nRestore this? [y/N] ", stderr);
    std::string answer;
    for (char c = 0; answer.size() < 100 && read(terminal, &c, 1) == 1 && c != '\n';) {
        if (c != ' ')
            answer += c;
    }
    return answer == "y" || answer == "Y" || answer == "yes" || answer == "Yes" || answer == "YES";
}

int sendAndReport(Nodes &nodes, const UploadFile &file, Upload upload, RestoreReport &report)
{
    upload.changed = [&](const Change &change) { report.add(change); };
    upload.finished = [&] { report.finish(upload.isDryRun); };
    return sendUpload(nodes, file, upload);
}

} // namespace

int restoreBackup(Nodes nodes, const RestoreOptions &options, bool printsJson)
{
    constexpr std::size_t maxListedOnTerminal = 20;
    UploadFile file;
    if (const std::optional<Error> problem = openBackup(options.backup, file)) {
        log(problem->text);
        return WrongUsage;
    }
    Upload upload{.target = restoreTarget(options), .isDryRun = true, .printsJson = printsJson, .changed = {}};
    const int terminal = options.isDryRun || options.isConfirmed ? -1 : openTerminal(options);
    if (terminal >= 0) {
        RestoreReport preview(stderr, maxListedOnTerminal);
        if (const int exitCode = sendAndReport(nodes, file, upload, preview); exitCode != Success)
            return exitCode;
        if (!preview.hasWrites()) {
            if (printsJson)
                std::puts("{}");
            return Success;
        }
        if (!confirmRestore(terminal)) {
            log("Nothing was restored.");
            return Failure;
        }
    }
    upload.isDryRun = options.isDryRun;
    if (printsJson)
        return sendAndPrintChanges(nodes, file, upload);
    const bool repeatsPreview = terminal >= 0 && isatty(STDOUT_FILENO) != 0;
    RestoreReport report = repeatsPreview ? RestoreReport(stdout, maxListedOnTerminal) : RestoreReport(stdout);
    return sendAndReport(nodes, file, upload, report);
}

} // namespace nesoi
