// SPDX-FileCopyrightText: 2026 The Nesoi authors
// SPDX-License-Identifier: Apache-2.0

#include "editor/texterrors.h"

#include "editor/errortext.h"
#include "editor/pane/codepane.h"
#include "editor/text/jsontext.h"
#include "resource/canonicaljson.h"

#include <QJsonArray>
#include <QJsonDocument>
#include <QJsonObject>

#include <algorithm>

namespace nesoi
{

using namespace Qt::StringLiterals;

namespace
{

constexpr QByteArrayView configPointer("/config");

/// Returns the rest of a line without the blanks around it. line, column: from 1, as the parsers count.
TextRange restOfLine(const CodePane &pane, size_t line, size_t column)
{
    const int index = std::clamp(static_cast<int>(line), 1, pane.lines()) - 1;
    const QString text = pane.text(index);
    const qsizetype skipped = text.left(static_cast<qsizetype>(column) - 1).toUtf8().size();
    const QByteArray bytes = text.toUtf8();
    const QByteArrayView rest = QByteArrayView(bytes).sliced(skipped).trimmed();
    const QByteArrayView marked = rest.isEmpty() ? QByteArrayView(bytes).trimmed() : rest;
    return {pane.lineBegin(index) + (marked.isEmpty() ? 0 : marked.data() - bytes.constData()), marked.size()};
}

/// Returns the line of the value to which a JSON Pointer refers, or of the closest one around it.
size_t lineOfValue(const ConfigValue &root, const QByteArray &pointer)
{
    size_t line = 1;
    const ConfigValue *value = &root;
    for (QByteArray step : pointer.split('/').sliced(1)) {
        const size_t index = step.toULong();
        const bool isElement = value->type == ConfigValue::Type::Array && index < value->children.size();
        value = isElement ? &value->children[index] : value->find(asStd(step.replace("~1", "/").replace("~0", "~")));
        if (!value)
            break;
        line = value->line > 0 ? value->line : line;
    }
    return line;
}

/// Returns the entries of `errors`, or else the problem itself, without their places in the text.
QList<TextError> listErrors(const Problem &problem, bool isConfiguration)
{
    QList<TextError> errors;
    const QJsonArray entries = QJsonDocument::fromJson(problem.errors).array();
    for (const auto &entry : entries) {
        const QJsonObject finding = entry.toObject();
        QByteArray pointer = finding["pointer"_L1].toString().toUtf8();
        if (finding.contains("for"_L1) && !isConfiguration)
            pointer.replace(0, configPointer.size(), "/for" + pointerStep(finding["for"_L1].toString().toUtf8()));
        errors.append({findingText(finding), -1, 0, pointer});
    }
    if (errors.isEmpty())
        errors.append({problemText(problem), -1, 0, problem.pointer});
    return errors;
}

} // namespace

std::optional<TextError> findSyntaxError(const CodePane &pane, std::optional<ConfigFormat> format, bool isConfiguration)
{
    const QByteArray text = pane.bytes();
    if (!format) {
        const std::optional<JsonError> error = findJsonError(text);
        if (!error)
            return std::nullopt;
        const QString cause = notJsonText(text, error->begin, isConfiguration);
        return TextError{cause.isEmpty() ? jsonErrorText(*error) : cause, error->begin, error->size};
    }
    const auto values = parseConfig(*format, asStd(text));
    if (values)
        return std::nullopt;
    const TextRange place = restOfLine(pane, values.error().line, values.error().column);
    return TextError{syntaxErrorText(*format, values.error()), place.begin, place.size};
}

QList<TextError> locateProblem(const Problem &problem, const CodePane &pane, std::optional<ConfigFormat> format,
                               bool isConfiguration)
{
    const QByteArray text = pane.bytes();
    const auto values = parseConfig(format.value_or(ConfigFormat::Text), asStd(text));
    QList<TextError> errors = listErrors(problem, isConfiguration);
    for (TextError &error : errors) {
        if (error.pointer.isNull())
            error.pointer = "";
        if (isConfiguration && !(error.pointer + '/').startsWith("/config/"))
            continue;
        const QByteArray pointer = error.pointer.sliced(isConfiguration ? configPointer.size() : 0);
        const TextRange place = format ? restOfLine(pane, values ? lineOfValue(*values, pointer) : 1, 1)
                                       : locateInJson(text, pointer).value_or(TextRange{});
        error.begin = place.begin;
        error.size = place.size;
    }
    std::ranges::stable_sort(errors, {}, &TextError::begin);
    return errors;
}

QList<TextError> locateWarnings(const std::vector<FileWarning> &warnings, const CodePane &pane)
{
    QList<TextError> located;
    for (const FileWarning &warning : warnings) {
        const TextRange place = restOfLine(pane, warning.line, 1);
        located.append({warningText(warning), place.begin, place.size});
    }
    return located;
}

} // namespace nesoi
