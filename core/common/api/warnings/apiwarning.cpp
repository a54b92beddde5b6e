// SPDX-FileCopyrightText: 2026 The Nesoi authors
// SPDX-License-Identifier: Apache-2.0

#include "common/api/warnings/apiwarning.h"
#include "common/files/formats/format.h"
#include "common/text/encoding.h"

#include <cstdio>
#include <utility>

namespace nesoi
{

namespace
{

constexpr std::string_view warningSeparator = " | ";

/// Escapes all that is not printable ASCII, and the separator.
std::string escapeForHeader(std::string_view message)
{
    std::string escaped;
    for (const char32_t character : toUtf32(message)) {
        std::array<char, 11> text{char(character)};
        if (character < ' ' || character > '~' || character == '|')
            std::snprintf(text.data(), text.size(), character > 0xFFFF ? "\\U%08x" : "\\u%04x", unsigned(character));
        escaped += text.data();
    }
    return escaped;
}

std::string printForHeader(const ConfigValue &json)
{
    std::string escaped;
    for (const unsigned character : toUtf32(printCompact(json))) {
        std::array<char, 21> text{char(character)};
        if (character > 0xFFFF) // JSON needs a pair of surrogates.
            std::snprintf(text.data(), text.size(), "\\u%04x\\u%04x", 0xD7C0 + (character >> 10U),
                          0xDC00 + (character & 0x3FFU));
        else if (character > '~')
            std::snprintf(text.data(), text.size(), "\\u%04x", character);
        escaped += text.data();
    }
    return escaped;
}

} // namespace

ApiWarning ApiWarning::of(WarningKind kind, std::string sentences)
{
    return ApiWarning{std::move(sentences)}.with("kind", kind.name);
}

ApiWarning ApiWarning::with(std::string name, ConfigValue argument) const
{
    ApiWarning result = *this;
    result.fields.set(std::move(name), std::move(argument));
    return result;
}

ApiWarning ApiWarning::with(std::string name, std::string_view argument) const
{
    return with(std::move(name), ConfigValue::string(std::string(argument)));
}

ApiWarning ApiWarning::about(std::string_view path) const
{
    return ApiWarning{std::string(path) + ": " + text, fields, isAdvisory}.with("path", path);
}

ApiWarning ApiWarning::inFile(std::string_view name) const
{
    return ApiWarning{std::string(name) + ": " + text, fields, isAdvisory}.with("file", name);
}

WarningHeaders WarningHeaders::of(const ApiWarnings &warnings, std::size_t maxBytes)
{
    constexpr std::size_t roomForCount = 50 + warningSeparator.size();
    WarningHeaders headers;
    std::size_t index = 0;
    const auto add = [&](const ApiWarning &warning) {
        if (!warning.isAdvisory)
            headers.sentences.append(index == 0 ? "" : warningSeparator).append(escapeForHeader(warning.text));
        const ApiWarning sent
            = warning.isAdvisory ? warning.with("text", warning.text) : warning.with("index", jsonNumber(index++));
        if (const std::string json = printForHeader(sent.fields);
            headers.fields.size() + json.size() + 2 <= maxBytes * 6 / 10)
            headers.fields += (headers.fields.empty() ? '[' : ',') + json;
    };
    std::size_t leftOut = 0;
    for (const ApiWarning &warning : warnings) {
        const bool fits = leftOut == 0
            && headers.sentences.size() + escapeForHeader(warning.text).size() + roomForCount <= maxBytes;
        if (fits || warning.isAdvisory)
            add(warning);
        else
            ++leftOut;
    }
    if (leftOut > 0)
        add(ApiWarning::of("left-out", "Further warnings are left out: " + std::to_string(leftOut) + '.')
                .with("count", jsonNumber(leftOut)));
    headers.fields += headers.fields.empty() ? "" : "]";
    return headers;
}

ApiWarnings WarningHeaders::parse() const
{
    ApiWarnings warnings;
    for (std::string_view rest = sentences; !rest.empty();) {
        warnings.push_back({std::string(rest.substr(0, rest.find(warningSeparator)))});
        rest.remove_prefix(std::min(warnings.back().text.size() + warningSeparator.size(), rest.size()));
    }
    const ConfigValue list = fields.empty() ? ConfigValue() : parseJsonOrNull(fields);
    for (const ConfigValue &entry : list.children) {
        if (entry.find("text"))
            warnings.push_back({stringMember(entry, "text"), entry, true});
        else if (entry.find("index") && countMember(entry, "index") < warnings.size())
            warnings[countMember(entry, "index")].fields = entry;
    }
    return warnings;
}

std::string printWarnings(const ApiWarnings &warnings)
{
    ConfigValue list{ConfigValue::Type::Array};
    for (const ApiWarning &warning : warnings)
        list.children.push_back(warning.with("text", warning.text).fields);
    return printCompact(list);
}

} // namespace nesoi
