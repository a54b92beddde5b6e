// SPDX-FileCopyrightText: 2026 The Nesoi authors
// SPDX-License-Identifier: Apache-2.0

#include "rollout/records/rolloutoptions.h"
#include "common/api/rollouts/stepsizes.h"

#include "common/text/encoding.h"
#include "rollout/records/rollout.h"

#include <QList>

#include <algorithm>
#include <cmath>

namespace nesoi
{

namespace
{

constexpr qsizetype maxLabelBytes = 256;
constexpr const char *percentHint = "In a URL, write %25 for %.";
static_assert(maxStepSizes + 2 <= Rollout::maxSteps);

bool hasOnlyDigits(QByteArrayView text)
{
    return !text.isEmpty() && std::ranges::all_of(text, [](char c) { return c >= '0' && c <= '9'; });
}

/// Returns microseconds, rounded to milliseconds.
std::optional<qint64> parseRolloutSeconds(const QByteArray &text)
{
    const QList<QByteArray> parts = text.split('.');
    bool isNumber = false;
    const double seconds = text.toDouble(&isNumber);
    if (!isNumber || !std::ranges::all_of(parts, hasOnlyDigits) || seconds * 1e6 > double(Rollout::maxDuration))
        return std::nullopt;
    return std::llround(seconds * 1000) * 1000;
}

Result<RolloutWaves, Problem> parseWaveOptions(const RolloutOptions::Parameters &parameters)
{
    const std::optional<InstanceShare> tolerance = InstanceShare::parse(asStd(parameters.tolerateSites.value_or("0")));
    if (!tolerance)
        return badParameter("tolerate_sites", "a number of sites or a percentage, such as 1 or 10%", percentHint);
    if (parameters.waves && WaveLabels::parse(asStd(*parameters.waves)).entries.empty())
        return badParameter("waves", WaveLabels::expected);
    if (parameters.waves && parameters.label)
        return badParameter("label", "left out of a rollout with waves, because each wave has its own canary");
    if (parameters.waveSteps && parseStepSizes(asStd(*parameters.waveSteps)).empty())
        return badParameter("wave_steps",
                            "up to 50 growing counts or percentages, such as 1,10%,100%. Each says how many sites "
                            "have the change after that wave",
                            percentHint);
    return RolloutWaves{.labels = parameters.waves.value_or("").toStdString(),
                        .steps = parameters.waveSteps.value_or("").toStdString(),
                        .tolerate = *tolerance,
                        .isUrgent = parameters.urgent == "true"};
}

} // namespace

decltype(RolloutOptions::names) RolloutOptions::names{{{"steps", &Parameters::steps},
                                                       {"label", &Parameters::label},
                                                       {"bake", &Parameters::bake},
                                                       {"timeout", &Parameters::timeout},
                                                       {"max_unavailable", &Parameters::maxUnavailable},
                                                       {"tolerate", &Parameters::tolerate},
                                                       {"metric", &Parameters::metric},
                                                       {"metric_limit", &Parameters::metricLimit},
                                                       {"metric_name", &Parameters::metricName},
                                                       {"allow_untested", &Parameters::allowUntested},
                                                       {"urgent", &Parameters::urgent},
                                                       {"retry", &Parameters::retry},
                                                       {"waves", &Parameters::waves},
                                                       {"wave_steps", &Parameters::waveSteps},
                                                       {"tolerate_sites", &Parameters::tolerateSites}}};

Result<RolloutOptions, Problem> RolloutOptions::parse(const Parameters &parameters)
{
    const QByteArray steps = parameters.steps.value_or(parameters.label ? "100%" : "1,25%");
    RolloutOptions options{.sizes = parseStepSizes(asStd(steps)),
                           .label = parameters.label.value_or(QByteArray()),
                           .allowsUntested = parameters.allowUntested == "true",
                           .isUrgent = parameters.urgent == "true",
                           .retries = parameters.retry == "true",
                           .given = parameters};
    if (options.sizes.empty())
        return badParameter("steps",
                            "up to 50 growing counts or percentages, such as 1,25%,100%. Each says how many instances "
                            "have the change after that step",
                            percentHint);
    if (parameters.label
        && (options.label.isEmpty() || options.label.size() > maxLabelBytes || !isUtf8(asStd(options.label))))
        return badParameter("label", "a label of instances, of 1 to 256 bytes");
    const std::optional<qint64> bakeTime = parameters.bake ? parseRolloutSeconds(*parameters.bake) : options.bake;
    if (!bakeTime)
        return badParameter("bake", "a number of seconds from 0 to 604800 (a week)");
    options.bake = *bakeTime;
    if (parameters.timeout) {
        options.timeout = parseRolloutSeconds(*parameters.timeout);
        if (options.timeout.value_or(0) < 1'000'000)
            return badParameter("timeout", "a number of seconds from 1 to 604800 (a week)");
    }
    if (parameters.maxUnavailable)
        options.maxUnavailable = InstanceShare::parse(asStd(*parameters.maxUnavailable));
    if (!options.maxUnavailable || options.maxUnavailable->number == 0)
        return badParameter("max_unavailable", "a number of instances or a percentage above 0, such as 2 or 25%",
                            percentHint);
    const std::optional<InstanceShare> tolerance = InstanceShare::parse(asStd(parameters.tolerate.value_or("0")));
    if (!tolerance)
        return badParameter("tolerate", "a number of instances or a percentage, such as 2 or 10%", percentHint);
    options.tolerate = *tolerance;
    if (parameters.metric || parameters.metricLimit || parameters.metricName) {
        auto gate
            = MetricGate::make(parameters.metricName.value_or(QByteArray()), parameters.metric.value_or(QByteArray()),
                               parameters.metricLimit.value_or(QByteArray()));
        if (!gate)
            return Problem{400, "bad-query", gate.error()};
        options.metric = *std::move(gate);
    }
    if (!options.allowsUntested && parameters.allowUntested.value_or("false") != "false")
        return badParameter("allow_untested", "true or false");
    if (!options.retries && parameters.retry.value_or("false") != "false")
        return badParameter("retry", "true or false");
    if (!options.isUrgent && parameters.urgent.value_or("false") != "false")
        return badParameter("urgent", "true or false");
    if (options.isUrgent && options.metric)
        return badParameter("metric", "left out of an urgent rollout");
    auto chosenWaves = parseWaveOptions(parameters);
    if (!chosenWaves)
        return chosenWaves.error();
    options.waves = *std::move(chosenWaves);
    return options;
}

} // namespace nesoi
