// SPDX-FileCopyrightText: 2026 The Nesoi authors
// SPDX-License-Identifier: Apache-2.0

#pragma once

#include "net/eventloop.h"
#include "run/files/folderwriter.h"
#include "run/files/watchedpath.h"

#include <string>
#include <vector>

namespace nesoi::client
{

/// Lets the files of an application in a folder look like one file, whose bytes are those of a FolderContent.
///
/// Each comparison and each write first repairs what an interrupted write has left, even that of another instance.
class WatchedFolder : public WatchedPath
{
public:
    WatchedFolder(EventLoop &loop, const RunOptions::Application &application, const RunOptions &options);

    void start() override;
    void adopt() override;
    void expect(Content content) override { m_expected = std::move(content); }
    [[nodiscard]] const Content &expected() const override { return m_expected; }
    bool compare() override;
    [[nodiscard]] bool hasKnownEdit() const override { return m_hasEdit; }
    [[nodiscard]] Content read() const override;
    std::optional<Error> write(const Content &content, Overwrite overwrite) override;
    std::optional<Error> place(const std::string &bytes) override { return change(bytes, Overwrite::IfIrreplaceable); }
    std::optional<Error> putBack(const Content &before) override { return change(before, Overwrite::AlsoIfDiskIsFull); }
    [[nodiscard]] int writeError() const override { return m_error; }

    /// Creates the folder if it is missing.
    std::optional<Error> create();
    /// Returns whether the files have these bytes already, even if nesoi has not written them.
    [[nodiscard]] bool has(const std::string &bytes) const;
    /// Returns whether the last repair has failed, so that the files may be of two versions.
    [[nodiscard]] bool isMixed() const { return m_isMixed; }
    /// Returns whether a file that has left the application is still there, because it was edited.
    [[nodiscard]] bool hasStrayFile() const { return !m_strayFiles.empty(); }

private:
    std::optional<Error> change(const Content &content, Overwrite overwrite);
    void noteState(FolderWriter &writer);
    [[nodiscard]] std::string stamp() const;

    const RunOptions::Application &m_application;
    const RunOptions &m_options;
    Timer m_timer;
    Content m_expected;
    Content m_found; ///< At the last comparison
    FolderWriter::Memory m_memory;
    FolderWriter::StrayFiles m_strayFiles;
    std::string m_stamp; ///< While the files have this stamp, m_found is valid.
    bool m_hasEdit = false;
    bool m_isMixed = false;
    int m_error = 0;
};

} // namespace nesoi::client
