// SPDX-FileCopyrightText: 2026 The Nesoi authors
// SPDX-License-Identifier: Apache-2.0

#include "rest/handlers/instanceshandler.h"

#include "common/api/instances/hostattributes.h"
#include "common/values/jsonsyntax.h"
#include "instances/actions.h"
#include "resource/statusrecords.h"
#include "rest/handlers/statuslisthandler.h"
#include "rest/jsontext.h"
#include "rest/largerequests.h"
#include "rest/streams/longpolls.h"
#include "rollout/records/recordmembers.h"
#include "status/statusservice.h"

#include <QJsonArray>
#include <QJsonDocument>

#include <mutex>

using namespace Qt::StringLiterals;

namespace nesoi
{

/// What a request shares with the thread that makes its list.
struct InstancePoll {
    ResourcePath subject = ResourcePath::services();

    std::mutex mutex; ///< Guards what follows.
    std::optional<quint64>
        revision; ///< StatusBoard::revisionOfInstances() of the response; nothing while it is renewed.
    Response response;
};

namespace
{

constexpr qsizetype maxInstanceListBytes = qsizetype(32) << 20;

QString nameAmong(std::span<const std::string_view> names, auto value)
{
    return QString::fromLatin1(QByteArrayView(names[size_t(value)]));
}

QJsonObject describeRefusedVersion(const RefusedVersion &refusal)
{
    QJsonObject object{{u"version"_s, shortenDetail(refusal.version)},
                       {u"cause"_s, shortenDetail(refusal.cause.name())},
                       {u"detail"_s, shortenDetail(refusal.detail)}};
    if (const std::string_view subcause = refusal.cause.row().subcause; !subcause.empty())
        object[u"subcause"] = QString::fromLatin1(QByteArrayView(subcause));
    if (refusal.exitCode)
        object[u"exit_code"] = QString::number(*refusal.exitCode);
    return object;
}

/// Makes the response of one moment.
class InstanceList
{
public:
    InstanceList(const NodeContext &node, const Read &read)
        : m_node(node)
        , m_read(read)
        , m_subject(read.instances->subject)
    {
    }

    [[nodiscard]] Response print();

private:
    [[nodiscard]] bool isOfApplication() const { return m_subject.kind() == ResourceKind::Application; }
    [[nodiscard]] std::set<StatusGap> findGaps(const std::vector<Instance> &instances, qsizetype printed) const;
    [[nodiscard]] QJsonArray findOutages(const std::vector<Instance> &instances) const;
    void findAbsences(const std::vector<Instance> &instances);
    [[nodiscard]] QString explainWait(const Instance &instance, const ReportedVersions::Map &reported) const;
    [[nodiscard]] QJsonObject describe(const Instance &instance);
    [[nodiscard]] QJsonObject describeUse(const Instance &instance, const ResourcePath &application,
                                          const ReportedVersions &versions);
    [[nodiscard]] qint64 candidateOf(const ResourcePath &application);

