// SPDX-FileCopyrightText: 2026 The Nesoi authors
// SPDX-License-Identifier: Apache-2.0

#pragma once

#include "client/catalog/statuswatch.h"
#include "common/values/value.h"
#include "editing/pagecontext.h"
#include "models/rowmodel.h"

namespace nesoi
{

class PolicyWatch;
class ResourceEditor;
class RolloutWatch;

/// The instances of the application in an editor, as the node lists them, grouped by their sites.
class InstanceModel : public RowModel<InstanceRow>
{
    Q_OBJECT

public:
    enum Column : quint8 { Site, Name, State, Version, Patches, Reason };

    /// context and rollout must outlive this object. editor: becomes its owner.
    InstanceModel(const PageContext &context, ResourceEditor &editor, const RolloutWatch &rollout);

    [[nodiscard]] const QList<InstanceRow> &rows() const { return m_rows.rows(); }
    /// Counts the instances that are meant to serve, and for which a condition holds.
    [[nodiscard]] int count(const std::function<bool(const InstanceRow &)> &condition) const;
    [[nodiscard]] int count(VersionStatus status) const;
    [[nodiscard]] const InstanceRow *find(QByteArrayView host) const; ///< host: its path. Null if it is not listed.
    [[nodiscard]] int total() const { return count(&InstanceRow::counts); }
    [[nodiscard]] const AttentionReport &report() const { return m_watch.report(); }
    [[nodiscard]] bool hasPatches() const;
    [[nodiscard]] QVariant data(const QModelIndex &index, int role = Qt::DisplayRole) const override;

Q_SIGNALS:
    void changed();

private:
    void addColumns();
    void refresh();
    [[nodiscard]] static QString stateText(const InstanceRow &row);
    [[nodiscard]] static QString versionText(const InstanceRow &row);
    [[nodiscard]] static QString reasonText(const InstanceRow &row);
    [[nodiscard]] QString patchesText(const InstanceRow &row) const;

    const PolicyWatch &m_policies;
    const RolloutWatch &m_rollout;
    StatusWatch m_watch;
    QHash<QString, qsizetype> m_rowsByName;
    QByteArray m_path; ///< Of the application.
    ConfigValue m_document; ///< Null if the stored version cannot have patches.
};

} // namespace nesoi
