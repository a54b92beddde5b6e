// SPDX-FileCopyrightText: 2026 The Nesoi authors
// SPDX-License-Identifier: Apache-2.0

#include "common/api/turns/turnplace.h"

#include "common/text/names.h"

#include <algorithm>

namespace nesoi
{

ConfigValue TurnReport::toJson() const
{
    ConfigValue object{ConfigValue::Type::Object};
    if (!since.empty() && since != version)
        object.set("since", ConfigValue::string(since));
    object.set("state", ConfigValue::string(std::string(turnStateNames.at(std::size_t(state)))));
    if (isUndo)
        object.set("undo", jsonBoolean(true));
    object.set("version", ConfigValue::string(version));
    return object;
}

TurnPlace TurnPlace::parse(const ConfigValue &object)
{
    const auto duration = [&object](const char *key) {
        constexpr std::size_t maxMilliseconds = 1'000'000'000; // It only prevents an overflow.
        return std::chrono::milliseconds(std::min(countMember(object, key), maxMilliseconds));
    };
    TurnPlace place{.version = stringMember(object, "version"),
                    .timeout = duration("timeout_ms"),
                    .startTimeout = duration("start_timeout_ms"),
                    .bake = duration("bake_ms"),
                    .isPaused = flagMember(object, "paused"),
                    .refusedBy = stringMember(object, "refused_by"),
                    .isUntried = flagMember(object, "untried"),
                    .awaitsCanary = flagMember(object, "awaits_canary"),
                    .isSecondCanary = flagMember(object, "second_canary"),
                    .mayStartWithIt = flagMember(object, "start_with_it"),
                    .isHeld = flagMember(object, "held"),
                    .isServiceDown = flagMember(object, "service_down"),
                    .startVersion = stringMember(object, "start_version"),
                    .advice = parseEnumName<DoubtAdvice>(doubtAdviceNames, stringMember(object, "advice")),
                    .scoutAdvice = parseEnumName<DoubtAdvice>(doubtAdviceNames, stringMember(object, "scout"))};
    if (object.find("batches_ahead"))
        place.batchesAhead = countMember(object, "batches_ahead");
    return place;
}

std::string TurnPlace::print() const
{
    ConfigValue object{ConfigValue::Type::Object};
    object.set("version", ConfigValue::string(version));
    object.set("timeout_ms", jsonNumber(timeout.count()));
    if (startTimeout > timeout)
        object.set("start_timeout_ms", jsonNumber(startTimeout.count()));
    object.set("bake_ms", jsonNumber(bake.count()));
    object.set("paused", jsonBoolean(isPaused));
    if (batchesAhead)
        object.set("batches_ahead", jsonNumber(*batchesAhead));
    if (!refusedBy.empty())
        object.set("refused_by", ConfigValue::string(refusedBy));
    if (!startVersion.empty())
        object.set("start_version", ConfigValue::string(startVersion));
    if (advice) {
        object.set("untried", jsonBoolean(isUntried));
        object.set("awaits_canary", jsonBoolean(awaitsCanary));
        object.set("held", jsonBoolean(isHeld));
        object.set("service_down", jsonBoolean(isServiceDown));
        object.set("advice", ConfigValue::string(std::string(doubtAdviceNames.at(std::size_t(*advice)))));
    }
    if (scoutAdvice) {
        object.set("second_canary", jsonBoolean(isSecondCanary));
        object.set("start_with_it", jsonBoolean(mayStartWithIt));
        object.set("scout", ConfigValue::string(std::string(doubtAdviceNames.at(std::size_t(*scoutAdvice)))));
    }
    return printCompact(object);
}

} // namespace nesoi
