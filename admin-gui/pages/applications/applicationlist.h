// SPDX-FileCopyrightText: 2026 The Nesoi authors
// SPDX-License-Identifier: Apache-2.0

#pragma once

#include "editing/resource/resourcelist.h"

#include <QHash>
#include <QTimer>

namespace nesoi
{

class ApplicationModel;
struct ApplicationRow;
struct AttentionReport;
class Drafts;

/// The list of all applications.
class ApplicationList : public ResourceList
{
    Q_OBJECT

public:
    /// client, catalog and drafts must outlive this object. Applications in drafts are marked as edited.
    ApplicationList(ClusterClient &client, const Catalog &catalog, Drafts &drafts, QWidget *parent = nullptr);

protected:
    [[nodiscard]] Texts texts() const override;
    [[nodiscard]] int sourceRowOf(const ResourcePath &path) const override;
    [[nodiscard]] bool hasCondition() const override;
    void removeCondition() override;

private:
    void addFailingFilter(ClusterClient &client);
    void addDetails(ClusterClient &client, const Catalog &catalog);
    [[nodiscard]] QString formatOf(ClusterClient &client, const ApplicationRow &row);

    ApplicationModel &m_model;
    const AttentionReport &m_status;
    QToolButton *m_failing;
    QHash<QByteArray, int> m_instances; ///< By the name of the application, like m_formats.
    QHash<QByteArray, std::pair<qint64, QString>> m_formats; ///< With the time of the version.
    QTimer m_recount;
};

} // namespace nesoi
