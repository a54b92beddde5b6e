// SPDX-FileCopyrightText: 2026 The Nesoi authors
// SPDX-License-Identifier: Apache-2.0

#pragma once

#include "hooks/chatnotes.h"
#include "resource/chataddress.h"

#include <QByteArray>

namespace nesoi
{

/// A message for people.
struct ChatMessage {
    /// After a message, a web-hook gets no other one for this time. Its address has a pause of its own.
    static constexpr qint64 pauseMs = 2000;

    QByteArray cluster;
    ResourcePath subject;
    ChatNotes notes{}; ///< None: it is a test.
    qsizetype hosts = 0; ///< Of a service.
    qsizetype hostsInService = 0;
    QByteArray page{}; ///< The URL of the web page, to which the message links. Empty: it has no links.

    /// Returns the body of the request. Users' text in it can neither mention anyone, nor link or format anything.
    [[nodiscard]] QByteArray print(ChatService service) const;
};

} // namespace nesoi
