// SPDX-FileCopyrightText: 2026 The Nesoi authors
// SPDX-License-Identifier: Apache-2.0

#include "rollout/requests/lostprotection.h"

#include "resource/policy.h"
#include "resource/somenames.h"
#include "resource/token.h"
#include "rollout/records/proposal.h"
#include "rollout/records/recordmembers.h"

#include <algorithm>
#include <optional>
#include <set>
#include <utility>

namespace nesoi
{

namespace
{

using NamedTexts = ProtectionChanges::Texts;

NamedTexts textsAfter(const Store &store, const ResourcePath &collection, NamedTexts changes)
{
    for (const RecordPointer &record : store.members(collection, {}).records)
        changes.try_emplace(record->name().toByteArray(), record->body().toByteArray());
    std::erase_if(changes, [](const auto &entry) { return entry.second.isEmpty(); });
    return changes;
}

// ---- Policies

bool isPrefixOfScope(QByteArrayView covers, QByteArrayView scope, qsizetype longerThan)
{
    return covers.size() > longerThan && covers.endsWith('*') && scope.startsWith(covers.chopped(1));
}

/// Chooses like the PolicyIndex. scope: a Policy::covers. Returns a policy without rules if none covers all of it.
Policy policyOfScope(const NamedTexts &policies, const QByteArray &scope)
{
    QByteArrayView best;
    qsizetype longest = 0;
    for (const auto &[name, text] : policies) {
        const QByteArrayView covers = plainStringIn(text, "covers");
        if (covers == scope)
            return Policy::parse(text).value_or(Policy());
        if (isPrefixOfScope(covers, scope, longest)) {
            best = text;
            longest = covers.size();
        }
    }
    return Policy::parse(best).value_or(Policy());
}

/// Returns those of the clients that may read a scope, but not write it. scope: a Policy::covers.
QByteArrayList onlyReaders(const Store &store, const QByteArray &scope, QByteArrayList clients)
{
    clients.removeIf([&](const QByteArray &client) {
        const auto token = store.accountOf(tokenNameOf(client)).token;
        return !token || token->rules.allows(Right::Write, scope) || !token->rules.allows(Right::Read, scope);
    });
    return clients;
}

QByteArrayList listWeakerRules(const Store &store, const Policy &before, const Policy &after)
{
    QByteArrayList losses;
    for (const PolicyField &field : policyFields()) {
        if (const QByteArray loss = field.findLoss(before, after).value_or(QByteArray()); !loss.isEmpty())
            losses.append(loss);
    }
    if (before.approvers.isEmpty() && before.approvals > 0) { // So far, every writer may approve.
        if (const QByteArrayList readers = onlyReaders(store, after.covers, after.approvers); !readers.isEmpty())
            losses.append(firstFewOf(readers) + " may approve");
    }
    return losses;
}

/// Returns a Policy::covers. For a prefix, it adds the applications that no narrower scope has. changed: the scopes
/// that are described separately.
QByteArray describeScope(const Store &store, const QByteArray &scope, const std::set<QByteArray> &changed)
{
    if (!scope.endsWith('*') || !scope.startsWith("/app/"))
        return scope;
    const Selection selection{.prefix = scope.chopped(1).split('/').constLast()};
    SomeNames<3> names;
    for (const RecordPointer &application : store.members(ResourcePath::applications(), selection).records) {
        const QByteArray path = application->pathText().toByteArray();
        const auto isNarrower
            = [&](const QByteArray &other) { return other == path || isPrefixOfScope(other, path, scope.size()); };
        const PolicyPointer own = store.policyOf(application->path());
        if (own && !isNarrower(own->covers) && std::ranges::none_of(changed, isNarrower))
            names.add(path);
    }
    return names.isEmpty() ? scope : QByteArray(scope + " (" + names.toText() + ')');
}

/// policies: all of them, after the changes.
ApiWarnings describeWeakerScopes(const Store &store, const NamedTexts &changes, const NamedTexts &policies)
{
    const NamedTexts stored = textsAfter(store, ResourcePath::policies(), {});
    std::set<QByteArray> scopes;
    for (const auto &[name, text] : changes) {
        for (const NamedTexts *texts : {&stored, &policies}) {
            if (texts->contains(name))
                scopes.insert(plainStringIn(texts->at(name), "covers").toByteArray());
        }
    }
    ApiWarnings warnings;
    for (const QByteArray &scope : scopes) {
        const Policy before = policyOfScope(stored, scope);
        if (before.covers.isEmpty())
            continue;
        if (const QByteArrayList losses = listWeakerRules(store, before, policyOfScope(policies, scope));
            !losses.isEmpty())
            warnings.push_back(warningOf("lost-protection",
                                         describeScope(store, scope, scopes) + " loses protection of the policy "
                                             + before.name + ": " + losses.join("; ") + '.')
                                   .with("covers", asStd(scope))
                                   .with("policy", asStd(before.name)));
    }
    return warnings;
}

// ---- Tokens

/// Says which other tokens would accept the JWTs of this one, and give them more. when: begins each sentence.
QByteArrayList describeSuccessors(const Token &token, const NamedTexts &tokens, const QByteArray &when, qint64 time)
{
    QByteArrayList sentences;
    for (const auto &[name, text] : tokens) {
        const auto other
            = name == token.name || topLevelMember(text, "trust").isNull() ? std::nullopt : parseToken(text);
        if (!token.trust || !other || !other->trust || other->isRevoked || other->expires <= time
            || !token.trust->overlaps(*other->trust))
            continue;
        // Of the tokens that match a JWT, the one with the most claims counts, and then the first by name.
        const bool isNext
            = std::pair(-token.trust->claims.size(), token.name) < std::pair(-other->trust->claims.size(), name);
        if (const QByteArrayList gains = other->rules.gainsOver(token.rules); isNext && !gains.isEmpty())
            sentences.append(when + ", its users who also match the token " + name + " get more permissions"
                             + (token.trust->narrows(*other->trust) ? ": " : " by default: ") + firstFewOf(gains)
                             + '.');
    }
    return sentences;
}

/// Says what policies and proposals lose with a token.
QByteArrayList describeVacancies(const Store &store, const QByteArray &token, const NamedTexts &policies,
                                 const NamedTexts &tokens)
{
    const auto isOfToken = [&token](const QByteArray &client) { return tokenNameOf(client) == token; };
    const auto remaining = [&tokens](QByteArrayList clients) {
        clients.removeIf([&tokens](const QByteArray &client) {
            return client != "admin" && !tokens.contains(tokenNameOf(client).toByteArray());
        });
        return firstFewOf(clients);
    };
    QByteArrayList sentences;
    for (const auto &[name, text] : policies) {
        const Policy policy = Policy::parse(text).value_or(Policy());
        const QByteArray beginning = "The policy " + name + " names " + token;
        if (const QByteArray others = remaining(policy.emergency); std::ranges::any_of(policy.emergency, isOfToken))
            sentences.append(beginning + " for emergencies. Without this token, only administrators"
                             + (others.isEmpty() ? "" : " and ") + others + " can write in an emergency.");
        if (const QByteArray others = remaining(policy.approvers); std::ranges::any_of(policy.approvers, isOfToken))
            sentences.append(beginning + " as an approver. Without this token, "
                             + (others.isEmpty() ? "no client" : "only ") + others
                             + " can approve. Approvals needed: " + QByteArray::number(policy.approvals) + '.');
    }
    for (const RecordPointer &record : store.liveRecords(ResourceKind::Proposal)) {
        const bool isWaiting = proposalStateOf(record->body()) == ProposalState::Waiting;
        const auto proposal = isWaiting ? RolloutProposal::parse(*record) : std::nullopt;
        if (proposal && std::ranges::any_of(proposal->approvedBy, isOfToken))
            sentences.append("The waiting proposal for " + proposal->candidate.path.text() + " loses the approval of "
                             + token + '.');
    }
    return sentences;
}

/// Says whose permissions grow as a side effect. text: the new one of a token.
QByteArrayList describeTokenChange(const Store &store, const QByteArray &name, const QByteArray &text,
                                   const NamedTexts &tokens, qint64 now)
{
    const auto before = store.accountOf(name).token;
    const auto after = parseToken(text);
    QByteArrayList sentences;
    if (before && before->expires > now && (!after || after->trust != before->trust) && before->trust)
        sentences += describeSuccessors(
            *before, tokens,
            after ? QByteArray("If " + name + " no longer accepts them") : QByteArray("Without " + name), now);
    if (after && after->trust && after->expires < (before ? before->expires : Token().expires))
        sentences += describeSuccessors(*after, tokens, "When " + name + " expires", std::max(now, after->expires));
    return sentences;
}

} // namespace

bool ProtectionChanges::add(const WriteRequest &write)
{
    const ResourcePath &path = write.document.path;
    if ((path.kind() != ResourceKind::Policy && path.kind() != ResourceKind::Token) || write.overlap)
        return false;
    (path.kind() == ResourceKind::Policy ? m_policies : m_tokens)[path.name().toByteArray()] = write.document.text;
    return true;
}

ApiWarnings ProtectionChanges::describeLosses(const Store &store, qint64 now) const
{
    // A fleet may have thousands of ordinary tokens, so writing one must not read the others.
    const bool affectsOthers = std::ranges::any_of(m_tokens, [&store](const auto &change) {
        const auto before = store.accountOf(change.first).token;
        return change.second.isEmpty() || (before && before->trust) || !topLevelMember(change.second, "trust").isNull();
    });
    if (m_policies.empty() && !affectsOthers)
        return {};
    const Texts policies = textsAfter(store, ResourcePath::policies(), m_policies);
    const Texts tokens = affectsOthers ? textsAfter(store, ResourcePath::tokens(), m_tokens) : Texts();
    ApiWarnings warnings = describeWeakerScopes(store, m_policies, policies);
    for (const auto &[name, text] : m_tokens) {
        for (const QByteArray &sentence : describeTokenChange(store, name, text, tokens, now))
            warnings.push_back(warningOf("wider-token", sentence).with("token", asStd(name)));
        if (!store.accountOf(name).token || parseToken(text))
            continue;
        for (const QByteArray &sentence : describeVacancies(store, name, policies, tokens))
            warnings.push_back(warningOf("token-needed", sentence).with("token", asStd(name)));
    }
    return warnings;
}

ApiWarnings ProtectionChanges::describeWiderTokens(const Store &store) const
{
    ApiWarnings warnings;
    for (const auto &[name, text] : m_tokens) {
        const auto before = store.accountOf(name).token;
        const auto after = before ? parseToken(text) : std::nullopt;
        if (!after)
            continue;
        QByteArrayList gains = after->rules.gainsOver(before->rules);
        if (after->expires > before->expires)
            gains.append("a longer validity");
        if (after->trust && after->trust != before->trust)
            gains.append("sign-in with other JWTs");
        if (!gains.isEmpty())
            warnings.push_back(
                warningOf("wider-token", "The token " + name + " gets more permissions: " + firstFewOf(gains) + '.')
                    .with("token", asStd(name)));
    }
    return warnings;
}

} // namespace nesoi
