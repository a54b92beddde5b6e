// SPDX-FileCopyrightText: 2026 The Nesoi authors
// SPDX-License-Identifier: Apache-2.0

#include "rules/versionstate.h"

#include <algorithm>
#include <vector>

namespace nesoi::client
{

VersionState stateAfter(VersionState state, VersionEvent event)
{
    using enum VersionState;
    using enum VersionEvent;
    struct Row {
        VersionEvent event;
        std::vector<VersionState> from;
        VersionState to;
    };
    static const std::vector<Row> rows{
        {GetsTurn, {Waiting}, Unverified},
        {LosesTurn, {Unverified, Accepted, OnTrial, Healthy, Acquitted}, Waiting},
        {Verified, {Unverified, Rejected}, Accepted},
        {FailsVerification, {Unverified}, Rejected},
        {Loaded, {Accepted, Healthy}, OnTrial},
        {CheckPasses, {OnTrial, Acquitted}, Healthy},
        {CheckFails, {Healthy}, OnTrial},
        {EndsBake, {Healthy}, Accepted},
        {EndsProbation, {OnTrial, Healthy}, Proven},
        {Fails, {Waiting, Accepted, OnTrial, Healthy, Acquitted}, Suspect},
        {FailsFinally, {Unverified, Accepted, OnTrial, Healthy, Acquitted, Shelved}, Refused},
        {EarlierWorks, {Suspect}, Refused},
        {EarlierWorks, {Shelved}, Accepted},
        {EarlierFails, {Suspect, Refused, Shelved}, Acquitted},
        {KeepsFailing, {Acquitted}, Shelved},
        {Retried, {Suspect, Acquitted}, Accepted},
        {Reopened, {Refused, Shelved}, Waiting},
        {Dismissed, {Suspect, Refused}, Barred},
    };
    for (const Row &row : rows) {
        if (row.event == event && std::ranges::count(row.from, state) > 0)
            return row.to;
    }
    return event == Superseded ? Withdrawn : state;
}

bool isEstablished(VersionState state)
{
    return state == VersionState::OnTrial || state == VersionState::Healthy || state == VersionState::Proven;
}

bool isUsable(VersionState state)
{
    return isEstablished(state) || state == VersionState::Accepted || state == VersionState::Acquitted;
}

bool hasFailedTrial(VersionState state)
{
    using enum VersionState;
    return state == Suspect || state == Refused || state == Acquitted || state == Shelved || state == Barred;
}

} // namespace nesoi::client
