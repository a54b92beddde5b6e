// SPDX-FileCopyrightText: 2026 The Nesoi authors
// SPDX-License-Identifier: Apache-2.0

#pragma once

#include "client/jobs/comparisonjob.h"
#include "editing/plan/plan.h"
#include "shell/look/dialog.h"

#include <array>
#include <memory>
#include <optional>

class QCheckBox;
class QComboBox;
class QLineEdit;
class QPushButton;
class QStackedWidget;
class QTreeWidget;
class QTreeWidgetItem;

namespace nesoi
{

class ChangeView;
class DiffView;
class EmptyState;
class Label;
class RightsNotice;

/// Lists the resources that differ between two clusters or two nodes, or between a cluster and an exported file or an
/// earlier time. Shows the difference of the selected one, and copies resources from one side to the other.
/// If each side is an application, it lists and copies their keys instead. If each side has a pattern, it does so for
/// the selected pair of applications.
class CompareDialog : public Dialog
{
    Q_OBJECT

public:
    using LeftOut = QHash<ResourcePath, QStringList>; ///< ChangeSet::leftOut() of the last copy of each resource.

    struct Side {
        ShownConnection shown{}; ///< Its title, its colour and whether it is read-only.
        ComparisonJob::Side content{};
        std::optional<PlanTarget> target{}; ///< The cluster to which resources can be copied.
        std::shared_ptr<void> owner{}; ///< Of the client, if it has to be kept for as long as a copy can be undone.
        std::shared_ptr<LeftOut> leftOut = std::make_shared<LeftOut>(); ///< Of copies to this side.
    };
    using Sides = std::array<Side, 2>;

    /// At least one side must be a cluster. The clients must outlive this object, except for their destructors.
    explicit CompareDialog(Sides sides, QWidget *parent = nullptr);

    /// Opens the comparison of the client's entry node with this member. It copies nothing, because nodes do that.
    static CompareDialog &openForNodes(ClusterClient &client, const MemberStatus &member, QWidget &parent);

    void filter(const QString &path); ///< Shows only resources whose path contains this text.

    [[nodiscard]] QTreeWidget &list() const { return *m_list; }
    [[nodiscard]] DiffView &diff() const { return *m_diff; }

private:
    /// What the list shows. The order is that of the entries in m_kinds.
    enum class Kind : quint8 { All, OnlyLeft, OnlyRight, Different };
    using Difference = ComparisonJob::Difference;
    struct Failure {
        size_t side = 0;
        QString reason{};
        bool isUnreachable = false;
    };

    void createLayout();
    void retranslate();
    void read();
    void showRows(int current);
    void showSelection();
    void showKeys(const Difference &pair);
    void showGaps();
    void showSummary();
    void showResult();
    void showFailure(const Failure &failure);
    void showOutcome(EmptyState &outcome, const QString &title, const QString &hint = {});
    void labelCopyButtons();
    void copyTo(size_t to);
    [[nodiscard]] Plan planFor(size_t to) const;
    [[nodiscard]] QString titleOf(size_t side) const;
    /// Returns the name of the selected pair's application on this side or, without a pair, the title of the side.
    [[nodiscard]] QString nameOf(size_t side) const;
    [[nodiscard]] QString equalText() const;
    [[nodiscard]] QString keysSummary() const;
    [[nodiscard]] bool isOneCluster() const { return m_sides[0].content.client == m_sides[1].content.client; }
    /// Returns whether both sides are the same cluster, at different times.
    [[nodiscard]] bool isOverTime() const { return isOneCluster() && !m_keys && !isOfNodes(); }
    [[nodiscard]] bool isOfNodes() const { return m_sides[0].content.node.has_value(); }
    [[nodiscard]] bool isOnePair() const { return m_sides[0].content.application.has_value(); }
    [[nodiscard]] static Kind kindOf(const Difference &difference);
    [[nodiscard]] bool matchesFilter(const QByteArray &path) const;
    [[nodiscard]] QString kindText(Kind kind) const;
    [[nodiscard]] const Difference &differenceOf(const QTreeWidgetItem &item) const;
    [[nodiscard]] Difference shownDifference() const; ///< It is empty if the list is.
    /// Returns the selected resources that exist on the other side.
    [[nodiscard]] QList<Difference> selectedFor(size_t to) const;

    const Sides m_sides;
    ComparisonJob *m_job;
    bool m_isRead = false;
    std::optional<Failure> m_failure; ///< Of the last comparison.
    int m_lastRow = 0; ///< The current row before the last comparison.
    std::array<RightsNotice *, 2> m_rights{}; ///< Null for a file.
    QComboBox *m_kinds;
    QLineEdit *m_filter;
    QCheckBox *m_hosts;
    QTreeWidget *m_list;
    QStackedWidget *m_views; ///< The first one has the differences. The others are the three outcomes.
    EmptyState *m_equal;
    EmptyState *m_undecided;
    EmptyState *m_failed;
    Label *m_summary;
    Label *m_problem; ///< Why the comparison has failed, or is incomplete.
    Label *m_copied;
    ChangeView *m_keys; ///< Null unless pairs of applications are compared. For a single pair, it replaces the list.
    DiffView *m_diff;
    std::array<QPushButton *, 2> m_copy; ///< Each copies to the side with the same index.
};

} // namespace nesoi
