// SPDX-FileCopyrightText: 2026 The Nesoi authors
// SPDX-License-Identifier: Apache-2.0

#include "editor/pane/codepane.h"

#include <QEvent>
#include <QFontDatabase>
#include <QGuiApplication>
#include <QKeyEvent>
#include <QStringDecoder>

#include <algorithm>
#include <array>
#include <utility>

namespace nesoi
{

namespace
{

/// Default shortcuts of Scintilla that users do not expect or that the console uses itself.
constexpr std::array unwantedCommands{
    QsciCommand::LineCut,
    QsciCommand::LineDelete,
    QsciCommand::LineTranspose,
    QsciCommand::SelectionLowerCase,
    QsciCommand::SelectionUpperCase,
    QsciCommand::EditToggleOvertype,
};

void setKeyBindings(QsciCommandSet &commands)
{
    for (const QsciCommand::Command command : unwantedCommands) {
        if (QsciCommand *found = commands.find(command)) {
            found->setKey(0);
            found->setAlternateKey(0);
        }
    }
}

qsizetype utf8Size(QStringView text)
{
    qsizetype size = 0;
    for (const QChar c : text) // A surrogate pair has 4 bytes in UTF-8, so each half counts as 2.
        size += c.unicode() < 0x80 ? 1 : c.unicode() < 0x800 || c.isSurrogate() ? 2 : 3;
    return size;
}

bool movesFocus(const QKeyEvent &event)
{
    return (event.key() == Qt::Key_Tab || event.key() == Qt::Key_Backtab)
        && (event.modifiers() & Qt::ControlModifier) != 0;
}

/// A lexer of Scintilla, and the colours of its styles. All other styles have the colour of plain text.
struct PaneSyntax {
    int lexer;
    const char *keywords;
    std::vector<std::pair<QColor, std::vector<int>>> styles;
};

PaneSyntax paneSyntax(ConfigFormat format, const EditorTheme &theme)
{
    using Json = QsciLexerJSON;
    using Yaml = QsciLexerYAML;
    using Ini = QsciLexerProperties;
    switch (format) {
    case ConfigFormat::Json:
        return {QsciScintilla::SCLEX_JSON,
                "false true null",
                {{theme.name, {Json::Property}},
                 {theme.string, {Json::String, Json::IRI, Json::IRICompact}},
                 {theme.number, {Json::Number}},
                 {theme.word, {Json::Keyword}},
                 {theme.escape, {Json::EscapeSequence}},
                 {theme.muted, {Json::Operator, Json::CommentLine, Json::CommentBlock}},
                 {theme.error, {Json::Error, Json::UnclosedString}}}};
    case ConfigFormat::Yaml:
        return {QsciScintilla::SCLEX_YAML,
                "false true null",
                {{theme.name, {Yaml::Identifier}},
                 {theme.string, {Yaml::Default, Yaml::TextBlockMarker}},
                 {theme.number, {Yaml::Number}},
                 {theme.word, {Yaml::Keyword}},
                 {theme.escape, {Yaml::Reference}},
                 {theme.muted, {Yaml::Operator, Yaml::Comment, Yaml::DocumentDelimiter}}}};
    case ConfigFormat::Text:
        return {QsciScintilla::SCLEX_NULL, "", {}};
    default:
        return {QsciScintilla::SCLEX_PROPERTIES,
                "",
                {{theme.name, {Ini::Key}},
                 {theme.string, {Ini::Default}},
                 {theme.word, {Ini::Section}},
                 {theme.muted, {Ini::Assignment, Ini::Comment}}}};
    }
}

} // namespace

CodePane::CodePane(QWidget *parent)
    : QsciScintilla(parent)
{
    setFrameShape(QFrame::NoFrame);
    setLayoutDirection(Qt::LeftToRight);
    setUpText();
    setUpMarks();
    setFormat(ConfigFormat::Json);
    setKeyBindings(*standardCommands());
    connect(this, &QsciScintilla::linesChanged, this, [this] {
        fitMargins();
        if (lines() > 1)
            adoptLineEnd(QsciScintilla::bytes(static_cast<int>(send(SCI_GETLINEENDPOSITION, 0)),
                                              static_cast<int>(lineBegin(1))));
    });
    connect(this, &QsciScintillaBase::SCN_ZOOM, this, [this] {
        fitMargins();
        Q_EMIT zoomed(static_cast<int>(send(SCI_GETZOOM)));
    });
}

void CodePane::setUpText()
{
    setCaretLineVisible(true);
    setUtf8(true);
    setEolMode(QsciScintilla::EolUnix);
    setTabWidth(2);
    setIndentationsUseTabs(false);
    send(SCI_SETINDENTATIONGUIDES, SC_IV_LOOKBOTH);
    setBraceMatching(QsciScintilla::SloppyBraceMatch);
    setWrapIndentMode(QsciScintilla::WrapIndentIndented);
    setScrollWidth(1);
    setScrollWidthTracking(true);
    setExtraAscent(2);
    setExtraDescent(2);
    send(SCI_SETMARGINLEFT, 0, 6);
    send(SCI_SETMARGINRIGHT, 0, 0);
    send(SCI_SETLAYOUTCACHE, SC_CACHE_PAGE);
    // Scintilla's context menu is not translated. The owners of panes have their own.
    send(SCI_USEPOPUP, SC_POPUP_NEVER);
}

void CodePane::setFormat(ConfigFormat format)
{
    m_format = format;
    const PaneSyntax syntax = paneSyntax(format, m_theme);
    // Without a QsciLexer object, which would reset the styles of the margins and bring colours and fonts of its own.
    send(SCI_CLEARDOCUMENTSTYLE);
    send(SCI_SETLEXER, static_cast<quintptr>(syntax.lexer));
    send(SCI_SETKEYWORDS, 0, reinterpret_cast<qintptr>(syntax.keywords));
    for (const char *property : {"fold", "lexer.json.escape.sequence", "lexer.json.allow.comments"})
        SendScintilla(SCI_SETPROPERTY, property, "1");
    SendScintilla(SCI_SETPROPERTY, "fold.compact", "0");
    applyTheme();
    recolor();
}

void CodePane::setWrapping(bool on)
{
    setWrapMode(on ? WrapWord : WrapNone);
}

void CodePane::setUpMarks()
{
    setMarginType(NumberMargin, QsciScintilla::NumberMargin);
    setMarginType(SignMargin, QsciScintilla::SymbolMarginColor);
    setMarginMarkerMask(NumberMargin, 0);
    setMarginMarkerMask(SignMargin, 1 << PatchSign | 1 << ErrorSign | 1 << CurrentSign | 1 << WarningSign);
    setMarginWidth(SignMargin, 0);
    setMarginWidth(FoldMargin, 0);
    for (const Marker marker : {AddedLine, RemovedLine, ConflictLine, FillerLine, PatchLine})
        markerDefine(QsciScintilla::Background, marker);
    markerDefine(QsciScintilla::LeftRectangle, PatchSign);
    markerDefine(QsciScintilla::Circle, ErrorSign);
    markerDefine(QsciScintilla::RightTriangle, WarningSign);
    markerDefine(QsciScintilla::FullRectangle, CurrentSign);
    markerDefine(QsciScintilla::Invisible, PlaceSign); // Keeps the position of a line while the text changes.
    indicatorDefine(QsciScintilla::SquiggleIndicator, ErrorMark);
    indicatorDefine(QsciScintilla::SquiggleIndicator, WarningMark);
    for (const Indicator indicator : {AddedMark, RemovedMark, MatchMark}) {
        indicatorDefine(QsciScintilla::FullBoxIndicator, indicator);
        setIndicatorDrawUnder(true, indicator);
        // Opaque, because the colours of the theme already have enough contrast.
        send(SCI_INDICSETALPHA, indicator, 255);
        send(SCI_INDICSETOUTLINEALPHA, indicator, 0);
    }
}

void CodePane::applyTheme()
{
    m_theme = EditorTheme::from(palette());
    const QFont font = QFontDatabase::systemFont(QFontDatabase::FixedFont);
    styleText(font);
    setCaretForegroundColor(m_theme.text);
    setCaretLineBackgroundColor(m_theme.caretLine);
    setSelectionBackgroundColor(palette().color(QPalette::Highlight));
    setSelectionForegroundColor(palette().color(QPalette::HighlightedText));
    setMatchedBraceBackgroundColor(m_theme.brace);
    setMatchedBraceForegroundColor(m_theme.text);
    setUnmatchedBraceBackgroundColor(m_theme.paper);
    setUnmatchedBraceForegroundColor(m_theme.error);
    setIndentationGuidesBackgroundColor(m_theme.paper);
    setIndentationGuidesForegroundColor(m_theme.guide);
    setMarginsFont(font);
    setMarginsBackgroundColor(m_theme.margin);
    setMarginsForegroundColor(m_theme.muted);
    setMarginBackgroundColor(SignMargin, m_theme.margin);
    setFoldMarginColors(m_theme.margin, m_theme.margin);
    for (int marker = SC_MARKNUM_FOLDEREND; marker <= static_cast<int>(SC_MARKNUM_FOLDEROPEN); ++marker) {
        setMarkerForegroundColor(m_theme.muted, marker);
        setMarkerBackgroundColor(m_theme.muted, marker);
    }
    setMarkerBackgroundColor(m_theme.addedLine, AddedLine);
    setMarkerBackgroundColor(m_theme.removedLine, RemovedLine);
    setMarkerBackgroundColor(m_theme.conflictLine, ConflictLine);
    setMarkerBackgroundColor(m_theme.filler, FillerLine);
    setMarkerBackgroundColor(m_theme.patchLine, PatchLine);
    setMarkerBackgroundColor(m_theme.word, PatchSign);
    setMarkerBackgroundColor(m_theme.error, ErrorSign);
    setMarkerForegroundColor(m_theme.error, ErrorSign);
    setMarkerBackgroundColor(m_theme.conflict, WarningSign);
    setMarkerForegroundColor(m_theme.conflict, WarningSign);
    setMarkerBackgroundColor(m_theme.current, CurrentSign);
    setMarkerForegroundColor(m_theme.current, CurrentSign);
    setIndicatorForegroundColor(m_theme.error, ErrorMark);
    setIndicatorForegroundColor(m_theme.conflict, WarningMark);
    setIndicatorForegroundColor(m_theme.addedWord, AddedMark);
    setIndicatorForegroundColor(m_theme.removedWord, RemovedMark);
    setIndicatorForegroundColor(m_theme.match, MatchMark);
    fitMargins();
}

void CodePane::styleText(const QFont &font)
{
    const auto setTextStyle = [&](int style, const QColor &text, const QColor &paper) {
        QsciStyle(style, {}, text, paper, font).apply(this);
    };
    setTextStyle(STYLE_DEFAULT, m_theme.text, m_theme.paper);
    send(SCI_STYLECLEARALL); // Copies the default style to all others.
    for (const auto &[colour, styles] : paneSyntax(m_format, m_theme).styles) {
        for (const int style : styles)
            setTextStyle(style, colour, m_theme.paper);
    }
    setTextStyle(AddedNumber, m_theme.added, m_theme.addedLine);
    setTextStyle(RemovedNumber, m_theme.removed, m_theme.removedLine);
    setTextStyle(ConflictNumber, m_theme.conflict, m_theme.conflictLine);
}

void CodePane::setBytes(const QByteArray &utf8)
{
    const bool wasReadOnly = isReadOnly();
    setReadOnly(false);
    send(SCI_CLEARALL);
    send(SCI_ADDTEXT, static_cast<quintptr>(utf8.size()), reinterpret_cast<qintptr>(utf8.constData()));
    send(SCI_EMPTYUNDOBUFFER);
    setModified(false);
    adoptLineEnd(utf8);
    setIndentationsUseTabs(utf8.contains("\n\t"));
    send(SCI_SETSCROLLWIDTH, 1);
    send(SCI_SETXOFFSET, 0);
    // After each key, Scintilla measures all words of the line that are not in this cache. A line may be the whole
    // text.
    send(SCI_SETPOSITIONCACHE, static_cast<quintptr>(std::clamp<qsizetype>(utf8.size() / 6, 1024, 1 << 16)));
    goTo(0);
    setReadOnly(wasReadOnly);
}

QByteArray CodePane::bytes() const
{
    const auto size = static_cast<qsizetype>(send(SCI_GETLENGTH));
    QByteArray utf8(size + 1, '\0'); // Scintilla appends a NUL character.
    send(SCI_GETTEXT, static_cast<quintptr>(size + 1), reinterpret_cast<qintptr>(utf8.data()));
    utf8.truncate(size);
    return utf8;
}

QByteArray CodePane::lineEnd() const
{
    return eolMode() == EolWindows ? "\r\n" : eolMode() == EolMac ? "\r" : "\n";
}

/// Makes new lines end like the first line of this text.
void CodePane::adoptLineEnd(QByteArrayView text) const
{
    const auto *const end = std::ranges::find_if(text, [](char c) { return c == '\r' || c == '\n'; });
    const QByteArrayView rest(end, text.end());
    const EolMode mode = rest.startsWith("\r\n") ? EolWindows : rest.startsWith('\r') ? EolMac : EolUnix;
    SendScintilla(SCI_SETEOLMODE, mode);
}

QByteArray CodePane::fromMimeData(const QMimeData *source, bool &rectangular) const
{
    QByteArray pasted = QsciScintilla::fromMimeData(source, rectangular);
    // Scintilla converts the line ends of what is pasted. A file that replaces the whole text keeps its own.
    if (selection().size == length())
        adoptLineEnd(pasted);
    return pasted;
}

void CodePane::replaceRange(const TextRange &range, const QByteArray &utf8)
{
    const TextRange there = clamped(range);
    send(SCI_SETTARGETRANGE, static_cast<quintptr>(there.begin), there.begin + there.size);
    send(SCI_REPLACETARGET, static_cast<quintptr>(utf8.size()), reinterpret_cast<qintptr>(utf8.constData()));
}

void CodePane::insertBytes(qsizetype offset, const QByteArray &utf8)
{
    send(SCI_INSERTTEXT, static_cast<quintptr>(clamped({offset, 0}).begin),
         reinterpret_cast<qintptr>(utf8.constData()));
}

qsizetype CodePane::caret() const
{
    return send(SCI_GETCURRENTPOS);
}

void CodePane::goTo(qsizetype offset)
{
    select({offset, 0});
}

void CodePane::select(const TextRange &range)
{
    const TextRange there = clamped(range);
    const auto line = static_cast<quintptr>(lineAt(there.begin));
    send(SCI_ENSUREVISIBLE, line);
    // If the line is outside the view or close to its edge, scrolls it to the middle.
    constexpr long edge = 2;
    const auto first = send(SCI_GETFIRSTVISIBLELINE);
    const auto rows = send(SCI_LINESONSCREEN);
    const auto row = send(SCI_VISIBLEFROMDOCLINE, line);
    if (row < first + edge || row >= first + rows - edge)
        send(SCI_SETFIRSTVISIBLELINE, static_cast<quintptr>(std::max(0L, row - rows / 2)));
    send(SCI_SETSEL, static_cast<quintptr>(there.begin), there.begin + there.size);
}

TextRange CodePane::selection() const
{
    const qsizetype begin = send(SCI_GETSELECTIONSTART);
    return {begin, send(SCI_GETSELECTIONEND) - begin};
}

qsizetype CodePane::matchingBracket(qsizetype offset) const
{
    // Scintilla only matches brackets of the same style. Text that was just typed has no style yet.
    if (const long styled = send(SCI_GETENDSTYLED); styled <= offset)
        send(SCI_COLOURISE, static_cast<quintptr>(styled), offset + 1);
    return send(SCI_BRACEMATCH, static_cast<quintptr>(offset));
}

int CodePane::lineAt(qsizetype offset) const
{
    return static_cast<int>(send(SCI_LINEFROMPOSITION, static_cast<quintptr>(offset)));
}

int CodePane::columnAt(qsizetype offset) const
{
    return static_cast<int>(send(SCI_COUNTCHARACTERS, static_cast<quintptr>(lineBegin(lineAt(offset))), offset));
}

qsizetype CodePane::lineBegin(int line) const
{
    return send(SCI_POSITIONFROMLINE, static_cast<quintptr>(line));
}

std::vector<TextRange> CodePane::findAll(const QString &query, bool matchCase, size_t maxCount) const
{
    // Scintilla's own search can ignore case only for ASCII letters.
    std::vector<TextRange> found;
    if (query.isEmpty())
        return found;
    const QByteArray utf8 = bytes();
    const QString text = QStringDecoder(QStringDecoder::Utf8, QStringDecoder::Flag::ConvertInitialBom)(utf8);
    const auto sensitivity = matchCase ? Qt::CaseSensitive : Qt::CaseInsensitive;
    qsizetype at = 0;
    qsizetype offset = 0; // Same position as `at`, but in bytes.
    while (found.size() < maxCount) {
        const qsizetype next = text.indexOf(query, at, sensitivity);
        if (next < 0)
            break;
        offset += utf8Size(QStringView(text).sliced(at, next - at));
        at = next + query.size();
        const qsizetype size = utf8Size(QStringView(text).sliced(next, query.size()));
        found.push_back({offset, size});
        offset += size;
    }
    return found;
}

void CodePane::mark(Indicator indicator, const TextRange &range)
{
    send(SCI_SETINDICATORCURRENT, indicator);
    const TextRange there = clamped(range);
    send(SCI_INDICATORFILLRANGE, static_cast<quintptr>(there.begin), there.size);
}

void CodePane::unmark(Indicator indicator, const TextRange &range)
{
    send(SCI_SETINDICATORCURRENT, indicator);
    const TextRange there = clamped(range);
    send(SCI_INDICATORCLEARRANGE, static_cast<quintptr>(there.begin), there.size);
}

/// Limits a range to the text, because Scintilla ends the process if a position is invalid.
TextRange CodePane::clamped(const TextRange &range) const
{
    const qsizetype length = send(SCI_GETLENGTH);
    const qsizetype begin = std::clamp<qsizetype>(range.begin, 0, length);
    return {begin, std::clamp<qsizetype>(range.size, 0, length - begin)};
}

void CodePane::showFolding()
{
    setFolding(QsciScintilla::PlainFoldStyle, FoldMargin);
    markerDefine(QsciScintilla::DownTriangle, SC_MARKNUM_FOLDEROPEN);
    markerDefine(QsciScintilla::RightTriangle, SC_MARKNUM_FOLDER);
    applyTheme();
}

void CodePane::clearMarks(Indicator indicator)
{
    unmark(indicator, {0, length()});
}

void CodePane::setLineNumberTexts(const QString &widest)
{
    setMarginType(NumberMargin, QsciScintilla::TextMarginRightJustified);
    m_widestNumber = widest;
    fitMargins();
}

void CodePane::fitMargins()
{
    QString widest = m_widestNumber;
    if (widest.isNull())
        widest = QString(std::max(3, static_cast<int>(QString::number(lines()).size())), u'9');
    setMarginWidth(NumberMargin, u' ' + widest + u' ');
}

long CodePane::send(unsigned int message, quintptr wParam, qintptr lParam) const
{
    return SendScintilla(message, static_cast<unsigned long>(wParam), static_cast<long>(lParam));
}

void CodePane::changeEvent(QEvent *event)
{
    QsciScintilla::changeEvent(event);
    if (event->type() == QEvent::PaletteChange || event->type() == QEvent::StyleChange)
        applyTheme();
}

void CodePane::paintEvent(QPaintEvent *event)
{
    // On a widget, QPainter uses the layout direction of the application. This would mirror brackets and dates in
    // right-to-left languages. On a pixmap, it uses the direction of the text. So the text is drawn into a buffer
    // there.
    send(SCI_SETBUFFEREDDRAW, QGuiApplication::isRightToLeft() ? 1 : 0);
    QsciScintilla::paintEvent(event);
}

bool CodePane::event(QEvent *event)
{
    // Tab indents the text, so Ctrl+Tab moves the keyboard focus.
    if (event->type() == QEvent::ShortcutOverride && movesFocus(*static_cast<QKeyEvent *>(event))) {
        event->accept();
        return true;
    }
    return QsciScintilla::event(event);
}

void CodePane::keyPressEvent(QKeyEvent *event)
{
    if (movesFocus(*event)) {
        const bool backwards = event->key() == Qt::Key_Backtab || (event->modifiers() & Qt::ShiftModifier) != 0;
        // QScintilla's own function does nothing if the text is editable.
        QAbstractScrollArea::focusNextPrevChild(!backwards); // NOLINT(bugprone-parent-virtual-call)
        return;
    }
    // Passes keys without a function in this widget on to the editor or window.
    const bool isEnter = event->key() == Qt::Key_Return || event->key() == Qt::Key_Enter;
    const bool isZoomReset = event->key() == Qt::Key_0 && event->modifiers() == Qt::ControlModifier;
    if (event->key() == Qt::Key_Escape || isZoomReset || (isEnter && isReadOnly())) {
        event->ignore();
        return;
    }
    QsciScintilla::keyPressEvent(event);
}

} // namespace nesoi
