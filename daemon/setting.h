// SPDX-FileCopyrightText: 2026 The Nesoi authors
// SPDX-License-Identifier: Apache-2.0

#pragma once

#include "options.h"

#include <QLatin1StringView>
#include <QString>

#include <functional>
#include <vector>

namespace nesoi
{

/// One setting: an option, an environment variable and a key of the settings file.
struct Setting {
    enum class Occurrence : quint8 {
        Optional,
        Required,
        Repeatable, ///< A list: option and key may be given several times, and commas separate values.
    };

    /// Where the setting is accepted.
    enum class Scope : quint8 {
        Anywhere,
        NotInFile,
        CommandLine, ///< Only there.
    };

    /// Converts between the text of a setting and its value in Options.
    struct Value {
        QString allowed; ///< Ends the sentence "--port must be …".
        std::function<bool(Options &, const QString &text)> read; ///< Returns false if the text is not allowed.
        std::function<QString(const Options &)> print = {}; ///< For --help; empty if there is no default.
        bool isSecret = false; ///< Errors do not quote the text.
    };

    QLatin1StringView group; ///< Heading in --help.
    QLatin1StringView name; ///< "data-file"
    QLatin1StringView valueName; ///< What --help calls the value.
    QString help;
    Value value;
    Occurrence occurrence = Occurrence::Optional;
    Scope scope = Scope::Anywhere;

    [[nodiscard]] QString optionName() const; ///< "--data-file"
    [[nodiscard]] QString variableName() const; ///< "NESOI_DATA_FILE"
};

/// Returns all settings in the order of --help. The command line, the environment, the settings file and --help are
/// derived from this list.
[[nodiscard]] const std::vector<Setting> &settings();

} // namespace nesoi
