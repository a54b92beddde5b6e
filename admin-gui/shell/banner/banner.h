// SPDX-FileCopyrightText: 2026 The Nesoi authors
// SPDX-License-Identifier: Apache-2.0

#pragma once

#include <QList>
#include <QString>

#include <chrono>
#include <functional>

namespace nesoi
{

/// A message that does not interrupt the user: it says what happened, why, and what the user can do.
struct Banner {
    enum class Severity : quint8 { Info, Good, Warning, Error };

    struct Action {
        QString text; ///< Such as "Retry".
        std::function<void()> run;
        bool dismisses = true; ///< A click on the action also removes the banner.
    };

    Severity severity = Severity::Info;
    QString text; ///< What happened, in a sentence.
    QString reason{}; ///< Why it happened, and what the user can do; may be empty.
    QList<Action> actions{};
    QString key{}; ///< A new banner replaces the one with the same key; empty: replaces none.
    bool dismissible = true;
    std::chrono::milliseconds lifetime{0}; ///< The banner is removed after this time; 0: stays.
    bool offersUndo = false; ///< The first action undoes a change. See BannerStack::undoLastChange().

    /// Returns a confirmation, which is removed after its lifetime.
    [[nodiscard]] static Banner done(const QString &text, const QString &key, std::chrono::milliseconds lifetime)
    {
        return {.severity = Severity::Good, .text = text, .key = key, .lifetime = lifetime};
    }
    [[nodiscard]] static Banner failed(const QString &text, const QString &reason)
    {
        return {.severity = Severity::Error, .text = text, .reason = reason};
    }
};

} // namespace nesoi
