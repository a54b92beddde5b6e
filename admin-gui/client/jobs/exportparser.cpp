// SPDX-FileCopyrightText: 2026 The Nesoi authors
// SPDX-License-Identifier: Apache-2.0

#include "client/jobs/exportparser.h"

#include "client/jobs/resourcetexts.h"
#include "resource/document.h"

#include <QCoreApplication>

namespace nesoi
{

namespace
{

QString exportErrorText(const ExportError &error)
{
    if (!error.syntax.isEmpty())
        return QString::fromUtf8(error.syntax);
    if (error.version.isEmpty())
        return QCoreApplication::translate("nesoi::ExportDocument", "This is not a Nesoi export file.");
    return QCoreApplication::translate("nesoi::ExportDocument",
                                       "The file has format version %1, which this console does not support.")
        .arg(QString::fromUtf8(error.version));
}

} // namespace

Result<ExportDocument, QString> parseExportFile(QByteArrayView file)
{
    auto document = ExportDocument::parse(file, maxStoredDepth);
    if (!document)
        return exportErrorText(document.error());
    for (auto &[key, text] : document->resources) {
        const auto path = ResourcePath::fromKnownRecordText(key);
        // The import reports values that are no objects, like other invalid resources.
        text = storedText(path ? path->kind() : ResourceKind::Application, text).value_or(text + '\n');
    }
    return *std::move(document);
}

} // namespace nesoi
