// SPDX-FileCopyrightText: 2026 The Nesoi authors
// SPDX-License-Identifier: Apache-2.0

#include "instances/actions.h"

#include "common/api/instances/hostattributes.h"
#include "common/files/formats/format.h"
#include "common/text/names.h"
#include "rollout/records/recordmembers.h"

#include <QStringList>

using namespace Qt::StringLiterals;

namespace nesoi
{

namespace
{

constexpr qsizetype maxActionSentences = 8; ///< A host may name any number of applications.

/// The attribute `nesoi_action`.
struct ReportedAction {
    InstanceAction cause;
    std::optional<ResourcePath> application;
    bool isRestart;
};

std::optional<ReportedAction> reportedActionOf(const Instance &instance)
{
    if (!instance.report)
        return std::nullopt;
    const ConfigValue action{ConfigValue::Type::Object, {}, entriesOf(*instance.report, host_attribute::action)};
    const auto cause = parseEnumName<InstanceAction>(instanceActionNames, action.at("cause").text);
    if (!cause || isWithholding(*cause))
        return std::nullopt;
    const auto path = ResourcePath::fromKnownRecordText(QByteArrayView(action.at("application").text));
    return ReportedAction{*cause, path && path->kind() == ResourceKind::Application ? path : std::nullopt,
                          flagMember(action, "restart")};
}

/// Returns why the instance has an earlier version than the stored one, if that is a decision of Nesoi.
std::optional<InstanceAction> withholdingOf(const Instance &instance, const Record &application,
                                            const ReportedVersions &versions)
{
    using enum InstanceAction;
    if (versions.used == 0 || versions.used >= application.time.toMicroseconds() || versions.isUnwritable)
        return std::nullopt;
    if (versions.turnFor(application) == TurnState::Held || versions.lateState == LateState::HeldBack)
        return Held;
    if (versions.lateState == LateState::Waiting || versions.turnFor(application) == TurnState::Waiting)
        return Queued;
    const auto report
        = versions.refuses(application) ? HostReport::parse(instance.attributes(), application.path()) : std::nullopt;
    // Any other refusal would only be repeated, whatever has happened to the program's surroundings.
    if (!report || (report->refusal.cause != HostCause::Exit && report->refusal.cause != HostCause::Check))
        return std::nullopt;
    return doubtOf(instance) == DoubtState::Comparing ? Fallback : Refused;
}

/// In these sentences, %1 is an application.
const char *purposeOf(InstanceAction cause)
{
    switch (cause) {
    case InstanceAction::Retry:
        return "to try a change of %1, because it is not healthy with the earlier version";
    case InstanceAction::Fallback:
        return "to fall back from a change of %1";
    case InstanceAction::Rollback:
        return "to return to the earlier version of %1";
    case InstanceAction::Rollout:
        return "for a rollout of %1";
    case InstanceAction::Hosts:
        return "for new hosts in a template";
    default:
        return "for a change of %1";
    }
}

/// Returns null if the instance is done with the turns for an application.
const char *sentenceOfTurn(const Instance &instance, const ReportedVersions &versions)
{
    constexpr std::array<const char *, turnStateNames.size()> turns{
        "A change of %1 waits for its turn.",
        "A change of %1 is held back, because it has failed on its canaries.",
        "A change of %1 is on trial.",
        nullptr,
        "It has fallen back from a change of %1 that had been healthy.",
        "A change of %1 has its second trial.",
        nullptr,
        "A change of %1 has failed its second trial."};
    constexpr std::array<const char *, lateStateNames.size()> late{
        "It has missed a rollout of %1, and waits for its turn.",
        "A change of %1 is held back in its site, because another instance has refused it.",
        "It catches up with a rollout of %1."};
    if (versions.turnState == TurnState::Held && versions.used == versions.turnVersion)
        return "It tries a change of %1 that is held back from the others.";
    if (versions.lateState == LateState::Trying && versions.used < versions.turnVersion
        && doubtOf(instance) == DoubtState::Comparing)
        return "It has fallen back from a change of %1 during its trial.";
    if (versions.turnState)
        return turns.at(size_t(*versions.turnState));
    return versions.lateState ? late.at(size_t(*versions.lateState)) : nullptr;
}

/// application: may be null.
bool waitsBehindTrial(const RecordPointer &application, const ReportedVersions &versions)
{
    return application && versions.lateState == LateState::Trying && versions.turnState
        && versions.turnVersion < application->time.toMicroseconds();
}

/// A report names only one application of a fallback, and no refusals during a second comparison. application: may be
/// null.
bool waitsBehindFallback(const RecordPointer &application, const ReportedVersions &versions)
{
    return application && versions.used != 0 && versions.used < application->time.toMicroseconds()
        && !versions.refuses(*application) && !versions.turnState && !versions.lateState;
}

QString explainHostsTurn(const Record &record)
{
    const bool waits = parseMoment(plainStringIn(record.body(), host_attribute::hostsTurn).toByteArray()).has_value();
    return waits ? u"A restart for new hosts in a template waits for its turn."_s : QString();
}

} // namespace

std::optional<DoubtState> doubtOf(const Instance &instance)
{
    return parseEnumName<DoubtState>(doubtStateNames,
                                     asStd(plainStringIn(instance.attributes().body(), host_attribute::doubt)));
}

bool isRetrying(const Instance &instance, const Record &application, const ReportedVersions &versions)
{
    if (versions.used != application.time.toMicroseconds())
        return false;
    const std::optional<ReportedAction> last = reportedActionOf(instance);
    return versions.turnFor(application) == TurnState::Held
        || (last && last->cause == InstanceAction::Retry && last->application == application.path());
}

std::optional<ActionOnInstance> mainActionOn(const Store &store, const Instance &instance,
                                             const ReportedVersions::Map &reported)
{
    using enum InstanceAction;
    std::optional<ActionOnInstance> main;
    const std::optional<ReportedAction> last = reportedActionOf(instance);
    if (last && (!last->application || instance.mayRead(store, *last->application)))
        main = {last->cause, last->application};
    for (const auto &[path, versions] : reported) {
        if (main && main->withheld && isWithholding(main->cause))
            break;
        const RecordPointer stored = store.find(path);
        if (!stored || !instance.mayRead(store, path))
            continue;
        const auto cause = isRetrying(instance, *stored, versions) ? Retry : withholdingOf(instance, *stored, versions);
        const bool isFallingBack = cause == Refused && last && last->cause == Fallback;
        if (cause && !isFallingBack && (!main || *cause <= main->cause))
            main = {*cause, path, cause == Fallback ? RecordPointer() : stored};
    }
    return main;
}

QString explainInstance(const Store &store, const Instance &instance, const ReportedVersions::Map &reported,
                        const std::function<bool(const ResourcePath &)> &mayName)
{
    QString reason = instance.reason();
    if (instance.state == InstanceState::Stopped || (!instance.isAlive() && !instance.report))
        return reason;
    QStringList sentences;
    const auto add = [&](QString sentence, const std::optional<ResourcePath> &application) {
        const bool isNamed = application && mayName(*application);
        sentences << sentence.replace("%1"_L1, isNamed ? QLatin1StringView(application->text()) : "an application"_L1);
    };
    const std::optional<ReportedAction> last = reportedActionOf(instance);
    if (last) {
        const auto restarted = instance.state == InstanceState::Restarting ? "restarts"_L1 : "has restarted"_L1;
        add(u"Nesoi %1 it %2."_s.arg(last->isRestart ? restarted : "has reloaded"_L1,
                                     QLatin1StringView(purposeOf(last->cause))),
            last->application);
    }
    const bool isComparing
        = last && last->cause == InstanceAction::Fallback && doubtOf(instance) == DoubtState::Comparing;
    for (const auto &[path, versions] : reported) {
        const bool isTrying = versions.lateState == LateState::Trying && versions.turnState != TurnState::Retrying;
        const bool isExplained = isTrying && last && last->application == path;
        if (const char *sentence = sentenceOfTurn(instance, versions);
            sentence && !isExplained && sentences.size() < maxActionSentences)
            add(QString::fromLatin1(sentence), path);
        if (sentences.size() < maxActionSentences && mayName(path) && waitsBehindTrial(store.find(path), versions))
            add(u"A newer change of %1 waits for the end of this trial."_s, path);
        if (isComparing && last->application != path && sentences.size() < maxActionSentences && mayName(path)
            && waitsBehindFallback(store.find(path), versions))
            add(u"A change of %1 waits for the result of this fallback."_s, path);
    }
    if (!last || last->cause != InstanceAction::Hosts)
        sentences << explainHostsTurn(instance.report ? *instance.report : *instance.host);
    if (const auto doubt = doubtOf(instance); doubt == DoubtState::Waiting || doubt == DoubtState::WaitingAgain)
        sentences << u"It falls back only if the earlier version helps another instance."_s;
    sentences.removeAll(QString());
    if (!reason.isEmpty())
        sentences.prepend(sentences.isEmpty() || reason.endsWith(u'.') ? reason : QString(reason + u'.'));
    return sentences.join(u' ');
}

} // namespace nesoi
