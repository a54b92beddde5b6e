// SPDX-FileCopyrightText: 2026 The Nesoi authors
// SPDX-License-Identifier: Apache-2.0

#include "editing/resource/importplan.h"

#include "client/jobs/applicationfile.h"
#include "client/jobs/resourcetexts.h"
#include "editing/plan/planeffects.h"
#include "editor/errortext.h"
#include "resource/application.h"
#include "resource/document.h"

namespace nesoi
{

namespace
{

/// Returns the text to import, or why nodes would refuse it.
Result<QByteArray, Problem> importedText(const ResourcePath &path, const QByteArray &text)
{
    const auto document = parseDocument(path, text, storedLimits, {.currentSecret = "?"});
    if (!document)
        return document.error();
    // A user who edits the text of a file removes `config`. The review must show the values that replace it.
    const bool hasFile = path.kind() == ResourceKind::Application && text.contains("nesoi_file");
    return hasFile ? storedText(path.kind(), document->text).value_or(text) : text;
}

} // namespace

Plan ImportPlan::of(const ExportDocument &document, bool keepsPins)
{
    Plan plan;
    QList<Result<QByteArray, Problem>> texts;
    QByteArrayList unknown;
    for (const auto &[key, text] : document.resources) {
        if (const auto path = ResourcePath::fromKnownRecordText(key); path && path->traits().isExported) {
            plan.paths.append(*path);
            texts.append(importedText(*path, text));
        } else {
            unknown.append(key);
        }
    }
    plan.decide = [texts, keepsPins](const PlanStep &step) {
        const auto &text = texts.at(step.index());
        if (!text)
            return step.refuse(problemText(text.error()));
        if (hasConfigFile(step.path(), *text) && hasFileMismatch(*text) && *text != step.now().text)
            //: Do not translate the words in quotes.
            step.warn(tr("“config” does not match the file, so programs will not get the file. In an export, edit the "
                         "file's “text” and remove “config”."));
        const bool isApplication = step.path().kind() == ResourceKind::Application;
        step.write(keepsPins && isApplication ? withPinsOf(*text, step.now().text) : *text);
    };
    if (!unknown.isEmpty()) {
        //: %1: a list of paths.
        plan.notes << tr("Skipped, because they are not applications, schemas, hosts or web-hooks: %1")
                          .arg(shortList(unknown));
    }
    if (document.hasGaps)
        plan.notes << tr("The file is incomplete: its field “gaps” lists what is missing.");
    return plan;
}

QString ImportPlan::shortList(const QByteArrayList &paths)
{
    constexpr qsizetype maxNamed = 5;
    constexpr qsizetype maxLength = 200; // The keys of a file can be any text.
    QStringList names;
    for (const QByteArray &path : paths)
        names << QString::fromUtf8(path).left(maxLength);
    return joinFirst(names, QStringLiteral(", "), maxNamed);
}

} // namespace nesoi
