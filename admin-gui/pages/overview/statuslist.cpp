// SPDX-FileCopyrightText: 2026 The Nesoi authors
// SPDX-License-Identifier: Apache-2.0

#include "pages/overview/statuslist.h"

#include "client/transport/clusterclient.h"
#include "editing/resource/statusdelegate.h"
#include "models/agetext.h"
#include "models/statustexts.h"
#include "models/tablemodel.h"
#include "shell/look/theme.h"

#include <QKeyEvent>
#include <QMouseEvent>
#include <QPainter>
#include <QStyledItemDelegate>
#include <QTimer>

#include <algorithm>
#include <array>

namespace nesoi
{

using namespace Qt::StringLiterals;

namespace
{

/// Returns what to do about a problem. If another entry than the most severe one is the cause, names that first.
QString problemAdvice(const AttentionProblem &problem)
{
    const StatusTexts::Description cause = StatusTexts::describe(problem.cause());
    return problem.causeIndex < 0 ? cause.nextStep : QString(cause.summary + u' ' + cause.nextStep);
}

bool isSameProblem(const AttentionEntry &one, const AttentionEntry &other)
{
    return one.path == other.path && one.type == other.type;
}

/// Returns a start time that stays true. That of a web-hook or a node begins again when the observing node restarts.
QString problemStartText(const AttentionEntry &entry, const QString &time)
{
    const bool mayBeEarlier = entry.type == StatusType::WebHookFailing || entry.path.startsWith("/cluster");
    //: When a problem began. %1: a date and a time, or a text such as "2 min ago".
    return mayBeEarlier && entry.isProblem() && !time.isEmpty() ? StatusList::tr("%1 or earlier").arg(time) : time;
}

} // namespace

/// Has the whole text of each entry, for tool tips and screen readers.
class StatusListModel : public QAbstractListModel
{
public:
    using QAbstractListModel::QAbstractListModel;

    /// Keeps the first rows for as long as they have the same problems. A view drops a click if its row is removed
    /// while the button is down.
    void setEntries(const QList<AttentionProblem> &entries)
    {
        const auto firstOther = std::ranges::mismatch(entries, m_entries, isSameProblem).in1;
        const int kept = static_cast<int>(firstOther - entries.begin());
        if (kept < m_entries.size()) {
            beginRemoveRows({}, kept, static_cast<int>(m_entries.size()) - 1);
            m_entries.resize(kept);
            endRemoveRows();
        }
        const bool hasMore = kept < entries.size();
        if (hasMore)
            beginInsertRows({}, kept, static_cast<int>(entries.size()) - 1);
        m_entries = entries;
        if (hasMore)
            endInsertRows();
        if (kept > 0)
            Q_EMIT dataChanged(index(0), index(kept - 1));
    }
    [[nodiscard]] const QList<AttentionProblem> &entries() const { return m_entries; }

    [[nodiscard]] int rowCount(const QModelIndex &parent) const override
    {
        return parent.isValid() ? 0 : static_cast<int>(m_entries.size());
    }

    [[nodiscard]] QVariant data(const QModelIndex &index, int role) const override
    {
        if (!index.isValid() || (role != Qt::AccessibleTextRole && role != Qt::ToolTipRole))
            return {};
        const AttentionProblem &entry = m_entries.at(index.row());
        const std::array severities{StatusList::tr("Critical"), StatusList::tr("Warning"),
                                    StatusList::tr("Information")};
        QStringList lines{severities.at(static_cast<size_t>(entry.severity)) + u": "_s + StatusTexts::subject(entry),
                          StatusTexts::describe(entry).summary};
        for (const AttentionEntry &other : entry.others)
            lines << StatusTexts::subject(other) + u": "_s + StatusTexts::describe(other).summary;
        lines << StatusTexts::describe(entry.cause()).nextStep << problemStartText(entry, timeText(entry.since));
        if (!qobject_cast<const StatusList *>(QObject::parent())->buttonRect(index).isEmpty())
            lines << StatusList::tr("The Delete key acknowledges this warning, which ends it for all users.");
        return lines.join(u'\n');
    }

private:
    QList<AttentionProblem> m_entries;
};

namespace
{

QString acknowledgeText()
{
    //: Button: ends a warning that the user has dealt with.
    return StatusList::tr("Acknowledge");
}

/// Draws an entry as a card with two lines.
class StatusCardDelegate : public QStyledItemDelegate
{
public:
    using QStyledItemDelegate::QStyledItemDelegate;

    [[nodiscard]] QSize sizeHint(const QStyleOptionViewItem &option, const QModelIndex & /*index*/) const override
    {
        return {1, 2 * option.fontMetrics.height() + 18};
    }

