// SPDX-FileCopyrightText: 2026 The Nesoi authors
// SPDX-License-Identifier: Apache-2.0

#include "status/instanceindex.h"

#include "config/formats/format.h"
#include "rollout/hostreport.h"
#include "rollout/recordmembers.h"

namespace nesoi
{

namespace
{

/// Leaves out all that is no version of an application, because any client may write these attributes.
std::map<ResourcePath, InstanceIndex::Versions> parseReportedVersions(const Record &host)
{
    if (!host.body().contains("\"/app/"))
        return {};
    const ConfigValue document = parseJsonOrNull(asStd(host.body()));
    std::map<ResourcePath, InstanceIndex::Versions> reported;
    const auto add = [&](const std::string &key, const std::string &version, qint64 InstanceIndex::Versions::*field) {
        const auto path = ResourcePath::fromKnownRecordText(toByteArray(key));
        const auto moment = parseMoment(toByteArray(version));
        if (path && moment && path->kind() == ResourceKind::Application)
            reported[*path].*field = *moment;
    };
    for (const ConfigValue &used : document.at(host_attribute::used).children)
        add(used.key, used.text, &InstanceIndex::Versions::used);
    for (const ConfigValue &refused : document.at(host_attribute::refused).children)
        add(refused.key, refused.at("version").text, &InstanceIndex::Versions::refused);
    return reported;
}

} // namespace

void InstanceIndex::put(const Store &store, const ResourcePath &host, const RecordPointer &record,
                        QSet<ResourcePath> &concerned)
{
    for (const auto &[application, versions] : m_hosts.take(host.text())) {
        Groups &groups = m_applications[application];
        groups[versions].erase(host.text());
        if (groups[versions].empty())
            groups.erase(versions);
        if (groups.empty())
            m_applications.remove(application);
        concerned.insert(application);
    }
    if (!record)
        return;
    for (const auto &[application, versions] : parseReportedVersions(*record)) {
        if (!WriterCheck().passes(store, *record, host, application))
            continue;
        m_applications[application][versions].insert(host.text());
        m_hosts[host.text()].emplace_back(application, versions);
        concerned.insert(application);
    }
}

const InstanceIndex::Groups &InstanceIndex::groupsOf(const ResourcePath &application) const
{
    static const Groups none;
    const auto found = m_applications.find(application);
    return found == m_applications.end() ? none : *found;
}

} // namespace nesoi
