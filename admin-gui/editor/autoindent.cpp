// SPDX-FileCopyrightText: 2026 The Nesoi authors
// SPDX-License-Identifier: Apache-2.0

#include "editor/autoindent.h"

#include <algorithm>

namespace nesoi
{

AutoIndent::AutoIndent(CodePane &pane, QObject *parent)
    : QObject(parent)
    , m_pane(pane)
{
    connect(&pane, &QsciScintillaBase::SCN_CHARADDED, this, &AutoIndent::typed);
}

void AutoIndent::typed(int character)
{
    const int line = m_pane.lineAt(m_pane.caret());
    if (character == '\n' && line > 0)
        newLine(line);
    else if (character == '}' || character == ']')
        closed(line);
}

void AutoIndent::newLine(int line)
{
    const QString above = m_pane.text(line - 1).trimmed();
    const QString rest = m_pane.text(line).trimmed();
    const bool opens = above.endsWith(u'{') || above.endsWith(u'[');
    const bool closes = rest.startsWith(u'}') || rest.startsWith(u']');
    const bool opensBlock = m_pane.format() == ConfigFormat::Yaml && above.endsWith(u':');
    const QByteArray outer = indentationOf(line - 1);
    const QByteArray step = outer.contains('\t') ? QByteArray("\t") : QByteArray(m_pane.tabWidth(), ' ');
    const QByteArray inner = opens || opensBlock ? outer + step : outer;
    const qsizetype begin = m_pane.lineBegin(line);
    // The text after the caret may already begin with spaces.
    m_pane.replaceRange({begin, indentationOf(line).size()},
                        opens && closes ? inner + m_pane.lineEnd() + outer : inner);
    m_pane.goTo(begin + inner.size());
}

QByteArray AutoIndent::indentationOf(int line) const
{
    const QByteArray text = m_pane.text(line).toUtf8();
    return text.first(std::ranges::find_if(text, [](char c) { return c != ' ' && c != '\t'; }) - text.begin());
}

void AutoIndent::closed(int line)
{
    const QString text = m_pane.text(line).trimmed();
    if (text != u"}" && text != u"]")
        return;
    const qsizetype bracket = m_pane.caret() - 1;
    const qsizetype opening = m_pane.matchingBracket(bracket);
    if (opening < 0)
        return;
    const QByteArray outer = indentationOf(m_pane.lineAt(opening));
    const qsizetype begin = m_pane.lineBegin(line);
    m_pane.replaceRange({begin, bracket - begin}, outer);
    m_pane.goTo(begin + outer.size() + 1);
}

} // namespace nesoi
