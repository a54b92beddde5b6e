// SPDX-FileCopyrightText: 2026 The Nesoi authors
// SPDX-License-Identifier: Apache-2.0

#include "editor/jsoneditor.h"

#include "common/values/jsonsyntax.h"
#include "editor/autoindent.h"
#include "editor/findbar.h"
#include "editor/pane/codepane.h"
#include "editor/text/jsontext.h"
#include "resource/canonicaljson.h"
#include "shell/look/boxes.h"
#include "shell/look/controls.h"

#include <QAction>
#include <QContextMenuEvent>
#include <QInputDialog>
#include <QKeyEvent>
#include <QLabel>
#include <QLocale>
#include <QMenu>
#include <QToolTip>

#include <algorithm>
#include <utility>

namespace nesoi
{

namespace
{

constexpr int delayMs = 150; // Delay in ms before the text is checked after a change.
constexpr int hover = 400; // Delay in ms before the tooltip of a mark is shown.
constexpr int maxDepth = 64; // Same default limit as the nodes.

std::optional<Problem> checkObject(const QByteArray &json)
{
    const Result<CanonicalObject, Problem> object = parseCanonicalObject(json, maxDepth);
    return object ? std::nullopt : std::optional(object.error());
}

/// Returns the new position of the caret after a change of white space: behind the same character as before. If there
/// were spaces between this character and the caret, it also stays behind them as far as they still exist.
qsizetype sameCaret(QByteArrayView before, qsizetype caret, QByteArrayView after)
{
    const QByteArrayView upToCaret = before.first(caret);
    auto letters = std::count_if(upToCaret.begin(), upToCaret.end(), [](char c) { return !isJsonSpace(c); });
    const auto spaces = std::find_if_not(upToCaret.rbegin(), upToCaret.rend(), isJsonSpace) - upToCaret.rbegin();
    qsizetype i = 0;
    for (; letters > 0 && i < after.size(); ++i)
        letters -= isJsonSpace(after[i]) ? 0 : 1;
    const qsizetype end = std::min(i + spaces, after.size());
    while (i < end && after[i] == ' ')
        ++i;
    return i;
}

/// Creates a label that wraps long texts, so that they never make the window wider.
QLabel *makeMessage(QWidget *parent)
{
    auto *label = new QLabel(parent);
    label->setWordWrap(true);
    label->setTextFormat(Qt::RichText);
    label->setTextInteractionFlags(Qt::LinksAccessibleByMouse | Qt::LinksAccessibleByKeyboard);
    label->setSizePolicy(QSizePolicy::Ignored, QSizePolicy::Preferred);
    return label;
}

} // namespace

JsonEditor::JsonEditor(QWidget *parent)
    : QWidget(parent)
    , m_pane(new CodePane(this))
    , m_findBar(new FindBar(*m_pane, this))
    , m_message(makeMessage(this))
    , m_position(new QLabel(this))
    , m_foot(boxRow(16, {{m_message, 1}, m_position}))
    , m_check([this](const QByteArray &json) { return m_format ? std::nullopt : checkObject(json); })
{
    m_checkTimer.setSingleShot(true);
    m_checkTimer.setInterval(delayMs);
    m_pane->setMarginWidth(CodePane::SignMargin, 14);
    m_pane->showFolding();
    m_pane->setContextMenuPolicy(Qt::NoContextMenu); // The editor has a context menu of its own.
    m_pane->SendScintilla(QsciScintillaBase::SCI_SETMOUSEDWELLTIME, static_cast<unsigned long>(hover));
    indentWhileTyping(*m_pane);

    m_foot->setContentsMargins(10, 6, 10, 6);
    boxColumn(0, {{m_pane, 1}, m_findBar, m_foot}, this);
    setFocusProxy(m_pane);

    addActions();
    connectPane();
    retranslate();
    onEvents(*this, {QEvent::LanguageChange, QEvent::LocaleChange}, [this] { retranslate(); });
    onEvents(*this, {QEvent::PaletteChange}, [this] { showMessage(); });
}

void JsonEditor::addActions()
{
    // The order must be that of the enum Action.
    addAction(Action::Undo, QKeySequence::Undo, [](JsonEditor &editor) { editor.pane().undo(); });
    addAction(Action::Redo, QKeySequence::Redo, [](JsonEditor &editor) { editor.pane().redo(); });
    addAction(Action::Cut, QKeySequence::Cut, [](JsonEditor &editor) { editor.pane().cut(); });
    addAction(Action::Copy, QKeySequence::Copy, [](JsonEditor &editor) { editor.pane().copy(); });
    addAction(Action::Paste, QKeySequence::Paste, [](JsonEditor &editor) { editor.pane().paste(); });
    addAction(Action::Format, Qt::CTRL | Qt::SHIFT | Qt::Key_I, &JsonEditor::format);
    addAction(Action::Find, QKeySequence::Find, &JsonEditor::find);
    addAction(Action::Replace, Qt::CTRL | Qt::Key_H, [](JsonEditor &editor) { editor.m_findBar->openReplace(); });
    addAction(Action::FindNext, Qt::Key_F3, [](JsonEditor &editor) { editor.findAgain(&FindBar::next); });
    addAction(Action::FindPrevious, Qt::SHIFT | Qt::Key_F3,
              [](JsonEditor &editor) { editor.findAgain(&FindBar::previous); });
    addAction(Action::GoToLine, Qt::CTRL | Qt::Key_G, &JsonEditor::askForLine);
    addAction(Action::GoToError, Qt::Key_F8, &JsonEditor::goToError);
    addAction(Action::Wrap, Qt::ALT | Qt::Key_Z,
              [](JsonEditor &editor) { editor.pane().setWrapping(!editor.pane().isWrapping()); });
    action(Action::Wrap)->setCheckable(true);
    addAction(Action::ZoomIn, QKeySequence::ZoomIn, [](JsonEditor &editor) { editor.pane().zoomIn(); });
    addAction(Action::ZoomOut, QKeySequence::ZoomOut, [](JsonEditor &editor) { editor.pane().zoomOut(); });
    addAction(Action::ZoomReset, Qt::CTRL | Qt::Key_0, [](JsonEditor &editor) { editor.pane().zoomTo(0); });
}

void JsonEditor::addAction(Action action, const QKeySequence &key, const std::function<void(JsonEditor &)> &run)
{
    auto *added = new QAction(this);
    Q_ASSERT(actions().size() == static_cast<qsizetype>(action));
    added->setShortcut(key);
    added->setShortcutContext(Qt::WidgetWithChildrenShortcut);
    connect(added, &QAction::triggered, this, [this, run] { run(acting()); });
    QWidget::addAction(added);
}

JsonEditor &JsonEditor::acting()
{
    const auto visible = std::ranges::find_if(m_standIns, &QWidget::isVisible);
    return visible == m_standIns.end() ? *this : **visible;
}

QAction *JsonEditor::action(Action action) const
{
    return actions().at(static_cast<qsizetype>(action));
}

void JsonEditor::connectPane()
{
    connect(&m_checkTimer, &QTimer::timeout, this, &JsonEditor::check);
    connect(m_pane, &QsciScintilla::textChanged, this, [this] {
        m_isCheckDue = true;
        m_checkTimer.start();
        enableActions();
        Q_EMIT textChanged();
    });
    connect(m_pane, &QsciScintilla::modificationChanged, this, &JsonEditor::modificationChanged);
    connect(m_pane, &QsciScintilla::copyAvailable, this, &JsonEditor::enableActions);
    connect(m_pane, &QsciScintilla::cursorPositionChanged, this, &JsonEditor::showPosition);
    connect(m_pane, &QsciScintillaBase::SCN_DWELLSTART, this, [this](int position, int x, int y) {
        QStringList texts;
        for (const TextError &error : marked()) {
            if (error.begin >= 0 && position >= error.begin && position <= error.begin + error.size)
                texts << error.text;
        }
        if (!texts.isEmpty())
            QToolTip::showText(m_pane->viewport()->mapToGlobal(QPoint(x, y)), texts.join(u'\n'), m_pane);
    });
    connect(m_message, &QLabel::linkActivated, this, &JsonEditor::goToError);
}

void JsonEditor::retranslate()
{
    //: Formats the JSON text with line breaks and indentation.
    action(Action::Format)->setText(tr("F&ormat"));
    action(Action::Undo)->setText(tr("&Undo"));
    action(Action::Redo)->setText(tr("&Redo"));
    action(Action::Cut)->setText(tr("Cu&t"));
    action(Action::Copy)->setText(tr("&Copy"));
    action(Action::Paste)->setText(tr("P&aste"));
    action(Action::Find)->setText(tr("F&ind…"));
    action(Action::Replace)->setText(tr("Rep&lace…"));
    action(Action::Wrap)->setText(tr("&Wrap Lines"));
    action(Action::FindNext)->setText(tr("Find &Next"));
    action(Action::FindPrevious)->setText(tr("Find &Previous"));
    action(Action::GoToLine)->setText(tr("&Go to Line…"));
    //: Goes to the error in the JSON text.
    action(Action::GoToError)->setText(tr("Go to &Error"));
    //: Increases the font size.
    action(Action::ZoomIn)->setText(tr("Zoom In"));
    action(Action::ZoomOut)->setText(tr("Zoom Out"));
    //: Resets the font size.
    action(Action::ZoomReset)->setText(tr("Normal Size"));
    m_message->setAccessibleName(tr("Errors in the text"));
    m_position->setAccessibleName(tr("Cursor position"));
    if (m_pane->accessibleName().isEmpty())
        m_pane->setAccessibleName(tr("JSON text"));
    if (m_problem && !m_isCheckDue)
        showErrors(locateProblem(*m_problem, *m_pane, m_format, m_isConfiguration));
    else if (!m_isCheckDue)
        check();
    enableActions();
    showPosition();
}

void JsonEditor::setTextName(const QString &name)
{
    m_pane->setAccessibleName(name);
}

void JsonEditor::setFormat(std::optional<ConfigFormat> format)
{
    if (std::exchange(m_format, format) == format)
        return;
    m_pane->setFormat(format.value_or(ConfigFormat::Json));
    check();
}

void JsonEditor::setConfiguration(QWidget *chooser)
{
    m_isConfiguration = true;
    if (chooser)
        m_foot->addWidget(chooser);
}

// ---- The text

void JsonEditor::setText(const QByteArray &json)
{
    m_pane->setBytes(json);
    check();
}

void JsonEditor::replaceText(const QByteArray &json)
{
    replaceText({0, m_pane->length()}, json);
}

void JsonEditor::replaceText(const TextRange &range, const QByteArray &json)
{
    m_pane->replaceRange(range, json);
}

void JsonEditor::apply(const TextEdit &edit)
{
    if (edit.range.size == 0)
        m_pane->insertBytes(edit.range.begin, edit.text);
    else
        m_pane->replaceRange(edit.range, edit.text);
}

QByteArray JsonEditor::text() const
{
    return m_pane->bytes();
}

bool JsonEditor::isModified() const
{
    return m_pane->isModified();
}

void JsonEditor::setModified(bool modified)
{
    m_pane->setModified(modified);
}

bool JsonEditor::isReadOnly() const
{
    return m_pane->isReadOnly();
}

void JsonEditor::setReadOnly(bool readOnly)
{
    m_pane->setReadOnly(readOnly);
    enableActions();
}

void JsonEditor::format()
{
    const QByteArray before = text();
    const QByteArray after = formatJson(before).replace('\n', m_pane->lineEnd());
    if (after.isEmpty()) {
        check();
        goToError();
        return;
    }
    if (isReadOnly() || after == before || m_pane->format() != ConfigFormat::Json)
        return;
    const qsizetype caret = sameCaret(before, m_pane->caret(), after);
    replaceText(after);
    goTo(caret);
}

void JsonEditor::enableActions()
{
    const bool canEdit = !isReadOnly();
    action(Action::Undo)->setEnabled(canEdit && m_pane->isUndoAvailable());
    action(Action::Redo)->setEnabled(canEdit && m_pane->isRedoAvailable());
    action(Action::Cut)->setEnabled(canEdit && m_pane->hasSelectedText());
    action(Action::Copy)->setEnabled(m_pane->hasSelectedText());
    action(Action::Paste)->setEnabled(canEdit);
    action(Action::Replace)->setEnabled(canEdit);
    action(Action::Format)->setEnabled(canEdit && m_pane->format() == ConfigFormat::Json);
    const auto hasMarks = [](const JsonEditor *editor) { return !editor->marked().isEmpty(); };
    action(Action::GoToError)->setEnabled(hasMarks(this) || std::ranges::any_of(m_standIns, hasMarks));
}

// ---- Checking

void JsonEditor::setCheck(Check check)
{
    m_check = std::move(check);
    this->check();
}

void JsonEditor::setChecking(bool on)
{
    m_isChecking = on;
    check();
}

bool JsonEditor::isValid()
{
    if (m_isCheckDue)
        check();
    return m_isChecking && m_errors.isEmpty();
}

void JsonEditor::check()
{
    m_checkTimer.stop();
    m_isCheckDue = false;
    const auto syntaxError = m_isChecking ? findSyntaxError(*m_pane, m_format, m_isConfiguration) : std::nullopt;
    m_problem = m_isChecking && !syntaxError && m_check ? m_check(text()) : std::nullopt;
    if (m_problem)
        showErrors(locateProblem(*m_problem, *m_pane, m_format, m_isConfiguration));
    else
        showErrors(syntaxError ? QList{*syntaxError} : QList<TextError>());
    Q_EMIT checked(m_isChecking && m_errors.isEmpty());
}

void JsonEditor::showProblem(const Problem &problem)
{
    check();
    m_problem = problem;
    showErrors(locateProblem(problem, *m_pane, m_format, m_isConfiguration));
    Q_EMIT checked(false);
    goToError();
}

void JsonEditor::showErrors(QList<TextError> errors)
{
    m_errors = std::move(errors);
    const bool warns = m_errors.isEmpty() && m_isChecking && m_warningCheck;
    m_warnings = warns ? locateWarnings(m_warningCheck(), *m_pane) : QList<TextError>();
    for (const CodePane::Indicator mark : {CodePane::ErrorMark, CodePane::WarningMark})
        m_pane->clearMarks(mark);
    for (const CodePane::Marker sign : {CodePane::ErrorSign, CodePane::WarningSign})
        m_pane->markerDeleteAll(sign);
    for (const TextError &error : marked()) {
        if (error.begin < 0)
            continue;
        m_pane->mark(warns ? CodePane::WarningMark : CodePane::ErrorMark, {error.begin, error.size});
        m_pane->markerAdd(m_pane->lineAt(error.begin), warns ? CodePane::WarningSign : CodePane::ErrorSign);
    }
    showMessage();
    enableActions();
}

/// Returns the error or warning in the line of the caret, or else the first one. There must be one.
const TextError &JsonEditor::currentError() const
{
    const auto found = std::ranges::find(marked(), m_pane->lineAt(m_pane->caret()),
                                         [this](const TextError &error) { return m_pane->lineAt(error.begin); });
    return found == marked().end() ? marked().first() : *found;
}

QString JsonEditor::message() const
{
    if (marked().isEmpty())
        return {};
    const TextError &error = currentError();
    QString text = error.text;
    if (m_errors.size() > 1)
        //: %1: the description of one error.
        text = tr("%1 (%Ln more error(s))", nullptr, static_cast<int>(m_errors.size() - 1)).arg(text);
    else if (m_warnings.size() > 1)
        //: %1: the description of one warning. %2: the number of all.
        text = tr("%1 (Warnings: %2)").arg(text, locale().toString(m_warnings.size()));
    if (error.begin < 0)
        return text;
    const int line = m_pane->lineAt(error.begin) + 1;
    const int column = m_pane->columnAt(error.begin) + 1;
    //: The position of an error (line and column) and its description: "3:14 This bracket is never closed."
    return tr("%1:%2 %3").arg(QString::number(line), QString::number(column), text);
}

void JsonEditor::showMessage()
{
    const QString text = message().toHtmlEscaped();
    const QString colour = (m_warnings.isEmpty() ? m_pane->theme().error : m_pane->theme().conflict).name();
    const qsizetype place = text.indexOf(u' ');
    if (text.isEmpty())
        m_message->clear();
    else if (currentError().begin < 0)
        m_message->setText(QStringLiteral("<span style=\"color: %1\">%2</span>").arg(colour, text));
    else
        m_message->setText(QStringLiteral("<a href=\"#\" style=\"color: %1\"><b>%2</b></a>&nbsp; %3")
                               .arg(colour, text.left(place), text.mid(place + 1)));
}

// ---- Navigation

void JsonEditor::goTo(qsizetype offset)
{
    m_pane->goTo(offset);
}

void JsonEditor::goToError()
{
    const QList<TextError> &errors = marked();
    if (errors.isEmpty())
        return;
    const qsizetype caret = m_pane->caret();
    const auto next = std::ranges::upper_bound(errors, caret, {}, &TextError::begin);
    const bool isAtError = next != errors.begin() && std::prev(next)->begin == caret;
    goTo(isAtError && next != errors.end() ? next->begin : errors.first().begin);
    showMessage();
    m_pane->setFocus();
}

void JsonEditor::selectNear(const QString &match, int line)
{
    const std::vector<TextRange> matches = m_pane->findAll(match, false, SIZE_MAX);
    const auto closest = std::ranges::min_element(
        matches, {}, [this, line](const TextRange &range) { return std::abs(m_pane->lineAt(range.begin) - line); });
    m_pane->select(closest == matches.end() ? TextRange{m_pane->lineBegin(line), 0} : *closest);
}

void JsonEditor::askForLine()
{
    auto *dialog = new QInputDialog(this);
    dialog->setAttribute(Qt::WA_DeleteOnClose);
    dialog->setInputMode(QInputDialog::IntInput);
    dialog->setWindowTitle(tr("Go to Line"));
    dialog->setLabelText(tr("Line, from 1 to %1:").arg(locale().toString(m_pane->lines())));
    dialog->setIntRange(1, m_pane->lines());
    dialog->setIntValue(m_pane->lineAt(m_pane->caret()) + 1);
    connect(dialog, &QInputDialog::intValueSelected, this, [this](int line) { goTo(m_pane->lineBegin(line - 1)); });
    dialog->open();
}

void JsonEditor::find()
{
    m_findBar->open();
}

void JsonEditor::findAgain(void (FindBar::*step)())
{
    if (m_findBar->isHidden())
        m_findBar->open();
    else
        (m_findBar->*step)();
}

void JsonEditor::showPosition()
{
    if (marked().size() > 1 && !m_isCheckDue)
        showMessage();
    const qsizetype caret = m_pane->caret();
    //: The position of the text cursor.
    m_position->setText(
        tr("Line %1, column %2")
            .arg(locale().toString(m_pane->lineAt(caret) + 1), locale().toString(m_pane->columnAt(caret) + 1)));
}

/// Handles the zoom shortcuts before the window does, because it uses the same keys to zoom everything.
bool JsonEditor::event(QEvent *event)
{
    if (event->type() != QEvent::ShortcutOverride && event->type() != QEvent::KeyPress)
        return QWidget::event(event);
    const auto &key = *static_cast<QKeyEvent *>(event); // NOLINT(*-static-cast-downcast): the type was checked.
    const Qt::KeyboardModifiers modifiers = key.modifiers() & ~(Qt::ShiftModifier | Qt::KeypadModifier);
    const QKeySequence pressed(QKeyCombination(modifiers, static_cast<Qt::Key>(key.key())));
    for (const Action zoom : {Action::ZoomIn, Action::ZoomOut, Action::ZoomReset}) {
        if (action(zoom)->shortcut() != pressed)
            continue;
        event->accept();
        if (event->type() == QEvent::KeyPress)
            action(zoom)->trigger();
        return true;
    }
    return QWidget::event(event);
}

void JsonEditor::contextMenuEvent(QContextMenuEvent *event)
{
    auto *menu = new QMenu(this);
    menu->setAttribute(Qt::WA_DeleteOnClose);
    const QList<QAction *> entries = actions();
    for (QAction *entry : entries) {
        menu->addAction(entry);
        if (entry == action(Action::Redo) || entry == action(Action::Paste) || entry == action(Action::GoToError))
            menu->addSeparator();
    }
    menu->popup(event->globalPos());
}

} // namespace nesoi
