// SPDX-FileCopyrightText: 2026 The Nesoi authors
// SPDX-License-Identifier: Apache-2.0

#include "editor/diffview.h"

#include "editor/pane/actionbutton.h"
#include "editor/pane/panecolumn.h"
#include "editor/text/versionpair.h"
#include "shell/language/keeptranslated.h"
#include "shell/look/boxes.h"
#include "shell/look/controls.h"
#include "shell/look/focusforwarder.h"
#include "shell/look/symbol.h"

#include <QAction>
#include <QCheckBox>
#include <QEvent>
#include <QLabel>
#include <QLocale>
#include <QSplitter>
#include <QStackedWidget>
#include <QToolButton>

#include <algorithm>
#include <numeric>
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

QString coloured(const QString &text, const QColor &colour)
{
    return QStringLiteral("<span style=\"color: %1\">%2</span>").arg(colour.name(), text.toHtmlEscaped());
}

} // namespace

DiffView::DiffView(QWidget *parent)
    : QWidget(parent)
    , m_summary(new QLabel(this))
    , m_counter(new QLabel(this))
    , m_nothing(new QLabel(this))
    , m_secrets(named("showSecrets", new QCheckBox(this)))
    , m_allLines(named("allLines", new QCheckBox(this)))
    , m_stack(new QStackedWidget(this))
    , m_next(new QAction(this))
    , m_previous(new QAction(this))
    , m_toggle(new QAction(this))
{
    addActions();
    m_summary->setTextFormat(Qt::RichText);
    m_summary->setSizePolicy(QSizePolicy::Ignored, QSizePolicy::Preferred);
    m_nothing->setAlignment(Qt::AlignCenter);
    m_nothing->setWordWrap(true);
    m_nothing->setMargin(24);
    QHBoxLayout *header = boxRow(6,
                                 {{m_summary, 1},
                                  m_secrets,
                                  m_allLines,
                                  m_counter,
                                  makeActionButton(this, m_previous),
                                  makeActionButton(this, m_next),
                                  makeActionButton(this, m_toggle)});
    header->setContentsMargins(10, 6, 6, 6);
    boxColumn(0, {header, {m_stack, 1}}, this);
    auto *splitter = new QSplitter(this);
    auto *group = new PaneGroup(this);
    for (Side *side : {&m_before, &m_after}) {
        side->column = named(side == &m_before ? "before" : "after", new PaneColumn(this));
        splitter->addWidget(side->column);
        group->add(side->column->pane());
        connect(side->column, &PaneColumn::foldClicked, this, &DiffView::unfold, Qt::QueuedConnection);
    }
    m_before.column->wrapBeside(*m_after.column);
    splitter->setChildrenCollapsible(false);
    splitter->setHandleWidth(1);
    splitter->setSizes({1000, 1000}); // Equal widths
    m_stack->addWidget(splitter);
    m_stack->addWidget(m_nothing);
    new FocusForwarder(*this, *m_after.column);
    for (const QCheckBox *box : {m_secrets, m_allLines})
        connect(box, &QCheckBox::toggled, this, [this] {
            render();
            goToChange(m_current);
        });
    connect(m_secrets, &QCheckBox::toggled, this, &DiffView::showsSecretsChanged);
    onEvents(*this, {QEvent::PaletteChange}, [this] { showSummary(); });
    // The size of the view is known only when it is shown.
    filterEvents(*this, {QEvent::Show}, [this](const QEvent &event) {
        if (!event.spontaneous())
            goToChange(m_current);
        return false;
    });
    keepTranslated(*this, [this] {
        retranslate();
        render();
        goToChange(m_current);
    });
}

DiffView::~DiffView() = default;

