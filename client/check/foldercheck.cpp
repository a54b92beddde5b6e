// SPDX-FileCopyrightText: 2026 The Nesoi authors
// SPDX-License-Identifier: Apache-2.0

#include "check/foldercheck.h"

#include "apply/folderwarnings.h"
#include "base/newfile.h"
#include "base/progress.h"
#include "check/places.h"
#include "common/files/formats/folder.h"
#include "common/files/patches/patchcheck.h"
#include "common/files/patches/patches.h"
#include "common/files/patches/referencecheck.h"
#include "common/schema/applicationcheck.h"
#include "net/filelimits.h"

#include <optional>
#include <string>
#include <utility>

namespace nesoi::client
{

namespace
{

constexpr char largeFilesHint[] = " If your nodes have raised --max-body or --max-depth, add --large-files.";
constexpr char largerThanDefault[] = "By default, a node accepts at most 1 MiB.";

/// The check of one application.
class LocalApplicationCheck
{
public:
    LocalApplicationCheck(const FolderCheck &check, const FolderApplication &files)
        : m_check(check)
        , m_files(files)
        , m_limits(check.allowsLargeFiles ? ParseLimits{.maxDepth = 999} : defaultFileLimits)
    {
    }

    void run()
    {
        const FolderFile &config = m_files.config;
        const std::optional<JsonSchema> schema = m_files.schema.isValid() ? compileSchema() : std::nullopt;
        m_check.report.lacksSchema |= !m_files.schema.exists();
        if (!config.isValid() || !fitsLimits())
            return;
        const FolderWarnings warnings = findFolderWarnings(m_files, m_files.schema.document.at("config"));
        for (const Finding &finding : warnings.lines)
            add(finding, CheckReport::Severity::Warning);
        for (const Finding &finding : warnings.doubts)
            add(finding, CheckReport::Severity::Doubt);

        const ConfigValue document = documentWithPatches();
        if (printIndented(document).size() > maxFileDocumentBytes)
            return add(findingInConfig(m_files, "With its values, an application may have at most 16 MiB: split it."));
        const SecretPins pins = checkReferences(document);
        if (config.format == ConfigFormat::Text && hasUnknownExtension(config.path) && !m_check.knowsFormats) {
            m_check.report.filesOfUnknownFormat.insert(config.lastPath());
            return;
        }
        if (checkPatches(patchesOf(document), pins) && schema)
            checkValues(*schema, document);
    }

private:
    void add(const Finding &finding, CheckReport::Severity severity = CheckReport::Severity::Invalid) const
    {
        m_check.report.findings.emplace(finding, severity);
    }

    [[nodiscard]] std::string limitHint() const { return m_check.allowsLargeFiles ? "" : largeFilesHint; }

    [[nodiscard]] std::optional<JsonSchema> compileSchema() const
    {
        const FolderFile &file = m_files.schema;
        const std::string text = printCompact(file.document.at("config"));
        const Result<ConfigValue, SyntaxError> value = parseStrictJson(text, {.maxDepth = m_limits.maxDepth + 1});
        std::string problem;
        if (!m_check.allowsLargeFiles && text.size() > defaultMaxBody)
            problem = largerThanDefault + limitHint();
        else if (!value)
            problem = value.error().cause + '.' + limitHint();
        else if (value->type != ConfigValue::Type::Object && value->type != ConfigValue::Type::Boolean)
            problem = "A schema must be an object, true or false.";
        if (!problem.empty()) {
            add(Finding::about(file.lastPath(), problem));
            return std::nullopt;
        }
        Result<JsonSchema, SchemaReport> schema = JsonSchema::compile(*value);
        if (schema)
            return *std::move(schema);
        for (const SchemaFinding &finding : schema.error().violations)
            add(findingInSchema(file, finding));
        return std::nullopt;
    }

    /// Returns the values of a valid file, unless they exceed the limits of a node.
    [[nodiscard]] std::optional<ConfigValue> parseWithinLimits(const FolderFile &file) const
    {
        Result<ConfigValue, SyntaxError> values = parseConfig(file.format, file.decoded().text, m_limits);
        if (values)
            return *std::move(values);
        Finding finding = Finding::of(file.path, values.error()).movedTo(file.lastPath());
        finding.text += limitHint();
        add(finding);
        return std::nullopt;
    }

