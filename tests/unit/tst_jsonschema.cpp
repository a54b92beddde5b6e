// SPDX-FileCopyrightText: 2026 The Nesoi authors
// SPDX-License-Identifier: Apache-2.0

#include "common/files/formats/format.h"
#include "common/schema/jsonschema.h"
#include "common/values/jsonsyntax.h"

#include <QTest>

#include <array>
#include <future>

namespace tst_jsonschema
{

using namespace nesoi;

class JsonSchemaTest : public QObject
{
    Q_OBJECT

private Q_SLOTS:
    void violationsNamePlaceKeywordAndReason();
    void alternativesAreExplained();
    void reasonsQuoteNoValue();
    void theListOfViolationsIsLimited();
    void numbersAreExact();
    void patternsHaveTheMeaningOfEcmaScript();
    void extensionsOfPatternsAreRefused();
    void formatsAreChecked();
    void wrongKeywordsAreRefused();
    void theDialectDecidesAboutReferencesAndFormats();
    void keywordsOutsideOfTheirDialectAreRefused();
    void laterKeywordsNameTheirViolations();
    void unevaluatedKeywordsSeeOnlyWhatMatches();
    void anchorsAndDynamicReferencesAreResolved();
    void laterKeywordsStayWithinTheLimits();
    void untypedStringsCountAsWhatTheSchemaNeeds();
    void untypedStringsStayStringsIfTheyAreValid();
    void referencesAreResolved();
    void loopsAreRefused();
    void simplePatternsWorkOnLongStrings();
    void costlyPatternsAreStopped();
    void exponentialReferencesAreStopped();
    void anUnfinishedCheckIsNeverAVerdict();
    void largeCollectionsTakeNoQuadraticWork();
    void deepRecursionIsLimited();
    void hugeSchemasAreRefused();
    void threadsShareASchema();
};

ConfigValue json(const std::string &text)
{
    auto value = parseStrictJson(text);
    if (!value)
        qFatal("No JSON: %s", text.c_str());
    return *std::move(value);
}

/// Returns one line for each finding.
QByteArray print(const SchemaReport &report)
{
    std::vector<SchemaFinding> findings = report.violations;
    if (report.unfinished)
        findings.push_back(*report.unfinished);
    QByteArrayList lines;
    for (const SchemaFinding &finding : findings)
        lines << QByteArray::fromStdString(finding.pointer + " [" + finding.keyword + "] " + finding.reason).trimmed();
    return lines.join('\n');
}

SchemaReport report(const std::string &schema, const std::string &value, SchemaBudget budget = {})
{
    const auto compiled = JsonSchema::compile(json(schema));
    if (!compiled)
        qFatal("Refused: %s", print(compiled.error()).constData());
    return compiled->check(json(value), budget);
}

QByteArray check(const std::string &schema, const std::string &value, SchemaBudget budget = {})
{
    return print(report(schema, value, budget));
}

bool isValid(const std::string &schema, const std::string &value)
{
    return report(schema, value).isValid();
}

QByteArray errors(const std::string &schema)
{
    const auto compiled = JsonSchema::compile(json(schema));
    return compiled ? QByteArray() : print(compiled.error());
}

QByteArray checkUntyped(const std::string &schema, const std::string &value)
{
    SchemaBudget budget;
    return print(JsonSchema::compile(json(schema))->checkUntyped(json(value), budget));
}

bool has(const QByteArray &text, const char *part)
{
    return text.contains(part);
}

std::string asJson(const std::string &text)
{
    std::string out;
    appendJsonString(out, text);
    return out;
}

std::string withPattern(const std::string &pattern)
{
    return R"({"pattern": )" + asJson(pattern) + "}";
}

bool matches(const std::string &pattern, const std::string &text)
{
    return isValid(withPattern(pattern), asJson(text));
}

std::string repeated(const std::string &text, int count)
{
    return QByteArray::fromStdString(text).repeated(count).toStdString();
}

/// Joins count texts with commas. "%1" is the number of the text, and "%2" the next number.
std::string numbered(const std::string &text, int count)
{
    QByteArrayList parts;
    for (int index = 0; index < count; ++index) {
        parts << QByteArray::fromStdString(text)
                     .replace("%1", QByteArray::number(index))
                     .replace("%2", QByteArray::number(index + 1));
    }
    return parts.join(',').toStdString();
}

/// Returns a schema of count definitions, and a last one. "NEXT" in each is a reference to the next.
std::string chain(const char *link, int count, const std::string &last)
{
    const std::string definition = QByteArray(link).replace("NEXT", R"({"$ref": "#/definitions/%2"})").toStdString();
    return R"({"$ref": "#/definitions/0", "definitions": {)" + numbered(R"("%1": )" + definition, count) + ", "
        + asJson(std::to_string(count)) + ": " + last + "}}";
}

void JsonSchemaTest::violationsNamePlaceKeywordAndReason()
{
    const char *schema = R"({"required": ["name"], "additionalProperties": false, "dependencies": {"a/~": ["b"]},
        "properties": {
            "pool": {"properties": {"max": {"maximum": 100}, "min": {"type": ["integer", "null"]}}},
            "a/~": {"items": {"enum": ["on", 1]}, "uniqueItems": true, "maxItems": 1},
            "tags": {"propertyNames": {"maxLength": 2}}}})";
    QCOMPARE(check(schema, R"({"pool": {"max": 2000, "min": "1"}, "a/~": [1, 2, 1.0], "tags": {"abc": 1}, "x": 1})"),
             "/pool/max [maximum] must be at most 100\n"
             "/pool/min [type] must be an integer or null, not a string\n"
             "/a~1~0 [maxItems] must have at most 1 item\n"
             "/a~1~0/1 [enum] must be one of \"on\", 1\n"
             "/a~1~0/2 [uniqueItems] must differ from item 0\n"
             "[dependencies] must have the key \"b\", because it has \"a/~\"\n"
             "/tags/abc [propertyNames] has a name that must have at most 2 characters\n"
             "/x [additionalProperties] is not allowed\n"
             "[required] must have the key \"name\"");
}

