// SPDX-FileCopyrightText: 2026 The Nesoi authors
// SPDX-License-Identifier: Apache-2.0

#include "instances/instances.h"
#include "rest/handlers/handlers.h"
#include "rest/handlers/instanceshandler.h"
#include "rest/jsontext.h"
#include "rest/read.h"
#include "status/statusservice.h"

#include <QJsonArray>
#include <QJsonObject>
#include <QSet>

#include <algorithm>
#include <functional>
#include <map>

using namespace Qt::StringLiterals;

namespace nesoi
{

namespace
{

constexpr qsizetype defaultOverviewLimit = 24;
constexpr qsizetype maxOverviewLimit = 200;
constexpr qsizetype maxNamedInstances = 50; ///< For each state of one application or service

/// The order of the lists.
enum class Prominence : quint8 { Failing, Changing, Running, Unused };
using Prominences = QHash<QByteArray, Prominence>; ///< By path. It lacks the services that simply run.

Prominences findProminences(const StatusBoard::State &state, const TokenPointer &access)
{
    Prominences found;
    const auto raise = [&found](const QByteArray &path, Prominence prominence) {
        found[path] = std::min(found.value(path, prominence), prominence);
    };
    for (const auto &[key, row] : state.rows) {
        const auto &[type, path] = key;
        if (!access || access->rules.allowsAllBelow(path, Right::Read))
            raise(path, traitsOf(type).severity == StatusSeverity::Info ? Prominence::Changing : Prominence::Failing);
    }
    for (const auto &[application, service] : state.uses) {
        const bool fails = found.value(service, Prominence::Running) == Prominence::Failing;
        raise(application, fails ? Prominence::Failing : Prominence::Running);
    }
    return found;
}

/// Counts applications or services, and keeps the most prominent ones.
class OverviewList
{
public:
    OverviewList(const ApiCall &call, const Prominences &prominences, qsizetype limit)
        : m_call(call)
        , m_prominences(prominences)
        , m_wanted(call.target.value("q").value_or(QByteArray()).toLower())
        , m_limit(limit)
    {
    }

    void add(const ResourcePath &subject, Prominence usual)
    {
        if (!m_wanted.isEmpty() && !subject.name().toByteArray().toLower().contains(m_wanted))
            return;
        ++m_count;
        m_kept.emplace(std::pair(m_prominences.value(subject.text(), usual), subject.text()), subject);
        if (std::ssize(m_kept) > m_limit)
            m_kept.erase(std::prev(m_kept.end()));
    }

    [[nodiscard]] QJsonObject describe() const
    {
        QJsonArray entries;
        for (const auto &[key, subject] : m_kept)
            entries.append(QJsonObject{{u"path"_s, QLatin1StringView(subject.text())},
                                       {u"instances"_s, describeInstances(subject)}});
        return {{u"count"_s, m_count}, {u"entries"_s, entries}};
    }

private:
    [[nodiscard]] QJsonArray describeInstances(const ResourcePath &subject) const;

    const ApiCall &m_call;
    const Prominences &m_prominences;
    QByteArray m_wanted; ///< A part of the names, in lower case
    qsizetype m_limit;
    qint64 m_count = 0;
    std::map<std::pair<Prominence, QByteArray>, ResourcePath> m_kept;
};

/// Returns a group for each state. Those of an application are also split by the status of their versions.
QJsonArray OverviewList::describeInstances(const ResourcePath &subject) const
{
    struct Group {
        qint64 count = 0;
        QJsonArray hosts;
    };
    const NodeContext &node = m_call.node;
    const bool isApplication = subject.kind() == ResourceKind::Application;
    const RecordPointer stored = isApplication ? node.store.find(subject) : RecordPointer();
    const qint64 candidate = isApplication ? versionOfCandidate(node.store, subject) : 0;
    const auto isVisible = [this](const Record &part) { return mayRead(m_call.access, part.pathText()); };
    std::map<std::pair<InstanceState, VersionStatus>, Group> groups;
    for (const Instance &instance : instancesOf(node.store, std::bind_front(&Liveness::isAlive, &node.liveness),
                                                subject, {.now = node.liveness.now(), .isVisible = isVisible})) {
        if (!mayRead(m_call.access, instance.path.text()))
            continue;
        Group &group = groups[{instance.state,
                               isApplication ? instance.versions.compareWith(stored.data(), candidate)
                                             : VersionStatus::Current}];
        if (++group.count <= maxNamedInstances)
            group.hosts.append(QLatin1StringView(instance.path.text()));
    }
    QJsonArray described;
    for (const auto &[key, group] : groups) {
        const QByteArrayView state(instanceStateNames.at(size_t(key.first)));
        QJsonObject object{
            {u"state"_s, QLatin1StringView(state)}, {u"count"_s, group.count}, {u"hosts"_s, group.hosts}};
        if (isApplication)
            object[u"status"] = QLatin1StringView(versionStatusNames.at(size_t(key.second)));
        described.append(object);
    }
    return described;
}

/// Adds each service with an instance that the client may read. A crashed instance may have only its health report.
void addServices(OverviewList &list, const ApiCall &call)
{
    QSet<ResourcePath> services;
    const auto add = [&](const ResourcePath &host) {
        if (mayRead(call.access, host.text()))
            services.insert(host.collection());
    };
    for (RecordQueue hosts = call.node.store.allMembers(ResourcePath::services()).first; !hosts.isEmpty();)
        add(hosts.takeFirst()->path());
    for (const RecordPointer &report : call.node.store.liveRecords(ResourceKind::Health))
        add(report->path().collection());
    for (const ResourcePath &service : std::as_const(services))
        list.add(service, Prominence::Running);
}

} // namespace

std::optional<Response> getOverview(const ApiCall &call)
{
    const auto selection = call.target.selection();
    if (!selection)
        return Response::of(selection.error());
    const qsizetype limit = selection->limit < 0 ? defaultOverviewLimit : std::min(selection->limit, maxOverviewLimit);
    const Store::Size size = call.node.store.size();
    MemoryReservation memory(call.node.memory);
    if (const auto problem = memory.growTo(64 * (size.of(ResourceKind::Application) + size.of(ResourceKind::Host))
                                           + limit * maxNamedInstances * 1024))
        return Response::refusal(*problem);
    const Prominences prominences = call.node.status->board().read(
        [&call](const StatusBoard::State &state) { return findProminences(state, call.access); });

    OverviewList applications(call, prominences, limit);
    for (RecordQueue all = call.node.store.allMembers(ResourcePath::applications()).first; !all.isEmpty();) {
        if (const RecordPointer application = all.takeFirst(); mayRead(call.access, application->pathText()))
            applications.add(application->path(), Prominence::Unused);
    }
    OverviewList services(call, prominences, limit);
    addServices(services, call);
    return Response{.body
                    = toText({{u"applications"_s, applications.describe()}, {u"services"_s, services.describe()}})};
}

} // namespace nesoi
