// SPDX-FileCopyrightText: 2026 The Nesoi authors
// SPDX-License-Identifier: Apache-2.0

#include "base/workingtree.h"

#include <algorithm>
#include <system_error>

namespace nesoi::client
{

std::filesystem::path workingTreeOf(const std::filesystem::path &folder)
{
    std::error_code error;
    std::filesystem::path start = std::filesystem::canonical(folder, error);
    for (std::filesystem::path top = start; top.has_relative_path(); top = top.parent_path()) {
        if (std::filesystem::exists(top / ".git", error))
            return top;
    }
    return start;
}

bool isInWorkingTree(const std::filesystem::path &path, const std::filesystem::path &workingTree)
{
    const std::filesystem::path relative = path.lexically_relative(workingTree);
    return !relative.empty()
        && std::ranges::none_of(relative, [](const auto &part) { return part == ".." || part == ".git"; });
}

Result<std::string, Error> readInWorkingTree(const std::filesystem::path &path,
                                             const std::filesystem::path &workingTree, std::size_t maxBytes)
{
    std::error_code error;
    const std::filesystem::path target = std::filesystem::canonical(path, error);
    if (error)
        return Error{path.string() + " cannot be read: " + error.message() + '.'};
    if (!isInWorkingTree(target, workingTree))
        return Error{path.string() + " is a link that points outside the files of " + workingTree.string()
                     + ". Copy its target into the folder."};
    if (!std::filesystem::is_regular_file(target, error))
        return Error{path.string() + " is not a regular file. Remove or rename it."};
    return readFile(path.string(), maxBytes);
}

} // namespace nesoi::client