void JsonSchemaTest::alternativesAreExplained()
{
    const char *nullable = R"({"anyOf": [{"type": "null"}, {"type": "integer", "minimum": 1}]})";
    QCOMPARE(check(nullable, "0"), "[minimum] must be at least 1");
    QCOMPARE(check(nullable, "true"),
             "[anyOf] must match one of 2 alternatives: (1) must be null, not a boolean; "
             "(2) must be an integer, not a boolean");
    const char *tagged = R"({"items": {"oneOf": [{"properties": {"kind": {"const": "file"}}, "required": ["path"]},
                                                 {"properties": {"kind": {"const": "tcp"}}, "required": ["port"]}]}})";
    QCOMPARE(check(tagged, R"([{"kind": "tcp"}])"), "/0 [required] must have the key \"port\"");
    QCOMPARE(check(tagged, R"([{"kind": "udp"}])"),
             "/0 [oneOf] must match one of 2 alternatives: (1) /kind must be \"file\"; (2) /kind must be \"tcp\"");
    QCOMPARE(check(tagged, R"([{"path": 1, "port": 1}])"),
             "/0 [oneOf] must match only one alternative, but matches 1 and 2");
}

void JsonSchemaTest::reasonsQuoteNoValue()
{
    const char *schema = R"({"uniqueItems": true, "contains": false, "items": {"type": "null", "enum": [1], "const": 2,
        "maxLength": 1, "pattern": "^x", "format": "uri", "maximum": 1, "multipleOf": 2, "not": true,
        "anyOf": [{"const": 1}, {"const": 2}]}})";
    const QByteArray text = check(schema, R"(["hunter2", "hunter2", 987653])");
    QCOMPARE(text.count('\n') + 1, 25);
    QVERIFY(!has(text, "hunter") && !has(text, "987653"));
}

