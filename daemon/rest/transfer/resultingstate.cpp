// SPDX-FileCopyrightText: 2026 The Nesoi authors
// SPDX-License-Identifier: Apache-2.0

#include "rest/transfer/resultingstate.h"

#include "resource/schemaviolations.h"
#include "rest/schemas/schemachecker.h"

#include <algorithm>
#include <ranges>

namespace nesoi
{

Problem inFile(Problem problem, const QByteArray &path)
{
    constexpr qsizetype maxShown = 1024;
    problem.detail = QString::fromUtf8(path.left(maxShown)).toUtf8() + ": " + problem.detail;
    problem.pointer = "/resources" + (path.size() > maxShown ? "" : pointerStep(path) + problem.pointer);
    return problem;
}

void ResultingState::note(const PendingWrite &write)
{
    if (write.path().kind() == ResourceKind::Application && !m_unchanged.contains(write.path()))
        m_applications.insert(write.path());
    if (write.path().kind() == ResourceKind::Schema && !m_unchanged.contains(write.path()))
        m_schemas.emplace(write.path(), write);
}

void ResultingState::noteUnchanged(const ResourcePath &path)
{
    if (SchemaCheck::appliesTo(path))
        m_unchanged.insert(path);
}

bool ResultingState::needsApplications(const Store &store) const
{
    const auto applies = [&](const ResourcePath &schema) {
        return m_applications.contains(schema.subject()) && needsCheck(store, schema.subject());
    };
    return std::ranges::any_of(std::views::keys(m_schemas), applies)
        || std::ranges::any_of(store.liveRecords(ResourceKind::Schema), applies,
                               [](const RecordPointer &record) { return record->path(); });
}

bool ResultingState::needsCheck(const Store &store, const ResourcePath &application) const
{
    const ResourcePath schema = application.part(ResourceKind::Schema);
    if (const auto changed = m_schemas.find(schema); changed != m_schemas.end())
        return changed->second.way != PendingWrite::Way::Restore;
    return store.holds(schema) && !m_unchanged.contains(schema);
}

std::optional<Problem> ResultingState::checkApplication(const PendingWrite &write)
{
    const Document &document = write.request.document;
    if (write.request.isDeletion() || !m_applications.contains(write.path())
        || !needsCheck(write.node.store, write.path()))
        return std::nullopt;
    if (const auto schema = m_schemas.find(write.path().part(ResourceKind::Schema)); schema != m_schemas.end())
        return run(write, SchemaCheck::ofPair(schema->second.request.document, document));
    return run(write, SchemaCheck::of(document, write.node.store, hasHiddenCounterpart(write.access, write.path())));
}

std::optional<Problem> ResultingState::checkSchema(const PendingWrite &write)
{
    // A change of the application ends its rollout and its proposal.
    if (write.request.isDeletion() || m_applications.contains(write.path().subject()))
        return std::nullopt;
    const SchemaCheck check
        = SchemaCheck::of(write.request.document, write.node.store, hasHiddenCounterpart(write.access, write.path()));
    if (write.way != PendingWrite::Way::Restore)
        return run(write, check);
    for (const RecordPointer &other : check.counterparts) { // One by one, because the refusal names the cause.
        if (m_unchanged.contains(other->path()))
            continue;
        if (auto problem = run(write, {check.path, check.text, {other}}))
            return problem;
    }
    return std::nullopt;
}

std::optional<Problem> ResultingState::run(const PendingWrite &write, const SchemaCheck &check)
{
    auto problem = write.node.schemaChecker->run(check, SchemaChecker::Effort::Full);
    if (write.way == PendingWrite::Way::Restore) {
        if (!problem)
            return std::nullopt;
        const ResourcePath other = check.counterparts.front()->path();
        const bool isCandidate = other.kind() == ResourceKind::Rollout || other.kind() == ResourceKind::Proposal;
        problem->detail.prepend(
            write.path().text() + " of the backup does not fit " + other.text()
            + (isCandidate ? ": abort or reject that change first. "
                           : ", which this restore would keep: change or delete that first, or restore both with "
                             "--prune. "));
        return problem;
    }
    if (problem)
        return inFile(*problem, problem->type == "bad-schema" ? check.path.text() : write.path().text());
    if (!check.counterparts.empty() && !check.hasHiddenCounterpart) {
        const QByteArrayView other = check.counterparts.front()->body();
        if (check.isOfSchema() ? warnOfSkippedRules(check.text, other) : warnOfSkippedRules(other, check.text))
            m_unchecked.add(check.path.subject().text());
    }
    return std::nullopt;
}

} // namespace nesoi
