// SPDX-FileCopyrightText: 2026 The Nesoi authors
// SPDX-License-Identifier: Apache-2.0

#include "editing/resource/importmodel.h"

#include "shell/look/theme.h"

#include <QColor>

namespace nesoi
{

using Action = ImportJob::Action;

ImportModel::ImportModel(const ImportJob &job, QObject *parent)
    : QAbstractTableModel(parent)
    , m_job(job)
{
    connect(&job, &ImportJob::planned, this, &ImportModel::planned);
    connect(&job, &ImportJob::itemChanged, this, [this](qsizetype row) {
        const int at = static_cast<int>(row);
        Q_EMIT dataChanged(index(at, Action), index(at, Outcome));
    });
}

void ImportModel::planned()
{
    beginResetModel();
    m_rows = static_cast<int>(m_job.items().size());
    endResetModel();
}

int ImportModel::rowCount(const QModelIndex &parent) const
{
    return parent.isValid() ? 0 : m_rows;
}

int ImportModel::columnCount(const QModelIndex &parent) const
{
    return parent.isValid() ? 0 : ColumnCount;
}

QString ImportModel::actionText(const ImportJob::Item &item)
{
    switch (item.action) {
    case Action::Create:
        //: What an import does to a resource: creates it.
        return tr("Create");
    case Action::Replace:
        //: What an import does to a resource: replaces its content.
        return tr("Replace");
    case Action::Unchanged:
        //: What an import does to a resource: nothing, because it already has this content.
        return tr("Unchanged");
    case Action::Refuse:
        break;
    }
    //: What an import does to a resource: nothing, because nodes would not accept it.
    return tr("Refused");
}

QString ImportModel::resultText(const ImportJob::Item &item)
{
    if (!item.reason.isEmpty())
        return item.reason;
    //: Result of importing a resource: it was written.
    return item.result == ImportJob::Result::Done ? tr("Done") : QString();
}

QVariant ImportModel::data(const QModelIndex &index, int role) const
{
    if (!index.isValid())
        return {};
    const ImportJob::Item &item = m_job.items().at(index.row());
    if (role == Qt::ForegroundRole) {
        const Theme theme = Theme::current();
        if (item.action == Action::Refuse || item.result == ImportJob::Result::Failed)
            return index.column() == Path ? QVariant() : theme.bad;
        if (item.result == ImportJob::Result::Done)
            return index.column() == Path ? QVariant() : theme.good;
        return item.action == Action::Unchanged ? QVariant(theme.mutedText) : QVariant();
    }
    if (role != Qt::DisplayRole && role != Qt::ToolTipRole)
        return {};
    switch (index.column()) {
    case Path:
        return QString::fromUtf8(item.path);
    case Action:
        return actionText(item);
    default:
        return resultText(item);
    }
}

QVariant ImportModel::headerData(int section, Qt::Orientation orientation, int role) const
{
    if (orientation != Qt::Horizontal || role != Qt::DisplayRole)
        return {};
    switch (section) {
    case Path:
        //: Title of a column: the path of an application, a host or a web-hook.
        return tr("Resource");
    case Action:
        //: Title of a column: what an import does to a resource.
        return tr("Action");
    default:
        //: Title of a column: the result of importing a resource, or the reason why it failed.
        return tr("Outcome");
    }
}

void ImportModel::retranslate()
{
    Q_EMIT headerDataChanged(Qt::Horizontal, 0, ColumnCount - 1);
    if (m_rows > 0)
        Q_EMIT dataChanged(index(0, Action), index(m_rows - 1, Outcome));
}

} // namespace nesoi
