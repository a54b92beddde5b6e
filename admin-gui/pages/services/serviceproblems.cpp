// SPDX-FileCopyrightText: 2026 The Nesoi authors
// SPDX-License-Identifier: Apache-2.0

#include "pages/services/serviceproblems.h"

#include "editing/places.h"
#include "models/agetext.h"
#include "models/statustexts.h"
#include "shell/language/keeptranslated.h"
#include "shell/look/boxes.h"
#include "shell/look/controls.h"
#include "shell/look/label.h"

#include <QHeaderView>
#include <QPushButton>
#include <QTreeWidget>

#include <algorithm>

namespace nesoi
{

ServiceProblems::ServiceProblems(const ClusterClient &client, QWidget *parent)
    : QWidget(parent)
    , m_status(client)
    , m_summary(new Label(Label::Rank::Problem, this))
    , m_showChanges(named("showCause", new QPushButton(this)))
    , m_instances(named("unhealthyInstances", new QTreeWidget(this)))
{
    m_instances->setRootIsDecorated(false);
    m_instances->setUniformRowHeights(true);
    m_instances->setHorizontalScrollBarPolicy(Qt::ScrollBarAlwaysOff);
    boxColumn(8, {boxRow(12, {{m_summary, 1}, m_showChanges}), m_instances}, this);

    const auto showReport = [this] {
        showEntries();
        showInstances();
    };
    connect(m_showChanges, &QPushButton::clicked, this, [this] {
        const Place place = m_changes; // Leaving the page changes the member.
        Q_EMIT placeChosen(place);
    });
    connect(&m_status, &StatusWatch::changed, this, showReport);
    keepTranslated(*this, showReport);
}

void ServiceProblems::follow(const QByteArray &service)
{
    m_status.follow(service.isEmpty() ? std::nullopt : std::optional<QByteArray>("/srv/" + service));
}

void ServiceProblems::showEntries()
{
    const AttentionReport &report = m_status.report();
    QStringList lines;
    std::optional<Place> cause;
    const auto add = [&](const AttentionEntry &entry, const AttentionEntry &itsCause) {
        // The header already counts the hosts that have expired or are out of service.
        const bool isCounted = entry.isOneOf({StatusType::HostsExpired, StatusType::HostsDisabled});
        const bool isExplained = entry.isOneOf({StatusType::ServiceGone, StatusType::ServiceDown})
            && &entry != &itsCause && itsCause.severity == StatusSeverity::Critical;
        if (!entry.service().isEmpty() && !isCounted && !isExplained)
            lines << StatusTexts::describe(entry).summary;
        if (entry.details.contains(u"changed_at"))
            cause = placeOfEntry(entry);
    };
    for (const AttentionProblem &problem : m_status.problems()) {
        add(problem, problem.cause());
        for (const AttentionEntry &other : problem.others)
            add(other, problem.cause());
    }
    setVisible(!lines.isEmpty() || !report.unhealthy.isEmpty());
    if (!report.coversResources())
        lines << StatusTexts::caveat(report);
    m_summary->setText(lines.join(u'\n'));
    m_changes = cause.value_or(Place());
    m_showChanges->setText(tr("Show the Change"));
    m_showChanges->setVisible(cause.has_value());
}

void ServiceProblems::showInstances()
{
    constexpr int maxVisibleRows = 4;
    const QList<AttentionReport::Unhealthy> &instances = m_status.report().unhealthy;
    const int count = static_cast<int>(instances.size());
    //: Titles of columns: an instance, since when its health check has been failing, and why.
    m_instances->setHeaderLabels({tr("Unhealthy instance"), tr("Since"), tr("Cause")});
    m_instances->setAccessibleName(tr("Unhealthy instances"));
    m_instances->model()->removeRows(count, std::max(m_instances->topLevelItemCount() - count, 0));
    for (int row = 0; row < count; ++row) { // Existing rows stay, and so does the scroll position.
        QTreeWidgetItem *item = row < m_instances->topLevelItemCount() ? m_instances->topLevelItem(row)
                                                                       : new QTreeWidgetItem(m_instances);
        item->setText(0, QString::fromLatin1(instances[row].host).section(u'/', -1));
        item->setText(1, shortTimeText(instances[row].since));
        item->setText(2, instances[row].detail);
        item->setToolTip(2, instances[row].detail);
    }
    m_instances->setVisible(count > 0);
    m_instances->resizeColumnToContents(0);
    m_instances->resizeColumnToContents(1);
    m_instances->setFixedHeight(m_instances->header()->sizeHint().height() + 2 * m_instances->frameWidth()
                                + std::min(count, maxVisibleRows) * m_instances->sizeHintForRow(0));
}

} // namespace nesoi
