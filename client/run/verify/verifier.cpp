// SPDX-FileCopyrightText: 2026 The Nesoi authors
// SPDX-License-Identifier: Apache-2.0

#include "run/verify/verifier.h"
#include "base/output.h"
#include "run/options/verifycommand.h"

#include <algorithm>
#include <filesystem>
#include <iterator>
#include <utility>

namespace nesoi::client
{

Verifier::Verifier(EventLoop &loop, const RunOptions &options, Done done)
    : m_timeout(toDuration(options.verifyTimeout))
    , m_done(std::move(done))
    , m_begin(loop, [this] { placeFiles(); })
    , m_command(loop, [this](const std::optional<BackgroundCommand::Fault> &failure) { processResult(failure); })
{
    const auto addCopy = [this](const RunOptions::Application &output) {
        if (!output.verifyCommand.empty() && !output.file.empty())
            m_copies.try_emplace(&output, output.file);
    };
    std::ranges::for_each(options.applications, addCopy);
    std::ranges::for_each(options.renderings, addCopy, &RunOptions::Rendering::output);
}

void Verifier::start(std::vector<File> files, std::vector<std::string> variables)
{
    cancel();
    m_files.assign(std::make_move_iterator(files.begin()), std::make_move_iterator(files.end()));
    m_variables = std::move(variables);
    m_begin.start({});
}

void Verifier::cancel()
{
    m_begin.stop();
    m_command.cancel();
    for (auto &[output, copy] : m_copies)
        copy.remove();
}

void Verifier::placeFiles()
{
    for (const File &one : m_files) {
        std::optional<Error> problem = one.content != Content::Written ? one.file->prepare(one.isFolder) : std::nullopt;
        if (!problem && one.isPlaced())
            problem = one.file->place(one.bytes);
        if (problem && one.output->verifiesInPlace) { // For other files, the later write reports the problem.
            log(problem->text);
            m_done(RefusedVersion{HostCause::Write, describeWriteFailure(*problem)}, one.output->file);
            return;
        }
    }
    std::erase_if(m_files, [](const File &one) { return !one.needsCommand; });
    verifyNext();
}

void Verifier::verifyNext()
{
    if (m_files.empty()) {
        m_done(std::nullopt, {});
        return;
    }
    const File &next = m_files.front();
    std::vector<std::string> command = next.output->verifyCommand;
    std::string temporaryFile;
    if (next.output->verifiesInPlace && next.file->isRegular()) {
        std::error_code error;
        if (std::ranges::any_of(command, isPathPlaceholder))
            command = commandWithPath(command, std::filesystem::absolute(next.output->file, error));
    } else if (const auto copy = m_copies.find(next.output); copy != m_copies.end()) {
        if (const std::optional<Error> problem = copy->second.create(next.bytes, next.isFolder)) {
            log(problem->text);
            m_done(RefusedVersion{HostCause::Write, "The file for --verify cannot be written."}, next.output->file);
            return;
        }
        temporaryFile = copy->second.path();
        command = commandWithPath(command, temporaryFile);
    }
    m_command.start({.command = std::move(command), .variables = m_variables}, m_timeout, temporaryFile);
}

void Verifier::processResult(const std::optional<BackgroundCommand::Fault> &failure)
{
    const std::string &file = m_files.front().output->file;
    m_files.pop_front();
    cancel();
    if (failure)
        m_done(RefusedVersion{HostCause::Verify, "The --verify command " + failure->text, {}, failure->exitCode}, file);
    else
        verifyNext();
}

} // namespace nesoi::client
