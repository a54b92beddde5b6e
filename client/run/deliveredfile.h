// SPDX-FileCopyrightText: 2026 The Nesoi authors
// SPDX-License-Identifier: Apache-2.0

#pragma once

#include "base/configuration.h"
#include "run/filewriter.h"

#include <optional>
#include <string>

namespace nesoi
{

/// The file of an application or a template, as the program reads it.
///
/// Neither a candidate nor a file that is placed for a verification outlasts this process: see keepGoodFile().
class DeliveredFile
{
public:
    /// path: empty if there is no file. Then all functions succeed without any effect.
    DeliveredFile(EventLoop &loop, std::string path);

    /// Writes a version that is no candidate. isNeeded: false if the program has these bytes. position: optional; see
    /// recordPosition().
    std::optional<Error> write(const Configuration &content, bool isNeeded, const std::string &position = {});
    /// Like write(), but keeps the good version first.
    std::optional<Error> writeCandidate(const std::string &bytes, const Configuration &good, bool isNeeded);
    /// Puts the good version back if the file may have a candidate.
    void restoreGoodFile();

    /// Lets a regular file have these bytes until putBack(), or until a write that is needed.
    std::optional<Error> place(const std::string &bytes);
    [[nodiscard]] bool hasPlaced(const std::string &bytes) const { return m_placement && m_placement->bytes == bytes; }
    void putBack();

    [[nodiscard]] const std::string &path() const { return m_path; }
    /// Returns whether the path names, or will name, a file that stores its content.
    [[nodiscard]] bool isRegular() const { return !m_path.empty() && !isStream(); }
    [[nodiscard]] bool isStream() const { return m_writer.isStream(); }

private:
    struct Placement {
        std::string bytes;
        std::optional<std::string> before{}; ///< Nothing if the file did not exist
        std::optional<ConfigFormat> format{}; ///< Nothing if the file could not serve as a configuration
        bool hasKeptGoodFile = false; ///< False if the file had a candidate, so that its good version was kept already
    };

    [[nodiscard]] std::optional<Error> writeGood(const std::string &bytes);
    [[nodiscard]] std::optional<Error> replace(const std::string &bytes);
    [[nodiscard]] Error copyProblem(const std::string &occasion) const;

    std::string m_path;
    FileWriter m_writer;
    std::optional<Placement> m_placement;
};

} // namespace nesoi
