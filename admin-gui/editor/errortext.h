// SPDX-FileCopyrightText: 2026 The Nesoi authors
// SPDX-License-Identifier: Apache-2.0

#pragma once

#include "common/api/warnings/apiwarning.h"
#include "common/files/advice/warnings.h"
#include "common/files/formats/format.h"
#include "editor/text/jsontokenizer.h"
#include "resource/problem.h"

#include <QString>

class QJsonObject;

namespace nesoi
{

/// Returns a sentence in the user's language that says what is wrong with a JSON text and how to fix it.
[[nodiscard]] QString jsonErrorText(const JsonError &error);

/// Returns such a sentence if the cause of the error at this offset is a comment or another format. Otherwise returns
/// an empty one. canChooseFormat: the sentence may recommend that.
[[nodiscard]] QString notJsonText(const QByteArray &text, qsizetype offset, bool canChooseFormat);

[[nodiscard]] QString syntaxErrorText(ConfigFormat format, const SyntaxError &error);

/// Returns the sentence for an entry in the `errors` of a problem (docs/reference/schemas.md).
[[nodiscard]] QString findingText(const QJsonObject &finding);

/// Returns sentences that name both readings of a warning, and say what to do. They do not name its line.
[[nodiscard]] QString warningText(const FileWarning &warning);

/// Returns the text of a node's warning, in English if there is no translation.
[[nodiscard]] QString warningText(const ApiWarning &warning);

/// Returns the name of a format for the user, such as "YAML".
[[nodiscard]] QString formatTitle(ConfigFormat format);

/// Returns such a sentence for a problem that a node or a check in the console reports. If there is no translation, it
/// is in English.
[[nodiscard]] QString problemText(const Problem &problem);

} // namespace nesoi
