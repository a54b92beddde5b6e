// SPDX-FileCopyrightText: 2026 The Nesoi authors
// SPDX-License-Identifier: Apache-2.0

#include "rollout/instances/hostreport.h"

#include "config/formats/format.h"
#include "config/text/names.h"
#include "resource/token.h"
#include "rollout/records/recordmembers.h"

#include <QString>

#include <algorithm>
#include <utility>

namespace nesoi
{

namespace
{

constexpr qsizetype maxRefusalDetail = 300; // Characters.

RolloutHost parseRefusal(const ResourcePath &host, const RefusedVersion &refusal)
{
    QString detail = QString::fromStdString(refusal.detail).left(maxRefusalDetail);
    if (!detail.isEmpty() && detail.back().isHighSurrogate())
        detail.chop(1);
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

} // namespace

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
    const ConfigValue document = parseJsonOrNull(asStd(host.body()));
    Map reported;
    const auto add = [&](const std::string &key, const std::string &version, qint64 ReportedVersions::*field) {
        const auto path = ResourcePath::fromKnownRecordText(toByteArray(key));
        const auto moment = parseMoment(toByteArray(version));
        if (path && moment && path->kind() == ResourceKind::Application)
            reported[*path].*field = *moment;
    };
    for (const ConfigValue &used : document.at(host_attribute::used).children)
        add(used.key, used.text, &ReportedVersions::used);
    for (const ConfigValue &refused : document.at(host_attribute::refused).children)
        add(refused.key, refused.at("version").text, &ReportedVersions::refused);
    for (const ConfigValue &late : document.at(host_attribute::late).children) {
        const auto path = ResourcePath::fromKnownRecordText(toByteArray(late.key));
        if (path && path->kind() == ResourceKind::Application)
            reported[*path].lateState = parseEnumName<LateState>(lateStateNames, late.text);
    }
    return reported;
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
        report.refusal = parseRefusal(isReport ? host.path().collection() : host.path(), refusal);
    }
    return report;
}

std::vector<std::string> patchNamesOfOldInstance(const Record &host, const ResourcePath &application)
{
    const bool isOld = topLevelMember(host.body(), host_attribute::siteSupport).isNull();
    const auto report = isOld ? HostReport::parse(host, application) : std::nullopt;
    return report ? patchNames(report->labels, asStd(host.name())) : std::vector<std::string>();
}

} // namespace nesoi
