// SPDX-FileCopyrightText: 2026 The Nesoi authors
// SPDX-License-Identifier: Apache-2.0

#include "client/catalog/policywatch.h"

#include "client/catalog/collectionparser.h"
#include "client/transport/clusterclient.h"

#include <utility>

namespace nesoi
{

PolicySet PolicySet::with(const Texts &changes) const
{
    PolicySet result;
    result.m_texts = m_texts;
    result.m_texts.insert(changes);
    for (const QByteArray &text : std::as_const(result.m_texts)) {
        if (const auto policy = Policy::parse(text); policy && !result.m_byScope.contains(policy->covers))
            result.m_byScope.insert(policy->covers, *policy);
    }
    return result;
}

const Policy *PolicySet::find(const QByteArray &scope) const
{
    auto found = m_byScope.find(scope);
    for (qsizetype size = scope.size(); size > 0 && found == m_byScope.end(); --size)
        found = m_byScope.find(QByteArray(scope.first(size) + '*'));
    return found == m_byScope.end() ? nullptr : &*found;
}

PolicyWatch::PolicyWatch(ClusterClient &client)
    : QObject(&client)
    , m_client(client)
{
    connect(&client, &ClusterClient::reloadNeeded, this, &PolicyWatch::read);
    connect(&client, &ClusterClient::changed, this, [this](const ChangeEvent &event) {
        if (event.path.kind() == ResourceKind::Policy)
            read();
    });
    connect(&client, &ClusterClient::statusRead, this, [this] {
        if (!m_request.isActive() && (m_hasFailed || (m_policies && !m_client.followsEvents())))
            read();
    });
    connect(&client, &ClusterClient::clusterLeft, this, [this] { processResponse({}); });
    if (client.isOnline())
        read();
}

const PolicyWatch &PolicyWatch::of(ClusterClient &client)
{
    const auto *watch = client.findChild<PolicyWatch *>(QString(), Qt::FindDirectChildrenOnly);
    return watch ? *watch : *new PolicyWatch(client);
}

void PolicyWatch::read()
{
    const ApiRequest request{.path = ResourcePath::policies().text(), .ifNoneMatch = m_etag};
    if (m_client.readable(request.path) == Readable::All)
        m_request = m_client.send(request, this, [this](const ApiResponse &response) { processResponse(response); });
    else
        processResponse({});
}

/// An empty response makes the policies unknown.
void PolicyWatch::processResponse(const ApiResponse &response)
{
    m_request.cancel();
    m_hasFailed = response.error || response.status == 429 || response.status >= 500;
    if (response.status == 304)
        return;
    m_etag = response.etag;
    m_policies.reset();
    if (const auto members = response.ok() ? parseCollection(response.body) : std::nullopt) {
        PolicySet::Texts texts;
        for (const CollectionMember &member : *members)
            texts.insert(member.name.toByteArray(), member.text.toByteArray());
        m_policies = PolicySet().with(texts);
    }
    Q_EMIT changed();
}

} // namespace nesoi
