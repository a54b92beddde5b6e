// SPDX-FileCopyrightText: 2026 The Nesoi authors
// SPDX-License-Identifier: Apache-2.0

#include "common/files/formats/format.h"
#include "common/schema/jsonschema.h"
#include "common/text/encoding.h"
#include "fuzzing.h"

using namespace nesoi;

namespace
{

void requireReadable(const SchemaReport &report)
{
    require(report.violations.size() <= SchemaReport::maxViolations, "the list of violations is limited");
    for (const SchemaFinding &finding : report.violations)
        require(isUtf8(finding.pointer) && isUtf8(finding.reason) && !finding.reason.empty(), "a reason is UTF-8");
}

void fuzzPair(const ConfigValue &source, const ConfigValue &value)
{
    const auto schema = JsonSchema::compile(source);
    if (!schema) {
        require(!schema.error().violations.empty(), "a refusal has a reason");
        return requireReadable(schema.error());
    }
    SchemaBudget budget{100'000};
    const SchemaReport report = schema->check(value, budget);
    requireReadable(report);
    SchemaBudget little{200};
    const SchemaReport early = schema->check(value, little);
    require(early.unfinished || early.violations == report.violations, "the budget changes no verdict");
    require(early.violations.empty() || !report.violations.empty(), "a violation is certain");
    SchemaBudget again{100'000};
    const SchemaReport untyped = schema->checkUntyped(value, again);
    requireReadable(untyped);
    require(!report.isValid() || untyped.violations.empty(), "what is valid with its strings stays valid");
}

/// The input is an array of a schema and a value.
void fuzzSchema(QByteArrayView input)
{
    const std::string_view text(input.data(), static_cast<size_t>(input.size()));
    if (!isUtf8(text))
        return;
    if (const auto pair = parseStrictJson(text); pair && pair->children.size() == 2)
        fuzzPair(pair->children[0], pair->children[1]);
}

/// The first line of the input is a pattern, and the rest is a text.
void fuzzPattern(QByteArrayView input)
{
    const std::string text(input.begin(), input.end());
    const size_t end = text.find('\n');
    if (end == std::string::npos || !isUtf8(text))
        return;
    ConfigValue schema{ConfigValue::Type::Object};
    schema.set("pattern", ConfigValue::string(text.substr(0, end)));
    fuzzPair(schema, ConfigValue::string(text.substr(end + 1)));
}

} // namespace

extern "C" int LLVMFuzzerTestOneInput(const uint8_t *data, size_t size)
{
    return feedOneOf(std::array{fuzzSchema, fuzzPattern}, data, size);
}
