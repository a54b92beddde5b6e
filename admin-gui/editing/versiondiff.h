// SPDX-FileCopyrightText: 2026 The Nesoi authors
// SPDX-License-Identifier: Apache-2.0

#pragma once

#include "client/transport/clusterclient.h"
#include "editing/resource/snapshot.h"
#include "models/versionmodel.h"

#include <QHash>
#include <QWidget>

#include <functional>
#include <vector>

namespace nesoi
{

class DiffView;
class Label;

/// Reads versions of a resource from the history, and shows their difference or why it is not known.
class VersionDiff : public QWidget
{
    Q_OBJECT

public:
    // These stand for versions, beside ETags. An empty one is a version that is not known.
    static constexpr auto currentVersion = "current";
    static constexpr auto absentVersion = "absent"; ///< The resource did not exist.
    /// Gets the texts in the order of the versions, and then the present and the previous schema.
    using TextsRead = std::function<void(const QList<ResourceSnapshot> &texts)>;

    VersionDiff(ClusterClient &client, QWidget *parent); ///< client: must outlive this object.

    [[nodiscard]] static QByteArray versionAfter(const ShownVersion &change);

    void clear();
    void showChange(const ShownVersion &change); ///< Shows what a change did, or what a rollout tried.
    void compare(const ResourcePath &path, const QByteArrayList &versions, const QStringList &titles,
                 const ShownVersion *rollout = nullptr);
    void readTexts(const ResourcePath &path, const QByteArrayList &versions, const TextsRead &done,
                   const ShownVersion *rollout = nullptr);
    /// texts and titles: of the two sides. schema: masks their secrets.
    void showTexts(const ResourcePath &path, const QByteArrayList &texts, const QStringList &titles,
                   const QByteArray &schema);

    [[nodiscard]] DiffView &view() const { return *m_diff; }
    /// Returns those that mask the shown difference, as for Plan::schemas.
    [[nodiscard]] const QHash<ResourcePath, QByteArray> &schemas() const { return m_schemas; }

private:
    void showProblem(const QString &problem);

    ClusterClient &m_client;
    std::vector<RequestHandle> m_requests; ///< Of readTexts().
    QHash<ResourcePath, QByteArray> m_schemas;
    Label *m_problem; ///< Why the difference is not shown.
    DiffView *m_diff;
};

} // namespace nesoi
