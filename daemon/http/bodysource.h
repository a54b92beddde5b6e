// SPDX-FileCopyrightText: 2026 The Nesoi authors
// SPDX-License-Identifier: Apache-2.0

#pragma once

#include <QByteArray>

#include <functional>
#include <memory>

namespace nesoi
{

/// A large body that is made part by part, as fast as its client reads it. Between two parts the worker serves its
/// other clients. A body that is complete with its first part is sent like any other, with a Content-Length.
///
/// Threads: the worker's. It is destroyed when the body has ended or the client has disconnected.
class BodySource
{
public:
    static constexpr qsizetype partSize = 256 * 1024;

    enum class State : quint8 {
        More, ///< Call read() again.
        Waiting, ///< Call read() again after Reply::resume().
        Complete,
        Failed, ///< The connection is closed without the last chunk, so that the body does not look complete.
    };

    virtual ~BodySource() = default;
    /// Appends the next bytes: about partSize, or what a millisecond of work gives. They may be none.
    [[nodiscard]] virtual State read(QByteArray &part) = 0;
};

/// Makes a BodySource. It is called for each client that gets the response, but not for a HEAD.
using BodySourceFactory = std::function<std::unique_ptr<BodySource>()>;

} // namespace nesoi
