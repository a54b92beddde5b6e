// SPDX-FileCopyrightText: 2026 The Nesoi authors
// SPDX-License-Identifier: Apache-2.0

#include "rollout/records/proposal.h"

#include "common/api/rollouts/rolloutrecord.h"
#include "resource/token.h"
#include "rollout/records/recordmembers.h"
#include "rollout/records/rollout.h"
#include "store/entitytag.h"
#include "store/recordfields.h"

#include <algorithm>

namespace nesoi
{

namespace
{

constexpr qsizetype proposalIdSize = 32;
constexpr qsizetype timeDigitsOfId = 15;
/// The leader rewrites a waiting proposal at the next tick of its clock, which stays far below the next rank.
constexpr qint64 proposalRankStep = 100;
static_assert(proposalRankStep * proposalStateNames.size() < Rollout::rankSpan);

QByteArray printProposalOptions(const RolloutOptions::Parameters &options)
{
    QByteArrayList members;
    for (const auto &[name, member] : RolloutOptions::names) {
        if (const std::optional<QByteArray> &value = options.*member)
            members.append(jsonString(name) + ':' + jsonString(*value));
    }
    return '{' + members.join(',') + '}';
}

/// Returns nothing if a later release has added one, because that may be a restriction.
std::optional<RolloutOptions::Parameters> parseProposalOptions(const std::vector<ConfigValue> &values)
{
    RolloutOptions::Parameters options;
    for (const ConfigValue &value : values) {
        const auto *known
            = std::ranges::find_if(RolloutOptions::names, [&value](const auto &one) { return value.key == one.first; });
        if (known == RolloutOptions::names.end())
            return std::nullopt;
        options.*known->second = toByteArray(value.text);
    }
    return options;
}

} // namespace

QByteArrayView proposalStateName(ProposalState state)
{
    return proposalStateNames.at(size_t(state));
}

std::optional<ProposalState> proposalStateOf(QByteArrayView text)
{
    return parseProposalState(asStd(plainStringIn(text, "state")));
}

std::optional<RolloutProposal> RolloutProposal::parse(const Record &record)
{
    auto object = parseCanonicalObject(record.body(), maxStoredDepth + 1, KeyOrder::Kept);
    auto document = object && proposalStateOf(record.body()) ? takeCandidate(*object, record) : std::nullopt;
    const auto fields = document ? ProposalRecord::parse(asStd(object->print())) : std::nullopt;
    if (!fields || std::ssize(fields->id) != proposalIdSize || std::ssize(fields->client) > Record::maxClientSize)
        return std::nullopt;
    const auto baseVersion = parseRecordTag(toByteArray(fields->baseTag));
    const auto moment = parseMoment(toByteArray(fields->createdAt));
    const auto parameters = parseProposalOptions(fields->options);
    if (!baseVersion || !moment || !parameters || !object->find("approvals"))
        return std::nullopt;
    return RolloutProposal{.candidate = *std::move(document),
                           .base = *baseVersion,
                           .options = *parameters,
                           .client = toByteArray(fields->client),
                           .person = personIn(record.fields()),
                           .reason = toByteArray(fields->reason),
                           .policy = toByteArray(fields->policy),
                           .approvals = int(fields->approvals),
                           .createdAt = *moment,
                           .id = toByteArray(fields->id),
                           .warnings = fields->warnings,
                           .state = fields->state,
                           .approvedBy = toByteArrays<QByteArrayList>(fields->approvedBy),
                           .rejectedBy = toByteArray(fields->rejectedBy),
                           .detail = toByteArray(fields->detail),
                           .rollout = toByteArray(fields->rollout)};
}

Document RolloutProposal::print() const
{
    CanonicalObject object;
    setCandidate(object, candidate);
    setString(object, "base", base.time.toUpdatedAt());
    setString(object, "base_tag", entityTag(base));
    setString(object, "client", client);
    setString(object, "created_at", momentText(createdAt));
    setString(object, "id", id);
    setString(object, "state", proposalStateName(state));
    setCompact(object, "options", JsonMember::Type::Object, printProposalOptions(options));
    setCompact(object, "approvals", JsonMember::Type::Number, QByteArray::number(approvals));
    setCompact(object, "approved_by", JsonMember::Type::Array, printCompactArray(approvedBy, jsonString));
    if (!warnings.empty())
        setCompact(object, "warnings", JsonMember::Type::Array, toByteArray(printWarnings(warnings)));
    for (const auto &[key, text] : {std::pair("reason", reason),
                                    {"policy", policy},
                                    {"rejected_by", rejectedBy},
                                    {"detail", detail},
                                    {"rollout", rollout}}) {
        if (!text.isEmpty())
            setString(object, key, text);
    }
    Document document = printDocument(path(), std::move(object));
    document.ticks = HybridTime::fromMicroseconds(createdAt + proposalRankStep * int(state)).ticks;
    return document;
}

void RolloutProposal::create(qint64 moment)
{
    createdAt = moment;
    id = QByteArray::number(moment, 16).rightJustified(timeDigitsOfId, '0');
    id += hashOf(print().text).toHex().first(proposalIdSize - timeDigitsOfId);
}

} // namespace nesoi
