// SPDX-FileCopyrightText: 2026 The Nesoi authors
// SPDX-License-Identifier: Apache-2.0

#include "rollout/hostreport.h"

#include "config/formats/format.h"
#include "resource/token.h"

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
    if (!used.find(key) && !refused && !(isReport && stopped.find(key)))
        return std::nullopt;

    HostReport report{.support = parseRolloutSupport(document.at(host_attribute::rolloutSupport), application),
                      .takesTurns = document.at(host_attribute::turnSupport).text == "1",
                      .isUnproven = flagMember(document, host_attribute::unproven),
                      .usedVersion = toByteArray(stringMember(used, key)),
                      .trialId = toByteArray(stringMember(document, host_attribute::trial)),
                      .stoppedVersion = toByteArray(stringMember(stopped, key))};
    for (const ConfigValue &label : document.at("labels").children)
        report.labels.push_back(label.type == ConfigValue::Type::String ? toByteArray(label.text) : QByteArray());
    if (refused) {
        const RefusedVersion refusal = RefusedVersion::parse(*refused);
        report.refusedVersion = toByteArray(refusal.version);
        report.refusal = parseRefusal(isReport ? host.path().collection() : host.path(), refusal);
    }
    return report;
}

} // namespace nesoi
