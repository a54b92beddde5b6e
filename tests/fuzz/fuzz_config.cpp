// SPDX-FileCopyrightText: 2026 The Nesoi authors
// SPDX-License-Identifier: Apache-2.0

#include "common/files/advice/warnings.h"
#include "fuzzing.h"
#include "resource/application.h"

#include <nlohmann/json.hpp>

#include <algorithm>

using namespace nesoi;

namespace
{

template <ConfigFormat format>
void fuzzFile(QByteArrayView input)
{
    constexpr DocumentLimits limits{.maxFileBytes = 64 * 1024};
    if (input.size() > limits.maxFileBytes)
        return;
    const auto members = parseFileMembers(format, input, limits);
    if (!members) {
        const Problem &problem = members.error();
        require(format != ConfigFormat::Text, "every file is a text");
        require(problem.type == "bad-syntax" && isUtf8(asStd(problem.detail)), "a refusal names the place, in UTF-8");
        return;
    }
    const ResourcePath path = *ResourcePath::parse("/app/shop");
    auto document = replaceConfigFile(path, {}, *members);
    require(document.ok(), "a valid file makes a document");
    const std::string header
        = WarningHeaders::of(takeWarnings(*document, R"({"properties":{"a":{"properties":{"b":{}}}}})")).sentences;
    require(header.size() <= maxWarningHeaderBytes
                && std::ranges::all_of(header, [](char c) { return c >= ' ' && c <= '~'; }),
            "the warnings fit into a header");
    const auto stored = storedFile(document->text);
    require(stored && stored->file.bytes() == asStd(input), "the file comes back byte for byte");
    const auto again = parseDocument(path, document->text, limits);
    require(again && again->text == document->text, "the document can be sent back");
}

/// Compares the parser and the merge patch with those of another library.
void fuzzStrictJson(QByteArrayView input)
{
    using nlohmann::json;
    const auto value = parseStrictJson(asStd(input), {.maxDepth = 64});
    if (!value)
        return;
    if (const auto effective = effectiveFile(*value))
        require(isUtf8(effective->file.text), "any document has a file in UTF-8");
    json expected = json::parse(asStd(input), nullptr, false);
    if (expected.is_discarded()) // A number is out of its range.
        return;
    require(json::parse(printIndented(*value)) == expected, "nothing is lost");
    if (!expected.is_array() || expected.size() != 2)
        return;
    ConfigValue patched = value->children[0];
    applyMergePatch(patched, value->children[1]);
    expected[0].merge_patch(expected[1]);
    require(json::parse(printCompact(patched)) == expected[0], "a merge patch has the same result");
}

} // namespace

extern "C" int LLVMFuzzerTestOneInput(const uint8_t *data, size_t size)
{
    using enum ConfigFormat;
    return feedOneOf(std::array{fuzzFile<Json>, fuzzFile<Yaml>, fuzzFile<Toml>, fuzzFile<Properties>, fuzzFile<Env>,
                                fuzzFile<Ini>, fuzzFile<Text>, fuzzStrictJson},
                     data, size);
}
