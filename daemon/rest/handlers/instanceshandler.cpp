// SPDX-FileCopyrightText: 2026 The Nesoi authors
// SPDX-License-Identifier: Apache-2.0

#include "rest/handlers/instanceshandler.h"

#include "common/api/instances/hostattributes.h"
#include "common/values/jsonsyntax.h"
#include "gossip/gossipservice.h"
#include "instances/actions.h"
#include "resource/statusrecords.h"
#include "rest/handlers/statuslisthandler.h"
#include "rest/jsontext.h"
#include "rest/largerequests.h"
#include "rest/streams/longpolls.h"
#include "rollout/records/recordmembers.h"
#include "status/statusservice.h"

#include <QByteArrayList>
#include <QJsonArray>
#include <QJsonDocument>

#include <mutex>
#include <ranges>

using namespace Qt::StringLiterals;

namespace nesoi
{

/// What a request shares with the thread that makes its list.
struct InstancePoll {
    ResourcePath subject = ResourcePath::services();
    std::optional<ResourcePath> after; ///< Nothing for the first page.

    std::mutex mutex; ///< Guards what follows.
    std::optional<quint64>
        revision; ///< StatusBoard::revisionOfInstances() of the response; nothing while it is renewed.
    Response response;
};

namespace
{

/// Compat(0.5.0): Its clients read only the first page.
constexpr qsizetype maxFirstInstancePageBytes = qsizetype(32) << 20;
constexpr qsizetype maxLaterInstancePageBytes = qsizetype(4) << 20;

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

/// Returns an upper estimate of the memory that it takes to describe an instance.
qint64 costOfDescribing(const Instance &instance)
{
    const Record &labelled = instance.host ? *instance.host : *instance.report;
    return 1536 * instance.attributes().body().count("\"/app/") + 16 * nestedValueIn(labelled.body(), "labels").size();
}

/// Only the rules count, so that a response does not give away whether hidden hosts exist.
bool seesAllInstances(const TokenPointer &access, const ResourcePath &subject)
{
    if (!access)
        return true;
    const AccessRules &rules = access->rules;
    if (subject.kind() == ResourceKind::Service)
        return rules.allowsReadingHosts(subject.text());
    return rules.allows(Right::Read, subject.text())
        && (subject.kind() == ResourceKind::Host || rules.allowsAllBelow("/srv", Right::Read));
}

/// What the first page says about all instances.
class InstanceTotals
{
public:
    explicit InstanceTotals(ResourcePath subject)
        : m_subject(std::move(subject))
    {
    }

    void add(const Instance &instance); ///< Call it in the order of the list.
    void writeTo(QJsonObject &page) const;
    [[nodiscard]] bool mayLackExits() const { return m_mayLackExits; }
    [[nodiscard]] qint64 memory() const { return m_memory; } ///< Until the page is printed

private:
    void judge(const Instance &instance, const QByteArray &subject);

    ResourcePath m_subject;
    std::map<InstanceState, qint64> m_counts;
    QByteArray m_service; ///< Of the last instance.
    std::map<InstanceState, size_t> m_exits; ///< In that service.
    bool m_mayLackExits = false;
    QByteArray m_judged; ///< The last subject with an instance that should serve.
    QByteArrayList m_down; ///< The subjects whose instances should serve, although none does.
    qint64 m_memory = 0;
};

void InstanceTotals::add(const Instance &instance)
{
    ++m_counts[instance.state];
    if (const QByteArray service = instance.path.collection().text(); std::exchange(m_service, service) != service)
        m_exits.clear();
    if (hasExited(instance.state) && ++m_exits[instance.state] == maxExitReports)
        m_mayLackExits = true;
    judge(instance, m_subject.kind() == ResourceKind::Services ? m_service : m_subject.text());
}

void InstanceTotals::judge(const Instance &instance, const QByteArray &subject)
{
    const bool isOfApplication = m_subject.kind() == ResourceKind::Application;
    if (!instance.host && (instance.state == InstanceState::Stopped || instance.isOutOfService))
        return;
    const bool lacksPermission = instance.tokenRefusal || instance.versions.waitCause == WaitCause::Forbidden;
    if (isOfApplication && !instance.isTrusted && !lacksPermission)
        return;
    const qint64 cost = 160 + 8 * subject.size();
    if (std::exchange(m_judged, subject) != subject) {
        m_down.append(subject);
        m_memory += cost;
    }
    const bool serves = instance.state == InstanceState::Serving && (!isOfApplication || instance.runs());
    if (serves && m_down.endsWith(subject)) {
        m_down.removeLast();
        m_memory -= cost;
    }
}

void InstanceTotals::writeTo(QJsonObject &page) const
{
    QJsonObject counts;
    for (const auto &[state, count] : m_counts)
        counts[nameAmong(instanceStateNames, state)] = count;
    QJsonArray down;
    for (const QByteArray &subject : m_down)
        down.append(QLatin1StringView(subject));
    page[u"counts"] = counts;
    page[u"down"] = down;
}

/// Makes one page. If the node lacks the memory for its rows, it ends early.
class InstanceList
{
public:
    InstanceList(const NodeContext &node, const Read &read);

