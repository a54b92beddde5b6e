// SPDX-FileCopyrightText: 2026 The Nesoi authors
// SPDX-License-Identifier: Apache-2.0

#pragma once

#include <QString>

namespace nesoi
{

/// The offscreen platform warns about each window that it cannot tell its size to. Hundreds of these warnings would
/// hide the failure of a test. Call this in a test function, because Qt Test installs its own handler before.
inline void hideOffscreenWarnings()
{
    static const QtMessageHandler next
        = qInstallMessageHandler([](QtMsgType type, const QMessageLogContext &context, const QString &text) {
              if (!text.startsWith(u"This plugin does not support"))
                  next(type, context, text);
          });
}

} // namespace nesoi
