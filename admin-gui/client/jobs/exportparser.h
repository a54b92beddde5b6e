// SPDX-FileCopyrightText: 2026 The Nesoi authors
// SPDX-License-Identifier: Apache-2.0

#pragma once

#include "result.h"
#include "store/exportdocument.h"

#include <QByteArrayView>
#include <QString>

namespace nesoi
{

/// Parses an export file, and converts its texts with storedText(). Paths stay as they are written, even if they are
/// invalid. The error is a sentence for the user. May take a second for large files: do not call it in the GUI thread.
[[nodiscard]] Result<ExportDocument, QString> parseExportFile(QByteArrayView file);

} // namespace nesoi
