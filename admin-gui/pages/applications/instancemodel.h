// SPDX-FileCopyrightText: 2026 The Nesoi authors
// SPDX-License-Identifier: Apache-2.0

#pragma once

#include "client/catalog/catalogrows.h"
#include "client/catalog/statuswatch.h"
#include "config/values/value.h"
#include "editing/pagecontext.h"
#include "models/rowmodel.h"

#include <QMap>

#include <utility>

namespace nesoi
{

class ResourceEditor;
class RolloutWatch;

struct InstanceRow {
    /// The worst one comes first. Missing: a running rollout waits for the host.
    enum class State : quint8 { Unhealthy, Missing, Refusing, Expired, Outdated, Healthy, OutOfService };

    QString name{}; ///< Such as "shop/web1".
    State state = State::Missing;
    ApplicationUse use{};
    QByteArrayList labels{};
    bool hasHost = false; ///< Otherwise, the labels are not known.
    bool isHeld = false; ///< By a floor.
    QString detail{}; ///< Why its health check fails.

    [[nodiscard]] std::pair<State, QStringView> key() const { return {state, name}; }
    [[nodiscard]] QByteArray servicePath() const { return "/srv/" + name.section(u'/', 0, 0).toLatin1(); }
    bool operator==(const InstanceRow &) const = default;
};

/// The status and the instances of the application in an editor, including unhealthy ones that have no host.
class InstanceModel : public RowModel<InstanceRow>
{
    Q_OBJECT

public:
    enum Column : quint8 { Name, Version, Labels, Patches, Status };

    /// context and rollout must outlive this object. editor: becomes its owner.
    InstanceModel(const PageContext &context, ResourceEditor &editor, const RolloutWatch &rollout);

    [[nodiscard]] const QList<InstanceRow> &rows() const { return m_rows.rows(); }
    [[nodiscard]] int count(InstanceRow::State state) const;
    [[nodiscard]] const AttentionReport &status() const { return m_status.report(); }
    [[nodiscard]] qint64 storedVersion() const; ///< Returns 0 if it is not known.
    [[nodiscard]] bool mayReadAllHosts() const;
    [[nodiscard]] bool hasPatches() const;
    /// Returns a line for each of the first instances that are unhealthy with this version.
    [[nodiscard]] QString failuresWith(qint64 version) const;
    [[nodiscard]] QVariant data(const QModelIndex &index, int role = Qt::DisplayRole) const override;

Q_SIGNALS:
    void changed();

private:
    using Rows = QMap<QByteArray, InstanceRow>; ///< By the paths of the hosts.

    void addColumns();
    void refresh();
    [[nodiscard]] Rows registeredInstances() const;
    void addAbsentInstances(Rows &rows) const;
    [[nodiscard]] static QString stateText(const InstanceRow &row);
    [[nodiscard]] QString versionText(const ApplicationUse &use) const;
    [[nodiscard]] QString patchesText(const InstanceRow &row) const;

    const PageContext &m_context;
    const RolloutWatch &m_rollout;
    StatusWatch m_status;
    QByteArray m_application; ///< Its name.
    ConfigValue m_document; ///< Null if the stored version cannot have patches.
};

} // namespace nesoi
