// SPDX-FileCopyrightText: 2026 The Nesoi authors
// SPDX-License-Identifier: Apache-2.0

#include "editor/changeview.h"

#include "editor/diffview.h"
#include "shell/language/keeptranslated.h"
#include "shell/look/boxes.h"
#include "shell/look/controls.h"
#include "shell/look/label.h"
#include "shell/look/shortening.h"

#include <QAbstractTableModel>
#include <QAction>
#include <QHeaderView>
#include <QTextDocument>
#include <QTreeView>

#include <algorithm>

namespace nesoi
{

using namespace Qt::StringLiterals;

namespace
{

/// Returns a value on one line. If it is long, returns the part at which it begins to differ from the other one.
QString shortValue(const QString &value, const QString &other)
{
    constexpr qsizetype context = 12;
    constexpr qsizetype maxSize = 300;
    const qsizetype same = value == other ? 0 : std::ranges::mismatch(value, other).in1 - value.begin();
    const qsizetype begin = same > 2 * context ? same - context : 0;
    const QString part = value.mid(begin, maxSize).trimmed().replace(u'\n', u" ⏎ "_s);
    return (begin > 0 ? u"…"_s : QString()) + part + (begin + maxSize < value.size() ? u"…"_s : QString());
}

QString noteOfChange(const ChangeSet::Change &change)
{
    if (change.wasLeftOut && !change.isSecret)
        //: A note on a change: the user has cleared its checkbox in an earlier review.
        return ChangeView::tr("left out before");
    if (change.isSecret)
        //: A note on a change: it has a password or a key.
        return ChangeView::tr("secret");
    //: A note on a change: it only applies to certain hosts.
    return change.isHostSpecific ? ChangeView::tr("for some hosts") : QString();
}

/// A list that is as high as its first rows.
class FittingList : public QTreeView
{
public:
    using QTreeView::QTreeView;

    [[nodiscard]] QSize minimumSizeHint() const override { return sizeHint(); }
    [[nodiscard]] QSize sizeHint() const override
    {
        constexpr int maxRows = 8;
        return {0,
                std::min(model()->rowCount(), maxRows) * std::max(sizeHintForRow(0), 0) + 2 * frameWidth()
                    + (isHeaderHidden() ? 0 : header()->sizeHint().height())};
    }

protected:
    [[nodiscard]] int sizeHintForColumn(int column) const override
    {
        return QTreeView::sizeHintForColumn(column) + 3 * fontMetrics().averageCharWidth();
    }
};

} // namespace

class ChangeListModel : public QAbstractTableModel
{
public:
    enum Column { Key, Values, Note, ColumnCount, Left = Values, Right = Note };

    using QAbstractTableModel::QAbstractTableModel;

    void reset(const ChangeSet &set, bool hasBoxes)
    {
        beginResetModel();
        changes = set;
        canChoose = hasBoxes;
        endResetModel();
    }

    [[nodiscard]] int rowCount(const QModelIndex &parent) const override
    {
        return parent.isValid() ? 0 : static_cast<int>(changes.changes().size());
    }
    [[nodiscard]] int columnCount(const QModelIndex &) const override { return ColumnCount; }
    [[nodiscard]] Qt::ItemFlags flags(const QModelIndex &index) const override
    {
        return QAbstractTableModel::flags(index).setFlag(Qt::ItemIsUserCheckable, canChoose && index.column() == Key);
    }

    [[nodiscard]] QVariant data(const QModelIndex &index, int role) const override
    {
        const ChangeSet::Change &change = changes.changes().at(index.row());
        if (role == Qt::CheckStateRole && index.column() == Key && canChoose)
            return change.isChosen ? Qt::Checked : Qt::Unchecked;
        if (role != Qt::DisplayRole && role != Qt::ToolTipRole)
            return {};
        const QString text = textOf(index, role);
        return role == Qt::ToolTipRole && Qt::mightBeRichText(text) ? Qt::convertFromPlainText(text) : text;
    }

    [[nodiscard]] QString textOf(const QModelIndex &index, int role) const
    {
        const ChangeSet::Change &change = changes.changes().at(index.row());
        constexpr qsizetype maxSize = 40; // Of the key and the old value. This leaves room for the new value.
        const auto fits = [role](const QString &text) { return role != Qt::DisplayRole || text.size() <= maxSize; };
        if (index.column() == Key)
            return fits(change.label) ? change.label
                                      : shortened(change.label, textsAround(index, Qt::ToolTipRole), fits);
        const QString &before = showsSecrets ? change.before : change.maskedBefore;
        const QString &after = showsSecrets ? change.after : change.maskedAfter;
        if (!titles.isEmpty())
            return index.column() == Left ? shortValue(before, after) : shortValue(after, before);
        if (index.column() == Note)
            return noteOfChange(change);
        if (before.isNull() && after.isNull())
            return {};
        if (before.isNull() || after.isNull())
            return before.isNull() ? u"+ "_s + shortValue(after, {}) : u"− "_s + shortValue(before, {});
        const QString newValue = shortValue(after, before);
        return shortened(shortValue(before, after), {newValue}, fits) + u" → "_s + newValue;
    }

