// SPDX-FileCopyrightText: 2026 The Nesoi authors
// SPDX-License-Identifier: Apache-2.0

#pragma once

#include "common/files/advice/warnings.h"
#include "common/files/formats/format.h"
#include "resource/problem.h"

#include <QList>
#include <QString>

#include <optional>
#include <vector>

// Finds the places of errors in the text of a pane. format: that of a file, or nothing for strict JSON.

namespace nesoi
{

class CodePane;

/// An error or a warning, and its place.
struct TextError {
    QString text;
    qsizetype begin; ///< In bytes, like size. −1: it is in a part of the document that the pane does not show.
    qsizetype size;
    QByteArray pointer{}; ///< JSON Pointer to the place in the document. Null for an error of syntax.
};

/// Returns the first error of syntax. isConfiguration: the user can choose another format for this text.
[[nodiscard]] std::optional<TextError> findSyntaxError(const CodePane &pane, std::optional<ConfigFormat> format,
                                                       bool isConfiguration);

/// Returns all places of a problem of a document. isConfiguration: the pane shows only its `config`, or its file.
[[nodiscard]] QList<TextError> locateProblem(const Problem &problem, const CodePane &pane,
                                             std::optional<ConfigFormat> format, bool isConfiguration);

[[nodiscard]] QList<TextError> locateWarnings(const std::vector<FileWarning> &warnings, const CodePane &pane);

} // namespace nesoi
