// SPDX-FileCopyrightText: 2026 The Nesoi authors
// SPDX-License-Identifier: Apache-2.0

#include "run/files/watchedfolder.h"
#include "base/output.h"
#include "base/temporaryfile.h"
#include "common/text/names.h"

#include <malloc.h>

#include <cstdlib>
#include <ctime>
#include <ranges>
#include <utility>

namespace nesoi::client
{

namespace
{

/// found: nothing if no file is left.
void warnOfEdits(const std::string &folder, const std::optional<FolderContent> &found)
{
    const std::vector<std::string> paths
        = found ? std::ranges::to<std::vector>(std::views::keys(found->edits)) : std::vector<std::string>{"each file"};
    log("Warning: In " + folder + ", " + listOf(paths) + (paths.size() == 1 ? " was" : " were")
        + " edited or deleted outside nesoi. The application's files are restored before the next start or reload that "
          "nesoi causes, and when nesoi is restarted. To keep an edit, store that file in Nesoi.");
}

} // namespace

WatchedFolder::WatchedFolder(EventLoop &loop, const RunOptions::Application &application, const RunOptions &options)
    : m_application(application)
    , m_options(options)
    , m_timer(loop, [this] {
        compare();
        malloc_trim(0); // A large edit must not stay in memory.
        m_timer.start(comparisonInterval);
    })
{
    removeAbandonedFiles(application.file);
}

void WatchedFolder::start()
{
    adopt();
    m_timer.start(comparisonInterval);
}

void WatchedFolder::adopt()
{
    compare();
    m_expected = m_found;
}

bool WatchedFolder::compare()
{
    const std::string now = stamp();
    if (now.empty() || now != m_stamp || m_isMixed) {
        FolderWriter writer(m_application, m_options, m_memory);
        if (writer.isMixed() && writer.repair())
            log("The files in " + m_application.file + " are of one version again after an interrupted write.");
        if (writer.written().files != m_memory.written.files && !writer.written().files.empty()) // By another instance
            m_expected = writer.written().print();
        const std::optional<FolderContent> found = writer.read();
        const Content before = std::exchange(m_found, found ? Content(found->print()) : std::nullopt);
        const bool hadEdit = std::exchange(m_hasEdit, found ? !found->edits.empty() : m_expected.has_value());
        if (m_hasEdit && (!hadEdit || m_found != before) && !writer.isMixed())
            warnOfEdits(m_application.file, found);
        noteState(writer);
        m_stamp = now;
    }
    return m_expected && m_found != m_expected;
}

/// Returns an empty string after a recent change. File times are coarse, so a second change may get the same time.
std::string WatchedFolder::stamp() const
{
    std::string text;
    const auto add = [&](const std::string &path) {
        FolderEntry::Status status{};
        lstat((m_application.file + '/' + path).c_str(), &status);
        text += std::to_string(status.st_ino) + ' ' + std::to_string(status.st_ctime) + ' ';
        return std::abs(std::time(nullptr) - status.st_ctime) > 2;
    };
    const auto addFile = [&add](const auto &file) { return add(file.first); };
    const bool isSettled = add(folderStoreName) && std::ranges::all_of(m_memory.written.files, addFile)
        && std::ranges::all_of(m_strayFiles, addFile);
    return isSettled ? text : std::string();
}

WatchedPath::Content WatchedFolder::read() const
{
    FolderWriter writer(m_application, m_options, m_memory);
    writer.repair();
    const std::optional<FolderContent> content = writer.read();
    return content ? Content(content->print()) : std::nullopt;
}

bool WatchedFolder::has(const std::string &bytes) const
{
    const std::optional<FolderContent> content = FolderContent::parse(bytes);
    return content && FolderWriter(m_application, m_options, m_memory).has(*content);
}

std::optional<Error> WatchedFolder::create()
{
    FolderWriter writer(m_application, m_options);
    m_error = writer.create() ? 0 : writer.error();
    return writer.problem();
}

std::optional<Error> WatchedFolder::write(const Content &content, Overwrite overwrite)
{
    std::optional<Error> problem = change(content, overwrite);
    if (!problem) {
        m_expected = content == "" ? std::nullopt : content;
        m_hasEdit = false;
    }
    return problem;
}

std::optional<Error> WatchedFolder::change(const Content &content, Overwrite overwrite)
{
    if (m_memory.departed.size() > 2 * maxFolderFiles) // The names of files may change with each version.
        m_memory.departed.clear();
    FolderWriter writer(m_application, m_options, m_memory);
    writer.repair();
    const bool isWritten = writer.write(content.value_or(""), overwrite);
    m_error = isWritten ? 0 : writer.error();
    noteState(writer);
    return isWritten ? std::nullopt : writer.problem();
}

void WatchedFolder::noteState(FolderWriter &writer)
{
    if (writer.isMixed() && !m_isMixed)
        log("Warning: " + m_application.file + " has files of two versions, so the program is neither started nor "
            + "reloaded until they are repaired. " + writer.problem().value_or(Error()).text);
    m_isMixed = writer.isMixed();
    m_memory = writer.memory();
    const FolderWriter::StrayFiles known = std::exchange(m_strayFiles, writer.findStrayFiles());
    for (const auto &[path, note] : m_strayFiles) {
        if (!known.contains(path))
            log("Warning: The program may still read the edited file " + path + " in " + m_application.file
                + ", although it has left /app/" + m_application.name + ". Delete it. To keep it, delete "
                + note.string() + " instead.");
    }
    m_stamp.clear();
}

} // namespace nesoi::client
