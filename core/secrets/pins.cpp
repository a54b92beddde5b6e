// SPDX-FileCopyrightText: 2026 The Nesoi authors
// SPDX-License-Identifier: Apache-2.0

#include "secrets/pins.h"

#include "common/files/formats/configfile.h"
#include "common/files/formats/format.h"
#include "common/files/patches/referencecheck.h"
#include "resource/folderchecks.h"
#include "rollout/records/failedpins.h"
#include "rollout/records/proposal.h"
#include "rollout/records/recordmembers.h"
#include "rollout/records/rollout.h"
#include "secrets/secretversion.h"
#include "store/recovery.h"

#include <algorithm>
#include <array>

namespace nesoi
{

namespace
{

/// For a write of an application, 404 and 410 would say that the application is missing.
Problem asConflict(Problem problem)
{
    problem.status = 409;
    return problem;
}

PinSet pinsToPassOver(const Store &store, const Record &application, bool isEmergency)
{
    PinSet pins = failedPinsOf(store, application);
    if (isEmergency) // No canary would notice a wrong value.
        pins.merge(suspectedPinsOf(store, application));
    return pins;
}

/// Chooses the pins of one write.
class PinChooser
{
public:
    PinChooser(const Store &store, const PinChoice &choice, const ConfigValue &document, const RecordPointer &base)
        : m_store(store)
        , m_choice(choice)
        , m_kept(secretPinsOf(document))
        , m_keptMarks(secretMarksOf(document))
        , m_base(base ? base->body() : QByteArrayView())
        , m_failed(base && choice.takesLatest ? pinsToPassOver(store, *base, choice.isEmergency) : PinSet())
    {
        m_kept.merge(secretPinsIn(m_base));
        m_keptMarks.merge(secretMarksIn(m_base));
        if (base && recoveryTimeOf(store, base->path()))
            replaceRestoredPins(*base);
    }

    /// Returns whether a reference with an encoding is resolved if its secret gets a pin.
    [[nodiscard]] bool marks(const std::string &key)
    {
        if (const auto given = m_choice.given.find(key); given != m_choice.given.end())
            return !given->second.empty();
        return m_keptMarks.contains(key) || !isInBase(key)
            || (m_choice.takesLatest && !latestSecretVersion(m_store, secretOfKey(key)).empty());
    }

    /// Returns the id of a version, or an empty text if the reference is ordinary text.
    /// isPlain: one of the references to the secret has no encoding.
    [[nodiscard]] Result<std::string, Problem> choose(const std::string &name, bool isPlain)
    {
        if (const auto given = m_choice.given.find(name); given != m_choice.given.end())
            return given->second;
        const auto kept = m_kept.find(name);
        const bool isKept = kept != m_kept.end();
        std::string latest = isKept && !m_choice.takesLatest ? std::string() : latestSecretVersion(m_store, name);
        if (m_choice.takesLatest && !latest.empty() && !m_failed.contains(name + ':' + latest))
            return latest;
        if (isKept)
            return kept->second;
        if (isPlain && isInBase(name))
            return std::string();
        if (!latest.empty() || m_choice.isLenient || !m_choice.hasSecrets)
            return latest;
        return asConflict(noSecret(name));
    }

private:
    bool isInBase(const std::string &key)
    {
        if (!m_inBase)
            m_inBase = referenceKeysOf(parseJsonOrNull(asStd(m_base)));
        return m_inBase->contains(key);
    }

    /// The instances may have kept a secret that the backup lacks. Once it is stored again, they must not lose it.
    void replaceRestoredPins(const Record &base)
    {
        const HybridTime restoredAt = Recovery::find(m_store).value_or(Recovery()).restoredAt;
        if (base.time > restoredAt)
            return;
        for (const auto &[name, id] : secretPinsIn(m_base)) {
            const RecordPointer latest = m_store.latestVersionOf(name);
            if (m_kept[name] == id && latest
                && SecretVersion::of(latest).createdAt > QByteArrayView(restoredAt.toUpdatedAt()))
                m_kept[name] = asStd(latest->name());
        }
    }