    [[nodiscard]] Response print();

private:
    [[nodiscard]] bool isFirstPage() const { return !m_read.instances->after; }
    [[nodiscard]] bool mayList(const Instance &instance) const { return mayRead(m_read.access, instance.path.text()); }
    [[nodiscard]] bool addRow(const Instance &instance);
    [[nodiscard]] Response respond() const;
    [[nodiscard]] QJsonArray findGaps() const;
    [[nodiscard]] QByteArray findAbsence(const ResourcePath &service) const;
    [[nodiscard]] QString explainWait(const Instance &instance, const ReportedVersions::Map &reported);
    [[nodiscard]] QJsonObject describe(const Instance &instance, bool hasDetails);
    [[nodiscard]] QJsonObject describeUses(const Instance &instance, const ReportedVersions::Map &reported);
    [[nodiscard]] QJsonObject describeUse(const Instance &instance, const ResourcePath &application,
                                          const ReportedVersions &versions);
    [[nodiscard]] qint64 candidateOf(const ResourcePath &application);

    const NodeContext &m_node;
    const Read &m_read;
    const ResourcePath &m_subject;
    InstanceRange m_instances;
    InstanceTotals m_totals;
    MemoryReservation m_memoryOfRows;
    QByteArrayList m_rows;
    qsizetype m_rowBytes = 0;
    QByteArray m_lastHost; ///< Of the rows.
    bool m_hasMore = false;
    QByteArray m_shortenedHost; ///< Its row lacks its labels and applications.
    QHash<ResourcePath, qint64> m_candidates; ///< The results of candidateOf() for the applications with a rollout.
    std::pair<QByteArray, QByteArray> m_absence; ///< A service, and findAbsence() of it
};

InstanceList::InstanceList(const NodeContext &node, const Read &read)
    : m_node(node)
    , m_read(read)
    , m_subject(read.instances->subject)
    , m_instances(
          instancesOf(node.store, std::bind_front(&Liveness::isAlive, &node.liveness), m_subject,
                      {.now = node.liveness.now(),
                       .after = read.instances->after,
                       .isVisible = [&read](const Record &part) { return mayRead(read.access, part.pathText()); }}))
    , m_totals(m_subject)
    , m_memoryOfRows(node.memory)
{
}

Response InstanceList::print()
{
    if (m_subject.kind() == ResourceKind::Application && !mayRead(m_read.access, m_subject.text()))
        return respond();
    MemoryReservation memoryOfTotals(m_node.memory);
    for (const Instance &instance : m_instances) {
        if (!mayList(instance))
            continue;
        m_hasMore = m_hasMore || !addRow(instance);
        if (isFirstPage())
            m_totals.add(instance);
        else if (m_hasMore)
            break;
        if (const auto problem = memoryOfTotals.growTo(m_totals.memory()))
            return Response::refusal(*problem);
    }
    return respond();
}

/// Returns false if the page is full. It always has room for one row.
bool InstanceList::addRow(const Instance &instance)
{
    const qsizetype maxBytes = isFirstPage() ? maxFirstInstancePageBytes : maxLaterInstancePageBytes;
    if (m_rows.size() >= m_read.selection.limit || m_rowBytes >= maxBytes)
        return false;
    const qint64 costOfRows = 2 * m_rowBytes + 96 * m_rows.size(); // They are copied to the body.
    const bool fits = !m_memoryOfRows.growTo(costOfRows + costOfDescribing(instance));
    if (!fits && !m_rows.isEmpty())
        return false;
    if (!fits)
        m_shortenedHost = instance.path.text();
    const QByteArray compact = QJsonDocument(describe(instance, fits)).toJson(QJsonDocument::Compact);
    m_rows.append(toByteArray((m_rows.isEmpty() ? "\n    " : ",\n    ") + indentJson(asStd(compact), 2)));
    m_rowBytes += m_rows.constLast().size();
    m_lastHost = instance.path.text();
    return true;
}

Response InstanceList::respond() const
{
    const QJsonArray gaps = findGaps();
    QJsonObject page{{u"complete"_s, gaps.isEmpty()}, {u"incomplete"_s, gaps}, {u"instances"_s, QJsonArray()}};
    if (isFirstPage())
        m_totals.writeTo(page);
    if (m_hasMore)
        page[u"next"] = QLatin1StringView(m_lastHost);
    const QByteArray frame = toText(page);
    const qsizetype endOfRows = frame.lastIndexOf(']'); // They are the last array.
    const QByteArrayView indentation = m_rows.isEmpty() ? "" : "\n  ";
    Response response;
    response.body.reserve(frame.size() + m_rowBytes + indentation.size());
    response.body.append(QByteArrayView(frame).first(endOfRows));
    for (const QByteArray &row : m_rows)
        response.body.append(row);
    response.body.append(indentation).append(QByteArrayView(frame).sliced(endOfRows));
    response.entityTag = '"' + QByteArray::number(quint64(::qHash(response.body)), 16) + '"';
    response = answerConditions(m_read.conditions, response.entityTag).value_or(response);
    if (m_hasMore && response.status < 400)
        response.addField("Link",
                          '<' + m_read.baseUrl + "/instances?path=" + m_subject.text()
                              + "&limit=" + QByteArray::number(m_read.selection.limit) + "&after=" + m_lastHost
                              + ">; rel=\"next\"");
    return response;
}

QJsonArray InstanceList::findGaps() const
{
    std::set<StatusGap> gaps = m_node.status->board().read([](const auto &state) { return state.gaps; });
    std::erase_if(gaps, [](StatusGap gap) { return gap != StatusGap::NotReady && gap != StatusGap::CutOff; });
    if (!seesAllInstances(m_read.access, m_subject))
        gaps.insert(StatusGap::Permissions);
    if (m_hasMore)
        gaps.insert(StatusGap::Limit);
    if (m_totals.mayLackExits())
        gaps.insert(StatusGap::Exits);
    QJsonArray described = describeGaps(gaps);
    if (!m_shortenedHost.isEmpty()) {
        const QString summary = u"The node has too little free memory to list the labels and applications of %1."_s.arg(
            QLatin1StringView(m_shortenedHost));
        described.append(QJsonObject{{u"reason"_s, u"memory"_s}, {u"summary"_s, summary}});
    }
    return described;
}

/// Returns the last host of the whole list that the turns of a service may wait for, or an empty text.
QByteArray InstanceList::findAbsence(const ResourcePath &service) const
{
    if (m_subject.kind() == ResourceKind::Host)
        return {};
    const qint64 now = m_node.liveness.now();
    const std::vector<RecordPointer> reports = m_node.store.liveRecords(ResourceKind::Health, service.text() + '/');
    for (const RecordPointer &report : std::views::reverse(reports)) {
        const std::optional<Instance> instance = m_instances.find(report->path().collection());
        if (!instance || !instance->report || instance->isAlive() || instance->isOutOfService || !mayList(*instance))
            continue;
        if (!hasExited(instance->state) || now <= instance->since + instance->startTimeout())
            return instance->path.text();
    }
    return {};
}

/// Returns a space and a sentence, or nothing.
QString InstanceList::explainWait(const Instance &instance, const ReportedVersions::Map &reported)
{
    const auto waits = [](const auto &entry) { return entry.second.turnState == TurnState::Waiting; };
    if (!instance.isAlive() || std::ranges::none_of(reported, waits))
        return {};
    if (const ResourcePath service = instance.path.collection(); m_absence.first != service.text())
        m_absence = {service.text(), findAbsence(service)};
    if (m_absence.second.isEmpty())
        return {};
    return u" The turn may wait for %1, which does not serve."_s.arg(QLatin1StringView(m_absence.second));
}

/// hasDetails: otherwise it leaves out the labels and the applications.
QJsonObject InstanceList::describe(const Instance &instance, bool hasDetails)
{
    QJsonArray labels;
    ReportedVersions::Map reported;
    if (hasDetails) {
        forEachEntryOf(instance.host ? *instance.host : *instance.report, "labels",
                       [&labels](std::string_view, std::string_view label) {
                           labels.append(QString::fromStdString(parseAttributeEntry(label).text));
                       });
        reported = ReportedVersions::parse(instance.attributes());
    }
    QJsonObject conditions;
    for (const auto &[condition, sentence] : instance.conditions())
        conditions[nameAmong(instanceConditionNames, condition)] = sentence;
    const auto mayName = [this](const ResourcePath &path) { return mayRead(m_read.access, path.text()); };
    const QString reason = explainInstance(m_node.store, instance, reported, mayName) + explainWait(instance, reported);
    return {{u"host"_s, QString::fromLatin1(instance.path.text())},
            {u"state"_s, nameAmong(instanceStateNames, instance.state)},
            {u"since"_s, QString::fromLatin1(momentText(instance.since))},
            {u"reason"_s, reason},
            {u"labels"_s, labels},
            {u"out_of_service"_s, instance.isOutOfService},
            {u"conditions"_s, conditions},
            {u"applications"_s, describeUses(instance, reported)}};
}

QJsonObject InstanceList::describeUses(const Instance &instance, const ReportedVersions::Map &reported)
{
    QJsonObject applications;
    for (const auto &[application, versions] : reported) {
        if (mayRead(m_read.access, application.text()))
            applications[QString::fromLatin1(application.text())] = describeUse(instance, application, versions);
    }
    const auto addToUse = [&applications](std::string_view application, QStringView key, const QJsonValue &value) {
        const auto found = applications.find(QString::fromLatin1(QByteArrayView(application)));
        if (found != applications.end()) {
            QJsonObject use = found->toObject();
            use[key] = value;
            *found = use;
        }
    };
    forEachEntryOf(instance.attributes(), host_attribute::refused, [&](std::string_view key, std::string_view value) {
        addToUse(key, u"refused", describeRefusedVersion(RefusedVersion::parse(parseAttributeEntry(value))));
    });
    forEachEntryOf(instance.attributes(), host_attribute::turn, [&](std::string_view key, std::string_view value) {
        if (const auto state = parseEnumName<TurnState>(turnStateNames, parseAttributeEntry(value).at("state").text))
            addToUse(key, u"turn", nameAmong(turnStateNames, *state));
    });
    return applications;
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

/// Returns versionOfCandidate().
qint64 InstanceList::candidateOf(const ResourcePath &application)
{
    if (!m_candidates.contains(application)) {
        if (!m_node.store.holds(application.part(ResourceKind::Rollout)))
            return 0;
        m_candidates[application] = versionOfCandidate(m_node.store, application);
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

Result<std::optional<ResourcePath>, Problem> parseStartOfInstances(const Selection &selection)
{
    if (selection.after.isEmpty())
        return std::optional<ResourcePath>();
    const std::optional<ResourcePath> host = ResourcePath::fromKnownRecordText(selection.after);
    if (!host || host->kind() != ResourceKind::Host)
        return badParameter("after", "the path of a host, such as `next` of the previous page");
    return host;
}

} // namespace

qint64 versionOfCandidate(const Store &store, const ResourcePath &application)
{
    const RecordPointer record = store.find(application.part(ResourceKind::Rollout));
    const bool isRunning = record && rolloutStateOf(record->body()) <= RolloutState::Promoting;
    return isRunning ? parseMoment(plainStringIn(record->body(), "version").toByteArray()).value_or(0) : 0;
}

LivePatches findLivePatches(const NodeContext &node, const TokenPointer &access, const ResourcePath &application,
                            const PatchNames &patches)
{
    const auto isVisible = [&access](const Record &part) { return mayRead(access, part.pathText()); };
    InstanceTotals totals(application);
    std::set<PatchCombination> combinations;
    for (const Instance &instance : instancesOf(node.store, std::bind_front(&Liveness::isAlive, &node.liveness),
                                                application, {.now = node.liveness.now(), .isVisible = isVisible})) {
        if (!mayRead(access, instance.path.text()))
            continue;
        totals.add(instance);
        if (instance.state == InstanceState::Stopped || !instance.isTrusted)
            continue;
        PatchCombination names = patchNames(instance.labels(), asStd(instance.path.name()));
        std::erase_if(names, [&patches](const std::string &name) { return !patches.contains(name); });
        combinations.insert(std::move(names));
    }
    const auto view = node.gossip.view();
    std::set<StatusGap> gaps;
    for (const auto &[gap, applies] : {std::pair(StatusGap::NotReady, !view->isReady || view->isStale()),
                                       {StatusGap::CutOff, view->isCutOff},
                                       {StatusGap::Permissions, !seesAllInstances(access, application)},
                                       {StatusGap::Exits, totals.mayLackExits()}}) {
        if (applies)
            gaps.insert(gap);
    }
    QStringList doubts;
    for (const QJsonValueRef gap : describeGaps(gaps))
        doubts.append(gap[u"summary"].toString());
    return {{combinations.begin(), combinations.end()}, doubts.join(u' ').toStdString()};
}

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
    const auto after = parseStartOfInstances(read->selection);
    if (!after)
        return Response::of(after.error());
    read->statusOf = subject->text();
    read->baseUrl = call.baseUrl();
    read->access = call.access;
    read->selection.limit = statusLimitOf(read->selection);
    read->instances = std::make_shared<InstancePoll>();
    read->instances->subject = *subject;
    read->instances->after = *after;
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
