// SPDX-FileCopyrightText: 2026 The Nesoi authors
// SPDX-License-Identifier: Apache-2.0

#pragma once

#include "common/files/formats/format.h"

#include <yaml.h>

#include <string>
#include <string_view>

namespace nesoi
{

/// Owns a parser of libyaml and its input.
class YamlReader
{
public:
    explicit YamlReader(std::string_view text); ///< The text must outlive it.
    ~YamlReader();
    YamlReader(const YamlReader &) = delete;
    YamlReader &operator=(const YamlReader &) = delete;

    [[nodiscard]] yaml_parser_t *parser() { return &m_parser; }
    /// Returns why the parser has failed.
    [[nodiscard]] SyntaxError error() const;

private:
    std::string_view m_input;
    yaml_parser_t m_parser{};
};

/// Adapts a text in YAML 1.2 to libyaml, whose syntax is that of YAML 1.1. Characters that libyaml would refuse or
/// misread are replaced one by one, so all positions stay the same.
class YamlSource
{
public:
    YamlSource(std::string_view text, const ParseLimits &limits);

    /// Returns the text for libyaml.
    [[nodiscard]] std::string_view adapted() const { return m_adapted; }
    /// Returns the original value of a scalar event. It is valid until the next event.
    [[nodiscard]] std::string_view scalar(const yaml_event_t &event);
    /// Returns the original name of the anchor or alias of an event.
    [[nodiscard]] std::string anchor(const yaml_event_t &event, const yaml_char_t *name) const;

private:
    std::u32string m_original; ///< Empty if the text suits libyaml as it is.
    std::string m_adapted;
    std::string m_scalar;
    bool m_hasStandIns = false;
};

} // namespace nesoi
