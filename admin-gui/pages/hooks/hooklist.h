// SPDX-FileCopyrightText: 2026 The Nesoi authors
// SPDX-License-Identifier: Apache-2.0

#pragma once

#include "editing/resource/resourcelist.h"

#include <QSet>

class QToolButton;

namespace nesoi
{

class Drafts;
class HookModel;
class StatusWatch;

/// Lists the web-hooks of all resources, or of one, with their states. It can be limited to those that are failing.
class HookList : public ResourceList
{
    Q_OBJECT

public:
    /// client, catalog and drafts must outlive this object. Web-hooks in drafts are marked as edited.
    HookList(ClusterClient &client, const Catalog &catalog, Drafts &drafts, QWidget *parent = nullptr);

    /// Shows only the web-hooks of this application or service; nothing: shows all.
    void setSubject(const std::optional<ResourcePath> &subject);
    [[nodiscard]] const std::optional<ResourcePath> &subject() const { return m_subject; }

Q_SIGNALS:
    void subjectRemoved(); ///< Emitted when the user removes the filter for one resource.

protected:
    [[nodiscard]] Texts texts() const override;
    [[nodiscard]] int sourceRowOf(const ResourcePath &path) const override;
    [[nodiscard]] bool hasCondition() const override;
    void removeCondition() override;

private:
    void createFilterButtons();
    void removeSubject();
    void setCondition();
    void followStatus();
    void showCounts();
    void retranslateFilterButtons();

    const Catalog &m_catalog;
    const StatusWatch &m_status;
    HookModel &m_hooks;
    QSet<QByteArray> m_failingPaths; ///< As the status names them.
    std::optional<ResourcePath> m_subject;
    QToolButton *m_all;
    QToolButton *m_failing; ///< Shows only web-hooks that are failing.
    QToolButton *m_subjectButton; ///< Shows the subject. A click removes this filter.
};

} // namespace nesoi
