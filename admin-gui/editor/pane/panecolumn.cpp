// SPDX-FileCopyrightText: 2026 The Nesoi authors
// SPDX-License-Identifier: Apache-2.0

#include "editor/pane/panecolumn.h"

#include "shell/look/boxes.h"
#include "shell/look/controls.h"

#include <QLabel>
#include <QScrollBar>

#include <algorithm>
#include <array>
#include <memory>
#include <utility>

namespace nesoi
{

namespace
{

constexpr int noteMark = 20; ///< An indicator for rows that are no part of the text.

struct LookParts {
    int marker; ///< −1: none.
    CodePane::NumberStyle style;
    char16_t sign;
};

/// In the order of PaneColumn::Look.
constexpr std::array<LookParts, 7> partsOfLooks{{
    {-1, CodePane::PlainNumber, u' '},
    {CodePane::AddedLine, CodePane::AddedNumber, u'+'},
    {CodePane::RemovedLine, CodePane::RemovedNumber, u'\u2212'},
    {CodePane::ConflictLine, CodePane::ConflictNumber, u'!'},
    {-1, CodePane::PlainNumber, u'\u2713'},
    {CodePane::FillerLine, CodePane::PlainNumber, u' '},
    {CodePane::FillerLine, CodePane::PlainNumber, u' '},
}};

} // namespace

PaneColumn::PaneColumn(QWidget *parent)
    : QWidget(parent)
    , m_title(new QLabel(this))
    , m_pane(new CodePane(this))
{
    m_title->setContentsMargins(10, 6, 10, 6);
    m_title->setTextFormat(Qt::PlainText);
    m_title->setSizePolicy(QSizePolicy::Ignored, QSizePolicy::Preferred);
    QFont font = m_title->font();
    font.setBold(true);
    m_title->setFont(font);
    m_pane->setReadOnly(true);
    m_pane->setCaretLineVisible(false);
    m_pane->setCaretWidth(0);
    m_pane->setMarginWidth(CodePane::SignMargin, 4);
    m_pane->SendScintilla(QsciScintillaBase::SCI_SETMARGINLEFT, 0UL, 2L);
    boxColumn(0, {m_title, {m_pane, 1}}, this);
    setFocusProxy(m_pane);
    m_pane->indicatorDefine(QsciScintilla::TextColorIndicator, noteMark);
    const auto colourNotes
        = [this] { m_pane->setIndicatorForegroundColor(EditorTheme::from(palette()).muted, noteMark); };
    colourNotes();
    onEvents(*this, {QEvent::PaletteChange}, colourNotes);
    connect(m_pane, &QsciScintillaBase::SCN_INDICATORRELEASE, this, [this](int position) {
        if (m_pane->SendScintilla(QsciScintillaBase::SCI_INDICATORVALUEAT, noteMark, position) != 0)
            Q_EMIT foldClicked(m_pane->lineAt(position));
    });
}

void PaneColumn::setTitle(const QString &title)
{
    m_title->setText(title);
    m_title->setToolTip(title); // The label may be too narrow for the title.
    m_pane->setAccessibleName(title);
}

void PaneColumn::setTitleVisible(bool visible)
{
    m_title->setVisible(visible);
}

void PaneColumn::setLook(int row, Look look, const QString &number)
{
    for (const int marker : {CodePane::AddedLine, CodePane::RemovedLine, CodePane::ConflictLine, CodePane::FillerLine})
        m_pane->markerDelete(row, marker);
    const LookParts parts = partsOfLooks.at(static_cast<size_t>(look));
    if (parts.marker >= 0)
        m_pane->markerAdd(row, parts.marker);
    if (look != Look::Filler)
        m_pane->setMarginText(row, number + u' ' + parts.sign, parts.style);
}

void PaneColumn::setRows(const std::vector<Row> &rows, const QString &widestNumber)
{
    QByteArray text;
    for (const Row &row : rows)
        text.append(row.text).append('\n');
    text.chop(1); // Avoids an empty row at the end.
    m_pane->clearAnnotations();
    m_pane->setBytes(text);
    m_pane->setLineNumberTexts(widestNumber + u' ' + u'+');
    m_alignedFor.clear();
    int index = 0;
    for (const Row &row : rows) {
        setLook(index, row.look, row.number);
        for (const ByteRange &word : row.words)
            m_pane->mark(row.look == Look::Removed ? CodePane::RemovedMark : CodePane::AddedMark,
                         {m_pane->lineBegin(index) + word.begin, word.size});
        if (row.look == Look::Note)
            m_pane->fillIndicatorRange(index, 0, index, static_cast<int>(QString::fromUtf8(row.text).size()), noteMark);
        ++index;
    }
}

void PaneColumn::wrapBeside(PaneColumn &other)
{
    for (PaneColumn *column : {this, &other}) {
        column->m_pane->setWrapping(true);
        column->m_pane->setWrapIndentMode(QsciScintilla::WrapIndentIndented);
        column->m_pane->setAnnotationDisplay(QsciScintilla::AnnotationStandard);
        connect(
            column->m_pane, &QsciScintillaBase::SCN_PAINTED, this, [this, &other] { alignRows(other); },
            Qt::QueuedConnection);
    }
}

/// Scintilla wraps lines in the background, so this runs after each painting.
void PaneColumn::alignRows(PaneColumn &other)
{
    const auto top = [](const CodePane *pane, int row) {
        return pane->SendScintilla(QsciScintillaBase::SCI_VISIBLEFROMDOCLINE, row);
    };
    const auto gap = [](const CodePane *pane, int row) {
        return pane->SendScintilla(QsciScintillaBase::SCI_ANNOTATIONGETLINES, row);
    };
    const auto height
        = [&](const CodePane *pane, int row) { return top(pane, row + 1) - top(pane, row) - gap(pane, row); };
    const int rows = m_pane->lines();
    const auto sizes = [&] { return QList<long>{top(m_pane, rows), top(other.m_pane, rows), width(), other.width()}; };
    if (!isVisible() || sizes() == m_alignedFor)
        return;
    for (int row = 0; row < rows; ++row) {
        const long highest = std::max(height(m_pane, row), height(other.m_pane, row));
        for (CodePane *pane : {m_pane, other.m_pane}) {
            const long missing = highest - height(pane, row);
            if (missing != gap(pane, row) && missing == 0)
                pane->clearAnnotations(row);
            else if (missing != gap(pane, row))
                pane->annotate(row, u' ' + QString(missing - 1, u'\n'), QsciScintillaBase::STYLE_DEFAULT);
        }
    }
    m_alignedFor = sizes();
}

void PaneColumn::setCurrent(const LineRange &rows)
{
    m_pane->markerDeleteAll(CodePane::CurrentSign);
    for (int row = rows.begin; row < rows.end(); ++row)
        m_pane->markerAdd(row, CodePane::CurrentSign);
    m_pane->goTo(m_pane->lineBegin(rows.begin));
}

void linkPanes(const QList<CodePane *> &panes)
{
    const auto scroll = [isScrolling = std::make_shared<bool>()](const QScrollBar *from, QScrollBar *to) {
        QObject::connect(from, &QScrollBar::valueChanged, to, [isScrolling, to](int value) {
            if (*isScrolling) // Prevents the second pane from scrolling the first one back if it cannot scroll as far.
                return;
            *isScrolling = true;
            to->setValue(value);
            *isScrolling = false;
        });
    };
    for (const CodePane *leader : panes) {
        for (CodePane *follower : panes) {
            if (follower == leader)
                continue;
            scroll(leader->verticalScrollBar(), follower->verticalScrollBar());
            scroll(leader->horizontalScrollBar(), follower->horizontalScrollBar());
            // A pane that has just been shown or resized could perhaps not follow before.
            QScrollBar *bar = follower->verticalScrollBar();
            const auto catchUp = [leader, bar] {
                if (leader->isVisible() && bar->value() < leader->verticalScrollBar()->value())
                    bar->setValue(leader->verticalScrollBar()->value());
            };
            QObject::connect(bar, &QScrollBar::rangeChanged, bar, catchUp, Qt::QueuedConnection);
            QObject::connect(leader, &CodePane::zoomed, follower, [follower](int points) { follower->zoomTo(points); });
        }
    }
}

} // namespace nesoi