    void paint(QPainter *painter, const QStyleOptionViewItem &option, const QModelIndex &index) const override
    {
        constexpr int space = 10;
        const auto &list = *qobject_cast<const StatusList *>(option.widget);
        const AttentionProblem &entry = list.entries().at(index.row());
        QStringList subjects{StatusTexts::subject(entry)};
        for (const AttentionEntry &other : entry.others)
            subjects << StatusTexts::subject(other);
        subjects.removeDuplicates();
        const StatusLook look = StatusLook::of(entry);
        const Theme theme = Theme::current();
        const auto visual
            = [&](const QRect &place) { return QStyle::visualRect(option.direction, option.rect, place); };
        const auto write = [&](const QRect &place, const QString &text, Qt::Alignment side = Qt::AlignLeft) {
            const QString shown = painter->fontMetrics().elidedText(text, Qt::ElideRight, place.width());
            painter->drawText(visual(place), static_cast<int>(side), shown);
            return painter->fontMetrics().horizontalAdvance(shown) + space;
        };
        painter->save();
        painter->setRenderHint(QPainter::Antialiasing);
        painter->setPen(option.state.testFlag(QStyle::State_HasFocus) ? QPen(theme.accent, 2) : QPen(Qt::NoPen));
        painter->setBrush(option.state.testFlag(QStyle::State_MouseOver) ? theme.hover : look.tint);
        painter->drawRoundedRect(option.rect.adjusted(1, 2, -1, -2), 6, 6);

        const int height = option.fontMetrics.height();
        QRect line(option.rect.left() + space, option.rect.top() + 8, option.rect.width() - 2 * space, height);
        look.icon.paint(painter, visual({line.topLeft(), QSize(height + 2, height + 2)}));
        line.adjust(height + space, 0, 0, 0);
        if (const QRect button = list.buttonRect(index); !button.isEmpty()) {
            paintButton(*painter, button);
            line.adjust(0, 0, -button.width() - space, 0);
        }
        painter->setPen(theme.mutedText);
        write(line.translated(0, height + 2), problemAdvice(entry));
        const QString age = problemStartText(entry, ageText(entry.since, nowMicroseconds()));
        line.adjust(0, 0, -write(line, age, Qt::AlignRight), 0);
        QFont bold = option.font;
        bold.setWeight(QFont::DemiBold);
        painter->setPen(theme.text);
        painter->setFont(bold);
        line.adjust(write(line.adjusted(0, 0, -line.width() / 2, 0), subjects.join(u", "_s)), 0, 0, 0);
        painter->setFont(option.font);
        write(line, StatusTexts::describe(entry).summary);
        painter->restore();
    }

private:
    static void paintButton(QPainter &painter, const QRect &area)
    {
        painter.setPen(Theme::current().mutedText);
        painter.setBrush(Qt::NoBrush);
        painter.drawRoundedRect(area, 6, 6);
        painter.setPen(Theme::current().text);
        painter.drawText(area, Qt::AlignCenter, acknowledgeText());
    }
};

} // namespace

StatusList::StatusList(const ClusterClient &client, QWidget *parent)
    : QListView(parent)
    , m_client(client)
    , m_model(new StatusListModel(this))
{
    setModel(m_model);
    setItemDelegate(new StatusCardDelegate(this));
    setUniformItemSizes(true);
    setHorizontalScrollBarPolicy(Qt::ScrollBarAlwaysOff);
    setVerticalScrollMode(ScrollPerPixel);
    setSizePolicy(QSizePolicy::Expanding, QSizePolicy::Maximum);
    setStyleSheet(u"QListView { background: transparent; border: none; }"_s);
    viewport()->setCursor(Qt::PointingHandCursor);
    connect(this, &QListView::clicked, this, [this](const QModelIndex &index) {
        if (buttonRect(index).contains(m_pressedAt))
            Q_EMIT acknowledged(entries().at(index.row()));
        else
            Q_EMIT chosen(entries().at(index.row()).cause());
    });
    auto *ages = new QTimer(this);
    connect(ages, &QTimer::timeout, viewport(), qOverload<>(&QWidget::update));
    ages->start(TableModel::ageInterval);
}

const QList<AttentionProblem> &StatusList::entries() const
{
    return m_model->entries();
}

void StatusList::setEntries(const QList<AttentionProblem> &entries)
{
    const qsizetype before = std::max(currentIndex().row(), 0);
    const AttentionProblem current = m_model->entries().value(before);
    const auto found = std::ranges::find_if(
        entries, [&current](const AttentionEntry &entry) { return isSameProblem(entry, current); });
    // Until the user moves on, the first entry stays the current one.
    const bool follows = before > 0 && found != entries.end();
    const qsizetype row = follows ? found - entries.begin() : std::min(before, entries.size() - 1);
    setAutoScroll(false);
    m_model->setEntries(entries);
    setCurrentIndex(m_model->index(static_cast<int>(row)));
    setAutoScroll(true);
    updateGeometry();
}

QRect StatusList::buttonRect(const QModelIndex &index) const
{
    const AttentionProblem entry = entries().value(index.row());
    // As for policies, only administrators may write for the whole cluster.
    const auto path
        = entry.path == "/cluster" ? ResourcePath::policies() : ResourcePath::fromKnownRecordText(entry.path);
    if (!entry.canBeAcknowledged() || !path || !m_client.mayWrite(*path))
        return {};
    return QStyle::alignedRect(layoutDirection(), Qt::AlignRight | Qt::AlignVCenter,
                               fontMetrics().size(0, acknowledgeText()) + QSize(24, 12),
                               visualRect(index).adjusted(10, 0, -10, 0));
}

QSize StatusList::sizeHint() const
{
    constexpr qsizetype maxRows = 100; // More than any screen shows.
    return {0, minimumSizeHint().height() * static_cast<int>(std::min(entries().size(), maxRows))};
}

QSize StatusList::minimumSizeHint() const
{
    return {0, std::max(sizeHintForRow(0), 0)};
}

void StatusList::keyPressEvent(QKeyEvent *event)
{
    const int key = event->key();
    if (currentIndex().isValid() && (key == Qt::Key_Return || key == Qt::Key_Enter || key == Qt::Key_Space))
        Q_EMIT chosen(entries().at(currentIndex().row()).cause());
    else if (key == Qt::Key_Delete && !event->isAutoRepeat() && !buttonRect(currentIndex()).isEmpty())
        Q_EMIT acknowledged(entries().at(currentIndex().row()));
    else
        QListView::keyPressEvent(event);
}

void StatusList::mousePressEvent(QMouseEvent *event)
{
    m_pressedAt = event->pos();
    QListView::mousePressEvent(event);
}

} // namespace nesoi
