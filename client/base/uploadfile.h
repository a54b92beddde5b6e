// SPDX-FileCopyrightText: 2026 The Nesoi authors
// SPDX-License-Identifier: Apache-2.0

#pragma once

#include "base/document.h"

#include <sys/types.h>

#include <cstddef>
#include <cstdint>
#include <optional>
#include <span>
#include <string>
#include <string_view>
#include <utility>

namespace nesoi::client
{

/// An export or a backup of any size that is the body of requests.
///
/// It can be read repeatedly, so that it can go to another node. A pipe is therefore read to its end first: its
/// beginning into memory, and the rest into a temporary file without a name. A long pipe is refused if its beginning
/// is neither of the two.
class UploadFile
{
public:
    UploadFile() = default;
    ~UploadFile();
    UploadFile(const UploadFile &) = delete;
    UploadFile &operator=(const UploadFile &) = delete;

    /// Opens a file; "-" is the standard input. Returns why this failed.
    std::optional<Error> open(const std::string &path);
    /// Takes bytes from memory. Use it instead of open().
    void assign(std::string bytes) { m_head = std::move(bytes); }

    [[nodiscard]] std::uint64_t size() const { return m_head.size() + m_restSize; }
    [[nodiscard]] bool isGzip() const { return m_head.starts_with("\x1f\x8b"); }
    [[nodiscard]] bool isDataFile() const { return m_head.starts_with("SQLite format 3"); }
    /// Returns whether the file begins like one that `nesoi export` has written.
    [[nodiscard]] bool isExport() const;

    /// Copies bytes from this offset on, and returns their number: 0 at the end, and nothing if reading has failed.
    [[nodiscard]] std::optional<std::size_t> read(std::uint64_t offset, std::span<char> buffer) const;

private:
    [[nodiscard]] bool mayBeUsable() const;
    std::optional<Error> copyRestOfPipe(const std::string &path);

    std::string m_head; ///< The first bytes
    int m_rest = -1; ///< File descriptor of a regular file with all other bytes
    off_t m_restOffset = 0; ///< Where they begin in that file
    std::uint64_t m_restSize = 0;
};

} // namespace nesoi::client
