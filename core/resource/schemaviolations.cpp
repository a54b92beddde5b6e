// SPDX-FileCopyrightText: 2026 The Nesoi authors
// SPDX-License-Identifier: Apache-2.0

#include "resource/schemaviolations.h"

#include "common/files/formats/format.h"
#include "common/schema/applicationcheck.h"
#include "common/text/encoding.h"
#include "resource/canonicaljson.h"

#include <QByteArrayList>

#include <utility>
#include <vector>

namespace nesoi
{

namespace
{

/// Words findings for the members `detail` and `errors` of a Problem.
class FindingList
{
public:
    /// root: the pointer of what was checked.
    FindingList(const std::string &root, const std::vector<SchemaFinding> &findings, bool hasMore)
    {
        constexpr qsizetype maxBytes = 512 * 1024;
        for (auto finding = findings.begin(); finding != findings.end() && m_errors.size() <= maxBytes; ++finding)
            add(root + finding->pointer, *finding);
        m_hasMore = hasMore || m_count < std::ssize(findings);
    }

    /// beginning: of the sentence that names the first places.
    [[nodiscard]] Problem toProblem(int status, QByteArray type, const QByteArray &beginning) const
    {
        QByteArray detail = beginning + ": " + m_first.join("; ");
        if (m_count > m_first.size())
            detail += "; and " + QByteArray::number(m_count - m_first.size()) + " more";
        detail += m_hasMore ? ". There may be more than `errors` lists." : ".";
        return {.status = status, .type = std::move(type), .detail = detail, .errors = '[' + m_errors + "\n  ]"};
    }

private:
    void add(const std::string &pointer, const SchemaFinding &finding)
    {
        constexpr qsizetype maxInDetail = 3;
        m_errors += (m_count > 0 ? "," : "") + ("\n    {\n      \"detail\": " + jsonString(finding.reason));
        if (finding.patch)
            m_errors += ",\n      \"for\": " + jsonString(*finding.patch);
        m_errors += ",\n      \"keyword\": " + jsonString(finding.keyword)
            + ",\n      \"pointer\": " + jsonString(pointer) + "\n    }";
        // Compat(0.2.0): The client and the console look for "POINTER finding", with one space between them.
        if (++m_count <= maxInDetail)
            m_first.append(toByteArray((pointer.empty() ? "the top level" : abbreviate(pointer))
                                       + (finding.patch ? " (for " + abbreviate(*finding.patch) + ") " : " ")
                                       + abbreviate(finding.reason)));
    }

    QByteArray m_errors;
    QByteArrayList m_first;
    qsizetype m_count = 0;
    bool m_hasMore = false;
};

} // namespace

Result<JsonSchema, Problem> compileSchemaText(QByteArrayView text)
{
    const auto value = parseStrictJson(asStd(text));
    if (!value)
        return Problem{400, "bad-schema", "Correct the schema at " + toByteArray(value.error().message()) + '.'};
    auto schema = JsonSchema::compile(*value);
    if (schema)
        return *std::move(schema);
    return FindingList("", schema.error().violations, schema.error().hasMore)
        .toProblem(400, "bad-schema", "Correct the schema");
}

std::optional<Problem> findViolations(const JsonSchema &schema, const ResourcePath &path, QByteArrayView text,
                                      SchemaBudget &budget)
{
    const bool isCandidate = path.kind() == ResourceKind::Rollout || path.kind() == ResourceKind::Proposal;
    const QByteArray subject = (isCandidate ? "The candidate in " : "The configuration of ") + path.text();
    const auto document = parseStrictJson(asStd(text), {.maxDepth = ParseLimits().maxDepth + 1});
    const ConfigValue *application = !document ? nullptr : isCandidate ? document->find("application") : &*document;
    if (!application || !application->find("config"))
        return Problem{422, "check-unfinished", subject + " cannot be read by this node: write it again."};

    const ApplicationReport report = checkApplication(schema, *application, budget);
    if (!report.violations.empty()) {
        Problem problem = FindingList("/config", report.violations, report.hasMore)
                              .toProblem(422, "schema-violation", subject + " violates the schema");
        if (!report.hint.empty())
            problem.detail += ' ' + toByteArray(report.hint);
        return problem;
    }
    if (!report.unfinished.empty())
        return FindingList("/config", report.unfinished, false)
            .toProblem(422, "check-unfinished", subject + " could not be checked against the schema");
    return std::nullopt;
}

std::optional<std::string> warnOfSkippedRules(QByteArrayView schemaText, QByteArrayView applicationText)
{
    if (schemaText.isEmpty() || applicationText.isEmpty() || topLevelMember(applicationText, "config").startsWith('{'))
        return std::nullopt;
    const auto schema = parseStrictJson(asStd(schemaText));
    const auto application = parseStrictJson(asStd(applicationText), {.maxDepth = ParseLimits().maxDepth + 1});
    if (!schema || !application)
        return std::nullopt;
    return warnOfSkippedRules(*schema, *application);
}

} // namespace nesoi
