// SPDX-FileCopyrightText: 2026 The Nesoi authors
// SPDX-License-Identifier: Apache-2.0

#include "editor/findbar.h"

#include "editor/pane/actionbutton.h"
#include "shell/language/keeptranslated.h"

#include <QCheckBox>
#include <QHBoxLayout>
#include <QKeyEvent>
#include <QLabel>
#include <QLineEdit>
#include <QLocale>
#include <QToolButton>

#include <algorithm>

namespace nesoi
{

namespace
{

constexpr size_t maxMatches = 10000;
constexpr size_t maxMarkedMatches = 2000;

QToolButton *makeButton(QWidget *parent, Stroke stroke)
{
    auto *button = new QToolButton(parent);
    button->setAutoRaise(true);
    button->setIcon(strokeIcon(stroke));
    return button;
}

} // namespace

FindBar::FindBar(CodePane &pane, QWidget *parent)
    : QWidget(parent)
    , m_pane(pane)
    , m_query(new QLineEdit(this))
    , m_matchCase(new QCheckBox(this))
    , m_count(new QLabel(this))
    , m_previous(makeButton(this, Stroke::Up))
    , m_next(makeButton(this, Stroke::Down))
    , m_close(makeButton(this, Stroke::Close))
{
    constexpr int delayMs = 150; // ms
    m_searchTimer.setSingleShot(true);
    m_searchTimer.setInterval(delayMs);
    m_query->setClearButtonEnabled(true);
    m_query->setMinimumWidth(m_query->fontMetrics().averageCharWidth() * 16);
    m_count->setMinimumWidth(m_count->fontMetrics().averageCharWidth() * 10);

    auto *row = new QHBoxLayout(this);
    row->setContentsMargins(8, 6, 8, 6);
    row->addWidget(m_query, 1);
    row->addWidget(m_previous);
    row->addWidget(m_next);
    row->addWidget(m_count);
    row->addWidget(m_matchCase);
    row->addWidget(m_close);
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
    m_previous->setToolTip(tr("Previous place (Shift+F3)"));
    m_previous->setAccessibleName(tr("Previous place"));
    //: Tooltip of a button that goes to the next match of a search.
    m_next->setToolTip(tr("Next place (F3)"));
    m_next->setAccessibleName(tr("Next place"));
    m_close->setToolTip(tr("Close (Esc)"));
    m_close->setAccessibleName(tr("Close the search"));
    showCount(m_current);
}

void FindBar::open()
{
    const QString selected = m_pane.selectedText();
    show();
    if (!selected.isEmpty() && !selected.contains(u'\n'))
        m_query->setText(selected);
    search();
    m_query->setFocus();
    m_query->selectAll();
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
    if (event->key() == Qt::Key_Escape)
        close();
    else if (event->key() == Qt::Key_Return || event->key() == Qt::Key_Enter)
        step(!event->modifiers().testFlag(Qt::ShiftModifier));
    else
        QWidget::keyPressEvent(event);
}

} // namespace nesoi
