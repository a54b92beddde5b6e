// SPDX-FileCopyrightText: 2026 The Nesoi authors
// SPDX-License-Identifier: Apache-2.0

#include "rest/handlers/folderhandler.h"

#include "resource/folderchecks.h"
#include "rest/handlers/handlers.h"
#include "rest/writes/httpwrite.h"
#include "rest/writes/parsebody.h"
#include "rest/writes/uploadslips.h"
#include "store/memorycost.h"

#include <algorithm>
#include <utility>

namespace nesoi
{

namespace
{

Result<ConfigValue, Problem> storedEntries(const Record &application)
{
    if (isFolderText(application.body()))
        return parseJsonOrNull(asStd(nestedValueIn(application.body(), "config")));
    const QByteArray path = application.path().text();
    return Problem{409, "folder-mismatch", path + " is not a folder: its only file is " + path + "/config."};
}

Problem noFileInFolder(const Record &application, const std::string &path)
{
    const QByteArray folder = application.path().text();
    return {404, "not-found",
            folder + " has no file \"" + toByteArray(abbreviate(path)) + "\": see " + folder
                + "/config for its files."};
}

/// The replacement or the removal of one file.
struct FolderChange {
    ResourcePath application;
    std::string path;
    DocumentLimits limits;
    std::optional<QByteArray> bytes; ///< Nothing removes the file.
    std::optional<ConfigFormat> format{}; ///< By default, the file keeps its format, or gets that of its name.

    /// It reserves by itself, because the Writer calls it again if the folder has changed meanwhile.
    Result<Document, Problem> operator()(const RecordPointer &base) const
    {
        if (!base)
            return Problem{404, "not-found",
                           application.text() + " does not exist: create the whole folder first, with nesoi put "
                               + application.text() + "/config FOLDER, or with PUT and ?format=folder."};
        std::optional<Result<Document, Problem>> document;
        const auto apply = [&] { document.emplace(applyTo(base)); };
        if (auto problem = limits.memory->runWith(2 * MemoryCost::parsingOf(base->body()), apply))
            return *std::move(problem);
        return *std::move(document);
    }

    [[nodiscard]] Result<Document, Problem> applyTo(const RecordPointer &base) const
    {
        auto entries = storedEntries(*base);
        if (!entries)
            return entries.error();
        const std::optional<ConfigFile> old = fileOfEntry(entries->at(path));
        const ConfigFormat usual = old ? old->format : formatOfFileName(path);
        if (bytes)
            entries->set(path, entryOfFile(path, fileOfBytes(asStd(*bytes), format.value_or(usual))));
        else if (old)
            entries->remove(path);
        else
            return noFileInFolder(*base, path);
        auto members = makeFolderMembers(*entries, limitsOfFolder(limits, base));
        if (!members)
            return members.error();
        ParsedFile own = *members->parsed;
        std::erase_if(*own.warnings, [this](const ApiWarning &one) { return one.fields.at("file").text != path; });
        members->parsed = std::make_shared<const ParsedFile>(std::move(own));
        return replaceConfigFile(application, base->body(), *members);
    }
};

std::optional<Response> changeFolder(const ApiCall &call, std::optional<QByteArray> bytes,
                                     std::optional<ConfigFormat> format)
{
    const std::string path = call.pathInFolder().value_or("");
    if (const auto error = checkFolderPath(path))
        return Response::of(problemOf(*error));
    return submitChange(call,
                        {{}, FolderChange{*call.resource, path, documentLimits(call.node), std::move(bytes), format}});
}

} // namespace

Result<ConfigFile, Problem> findFileInFolder(const Record &application, const std::string &path)
{
    const auto entries = storedEntries(application);
    if (!entries)
        return entries.error();
    if (const auto error = checkFolderPath(path))
        return problemOf(*error);
    if (auto file = fileOfEntry(entries->at(path)))
        return *std::move(file);
    return noFileInFolder(application, path);
}

DocumentLimits limitsOfFolder(DocumentLimits limits, const RecordPointer &current)
{
    if (!current || current->body().size() <= limits.maxFileBytes / 2) // UTF-16 doubles the size at most.
        return limits;
    if (const auto files = filesOfFolder(parseJsonOrNull(asStd(nestedValueIn(current->body(), "config")))))
        limits.maxFileBytes = std::max(limits.maxFileBytes, qint64(sizeOfFolder(*files)));
    return limits;
}

std::optional<Response> putFolderFile(const ApiCall &call)
{
    const std::optional<QByteArray> name = call.target.value("format");
    const std::optional<ConfigFormat> format = name ? parseFormat(asStd(*name)) : std::nullopt;
    if (name && (!format || format == ConfigFormat::Folder))
        return Response::of(badParameter("format", formatNames()));
    if (const auto problem = checkForSlip(call.request))
        return Response::of(*problem);
    return changeFolder(call, toByteArray(asStd(call.request.body)), format);
}

std::optional<Response> deleteFolderFile(const ApiCall &call)
{
    return changeFolder(call, std::nullopt, std::nullopt);
}

} // namespace nesoi
