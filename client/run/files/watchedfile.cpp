// SPDX-FileCopyrightText: 2026 The Nesoi authors
// SPDX-License-Identifier: Apache-2.0

#include "run/files/watchedfile.h"
#include "base/output.h"
#include "run/files/writetarget.h"

#include <fcntl.h>
#include <malloc.h>
#include <sys/xattr.h>
#include <unistd.h>

#include <array>
#include <cstdlib>
#include <ctime>
#include <iomanip>
#include <sstream>
#include <tuple>
#include <utility>

namespace nesoi::client
{

namespace
{

using InodeStatus = struct statx;

constexpr std::size_t maxGrowthByEdit = std::size_t{16} << 20;
/// Stands in for the record if there is no cache. Other users can read it, so it has a time instead of a checksum.
constexpr const char *writtenAttribute = "user.nesoi.written";

/// Returns zeros if the file is missing.
InodeStatus inodeStatusOf(const std::string &path, int flags = 0, int folder = AT_FDCWD)
{
    InodeStatus status{};
    statx(folder, path.c_str(), flags, STATX_BASIC_STATS | STATX_BTIME, &status);
    return status;
}

std::string printFileTime(const statx_timestamp &time)
{
    return std::to_string(time.tv_sec) + ':' + std::to_string(time.tv_nsec);
}

/// Includes the time of creation, because a new file often gets the number of the one that was just deleted.
std::string inodeOf(const InodeStatus &status)
{
    return std::to_string(status.stx_ino) + '@' + printFileTime(status.stx_btime);
}

std::string checksumOf(const WatchedFile::Content &content)
{
    return content ? stableHashOf(*content) : "missing";
}

void setWrittenMark(const std::string &path, const std::string &mark)
{
    if (const Result<WriteTarget, Error> target = WriteTarget::checked(path))
        lsetxattr(target->path.c_str(), writtenAttribute, mark.data(), mark.size(), 0);
}

void markAsWritten(const std::string &path)
{
    setWrittenMark(path, printFileTime(inodeStatusOf(path).stx_mtime));
}

} // namespace

WatchedFile::WatchedFile(EventLoop &loop, const std::string &path, Overwrite overwrite, bool expectsEdits)
    : m_path(path)
    , m_expectsEdits(expectsEdits)
    , m_writer(loop, path, overwrite)
    , m_recordEntry(cacheEntryOf(WriteTarget::of(path).path, "written"))
    , m_timer(loop, [this] {
        compare();
        malloc_trim(0); // A large edit must not stay in memory.
        m_timer.start(comparisonInterval);
    })
{
}

void WatchedFile::start()
{
    m_record = readRecord(m_recordEntry);
    std::array<char, 64> time{};
    if (m_record.written.empty() && m_record.placed.empty()
        && getxattr(m_path.c_str(), writtenAttribute, time.data(), time.size() - 1) > 0)
        m_record.written = time.data() == printFileTime(inodeStatusOf(m_path).stx_mtime) ? readChecksum() : "other";
    adopt();
    m_timer.start(comparisonInterval);
}

void WatchedFile::adopt()
{
    notePermissions();
    expect(read());
    compare();
}

void WatchedFile::expect(Content content)
{
    m_expectedSum = checksumOf(content);
    m_expected = std::move(content);
}

void WatchedFile::assumeWritten(const std::string &bytes)
{
    expect(bytes);
    m_record.written = m_expectedSum;
    saveRecord();
    if (compare()) // Even if nesoi has put the edit there, the next start must see it as one.
        setWrittenMark(m_path, "edit");
}

bool WatchedFile::compare()
{
    if (m_path.empty() || isStream())
        return false;
    const Status status = inodeStatusOf(m_path);
    const std::string stamp = inodeOf(status) + ' ' + printFileTime(status.stx_ctime);
    if (stamp != m_stamp) {
        // File times are coarse, so a second change may get the time of a recent one.
        m_stamp = std::abs(std::time(nullptr) - status.stx_ctime.tv_sec) > 2 ? stamp : "";
        m_found = readChecksum();
        if (m_found != m_record.written && m_found == readRecord(m_recordEntry).written) { // By another instance
            m_record.written = m_found;
            expect(read());
        }
        if (!isDisplaced() && (!m_expected || m_found == m_expectedSum || inodeOf(status) == inodeOf(m_target)))
            notePermissions();
        if (m_found == m_record.written)
            saveRecord();
    }
    const bool differs = m_expected && m_found != m_expectedSum;
    if (m_found == m_record.placed)
        return differs;
    if (m_record.written.empty() ? !differs : m_found == m_record.written) {
        m_logged.clear();
    } else if (m_found != m_logged) {
        m_logged = m_found;
        m_kept.clear();
        m_isLoggedEditExpected = m_expectsEdits && readEdit();
        logEdit(status, differs);
    }
    return differs;
}

void WatchedFile::logEdit(const Status &status, bool differs)
{
    if (m_isLoggedEditExpected) {
        log(m_path + " has an edit, which stays until the stored version changes.");
    } else {
        const bool isEdit = !isDisplaced() && status.stx_mode != 0;
        const char *event = isEdit ? " was edited" : isDisplaced() ? " was replaced" : " was deleted";
        std::string text = "Warning: " + m_path + event + " outside nesoi.";
        if (differs)
            text += " It is restored before the next start or reload that nesoi causes, and when nesoi is restarted.";
        if (differs && isEdit && !m_expectsEdits)
            text += " To keep the edit, store it in Nesoi.";
        if (isEdit && !m_expectsEdits)
            text += " If the program rewrites its own file, use --keep-edits.";
        log(text);
    }
    if (differs && m_writer.writesInPlace() && inodeOf(status) != inodeOf(m_target))
        log("Restart the containers that mount " + m_path + ", because they no longer see its changes.");
}

bool WatchedFile::isDisplaced() const
{
    const Status now = inodeStatusOf(m_path, AT_SYMLINK_NOFOLLOW);
    const bool isLinkToOther = now.stx_nlink > 1 && inodeOf(now) != inodeOf(m_entry);
    return S_ISREG(m_entry.stx_mode) && now.stx_mode != 0 && (!S_ISREG(now.stx_mode) || isLinkToOther);
}

WatchedFile::Content WatchedFile::read() const
{
    const Result<WriteTarget, Error> target = WriteTarget::checked(m_path);
    if (!target || isDisplaced() || isStream())
        return std::nullopt;
    const int file = open(target->path.c_str(), O_RDONLY | O_NOFOLLOW | O_NONBLOCK | O_CLOEXEC);
    if (file < 0)
        return std::nullopt;
    const Status status = inodeStatusOf("", AT_EMPTY_PATH, file);
    Content content;
    if (S_ISREG(status.stx_mode)
        && status.stx_size <= (m_expected ? m_expected->size() + maxGrowthByEdit : maxOfflineBytes)) {
        content.emplace(status.stx_size, '\0');
        if (::read(file, content->data(), content->size()) != std::ssize(*content))
            content.reset();
    }
    close(file);
    return content;
}

WatchedFile::Content WatchedFile::readEdit() const
{
    Content content = read();
    return content && !content->empty() ? std::move(content) : std::nullopt;
}

/// Identifies content that cannot be read by its time.
WatchedFile::Checksum WatchedFile::readChecksum() const
{
    const Content content = read();
    const Status status = inodeStatusOf(m_path, isDisplaced() ? AT_SYMLINK_NOFOLLOW : 0);
    return content || status.stx_mode == 0 ? checksumOf(content) : printFileTime(status.stx_mtime);
}

void WatchedFile::notePermissions()
{
    m_entry = inodeStatusOf(m_path, AT_SYMLINK_NOFOLLOW);
    if (std::optional<FilePermissions> permissions = FilePermissions::of(WriteTarget::of(m_path).path)) {
        m_target = inodeStatusOf(m_path);
        m_record.permissions = std::move(permissions);
    }
}

std::optional<Error> WatchedFile::write(const Content &content, Overwrite overwrite)
{
    if (isStream())
        return m_writer.write(content.value_or(""));
    if (std::optional<Error> problem = change(content, overwrite))
        return problem;
    expect(content);
    m_expectedSum = m_found;
    m_record.written = content ? m_found : "";
    m_record.placed.clear();
    m_logged.clear();
    markAsWritten(m_path);
    saveRecord();
    return std::nullopt;
}

std::optional<Error> WatchedFile::place(const std::string &bytes)
{
    if (std::optional<Error> problem = change(bytes, Overwrite::IfIrreplaceable))
        return problem;
    m_record.placed = m_found;
    markAsWritten(m_path);
    saveRecord();
    return std::nullopt;
}

std::optional<Error> WatchedFile::putBack(const Content &before)
{
    if (std::optional<Error> problem = change(before, Overwrite::AlsoIfDiskIsFull))
        return problem;
    m_record.placed.clear();
    if (m_found == m_record.written)
        markAsWritten(m_path);
    else if (m_record.written.empty())
        removexattr(m_path.c_str(), writtenAttribute);
    saveRecord();
    return std::nullopt;
}

std::optional<Error> WatchedFile::change(const Content &content, Overwrite overwrite)
{
    const Checksum checksum = checksumOf(content);
    m_found = readChecksum();
    if (m_found != checksum || m_found == m_expectedSum) // Otherwise another instance may just have written it.
        compare();
    if (isDisplaced()) {
        if (unlink(m_path.c_str()) != 0 && errno != EISDIR)
            return writeProblem(m_path, errno);
    } else if (m_found != checksum && m_found != m_record.written && m_found != m_record.placed && m_found != m_kept) {
        keepEdit();
    }
    if (m_found != checksum) // After a kill, the next start must not take this write for an edit.
        std::ignore = writeRecord(checksum);
    if (content) {
        const bool isSameInode = m_target.stx_mode != 0 && inodeOf(inodeStatusOf(m_path)) == inodeOf(m_target);
        if (std::optional<Error> problem
            = m_writer.write(*content, overwrite, isSameInode ? std::nullopt : m_record.permissions))
            return problem;
    } else if (const Result<WriteTarget, Error> target = WriteTarget::checked(m_path); target && !isStream()) {
        unlink(target->path.c_str());
    }
    notePermissions();
    m_stamp.clear();
    m_found = read() ? checksum : readChecksum();
    return std::nullopt;
}

/// Only logs a failure, because a rollback must not depend on the copy.
void WatchedFile::keepEdit()
{
    const Content edit = read();
    if (inodeStatusOf(m_path).stx_size == 0)
        return;
    if (m_logged != m_found) { // Without a record, it may be no edit. That is not worth a temporary file.
        if (const CacheEntry entry = cacheEntryOf(m_path, "edited"); edit && entry.write(*edit)) {
            m_kept = m_found;
            log("The previous content of " + m_path + " is kept in " + entry.path() + '.');
        }
    } else if (keepEditedFile(m_path, edit)) {
        m_kept = m_found;
    }
}

std::optional<FilePermissions> WatchedFile::recordedPermissions(const std::string &path)
{
    return readRecord(cacheEntryOf(WriteTarget::of(path).path, "written")).permissions;
}

bool WatchedFile::wasLastWritten(const std::string &path, const std::string &bytes)
{
    return readRecord(cacheEntryOf(WriteTarget::of(path).path, "written")).written == checksumOf(bytes);
}

bool WatchedFile::wasWrittenWithOther(const std::string &bytes) const
{
    // Without a cache, only an unedited file tells what was written.
    const Checksum written = m_found == m_record.written ? m_found : readRecord(m_recordEntry).written;
    return !written.empty() && written != checksumOf(bytes);
}

WatchedFile::Record WatchedFile::readRecord(const CacheEntry &entry)
{
    std::istringstream text(entry.read().value_or(""));
    Record record;
    FilePermissions &last = record.permissions.emplace();
    if (!(text >> std::quoted(record.written) >> std::quoted(record.placed) >> last.owner >> last.group >> last.mode))
        return {};
    for (std::string name, value; text >> std::quoted(name) >> std::quoted(value);)
        last.attributes[name] = value;
    return record;
}

void WatchedFile::saveRecord() const
{
    if (!writeRecord(m_record.placed)) // With an outdated record, the file would seem to be edited.
        m_recordEntry.remove();
}

/// Returns false if this fails, or if there is nothing to record.
bool WatchedFile::writeRecord(const Checksum &placed) const
{
    if (!m_record.permissions || (m_record.written.empty() && placed.empty()))
        return false;
    const FilePermissions &last = *m_record.permissions;
    std::ostringstream text;
    text << std::quoted(m_record.written) << ' ' << std::quoted(placed) << ' ' << last.owner << ' ' << last.group << ' '
         << last.mode;
    for (const auto &[name, value] : last.attributes) {
        if (!name.starts_with("user.nesoi."))
            text << '\n' << std::quoted(name) << ' ' << std::quoted(value);
    }
    return m_recordEntry.write(text.str());
}

} // namespace nesoi::client
