// SPDX-FileCopyrightText: 2026 The Nesoi authors
// SPDX-License-Identifier: Apache-2.0

#pragma once

#include "base/document.h"
#include "common/text/encoding.h"
#include "template/templatehosts.h"

#include <cstddef>
#include <map>
#include <set>
#include <string>
#include <vector>

namespace nesoi::client
{

/// A list of services that a template names, such as "srv/web-*".
struct ServiceList {
    std::string prefix{}; ///< Of their names; may be empty
    /// What the template uses of each service, by names such as "hosts:http". They have no `service`.
    std::map<std::string, HostSelection> selections{};
};

/// A Mustache template whose syntax and names are checked.
///
/// The library only parses it. Its renderer prints nothing for a wrong name, knows no line numbers and no limits, and
/// leaves blank lines for comments and skipped sections.
struct Template {
    struct Token {
        enum class Type { Text, Blank, LineEnd, Comment, Variable, Section, InvertedSection, End };

        Type type = Type::Text;
        std::string text{}; ///< What is printed, or the name in a tag
        std::size_t line = 0;
        std::size_t end = 0; ///< For a section, the index of its End
    };

    std::string path{};
    Encoding encoding = Encoding::Utf8;
    std::vector<Token> tokens{}; ///< After loading, there is no Blank, LineEnd or Comment.
    std::map<std::string, HostSelection> selections{}; ///< By their names in the template
    std::map<std::string, ServiceList> serviceLists{}; ///< By their names in the template
    std::set<std::string> applications{};

    /// Returns whether the result depends on this service.
    [[nodiscard]] bool usesService(const std::string &service) const;
    /// Returns a problem that begins with the file and the line.
    [[nodiscard]] Error problemAt(std::size_t line, const std::string &text) const;
};

/// labels: those of the instance. A bare `prefer` stands for the first one.
Result<Template, Error> loadTemplate(const std::string &path, const std::vector<std::string> &labels);

} // namespace nesoi::client
