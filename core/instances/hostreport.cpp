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

/// The attribute is a number for all applications of the host, or the paths of those whose candidates it tries.
HostReport::Support parseRolloutSupport(const Record &host, const ResourcePath &application)
{
    using enum HostReport::Support;
    const QByteArrayView text = topLevelMember(host.body(), host_attribute::rolloutSupport);
    if (text.startsWith('[')) {
        const QByteArray element = "\n    \"" + application.text() + '"';
        return nestedValueIn(host.body(), host_attribute::rolloutSupport).contains(element) ? TriesCandidates
                                                                                            : NoReload;
    }
    // Compat(0.1.0): Its `nesoi run` does not set the attribute.
    if (parseJsonOrNull(asStd(text)).type != ConfigValue::Type::Number)
        return OldClient;
    return text.toByteArray().toInt() >= 1 ? TriesCandidates : NoReload;
}

/// Returns the beginning of a version or an id, which is enough to compare it. It is empty unless the value is a
/// string.
QByteArray shortenIdentifier(const ConfigValue &value)
{
    constexpr size_t maxBytes = 128;
    return value.type == ConfigValue::Type::String ? toByteArray(value.text.substr(0, maxBytes)) : QByteArray();
}

} // namespace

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

ReportedVersions::Map ReportedVersions::parse(const Record &host,
                                              const std::function<bool(const ResourcePath &)> &isWanted)
{
    if (!host.body().contains("\"/app/"))
        return {};
    Map reported;
    const auto read = [&](const char *attribute, const auto &readEntry) {
        forEachEntryOf(host, attribute, [&](std::string_view key, std::string_view value) {
            const auto path = ResourcePath::fromKnownRecordText(QByteArrayView(key));
            if (path && path->kind() == ResourceKind::Application && (!isWanted || isWanted(*path)))
                readEntry(*path, parseAttributeEntry(value));
        });
    };
    read(host_attribute::used, [&](const ResourcePath &path, const ConfigValue &used) {
        if (const auto version = parseMoment(toByteArray(used.text)))
            reported[path].used = *version;
    });
    read(host_attribute::unconfirmed, [&](const ResourcePath &path, const ConfigValue &confirmed) {
        if (reported.contains(path))
            reported[path].confirmed = parseMoment(toByteArray(confirmed.text)).value_or(0);
    });
    read(host_attribute::refused, [&](const ResourcePath &path, const ConfigValue &refusal) {
        if (const auto version = parseMoment(toByteArray(refusal.at("version").text))) {
            reported[path].refused = *version;
            reported[path].isUnwritable = HostCause(refusal.at("cause").text) == HostCause::Write;
        }
    });
    read(host_attribute::late, [&](const ResourcePath &path, const ConfigValue &late) {
        reported[path].lateState = parseEnumName<LateState>(lateStateNames, late.text);
    });
    read(host_attribute::waiting, [&](const ResourcePath &path, const ConfigValue &cause) {
        reported[path].waitCause = parseEnumName<WaitCause>(waitCauseNames, cause.text).value_or(WaitCause::Pending);
    });
    read(host_attribute::turn, [&](const ResourcePath &path, const ConfigValue &turn) {
        reported[path].turnState = parseEnumName<TurnState>(turnStateNames, turn.at("state").text);
        reported[path].turnVersion = parseMoment(toByteArray(turn.at("version").text)).value_or(0);
        reported[path].turnSince = parseMoment(toByteArray(turn.at("since").text)).value_or(0);
        reported[path].hasRunBefore = flagMember(turn, "undo");
    });
    read(host_attribute::fallback, [&](const ResourcePath &path, const ConfigValue &fallbacks) {
        constexpr size_t maxFallbacks = 3;
        for (const ConfigValue &fallback : fallbacks.children) {
            const auto version = parseMoment(toByteArray(fallback.text));
            if (version && reported[path].fallbacks.size() < maxFallbacks)
                reported[path].fallbacks.push_back(*version);
        }
    });
    return reported;
}

ReportedVersions ReportedVersions::of(const Record &host, const ResourcePath &application)
{
    return parse(host, [&application](const ResourcePath &path) { return path == application; })[application];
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
    const std::string_view key = asStd(application.text());
    const std::optional<ConfigValue> used = entryOf(host, host_attribute::used, key);
    const std::optional<ConfigValue> stopped = entryOf(host, host_attribute::stopped, key);
    const std::optional<ConfigValue> refused = entryOf(host, host_attribute::refused, key);
    const std::optional<ConfigValue> late = entryOf(host, host_attribute::late, key);
    const auto lateState = late ? parseEnumName<LateState>(lateStateNames, late->text) : std::nullopt;
    const bool reportsStop = host.pathKind() == ResourceKind::Report && stopped;
    if (!used && !refused && !lateState && !reportsStop)
        return std::nullopt;

    const auto scalar
        = [&host](const char *attribute) { return parseJsonOrNull(asStd(topLevelMember(host.body(), attribute))); };
    HostReport report{.support = parseRolloutSupport(host, application),
                      .takesTurns = scalar(host_attribute::turnSupport).text == "1",
                      .knowsSites = scalar(host_attribute::siteSupport).text == "1",
                      .isUnproven = scalar(host_attribute::unproven).text == "true",
                      .usedVersion = used ? shortenIdentifier(*used) : QByteArray(),
                      .trialId = shortenIdentifier(scalar(host_attribute::trial)),
                      .stoppedVersion = stopped ? shortenIdentifier(*stopped) : QByteArray(),
                      .lateState = lateState};
    if (refused) {
        report.refusedVersion = shortenIdentifier(refused->at("version"));
        report.refusal = parseRefusal(host.pathKind() == ResourceKind::Host ? host.path() : host.path().collection(),
                                      RefusedVersion::parse(*refused));
    }
    return report;
}

} // namespace nesoi