    const NodeContext &m_node;
    const Read &m_read;
    const ResourcePath &m_subject;
    QHash<ResourcePath, qint64> m_candidates; ///< The results of candidateOf().
    QHash<ResourcePath, QByteArray> m_absences; ///< For each service, a host that its turns may wait for
};

Response InstanceList::print()
{
    const IsHostAlive isAlive = std::bind_front(&Liveness::isAlive, &m_node.liveness);
    std::vector<Instance> instances;
    if (!isOfApplication() || mayRead(m_read.access, m_subject.text()))
        instances = instancesOf(m_node.store, isAlive, m_subject, {.now = m_node.liveness.now()});
    std::erase_if(instances, [this](const Instance &one) { return !mayRead(m_read.access, one.path.text()); });
    findAbsences(instances);

    QJsonObject counts;
    QByteArray rows;
    qsizetype printed = 0;
    for (const Instance &instance : instances) {
        const QString state = nameAmong(instanceStateNames, instance.state);
        counts[state] = counts.value(state).toInteger() + 1;
        if (printed < m_read.selection.limit && rows.size() < maxInstanceListBytes) {
            const QByteArray compact = QJsonDocument(describe(instance)).toJson(QJsonDocument::Compact);
            rows += (printed++ == 0 ? "\n    " : ",\n    ") + toByteArray(indentJson(asStd(compact), 2));
        }
    }
    const QJsonArray gaps = describeGaps(findGaps(instances, printed));
    Response response{.body = toText({{u"complete"_s, gaps.isEmpty()},
                                      {u"counts"_s, counts},
                                      {u"down"_s, findOutages(instances)},
                                      {u"incomplete"_s, gaps},
                                      {u"instances"_s, QJsonArray()}})};
    if (printed > 0) // They are the last array.
        response.body.insert(response.body.lastIndexOf(']'), rows.append("\n  "));
    response.entityTag = '"' + QByteArray::number(quint64(::qHash(response.body)), 16) + '"';
    return answerConditions(m_read.conditions, response.entityTag).value_or(response);
}

std::set<StatusGap> InstanceList::findGaps(const std::vector<Instance> &instances, qsizetype printed) const
{
    std::set<StatusGap> gaps = m_node.status->board().read([](const auto &state) { return state.gaps; });
    std::erase_if(gaps, [](StatusGap gap) { return gap != StatusGap::NotReady && gap != StatusGap::CutOff; });
    if (m_read.access) { // Only the rules count, so that the response does not give away whether hidden hosts exist.
        const AccessRules &rules = m_read.access->rules;
        const bool seesAll = m_subject.kind() == ResourceKind::Service ? rules.allowsReadingHosts(m_subject.text())
                                                                       : rules.allows(Right::Read, m_subject.text())
                && (m_subject.kind() == ResourceKind::Host || rules.allowsAllBelow("/srv", Right::Read));
        if (!seesAll)
            gaps.insert(StatusGap::Permissions);
    }
    if (std::ssize(instances) > printed)
        gaps.insert(StatusGap::Limit);
    std::map<std::pair<ResourcePath, InstanceState>, size_t> exits;
    for (const Instance &instance : instances) {
        if (hasExited(instance.state) && ++exits[{instance.path.collection(), instance.state}] == maxExitReports)
            gaps.insert(StatusGap::Exits);
    }
    return gaps;
}

/// Returns the subjects whose instances should serve, although none does.
QJsonArray InstanceList::findOutages(const std::vector<Instance> &instances) const
{
    std::map<ResourcePath, qint64> serving;
    for (const Instance &instance : instances) {
        if (!instance.host && (instance.state == InstanceState::Stopped || instance.isOutOfService))
            continue;
        const bool lacksPermission = instance.tokenRefusal || instance.versions.waitCause == WaitCause::Forbidden;
        if (isOfApplication() && !instance.isTrusted && !lacksPermission)
            continue;
        const bool serves = instance.state == InstanceState::Serving && (!isOfApplication() || instance.runs());
        serving[m_subject.kind() == ResourceKind::Services ? instance.path.collection() : m_subject] += serves ? 1 : 0;
    }
    QJsonArray outages;
    for (const auto &[subject, count] : serving) {
        if (count == 0)
            outages.append(QString::fromLatin1(subject.text()));
    }
    return outages;
}

void InstanceList::findAbsences(const std::vector<Instance> &instances)
{
    const qint64 now = m_node.liveness.now();
    for (const Instance &instance : instances) {
        const bool isGone = hasExited(instance.state) && now > instance.since + instance.startTimeout();
        if (instance.report && !instance.isAlive() && !instance.isOutOfService && !isGone)
            m_absences.insert(instance.path.collection(), instance.path.text());
    }
}

/// Returns a space and a sentence, or nothing.
QString InstanceList::explainWait(const Instance &instance, const ReportedVersions::Map &reported) const
{
    const QByteArray absent = m_absences.value(instance.path.collection());
    const auto waits = [](const auto &entry) { return entry.second.turnState == TurnState::Waiting; };
    if (absent.isEmpty() || !instance.isAlive() || std::ranges::none_of(reported, waits))
        return {};
    return u" The turn may wait for %1, which does not serve."_s.arg(QLatin1StringView(absent));
}

QJsonObject InstanceList::describe(const Instance &instance)
{
    QJsonArray labels;
    for (const ConfigValue &label : entriesOf(instance.host ? *instance.host : *instance.report, "labels"))
        labels.append(QString::fromStdString(label.text));
    QJsonObject conditions;
    for (const auto &[condition, sentence] : instance.conditions())
        conditions[nameAmong(instanceConditionNames, condition)] = sentence;
    QJsonObject applications;
    const ReportedVersions::Map reported = ReportedVersions::parse(instance.attributes());
    const auto mayName = [this](const ResourcePath &path) { return mayRead(m_read.access, path.text()); };
    for (const auto &[application, versions] : reported) {
        if (mayName(application))
            applications[QString::fromLatin1(application.text())] = describeUse(instance, application, versions);
    }
    const auto addToUse = [&applications](const std::string &application, QStringView key, const QJsonValue &value) {
        if (const auto found = applications.find(QString::fromStdString(application)); found != applications.end()) {
            QJsonObject use = found->toObject();
            use[key] = value;
            *found = use;
        }
    };
    for (const ConfigValue &entry : entriesOf(instance.attributes(), host_attribute::refused))
        addToUse(entry.key, u"refused", describeRefusedVersion(RefusedVersion::parse(entry)));
    for (const ConfigValue &entry : entriesOf(instance.attributes(), host_attribute::turn)) {
        if (const auto state = parseEnumName<TurnState>(turnStateNames, entry.at("state").text))
            addToUse(entry.key, u"turn", nameAmong(turnStateNames, *state));
    }
    const QString reason = explainInstance(m_node.store, instance, reported, mayName) + explainWait(instance, reported);
    return {{u"host"_s, QString::fromLatin1(instance.path.text())},
            {u"state"_s, nameAmong(instanceStateNames, instance.state)},
            {u"since"_s, QString::fromLatin1(momentText(instance.since))},
            {u"reason"_s, reason},
            {u"labels"_s, labels},
            {u"out_of_service"_s, instance.isOutOfService},
            {u"conditions"_s, conditions},
            {u"applications"_s, applications}};
}

QJsonObject InstanceList::describeUse(const Instance &instance, const ResourcePath &application,
                                      const ReportedVersions &versions)
{
    const RecordPointer stored = m_node.store.find(application);
    const VersionStatus status = versions.compareWith(stored.data(), candidateOf(application));
    QJsonObject use{{u"status"_s, QLatin1StringView(versionStatusNames.at(size_t(status)))},
                    {u"trusted"_s, instance.mayRead(m_node.store, application)}};
    const auto addVersion = [&use](QStringView key, qint64 version) {
        if (version != 0)
            use[key] = QString::fromLatin1(momentText(version));
    };
    addVersion(u"version", versions.used);
    addVersion(u"confirmed_version", versions.confirmed.value_or(0));
    addVersion(u"stored_version", stored ? stored->time.toMicroseconds() : 0);
    if (stored && isRetrying(instance, *stored, versions))
        use[u"retry"] = true;
    if (versions.waitCause)
        use[u"waiting"] = nameAmong(waitCauseNames, *versions.waitCause);
    return use;
}

/// Returns the version of the running rollout, or 0.
qint64 InstanceList::candidateOf(const ResourcePath &application)
{
    if (!m_candidates.contains(application)) {
        const RecordPointer record = m_node.store.find(application.part(ResourceKind::Rollout));
        const bool isRunning = record && rolloutStateOf(record->body()) <= RolloutState::Promoting;
        m_candidates[application]
            = isRunning ? parseMoment(plainStringIn(record->body(), "version").toByteArray()).value_or(0) : 0;
    }
    return m_candidates[application];
}

/// Makes the list on another thread, which then calls the function.
void renewInstances(const NodeContext &node, const Read &read, const std::function<void()> &done)
{
    node.largeRequests->addRead([&node, read, done](const std::optional<Problem> &refusal) {
        InstancePoll &poll = *read.instances;
        const quint64 revision = node.status->board().revisionOfInstances(poll.subject);
        Response response = refusal ? Response::refusal(*refusal) : InstanceList(node, read).print();
        std::unique_lock lock(poll.mutex);
        poll.revision = refusal ? revision - 1 : revision; // A long poll tries again.
        poll.response = std::move(response);
        lock.unlock();
        done();
    });
}

Result<ResourcePath, Problem> parseSubjectOfInstances(const Target &target)
{
    using enum ResourceKind;
    const QByteArray text = target.value("path").value_or("/");
    const auto path = ResourcePath::parse(text == "/" ? QByteArray("/srv") : text);
    constexpr std::array kinds{Applications, Application, Services, Service, Host};
    if (!path || std::ranges::count(kinds, path->kind()) == 0 || target.values("path").size() > 1)
        return badParameter("path", "one application, service or host");
    return path->kind() == Applications ? ResourcePath::services() : *path;
}

} // namespace

Response evaluateInstances(const NodeContext &node, const Read &read)
{
    const StatusBoard &board = node.status->board();
    InstancePoll &poll = *read.instances;
    std::unique_lock lock(poll.mutex);
    Response response = poll.response;
    if (read.wait && response.status != 200 && poll.revision
        && poll.revision != board.revisionOfInstances(poll.subject)) {
        poll.revision.reset();
        lock.unlock();
        renewInstances(node, read, [&board] { board.touch(); });
    }
    return response;
}

std::optional<Response> getInstances(const ApiCall &call)
{
    auto read = Read::of(ResourcePath::applications(), call.request);
    const auto subject = parseSubjectOfInstances(call.target);
    if (!read || !subject)
        return Response::of(read ? subject.error() : read.error());
    read->statusOf = subject->text();
    read->access = call.access;
    read->selection.limit = statusLimitOf(read->selection);
    read->instances = std::make_shared<InstancePoll>();
    read->instances->subject = *subject;
    call.handling.isLongPoll = read->wait.has_value();

    const Reply reply = call.request.reply();
    const auto respond = [&polls = call.worker.longPolls, token = call.request.token, asked = *read, reply] {
        return reply.isCancelled() ? std::nullopt : polls.begin(token, Read(asked), LongPolls::Clock::now());
    };
    call.node.status->afterUpdate([&node = call.node, asked = *read, reply, respond] { // It knows the gaps.
        renewInstances(node, asked, [reply, respond] { reply.post(respond); });
    });
    return std::nullopt;
}

} // namespace nesoi
