// SPDX-FileCopyrightText: 2026 The Nesoi authors
// SPDX-License-Identifier: Apache-2.0

#pragma once

#include <QIcon>
#include <QList>
#include <QString>

#include <functional>

namespace nesoi
{

/// An entry of the command palette: an action or a place.
struct Command {
    /// Unique among all sources. Constant, because the settings remember recently used commands by their id.
    QString id;
    QString title;
    QString subtitle{}; ///< Where the command belongs, such as "File" or "Application".
    QIcon icon{};
    QString shortcut{};
};

/// A command for the text that the user has typed into the palette. It is offered below all matches.
struct TextCommand {
    std::function<QString(const QString &text)> title; ///< Returns an empty text if the command is not available.
    std::function<void(const QString &text)> run;
    std::function<QString()> warning{}; ///< Returns why the matches are incomplete, or an empty text.
};

/// Provides commands for the palette, which calls commands() each time it opens. A source with many commands should
/// keep its list, because the palette then shares it instead of copying it.
class CommandSource
{
public:
    CommandSource() = default;
    virtual ~CommandSource() = default;
    Q_DISABLE_COPY_MOVE(CommandSource)

    [[nodiscard]] virtual QList<Command> commands() const = 0;
    virtual void run(const QString &id) = 0;
};

} // namespace nesoi
