// SPDX-FileCopyrightText: 2026 The Nesoi authors
// SPDX-License-Identifier: Apache-2.0

#include "base/parsedfile.h"

#include "common/files/formats/configfile.h"
#include "common/files/masking/secrets.h"
#include "common/files/patches/patches.h"
#include "common/text/encoding.h"

#include <utility>

namespace nesoi::client
{

namespace
{

/// Removes what toml++ quotes of a file. The other parsers quote nothing.
std::string withoutQuotedText(std::string cause)
{
    cause = cause.substr(0, cause.find(", saw"));
    const std::size_t first = cause.find('\'');
    if (first != std::string::npos && !cause.substr(0, first).contains("expected"))
        cause.replace(first, cause.rfind('\'') + 1 - first, secretMask);
    return cause;
}

} // namespace

Result<ConfigValue, Error> withConfigFile(ConfigValue document, std::string_view bytes, ConfigFormat format)
{
    Result<ConfigValue, SyntaxError> result = withParsedFile(std::move(document), bytes, format);
    if (!result)
        return Error{result.error().message() + '.'};
    return *std::move(result);
}

Result<ConfigValue, SyntaxError> withParsedFile(ConfigValue document, std::string_view bytes, ConfigFormat format)
{
    DecodedText decoded = decodeText(bytes);
    Result<ConfigValue, SyntaxError> config = parseConfig(format, decoded.text);
    if (!config) {
        SyntaxError error = config.error();
        if (format == ConfigFormat::Toml)
            error.cause = withoutQuotedText(error.cause);
        return error;
    }
    ConfigValue file = ConfigFile{format, decoded.encoding, std::move(decoded.text)}.toMember(*config);
    ConfigValue patches = patchesOf(document);
    document.type = ConfigValue::Type::Object;
    document.set("config", *std::move(config));
    document.set("config_file", std::move(file));
    if (!patches.children.empty())
        setPatches(document, std::move(patches));
    return document;
}

} // namespace nesoi::client
