// SPDX-FileCopyrightText: 2026 The Nesoi authors
// SPDX-License-Identifier: Apache-2.0

#include "rollout/records/failedpins.h"

#include "common/files/formats/configfile.h"
#include "common/files/formats/format.h"
#include "common/values/secretreferences.h"
#include "rollout/records/recordmembers.h"
#include "store/recordfields.h"

#include <optional>
#include <vector>

namespace nesoi
{

namespace
{

constexpr size_t maxFailedPins = 1024;
constexpr const char *suspectedPinSuffix = ":suspected"; ///< In RecordTag::RevertedPins; 0.4.0 skips such entries.

PinSet pinSetOf(const ConfigValue &application)
{
    PinSet pins;
    for (const auto &[name, id] : secretPinsOf(application))
        pins.insert((name + ':').append(id));
    return pins;
}

PinSet pinSetInText(QByteArrayView application)
{
    const bool hasPins = application.contains(QByteArrayView(secretPinsMember));
    return hasPins ? pinSetOf(parseJsonOrNull(asStd(application))) : PinSet();
}

PinSet pinSetIn(const Record &rollout, QByteArrayView key)
{
    const ConfigValue list = parseJsonOrNull(asStd(nestedValueIn(rollout.body(), key)));
    PinSet pins;
    for (const ConfigValue &pin : list.children)
        pins.insert(pin.text);
    return pins;
}

PinSet withoutPins(PinSet pins, const PinSet &others)
{
    std::erase_if(pins, [&others](const std::string &pin) { return others.contains(pin); });
    return pins;
}

/// Returns the new pins in the text of a candidate, or none if its file or its patches differ, too.
PinSet rotatedPinsOf(const Record &base, QByteArrayView candidate)
{
    if (!candidate.contains(QByteArrayView(secretPinsMember)))
        return {};
    const ConfigValue before = parseJsonOrNull(asStd(base.body()));
    const ConfigValue after = parseJsonOrNull(asStd(candidate));
    const auto bytesOf
        = [](const ConfigValue &one) { return effectiveFile(one).value_or(EffectiveFile()).file.bytes(); };
    const bool isRotation = bytesOf(before) == bytesOf(after) && haveSameValues(before.at("for"), after.at("for"))
        && haveSameValues(before.at(spellingMember), after.at(spellingMember));
    return isRotation ? withoutPins(pinSetOf(after), pinSetOf(before)) : PinSet();
}

std::optional<ResourcePath> pathOfPin(const std::string &pin)
{
    const QByteArray text = "/secrets/" + toByteArray(pin).replace(':', '/');
    return ResourcePath::fromKnownRecordText(text);
}

/// Returns the `created_at` of a pinned version, or an empty text if it does not exist.
QByteArray creationOfPin(const Store &store, const std::string &pin)
{
    const auto path = pathOfPin(pin);
    const RecordPointer version = path ? store.find(*path) : RecordPointer();
    return version ? plainStringIn(version->body(), "created_at").toByteArray() : QByteArray();
}

void setPinList(const Store &store, Rollout &rollout, const char *key, const PinSet &pins)
{
    std::vector<QByteArray> kept;
    for (const std::string &pin : pins) {
        const auto path = pathOfPin(pin);
        const RecordPointer version = path ? store.findIncludingTombstone(*path) : RecordPointer();
        if (path && (!version || !version->isTombstone()) && kept.size() < maxFailedPins)
            kept.push_back(toByteArray(pin));
    }
    if (!kept.empty())
        setCompact(rollout.otherMembers, key, JsonMember::Type::Array, printCompactArray(kept, jsonString));
}

/// Returns the pins of a promoted rotation that a later text of the application replaces with older versions.
PinSet undonePinsOf(const Store &store, const ResourcePath &application, QByteArrayView later)
{
    const RecordPointer rollout = store.find(application.part(ResourceKind::Rollout));
    const bool isPromoted = rollout && rolloutStateOf(rollout->body()) == RolloutState::Promoted;
    PinSet rotated = isPromoted ? pinSetIn(*rollout, "rotated_pins") : PinSet();
    SecretPins pins = rotated.empty() ? SecretPins() : secretPinsOf(parseJsonOrNull(asStd(later)));
    std::erase_if(rotated, [&](const std::string &pin) {
        const std::string name = pin.substr(0, pin.find(':'));
        const QByteArray pinned = creationOfPin(store, name + ':' + pins[name]);
        return pinned.isEmpty() || pinned >= creationOfPin(store, pin);
    });
    return rotated;
}

PinSet pinsFailedInRollouts(const Store &store, const Record &application)
{
    const RecordPointer rollout = store.find(application.path().part(ResourceKind::Rollout));
    if (!rollout)
        return {};
    PinSet failed = pinSetIn(*rollout, "failed_pins");
    PinSet rotated = pinSetIn(*rollout, "rotated_pins");
    const std::optional<RolloutState> state = rolloutStateOf(rollout->body());
    if (state == RolloutState::Promoted) {
        failed = withoutPins(failed, rotated);
        failed.merge(undonePinsOf(store, application.path(), application.body()));
    } else if (state == RolloutState::TakenBack || state == RolloutState::Aborted) {
        // Compat(0.3.0): The rollouts that these nodes start lack both fields.
        if (rotated.empty() && rolloutBaseOf(rollout->body()) == application.version())
            rotated = rotatedPinsOf(application, nestedValueIn(rollout->body(), "application"));
        failed.merge(rotated);
    }
    return failed;
}

PinSet revertedPinsOf(const Record &application, const QByteArray &suffix)
{
    PinSet pins;
    for (const QByteArray &entry :
         recordFieldIn(application.fields(), RecordTag::RevertedPins).toByteArray().split(' ')) {
        const QByteArray pin = entry.endsWith(suffix) ? entry.chopped(suffix.size()) : QByteArray();
        if (const QByteArrayList parts = pin.split(':'); parts.size() == 2 && ResourcePath::isName(parts.front()))
            pins.insert(pin.toStdString());
    }
    return pins;
}

} // namespace

QByteArray printRevertedPins(const Record &refused, const Record &previous)
{
    constexpr qsizetype maxSize = 1024;
    QByteArray list = recordFieldIn(refused.fields(), RecordTag::RevertedPins).toByteArray();
    const char *suffix = rotatedPinsOf(previous, refused.body()).empty() ? suspectedPinSuffix : "";
    for (const std::string &pin : withoutPins(pinSetInText(refused.body()), pinSetInText(previous.body())))
        list.prepend(toByteArray(pin + suffix + ' '));
    list.truncate(list.left(maxSize).lastIndexOf(' ') + 1);
    return list.isEmpty() ? list : printRecordField(RecordTag::RevertedPins, list);
}

PinSet failedPinsOf(const Store &store, const Record &application)
{
    PinSet failed = pinsFailedInRollouts(store, application);
    failed.merge(revertedPinsOf(application, {}));
    return failed.empty() ? failed : withoutPins(failed, pinSetInText(application.body()));
}

PinSet suspectedPinsOf(const Store &store, const Record &application)
{
    PinSet suspected = revertedPinsOf(application, suspectedPinSuffix);
    if (const RecordPointer rollout = store.find(application.path().part(ResourceKind::Rollout))) {
        suspected.merge(pinSetIn(*rollout, "suspected_pins"));
        const std::optional<RolloutState> state = rolloutStateOf(rollout->body());
        if (state == RolloutState::TakenBack || state == RolloutState::Aborted)
            suspected.merge(pinSetInText(nestedValueIn(rollout->body(), "application")));
    }
    const SecretPins own = suspected.empty() ? SecretPins() : secretPinsOf(parseJsonOrNull(asStd(application.body())));
    std::erase_if(suspected, [&own](const std::string &pin) {
        const auto kept = own.find(pin.substr(0, pin.find(':')));
        return kept == own.end() || pin.ends_with(':' + kept->second);
    });
    return suspected;
}

void notePinsInRollout(const Store &store, const Record &base, Rollout &rollout)
{
    PinSet failed = failedPinsOf(store, base);
    failed.merge(undonePinsOf(store, base.path(), rollout.candidate.text));
    setPinList(store, rollout, "failed_pins", failed);
    setPinList(store, rollout, "suspected_pins", withoutPins(suspectedPinsOf(store, base), failed));
    setPinList(store, rollout, "rotated_pins", rotatedPinsOf(base, rollout.candidate.text));
}

} // namespace nesoi
