// SPDX-FileCopyrightText: 2026 The Nesoi authors
// SPDX-License-Identifier: Apache-2.0

#pragma once

#include "editing/pagecontext.h"

#include <QWidget>

class QPushButton;
class QTreeView;

namespace nesoi
{

class InstanceModel;
class Label;
class ResourceEditor;
struct ShownVersion;
class VersionDiff;
class VersionList;

/// The tab "Status" of the application in an editor: its health, its instances, and a timeline of its changes and
/// rollouts. A failure is explained only beside the change that has caused it. The view adds itself to the editor.
class StatusView : public QWidget
{
    Q_OBJECT

public:
    /// context and instances must outlive this object. editor: becomes its owner.
    StatusView(PageContext &context, ResourceEditor &editor, InstanceModel &instances);

private:
    void createLayout();
    void connectSignals();
    void refresh();
    void showInstances();
    void showSelection();
    void forgetSelection();
    void selectLatest();
    void goBack();
    [[nodiscard]] QStringList problems() const;
    [[nodiscard]] QString caveat() const;
    [[nodiscard]] QString failureOf(const ShownVersion &change) const;
    [[nodiscard]] bool isStored(const ShownVersion &change) const;
    [[nodiscard]] bool isBlamed(const ShownVersion &change) const; ///< It is the first change that has failed.

    PageContext &m_context;
    ResourceEditor &m_editor;
    InstanceModel &m_instances;
    QByteArray m_suggested; ///< The ETag of the row that selectLatest() has chosen.
    bool m_hasUserChosen = false;
    Label *m_problems;
    Label *m_caveat;
    QTreeView *m_list;
    VersionList *m_timeline;
    Label *m_gaps; ///< Says what the timeline lacks.
    Label *m_author;
    Label *m_failure;
    QPushButton *m_goBack; ///< Undoes the stored version, or restores an earlier one.
    VersionDiff *m_difference;
};

} // namespace nesoi
