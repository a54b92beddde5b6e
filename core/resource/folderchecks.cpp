// SPDX-FileCopyrightText: 2026 The Nesoi authors
// SPDX-License-Identifier: Apache-2.0

#include "resource/folderchecks.h"

#include "common/api/warnings/filewarnings.h"
#include "common/values/jsonsyntax.h"

#include <utility>

namespace nesoi
{

namespace
{

constexpr std::string_view markText = "{\n    \"nesoi_folder\": 1\n  }";

/// Parses the files of one document, one at a time.
struct FolderParser {
    static constexpr size_t maxWarnings = 200; ///< Far more than a response has room for

    const DocumentLimits &limits;
    ApiWarnings warnings{};
    size_t aliasBytes = 0; ///< What the aliases of YAML have added to all files so far

    /// name: of the file, for messages.
    std::optional<Problem> parse(const std::string &name, const ConfigFile &file)
    {
        if (limits.acceptsMismatch && limits.maxFileBytes == storedLimits.maxFileBytes)
            return std::nullopt; // A node has accepted it before.
        const auto parsed = parseFile(file, limits);
        if (!parsed) {
            Problem problem = parsed.error();
            problem.detail.prepend(toByteArray(name + ": "));
            return problem;
        }
        aliasBytes += bytesOfAliases(file, parsed->source.values);
        if (aliasBytes > fileParseLimits(limits).maxAliasBytes)
            return Problem{413, "body-too-large", tooManyAliases};
        if (hasPrivateKey(file.text))
            warnings.insert(warnings.begin(), ApiWarning::of("private-key", privateKeyWarning).inFile(name));
        if (warnings.size() < maxWarnings) {
            for (const ApiWarning &warning : toApiWarnings(findWarnings(parsed->file, parsed->source)))
                warnings.push_back(warning.inFile(name));
        }
        return std::nullopt;
    }
};

} // namespace

bool isFolderText(QByteArrayView text)
{
    static const std::string member = "\n  \"config_file\": " + std::string(markText);
    // Each write of an application comes here. The first search begins with a rare character, so it is quick.
    return asStd(text).contains("_folder\": 1\n") && asStd(text).contains(member);
}

std::optional<Problem> checkKeepsKind(const ResourcePath &path, QByteArrayView currentText, bool becomesFolder)
{
    if (currentText.isEmpty() || isFolderText(currentText) == becomesFolder)
        return std::nullopt;
    if (becomesFolder)
        return Problem{409, "folder-mismatch",
                       path.text()
                           + " is a single file, and its instances expect one: give the folder another name, or "
                             "delete the application first."};
    return Problem{409, "folder-mismatch",
                   path.text() + " is a folder, and its instances expect one: store a whole folder, or one file at "
                       + path.text() + "/files/PATH. Clients up to release 0.5.0 cannot do that."};
}

Problem problemOf(const FolderError &error)
{
    return {error.isOverLimit ? 413 : 400, error.isOverLimit ? "body-too-large" : "bad-folder",
            toByteArray(error.detail)};
}

Problem problemOf(const PatchRefusal &refusal)
{
    if (refusal.cause == PatchRefusal::Cause::TooMany)
        return {413, "body-too-large", toByteArray(refusal.detail)};
    return {400, refusal.cause == PatchRefusal::Cause::Reference ? "bad-reference" : "bad-patch",
            toByteArray(refusal.detail), "/for" + pointerStep(toByteArray(refusal.label))};
}

Result<FileMembers, Problem> makeFolderMembers(const ConfigValue &entries, const DocumentLimits &limits)
{
    const auto files = filesOfFolder(entries);
    if (!files)
        return problemOf(files.error());
    if (std::cmp_greater(sizeOfFolder(*files), limits.maxFileBytes))
        return Problem{413, "body-too-large",
                       "All files of a folder and their paths may have at most "
                           + QByteArray::number(limits.maxFileBytes) + " bytes: send less, or raise --max-body."};
    FolderParser parser{limits};
    for (const auto &[path, file] : *files) {
        if (auto problem = parser.parse(path, file))
            return *std::move(problem);
    }
    return FileMembers{
        ConfigFormat::Folder,
        {"config", JsonMember::Type::Object, toByteArray(indentJson(printCompact(entriesOfFiles(*files)), 1))},
        {"config_file", JsonMember::Type::Object, toByteArray(markText)},
        std::make_shared<const ParsedFile>(ParsedFile{.warnings = std::move(parser.warnings)})};
}

std::optional<Problem> parseFolderPatches(const ConfigValue &patches, const DocumentLimits &limits,
                                          FileMembers &members)
{
    FolderParser parser{limits, members.parsed->warnings.value_or(ApiWarnings())};
    for (const ConfigValue &patch : patches.children) {
        for (const ConfigValue &entry : patch.children) {
            const auto file = fileOfEntry(entry);
            const std::string name = abbreviate(entry.key) + " for " + abbreviate(patch.key);
            if (auto problem = file ? parser.parse(name, *file) : std::nullopt)
                return problem;
        }
    }
    members.parsed = std::make_shared<const ParsedFile>(ParsedFile{.warnings = std::move(parser.warnings)});
    return std::nullopt;
}

std::optional<Problem> tryFolderPatches(const ConfigValue &patches, ConfigValue entries)
{
    if (patches.type != ConfigValue::Type::Object)
        return Problem{400, "bad-patch", "`for` of a folder must be an object with a patch for each label.", "/for"};
    const std::optional<PatchRefusal> refusal = findUnfitFolderPatch(std::move(entries), patches.children);
    return refusal ? std::optional(problemOf(*refusal)) : std::nullopt;
}

} // namespace nesoi
