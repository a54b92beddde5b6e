// SPDX-FileCopyrightText: 2026 The Nesoi authors
// SPDX-License-Identifier: Apache-2.0

#pragma once

#include "base/regularfile.h"

#include <chrono>
#include <optional>
#include <string>

namespace nesoi::client
{

/// A file or a folder that `nesoi run` writes, and that something else may edit.
class WatchedPath
{
public:
    using Content = std::optional<std::string>; ///< Nothing stands for a missing file.
    static constexpr std::chrono::seconds comparisonInterval{5};

    virtual ~WatchedPath() = default;

    /// Reads the record, and calls adopt().
    virtual void start() = 0;
    /// Expects what the file has now. If that is an edit, it is still copied before it is overwritten.
    virtual void adopt() = 0;
    virtual void expect(Content content) = 0;
    [[nodiscard]] virtual const Content &expected() const = 0;
    /// Compares the file now, and returns whether it differs from expected().
    virtual bool compare() = 0;
    /// Returns whether the last comparison has found an unexpected edit or a deletion, even one that adopt() has
    /// accepted.
    [[nodiscard]] virtual bool hasKnownEdit() const = 0;
    /// Returns nothing if the file is missing, unreadable or huge, or if something else has taken its place.
    [[nodiscard]] virtual Content read() const = 0;

    /// Writes or removes the file, and expects that from now on.
    virtual std::optional<Error> write(const Content &content, Overwrite overwrite) = 0;
    /// These two leave expected() as it is. before: what read() has returned before place().
    virtual std::optional<Error> place(const std::string &bytes) = 0;
    virtual std::optional<Error> putBack(const Content &before) = 0;
    /// Returns the errno of the last write, or 0.
    [[nodiscard]] virtual int writeError() const = 0;
};

} // namespace nesoi::client