void JsonSchemaTest::theListOfViolationsIsLimited()
{
    const char *schema = R"({"items": {"allOf": [{"type": "null"}, {"type": "null"}]}})";
    for (const int count : {100, 101}) {
        const SchemaReport result = report(schema, "[" + numbered("%1", count) + "]");
        QCOMPARE(result.violations.size(), SchemaReport::maxViolations);
        QCOMPARE(result.hasMore, count == 101);
    }
    const SchemaReport longNames = report(R"({"additionalProperties": {"items": false}})",
                                          "{" + asJson(repeated("k", 100'000)) + ": [" + numbered("1", 50) + "]}");
    QVERIFY(longNames.hasMore && longNames.violations.size() < 5);
    const auto wrong = JsonSchema::compile(json(R"({"allOf": [)" + numbered(R"({"$ref": "#/x"})", 101) + "]}"));
    QVERIFY(!wrong && wrong.error().hasMore);
}

void JsonSchemaTest::numbersAreExact()
{
    for (const char *integer : {"1.0", "-0.0", "1.5e1", "100e-2", "1e999999"})
        QVERIFY2(isValid(R"({"type": "integer"})", integer), integer);
    QCOMPARE(check(R"({"type": "integer"})", "1e-999999"), "[type] must be an integer, not a fraction");
    QVERIFY(isValid(R"({"multipleOf": 0.01})", "19.99"));
    QVERIFY(!isValid(R"({"multipleOf": 0.01})", "19.999"));
    QVERIFY(isValid(R"({"multipleOf": 1024})", "1e999999"));
    QVERIFY(!isValid(R"({"multipleOf": 7})", "1e999999"));
    QVERIFY(isValid(R"({"multipleOf": 999999999999999999})", "1999999999999999998"));
    QVERIFY(isValid(R"({"maximum": 18446744073709551614})", "18446744073709551614"));
    QVERIFY(!isValid(R"({"maximum": 18446744073709551614})", "18446744073709551615"));
    QVERIFY(isValid(R"({"exclusiveMinimum": -10, "exclusiveMaximum": 0})", "-9.99"));
    QVERIFY(!isValid(R"({"exclusiveMaximum": 0})", "-0"));
    QVERIFY(!isValid(R"({"const": 9007199254740993})", "9007199254740992"));
    QVERIFY(isValid(R"({"const": {"a": [100], "b": 0}})", R"({"b": -0.0, "a": [1e2]})"));
    QVERIFY(isValid(R"({"maxLength": 1e30})", R"("a")"));
    QVERIFY(report(R"({"maximum": 1})", "1e" + repeated("9", 30)).unfinished);
}

void JsonSchemaTest::patternsHaveTheMeaningOfEcmaScript()
{
    QVERIFY(!matches("^a$", "a\n"));
    QVERIFY(!matches("^.$", "\r") && !matches("^.$", "\u2028") && matches("^.$", "😀"));
    QVERIFY(!matches(R"(\d)", "٣") && !matches(R"(\w)", "é"));
    QVERIFY(matches(R"(^\s[\s]\S[\S]$)", "\u00A0\uFEFFé😀") && !matches(R"([\S])", "\u2003"));
    QVERIFY(matches(R"(^\v$)", "\v") && !matches(R"(\v)", "\n"));
    QVERIFY(matches(R"(^\u00e9\uD83D\uDE00\u{1F600}\p{Lu}[\p{L}-]$)", "é😀😀Ä-"));
    QVERIFY(matches(R"(^[\w-.]+$)", "a-b.c") && !matches(R"(^[+-\d]$)", ","));
    QVERIFY(matches("^[^][[][.a.]$", "\n[.") && !matches("[]", "a") && matches("^[]*$", ""));
    QVERIFY(matches("^a{,2}b{2}$", "a{,2}bb"));
    QVERIFY(matches("^(?!-)(?<name>[a-z-]+)(?<!-)$", "a-b") && !matches("^(?!-)", "-"));
    QVERIFY(matches(R"(^\(*[(*]$)", "((*"));
    QVERIFY(matches(".*b", "a\nb") && matches(".*", "") && matches("", ""));
}

void JsonSchemaTest::extensionsOfPatternsAreRefused()
{
    for (const char *pattern : {"(*LIMIT_MATCH=999999999)a", "(*UCP)a", "a(*SKIP)", "(?i)a", "(?R)", "(?C1)", "(a)\\1",
                                "\\Qa", "\\C", "\\X", "\\Aa", "[[:alpha:]]", "(", "[", "\\", "\\c", "\\p{", "a{99999}"})
        QVERIFY2(has(errors(withPattern(pattern)), "/pattern [pattern] is not a supported pattern: "), pattern);
    QVERIFY(has(errors(R"({"patternProperties": {"(": {}}})"), "/patternProperties/( [patternProperties] is not"));
}

void JsonSchemaTest::formatsAreChecked()
{
    const std::vector<std::array<const char *, 3>> examples{
        {"date", "2028-02-29", "2100-02-29"},
        {"time", "23:59:60.5+01:00", "23:59:00"},
        {"date-time", "2026-12-31T23:59:00Z", "2026-04-31T23:59:00Z"},
        {"ipv4", "10.0.0.255", "10.0.0.256"},
        {"ipv6", "2001:db8::10.0.0.1", "1::2::3"},
        {"hostname", "db-1.example.org", "-db.example.org"},
        {"email", "a.b+c@example.org", "a..b@example.org"},
        {"uri", "jdbc:postgresql://db:5432/shop?ssl=true", "/no/scheme"},
        {"uri", "https://me:pw@[::1]:443/a%20b#c", "https://example.org/a b"},
        {"uri-reference", "../a?b", "\\a"},
    };
    for (const auto &[format, good, bad] : examples) {
        const std::string schema = R"({"format": )" + asJson(format) + "}";
        QVERIFY2(isValid(schema, asJson(good)), good);
        QVERIFY2(has(check(schema, asJson(bad)), "[format] must be a"), bad);
    }
    QVERIFY(isValid(R"({"format": "password"})", R"("")"));
}

void JsonSchemaTest::wrongKeywordsAreRefused()
{
    QCOMPARE(errors(R"({"properties": {"a": {"required": "x", "minLength": -1}}, "items": [1], "allOf": []})"),
             "/properties/a/required [type] must be an array, not a string\n"
             "/properties/a/minLength [minimum] must be at least 0\n"
             "/items/0 [type] must be an object or a boolean, not a number\n"
             "/allOf [minItems] must have at least 1 item");
    QVERIFY(has(errors(R"({"type": "int"})"), "/type [enum] must be one of \"object\", "));
    for (const char *schema : {"null", "[]", R"({"multipleOf": 0})", R"({"multipleOf": 1234567890123456789})",
                               R"({"exclusiveMinimum": true})", R"({"$ref": 1})", R"({"dependencies": {"a": [1]}})",
                               R"({"required": ["a", "a"]})", R"({"minimum": 1e9999999999999999})"})
        QVERIFY2(!errors(schema).isEmpty(), schema);
    QCOMPARE(errors(R"({"x-note": {"type": 1}, "deprecated": true, "default": {"$ref": "other.json"}})"), "");
}

void JsonSchemaTest::theDialectDecidesAboutReferencesAndFormats()
{
    struct Row {
        std::string beginning;
        bool isPlain, checksBesideReference, checksFormat;
    };
    const std::string draft7 = R"("$schema": "http://json-schema.org/draft-07/schema#",)";
    for (const Row &row : std::vector<Row>{
             {"", true, false, true},
             {R"("deprecated": true, "const": ["a", "b"], "default": {"$defs": 1}, "properties": {"$defs": {}},)", true,
              false, true},
             {draft7, true, false, true},
             {draft7 + R"("$defs": {},)", false, false, true},
             {R"("$defs": {},)", false, true, true},
             {R"("$schema": "http://json-schema.org/schema#",)", false, true, true},
             {R"("$schema": "https://json-schema.org/draft/2020-12/schema",)", false, true, false},
             {R"("$schema": "https://json-schema.org/draft/2019-09/schema",)", false, true, false},
         }) {
        const std::string schema = "{" + row.beginning + R"("definitions": {"any": {}},
                "items": [{"$ref": "#/definitions/any", "maxLength": 0}, {"format": "uri"}]})";
        const QByteArray violations = check(schema, R"(["a", "b"])");
        QVERIFY2(JsonSchema::compile(json(schema))->isPlainDraft7() == row.isPlain, schema.c_str());
        QVERIFY2(has(violations, "maxLength") == row.checksBesideReference, schema.c_str());
        QVERIFY2(has(violations, "format") == row.checksFormat, schema.c_str());
    }
    const std::string nested = R"({"$defs": {"any": {}}, "prefixItems": [{)" + draft7
        + R"("not": {"$ref": "#/$defs/any", "type": "null"}}, {"not": {"$ref": "#/$defs/any", "type": "null"}}]})";
    QCOMPARE(check(nested, "[1, 1]"), "/0 [not] must not match the schema of \"not\"");
}

void JsonSchemaTest::keywordsOutsideOfTheirDialectAreRefused()
{
    QVERIFY(has(errors(R"({"$schema": "http://json-schema.org/draft-07/schema#", "not": {"prefixItems": [true]}})"),
                "/not/prefixItems [prefixItems] is a keyword of a later draft than 7: set \"$schema\" to"));
    QVERIFY(has(errors(R"({"$schema": "http://json-schema.org/draft-04/schema#"})"), "must name a supported draft"));
    QVERIFY(has(errors(R"({"$recursiveRef": "#"})"), "only in draft 2019-09"));
    QVERIFY(has(errors(R"({"prefixItems": [true], "items": [true]})"), "cannot stand beside"));
    for (const char *keyword :
         {"$anchor", "$defs", "$dynamicAnchor", "$dynamicRef", "$vocabulary", "contentSchema", "dependentRequired",
          "dependentSchemas", "maxContains", "minContains", "prefixItems", "unevaluatedItems", "unevaluatedProperties"})
        QVERIFY2(has(errors(R"({"$ref": "#/x", "x": {)" + asJson(keyword) + ": -1}}"), "] must be "), keyword);
    QVERIFY(has(errors(R"({"$defs": {"a": {"$anchor": "x"}, "b": {"$dynamicAnchor": "x"}}})"), "must differ"));
    QVERIFY(has(errors(R"({"$anchor": "/a"})"), "must match the pattern"));
}

void JsonSchemaTest::laterKeywordsNameTheirViolations()
{
    const char *list = R"({"prefixItems": [{"type": "string"}], "items": {"type": "integer"},
        "contains": {"const": 1}, "minContains": 2, "maxContains": 3})";
    QCOMPARE(check(list, R"(["a", 1, 1])"), "");
    QCOMPARE(check(list, R"([1, "a"])"),
             "/0 [type] must be a string, not a number\n/1 [type] must be an integer, not a string\n"
             "[minContains] must have at least 2 matching items");
    QCOMPARE(check(list, R"(["a", 1, 1, 1, 1])"), "[maxContains] must have at most 3 matching items");
    QVERIFY(isValid(R"({"contains": false, "minContains": 0})", "[1]"));
    QCOMPARE(
        check(R"({"dependentRequired": {"a": ["b"]}, "dependentSchemas": {"a": {"minProperties": 2}}})", R"({"a": 1})"),
        "[dependentRequired] must have the key \"b\", because it has \"a\"\n"
        "[minProperties] must have at least 2 members");
    const char *letters = R"({"$defs": {}, "pattern": "^\\p{Letter}\\P{General_Category=Decimal_Number}\\\\p{Mark}$"})";
    QVERIFY(isValid(letters, R"("ä-\\p{Mark}")") && !isValid(letters, R"("ä1\\p{Mark}")"));
}

void JsonSchemaTest::unevaluatedKeywordsSeeOnlyWhatMatches()
{
    const char *object = R"({"unevaluatedProperties": false, "$ref": "#/$defs/base",
        "$defs": {"base": {"properties": {"a": {"properties": {"x": true}, "unevaluatedProperties": true}}}},
        "anyOf": [true, {"properties": {"b": {"const": 1}}}], "if": {"properties": {"c": {"const": 1}}}})";
    QCOMPARE(check(object, R"({"a": {"x": 1, "y": 1}, "b": 1, "c": 1})"), "");
    QCOMPARE(check(object, R"({"a": {"x": 1}, "b": 2, "c": 2, "x": 1})"),
             "/b [unevaluatedProperties] is not allowed\n/c [unevaluatedProperties] is not allowed\n"
             "/x [unevaluatedProperties] is not allowed");
    QCOMPARE(check(R"({"allOf": [{"prefixItems": [true]}], "contains": {"const": 1}, "unevaluatedItems": false})",
                   "[0, 1, 2, 1]"),
             "/2 [unevaluatedItems] is not allowed");
    QVERIFY(!isValid(R"({"properties": {"a": true}, "allOf": [{"unevaluatedProperties": false}]})", R"({"a": 1})"));
    QVERIFY(isValid(R"({"allOf": [{"unevaluatedProperties": true}], "unevaluatedProperties": false})", R"({"a": 1})"));
}

void JsonSchemaTest::anchorsAndDynamicReferencesAreResolved()
{
    const char *schema = R"({"prefixItems": [{"$ref": "ports"}, {"$ref": "list"}, {"$ref": "#flag"}], "$defs": {
        "flag": {"$anchor": "flag", "type": "boolean"},
        "list": {"$id": "list", "items": {"$dynamicRef": "#item"},
                 "$defs": {"item": {"$dynamicAnchor": "item", "type": "string"}}},
        "ports": {"$id": "ports", "$ref": "list", "$defs": {"item": {"$dynamicAnchor": "item", "type": "integer"}}}}})";
    QCOMPARE(check(schema, R"([[1], ["a"], true])"), "");
    QCOMPARE(report(schema, R"([["a"], [1], 1])").violations.size(), 3U);
    const char *meta = R"({"$ref": "https://json-schema.org/draft/2020-12/schema"})";
    QVERIFY(isValid(meta, R"({"$defs": {"a": {}}})") && !isValid(meta, R"({"$defs": {"a": 1}})"));
    QVERIFY(isValid(R"({"$ref": "http://json-schema.org/draft-07/schema#"})", R"({"$defs": 1})"));
}

void JsonSchemaTest::laterKeywordsStayWithinTheLimits()
{
    for (const char *schema : {R"({"$ref": "#", "minContains": 1})", R"({"$dynamicRef": "#"})",
                               R"({"dependentSchemas": {"a": {"$ref": "#"}}})"})
        QVERIFY2(has(errors(schema), "endless loop"), schema);
    QVERIFY(has(check(R"({"$dynamicAnchor": "a", "$dynamicRef": "#a", "unevaluatedItems": true})", "[1]"),
                "nested too deeply"));
    QVERIFY(isValid(R"({"$dynamicAnchor": "a", "unevaluatedItems": {"$dynamicRef": "#a"}})",
                    repeated("[", 1000) + repeated("]", 1000)));
    constexpr int count = 5000;
    QCOMPARE(check(R"({"unevaluatedProperties": false, "allOf": [{"properties": {)" + numbered(R"("%1": true)", count)
                       + "}}]}",
                   "{" + numbered(R"("%1": 1)", count) + "}", {count * 30}),
             "");
}

void JsonSchemaTest::untypedStringsCountAsWhatTheSchemaNeeds()
{
    const auto checkValue = [](const std::string &rule, const std::string &text) {
        return checkUntyped(R"({"$defs": {"n": {"type": "integer"}}, "items": )" + rule + "}",
                            "[" + asJson(text) + "]");
    };
    for (const char *rule : {R"({"type": "integer", "maximum": 100})", R"({"$ref": "#/$defs/n", "maximum": 100})",
                             R"({"allOf": [{"maximum": 100}, {"$ref": "#/$defs/n"}]})",
                             R"({"anyOf": [{"type": "null"}, {"type": "number", "maximum": 100}]})"}) {
        QCOMPARE(checkValue(rule, "80"), "");
        QCOMPARE(checkValue(rule, "101"), "/0 [maximum] must be at most 100");
        for (const char *text : {"", "080", "+80", " 80", "80.", "0x50", "true", "8 0", "-", "1e9999999999999999"})
            QVERIFY2(has(checkValue(rule, text), "not a string"), text);
    }
    QCOMPARE(checkValue(R"({"type": "integer"})", "1.5"), "/0 [type] must be an integer, not a fraction");
    QCOMPARE(checkValue(R"({"type": "boolean", "const": false})", "false"), "");
    QCOMPARE(checkValue(R"({"type": "boolean"})", "1"), "/0 [type] must be a boolean, not a string");
    QCOMPARE(checkValue(R"({"enum": ["auto", 4]})", "4"), "");
    QCOMPARE(checkValue(R"({"oneOf": [{"type": "string", "const": "auto"}, {"type": "integer"}]})", "4"), "");

    const char *conditional = R"({"allOf": [
        {"if": {"properties": {"TLS": {"const": true}}}, "then": {"properties": {"PORT": {"type": "integer"}}}},
        {"properties": {"TLS": {"type": "boolean"}, "PORT": {"minimum": 443}}}]})";
    QCOMPARE(checkUntyped(conditional, R"({"PORT": "80", "TLS": "true"})"), "/PORT [minimum] must be at least 443");
    const char *tagged = R"({"oneOf": [
        {"properties": {"KIND": {"const": "a"}, "V": {"type": "integer"}}},
        {"properties": {"KIND": {"const": "b"}, "V": {"type": "string"}, "N": {"type": "integer", "maximum": 1}}}]})";
    QCOMPARE(checkUntyped(tagged, R"({"V": "5", "N": "1", "KIND": "b"})"), "");
    QCOMPARE(checkUntyped(tagged, R"({"V": "5", "N": "2", "KIND": "b"})"), "/N [maximum] must be at most 1");
}

void JsonSchemaTest::untypedStringsStayStringsIfTheyAreValid()
{
    for (const char *schema :
         {R"({"type": ["integer", "string"], "maximum": 1})", R"({"not": {"type": "integer"}})",
          R"({"oneOf": [{"type": "integer"}, {"type": "string"}]})", R"({"if": {"type": "integer"}, "then": false})",
          R"({"anyOf": [{"type": "integer"}, {"pattern": "^8"}], "maximum": 1})", R"({"enum": [1, "80"]})"})
        QVERIFY2(checkUntyped(schema, R"("80")").isEmpty(), schema);
}

void JsonSchemaTest::referencesAreResolved()
{
    const char *schema = R"({"$id": "https://example.org/a/root.json",
        "items": [{"$ref": "b/port.json"}, {"$ref": "#flag"}, {"$ref": "root.json#/x/a~1%25/0"}],
        "definitions": {"port": {"$id": "/a/b/port.json", "allOf": [{"$ref": "#/x"}], "x": {"type": "integer"}},
                        "flag": {"$id": "#flag", "type": "boolean"}},
        "x": {"a/%": [{"type": "null"}]}})";
    QVERIFY(isValid(schema, "[1, true, null]"));
    QCOMPARE(report(schema, R"(["", "", ""])").violations.size(), 3U);
    for (const char *uri : {"other.json", "http://127.0.0.1:1/a.json#/b", "file:///a.json"})
        QVERIFY2(has(errors(R"({"$ref": )" + asJson(uri) + "}"), "/$ref [$ref] refers to another document"), uri);
    QCOMPARE(errors(R"({"$ref": "#/a"})"), "/$ref [$ref] refers to \"#/a\", which the schema does not have");
    QCOMPARE(errors(R"({"allOf": [{"$ref": "#/x"}, {"$ref": "#/x"}], "x": {"not": 1}})"),
             "/x/not [type] must be an object or a boolean, not a number");
    QVERIFY(has(errors(R"({"$ref": "#/dependencies/a", "dependencies": {"a": ["b"]}})"), "not an array"));
    QVERIFY(has(errors(R"({"allOf": [{"$id": "#a"}, {"$id": "#a"}]})"), "/allOf/1/$id [$id] must differ"));
}

void JsonSchemaTest::loopsAreRefused()
{
    QVERIFY(has(errors(R"({"allOf": [{"$ref": "#"}]})"), "/allOf/0/$ref [$ref] is part of an endless loop"));
    for (const char *schema :
         {R"({"$ref": "#"})", R"({"anyOf": [true, {"$ref": "#"}]})", R"({"oneOf": [{"not": {"$ref": "#"}}]})",
          R"({"if": {"$ref": "#"}})", R"({"if": true, "else": {"$ref": "#"}})",
          R"({"dependencies": {"a": {"$ref": "#"}}})",
          R"({"definitions": {"a": {"$ref": "#/definitions/b"}, "b": {"$ref": "#/definitions/a"}}})"})
        QVERIFY2(has(errors(schema), "endless loop"), schema);
    QVERIFY(isValid(R"({"items": {"$ref": "#"}, "propertyNames": {"$ref": "#"}})", R"([[{"a": 1}]])"));
}

void JsonSchemaTest::simplePatternsWorkOnLongStrings()
{
    const std::string letters = repeated("a", 1'000'000);
    QVERIFY(matches("^[a-z]+$", letters));
    QCOMPARE(check(withPattern("^[a-z]+$"), asJson(letters + "!")), "[pattern] must match the pattern \"^[a-z]+$\"");
    QVERIFY(!report(withPattern(".*a.b.*"), asJson(letters)).unfinished);
}

void JsonSchemaTest::costlyPatternsAreStopped()
{
    const auto isStopped = [](const std::string &pattern, const std::string &text) {
        return has(check(withPattern(pattern), asJson(text), {1'000'000}), "the pattern takes too many steps");
    };
    QVERIFY(isStopped("^(a+)+$", repeated("a", 50) + "!"));
    // PCRE2's own limit would count nothing of these.
    QVERIFY(isStopped("[a-z]+[12]", repeated("a", 100'000)));
    QVERIFY(isStopped("[a-z]{60000}", repeated(repeated("a", 59'999) + "!", 3)));
    QVERIFY(isStopped("(?<=a{60000})", repeated("a", 50'000)));
    QVERIFY(isStopped("^[" + repeated("\\p{Lu}", 1000) + "é]+$", repeated("é", 100'000)));
    QVERIFY(has(check(withPattern("^(a|b)+$"), asJson(repeated("a", 1'000'000))), "needs too much memory"));
}

void JsonSchemaTest::exponentialReferencesAreStopped()
{
    for (const char *link : {R"({"allOf": [NEXT, NEXT]})", R"({"oneOf": [NEXT, NEXT]})"}) {
        QCOMPARE(check(chain(link, 60, "true"), "1", {100'000}),
                 "[] could not be checked: the check takes too many steps; simplify the schema");
    }
}

void JsonSchemaTest::anUnfinishedCheckIsNeverAVerdict()
{
    const auto schema = JsonSchema::compile(json(R"({"not": {"not": {"contains": {"pattern": "^b"}}},
        "if": {"uniqueItems": true}, "else": false, "oneOf": [{"items": {"const": "a"}}, {"items": {"minLength": 1}}],
        "items": {"anyOf": [{"type": "string"}, {"propertyNames": {"enum": ["c"]}, "required": ["c"]}]}})"));
    const ConfigValue value = json(R"(["a", "b", {"c": 1}])");
    SchemaBudget plenty;
    QVERIFY(schema->check(value, plenty).isValid());
    const std::uint64_t needed = SchemaBudget{}.steps - plenty.steps;
    for (std::uint64_t steps = 0; steps <= needed; ++steps) {
        SchemaBudget budget{steps};
        const SchemaReport result = schema->check(value, budget);
        QVERIFY(result.violations.empty());
        QCOMPARE(result.unfinished.has_value(), steps < needed);
        QCOMPARE(budget.steps, 0U);
    }
}

void JsonSchemaTest::largeCollectionsTakeNoQuadraticWork()
{
    constexpr int count = 5000;
    constexpr SchemaBudget budget{count * 100};
    const std::string numbers = "[" + numbered("%1", count) + "]";
    QCOMPARE(check(R"({"uniqueItems": true, "items": {"enum": )" + numbers + "}}", numbers, budget), "");
    QCOMPARE(check(R"({"properties": {)" + numbered(R"("%1": true)", count) + R"(}, "required": [)"
                       + numbered(R"("%2")", count) + "]}",
                   "{" + numbered(R"("%1": 1)", count) + "}", budget),
             "[required] must have the key \"5000\"");
}

void JsonSchemaTest::deepRecursionIsLimited()
{
    const std::string deepest = repeated("[", 1000) + repeated("]", 1000);
    QVERIFY(isValid(R"({"anyOf": [{"type": "null"}, {"type": "array", "items": {"$ref": "#"}}]})", deepest));
    QVERIFY(isValid(repeated(R"({"not": )", 998) + "{}" + repeated("}", 998), "1"));
    QCOMPARE(check(chain("NEXT", 5000, R"({"type": "null"})"), "1"), "[type] must be null, not a number");
    QVERIFY(has(check(R"({"items": {"anyOf": [{"oneOf": [{"allOf": [{"anyOf": [{"$ref": "#"}]}]}]}]}})", deepest),
                "could not be checked: the schema and the value are nested too deeply"));
}

void JsonSchemaTest::hugeSchemasAreRefused()
{
    QVERIFY(has(errors(R"({"allOf": [)" + numbered("{}", 20'000) + "]}"), "has more than 20000 subschemas"));
    QVERIFY(has(errors(R"({"allOf": [)" + numbered(withPattern("(a?){1000}%1"), 200) + "]}"), "too large patterns"));
    QVERIFY(has(errors(withPattern(repeated("a", 9000))), "more than 8192 bytes"));
    QVERIFY(has(errors(R"({"$id": )" + asJson(repeated("a", 3000)) + "}"), "more than 2000 bytes"));
    QVERIFY(JsonSchema::compile(json(withPattern("(a?){1000}")))->memory() > 10'000);
}

void JsonSchemaTest::threadsShareASchema()
{
    const JsonSchema schema = *JsonSchema::compile(json(R"({"items": {"pattern": "^a\\d{1,3}$"}})"));
    const ConfigValue value = json("[" + numbered(R"("a%1")", 1001) + "]");
    const auto run = [&] {
        SchemaBudget budget;
        return schema.check(value, budget).violations;
    };
    auto other = std::async(std::launch::async, run);
    const auto violations = run();
    QCOMPARE(violations.size(), 1U);
    QVERIFY(other.get() == violations);
}

QTEST_GUILESS_MAIN(JsonSchemaTest)

} // namespace tst_jsonschema

#include "tst_jsonschema.moc"
