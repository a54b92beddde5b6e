// SPDX-FileCopyrightText: 2026 The Nesoi authors
// SPDX-License-Identifier: Apache-2.0

#include "editor/mergeview.h"

#include "editor/jsoneditor.h"
#include "editor/pane/actionbutton.h"
#include "editor/pane/panecolumn.h"
#include "editor/text/jsontext.h"
#include "shell/language/keeptranslated.h"
#include "shell/look/boxes.h"
#include "shell/look/controls.h"
#include "shell/look/label.h"
#include "shell/look/symbol.h"

#include <QAction>
#include <QLocale>
#include <QPushButton>
#include <QShowEvent>
#include <QSplitter>
#include <QToolButton>

#include <algorithm>

namespace nesoi
{

namespace
{

using Kind = MergeChunk::Kind;
using Look = PaneColumn::Look;

constexpr QByteArrayView placeholderBegin("<<<<<<< ");
constexpr QByteArrayView placeholderEnd(" >>>>>>>");

/// Returns the index of the conflict for which this line of the result is a placeholder, or −1 if it is none.
int conflictOf(QByteArrayView line)
{
    const QByteArrayView text = line.trimmed();
    if (!text.startsWith(placeholderBegin) || !text.endsWith(placeholderEnd)
        || text.size() <= placeholderBegin.size() + placeholderEnd.size())
        return -1;
    const QByteArrayView number = text.sliced(placeholderBegin.size()).chopped(placeholderEnd.size());
    return number.toByteArray().toInt() - 1;
}

/// Adds a comma at the end if necessary, so that more members can follow.
void endWithComma(QByteArray &lines)
{
    const QByteArrayView text = QByteArrayView(lines).trimmed();
    if (!text.isEmpty() && !text.endsWith(',') && !text.endsWith('{') && !text.endsWith('['))
        lines.insert(text.end() - lines.constData(), ',');
}

QToolButton *makeTextButton(QWidget *parent, QAction *action)
{
    QToolButton *button = makeActionButton(parent, action);
    button->setAutoRaise(false);
    button->setToolButtonStyle(Qt::ToolButtonTextOnly);
    return button;
}

QHBoxLayout *paddedRow(std::initializer_list<BoxItem> items)
{
    QHBoxLayout *row = boxRow(8, items);
    row->setContentsMargins(10, 4, 10, 4);
    return row;
}

} // namespace

MergeView::MergeView(QWidget *parent)
    : QWidget(parent)
    , m_state(new Label(Label::Rank::Warning, this))
    , m_merged(new Label(Label::Rank::Body, this))
    , m_counter(new QLabel(this))
    , m_resultTitle(new Label(Label::Rank::Heading, this))
    , m_result(new JsonEditor(this))
    , m_save(new QPushButton(this))
    , m_cancel(new QPushButton(this))
    , m_takeMine(addAction(Qt::ALT | Qt::Key_1, [this] { resolve(Choice::Mine); }))
    , m_takeTheirs(addAction(Qt::ALT | Qt::Key_2, [this] { resolve(Choice::Theirs); }))
    , m_takeBoth(addAction(Qt::ALT | Qt::Key_3, [this] { resolve(Choice::Both); }))
    , m_next(addAction(Qt::Key_F7, [this] { goToNext(); }))
    , m_previous(addAction(Qt::SHIFT | Qt::Key_F7, [this] { goToPrevious(); }))
    , m_saveAction(addAction(Qt::CTRL | Qt::Key_Return, [this] { save(); }))
{
    m_refreshTimer.setSingleShot(true);
    m_next->setIcon(symbol(QStringLiteral("down")));
    m_previous->setIcon(symbol(QStringLiteral("up")));
    m_state->setWordWrap(false);
    createLayout();
    forwardFocus(*this, *m_result);
    connect(m_save, &QPushButton::clicked, this, &MergeView::save);
    connect(m_cancel, &QPushButton::clicked, this, &MergeView::cancelled);
    connect(&m_refreshTimer, &QTimer::timeout, this, &MergeView::refresh);
    connect(m_result, &JsonEditor::textChanged, this, [this] {
        m_refreshTimer.start(0);
        showState();
    });
    connect(m_result, &JsonEditor::checked, this, &MergeView::showState);
    keepTranslated(*this, [this] { retranslate(); });
}

QAction *MergeView::addAction(const QKeySequence &key, const std::function<void()> &run)
{
    QAction *action = QWidget::addAction(QString(), key, this, run);
    action->setShortcutContext(Qt::WidgetWithChildrenShortcut);
    return action;
}

void MergeView::createLayout()
{
    auto *columns = new QSplitter;
    for (PaneColumn *&column : m_columns)
        column = new PaneColumn(columns);
    linkPanes(columns->findChildren<CodePane *>());
    columns->setHandleWidth(1);
    auto *result = new QWidget;
    boxColumn(0,
              {paddedRow({{m_resultTitle, 1},
                          makeTextButton(result, m_takeMine),
                          makeTextButton(result, m_takeTheirs),
                          makeTextButton(result, m_takeBoth)}),
               {m_result, 1}},
              result);
    auto *panes = new QSplitter(Qt::Vertical);
    panes->addWidget(columns);
    panes->addWidget(result);
    for (QSplitter *splitter : {columns, panes}) {
        splitter->setChildrenCollapsible(false);
        splitter->setSizes(QList<int>(splitter->count(), 1000)); // Equal sizes
    }
    QLayout *head = paddedRow(
        {m_state, {m_merged, 1}, m_counter, makeActionButton(this, m_previous), makeActionButton(this, m_next)});
    boxColumn(0, {head, {panes, 1}, paddedRow({freeSpace, m_cancel, m_save})}, this);
}

void MergeView::retranslate()
{
    //: Resolves a conflict between the changes of two users.
    m_takeMine->setText(tr("Take &Mine"));
    m_takeTheirs->setText(tr("Take &Theirs"));
    m_takeBoth->setText(tr("Take &Both"));
    m_next->setText(tr("&Next Conflict"));
    m_previous->setText(tr("&Previous Conflict"));
    //: Button: ends the merging. The user then reviews the result.
    m_saveAction->setText(tr("C&ontinue"));
    for (QAction *action : {m_takeMine, m_takeTheirs, m_takeBoth, m_next, m_previous, m_saveAction})
        action->setToolTip(actionToolTip(*action));
    m_save->setText(m_saveAction->text());
    m_save->setToolTip(m_saveAction->toolTip());
    m_cancel->setText(tr("&Cancel"));
    //: Title of the text that the user has written.
    m_columns[Mine]->setTitle(tr("Mine: what I wrote"));
    //: Title of the text that two users have changed.
    m_columns[Base]->setTitle(tr("Base: what both started from"));
    //: Title of the text that another user has written meanwhile.
    m_columns[Theirs]->setTitle(tr("Theirs: what is stored now"));
    //: Title of the text that combines the changes of two users.
    m_resultTitle->setText(tr("Result"));
    m_result->setTextName(m_resultTitle->text());
    refresh();
}

// ---- The texts

void MergeView::setTexts(const QByteArray &mine, const QByteArray &base, const QByteArray &theirs,
                         const QByteArray &path)
{
    m_texts = {canonicalJson(mine, path), canonicalJson(base, path), canonicalJson(theirs, path)};
    mergeTexts(std::nullopt);
}

void MergeView::setFiles(const QByteArray &mine, const QByteArray &base, const QByteArray &theirs, ConfigFormat format)
{
    m_texts = {mine, base, theirs};
    mergeTexts(format);
}

void MergeView::mergeTexts(std::optional<ConfigFormat> format)
{
    m_result->setFormat(format);
    for (const Side side : {Mine, Base, Theirs}) {
        m_lines[side] = splitLines(m_texts[side]);
        m_columns[side]->pane().setFormat(format.value_or(ConfigFormat::Json));
    }
    m_chunks = mergeLines(m_lines[Base], m_lines[Mine], m_lines[Theirs]);
    m_conflicts.clear();
    m_rows.clear();
    int row = 0;
    for (size_t i = 0; i < m_chunks.size(); ++i) {
        if (m_chunks[i].kind == Kind::Conflict)
            m_conflicts.push_back({i});
        m_rows.push_back(row);
        row += std::max({m_chunks[i].mine.size, m_chunks[i].base.size, m_chunks[i].theirs.size});
    }
    m_rows.push_back(row);
    for (const Side side : {Mine, Base, Theirs})
        renderSide(side);
    m_current = -1;
    m_result->setText(merged());
    refresh();
    if (!m_conflicts.empty())
        goToConflict(0);
}

const LineRange &MergeView::rangeOf(const MergeChunk &chunk, Side side) const
{
    return side == Mine ? chunk.mine : side == Base ? chunk.base : chunk.theirs;
}

QByteArray MergeView::linesOfSide(const MergeChunk &chunk, Side side) const
{
    QByteArray lines;
    const LineRange &range = rangeOf(chunk, side);
    for (int line = range.begin; line < range.end(); ++line)
        lines.append(m_lines[side][static_cast<size_t>(line)]).append('\n');
    return lines;
}

QByteArray MergeView::textOf(const MergeChunk &chunk, Choice choice) const
{
    QByteArray lines = linesOfSide(chunk, choice == Choice::Theirs ? Theirs : Mine);
    if (choice != Choice::Both || chunk.theirs.size == 0)
        return lines;
    if (m_result->pane().format() == ConfigFormat::Json)
        endWithComma(lines);
    return lines + linesOfSide(chunk, Theirs);
}

/// Returns the line that represents an open conflict in the result. It has the indentation of the conflicting lines.
QByteArray MergeView::placeholder(int conflict) const
{
    const MergeChunk &chunk = m_chunks[m_conflicts[static_cast<size_t>(conflict)].chunk];
    const QByteArray lines = linesOfSide(chunk, Mine) + linesOfSide(chunk, Theirs);
    const auto indentation = std::find_if(lines.begin(), lines.end(), [](char c) { return c != ' '; }) - lines.begin();
    return QByteArray(indentation, ' ') + placeholderBegin.toByteArray() + QByteArray::number(conflict + 1)
        + placeholderEnd.toByteArray() + (lines.endsWith("\r\n") ? "\r\n" : "\n");
}

QByteArray MergeView::merged() const
{
    QByteArray text;
    int conflict = 0;
    for (const MergeChunk &chunk : m_chunks) {
        if (chunk.kind == Kind::Conflict)
            text += placeholder(conflict++);
        else
            text += linesOfSide(chunk, chunk.kind == Kind::Theirs ? Theirs : Mine);
    }
    return text;
}

void MergeView::renderSide(Side side)
{
    const Lines &lines = m_lines[side];
    std::vector<PaneColumn::Row> rows;
    for (size_t i = 0; i < m_chunks.size(); ++i) {
        const MergeChunk &chunk = m_chunks[i];
        const LineRange &range = rangeOf(chunk, side);
        const bool isChanged = chunk.kind == Kind::Agreed || (chunk.kind == Kind::Mine && side == Mine)
            || (chunk.kind == Kind::Theirs && side == Theirs);
        const Look look = chunk.kind == Kind::Conflict      ? Look::Conflict
            : chunk.kind != Kind::Unchanged && side == Base ? Look::Removed
            : isChanged                                     ? Look::Added
                                                            : Look::Plain;
        const bool comparesWords = side != Base && range.size == chunk.base.size && look != Look::Plain;
        for (int line = 0; line < range.size; ++line) {
            const QByteArrayView text = lineOf(lines, range.begin + line);
            // Each line is one row.
            const QByteArray shown = text.chopped(text.endsWith('\r') ? 1 : 0).toByteArray().replace('\r', ' ');
            rows.push_back({shown, look, QString::number(range.begin + line + 1)});
            if (comparesWords)
                rows.back().words = diffWords(lineOf(m_lines[Base], chunk.base.begin + line), text).after;
        }
        rows.resize(static_cast<size_t>(m_rows[i + 1]), {.look = Look::Filler});
    }
    m_columns[side]->setRows(rows, QString(std::max<qsizetype>(QString::number(lines.size()).size(), 2), u'9'));
}

void MergeView::styleConflict(int conflict, bool isOpen)
{
    const size_t index = m_conflicts[static_cast<size_t>(conflict)].chunk;
    for (const Side side : {Mine, Base, Theirs}) {
        const LineRange &range = rangeOf(m_chunks[index], side);
        for (int i = 0; i < range.size; ++i)
            m_columns[side]->setLook(m_rows[index] + i, isOpen ? Look::Conflict : Look::Resolved,
                                     QString::number(range.begin + i + 1));
    }
}

// ---- Conflicts in the result

std::vector<std::pair<int, int>> MergeView::openConflicts() const
{
    std::vector<std::pair<int, int>> open;
    const QByteArray text = m_result->text();
    for (const QByteArrayView line : splitLines(text)) {
        const int conflict = conflictOf(line);
        if (conflict >= 0 && conflict < conflictCount()) // For the pane, a single CR ends a line, too.
            open.emplace_back(conflict, m_result->pane().lineAt(line.data() - text.constData()));
    }
    return open;
}

int MergeView::conflictsLeft() const
{
    return static_cast<int>(openConflicts().size());
}

std::optional<TextRange> MergeView::rangeInResult(int conflict) const
{
    const CodePane &pane = m_result->pane();
    for (const auto &[number, line] : openConflicts()) {
        if (number == conflict)
            return TextRange{pane.lineBegin(line), pane.lineBegin(line + 1) - pane.lineBegin(line)};
    }
    const Conflict &resolved = m_conflicts[static_cast<size_t>(conflict)];
    const int line = resolved.marker < 0 ? -1 : pane.markerLine(resolved.marker);
    if (line < 0)
        return std::nullopt;
    const qsizetype begin = pane.lineBegin(line);
    if (m_result->text().mid(begin, resolved.chosenText.size()) != resolved.chosenText)
        return std::nullopt;
    return TextRange{begin, resolved.chosenText.size()};
}

bool MergeView::canResolve() const
{
    return m_current >= 0 && rangeInResult(m_current).has_value();
}

void MergeView::resolve(Choice choice)
{
    const std::optional<TextRange> place = m_current < 0 ? std::nullopt : rangeInResult(m_current);
    if (!place)
        return;
    CodePane &pane = m_result->pane();
    Conflict &conflict = m_conflicts[static_cast<size_t>(m_current)];
    if (conflict.marker >= 0)
        pane.markerDeleteHandle(conflict.marker);
    conflict.chosenText = textOf(m_chunks[conflict.chunk], choice);
    m_result->replaceText(*place, conflict.chosenText);
    conflict.marker = pane.markerAdd(pane.lineAt(place->begin), CodePane::PlaceSign);
    m_result->goTo(place->begin);
    refresh();
    const std::vector<std::pair<int, int>> open = openConflicts();
    if (open.empty())
        return;
    const int current = m_current;
    const auto next
        = std::find_if(open.begin(), open.end(), [current](const auto &entry) { return entry.first > current; });
    goToConflict(next == open.end() ? open.front().first : next->first);
}

void MergeView::goToNext()
{
    if (m_current + 1 < conflictCount())
        goToConflict(m_current + 1);
}

void MergeView::goToPrevious()
{
    if (m_current > 0)
        goToConflict(m_current - 1);
}

void MergeView::goToConflict(int conflict)
{
    m_current = conflict;
    const size_t chunk = m_conflicts[static_cast<size_t>(conflict)].chunk;
    for (PaneColumn *column : m_columns)
        column->setCurrent({m_rows[chunk], m_rows[chunk + 1] - m_rows[chunk]});
    if (const std::optional<TextRange> place = rangeInResult(conflict))
        m_result->goTo(place->begin);
    showState();
}

/// Updates the marks and notes of all conflicts after a change of the result.
void MergeView::refresh()
{
    m_refreshTimer.stop();
    CodePane &pane = m_result->pane();
    const std::vector<std::pair<int, int>> open = openConflicts();
    pane.clearAnnotations();
    pane.setAnnotationDisplay(QsciScintilla::AnnotationIndented);
    pane.markerDeleteAll(CodePane::ConflictLine);
    std::vector<bool> isOpen(m_conflicts.size());
    for (const auto &[conflict, line] : open) {
        isOpen[static_cast<size_t>(conflict)] = true;
        pane.markerAdd(line, CodePane::ConflictLine);
        pane.annotate(line,
                      tr("Conflict %1: take mine, theirs or both, or write the result here.")
                          .arg(locale().toString(conflict + 1)),
                      CodePane::ConflictNumber);
    }
    for (int conflict = 0; conflict < conflictCount(); ++conflict)
        styleConflict(conflict, isOpen[static_cast<size_t>(conflict)]);
    if (m_result->isChecking() != open.empty())
        m_result->setChecking(open.empty());
    showState();
}

bool MergeView::canSave() const
{
    return !m_chunks.empty() && conflictsLeft() == 0 && m_result->isValid();
}

void MergeView::save()
{
    refresh();
    if (canSave())
        Q_EMIT saveRequested(m_result->text());
}

void MergeView::showState()
{
    const int left = conflictsLeft();
    m_state->setText(left > 0 ? tr("%n conflict(s) left", "Of two people's changes", left) : tr("No conflict is left"));
    const auto merged = std::count_if(m_chunks.begin(), m_chunks.end(), [](const MergeChunk &chunk) {
        return chunk.kind != Kind::Unchanged && chunk.kind != Kind::Conflict;
    });
    m_merged->setText(merged == 0 ? QString()
                                  : tr("%n other change(s) merged automatically", "Of two people's changes",
                                       static_cast<int>(merged)));
    if (m_current < 0)
        m_counter->clear();
    else
        //: The selected conflict: "Conflict 2 of 5".
        m_counter->setText(
            tr("Conflict %1 of %2").arg(locale().toString(m_current + 1), locale().toString(conflictCount())));
    m_next->setEnabled(m_current + 1 < conflictCount());
    m_previous->setEnabled(m_current > 0);
    const bool canChoose = canResolve();
    for (QAction *action : {m_takeMine, m_takeTheirs, m_takeBoth})
        action->setEnabled(canChoose);
    // This may be outdated while the user is typing, so save() checks the text again.
    m_save->setEnabled(left == 0 && m_result->message().isEmpty() && !m_chunks.empty());
    m_saveAction->setEnabled(m_save->isEnabled());
}

/// Scrolls to the current conflict again, because the size of the view is known only now.
void MergeView::showEvent(QShowEvent *event)
{
    QWidget::showEvent(event);
    if (!event->spontaneous() && m_current >= 0)
        goToConflict(m_current);
}

} // namespace nesoi
