// SPDX-FileCopyrightText: 2026 The Nesoi authors
// SPDX-License-Identifier: Apache-2.0

#include "instances/hostreport.h"

#include "common/api/instances/hostattributes.h"
#include "common/files/formats/format.h"
#include "resource/token.h"
#include "rollout/records/recordmembers.h"

#include <QString>

#include <algorithm>
#include <utility>

namespace nesoi
{

namespace
{

RolloutHost parseRefusal(const ResourcePath &host, const RefusedVersion &refusal)
{
    const QString detail = shortenDetail(refusal.detail);
    return {host.text().toStdString(), ResourcePath::isName(refusal.cause.name()) ? refusal.cause : HostCause::Verify,
            detail.isEmpty() ? "It has refused the change." : detail.toStdString(), refusal.exitCode};
}

/// value: a number for all applications of the host, or the paths of those whose candidates it tries.
HostReport::Support parseRolloutSupport(const ConfigValue &value, const ResourcePath &application)
{
    using enum HostReport::Support;
    if (value.type == ConfigValue::Type::Number)
        return toByteArray(value.text).toInt() >= 1 ? TriesCandidates : NoReload;
    // Compat(0.1.0): Its `nesoi run` does not set the attribute.
    if (value.type != ConfigValue::Type::Array)
        return OldClient;
    const auto isApplication = [&](const ConfigValue &path) { return path.text == asStd(application.text()); };
    return std::ranges::any_of(value.children, isApplication) ? TriesCandidates : NoReload;
}

/// Returns those entries of an attribute whose keys are the paths of applications.
std::vector<std::pair<ResourcePath, ConfigValue>> entriesByApplication(const Record &host, const char *attribute)
{
    std::vector<std::pair<ResourcePath, ConfigValue>> entries;
    for (ConfigValue &entry : entriesOf(host, attribute)) {
        const auto path = ResourcePath::fromKnownRecordText(QByteArrayView(entry.key));
        if (path && path->kind() == ResourceKind::Application)
            entries.emplace_back(*path, std::move(entry));
    }
    return entries;
}

} // namespace

std::vector<ConfigValue> entriesOf(const Record &host, const char *attribute)
{
    const QByteArrayView text = nestedValueIn(host.body(), attribute);
    return text.isEmpty() ? std::vector<ConfigValue>() : parseJsonOrNull(asStd(text)).children;
}

QString shortenDetail(const std::string &text)
{
    constexpr qsizetype maxCharacters = 300;
    QString detail = QString::fromStdString(text).left(maxCharacters);
    if (!detail.isEmpty() && detail.back().isHighSurrogate())
        detail.chop(1);
    return detail;
}

bool WriterCheck::passes(const Store &store, const Record &record, const ResourcePath &host,
                         const ResourcePath &application)
{
    Account writer = store.accountOf(record.client());
    if (writer.token != m_token) {
        m_token = std::move(writer.token);
        m_mayRead = m_token && mayReadAsWriterOf(*m_token, host.text(), application.text());
    }
    return m_mayRead || !writer.isOfToken;
}

ReportedVersions::Map ReportedVersions::parse(const Record &host)
{
    if (!host.body().contains("\"/app/"))
        return {};
    Map reported;
    for (const auto &[path, used] : entriesByApplication(host, host_attribute::used)) {
        if (const auto version = parseMoment(toByteArray(used.text)))
            reported[path].used = *version;
    }
    for (const auto &[path, confirmed] : entriesByApplication(host, host_attribute::unconfirmed)) {
        if (reported.contains(path))
            reported[path].confirmed = parseMoment(toByteArray(confirmed.text)).value_or(0);
    }
    for (const auto &[path, refusal] : entriesByApplication(host, host_attribute::refused)) {
        if (const auto version = parseMoment(toByteArray(refusal.at("version").text))) {
            reported[path].refused = *version;
            reported[path].isUnwritable = HostCause(refusal.at("cause").text) == HostCause::Write;
        }
    }
    for (const auto &[path, late] : entriesByApplication(host, host_attribute::late))
        reported[path].lateState = parseEnumName<LateState>(lateStateNames, late.text);
    for (const auto &[path, cause] : entriesByApplication(host, host_attribute::waiting))
        reported[path].waitCause = parseEnumName<WaitCause>(waitCauseNames, cause.text).value_or(WaitCause::Pending);
    for (const auto &[path, turn] : entriesByApplication(host, host_attribute::turn)) {
        reported[path].turnState = parseEnumName<TurnState>(turnStateNames, turn.at("state").text);
        reported[path].turnVersion = parseMoment(toByteArray(turn.at("version").text)).value_or(0);
        reported[path].turnSince = parseMoment(toByteArray(turn.at("since").text)).value_or(0);
        reported[path].hasRunBefore = flagMember(turn, "undo");
    }
    for (const auto &[path, fallbacks] : entriesByApplication(host, host_attribute::fallback)) {
        constexpr size_t maxFallbacks = 3;
        for (const ConfigValue &fallback : fallbacks.children) {
            const auto version = parseMoment(toByteArray(fallback.text));
            if (version && reported[path].fallbacks.size() < maxFallbacks)
                reported[path].fallbacks.push_back(*version);
        }
    }
    return reported;
}

std::optional<TurnState> ReportedVersions::turnFor(const Record &application) const
{
    return turnVersion == application.time.toMicroseconds() ? turnState : std::nullopt;
}

VersionStatus ReportedVersions::compareWith(const Record *application, qint64 candidate) const
{
    if (used != 0 && used == candidate)
        return VersionStatus::Candidate;
    if (application && refuses(*application))
        return VersionStatus::Refused;
    if (application && used == application->updatedAt().toMicroseconds())
        return confirmed ? VersionStatus::Unconfirmed : VersionStatus::Current;
    return used == 0 && waitCause ? VersionStatus::Waiting : VersionStatus::Outdated;
}

bool ReportedVersions::refuses(const Record &application) const
{
    // A host names only its last refusal, which may be that of a later candidate. A latecomer has an earlier version
    // for another reason.
    const qint64 version = application.time.toMicroseconds();
    return refused == version || (refused > version && used < version && !lateState);
}

std::optional<HostReport> HostReport::parse(const Record &host, const ResourcePath &application)
{
    if (!host.body().contains(QByteArray('"' + application.text() + "\": ")))
        return std::nullopt;
    const ConfigValue document = parseJsonOrNull(asStd(host.body()));
    const std::string key = application.text().toStdString();
    const ConfigValue &used = document.at(host_attribute::used);
    const ConfigValue &stopped = document.at(host_attribute::stopped);
    const ConfigValue *refused = document.at(host_attribute::refused).find(key);
    const bool isReport = host.pathKind() == ResourceKind::Report;
    const auto lateState = parseEnumName<LateState>(lateStateNames, document.at(host_attribute::late).at(key).text);
    if (!used.find(key) && !refused && !lateState && !(isReport && stopped.find(key)))
        return std::nullopt;

    HostReport report{.support = parseRolloutSupport(document.at(host_attribute::rolloutSupport), application),
                      .takesTurns = document.at(host_attribute::turnSupport).text == "1",
                      .knowsSites = document.at(host_attribute::siteSupport).text == "1",
                      .isUnproven = flagMember(document, host_attribute::unproven),
                      .usedVersion = toByteArray(stringMember(used, key)),
                      .trialId = toByteArray(stringMember(document, host_attribute::trial)),
                      .stoppedVersion = toByteArray(stringMember(stopped, key)),
                      .lateState = lateState};
    for (const ConfigValue &label : document.at("labels").children)
        report.labels.push_back(label.type == ConfigValue::Type::String ? toByteArray(label.text) : QByteArray());
    if (refused) {
        const RefusedVersion refusal = RefusedVersion::parse(*refused);
        report.refusedVersion = toByteArray(refusal.version);
        report.refusal
            = parseRefusal(host.pathKind() == ResourceKind::Host ? host.path() : host.path().collection(), refusal);
    }
    return report;
}

} // namespace nesoi