void DiffView::addActions()
{
    m_next->setShortcuts({Qt::Key_F7, Qt::ALT | Qt::Key_Down});
    m_previous->setShortcuts({Qt::SHIFT | Qt::Key_F7, Qt::ALT | Qt::Key_Up});
    m_toggle->setShortcut(Qt::CTRL | Qt::SHIFT | Qt::Key_D);
    m_next->setIcon(symbol(QStringLiteral("down")));
    m_previous->setIcon(symbol(QStringLiteral("up")));
    m_toggle->setIcon(symbol(QStringLiteral("sidebyside")));
    m_toggle->setCheckable(true);
    m_toggle->setChecked(true);
    for (QAction *action : {m_next, m_previous, m_toggle}) {
        action->setShortcutContext(Qt::WidgetWithChildrenShortcut);
        addAction(action);
    }
    connect(m_next, &QAction::triggered, this, &DiffView::goToNext);
    connect(m_previous, &QAction::triggered, this, &DiffView::goToPrevious);
    connect(m_toggle, &QAction::toggled, this,
            [this](bool isSideBySide) { setMode(isSideBySide ? Mode::SideBySide : Mode::Unified); });
}

void DiffView::retranslate()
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
    if (m_mode == Mode::Unified)
        m_after.column->pane().setAccessibleName(tr("Changes"));
    m_secrets->setText(tr("Show secrets"));
    //: Shows the unchanged lines of a text, too.
    m_allLines->setText(tr("All lines"));
    m_nothing->setText(tr("Nothing has changed."));
    showSummary();
}

void DiffView::setTitles(const QString &before, const QString &after)
{
    m_before.title = before;
    m_after.title = after;
    retranslate();
}

void DiffView::setTexts(const QByteArray &before, const QByteArray &after)
{
    m_before.format = m_after.format = ConfigFormat::Json;
    setParts({{MaskedText{before, before}, MaskedText{after, after}}});
}

void DiffView::setDocuments(const ResourcePath &path, const QByteArray &before, const QByteArray &after,
                            const QByteArray &schemaText)
{
    if (std::exchange(m_path, path.text()) != path.text())
        m_secrets->setChecked(false);
    const VersionPair versions(path, before, after, schemaText);
    const auto formatOf
        = [&](VersionPair::Side side) { return versions.version(side).file.value_or(ConfigFile()).format; };
    m_before.format = formatOf(VersionPair::Before);
    m_after.format = formatOf(after.isEmpty() ? VersionPair::Before : VersionPair::After);
    const std::array members{versions.members(VersionPair::Before), versions.members(VersionPair::After)};
    std::vector<std::array<MaskedText, 2>> parts;
    if (versions.hasFile())
        parts.push_back({versions.configuration(VersionPair::Before), versions.configuration(VersionPair::After)});
    if (parts.empty() || members[0].plain != members[1].plain)
        parts.push_back(members);
    setParts(parts);
}

/// parts: one or two pairs of texts. Each pair is compared on its own, and a heading stands between them.
void DiffView::setParts(const std::vector<std::array<MaskedText, 2>> &parts)
{
    m_changes.clear();
    for (Side *side : {&m_before, &m_after}) {
        side->text = side->maskedText = {};
        for (const std::array<MaskedText, 2> &part : parts) {
            side->heading = &part == parts.data() ? -1 : static_cast<int>(side->text.count('\n'));
            const MaskedText &text = part[side == &m_after];
            const char *start = side->heading < 0 ? "" : "\n";
            const char *end = text.plain.isEmpty() || text.plain.endsWith('\n') ? "" : "\n";
            side->text.append(start).append(text.plain).append(end);
            side->maskedText.append(start).append(text.masked).append(end);
        }
        side->lines = splitLines(side->text);
        side->maskedLines = splitLines(side->maskedText);
    }
    for (const std::array<MaskedText, 2> &part : parts) {
        for (LineChange change : diffLines(splitLines(part[0].plain), splitLines(part[1].plain))) {
            change.before.begin += &part == parts.data() ? 0 : m_before.heading + 1;
            change.after.begin += &part == parts.data() ? 0 : m_after.heading + 1;
            m_changes.push_back(change);
        }
    }
    m_unfolded.clear();
    render();
    goToChange(m_changes.empty() ? -1 : 0);
}

