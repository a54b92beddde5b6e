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

const ConfigValue *attributeFor(const ConfigValue &host, std::string_view key, const ResourcePath &application)
{
    const ConfigValue *all = host.find(key);
    return all ? all->find(asStd(application.text())) : nullptr;
}

QByteArray reportedText(const ConfigValue *value)
{
    return value && value->type == ConfigValue::Type::String ? toByteArray(value->text) : QByteArray();
}

RolloutHost parseRefusal(const ResourcePath &host, const ConfigValue &refused)
{
    const QByteArray cause = reportedText(refused.find("cause"));
    QString detail = QString::fromUtf8(reportedText(refused.find("detail"))).left(maxRefusalDetail);
    if (!detail.isEmpty() && detail.back().isHighSurrogate())
        detail.chop(1);
    return {host.text(), ResourcePath::isName(cause) ? cause : QByteArray("verify"),
            detail.isEmpty() ? QByteArray("It has refused the change.") : detail.toUtf8()};
}

/// value: a number for all applications of the host, or the paths of those whose candidates it tries.
HostReport::Support parseRolloutSupport(const ConfigValue *value, const ResourcePath &application)
{
    using enum HostReport::Support;
    if (value && value->type == ConfigValue::Type::Number)
        return toByteArray(value->text).toInt() >= 1 ? TriesCandidates : NoReload;
    // Compat(0.1.0): Its `nesoi run` does not set the attribute.
    if (!value || value->type != ConfigValue::Type::Array)
        return OldClient;
    const auto isApplication = [&](const ConfigValue &path) { return path.text == asStd(application.text()); };
    return std::ranges::any_of(value->children, isApplication) ? TriesCandidates : NoReload;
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
    const auto document = parseStrictJson(asStd(host.body()));
    const ConfigValue *used = document ? attributeFor(*document, host_attribute::used, application) : nullptr;
    const ConfigValue *refused = document ? attributeFor(*document, host_attribute::refused, application) : nullptr;
    const ConfigValue *stopped = document ? attributeFor(*document, host_attribute::stopped, application) : nullptr;
    const bool isReport = host.pathKind() == ResourceKind::Report;
    if (!used && !refused && !(isReport && stopped))
        return std::nullopt;

    HostReport report{.takesTurns = document->at(host_attribute::turnSupport).text == "1",
                      .isUnproven = document->at(host_attribute::unproven).text == "true",
                      .usedVersion = reportedText(used),
                      .trialId = reportedText(document->find(host_attribute::trial)),
                      .stoppedVersion = reportedText(stopped)};
    report.support = parseRolloutSupport(document->find(host_attribute::rolloutSupport), application);
    if (const ConfigValue *names = document->find("labels")) {
        for (const ConfigValue &label : names->children)
            report.labels.push_back(reportedText(&label));
    }
    if (refused) {
        report.refusedVersion = reportedText(refused->find("version"));
        report.refusal = parseRefusal(isReport ? host.path().collection() : host.path(), *refused);
    }
    return report;
}

} // namespace nesoi
