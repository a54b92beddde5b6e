// SPDX-FileCopyrightText: 2026 The Nesoi authors
// SPDX-License-Identifier: Apache-2.0

#include "client/jobs/partialexport.h"

#include "client/catalog/collectionparser.h"
#include "client/jobs/resourcetexts.h"
#include "client/transport/clusterclient.h"
#include "common/files/formats/format.h"
#include "resource/token.h"

#include <utility>

namespace nesoi
{

PartialExport::PartialExport(ClusterClient &client, Scope scope, QObject *parent)
    : QObject(parent)
    , m_client(client)
    , m_scope(std::move(scope))
    , m_queue(client)
{
    m_queue.setNode(m_scope.node);
    connect(&m_queue, &RequestQueue::finished, this, &PartialExport::finishIfIdle);
    if (m_scope.application) {
        read(*m_scope.application);
        read(m_scope.application->part(ResourceKind::Schema));
    } else { // A client that has just connected does not know the rules of its token yet.
        m_queue.add({.path = "/"}, [this](const ApiResponse &index) { readCollections(index); });
    }
}

void PartialExport::readCollections(const ApiResponse &index)
{
    if (!hasContent(index, false))
        return;
    const ConfigValue body = parseJsonOrNull(asStd(index.body));
    if (!m_client.status().isOpen)
        m_rules = parseToken(toByteArray(printIndented(body.at("token")))).value_or(Token()).rules;
    QList<ResourcePath> collections{ResourcePath::applications()};
    if (!m_scope.pattern)
        collections << ResourcePath::services() << ResourcePath::allHooks() << ResourcePath::allMaintenance();
    for (const ResourcePath &collection : std::as_const(collections)) {
        const auto receive = [this, collection](const ApiResponse &response) {
            if (hasContent(response, true))
                addMembers(collection, response);
            --m_collectionsInFlight;
            finishIfIdle();
        };
        ++m_collectionsInFlight;
        const ApiRequest request = ApiRequest::get(collection);
        if (m_scope.node)
            m_client.sendTo(*m_scope.node, request, this, receive, exportLimits).detach();
        else
            m_client.send(request, this, receive, exportLimits).detach();
    }
}

void PartialExport::addMembers(const ResourcePath &collection, const ApiResponse &response)
{
    const auto members = parseCollection(response.body);
    if (!members) {
        m_failure = RequestQueue::tr("The response of the node is incomplete.");
        return;
    }
    for (const CollectionMember &member : *members) {
        const auto path = collection.listsPaths() ? ResourcePath::parse(member.name) : collection.member(member.name);
        if (path && path->kind() == ResourceKind::Service) {
            for (const std::string &name : elementTexts(parseJsonOrNull(asStd(member.text)).at("hosts"))) {
                if (const auto host = path->member(toByteArray(name)))
                    read(*host);
            }
        } else if (path && (!m_scope.pattern || m_scope.pattern->stemOf(member.name))) {
            m_document.resources.emplace(path->text(), withoutIndent(member.text));
            if (path->kind() == ResourceKind::Application)
                read(path->part(ResourceKind::Schema));
        }
    }
}

void PartialExport::read(const ResourcePath &path)
{
    m_queue.add(ApiRequest::get(path), [this, path](const ApiResponse &response) {
        if (hasContent(response, path.kind() != ResourceKind::Application))
            m_document.resources.emplace(path.text(), response.body);
    });
}

/// Notes a failure unless the resource is only missing, or hidden from the token.
bool PartialExport::hasContent(const ApiResponse &response, bool mayBeHidden)
{
    const bool isHidden = response.status == 403 || (response.status == 401 && m_client.credentials().token.isEmpty());
    if (!response.ok() && response.status != 404 && !(isHidden && mayBeHidden)) {
        m_failure = response.reason();
        m_queue.dropPending();
    }
    return response.ok();
}

void PartialExport::finishIfIdle()
{
    if (m_collectionsInFlight == 0 && m_queue.isIdle())
        Q_EMIT finished();
}

} // namespace nesoi