    [[nodiscard]] QVariant headerData(int section, Qt::Orientation, int role) const override
    {
        return role == Qt::DisplayRole ? titles.value(section) : QVariant();
    }

    bool setData(const QModelIndex &index, const QVariant &value, int role) override
    {
        if (role != Qt::CheckStateRole || !canChoose)
            return false;
        changes.setChosen(index.row(), value.toInt() == Qt::Checked);
        Q_EMIT dataChanged(index, index, {role});
        return true;
    }

    void setAllChosen(bool isChosen)
    {
        if (!canChoose)
            return;
        changes.setAllChosen(isChosen);
        Q_EMIT dataChanged(index(0, Key), index(rowCount({}) - 1, Key), {Qt::CheckStateRole});
    }

    ChangeSet changes;
    QStringList titles; ///< Of the columns. Empty unless each version has its own column.
    bool canChoose = true;
    bool showsSecrets = false;
};

ChangeView::ChangeView(QWidget *parent)
    : QWidget(parent)
    , m_model(new ChangeListModel(this))
    , m_list(named("changes", new FittingList(this)))
    , m_count(named("changeCount", new Label(Label::Rank::Hint, this)))
    , m_problem(named("choiceProblem", new Label(Label::Rank::Problem, this)))
    , m_diff(new DiffView(this))
{
    m_list->setModel(m_model);
    m_list->setRootIsDecorated(false);
    m_list->setUniformRowHeights(true);
    m_list->setAllColumnsShowFocus(true);
    m_list->setSizePolicy(QSizePolicy::Expanding, QSizePolicy::Fixed);
    m_list->setHeaderHidden(true);
    m_list->header()->setStretchLastSection(false);
    m_list->header()->setSectionResizeMode(QHeaderView::ResizeToContents);
    m_list->header()->setResizeContentsPrecision(50);
    m_list->header()->setSectionResizeMode(ChangeListModel::Values, QHeaderView::Stretch);
    m_list->setContextMenuPolicy(Qt::ActionsContextMenu);
    QAction *all = m_list->addAction({}, this, [this] { m_model->setAllChosen(true); });
    QAction *none = m_list->addAction({}, this, [this] { m_model->setAllChosen(false); });
    m_problem->hide();
    m_diff->findChild<QWidget *>(u"counter"_s)->hide(); // It counts runs of lines, and would contradict the list.
    boxColumn(4, {m_list, m_count, m_problem, {m_diff, 1}}, this);
    setFocusProxy(m_list);

    connect(m_model, &QAbstractItemModel::dataChanged, this, [this] {
        showResult();
        Q_EMIT choiceChanged();
    });
    connect(m_list->selectionModel(), &QItemSelectionModel::currentChanged, this, &ChangeView::showCurrent);
    connect(m_diff, &DiffView::showsSecretsChanged, this, [this] {
        m_model->showsSecrets = m_diff->showsSecrets();
        m_list->viewport()->update();
    });
    keepTranslated(*this, [this, all, none] {
        m_list->setAccessibleName(tr("List of changes"));
        all->setText(tr("Choose &All Changes"));
        none->setText(tr("Choose &No Change"));
    });
}

void ChangeView::setChanges(const ChangeSet &changes, bool canChoose)
{
    m_model->reset(changes, canChoose);
    m_list->setVisible(!changes.changes().isEmpty());
    m_list->updateGeometry();
    showResult();
}

void ChangeView::setSides(const QString &left, const QString &right)
{
    //: Title of a column with the keys of a configuration.
    m_model->titles = {tr("Key"), left, right};
    m_list->setHeaderHidden(false);
    m_list->setContextMenuPolicy(Qt::NoContextMenu);
    m_list->header()->setSectionResizeMode(ChangeListModel::Right, QHeaderView::Stretch);
    m_diff->setTitles(left, right);
}

const ChangeSet &ChangeView::changes() const
{
    return m_model->changes;
}

void ChangeView::showResult()
{
    const ChangeSet::Preview preview = changes().preview();
    m_count->setText(tr("%L1 of %L2 changes are chosen.").arg(changes().chosenCount()).arg(changes().changes().size()));
    // The list may show only the first changes.
    m_count->setVisible(changes().changes().size() > 1 && m_model->titles.isEmpty());
    m_problem->showText(preview.problem);
    m_diff->setDocuments(changes().path(), changes().before(), preview.text, changes().schemaText());
    showCurrent();
}

/// Shows the current change of the list in the text.
void ChangeView::showCurrent()
{
    const QModelIndex current = m_list->currentIndex();
    if (!current.isValid())
        return;
    if (current.column() != ChangeListModel::Key) // Space toggles the box only from its own column.
        return m_list->setCurrentIndex(current.siblingAtColumn(ChangeListModel::Key));
    const QList<ChangeSet::Change> &all = changes().changes();
    if (m_diff->goToFile(all[current.row()].label))
        return;
    const bool isNew = changes().before().isEmpty();
    LineRange lines = isNew ? all[current.row()].lines.after : all[current.row()].lines.before;
    for (const int begin = lines.begin; const ChangeSet::Change &other : all)
        lines.begin -= isNew && !other.isChosen && other.lines.after.end() <= begin ? other.lines.after.size : 0;
    m_diff->goToLines(lines, !isNew);
}

} // namespace nesoi
