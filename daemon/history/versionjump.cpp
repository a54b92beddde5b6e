// SPDX-FileCopyrightText: 2026 The Nesoi authors
// SPDX-License-Identifier: Apache-2.0

#include "history/versionjump.h"

#include "history/historyaccess.h"
#include "storage/writer.h"

#include <QHash>

#include <algorithm>
#include <memory>
#include <optional>

namespace nesoi
{

namespace
{

constexpr qint64 maxConcurrentWritesUs = 5'000'000;

/// Follows the current versions through the rows of the data file, which are in the order of their arrival.
struct JumpScan {
    struct State {
        RecordVersion current{};
        std::optional<RecordVersion> jumpedFrom{};
    };

    void add(const VersionRow &row);
    [[nodiscard]] VersionJumps jumps() const;

    QHash<ResourcePath, State> applications;
    quint64 reached = 0;
};

void JumpScan::add(const VersionRow &row)
{
    const std::optional<ResourcePath> path = ResourcePath::fromKnownRecordText(row.path);
    if (!path || path->kind() != ResourceKind::Application)
        return;
    State &state = applications[*path];
    if (row.version > state.current) {
        const bool isJump = state.current != RecordVersion()
            && VersionJump::isBetween(state.current.time, row.version.time, row.replaces);
        state = {row.version, isJump ? std::optional(state.current) : std::nullopt};
    } else if (state.jumpedFrom && row.replaces == state.jumpedFrom->time) {
        state.jumpedFrom.reset(); // The node has copied the version that it had missed.
    }
}

VersionJumps JumpScan::jumps() const
{
    VersionJumps found;
    for (auto application = applications.cbegin(); application != applications.cend(); ++application) {
        if (const State &state = application.value(); state.jumpedFrom)
            found.push_back({application.key(), *state.jumpedFrom, state.current});
    }
    return found;
}

void continueJumpScan(HistoryAccess &access, const std::shared_ptr<JumpScan> &scan,
                      const std::function<void(VersionJumps &&)> &done)
{
    const RowFilter filter{.firstPath = "/app/", .lastPath = "/app0"}; // The digit follows the slash in ASCII.
    const auto reader = access.reader();
    const auto page = reader ? (*reader)->scan(filter, scan->reached) : reader.error();
    if (!page)
        return done(scan->jumps());
    for (const VersionRow &row : page->rows)
        scan->add(row);
    scan->reached = page->reached;
    if (page->reached >= page->last)
        return done(scan->jumps());
    access.post([&access, scan, done] { continueJumpScan(access, scan, done); });
}

/// Returns whether an overwritten version has the text from which it and its overwritten predecessors have started.
bool hasTextOfItsBase(std::span<const Version> lostAndOlder)
{
    const Version &lost = lostAndOlder.front();
    HybridTime next = lost.record->replaces;
    for (const Version &version : lostAndOlder.subspan(1)) {
        if (version.record->time != next)
            continue;
        if (!version.isOverwritten)
            return version.textHash == lost.textHash;
        next = version.record->replaces;
    }
    return false;
}

} // namespace

bool VersionJump::isBetween(HybridTime earlier, HybridTime later, HybridTime replaces)
{
    return replaces != earlier && later.toMicroseconds() - earlier.toMicroseconds() > maxConcurrentWritesUs;
}

VersionJump::Outcome VersionJump::outcomeIn(std::span<const Version> versions) const
{
    const auto versionOf = [](const Version &version) { return version.record->version(); };
    auto winner = std::ranges::find(versions, to, versionOf);
    const auto earlier = std::ranges::find(winner, versions.end(), from, versionOf);
    if (earlier == versions.end())
        return Outcome::Unknown;
    if (earlier->textHash == winner->textHash)
        return Outcome::NothingLost;
    if (earlier->isOverwritten)
        return hasTextOfItsBase({earlier, versions.end()}) ? Outcome::NothingLost : Outcome::ChangeLost;

    while (winner->record->replaces > from.time) {
        winner = std::ranges::find(winner + 1, earlier, winner->record->replaces,
                                   [](const Version &version) { return version.record->time; });
        if (winner == earlier)
            return Outcome::Unknown;
    }
    // The history marks nothing if two nodes have each created the application.
    const bool wasCreatedTwice = winner->record->replaces == HybridTime() && !earlier->record->isTombstone();
    return wasCreatedTwice && earlier->textHash != winner->textHash ? Outcome::ChangeLost : Outcome::NothingLost;
}

void scanForVersionJumps(HistoryAccess &access, const std::function<void(VersionJumps &&)> &done)
{
    if (access.writer.statistics().log.historyRows == 0)
        return done({});
    continueJumpScan(access, std::make_shared<JumpScan>(), done);
}

} // namespace nesoi