bool DiffView::showsSecrets() const
{
    return m_secrets->isChecked();
}

void DiffView::setMode(Mode mode)
{
    if (mode == m_mode)
        return;
    m_mode = mode;
    m_toggle->setChecked(mode == Mode::SideBySide);
    retranslate();
    render();
    goToChange(m_current);
    Q_EMIT modeChanged(mode);
}

int DiffView::addedLines() const
{
    return std::accumulate(m_changes.begin(), m_changes.end(), 0,
                           [](int sum, const LineChange &change) { return sum + change.after.size; });
}

int DiffView::removedLines() const
{
    return std::accumulate(m_changes.begin(), m_changes.end(), 0,
                           [](int sum, const LineChange &change) { return sum + change.before.size; });
}

QString DiffView::summary() const
{
    QString added = tr("%n line(s) added", "Of a text that was changed", addedLines());
    QString removed = tr("%n line(s) removed", "Of a text that was changed", removedLines());
    if (m_changes.empty())
        return tr("No changes");
    if (removedLines() == 0)
        return added;
    //: "3 lines added, 1 line removed"
    return addedLines() == 0 ? removed : tr("%1, %2").arg(added, removed);
}

void DiffView::showSummary()
{
    const EditorTheme &theme = m_after.column->pane().theme();
    const QColor window = palette().color(QPalette::Window);
    const QString added = tr("%n line(s) added", "Of a text that was changed", addedLines());
    const QString removed = tr("%n line(s) removed", "Of a text that was changed", removedLines());
    QString text = summary().toHtmlEscaped();
    text.replace(added, coloured(added, readable(theme.added, window)));
    text.replace(removed, coloured(removed, readable(theme.removed, window)));
    m_summary->setText(text);
    if (m_current < 0)
        m_counter->clear();
    else
        //: The selected change in a text: "Change 2 of 5".
        m_counter->setText(
            tr("Change %1 of %2").arg(locale().toString(m_current + 1), locale().toString(changeCount())));
    m_next->setEnabled(m_current + 1 < changeCount());
    m_previous->setEnabled(m_current > 0);
    m_toggle->setEnabled(!m_changes.empty());
}

// ---- Rows

/// The other members of a document have no numbers, because these would be taken for lines of the file.
QString DiffView::Side::number(int line) const
{
    return line < 0 || (heading >= 0 && line >= heading) ? QString() : QString::number(line + 1);
}

void DiffView::appendUnchanged(int before, int after, int count)
{
    const int head = before == 0 && after == 0 ? 0 : contextLines;
    const bool isLast = before + count == std::ssize(m_before.lines) && after + count == std::ssize(m_after.lines);
    const int end = count - (isLast ? 0 : contextLines); // Of the lines that may be folded
    const int heading = m_before.heading - before;
    for (int i = 0; i < count; ++i) {
        const int size = (i <= heading ? std::min(heading, end) : end) - i;
        const bool begins = i >= head && (i == head || i == heading + 1);
        const bool folds = begins && size > 2 && !m_allLines->isChecked() && !m_unfolded.contains(before + i);
        m_rows.push_back({before + i, after + i, {before + i, after + i}, -1, folds ? size : 0});
        i += folds ? size - 1 : 0;
    }
}

void DiffView::appendChange(int index)
{
    const std::vector<LinePair> pairs = pairLines(m_before.lines, m_after.lines, m_changes[static_cast<size_t>(index)]);
    for (const LinePair &pair : pairs) {
        if (m_mode == Mode::SideBySide || pair.before >= 0)
            m_rows.push_back({pair.before, m_mode == Mode::SideBySide ? pair.after : -1, pair, index});
    }
    for (const LinePair &pair : pairs) {
        if (m_mode == Mode::Unified && pair.after >= 0)
            m_rows.push_back({-1, pair.after, pair, index});
    }
}

