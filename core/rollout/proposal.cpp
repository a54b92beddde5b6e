// SPDX-FileCopyrightText: 2026 The Nesoi authors
// SPDX-License-Identifier: Apache-2.0

#include "rollout/proposal.h"

#include "resource/token.h"
#include "rollout/recordmembers.h"
#include "rollout/rollout.h"
#include "store/entitytag.h"

#include <algorithm>
#include <array>

namespace nesoi
{

namespace
{

constexpr std::array<QByteArrayView, 6> proposalStateNames{"waiting",  "superseded", "failed",
                                                           "rejected", "stored",     "started"};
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
std::optional<RolloutOptions::Parameters> parseProposalOptions(const ConfigValue &object)
{
    RolloutOptions::Parameters options;
    for (const ConfigValue &value : object.children) {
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
    const QByteArrayView name = plainStringIn(text, "state");
    const auto *found = std::ranges::find(proposalStateNames, name);
    return found == proposalStateNames.end() ? std::nullopt
                                             : std::optional(ProposalState(found - proposalStateNames.begin()));
}

std::optional<RolloutProposal> RolloutProposal::parse(const Record &record)
{
    const std::optional<ProposalState> knownState = proposalStateOf(record.body());
    const auto object = parseCanonicalObject(record.body(), maxStoredDepth + 1, KeyOrder::Kept);
    auto document = knownState && object ? candidateIn(*object, record) : std::nullopt;
    if (!document)
        return std::nullopt;
    const auto baseVersion = parseRecordTag(stringIn(*object, "base_tag"));
    const auto moment = momentIn(*object, "created_at");
    const auto parameters = parseProposalOptions(valueIn(*object, "options"));
    const JsonMember *needed = object->find("approvals");
    if (!baseVersion || !moment || !parameters || !needed)
        return std::nullopt;
    const std::vector<QByteArray> approvers = stringsIn(*object, "approved_by");
    RolloutProposal proposal{.candidate = *std::move(document),
                             .base = *baseVersion,
                             .options = *parameters,
                             .client = stringIn(*object, "client"),
                             .reason = stringIn(*object, "reason"),
                             .policy = stringIn(*object, "policy"),
                             .approvals = needed->text.toInt(),
                             .createdAt = *moment,
                             .id = stringIn(*object, "id"),
                             .state = *knownState,
                             .approvedBy = {approvers.begin(), approvers.end()},
                             .rejectedBy = stringIn(*object, "rejected_by"),
                             .detail = stringIn(*object, "detail"),
                             .rollout = stringIn(*object, "rollout")};
    const bool isValid = proposal.id.size() == proposalIdSize && ResourcePath::isName(proposal.id)
        && proposal.client.size() <= Record::maxClientSize;
    return isValid ? std::optional(std::move(proposal)) : std::nullopt;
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
