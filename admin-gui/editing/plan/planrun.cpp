// SPDX-FileCopyrightText: 2026 The Nesoi authors
// SPDX-License-Identifier: Apache-2.0

#include "editing/plan/planrun.h"

#include "client/catalog/catalog.h"
#include "client/catalog/policywatch.h"
#include "client/catalog/statuswatch.h"
#include "client/jobs/applicationfile.h"
#include "client/jobs/resourcetexts.h"
#include "editing/plan/planrollout.h"
#include "editor/errortext.h"
#include "editor/text/changeset.h"
#include "resource/document.h"
#include "resource/policy.h"
#include "resource/schemaviolations.h"
#include "store/entitytag.h"

#include <QDeadlineTimer>
#include <QTimer>

#include <algorithm>

namespace nesoi
{

namespace
{

/// Applies the same rules as the node. If the check cannot be finished here, the node decides.
std::optional<Problem> findSchemaViolation(const ResourcePath &path, const QByteArray &text, const QByteArray &schema)
{
    const auto compiled = compileSchemaText(schema);
    const auto document = parseDocument(path, text, storedLimits);
    SchemaBudget budget;
    const auto problem = compiled && document ? findViolations(*compiled, path, document->text, budget) : std::nullopt;
    return problem && problem->is("schema-violation") ? problem : std::nullopt;
}

/// Returns the names of the applications that have live instances under a restart budget.
QSet<QByteArray> applicationsWithTurns(const Catalog &catalog, const PolicyWatch &policies)
{
    QSet<QByteArray> names;
    if (!policies.policies() || policies.policies()->isEmpty())
        return names;
    QByteArray service;
    const Policy *policy = nullptr;
    for (const HostRow &host : catalog.hosts().rows()) {
        if (std::exchange(service, host.service) != host.service)
            policy = policies.find("/srv/" + service);
        if (!host.isAlive || !policy || !policy->restartBudget)
            continue;
        for (const ApplicationUse &use : host.uses)
            names.insert(use.application);
    }
    return names;
}

bool isAllLeftOut(const ChangeSet &set)
{
    return set.chosenCount() == 0 && !set.changes().isEmpty();
}

/// Keeps what the user has left out in an earlier review.
void copyChoice(const ChangeSet &from, ChangeSet &to)
{
    QHash<QString, bool> choices;
    for (const ChangeSet::Change &change : from.changes())
        choices[change.label] = change.isChosen && choices.value(change.label, true);
    for (qsizetype i = 0; i < to.changes().size(); ++i)
        to.setChosen(i, choices.value(to.changes().at(i).label, to.changes().at(i).isChosen));
}

} // namespace

PlanRun::PlanRun(const PlanTarget &target, Plan plan)
    : m_client(target.client)
    , m_catalog(target.catalog)
    , m_plan(std::move(plan))
    , m_delivery(m_plan.delivery)
    , m_queue(std::make_unique<RequestQueue>(m_client))
{
    for (const ResourcePath &path : m_plan.paths) {
        m_indexes.insert(path, m_items.size());
        m_items.append(PlanItem{path});
    }
}

void PlanRun::runSteps(Step step, std::function<void()> then)
{
    m_done = -1; // The start of all steps counts as one.
    m_then = std::move(then);
    QTimer::singleShot(0, m_queue.get(), [this, step] { continueSteps(step, 0); });
}

void PlanRun::continueSteps(Step step, qsizetype first)
{
    const QDeadlineTimer slice(10);
    while (first < m_selected.size() && !slice.hasExpired())
        (this->*step)(m_selected.at(first++));
    if (first < m_selected.size())
        QTimer::singleShot(0, m_queue.get(), [this, step, first] { continueSteps(step, first); });
    else
        endStep();
}

void PlanRun::endStep()
{
    Q_EMIT progressed(++m_done, static_cast<int>(m_selected.size()));
    if (m_done == m_selected.size())
        QTimer::singleShot(0, m_queue.get(), std::exchange(m_then, {}));
}

// ---- Preparing

void PlanRun::prepare()
{
    m_usedApplications.reset();
    m_selected.clear();
    for (qsizetype i = 0; i < m_items.size(); ++i) {
        if (m_items.at(i).isChosen && !m_items.at(i).isDone())
            m_selected << i;
    }
    runSteps(&PlanRun::read, [this] { runSteps(&PlanRun::decide, [this] { readPolicies(); }); });
}

void PlanRun::read(qsizetype index)
{
    PlanItem &item = m_items[index];
    item.state = State::Unread;
    item.problem.clear();
    item.warnings.clear();
    item.policy.reset();
    item.mayBypass = false;
    const auto readVersion = [this, index, &item] {
        if (m_plan.seen.contains(item.path) && (!item.outcome || m_plan.closesOnFailure)) {
            item.before = m_plan.seen.value(item.path);
            return endStep();
        }
        m_queue->add(ApiRequest::get(item.path), [this, index](const ApiResponse &now) { takeVersion(index, now); });
    };
    if (item.path.kind() != ResourceKind::Application)
        return readVersion();
    const auto takeSchema = [this, index, &item, readVersion](const ApiResponse &response) {
        if (response.error || response.status >= 500) // Without the schema, secrets might be shown or copied.
            return decided(index, State::Failed, response.reason());
        item.schema = response.ok() ? response.body : QByteArray();
        readVersion();
    };
    m_queue->add(ApiRequest::get(item.path.part(ResourceKind::Schema)), takeSchema);
}

void PlanRun::takeVersion(qsizetype index, const ApiResponse &response)
{
    PlanItem &item = m_items[index];
    const auto now = response.status == 404 ? ResourceSnapshot() : parseSnapshot(item.path, response);
    if (!now || (!response.ok() && response.status != 404))
        return decided(index, State::Failed, response.reason());
    const bool isUnclear = item.outcome && item.outcome->mayBeWritten && !m_plan.request;
    if (isUnclear && isResultOfWrite(item.path, now->text, item.text, item.before.text)) {
        item.outcome = {.kind = SendOutcome::Kind::Written, .now = *now, .risk = response.risk};
        if (ResourceWriter::issuesSecret(item.path, item.text, item.before))
            item.outcome->warnings << tr("The response with the secret was lost. Rotate the token to get a new one.");
        return decided(index, State::Done);
    }
    if (isUnclear && !isSameEtag(now->etag, item.before.etag))
        item.warnings << tr("The resource has changed since your first attempt, and may already contain your change. "
                            "Check the difference, so that you do not make the change twice.");
    if (item.outcome)
        item.outcome->mayBeWritten = false;
    item.before = *now;
    endStep();
}

void PlanRun::decide(qsizetype index)
{
    if (m_items.at(index).state == State::Unread)
        m_plan.decide(PlanStep(*this, index));
    else
        endStep();
}

void PlanRun::decided(qsizetype index, State state, const QString &problem)
{
    m_items[index].state = state;
    m_items[index].problem = problem;
    endStep();
}

bool PlanRun::mayHavePolicy(const PlanItem &item) const
{
    return item.state == State::Ready && item.path.kind() == ResourceKind::Application && !item.before.text.isNull()
        && (!m_plan.request || m_plan.isPromotion);
}

/// A batch cannot read policies, so a plan with many applications first asks whether there is any.
void PlanRun::readPolicies()
{
    const QSet<QByteArray> budgeted = applicationsWithTurns(m_catalog, PolicyWatch::of(m_client));
    for (const qsizetype index : std::as_const(m_selected)) {
        PlanItem &item = m_items[index];
        item.mayBypass = PlanRollout::isPossible(m_plan, item) && budgeted.contains(item.path.name().toByteArray());
    }
    const auto finish = [this] { runSteps(&PlanRun::finishItem, [this] { Q_EMIT finished(); }); };
    if (std::ranges::count_if(m_items, [this](const PlanItem &item) { return mayHavePolicy(item); }) <= 1)
        return runSteps(&PlanRun::readPolicy, finish);
    m_queue->add(ApiRequest::get(ResourcePath::policies()), [this, finish](const ApiResponse &response) {
        if (response.status == 404 || (response.ok() && response.body.trimmed() == "{}")) // Compat(0.2.0): 404
            finish();
        else
            runSteps(&PlanRun::readPolicy, finish);
    });
}

void PlanRun::readPolicy(qsizetype index)
{
    PlanItem &item = m_items[index];
    if (!mayHavePolicy(item))
        return endStep();
    m_queue->add({.path = item.path.text() + "/policy"}, [this, index, &item](const ApiResponse &response) {
        if (response.error || response.status >= 500)
            return decided(index, State::Failed, response.reason());
        if (const auto policy = response.ok() ? Policy::parse(response.body) : std::nullopt) {
            item.policy = std::make_shared<Policy>(*policy);
            item.mayBypass = m_client.mayWrite(item.path) && m_client.mayBypass(*item.policy);
        }
        endStep();
    });
}

void PlanRun::finishItem(qsizetype index)
{
    PlanItem &item = m_items[index];
    const std::shared_ptr<ChangeSet> earlier = std::exchange(item.changes, {});
    if (item.state == State::Ready && (earlier || m_plan.leavesSecretsOut || m_plan.preselect)) {
        if (m_plan.preselect)
            m_plan.preselect(*changesOf(index));
        if (m_plan.leavesSecretsOut)
            changesOf(index)->leaveOutSecrets();
        if (earlier)
            copyChoice(*earlier, *changesOf(index));
        applyChoice(index);
    } else if (item.state == State::Ready) {
        checkText(item);
    }
    endStep();
}

const QByteArray &PlanRun::schemaOf(const PlanItem &item) const
{
    const bool isApplication = item.path.kind() == ResourceKind::Application;
    const qsizetype index = isApplication ? m_indexes.value(item.path.part(ResourceKind::Schema), -1) : -1;
    return index >= 0 && m_items.at(index).isToSend() ? m_items.at(index).text : item.schema;
}

QByteArray PlanRun::maskingSchemasOf(const PlanItem &item) const
{
    const bool isApplication = item.path.kind() == ResourceKind::Application;
    const qsizetype planned = isApplication ? m_indexes.value(item.path.part(ResourceKind::Schema), -1) : -1;
    QByteArrayList own{item.schema, planned < 0 ? QByteArray() : m_items.at(planned).planned}; // Also if left out
    own.removeAll(QByteArray());
    return m_plan.schemas.value(item.path, own.size() > 1 ? '[' + own.join(',') + ']' : own.value(0));
}

void PlanRun::checkText(PlanItem &item) const
{
    item.isRollout
        = PlanRollout::isPossible(m_plan, item) && !m_delivery.isEmergency && (m_delivery.rollsOut || item.policy);
    item.problem = problemOf(item);
    if (item.problem.isEmpty() && item.text != item.before.text)
        item.problem = PlanRollout::problemOf(item, m_delivery, item.isRollout && mayHaveInstances(item.path));
    const QByteArray schemas = maskingSchemasOf(item);
    std::vector<FileWarning> warnings = warningsOfFile(item.path, item.text, schemas);
    if (warnings.size() > 1) {
        const std::vector<FileWarning> stored = warningsOfFile(item.path, item.before.text, schemas);
        std::ranges::stable_partition(warnings, [&stored](const FileWarning &warning) {
            return std::ranges::none_of(stored, [&warning](const FileWarning &old) {
                return old.kind == warning.kind && old.key == warning.key && old.reading == warning.reading;
            });
        });
    }
    item.fileWarnings.clear();
    for (const FileWarning &warning : warnings)
        //: %1: the number of a line. %2: a warning about it.
        item.fileWarnings << tr("Line %L1: %2").arg(warning.line).arg(warningText(warning));
}

void PlanRun::checkAgain(PlanItem &item) const
{
    if (item.state == State::Ready && (!item.changes || item.changes->result()))
        checkText(item);
}

bool PlanRun::mayHaveInstances(const ResourcePath &application) const
{
    if (!m_catalog.progress().isComplete || m_client.readable("/srv") != Readable::All)
        return true;
    if (!m_usedApplications) {
        m_usedApplications.emplace();
        for (const HostRow &host : m_catalog.hosts().rows()) {
            for (const ApplicationUse &use : host.uses) {
                if (host.isAlive)
                    m_usedApplications->insert(use.application);
            }
        }
    }
    return m_usedApplications->contains(application.name().toByteArray());
}

QString PlanRun::problemOf(const PlanItem &item) const
{
    if (m_client.isReadOnly())
        return tr("This connection is read-only.");
    if (!m_plan.verdict.isEmpty())
        return {};
    if (!m_client.mayWrite(item.path))
        return tr("Your token has no write permission on this resource.");
    if (item.path.kind() != ResourceKind::Application || item.text.isNull() || item.text == item.before.text)
        return {};
    const QByteArray &schema = schemaOf(item);
    const auto violation = schema.isNull() ? std::nullopt : findSchemaViolation(item.path, item.text, schema);
    return violation ? problemText(*violation) : QString();
}

// ---- Choosing

std::shared_ptr<ChangeSet> PlanRun::changesOf(qsizetype index)
{
    PlanItem &item = m_items[index];
    if (!item.changes)
        item.changes = std::make_shared<ChangeSet>(item.path, item.before.text, item.planned, maskingSchemasOf(item));
    return item.changes;
}

void PlanRun::setChosen(qsizetype index, bool isChosen)
{
    PlanItem &item = m_items[index];
    if (isChosen && item.changes && isAllLeftOut(*item.changes)) {
        item.changes->setAllChosen(true);
        return applyChoice(index);
    }
    item.isChosen = isChosen;
    const qsizetype application = m_indexes.value(item.path.subject(), -1);
    if (item.path.kind() == ResourceKind::Schema && application >= 0)
        checkAgain(m_items[application]);
}

void PlanRun::setDelivery(const PlanDelivery &delivery)
{
    m_delivery.options = delivery.options;
    if (std::exchange(m_delivery, delivery) == delivery)
        return;
    m_usedApplications.reset();
    for (PlanItem &item : m_items)
        checkAgain(item);
}

bool PlanRun::updatePending()
{
    using Pending = PlanItem::Pending;
    const AttentionReport &report = StatusWatch::of(m_client).report();
    QHash<QByteArray, Pending> found;
    QHash<QByteArray, std::optional<qint64>> working;
    for (const AttentionEntry &entry : report.entries) {
        if (entry.type == StatusType::RolloutRunning)
            found[entry.path] = Pending::Rollout;
        else if (entry.type == StatusType::RolloutWaiting) // Without a token, only the node knows who the user is.
            found[entry.path] = !m_client.ownToken() || m_client.isUser(entry.details[u"by"].toString())
                ? Pending::OwnProposal
                : Pending::Proposal;
        else if (entry.type == StatusType::VersionRefused && entry.situation != StatusSituation::EarlierRefused
                 && m_plan.verdict.isEmpty())
            working[entry.path] = entry.timeIn(u"working_version");
    }
    if (m_plan.request || report.phase == AttentionReport::Phase::Failed)
        found.clear();
    bool hasChanged = false;
    for (PlanItem &item : m_items) {
        hasChanged |= item.workingVersion != working.value(item.path.text());
        item.workingVersion = working.value(item.path.text());
        if (const Pending now = found.value(item.path.text()); std::exchange(item.pending, now) != now) {
            checkAgain(item);
            hasChanged = true;
        }
    }
    return hasChanged;
}

void PlanRun::applyChoice(qsizetype index)
{
    PlanItem &item = m_items[index];
    const Result<QByteArray, Problem> chosen = item.changes->result();
    item.text = chosen ? *chosen : item.changes->preview().text;
    checkText(item);
    if (!chosen)
        item.problem = problemText(chosen.error());
    setChosen(index, !isAllLeftOut(*item.changes));
}

// ---- Sending

void PlanRun::send(const QByteArray &reason)
{
    m_reason = reason;
    m_selected.clear();
    for (qsizetype i = 0; i < m_items.size(); ++i) {
        if (m_items.at(i).isToSend())
            m_selected << i;
    }
    m_done = 0;
    m_unsent = m_selected;
    // The queue tells when all has ended, because stopped writes have no outcome.
    connect(m_queue.get(), &RequestQueue::finished, this, &PlanRun::finished, Qt::SingleShotConnection);
    do // The queue needs all writes at once, so that it can send each application with its schema.
        write(m_unsent.takeFirst());
    while (!m_unsent.isEmpty() && !m_plan.isOrdered);
    if (m_queue->isIdle()) // The plan has made no request.
        Q_EMIT m_queue->finished();
}

void PlanRun::stop()
{
    m_unsent.clear();
    if (m_queue) // The dialog outlives its end by a moment.
        m_queue->dropPending();
}

void PlanRun::write(qsizetype index)
{
    const PlanItem &item = m_items.at(index);
    ResourceWrite write{item.path, item.text, item.before, m_reason, item.keepsRevived};
    write.schema = schemaOf(item);
    write.isRefusalKnown = item.workingVersion.has_value();
    if (m_plan.request) {
        const Result<ApiRequest, QString> request = m_plan.request(item);
        if (!request)
            return takeOutcome(index, {.kind = SendOutcome::Kind::Refused, .reason = request.error()});
        write.request = *request;
    } else if (item.isRollout) {
        write.request = PlanRollout::startRequest(item, m_delivery);
        write.startsRollout = true;
    }
    write.isEmergency = m_delivery.isEmergency && (item.policy || item.mayBypass);
    auto *writer = new ResourceWriter(*m_queue, std::move(write));
    connect(writer, &ResourceWriter::finished, this, [this, writer, index](const SendOutcome &outcome) {
        writer->deleteLater();
        takeOutcome(index, outcome);
        if (m_plan.isOrdered && m_items.at(index).isDone() && !m_unsent.isEmpty())
            this->write(m_unsent.takeFirst());
    });
    writer->start();
}

void PlanRun::takeOutcome(qsizetype index, const SendOutcome &outcome)
{
    using Kind = SendOutcome::Kind;
    PlanItem &item = m_items[index];
    item.outcome = outcome;
    item.state = outcome.kind == Kind::Written ? State::Done : State::Failed;
    if (outcome.kind == Kind::Conflict && item.keepsRevived)
        item.state = State::Unchanged;
    else if (outcome.kind == Kind::Conflict || outcome.kind == Kind::Gone)
        item.problem = outcome.reason.isEmpty() ? tr("Another user has just changed this resource.") : outcome.reason;
    else if (outcome.mayBeWritten)
        item.problem
            = outcome.reason + u' ' + tr("It is not known whether this resource was changed. Review it again.");
    else
        item.problem = outcome.problem ? problemText(*outcome.problem) : outcome.reason;
    Q_EMIT progressed(++m_done, static_cast<int>(m_selected.size()));
}

// ---- PlanStep

PlanStep::PlanStep(PlanRun &run, qsizetype index)
    : m_guard(run.m_queue.get())
    , m_run(&run)
    , m_index(index)
{
}

const PlanItem &PlanStep::item(qsizetype index) const
{
    return m_run->m_items.at(index);
}

void PlanStep::write(const QByteArray &text) const
{
    if (!m_guard)
        return;
    PlanItem &item = m_run->m_items[m_index];
    item.planned = text.isNull() ? text : storedText(path().kind(), text).value_or(text);
    if (isHookKind(path().kind()) && withoutLostSecrets(item.planned, now().text) != item.planned) {
        item.planned = withoutLostSecrets(item.planned, now().text);
        warn(PlanRun::tr("The web-hook loses its secret, because nodes never show it. Enter it again afterwards."));
    }
    item.text = item.planned;
    const bool isChange = item.planned != item.before.text || m_run->m_plan.request;
    m_run->decided(m_index, isChange ? PlanItem::State::Ready : PlanItem::State::Unchanged);
}

void PlanStep::removeExpired() const
{
    if (m_guard)
        m_run->m_items[m_index].keepsRevived = true;
    remove();
}

void PlanStep::refuse(const QString &why) const
{
    if (m_guard)
        m_run->decided(m_index, PlanItem::State::Refused, why);
}

void PlanStep::warn(const QString &text) const
{
    if (m_guard)
        m_run->m_items[m_index].warnings << text;
}

void PlanStep::setRestored(const QByteArray &etag) const
{
    if (const auto version = parseRecordTag(etag); version && m_guard)
        m_run->m_items[m_index].restoredVersion = version->time.toMicroseconds();
}

void PlanStep::fetch(const ApiRequest &request, const std::function<void(const ApiResponse &)> &then) const
{
    m_run->m_queue->add(request, then);
}

void PlanStep::readEarlier(const QByteArray &version, const std::function<void(const QByteArray &)> &read) const
{
    m_run->m_queue->add(ApiRequest::earlier(path(), version), [step = *this, read](const ApiResponse &response) {
        if (const auto text = response.ok() ? storedText(step.path().kind(), response.body) : std::nullopt)
            read(*text);
        else if (response.status == 404)
            step.refuse(PlanRun::tr("Its earlier content is no longer known."));
        else
            step.m_run->decided(step.m_index, PlanItem::State::Failed, response.reason());
    });
}

} // namespace nesoi
