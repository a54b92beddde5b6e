// SPDX-FileCopyrightText: 2026 The Nesoi authors
// SPDX-License-Identifier: Apache-2.0

#include "../unit/randomedits.h"
#include "common/files/editing/editing.h"
#include "fuzzing.h"

#include <functional>

using namespace nesoi;

namespace
{

void checkOutline(const SourceEntry &entry, size_t size)
{
    require(entry.begin <= entry.keyEnd && entry.keyEnd <= entry.tagBegin && entry.tagBegin <= entry.valueBegin
                && entry.valueBegin <= entry.end && entry.end <= size,
            "the places of an entry are in order, and inside of the text");
    for (const SourceEntry &child : entry.children)
        checkOutline(child, size);
}

void fuzzEdits(const ConfigFile &file)
{
    constexpr ParseLimits limits{.maxDepth = 64, .maxAliasBytes = 1U << 16U};
    const auto source = parseSource(file.format, file.text, limits);
    if (!source)
        return;
    checkOutline(source->outline, file.text.size());
    require(printCompact(source->values) == printCompact(*parseConfig(file.format, file.text)),
            "an outline changes no value");
    RandomEdits edits(file.format, file.encoding, std::uint32_t(std::hash<std::string>()(file.text)));
    ConfigValue wanted = source->values;
    if (wanted.type < ConfigValue::Type::Array)
        wanted = {ConfigValue::Type::Object};
    for (int changes = edits.below(4); changes >= 0; --changes)
        edits.change(wanted);
    const auto edited = editFile(
        file, [&wanted](ConfigValue &values) { values = wanted; }, limits);
    if (!edited)
        return require(isUtf8(edited.error().detail) && !edited.error().detail.empty(), "a refusal has a reason");
    const auto values = parseConfig(file.format, decodeText(edited->file.bytes()).text);
    require(values && haveSameValues(*values, wanted), "the bytes of the new file have the wanted values");
    require(file.format != ConfigFormat::Json || !parseStrictJson(file.text) || parseStrictJson(edited->file.text),
            "strict JSON stays strict");
    if (const auto merged = mergeFiles(edited->file, file))
        require(parseConfig(merged->format, merged->text).ok(), "a merged file is valid");
}

} // namespace

extern "C" int LLVMFuzzerTestOneInput(const uint8_t *data, size_t size)
{
    using enum ConfigFormat;
    const DecodedText decoded = decodeText({reinterpret_cast<const char *>(data), size});
    for (const ConfigFormat format : {Json, Yaml, Toml, Properties, Env, Ini})
        fuzzEdits({format, decoded.encoding, decoded.text});
    return 0;
}
