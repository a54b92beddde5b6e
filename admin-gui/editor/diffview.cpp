// SPDX-FileCopyrightText: 2026 The Nesoi authors
// SPDX-License-Identifier: Apache-2.0

#include "editor/diffview.h"

#include "common/text/encoding.h"
#include "editor/pane/actionbutton.h"
#include "editor/pane/panecolumn.h"
#include "shell/language/keeptranslated.h"
#include "shell/look/boxes.h"
#include "shell/look/controls.h"
#include "shell/look/symbol.h"

#include <QAction>
#include <QCheckBox>
#include <QEvent>
#include <QLabel>
#include <QLocale>
#include <QSplitter>
#include <QToolButton>

#include <algorithm>
#include <ranges>
#include <utility>

namespace nesoi
{

using namespace Qt::StringLiterals;

namespace
{

constexpr qsizetype maxLineBytes = 4096; // In bytes. Words in longer lines are not compared.
constexpr int maxPairs = 5000; // Maximum number of line pairs whose words are compared.
constexpr int contextLines = 2; // Unchanged lines that stay visible around a change.
constexpr qsizetype contextBytes = 160; // The same within a line.

using Look = PaneColumn::Look;

/// The other members of a document have no numbers, because these would be taken for lines of the file.
QString numberOfLine(const MaskedText &text, int line)
{
    const auto [heading, fileLines] = *std::prev(text.headings.upper_bound(line));
    return line == heading || line - heading > fileLines ? QString() : QString::number(line - heading);
}

/// Returns the lines from a heading to the next one, without both.
Lines linesBelow(int heading, const MaskedText &text, const Lines &lines)
{
    const auto next = text.headings.upper_bound(heading);
    return {lines.begin() + (heading + 1), next == text.headings.end() ? lines.end() : lines.begin() + next->first};
}

} // namespace

DiffView::DiffView(QWidget *parent)
    : QWidget(parent)
    , m_summary(new QLabel(this))
    , m_counter(named("counter", new QLabel(this)))
    , m_nothing(new QLabel(this))
    , m_secrets(named("showSecrets", new QCheckBox(this)))
    , m_allLines(named("allLines", new QCheckBox(this)))
    , m_columns(new QSplitter(this))
    , m_next(makeAction("down", {Qt::Key_F7, Qt::ALT | Qt::Key_Down}))
    , m_previous(makeAction("up", {Qt::SHIFT | Qt::Key_F7, Qt::ALT | Qt::Key_Up}))
    , m_toggle(makeAction("sidebyside", {Qt::CTRL | Qt::SHIFT | Qt::Key_D}))
{
    m_toggle->setCheckable(true);
    m_toggle->setChecked(true);
    m_summary->setTextFormat(Qt::RichText);
    m_summary->setSizePolicy(QSizePolicy::Ignored, QSizePolicy::Preferred);
    m_nothing->setAlignment(Qt::AlignCenter);
    QHBoxLayout *header = boxRow(6, {{m_summary, 1}, m_secrets, m_allLines, m_counter});
    for (QAction *action : {m_previous, m_next, m_toggle})
        header->addWidget(makeActionButton(this, action));
    header->setContentsMargins(10, 6, 6, 6);
    boxColumn(0, {header, {m_columns, 1}, {m_nothing, 1}}, this);
    for (Side *side : {&m_before, &m_after}) {
        side->column = named(side == &m_before ? "before" : "after", new PaneColumn(m_columns));
        connect(side->column, &PaneColumn::foldClicked, this, &DiffView::unfold, Qt::QueuedConnection);
    }
    linkPanes(m_columns->findChildren<CodePane *>());
    m_before.column->wrapBeside(*m_after.column);
    m_columns->setChildrenCollapsible(false);
    m_columns->setHandleWidth(1);
    m_columns->setSizes({1000, 1000}); // Equal widths
    forwardFocus(*this, *m_after.column);

    connect(m_next, &QAction::triggered, this, [this] { goToChange(m_current + 1); });
    connect(m_previous, &QAction::triggered, this, [this] { goToChange(m_current - 1); });
    connect(m_toggle, &QAction::toggled, this, &DiffView::render);
    connect(m_allLines, &QCheckBox::toggled, this, &DiffView::render);
    connect(m_secrets, &QCheckBox::toggled, this, &DiffView::render);
    connect(m_secrets, &QCheckBox::toggled, this, &DiffView::showsSecretsChanged);
    onEvents(*this, {QEvent::PaletteChange}, [this] { showHeader(); });
    filterEvents(*this, {QEvent::Show}, [this](const QEvent &event) {
        if (!event.spontaneous()) // The size of the view is known only now.
            goToChange(m_current);
        return false;
    });
    keepTranslated(*this, [this] { render(); });
}

QAction *DiffView::makeAction(const char *icon, const QList<QKeySequence> &keys)
{
    QAction *action = addAction(symbol(QString::fromLatin1(icon)), {});
    action->setShortcuts(keys);
    action->setShortcutContext(Qt::WidgetWithChildrenShortcut);
    return action;
}

void DiffView::setTitles(const QString &before, const QString &after)
{
    m_before.title = before;
    m_after.title = after;
    showHeader();
}

void DiffView::setDocuments(const ResourcePath &path, const QByteArray &before, const QByteArray &after,
                            const QByteArray &schemaText)
{
    if (std::exchange(m_path, path.text()) != path.text())
        m_secrets->setChecked(false);
    const VersionPair versions(path, before, after, schemaText);
    const std::array texts = versions.shownTexts();
    for (const VersionPair::Side index : {VersionPair::Before, VersionPair::After}) {
        Side &side = index == VersionPair::Before ? m_before : m_after;
        side.text = texts[index];
        side.lines = splitLines(side.text.plain);
        side.maskedLines = splitLines(side.text.masked);
        const std::optional<ConfigFile> &file = versions.version(after.isEmpty() ? VersionPair::Before : index).file;
        side.format = file ? file->format : versions.hasFolder() ? ConfigFormat::Text : ConfigFormat::Json;
        if (side.format == ConfigFormat::Json && !versions.changedFacts(index).empty())
            side.format = ConfigFormat::Text; // These lines would look like syntax errors.
    }
    m_hasFolder = versions.hasFolder();
    m_changes.clear();
    for (const auto &[old, next] : std::views::zip(m_before.text.headings, m_after.text.headings)) {
        for (LineChange change : diffLines(linesBelow(old.first, m_before.text, m_before.lines),
                                           linesBelow(next.first, m_after.text, m_after.lines))) {
            change.before.begin += old.first + 1;
            change.after.begin += next.first + 1;
            m_changes.push_back(change);
        }
    }
    m_current = m_changes.empty() ? -1 : 0;
    m_unfolded.clear();
    render();
}

bool DiffView::showsSecrets() const
{
    return m_secrets->isChecked();
}

bool DiffView::isUnified() const
{
    return !m_toggle->isChecked();
}

int DiffView::removedLines() const
{
    return static_cast<int>(
        std::ranges::count_if(m_rows, [](const Row &row) { return row.change >= 0 && row.before >= 0; }));
}

void DiffView::showHeader()
{
    m_next->setText(tr("&Next Change"));
    m_previous->setText(tr("&Previous Change"));
    //: Shows the texts before and after a change next to each other, instead of one below the other.
    m_toggle->setText(tr("&Side by Side"));
    for (QAction *action : {m_next, m_previous, m_toggle})
        action->setToolTip(actionToolTip(*action));
    //: Title of the text before a change.
    m_before.column->setTitle(m_before.title.isNull() ? tr("Before") : m_before.title);
    //: Title of the text after a change.
    m_after.column->setTitle(m_after.title.isNull() ? tr("After") : m_after.title);
    if (isUnified())
        m_after.column->pane().setAccessibleName(tr("Changes"));
    m_secrets->setText(tr("Show secrets"));
    //: Shows the unchanged lines of a text, too.
    m_allLines->setText(tr("All lines"));
    m_nothing->setText(tr("Nothing has changed."));

    const EditorTheme theme = EditorTheme::from(palette());
    const auto coloured = [this](const QString &text, const QColor &colour) {
        return u"<span style=\"color: %1\">%2</span>"_s.arg(readable(colour, palette().color(QPalette::Window)).name(),
                                                            text.toHtmlEscaped());
    };
    const int removed = removedLines();
    const int added = removed + static_cast<int>(std::ssize(m_after.lines) - std::ssize(m_before.lines));
    const QString plus = coloured(tr("%n line(s) added", "Of a text that was changed", added), theme.added);
    const QString minus = coloured(tr("%n line(s) removed", "Of a text that was changed", removed), theme.removed);
    //: "3 lines added, 1 line removed"
    const QString summary = removed == 0 ? plus : added == 0 ? minus : tr("%1, %2").arg(plus, minus);
    m_summary->setText(m_changes.empty() ? tr("No changes") : summary);
    //: The selected change in a text: "Change 2 of 5".
    const QString counter
        = tr("Change %1 of %2").arg(locale().toString(m_current + 1), locale().toString(changeCount()));
    m_counter->setText(m_changes.empty() ? QString() : counter);
    m_next->setEnabled(m_current + 1 < changeCount());
    m_previous->setEnabled(m_current > 0);
    m_toggle->setEnabled(!m_changes.empty());
}

void DiffView::appendUnchanged(int before, int after, int count)
{
    const int head = before == 0 && after == 0 ? 0 : contextLines;
    const bool isLast = before + count == std::ssize(m_before.lines) && after + count == std::ssize(m_after.lines);
    const int end = count - (isLast ? 0 : contextLines); // Of the lines that may be folded
    const std::map<int, int> &headings = m_before.text.headings;
    for (int i = 0; i < count; ++i) {
        const auto heading = headings.lower_bound(before + i);
        const int size = (heading == headings.end() ? end : std::min(heading->first - before, end)) - i;
        const bool begins = i >= head && (i == head || headings.contains(before + i - 1));
        const bool folds = begins && size > 2 && !m_allLines->isChecked() && !m_unfolded.contains(before + i);
        m_rows.push_back({before + i, after + i, {before + i, after + i}, -1, folds ? size : 0});
        i += folds ? size - 1 : 0;
    }
}

void DiffView::appendChange(int index)
{
    const std::vector<LinePair> pairs = pairLines(m_before.lines, m_after.lines, m_changes[static_cast<size_t>(index)]);
    for (const LinePair &pair : pairs) {
        if (!isUnified() || pair.before >= 0)
            m_rows.push_back({pair.before, isUnified() ? -1 : pair.after, pair, index});
    }
    for (const LinePair &pair : pairs) {
        if (isUnified() && pair.after >= 0)
            m_rows.push_back({-1, pair.after, pair, index});
    }
}

void DiffView::unfold(int row)
{
    CodePane &pane = m_after.column->pane();
    const int top = pane.firstVisibleLine();
    if (row < std::ssize(m_rows))
        m_unfolded.insert(m_rows[static_cast<size_t>(row)].before);
    render();
    pane.setFirstVisibleLine(top);
}

void DiffView::render()
{
    m_nothing->setVisible(m_changes.empty());
    m_columns->setVisible(!m_changes.empty());
    m_secrets->setVisible(m_before.text.plain != m_before.text.masked || m_after.text.plain != m_after.text.masked);
    m_allLines->setVisible(!m_changes.empty());
    m_before.column->setVisible(!isUnified());
    m_after.column->setTitleVisible(!isUnified());
    m_rows.clear();
    LinePair next{0, 0};
    for (int i = 0; i < changeCount(); ++i) {
        const LineChange &change = m_changes[static_cast<size_t>(i)];
        appendUnchanged(next.before, next.after, change.before.begin - next.before);
        appendChange(i);
        next = {change.before.end(), change.after.end()};
    }
    appendUnchanged(next.before, next.after, static_cast<int>(m_before.lines.size()) - next.before);
    if (!isUnified())
        renderColumn(m_before);
    renderColumn(m_after);
    goToChange(m_current);
}

/// Returns two lines as they are shown. Of long lines, what both have at their beginning and their end is shortened.
std::array<QByteArray, 2> DiffView::shownLines(const LinePair &pair) const
{
    const auto lineOf = [this](const Side &side, int line) {
        return line < 0 ? QByteArrayView()
                        : (showsSecrets() ? side.lines : side.maskedLines)[static_cast<size_t>(line)];
    };
    const QByteArrayView a = lineOf(m_before, pair.before);
    const QByteArrayView b = lineOf(m_after, pair.after);
    std::array lines{a.toByteArray(), b.toByteArray()};
    const qsizetype head = std::ranges::mismatch(a, b).in1 - a.begin();
    const qsizetype tail = std::mismatch(a.rbegin(), a.rend() - head, b.rbegin(), b.rend() - head).first - a.rbegin();
    for (QByteArray &line : lines) {
        const auto fold = [&line](qsizetype begin, qsizetype end) {
            const auto boundary = [&line](qsizetype at) {
                while (at > 0 && isUtf8Continuation(line[at]))
                    --at;
                return at;
            };
            if (end - begin > contextBytes)
                line.replace(boundary(begin), boundary(end) - boundary(begin), " ⋯ ");
        };
        if (!m_allLines->isChecked()) {
            fold(line.size() - tail + contextBytes, line.size() - contextBytes / 4);
            fold(contextBytes / 4, head - contextBytes);
        }
        line.replace('\r', "␍"); // Scintilla would break the line there.
    }
    return lines;
}

void DiffView::renderColumn(const Side &side)
{
    const qsizetype width = QString::number(std::max({m_before.lines.size(), m_after.lines.size(), size_t{10}})).size();
    std::vector<PaneColumn::Row> shown;
    int pairs = 0;
    for (const Row &row : m_rows) {
        const bool isBefore = isUnified() ? row.after < 0 : &side == &m_before;
        const int line = isBefore ? row.before : row.after;
        if (row.folded > 0) {
            shown.push_back({u"⋯ %1"_s.arg(tr("%Ln unchanged line(s)", nullptr, row.folded)).toUtf8(), Look::Note});
        } else if (line < 0) {
            shown.push_back({{}, Look::Filler});
        } else if (const Side &own = isBefore ? m_before : m_after; own.text.headings.contains(line)) {
            shown.push_back({lineOf(own.lines, line).toByteArray(), Look::Note});
        } else {
            const auto [from, to] = shownLines(row.pair);
            const bool comparesWords = row.change >= 0 && row.pair.before >= 0 && row.pair.after >= 0
                && std::max(from.size(), to.size()) <= maxLineBytes && ++pairs <= maxPairs;
            const WordDiff words = comparesWords ? diffWords(from, to) : WordDiff();
            const QString number = isUnified() ? numberOfLine(m_before.text, row.before).rightJustified(width) + u' '
                    + numberOfLine(m_after.text, row.after).rightJustified(width)
                                               : numberOfLine(side.text, line);
            const Look changed = isBefore ? Look::Removed : Look::Added;
            shown.push_back({isBefore ? from : to, row.change < 0 ? Look::Plain : changed, number,
                             isBefore ? words.before : words.after});
        }
    }
    if (side.column->pane().format() != side.format)
        side.column->pane().setFormat(side.format);
    side.column->setRows(shown, QString(isUnified() ? 2 * width + 1 : width, u'9'));
}

void DiffView::goToChange(int index)
{
    m_current = index;
    const auto isOfChange = [index](const Row &row) { return row.change == index; };
    const auto begin = std::ranges::find_if(m_rows, isOfChange);
    if (index >= 0)
        markRows({static_cast<int>(begin - m_rows.begin()),
                  static_cast<int>(std::find_if_not(begin, m_rows.end(), isOfChange) - begin)});
    showHeader();
}

void DiffView::goToLines(const LineRange &lines, bool isBefore)
{
    const auto lineOf = [isBefore](const Row &row) { return isBefore ? row.pair.before : row.pair.after; };
    const auto added = std::ranges::find_if(m_changes, [&lines](const LineChange &change) {
        return lines.size == 0 && change.after.size > 0 && change.before.begin <= lines.begin
            && lines.begin <= change.before.end();
    });
    if (added != m_changes.end())
        return goToChange(static_cast<int>(added - m_changes.begin()));
    const auto isWanted = [&](const Row &row) {
        return lineOf(row) + std::max(row.folded, 1) > lines.begin
            && lineOf(row) < lines.begin + std::max(lines.size, 1);
    };
    if (const auto row = std::ranges::find_if(m_rows, isWanted); row != m_rows.end() && row->folded > 0)
        unfold(static_cast<int>(row - m_rows.begin()));
    const auto first = std::ranges::find_if(m_rows, isWanted);
    if (first == m_rows.end())
        return;
    if (first->change >= 0)
        goToChange(first->change);
    const auto end = std::find_if(m_rows.rbegin(), m_rows.rend(), isWanted).base();
    markRows({static_cast<int>(first - m_rows.begin()), static_cast<int>(end - first)});
}

bool DiffView::goToFile(const QString &title)
{
    for (const int line : m_before.text.headings | std::views::keys | std::views::drop(1)) {
        if (m_hasFolder && lineOf(m_before.lines, line) == title.toUtf8())
            goToChange(static_cast<int>(std::ranges::count_if(
                m_changes, [line](const LineChange &change) { return change.before.begin <= line; })));
    }
    return m_hasFolder;
}

void DiffView::markRows(const LineRange &rows)
{
    if (!isUnified())
        m_before.column->setCurrent(rows);
    m_after.column->setCurrent(rows);
}

} // namespace nesoi
