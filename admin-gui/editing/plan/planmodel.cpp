// SPDX-FileCopyrightText: 2026 The Nesoi authors
// SPDX-License-Identifier: Apache-2.0

#include "editing/plan/planmodel.h"

#include "editing/plan/planrun.h"
#include "editor/text/changeset.h"
#include "shell/look/symbol.h"
#include "shell/look/theme.h"

#include <array>

namespace nesoi
{

using namespace Qt::StringLiterals;

PlanModel::PlanModel(PlanRun &run, const PlanEffects &effects, QObject *parent)
    : QAbstractTableModel(parent)
    , m_run(run)
    , m_effects(effects)
{
}

void PlanModel::reload(bool hasBoxes)
{
    std::array<QList<qsizetype>, 3> groups;
    for (qsizetype i = 0; i < m_run.items().size(); ++i) {
        const PlanItem &item = m_run.items().at(i);
        if (!item.problem.isEmpty())
            groups[0] << i;
        else if (item.state == PlanItem::State::Ready)
            groups.at(m_effects.warningsOf(item).isEmpty() ? 2 : 1) << i;
    }
    beginResetModel();
    m_rows = groups[0] + groups[1] + groups[2];
    m_hasBoxes = hasBoxes;
    endResetModel();
}

QString PlanModel::resultText(const PlanItem &item)
{
    if (!item.problem.isEmpty())
        return item.problem;
    if (!item.isChosen)
        //: What a plan does to a resource: nothing, because the user has not chosen it.
        return tr("left out");
    if (item.changes && item.changes->chosenCount() < item.changes->changes().size())
        //: How many of the changes of a resource the user has chosen.
        return tr("%L1 of %L2 changes").arg(item.changes->chosenCount()).arg(item.changes->changes().size());
    if (item.path.kind() == ResourceKind::Maintenance)
        //: What a plan does to a host: it is in service afterwards, or out of service.
        return item.text.isNull() ? tr("put back") : tr("take out");
    if (item.isRollout)
        //: What a plan does to an application.
        return tr("roll out");
    if (item.text.isNull())
        //: What a plan does to a resource.
        return tr("delete");
    //: What a plan does to a resource.
    return item.before.text.isNull() ? tr("create") : tr("change");
}

QVariant PlanModel::data(const QModelIndex &index, int role) const
{
    const PlanItem &item = m_run.items().at(m_rows.at(index.row()));
    const bool isResult = index.column() == Result;
    if (role == Qt::DisplayRole || role == Qt::ToolTipRole)
        return isResult ? resultText(item) : item.shownPath();
    if (role == Qt::CheckStateRole && !isResult && m_hasBoxes && item.state == PlanItem::State::Ready)
        return item.isChosen ? Qt::Checked : Qt::Unchecked;
    if (role == Qt::ForegroundRole && isResult)
        return item.problem.isEmpty() ? Theme::current().mutedText : Theme::current().bad;
    if (role != Qt::DecorationRole || !isResult)
        return {};
    if (!item.problem.isEmpty())
        return symbol(u"error"_s, Theme::current().bad);
    return m_effects.warningsOf(item).isEmpty() ? QVariant() : symbol(u"warning"_s, Theme::current().warning);
}

bool PlanModel::setData(const QModelIndex &index, const QVariant &value, int role)
{
    if (role != Qt::CheckStateRole || !data(index, role).isValid())
        return false;
    m_run.setChosen(m_rows.at(index.row()), value.toInt() == Qt::Checked);
    refresh();
    Q_EMIT chosen();
    return true;
}

} // namespace nesoi
