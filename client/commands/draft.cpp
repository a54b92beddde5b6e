// SPDX-FileCopyrightText: 2026 The Nesoi authors
// SPDX-License-Identifier: Apache-2.0

#include "commands/draft.h"

#include <cerrno>
#include <cstdlib>
#include <cstring>
#include <fstream>
#include <iomanip>
#include <sstream>

namespace nesoi::client
{

namespace
{

namespace fs = std::filesystem;

constexpr std::string_view draftFolderPrefix = "nesoi-edit-";
constexpr std::string_view draftStateName = ".state";

std::optional<Error> writeDraftFile(const fs::path &path, std::string_view text)
{
    std::ofstream file(path, std::ios::binary);
    file << text;
    file.close();
    if (!file)
        return Error{path.string() + " cannot be written: " + std::strerror(errno) + '.'};
    std::error_code ignored; // The folder protects it, too.
    fs::permissions(path, fs::perms::owner_read | fs::perms::owner_write, ignored);
    return std::nullopt;
}

/// A file of a folder keeps its name, by which editors choose its syntax.
std::string nameOfDraftFile(const std::string &application, std::string_view extension)
{
    const std::size_t slash = application.rfind('/');
    const std::string name
        = slash == std::string::npos ? application + std::string(extension) : application.substr(slash + 1);
    return name == draftStateName ? '_' + name : name;
}

} // namespace

std::optional<Error> Draft::create(std::string_view text)
{
    const char *variable = std::getenv("TMPDIR");
    const fs::path parent = variable != nullptr && *variable != '\0' ? variable : "/tmp";
    std::string folder = (parent / draftFolderPrefix).string() + "XXXXXX";
    if (mkdtemp(folder.data()) == nullptr)
        return Error{parent.string() + " cannot be written: " + std::strerror(errno)
                     + ". Set TMPDIR to another folder."};
    file = fs::path(folder) / nameOfDraftFile(application, fileExtension(format));
    std::optional<Error> problem = writeDraftFile(file, text);
    if (!problem)
        problem = saveState();
    if (problem)
        remove();
    return problem;
}

Result<Draft, Error> Draft::open(const std::string &file)
{
    Draft draft;
    std::error_code error;
    draft.file = fs::canonical(file, error);
    const fs::path folder = draft.file.parent_path();
    std::ifstream state(folder / draftStateName);
    std::string name;
    state >> std::quoted(draft.application) >> std::quoted(draft.etag) >> name >> draft.isFile;
    const std::optional<ConfigFormat> format = parseFormat(name);
    if (!folder.filename().string().starts_with(draftFolderPrefix) || !state || !format
        || draft.file.filename() != nameOfDraftFile(draft.application, draft.file.extension().string()))
        return Error{file + " is not a file that `nesoi edit` has kept. Send other files with `nesoi put`."};
    draft.format = *format;
    return draft;
}

std::optional<Error> Draft::saveState() const
{
    std::ostringstream state;
    state << std::quoted(application) << ' ' << std::quoted(etag) << ' ' << formatName(format) << ' ' << isFile << '\n';
    return writeDraftFile(file.parent_path() / draftStateName, state.str());
}

Result<std::string, Error> Draft::saveOtherVersion(std::string_view text) const
{
    const fs::path path = file.parent_path() / ("current-" + file.filename().string());
    if (const std::optional<Error> problem = writeDraftFile(path, text))
        return *problem;
    return path.string();
}

bool Draft::hasEditorFiles() const
{
    std::error_code ignored;
    return std::distance(fs::directory_iterator(file.parent_path(), ignored), fs::directory_iterator()) > 2;
}

void Draft::remove() const
{
    std::error_code ignored;
    fs::remove_all(file.parent_path(), ignored);
}

} // namespace nesoi::client
