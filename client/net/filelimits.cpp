// SPDX-FileCopyrightText: 2026 The Nesoi authors
// SPDX-License-Identifier: Apache-2.0

#include "net/filelimits.h"
#include "common/files/formats/configfile.h"
#include "common/text/encoding.h"
#include "net/dryrun.h"

#include <utility>

namespace nesoi::client
{

namespace
{

/// Nodes report ParseLimits as syntax errors, so only the text tells them from other ones.
bool namesParseLimit(std::string_view cause)
{
    return cause.contains("may be nested at most") || cause.contains("aliases may expand to at most");
}

bool exceedsDefaultLimits(std::string_view bytes, std::optional<ConfigFormat> format)
{
    if (bytes.size() > defaultMaxBody)
        return true;
    if (!format)
        return false;
    const Result<ConfigValue, SyntaxError> values = parseConfig(*format, decodeText(bytes).text, defaultFileLimits);
    return !values && namesParseLimit(values.error().cause);
}

bool isLikeStoredFile(std::string_view bytes, const ConfigValue &application)
{
    const std::optional<EffectiveFile> stored = effectiveFile(application);
    const std::string storedBytes = stored ? stored->file.bytes() : "";
    return stored && bytes.size() <= 2 * storedBytes.size() && exceedsDefaultLimits(storedBytes, stored->file.format);
}

} // namespace

std::optional<HttpResponse> checkFileLimits(Nodes &nodes, const std::string &application, std::string_view bytes,
                                            std::optional<ConfigFormat> format)
{
    if (!exceedsDefaultLimits(bytes, format))
        return std::nullopt;
    const std::string path = "/app/" + application;
    HttpResponse response = sendAndWait(nodes, comparisonRequest(path));
    if (response.status == 0)
        return response;
    if (response.status == 200 && isLikeStoredFile(bytes, parseResponse(response.body)))
        return std::nullopt;
    // As JSON, a file counts without its white space, so no other format lets a larger one pass.
    const std::string query = "?format=" + std::string(formatName(format.value_or(ConfigFormat::Json)));
    HttpRequest write = commandRequest("PUT", path + "/config" + query, std::string(bytes));
    write.contentType = "application/octet-stream"; // It names no format.
    response = checkContent(nodes, std::move(write));
    const bool isRefused = response.status == 0 || response.status == 413
        || (format && response.status == 400 && namesParseLimit(problemOf(response)));
    return isRefused ? std::optional(std::move(response)) : std::nullopt;
}

} // namespace nesoi::client
