// SPDX-FileCopyrightText: 2026 The Nesoi authors
// SPDX-License-Identifier: Apache-2.0

#pragma once

#include "base/offer.h"
#include "net/eventloop.h"
#include "process/backgroundcommand.h"
#include "run/files/deliveredfile.h"
#include "run/run.h"
#include "run/verify/filetoverify.h"

#include <deque>
#include <functional>
#include <map>
#include <optional>
#include <string>
#include <vector>

namespace nesoi::client
{

/// Verifies the next content of a program's files together, in the background.
///
/// It first places the files that other files may depend on: those that have no verify command, or one that verifies in
/// place, and those that are accepted but not written yet. The caller puts them back.
class Verifier
{
public:
    enum class Content {
        New, ///< The program would get something else than what is accepted.
        Accepted, ///< The program has not got it yet.
        Written,
    };
    /// An application or the result of a template.
    struct File {
        const RunOptions::Application *output;
        DeliveredFile *file;
        std::string bytes;
        Content content;
        bool isFolder = false;
        bool needsCommand = false;

        [[nodiscard]] bool isNew() const { return content == Content::New; }
        [[nodiscard]] bool isPlaced() const
        {
            return content != Content::Written && file->isRegular()
                && (!isNew() || output->verifyCommand.empty() || output->verifiesInPlace);
        }
    };
    /// refusal: nothing if all commands have succeeded. file: the path of the one that is refused; may be empty.
    using Done = std::function<void(std::optional<RefusedVersion> refusal, const std::string &file)>;

    /// start() never calls the function itself.
    Verifier(EventLoop &loop, const RunOptions &options, Done done);

    /// variables: the additional environment of the commands.
    void start(std::vector<File> files, std::vector<std::string> variables);
    /// Kills the command and its descendants, and removes its file.
    void cancel();
    /// Handles SIGCHLD.
    void collectResult() { m_command.collectResult(); }

private:
    void placeFiles();
    void verifyNext();
    void processResult(const std::optional<BackgroundCommand::Fault> &failure);

    Clock::duration m_timeout;
    Done m_done;
    std::map<const RunOptions::Application *, FileToVerify> m_copies;
    std::deque<File> m_files; ///< The command of the first one runs.
    std::vector<std::string> m_variables;
    Timer m_begin;
    BackgroundCommand m_command;
};

} // namespace nesoi::client
