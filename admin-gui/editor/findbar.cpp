// SPDX-FileCopyrightText: 2026 The Nesoi authors
// SPDX-License-Identifier: Apache-2.0

#include "editor/findbar.h"

#include "shell/language/keeptranslated.h"
#include "shell/look/boxes.h"
#include "shell/look/controls.h"
#include "shell/look/symbol.h"

#include <QCheckBox>
#include <QKeyEvent>
#include <QLabel>
#include <QLineEdit>
#include <QLocale>
#include <QPushButton>
#include <QToolButton>

#include <algorithm>
#include <limits>

namespace nesoi
{

namespace
{

constexpr size_t maxMatches = 10000;
constexpr size_t maxMarkedMatches = 2000;

QToolButton *makeButton(QWidget *parent, const char *icon)
{
    auto *button = new QToolButton(parent);
    button->setAutoRaise(true);
    button->setIcon(symbol(QString::fromLatin1(icon)));
    return button;
}

} // namespace

FindBar::FindBar(CodePane &pane, QWidget *parent)
    : QWidget(parent)
    , m_pane(pane)
    , m_query(new QLineEdit(this))
    , m_matchCase(new QCheckBox(this))
    , m_count(new QLabel(this))
    , m_previous(makeButton(this, "up"))
    , m_next(makeButton(this, "down"))
    , m_close(makeButton(this, "close"))
    , m_replaceRow(new QWidget(this))
    , m_replacement(named("replacement", new QLineEdit))
    , m_replace(named("replace", new QPushButton))
    , m_replaceAll(named("replaceAll", new QPushButton))
{
    constexpr int delayMs = 150; // ms
    m_searchTimer.setSingleShot(true);
    m_searchTimer.setInterval(delayMs);
    m_query->setClearButtonEnabled(true);
    m_query->setMinimumWidth(m_query->fontMetrics().averageCharWidth() * 16);
    m_count->setMinimumWidth(m_count->fontMetrics().averageCharWidth() * 10);

    m_replace->setAutoDefault(false);
    m_replaceAll->setAutoDefault(false);
    boxRow(6, {{m_replacement, 1}, m_replace, m_replaceAll}, m_replaceRow);
    boxColumn(6, {boxRow(6, {{m_query, 1}, m_previous, m_next, m_count, m_matchCase, m_close}), m_replaceRow}, this)
        ->setContentsMargins(8, 6, 8, 6);
    setFocusProxy(m_query);

    const auto searchAndSelect = [this] {
        search();
        if (!m_matches.empty())
            select(static_cast<size_t>(std::max<qsizetype>(m_current, 0)));
    };
    connect(m_query, &QLineEdit::textChanged, this, searchAndSelect);
    connect(m_matchCase, &QCheckBox::toggled, this, searchAndSelect);
    connect(m_next, &QToolButton::clicked, this, &FindBar::next);
    connect(m_previous, &QToolButton::clicked, this, &FindBar::previous);
    connect(m_close, &QToolButton::clicked, this, &FindBar::close);
    connect(m_replace, &QPushButton::clicked, this, &FindBar::replace);
    connect(m_replaceAll, &QPushButton::clicked, this, &FindBar::replaceAll);
    connect(&m_searchTimer, &QTimer::timeout, this, &FindBar::search);
    connect(&m_pane, &QsciScintilla::textChanged, this, [this] {
        if (isVisibleTo(parentWidget()))
            m_searchTimer.start();
    });
    keepTranslated(*this, [this] { retranslate(); });
    hide();
}

void FindBar::retranslate()
{
    m_query->setPlaceholderText(tr("Find"));
    m_query->setAccessibleName(tr("Text to find"));
    m_matchCase->setText(tr("Match &case"));
    //: Tooltip of a button that goes to the previous match of a search.
    m_previous->setToolTip(tr("Previous match (Shift+F3)"));
    m_previous->setAccessibleName(tr("Previous match"));
    //: Tooltip of a button that goes to the next match of a search.
    m_next->setToolTip(tr("Next match (F3)"));
    m_next->setAccessibleName(tr("Next match"));
    m_close->setToolTip(tr("Close (Esc)"));
    m_close->setAccessibleName(tr("Close the search"));
    m_replacement->setPlaceholderText(tr("Replace with"));
    m_replacement->setAccessibleName(tr("Replace with"));
    //: Button: replaces the selected match of a search.
    m_replace->setText(tr("Replace"));
    m_replaceAll->setText(tr("Replace All"));
    showCount(m_current);
}

void FindBar::open()
{
    const QString selected = m_pane.selectedText();
    m_replaceRow->hide();
    show();
    if (!selected.isEmpty() && !selected.contains(u'\n'))
        m_query->setText(selected);
    search();
    m_query->setFocus();
    m_query->selectAll();
}

void FindBar::openReplace()
{
    open();
    m_replaceRow->setHidden(m_pane.isReadOnly());
}

void FindBar::replace()
{
    search();
    if (std::ranges::find(m_matches, m_pane.selection()) != m_matches.end()) {
        const TextRange match = m_pane.selection();
        const QByteArray replacement = m_replacement->text().toUtf8();
        m_pane.replaceRange(match, replacement);
        m_pane.goTo(match.begin + replacement.size());
    }
    next();
}

void FindBar::replaceAll()
{
    const std::vector<TextRange> matches
        = m_pane.findAll(m_query->text(), m_matchCase->isChecked(), std::numeric_limits<size_t>::max());
    if (matches.empty() || m_pane.isReadOnly())
        return;
    // A single edit from the first match to the last is one undo step, and is fast.
    const QByteArray text = m_pane.bytes();
    const QByteArray replacement = m_replacement->text().toUtf8();
    const qsizetype begin = matches.front().begin;
    qsizetype end = begin;
    QByteArray replaced;
    for (const TextRange &match : matches) {
        replaced += text.sliced(end, match.begin - end) + replacement;
        end = match.begin + match.size;
    }
    m_pane.replaceRange({begin, end - begin}, replaced);
    m_pane.goTo(begin);
    m_replacement->setFocus(); // The button may be disabled now.
    search();
    //: How many matches of a search were replaced.
    m_count->setText(tr("%Ln replaced", nullptr, static_cast<int>(matches.size())));
}

void FindBar::close()
{
    hide();
    m_searchTimer.stop();
    m_matches.clear();
    m_pane.clearMarks(CodePane::MatchMark);
    m_pane.setFocus();
}

void FindBar::search()
{
    m_searchTimer.stop();
    m_matches = m_pane.findAll(m_query->text(), m_matchCase->isChecked(), maxMatches);
    m_pane.clearMarks(CodePane::MatchMark);
    for (size_t i = 0; i < std::min(m_matches.size(), maxMarkedMatches); ++i)
        m_pane.mark(CodePane::MatchMark, m_matches[i]);
    // The selected match, or the next one after the caret.
    const qsizetype from = m_pane.selection().begin;
    const auto current = std::find_if(m_matches.begin(), m_matches.end(),
                                      [from](const TextRange &range) { return range.begin >= from; });
    m_current = m_matches.empty() ? -1 : current == m_matches.end() ? 0 : current - m_matches.begin();
    showCount(m_current);
}

void FindBar::step(bool forwards)
{
    search();
    if (m_matches.empty())
        return;
    const auto size = static_cast<qsizetype>(m_matches.size());
    const bool isThere = m_matches[static_cast<size_t>(m_current)] == m_pane.selection();
    qsizetype index = m_current;
    if (!forwards)
        index += size - 1;
    else if (isThere)
        ++index;
    select(static_cast<size_t>(index % size));
}

void FindBar::select(size_t index)
{
    if (const auto last = static_cast<size_t>(m_current); last < std::min(m_matches.size(), maxMarkedMatches))
        m_pane.mark(CodePane::MatchMark, m_matches[last]);
    m_current = static_cast<qsizetype>(index);
    m_pane.select(m_matches[index]);
    m_pane.unmark(CodePane::MatchMark, m_matches[index]); // The mark would hide the selection.
    showCount(m_current);
}

void FindBar::showCount(qsizetype current)
{
    const auto count = static_cast<qsizetype>(m_matches.size());
    const bool isAny = count > 0;
    m_previous->setEnabled(isAny);
    m_next->setEnabled(isAny);
    m_replace->setEnabled(isAny);
    m_replaceAll->setEnabled(isAny);
    if (m_query->text().isEmpty())
        m_count->clear();
    else if (!isAny)
        m_count->setText(tr("Not found"));
    else if (m_matches.size() == maxMatches)
        //: %1 is a large number of matches of a search. There are more.
        m_count->setText(tr("More than %1").arg(locale().toString(count)));
    else
        //: Which match of a search is selected: "3 of 12".
        m_count->setText(tr("%1 of %2").arg(locale().toString(current + 1), locale().toString(count)));
}

void FindBar::keyPressEvent(QKeyEvent *event)
{
    const bool isEnter = event->key() == Qt::Key_Return || event->key() == Qt::Key_Enter;
    if (event->key() == Qt::Key_Escape)
        close();
    else if (isEnter && m_replaceAll->hasFocus())
        replaceAll();
    else if (isEnter && m_replaceRow->isAncestorOf(focusWidget()))
        replace();
    else if (isEnter)
        step(!event->modifiers().testFlag(Qt::ShiftModifier));
    else
        QWidget::keyPressEvent(event);
}

} // namespace nesoi
