// SPDX-FileCopyrightText: 2026 The Nesoi authors
// SPDX-License-Identifier: Apache-2.0

#pragma once

#include "commands/common/command.h"

#include <functional>
#include <optional>
#include <set>
#include <string>
#include <string_view>
#include <vector>

namespace nesoi::client
{

/// The file of --config, whose lines `option = value` become words of the command line.
///
/// It quotes no line that it does not understand, because the user may have named a file with a secret.
class OptionsFile
{
public:
    /// Returns what is wrong with a value as a phrase, or an empty text.
    using ValueCheck = std::function<std::string(const Option &, std::string)>;

    /// options: all that the command has. given: the names of those on the command line, which replace their lines.
    OptionsFile(std::string path, std::vector<Option> options, std::set<std::string> given);

    /// Logs each wrong line, and returns whether there is none.
    [[nodiscard]] bool read(const ValueCheck &checkValue);
    [[nodiscard]] std::vector<std::string> words() const;
    /// Adds the file to the message of a later check, and also the line if the message begins with its option.
    [[nodiscard]] std::string withPlace(const std::string &message) const;

private:
    struct Entry {
        int line = 0;
        Option option;
        std::string value;

        [[nodiscard]] bool isOff() const { return option.isFlag() && value == "false"; }
    };

    std::optional<Error> parseLine(int number, std::string_view line);
    [[nodiscard]] Error unknownOption(const std::string &name) const;
    [[nodiscard]] bool isReplaced(const Option &option) const;
    [[nodiscard]] std::optional<Error> checkEntry(const Entry &entry, const ValueCheck &checkValue) const;
    [[nodiscard]] std::string placeOf(int line) const { return m_path + ':' + std::to_string(line) + ": "; }

    std::string m_path;
    std::vector<Option> m_options;
    std::set<std::string> m_given;
    std::vector<Entry> m_entries; ///< Without those that the command line replaces
};

} // namespace nesoi::client