void DiffView::unfold(int row)
{
    if (row >= std::ssize(m_rows))
        return;
    CodePane &pane = m_after.column->pane();
    const int top = pane.firstVisibleLine();
    m_unfolded.insert(m_rows[static_cast<size_t>(row)].before);
    render();
    goToChange(m_current);
    pane.setFirstVisibleLine(top);
}

void DiffView::render()
{
    m_stack->setCurrentIndex(m_changes.empty() ? 1 : 0);
    m_secrets->setVisible(m_before.text != m_before.maskedText || m_after.text != m_after.maskedText);
    m_allLines->setVisible(!m_changes.empty());
    m_before.column->setVisible(m_mode == Mode::SideBySide);
    m_after.column->setTitleVisible(m_mode == Mode::SideBySide);
    m_rows.clear();
    LinePair next{0, 0};
    for (int i = 0; i < changeCount(); ++i) {
        const LineChange &change = m_changes[static_cast<size_t>(i)];
        appendUnchanged(next.before, next.after, change.before.begin - next.before);
        appendChange(i);
        next = {change.before.end(), change.after.end()};
    }
    appendUnchanged(next.before, next.after, static_cast<int>(m_before.lines.size()) - next.before);
    if (m_mode == Mode::SideBySide)
        renderColumn(m_before);
    renderColumn(m_after);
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
                while (at > 0 && (line[at] & 0xC0) == 0x80) // Within a character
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
    const bool isUnified = m_mode == Mode::Unified;
    const qsizetype width = QString::number(std::max({m_before.lines.size(), m_after.lines.size(), size_t{10}})).size();
    std::vector<PaneColumn::Row> shown;
    int pairs = 0;
    for (const Row &row : m_rows) {
        const bool isBefore = isUnified ? row.after < 0 : &side == &m_before;
        const int line = isBefore ? row.before : row.after;
        if (row.folded > 0) {
            shown.push_back({u"⋯ %1"_s.arg(tr("%Ln unchanged line(s)", nullptr, row.folded)).toUtf8(), Look::Fold});
        } else if (line < 0) {
            shown.push_back({{}, Look::Filler});
        } else if (line == (isBefore ? m_before : m_after).heading) {
            shown.push_back({tr("Other members of the document").toUtf8(), Look::Heading});
        } else {
            const auto [from, to] = shownLines(row.pair);
            const bool comparesWords = row.change >= 0 && row.pair.before >= 0 && row.pair.after >= 0
                && std::max(from.size(), to.size()) <= maxLineBytes && ++pairs <= maxPairs;
            const WordDiff words = comparesWords ? diffWords(from, to) : WordDiff();
            const QString number = isUnified ? m_before.number(row.before).rightJustified(width) + u' '
                    + m_after.number(row.after).rightJustified(width)
                                             : side.number(line);
            const Look changed = isBefore ? Look::Removed : Look::Added;
            shown.push_back({isBefore ? from : to, row.change < 0 ? Look::Plain : changed, number,
                             isBefore ? words.before : words.after});
        }
    }
    if (side.column->pane().format() != side.format)
        side.column->pane().setFormat(side.format);
    side.column->setRows(shown, QString(isUnified ? 2 * width + 1 : width, u'9'));
}

// ---- Navigation between changes

void DiffView::goToNext()
{
    if (m_current + 1 < changeCount())
        goToChange(m_current + 1);
}

void DiffView::goToPrevious()
{
    if (m_current > 0)
        goToChange(m_current - 1);
}

void DiffView::goToChange(int index)
{
    m_current = index;
    const auto isOfChange = [index](const Row &row) { return row.change == index; };
    const auto begin = std::ranges::find_if(m_rows, isOfChange);
    if (index >= 0)
        markRows({static_cast<int>(begin - m_rows.begin()),
                  static_cast<int>(std::find_if_not(begin, m_rows.end(), isOfChange) - begin)});
    showSummary();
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

void DiffView::markRows(const LineRange &rows)
{
    if (m_mode == Mode::SideBySide)
        m_before.column->setCurrent(rows);
    m_after.column->setCurrent(rows);
}

} // namespace nesoi
