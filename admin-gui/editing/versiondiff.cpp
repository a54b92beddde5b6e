// SPDX-FileCopyrightText: 2026 The Nesoi authors
// SPDX-License-Identifier: Apache-2.0

#include "editing/versiondiff.h"

#include "common/files/formats/format.h"
#include "editor/diffview.h"
#include "resource/canonicaljson.h"
#include "shell/look/boxes.h"
#include "shell/look/controls.h"
#include "shell/look/label.h"

#include <algorithm>
#include <memory>

namespace nesoi
{

namespace
{

/// Returns a response with a rollout or a proposal as if it had only the application in it.
ApiResponse withOnlyCandidate(ApiResponse response)
{
    const auto record = parseStrictJson(asStd(response.body));
    response.body = record ? toByteArray(printIndented(record->at("application"))) : QByteArray();
    return response;
}

} // namespace

VersionDiff::VersionDiff(ClusterClient &client, QWidget *parent)
    : QWidget(parent)
    , m_client(client)
    , m_problem(named("problem", new Label(Label::Rank::Warning, this)))
    , m_diff(new DiffView(this))
{
    m_problem->setAlignment(Qt::AlignCenter);
    m_diff->hide();
    boxColumn(0, {m_problem, m_diff}, this);
}

QByteArray VersionDiff::versionAfter(const ShownVersion &change)
{
    return change.kind == ShownVersion::Kind::Deleted ? QByteArray(absentVersion) : change.etag;
}

void VersionDiff::clear()
{
    m_requests.clear();
    m_schemas.clear();
    showProblem({});
}

void VersionDiff::showChange(const ShownVersion &change)
{
    const QByteArray before = change.kind == ShownVersion::Kind::Created ? QByteArray(absentVersion) : change.replaces;
    if (change.rollout)
        compare(change.path.subject(), {change.rollout->base, change.etag}, {}, &change);
    else
        compare(change.path, {before, versionAfter(change)}, {});
}

void VersionDiff::compare(const ResourcePath &path, const QByteArrayList &versions, const QStringList &titles,
                          const ShownVersion *rollout)
{
    const auto showRead = [this, path, titles](const QList<ResourceSnapshot> &texts) {
        QByteArrayList schemas{texts[2].text, texts[3].text};
        schemas.removeAll(QByteArray());
        showTexts(path, {texts[0].text, texts[1].text}, titles, '[' + schemas.join(',') + ']');
    };
    m_schemas.clear();
    readTexts(path, versions, showRead, rollout);
}

void VersionDiff::showTexts(const ResourcePath &path, const QByteArrayList &texts, const QStringList &titles,
                            const QByteArray &schema)
{
    m_schemas = {{path, schema}};
    m_diff->setTitles(titles.value(0), titles.value(1));
    m_diff->setDocuments(path, texts.at(0), texts.at(1), schema);
    m_problem->hide();
    m_diff->show();
}

/// Shows this text instead of a difference.
void VersionDiff::showProblem(const QString &problem)
{
    m_diff->setDocuments(ResourcePath::applications(), {}, {});
    m_diff->hide();
    m_problem->setText(problem);
    m_problem->show();
}

/// Reads versions of a resource, and ends an earlier call. If one cannot be read, shows why and does not call done.
/// rollout: if it is not null, its ETag stands for its candidate.
void VersionDiff::readTexts(const ResourcePath &path, const QByteArrayList &versions, const TextsRead &done,
                            const ShownVersion *rollout)
{
    m_requests.clear();
    if (versions.contains(QByteArray())) {
        showProblem(tr("The difference is not known: the history does not have the earlier version."));
        return;
    }
    const auto texts = std::make_shared<QList<ResourceSnapshot>>(versions.size() + 2);
    const auto read = [&](qsizetype index, const ResourcePath &of, const QByteArray &version) {
        const bool isCurrent = version == currentVersion;
        const bool isCandidate = rollout && version == rollout->etag;
        const auto processResponse = [=, this](const ApiResponse &response) {
            const bool isMissing
                = isCurrent ? response.status == 404 || (of != path && response.status == 403) : of != path;
            const auto text = response.ok() ? parseSnapshot(of, isCandidate ? withOnlyCandidate(response) : response)
                                            : std::nullopt;
            (*texts)[index] = text.value_or(ResourceSnapshot());
            if (!text && !isMissing) {
                showProblem(tr("The difference is not known. %1").arg(response.reason()));
                m_requests.clear();
            } else if (std::ranges::none_of(m_requests, &RequestHandle::isActive)) {
                done(*texts);
            }
        };
        const ApiRequest request
            = isCurrent ? ApiRequest::get(of) : ApiRequest::earlier(isCandidate ? rollout->path : of, version);
        m_requests.push_back(m_client.send(request, this, processResponse));
    };
    for (qsizetype i = 0; i < versions.size(); ++i) {
        if (versions[i] != absentVersion)
            read(i, path, versions[i]);
    }
    if (path.kind() == ResourceKind::Application) { // After a rename, only the history has its schema.
        read(versions.size(), path.part(ResourceKind::Schema), currentVersion);
        read(versions.size() + 1, path.part(ResourceKind::Schema), "previous");
    }
    if (m_requests.empty())
        done(*texts);
}

} // namespace nesoi
