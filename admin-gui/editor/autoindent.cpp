// SPDX-FileCopyrightText: 2026 The Nesoi authors
// SPDX-License-Identifier: Apache-2.0

#include "editor/autoindent.h"

#include <algorithm>

namespace nesoi
{

namespace
{

/// Returns the spaces and tabs at the beginning of a line.
QByteArray indentationOf(const CodePane &pane, int line)
{
    const QByteArray text = pane.text(line).toUtf8();
    return text.first(std::ranges::find_if(text, [](char c) { return c != ' ' && c != '\t'; }) - text.begin());
}

void indentNewLine(CodePane &pane, int line)
{
    const QString above = pane.text(line - 1).trimmed();
    const QString rest = pane.text(line).trimmed();
    const bool opens = above.endsWith(u'{') || above.endsWith(u'[');
    const bool closes = rest.startsWith(u'}') || rest.startsWith(u']');
    const bool opensBlock = pane.format() == ConfigFormat::Yaml && above.endsWith(u':');
    const QByteArray outer = indentationOf(pane, line - 1);
    const QByteArray step = outer.contains('\t') ? QByteArray("\t") : QByteArray(pane.tabWidth(), ' ');
    const QByteArray inner = opens || opensBlock ? outer + step : outer;
    const qsizetype begin = pane.lineBegin(line);
    // The text after the caret may already begin with spaces.
    pane.replaceRange({begin, indentationOf(pane, line).size()},
                      opens && closes ? inner + pane.lineEnd() + outer : inner);
    pane.goTo(begin + inner.size());
}

void indentClosingBracket(CodePane &pane, int line)
{
    const QString text = pane.text(line).trimmed();
    if (text != u"}" && text != u"]")
        return;
    const qsizetype bracket = pane.caret() - 1;
    const qsizetype opening = pane.matchingBracket(bracket);
    if (opening < 0)
        return;
    const QByteArray outer = indentationOf(pane, pane.lineAt(opening));
    const qsizetype begin = pane.lineBegin(line);
    pane.replaceRange({begin, bracket - begin}, outer);
    pane.goTo(begin + outer.size() + 1);
}

} // namespace

void indentWhileTyping(CodePane &pane)
{
    QObject::connect(&pane, &QsciScintillaBase::SCN_CHARADDED, &pane, [&pane](int character) {
        const int line = pane.lineAt(pane.caret());
        if (character == '\n' && line > 0)
            indentNewLine(pane, line);
        else if (character == '}' || character == ']')
            indentClosingBracket(pane, line);
    });
}

} // namespace nesoi
