// SPDX-FileCopyrightText: 2026 The Nesoi authors
// SPDX-License-Identifier: Apache-2.0

#include "run/files/folderwriter.h"
#include "base/output.h"
#include "run/files/writetarget.h"

#include <fcntl.h>
#include <sys/file.h>
#include <unistd.h>

#include <algorithm>
#include <cstring>
#include <ranges>
#include <tuple>
#include <utility>

namespace nesoi::client
{

namespace
{

constexpr std::size_t maxForeignBytes = std::size_t{16} << 20; ///< For the copy of an original, and for edits

std::filesystem::path resolvedTargetOf(const std::string &path)
{
    std::error_code error;
    return std::filesystem::weakly_canonical(WriteTarget::of(withoutEndSlash(path)).path, error);
}

/// Returns whether the path is a regular file with these bytes.
bool hasBytes(const FolderEntry &entry, const std::string &bytes)
{
    return entry.read(bytes.size()) == bytes;
}

/// A note is a link whose target is this text and the path.
std::string startOfNote(const std::string &application, bool hadOriginal)
{
    return application + (hadOriginal ? " replaced " : " created ");
}

std::string startOfStrayNote(const std::string &application)
{
    return application + " left ";
}

std::string ownerOfNote(const std::string &note)
{
    return note.substr(0, note.find(' '));
}

/// Returns the path in a note that has this start.
std::optional<std::string> pathInNote(const std::string &note, const std::string &start)
{
    if (!note.starts_with(start) || checkFolderPath(note.substr(start.size())))
        return std::nullopt;
    return note.substr(start.size());
}

/// Returns an empty text if there is no such note.
std::string textOfNote(const std::filesystem::path &note)
{
    std::error_code error;
    return std::filesystem::read_symlink(note, error);
}

/// Returns the space that the files and subfolders of `earlier` need beyond what `next` has at their paths.
std::size_t spaceToReturn(const FolderContent &earlier, const FolderContent &next, blksize_t blockSize)
{
    const auto block = static_cast<std::size_t>(std::clamp<blksize_t>(blockSize, 512, 4096));
    const auto blocksOf = [block](const ConfigFile &file) { return (file.bytes().size() + block - 1) / block; };
    std::size_t blocks = 0;
    std::set<std::string> subfolders;
    for (const auto &[path, file] : earlier.files) {
        const auto successor = next.files.find(path);
        const std::size_t needed = blocksOf(file);
        blocks += needed - std::min(needed, successor == next.files.end() ? 0 : blocksOf(successor->second));
        for (const std::string &subfolder : subfoldersOf(path)) {
            if (!next.hasSubfolder(subfolder))
                subfolders.insert(subfolder);
        }
    }
    return (blocks + subfolders.size()) * block;
}

bool replaceNote(const FolderEntry &note, const std::string &text)
{
    const FolderEntry next = note.temporary();
    return next.remove() && next.makeLink(text) && next.moveTo(note);
}

} // namespace

FolderWriter::FolderWriter(const RunOptions::Application &application, const RunOptions &options, Memory memory)
    : m_options(options)
    , m_memory(std::move(memory))
    , m_name(application.name)
    , m_root(withoutEndSlash(resolvedTargetOf(application.file)))
    , m_store(m_root.at(folderStoreName))
    , m_checksumEntry("written", {absolutePathOf(withoutEndSlash(application.file)), m_name}) // A link may be switched.
{
    for (const RunOptions::Application &other : options.applications)
        m_reserved[resolvedTargetOf(other.file)] = "--app " + other.name;
    for (const auto &[source, output] : options.renderings)
        m_reserved[resolvedTargetOf(source.path)] = m_reserved[resolvedTargetOf(output.file)] = "--template";
    m_reserved[resolvedTargetOf(options.roleFile)] = "--role-file";
    if (const Result<WriteTarget, Error> target = WriteTarget::checked(withoutEndSlash(application.file), true);
        !target)
        m_isUsable = fail(target.error().text);
    else if (m_store.exists())
        load();
    preferMemory();
}

void FolderWriter::load()
{
    const FolderEntry::Status store = m_store.status();
    m_lock = m_store.open(O_RDONLY | O_DIRECTORY);
    if (!m_lock || (store.st_uid != geteuid() && store.st_uid != m_root.status().st_uid)) {
        m_isUsable = fail(m_store.path().string() + " must be a folder of this user. Use chown -R, or remove it.");
        return;
    }
    flock(*m_lock, LOCK_EX);
    m_bytes = m_store.at(m_name + ".files").read(maxOfflineBytes).value_or("");
    m_versions = {FolderContent::parse(m_bytes).value_or(FolderContent())};
    const std::optional<std::string> next = m_store.at(m_name + ".next").read(maxOfflineBytes);
    m_isMixed = next.has_value();
    m_versions.push_back(FolderContent::parse(next.value_or("")).value_or(FolderContent()));
    std::error_code error;
    for (std::filesystem::directory_iterator entry(m_store.path(), error), end; !error && entry != end;
         entry.increment(error)) {
        const std::filesystem::path extension = entry->path().extension();
        const std::string note = extension == ".note" || extension == ".left" ? textOfNote(entry->path()) : "";
        for (const bool hadOriginal : {false, true}) {
            if (const std::optional<std::string> path = pathInNote(note, startOfNote(m_name, hadOriginal)))
                m_notes[*path] = hadOriginal;
        }
        const std::string owner = ownerOfNote(note);
        if (const std::optional<std::string> path = pathInNote(note, startOfStrayNote(owner)))
            m_strayFiles[owner].insert(*path);
    }
}

/// Keeps the version that the instance knows, unless another instance has written the one in the private subfolder.
void FolderWriter::preferMemory()
{
    m_isStoreReplaced = !m_memory.written.files.empty() && m_memory.written.files != written().files
        && m_checksumEntry.read() != stableHashOf(m_bytes);
    if (m_isStoreReplaced)
        m_versions.insert(m_versions.begin(), m_memory.written);
}

/// Notes again which files the application has created, so that they do not pass for originals.
void FolderWriter::restoreNotes()
{
    for (const auto &[path, hadOriginal] : m_memory.notes) {
        const FolderEntry entry = m_root.at(path);
        const FolderEntry note = storeEntry(path, ".note");
        if (note.exists() || !entry.exists() || isEdited(path))
            continue;
        if (hadOriginal && m_bytes.empty())
            log("Warning: The original of " + entry.path().string() + " was lost with " + folderStoreName
                + ", so its present content takes that place.");
        else if (!hadOriginal && note.makeLink(startOfNote(m_name, false) + path))
            m_notes[path] = false;
    }
}

FolderWriter::StrayFiles FolderWriter::findStrayFiles()
{
    StrayFiles found;
    for (const std::string &path : m_strayFiles[m_name]) {
        if (storeEntry(path, ".note").exists()) // A write was interrupted, and has the path again.
            continue;
        const FolderEntry entry = m_root.at(path);
        const FolderEntry note = storeEntry(path, ".left");
        if (entry.exists() && !entry.isFolder())
            found[path] = note.path();
        else
            std::ignore = note.remove();
    }
    return found;
}

FolderWriter::Memory FolderWriter::memory() const
{
    return {written(), m_isStoreReplaced ? m_memory.notes : m_notes, m_memory.departed};
}

std::optional<FolderContent> FolderWriter::read() const
{
    FolderContent content{written().files, written().secrets};
    if (m_isStoreReplaced)
        content.edits[folderStoreName] = std::nullopt;
    std::size_t spareBytes = maxForeignBytes;
    bool hasAny = false;
    for (const auto &[path, file] : content.files) {
        const std::string bytes = file.bytes();
        const std::optional<std::string> found = m_root.at(path).read(bytes.size() + spareBytes);
        hasAny |= found.has_value();
        if (found != bytes)
            content.edits[path] = found ? std::optional(fileOfBytes(*found, file.format)) : std::nullopt;
        if (found && found->size() > bytes.size())
            spareBytes -= found->size() - bytes.size();
    }
    return hasAny ? std::optional(std::move(content)) : std::nullopt;
}

bool FolderWriter::has(const FolderContent &content) const
{
    const auto stays = [&content](const auto &file) { return content.files.contains(file.first); };
    const auto isThere = [this](const auto &file) { return hasBytes(m_root.at(file.first), file.second.bytes()); };
    return !m_isMixed && !m_isStoreReplaced && std::ranges::all_of(written().files, stays)
        && std::ranges::all_of(content.files, isThere);
}

bool FolderWriter::check(const FolderContent &next)
{
    const auto isFreeSubfolder = [this](const std::string &path) { return checkPath(path, true); };
    return m_isUsable && std::ranges::all_of(next.files, [&](const auto &file) {
               return std::ranges::all_of(subfoldersOf(file.first), isFreeSubfolder) && checkPath(file.first, false)
                   && checkOwner(file.first, file.second);
           });
}

bool FolderWriter::checkPath(const std::string &path, bool isSubfolder)
{
    const FolderEntry entry = m_root.at(path);
    const std::string start = entry.path().string() + " cannot be written for /app/" + m_name + ": ";
    if (const auto option = m_reserved.find(entry.path()); option != m_reserved.end())
        return fail(start + "it belongs to " + option->second + ". Give each option its own files.");
    if (isSubfolder && entry.exists() && !entry.isFolder() && !written().files.contains(path))
        return fail(start + "it must be a folder, and links are not followed. Move it away.");
    if (isSubfolder || !entry.isFolder())
        return true;
    std::error_code error;
    for (std::filesystem::recursive_directory_iterator inner(entry.path(), error), end; !error && inner != end;
         inner.increment(error)) {
        if (!std::filesystem::is_directory(inner->symlink_status(error))
            && !written().files.contains(inner->path().lexically_relative(m_root.path()).string()))
            return fail(start + "it is a folder with other files. Move them away.");
    }
    return true;
}

/// The file of another application may only be taken over if nothing is lost, as after that was renamed.
bool FolderWriter::checkOwner(const std::string &path, const ConfigFile &file)
{
    const std::string note = m_notes.contains(path) ? "" : textOfNote(storeEntry(path, ".note").path());
    if (note.empty())
        return true;
    const std::string owner = ownerOfNote(note);
    const FolderEntry entry = m_root.at(path);
    const std::string start = entry.path().string() + " cannot be written for /app/" + m_name
        + ": it belongs to another application, /app/" + owner + ". ";
    if (std::ranges::count(m_options.applications, owner, &RunOptions::Application::name) > 0)
        return fail(start + "Remove the file from one of them.");
    return !entry.exists() || hasBytes(entry, file.bytes())
        || fail(start + "If this folder no longer gets that one, delete the file.");
}

/// Moves the note of another application to this one, which then also has the original. The application was
/// renamed, so this one also reports the edited files that have left it.
bool FolderWriter::takeOver(const std::string &path)
{
    const FolderEntry note = storeEntry(path, ".note");
    if (m_notes.contains(path) || !note.exists())
        return true;
    for (const std::string &stray : std::exchange(m_strayFiles[ownerOfNote(textOfNote(note.path()))], {})) {
        if (!replaceNote(storeEntry(stray, ".left"), startOfStrayNote(m_name) + stray))
            return fail(storeEntry(stray, ".left"));
        m_strayFiles[m_name].insert(stray);
    }
    const bool hasOriginal = storeEntry(path, ".original").exists();
    if (!replaceNote(note, startOfNote(m_name, hasOriginal) + path))
        return fail(note);
    m_notes[path] = hasOriginal;
    return true;
}

bool FolderWriter::create()
{
    constexpr int maxAttempts = 20; // Other instances may be creating it, too.
    for (int attempt = 1; m_isUsable && !m_root.exists() && !m_root.makeFolder(); ++attempt) {
        if (attempt == maxAttempts)
            return fail(m_root);
    }
    return m_isUsable;
}

bool FolderWriter::write(const std::string &bytes, Overwrite overwrite)
{
    const std::optional<FolderContent> next = FolderContent::parse(bytes);
    if (!next)
        return fail("The copy of the files in " + m_root.path().string() + " is damaged.");
    if (m_isUsable && bytes == m_bytes && has(*next))
        return true;
    if (!m_lock) {
        if (!create())
            return false;
        m_store = m_root.at(folderStoreName);
        if (!m_store.makePrivateFolder() && errno != EEXIST)
            return fail(m_store);
        load();
        preferMemory();
    }
    if (!check(*next))
        return false;
    if (m_isStoreReplaced)
        restoreNotes();
    fchmod(*m_lock, 0700); // A chmod -R may have reached it.
    const FilePermissions own{geteuid(), getegid(), 0600};
    const FolderEntry record = m_store.at(m_name + ".files");
    const FolderEntry intent = m_store.at(m_name + ".next");
    const bool hasCopy = intent.write(bytes, own, Overwrite::IfIrreplaceable);
    // An empty file needs no space, and still reveals an interruption.
    const bool isUrgent = isLackOfSpace(errno) && overwrite == Overwrite::AlsoIfDiskIsFull;
    if (!hasCopy && (!isUrgent || !intent.open(O_WRONLY | O_CREAT)))
        return fail(intent);
    const FolderEntry reserve = m_store.at(m_name + ".reserve");
    std::ignore = reserve.remove();
    m_isMixed = true;
    m_versions.push_back(*next);
    if (!apply(*next, overwrite)
        || !((hasCopy ? intent.moveTo(record) : record.write(bytes, own, overwrite)) || fail(record))) {
        repair();
        return false;
    }
    m_isMixed = !intent.remove();
    if (const std::size_t size = spaceToReturn(written(), *next, m_store.status().st_blksize); size > 0)
        std::ignore = reserve.write(std::string(size, '\0'), own, Overwrite::IfIrreplaceable);
    m_isStoreReplaced = false;
    m_versions = {*next};
    if (!m_checksumEntry.write(stableHashOf(bytes)))
        m_checksumEntry.remove();
    return true;
}

bool FolderWriter::repair()
{
    if (m_isMixed && apply(written(), Overwrite::AlsoIfDiskIsFull))
        m_isMixed = !m_store.at(m_name + ".next").remove();
    return !m_isMixed;
}

bool FolderWriter::apply(const FolderContent &next, Overwrite overwrite)
{
    overwrite = std::max(overwrite, m_options.overwrite);
    std::vector<std::string> returning;
    const std::map<std::string, bool> notes = m_notes;
    for (const auto &[path, hadOriginal] : std::views::reverse(notes)) { // A subfolder comes after its files.
        if (!vacate(path, next, returning))
            return false;
    }
    const auto comesBack = [&](const std::string &path) { return giveBack(path, overwrite); };
    if (!std::all_of(returning.rbegin(), returning.rend(), comesBack))
        return false;
    std::vector<std::string> postponed; // The other files may free the space that these need.
    for (const auto &[path, file] : next.files) {
        if (deliver(path, next, overwrite))
            continue;
        if (!isLackOfSpace(m_error) || overwrite == Overwrite::IfIrreplaceable)
            return false;
        postponed.push_back(path);
    }
    return std::ranges::all_of(postponed, [&](const std::string &path) { return deliver(path, next, overwrite); });
}

/// Removes what the next version does not need at this path. returning: gets the path if its original can come back.
bool FolderWriter::vacate(const std::string &path, const FolderContent &next, std::vector<std::string> &returning)
{
    const FolderEntry entry = m_root.at(path);
    std::ignore = entry.temporary().remove();
    if (entry.isFolder() ? next.hasSubfolder(path) : next.files.contains(path))
        return true;
    if (const std::optional<FilePermissions> permissions = FilePermissions::of(entry.path()))
        m_memory.departed[{path, written().isPrivate(path)}] = *permissions;
    const FolderEntry original = storeEntry(path, ".original");
    if (!original.exists()) {
        const bool isCreated = !m_notes.at(path); // Otherwise the original has not left yet, or is back already.
        if (isCreated && isEdited(path))
            noteStrayFile(path);
        else if (isCreated && !entry.remove() && !entry.isFolder())
            return fail(entry);
        dropNote(path);
        return true;
    }
    const auto isFile = [&next](const std::string &other) { return next.files.contains(other); };
    const bool hasPlace = !isFile(path) && std::ranges::none_of(subfoldersOf(path), isFile)
        && (original.isFolder() || !next.hasSubfolder(path));
    if (hasPlace)
        returning.push_back(path);
    keepEdit(path);
    const bool isReplaceable = hasPlace && !original.isFolder() && !entry.isFolder();
    return isReplaceable || entry.remove() || entry.isFolder() || fail(entry);
}

bool FolderWriter::giveBack(const std::string &path, Overwrite overwrite)
{
    const FolderEntry entry = m_root.at(path);
    const FolderEntry original = storeEntry(path, ".original");
    std::optional<FilePermissions> permissions = FilePermissions::of(original.path());
    // Without root, a copy cannot have any owner and group. The file has kept them.
    const std::optional<FilePermissions> present = FilePermissions::of(entry.path());
    const bool isInexact = geteuid() != 0 && permissions && present && permissions->owner == geteuid()
        && (present->owner != permissions->owner || present->group != permissions->group);
    if (isInexact)
        permissions = FilePermissions{present->owner, present->group, permissions->mode, present->attributes};
    const std::optional<std::string> bytes = original.read(maxForeignBytes);
    const auto copy = [&] { return bytes && permissions && entry.write(*bytes, *permissions, overwrite); };
    const bool keepsInode = (isInexact || overwrite == Overwrite::Always) && entry.isOverwritable();
    if ((keepsInode && copy()) || original.moveTo(entry) || copy()) { // A mount point can only be overwritten.
        if (original.remove())
            dropNote(path);
        log(entry.path().string() + " is no longer in /app/" + m_name
            + ". It was there before, so its original is back.");
        return true;
    }
    if (entry.exists() && !entry.isFolder())
        return fail(entry);
    log("Warning: The original of " + entry.path().string() + " cannot return. It is in " + original.path().string());
    return true;
}

bool FolderWriter::deliver(const std::string &path, const FolderContent &next, Overwrite overwrite)
{
    for (const std::string &subfolder : subfoldersOf(path)) {
        const FolderEntry entry = m_root.at(subfolder);
        if (entry.isFolder())
            continue;
        const bool isFree = claim(subfolder, false) || !entry.exists(); // Another application may have its note.
        if (!isFree || !entry.makeFolder())
            return fail(entry);
    }
    const FolderEntry entry = m_root.at(path);
    const auto edit = next.edits.find(path);
    const std::string bytes = (edit != next.edits.end() && edit->second ? *edit->second : next.files.at(path)).bytes();
    const bool isThere = hasBytes(entry, bytes);
    if (!isThere && (m_notes.contains(path) || isStray(path)))
        keepEdit(path);
    if (!takeOver(path) || !claim(path, true))
        return false;

    const FolderEntry::Status status = entry.status();
    const bool hasSecret = next.isPrivate(path);
    const bool becomesPrivate = hasSecret && (status.st_mode & S_IRWXO) != 0;
    const bool losesSecret = !hasSecret
        && std::ranges::any_of(m_versions, [&path](const FolderContent &version) { return version.isPrivate(path); });
    if (isThere && entry.exists() && !becomesPrivate && !losesSecret)
        return true;
    const FilePermissions first
        = FilePermissions::of(storeEntry(path, ".original").path()).value_or(entry.inheritedPermissions());
    const auto last = m_memory.departed.find({path, hasSecret});
    FilePermissions permissions
        = FilePermissions::of(entry.path()).value_or(last != m_memory.departed.end() ? last->second : first);
    if (losesSecret && (permissions.mode & S_IRGRP) != 0)
        permissions.mode |= first.mode & S_IROTH;
    if (becomesPrivate && geteuid() != 0 && status.st_uid != geteuid())
        return fail(entry.path().string()
                    + " cannot get a secret, because all users can read it, and it belongs to another one. Use chmod "
                      "o= on it.");
    if (becomesPrivate)
        log("Warning: " + entry.path().string() + " gets a secret, so only its owner and its group can still read it. "
            + "If the program runs as another user, use chgrp on the file.");
    if (status.st_nlink > 1 && !entry.remove()) // Overwriting would also change a file elsewhere.
        return fail(entry);
    return entry.write(bytes, entry.attainable(permissions, hasSecret), overwrite) || fail(entry);
}

/// Notes that the application has this path, and keeps what is there. mayStay: a copy of a regular file suffices.
bool FolderWriter::claim(const std::string &path, bool mayStay)
{
    const FolderEntry original = storeEntry(path, ".original");
    if (m_notes.contains(path) && (!m_notes.at(path) || original.exists()))
        return true;
    dropNote(path);
    const FolderEntry entry = m_root.at(path);
    const FolderEntry note = storeEntry(path, ".note");
    const bool hasOriginal = entry.exists() && !isStray(path);
    if (!note.makeLink(startOfNote(m_name, hasOriginal) + path))
        return fail(note);
    m_notes[path] = hasOriginal;
    if (!hasOriginal) {
        std::ignore = storeEntry(path, ".left").remove();
        return true;
    }
    if (S_ISLNK(entry.status().st_mode))
        log("The link " + entry.path().string() + " is replaced, so it no longer follows its target.");
    const std::optional<FilePermissions> permissions = FilePermissions::of(entry.path());
    FilePermissions ofCopy = original.attainable(permissions.value_or(FilePermissions()), false);
    ofCopy.mode = permissions.value_or(ofCopy).mode;
    const bool isCopied = mayStay && permissions && entry.isOverwritable();
    const std::optional<std::string> bytes = isCopied ? entry.read(maxForeignBytes) : std::nullopt;
    if (bytes ? original.write(*bytes, ofCopy, Overwrite::IfIrreplaceable) : entry.moveTo(original))
        return true;
    const int error = errno;
    return fail(entry.path().string() + " is not replaced, because its original cannot be kept in "
                    + m_store.path().string() + ": " + std::strerror(error) + '.',
                error);
}

void FolderWriter::dropNote(const std::string &path)
{
    if (m_notes.erase(path) > 0)
        std::ignore = storeEntry(path, ".note").remove();
}

/// A failure must not stop the write, which may be a rollback on a full disk.
void FolderWriter::noteStrayFile(const std::string &path)
{
    const FolderEntry note = storeEntry(path, ".left");
    if (note.remove() && note.makeLink(startOfStrayNote(m_name) + path))
        m_strayFiles[m_name].insert(path);
    log(m_root.at(path).path().string() + " is no longer in /app/" + m_name + ". It stays, because it was edited.");
}

/// Returns whether the path has an edited file that has left an application. That is no original: as one, it would
/// return long after it was discarded.
bool FolderWriter::isStray(const std::string &path) const
{
    return storeEntry(path, ".left").exists();
}

/// Returns whether the path has something that no version has put there. A folder is no edit.
bool FolderWriter::isEdited(const std::string &path) const
{
    const FolderEntry entry = m_root.at(path);
    return entry.exists() && !entry.isFolder() && std::ranges::none_of(m_versions, [&](const FolderContent &version) {
               const auto file = version.files.find(path);
               return file != version.files.end() && hasBytes(entry, file->second.bytes());
           });
}

void FolderWriter::keepEdit(const std::string &path) const
{
    const FolderEntry entry = m_root.at(path);
    if (isEdited(path))
        keepEditedFile(entry.path(), entry.read(maxForeignBytes));
}

FolderEntry FolderWriter::storeEntry(const std::string &path, const char *extension) const
{
    return m_store.at(stableHashOf(path) + extension);
}

bool FolderWriter::fail(const FolderEntry &entry)
{
    const int error = entry.error();
    return fail(writeProblem(entry.path(), error).text, error);
}

/// The first failure is the cause of the others. Returns false.
bool FolderWriter::fail(std::string text, int error)
{
    if (!m_problem) {
        m_problem = Error{std::move(text)};
        m_error = error;
    }
    return false;
}

} // namespace nesoi::client
