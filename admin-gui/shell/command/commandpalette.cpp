// SPDX-FileCopyrightText: 2026 The Nesoi authors
// SPDX-License-Identifier: Apache-2.0

#include "shell/command/commandpalette.h"

#include "shell/command/commanddelegate.h"
#include "shell/command/commandmodel.h"
#include "shell/language/keeptranslated.h"
#include "shell/look/boxes.h"
#include "shell/look/controls.h"
#include "shell/look/label.h"
#include "shell/look/symbol.h"

#include <QAccessible>
#include <QApplication>
#include <QKeyEvent>
#include <QLineEdit>
#include <QListView>
#include <QSettings>

#include <algorithm>

namespace nesoi
{

using namespace Qt::StringLiterals;

namespace
{

constexpr QLatin1StringView recentKey{"palette/recent"};
constexpr qsizetype maxRecent = 30;
constexpr int visibleRows = 10;
constexpr int maxWidth = 680;

} // namespace

CommandPalette::CommandPalette(QSettings &settings, QWidget *window)
    : QFrame(window)
    , m_settings(settings)
    , m_recent(settings.value(recentKey).toStringList())
    , m_model(new CommandModel(this))
    , m_query(named("query", new QLineEdit(this)))
    , m_list(named("results", new QListView(this)))
    , m_noMatches(named("nothing", new Label(Label::Rank::Hint, this)))
    , m_warning(new Label(Label::Rank::Warning, this))
{
    setObjectName(u"commandPalette"_s);
    // A border and no shadow: to draw a graphics effect, Qt lays out all hidden pages of the window.
    setStyleSheet(
        u"#commandPalette { background: palette(button); border: 2px solid palette(link); border-radius: 10px; }"
        "#commandPalette QListView { border: none; background: transparent; }"_s);

    m_query->addAction(symbol(u"search"_s), QLineEdit::LeadingPosition);
    m_query->installEventFilter(this);
    m_list->setModel(m_model);
    m_list->setItemDelegate(new CommandDelegate(m_list));
    m_list->setFocusPolicy(Qt::NoFocus);
    m_list->setMouseTracking(true);
    m_list->setUniformItemSizes(true);
    m_list->setHorizontalScrollBarPolicy(Qt::ScrollBarAlwaysOff);
    m_noMatches->setAlignment(Qt::AlignCenter);

    boxColumn(8, {m_query, m_list, m_noMatches, m_warning}, this)->setContentsMargins(10, 10, 10, 10);

    connect(m_query, &QLineEdit::textChanged, this, &CommandPalette::find);
    connect(m_list, &QListView::clicked, this, &CommandPalette::runCurrent);
    window->installEventFilter(this);
    keepTranslated(*this, [this] { retranslate(); });
    hide();
}

void CommandPalette::addSource(CommandSource &source)
{
    m_sources << &source;
}

void CommandPalette::open()
{
    if (!isVisible())
        m_previousFocus = window()->focusWidget();
    m_model->setIndex(CommandIndex(m_sources));
    m_warning->setText(m_textCommand.warning ? m_textCommand.warning() : QString());
    m_warning->setVisible(!m_warning->text().isEmpty());
    m_query->clear();
    find();
    show();
    raise();
    m_query->setFocus(Qt::ShortcutFocusReason);
}

void CommandPalette::dismiss()
{
    if (!isVisible())
        return;
    restoreFocus();
    m_model->setIndex({}); // Frees the memory of the index.
}

void CommandPalette::restoreFocus()
{
    const QPointer<QWidget> before
        = m_previousFocus; // A copy, because hide() moves the focus, which clears the member.
    hide();
    if (before)
        before->setFocus(Qt::OtherFocusReason);
}

void CommandPalette::find()
{
    const bool hasTextCommand = m_textCommand.title && !text().isEmpty();
    m_model->find(m_query->text(), m_recent, hasTextCommand ? m_textCommand.title(text()) : QString());
    const bool isEmpty = m_model->rowCount() == 0;
    m_list->setVisible(!isEmpty);
    m_noMatches->setVisible(isEmpty);
    select(0);
    updatePosition();
}

QString CommandPalette::text() const
{
    return m_query->text().trimmed();
}

void CommandPalette::updatePosition()
{
    const QWidget &window = *parentWidget();
    const int row = std::max(1, m_list->sizeHintForRow(0));
    m_list->setFixedHeight(std::clamp(m_model->rowCount(), 1, visibleRows) * row + 4);
    m_noMatches->setFixedHeight(3 * row);
    const int width = std::min(maxWidth * fontMetrics().height() / 16, window.width() - 40);
    layout()->activate();
    const int height = std::min(layout()->sizeHint().height(), window.height() - 40);
    setGeometry((window.width() - width) / 2, std::min(80, (window.height() - height) / 2), width, height);
}

void CommandPalette::select(int row)
{
    if (m_model->rowCount() == 0)
        return;
    const QModelIndex index = m_model->index(std::clamp(row, 0, m_model->rowCount() - 1));
    m_list->setCurrentIndex(index);
    m_list->scrollTo(index);
    // Tells screen readers which row is selected, because the focus stays in the field.
    QAccessibleEvent event(m_list, QAccessible::Focus);
    event.setChild(index.row());
    QAccessible::updateAccessibility(&event);
}

void CommandPalette::runCurrent()
{
    const int row = m_list->currentIndex().row();
    if (row < 0 || row >= m_model->rowCount())
        return;
    if (m_model->isTextCommand(row)) {
        restoreFocus();
        m_model->setIndex({});
        m_textCommand.run(text());
        return;
    }
    const QString id = m_model->id(row);
    m_recent.removeAll(id);
    m_recent.prepend(id);
    m_recent.resize(std::min(m_recent.size(), maxRecent));
    m_settings.setValue(recentKey, m_recent);

    restoreFocus(); // Commands such as Copy apply to the widget with the focus.
    m_model->run(row);
    m_model->setIndex({});
}

bool CommandPalette::handleKey(QKeyEvent &event)
{
    const int row = m_list->currentIndex().row();
    const int count = m_model->rowCount();
    switch (event.key()) {
    case Qt::Key_Down:
        select(row + 1 < count ? row + 1 : 0);
        return true;
    case Qt::Key_Up:
        select(row > 0 ? row - 1 : count - 1);
        return true;
    case Qt::Key_PageDown:
        select(row + visibleRows - 1);
        return true;
    case Qt::Key_PageUp:
        select(row - visibleRows + 1);
        return true;
    case Qt::Key_Return:
    case Qt::Key_Enter:
        runCurrent();
        return true;
    case Qt::Key_Escape:
        dismiss();
        return true;
    case Qt::Key_Tab:
    case Qt::Key_Backtab:
        return true; // There is no other widget that Tab could reach.
    default:
        return false;
    }
}

bool CommandPalette::eventFilter(QObject *watched, QEvent *event)
{
    if (watched == m_query) {
        if (event->type() == QEvent::KeyPress)
            return handleKey(*static_cast<QKeyEvent *>(event)); // NOLINT(*-static-cast-downcast): type() was checked.
        // The palette stays open while the field's context menu is open.
        if (event->type() == QEvent::FocusOut && QApplication::activePopupWidget() == nullptr) {
            m_previousFocus.clear(); // Another widget already has the focus.
            dismiss();
        }
    } else if (watched == parentWidget() && event->type() == QEvent::Resize && isVisible()) {
        updatePosition();
    }
    return QFrame::eventFilter(watched, event);
}

void CommandPalette::retranslate()
{
    setAccessibleName(tr("Command palette"));
    m_query->setPlaceholderText(tr("Find an application, a service, a command…"));
    m_query->setAccessibleName(tr("Find"));
    m_list->setAccessibleName(tr("Results"));
    //: Shown in the command palette if no command and no resource matches the text.
    m_noMatches->setText(tr("No matches. Try fewer letters."));
}

} // namespace nesoi