    [[nodiscard]] bool fitsLimits() const
    {
        const FolderFile &config = m_files.config;
        const bool isFolderApp = config.format == ConfigFormat::Folder;
        const std::size_t size = isFolderApp ? sizeOfFolder(*filesOfFolder(config.decoded())) : config.bytes.size();
        if (!m_check.allowsLargeFiles && size > defaultMaxBody) {
            add(findingInConfig(m_files, largerThanDefault + limitHint()));
            return false;
        }
        bool fits = isFolderApp || parseWithinLimits(config);
        std::size_t aliasBytes = 0;
        for (const auto &[name, part] : m_files.parts) {
            const std::optional<ConfigValue> values = parseWithinLimits(part);
            fits = fits && values;
            aliasBytes += values ? bytesOfAliases(part.decoded(), *values) : 0;
            if (hasPrivateKey(part.decoded().text))
                add(Finding::about(part.lastPath(), privateKeyWarning), CheckReport::Severity::Warning);
        }
        if (aliasBytes > m_limits.maxAliasBytes)
            add(findingInConfig(m_files, tooManyAliases));
        return fits;
    }

    [[nodiscard]] ConfigValue documentWithPatches() const
    {
        ConfigValue document = m_files.config.document;
        ObjectBuilder patches;
        for (const auto &[label, patch] : m_files.patches) {
            if (!patch.children.empty())
                patches.set(label, patch);
        }
        setPatches(document, std::move(patches).finish());
        return document;
    }

    /// Returns the pins that the application would get if all its secrets existed.
    [[nodiscard]] SecretPins checkReferences(const ConfigValue &document) const
    {
        const SecretNames keys = referenceKeysOf(document);
        SecretNames names = secretsOfKeys(keys);
        SecretPins pins;
        for (const std::string &key : keys) {
            pins[key] = resolvedMark;
            pins[secretOfKey(key)] = resolvedMark;
        }
        if (names.size() > maxPins)
            add(findingInConfig(m_files, tooManySecrets));
        else if (const std::optional<ReferenceRefusal> refusal = findUnusableReference(document, keys, pins))
            add(findingAtReference(m_files, *refusal));
        if (hasMalformedReference(document))
            add(findingAtMalformedReference(m_files), CheckReport::Severity::Warning);
        m_check.report.secrets.merge(names);
        return pins;
    }

    [[nodiscard]] bool checkPatches(const ConfigValue &patches, const SecretPins &pins) const
    {
        const FolderFile &config = m_files.config;
        std::optional<PatchRefusal> refusal;
        if (patches.children.empty() || config.format == ConfigFormat::Json)
            return true;
        if (config.format == ConfigFormat::Text)
            refusal = {.detail = "A patch cannot change a file of the format text. Use a format with keys.",
                       .label = patches.children.front().key};
        else if (config.format == ConfigFormat::Folder)
            refusal = findUnfitFolderPatch(config.document.at("config"), patches.children);
        else
            refusal = findUnfitPatch(config.decoded(), patches.children, pins);
        if (refusal)
            add(refusal->label.empty() ? findingInConfig(m_files, refusal->detail)
                                       : findingInPatch(m_files, refusal->label, refusal->detail));
        return !refusal;
    }

    void checkValues(const JsonSchema &schema, const ConfigValue &document) const
    {
        SchemaBudget budget;
        const ApplicationReport report = checkApplication(schema, document, budget);
        for (const SchemaFinding &violation : report.violations) {
            Finding finding = findingInValues(m_files, violation);
            if (violation.keyword == "type" && !report.hint.empty())
                finding.text += ' ' + report.hint;
            add(finding);
        }
        for (const SchemaFinding &limit : report.unfinished) {
            Finding finding = findingInValues(m_files, limit);
            finding.text += " So the check against the schema could not be finished.";
            add(finding);
        }
        if (report.hasMore && report.unfinished.empty())
            add(findingInConfig(m_files, "There are more violations of the schema than these."));
        const auto skipped = warnOfSkippedRules(m_files.schema.document.at("config"), document);
        if (skipped && report.violations.empty())
            add(findingInConfig(m_files, *skipped), CheckReport::Severity::Warning);
    }

    const FolderCheck &m_check;
    const FolderApplication &m_files;
    ParseLimits m_limits;
};

} // namespace

FolderFileCheck FolderCheck::sizeCheck() const
{
    return [isLimited = !allowsLargeFiles](const std::string &, const FolderFile &file) -> std::optional<Error> {
        if (isLimited && file.bytes.size() > defaultMaxBody)
            return Error{std::string(largerThanDefault) + largeFilesHint};
        return std::nullopt;
    };
}

void FolderCheck::run(const Folder &folder) const
{
    for (const Finding &finding : folder.unusable)
        report.findings.emplace(finding, CheckReport::Severity::Unusable);
    for (const Finding &finding : folder.invalid)
        report.findings.emplace(finding, CheckReport::Severity::Invalid);
    Progress progress;
    for (const auto &[name, files] : folder.applications) {
        progress.show("checking " + name);
        for (const FolderFile *file : writtenFilesOf(files))
            report.files.insert(file->path);
        LocalApplicationCheck(*this, files).run();
    }
}

} // namespace nesoi::client
