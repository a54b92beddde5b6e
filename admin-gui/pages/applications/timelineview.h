// SPDX-FileCopyrightText: 2026 The Nesoi authors
// SPDX-License-Identifier: Apache-2.0

#pragma once

#include "editing/pagecontext.h"

#include <QWidget>

class QPushButton;

namespace nesoi
{

class Label;
class ResourceEditor;
struct ShownVersion;
class VersionDiff;
class VersionList;

/// The tab "History" of the application in an editor: its changes and rollouts, with the difference of the selected
/// one. The tab adds itself to the editor.
class TimelineView : public QWidget
{
    Q_OBJECT

public:
    TimelineView(PageContext &context, ResourceEditor &editor); ///< context: must outlive this object.

private:
    void showDifference();
    void showSelection();
    void selectNewest();
    void goBack();
    [[nodiscard]] bool isStored(const ShownVersion &change) const;

    PageContext &m_context;
    bool m_hasUserChosen = false;
    VersionList *m_list;
    Label *m_gaps; ///< Says what the list lacks.
    Label *m_author;
    Label *m_failure; ///< Of a rollout.
    QPushButton *m_goBack; ///< Undoes the stored version, or restores an earlier one.
    VersionDiff *m_difference;
};

} // namespace nesoi