    const Store &m_store;
    const PinChoice &m_choice;
    SecretPins m_kept;
    SecretNames m_keptMarks;
    QByteArrayView m_base;
    PinSet m_failed;
    std::optional<SecretNames> m_inBase;
};

Result<Document, Problem> withPins(const Document &application, const SecretPins &pins)
{
    auto object = parseCanonicalObject(application.text, maxStoredDepth, KeyOrder::Kept);
    if (!object)
        return object.error();
    ConfigValue member{ConfigValue::Type::Object};
    for (const auto &[name, id] : pins)
        member.set(name, ConfigValue::string(id));
    if (pins.empty())
        object->remove(QByteArrayView(secretPinsMember));
    else
        setCompact(*object, secretPinsMember.data(), JsonMember::Type::Object, toByteArray(printCompact(member)));
    Document pinned = printDocument(application.path, *std::move(object));
    pinned.parsedFile = application.parsedFile;
    return pinned;
}

/// Returns a document with only the pins and marks of a canonical text.
ConfigValue parsePinsMember(QByteArrayView text)
{
    static const std::string opening = "\n  \"" + std::string(secretPinsMember) + "\": {\n";
    const std::string_view all = asStd(text);
    const size_t begin = all.rfind(opening);
    const size_t end = all.find("\n  }", begin);
    if (end == std::string_view::npos)
        return {};
    return parseJsonOrNull('{' + std::string(all.substr(begin, end - begin)) + "}}");
}

/// Returns the pins and marks for the references with these keys.
Result<SecretPins, Problem> choosePinsAndMarks(const Store &store, PinChooser chooser, const SecretNames &keys)
{
    SecretPins pins;
    SecretPins marks;
    for (const std::string &key : keys) {
        const std::string name = secretOfKey(key);
        if (key != name && !chooser.marks(key))
            continue;
        const auto id = chooser.choose(name, keys.contains(name));
        if (!id)
            return id.error();
        if (id->empty())
            continue;
        if (const auto version = findSecretVersion(store, name, *id); !version)
            return asConflict(version.error());
        if (pins.emplace(name, *id); pins.size() > maxPins)
            return Problem{400, "bad-pin", tooManySecrets};
        if (key != name)
            marks.emplace(key, resolvedMark);
    }
    pins.merge(marks);
    return pins;
}

} // namespace

bool mentionsSecrets(QByteArrayView text)
{
    // Each write comes here. These parts begin with a rare character, so they are quick to search.
    return asStd(text).contains("-secret(") || asStd(text).contains("_secrets\": ");
}

SecretPins secretPinsIn(QByteArrayView text)
{
    return secretPinsOf(parsePinsMember(text));
}

SecretNames secretMarksIn(QByteArrayView text)
{
    return secretMarksOf(parsePinsMember(text));
}

SecretNames secretsReferredInText(QByteArrayView text)
{
    if (isFolderText(text))
        return secretsReferredBy(parseJsonOrNull(asStd(text)));
    SecretNames names;
    for (const QByteArrayView member : {"config", "for"}) {
        const QByteArrayView nested = nestedValueIn(text, member);
        const std::string_view lines = asStd(nested.isEmpty() ? topLevelMember(text, member) : nested);
        for (size_t at = 0; (at = lines.find(secretReferenceStart, at)) != std::string_view::npos;) {
            const size_t begin = lines.rfind('\n', at) + 1;
            at = std::min(lines.find('\n', at), lines.size());
            const std::string line(lines.substr(begin, at - begin - (lines[at - 1] == ',' ? 1 : 0)));
            const ConfigValue element = parseJsonOrNull('[' + line + ']');
            names.merge(secretsReferredIn(element.children.empty() ? parseJsonOrNull('{' + line + '}') : element));
        }
    }
    return names;
}

Result<Document, Problem> pinSecrets(const Store &store, Document application, const RecordPointer &base,
                                     const PinChoice &choice)
{
    if (!mentionsSecrets(application.text) && choice.given.empty())
        return application;
    const ConfigValue document = parseJsonOrNull(asStd(application.text));
    const SecretNames names = secretsReferredBy(document);
    const SecretNames keys = referenceKeysOf(document);
    for (const auto &[name, id] : choice.given) {
        if (!names.contains(name) && !keys.contains(name))
            return Problem{400, "bad-pin",
                           "The configuration has no reference to the secret " + toByteArray(name)
                               + ": leave out its ?pin."};
    }
    const auto chosen = choosePinsAndMarks(store, PinChooser(store, choice, document, base), keys);
    if (!chosen)
        return chosen.error();
    const SecretPins &pins = *chosen;
    if (const auto refusal = choice.hasSecrets && !choice.isLenient
            ? findUnusableReference(document, keys, pins, base ? asStd(base->body()) : std::string_view())
            : std::nullopt)
        return Problem{400, "bad-reference",
                       toByteArray((refusal->entry.empty() ? "" : refusal->entry + ": ") + refusal->detail)};
    // Without secrets, a field of this name is the user's own.
    const bool hasOwnField = !choice.hasSecrets && secretPinsOf(document).empty();
    if (pins.empty() && (hasOwnField || !document.find(secretPinsMember)))
        return application;
    return withPins(application, pins);
}

SecretPins failedLatestVersions(const Store &store, const Record &application, bool isEmergency)
{
    SecretPins versions;
    for (const std::string &pin : pinsToPassOver(store, application, isEmergency)) {
        const std::string name = pin.substr(0, pin.find(':'));
        if (const std::string latest = latestSecretVersion(store, name); pin.ends_with(':' + latest))
            versions[name] = latest;
    }
    return versions;
}

bool hasMalformedReference(QByteArrayView text)
{
    return mentionsSecrets(text) && hasMalformedReference(parseJsonOrNull(asStd(text)));
}

bool hasUnpinnedReference(QByteArrayView text)
{
    if (!mentionsSecrets(text))
        return false;
    const SecretPins pins = secretPinsIn(text);
    const SecretNames marks = secretMarksIn(text);
    return std::ranges::any_of(referenceKeysOf(parseJsonOrNull(asStd(text))),
                               [&](const std::string &key) { return !pins.contains(key) && !marks.contains(key); });
}

SecretPins pinsInUse(const Record &record)
{
    if (record.pathKind() == ResourceKind::Application)
        return secretPinsIn(record.body());
    if (record.pathKind() == ResourceKind::Rollout) {
        const bool hasEnded = rolloutStateOf(record.body()) > RolloutState::Promoting;
        const auto rollout = hasEnded ? std::nullopt : Rollout::parse(record);
        return rollout ? secretPinsIn(rollout->candidate.text) : SecretPins();
    }
    const bool waits = proposalStateOf(record.body()) == ProposalState::Waiting;
    const auto proposal = waits ? RolloutProposal::parse(record) : std::nullopt;
    return proposal ? secretPinsIn(proposal->candidate.text) : SecretPins();
}

std::vector<SecretUse> usesOfSecret(const Store &store, const ResourcePath &secret)
{
    const std::string name(asStd(secret.name()));
    std::vector<SecretUse> uses;
    for (const ResourceKind kind : kindsWithPins) {
        for (const RecordPointer &record : store.recordsMentioning(secret, kind)) {
            if (const SecretPins pins = pinsInUse(*record); pins.contains(name))
                uses.push_back({record->path(), pins.at(name)});
        }
    }
    return uses;
}

} // namespace nesoi
