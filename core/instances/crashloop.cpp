// SPDX-FileCopyrightText: 2026 The Nesoi authors
// SPDX-License-Identifier: Apache-2.0

#include "instances/crashloop.h"

#include "instances/hostreport.h"
#include "resource/statusrecords.h"
#include "rollout/records/recordmembers.h"

#include <algorithm>

namespace nesoi
{

namespace
{

constexpr const char *crashesMember = "nesoi_crashes";
constexpr size_t crashesInLoop = 3;
constexpr qint64 minCrashLoopUs = 10'000'000;
constexpr qint64 maxCrashLoopUs = 600'000'000;
constexpr qint64 maxSecondCrashUs = 120'000'000;
constexpr qint64 sameCrashUs = 100'000; ///< A repeated report gives nearly the same time.

std::vector<qint64> crashesIn(const Record &report)
{
    std::vector<qint64> times;
    for (const ConfigValue &entry : entriesOf(report, crashesMember)) {
        if (const auto time = parseMoment(toByteArray(entry.text)); time && times.size() < crashesInLoop)
            times.push_back(*time);
    }
    return times;
}

} // namespace

void passOnCrashes(Document &report, const RecordPointer &previous, qint64 now)
{
    const InstanceState state = stateOfHealthReport(report.text);
    std::vector<qint64> times
        = previous && state != InstanceState::Stopped ? crashesIn(*previous) : std::vector<qint64>();
    const qint64 time = timeBefore(now, report.text, "duration_ms");
    if (state == InstanceState::Crashed && (times.empty() || std::abs(time - times.back()) > sameCrashUs))
        times.push_back(time);
    if (times.size() > crashesInLoop)
        times.erase(times.begin());
    auto object = parseCanonicalObject(report.text, maxStoredDepth);
    if (!object || times.empty())
        return;
    setCompact(*object, crashesMember, JsonMember::Type::Array,
               printCompactArray(times, [](qint64 one) { return jsonString(momentText(one)); }));
    report = printDocument(report.path, *std::move(object));
}

qint64 startOfCrashLoop(const Record &report)
{
    const std::vector<qint64> times = crashesIn(report);
    return times.empty() ? 0 : times.front();
}

qint64 endOfCrashLoop(const Record &report)
{
    const std::vector<qint64> times = crashesIn(report);
    if (times.size() < 2)
        return 0;
    if (times.size() == crashesInLoop && times.back() - times.front() <= maxCrashLoopUs)
        return times.back() + std::max(times.back() - times.front(), minCrashLoopUs);
    // A program that crashes late needs long for a third crash. One that crashes at once may only have started too
    // early.
    const qint64 gap = times.back() - times.at(times.size() - 2);
    return gap >= minCrashLoopUs && gap <= maxSecondCrashUs ? times.back() + 2 * gap : 0;
}

} // namespace nesoi
