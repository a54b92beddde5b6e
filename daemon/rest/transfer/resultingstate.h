// SPDX-FileCopyrightText: 2026 The Nesoi authors
// SPDX-License-Identifier: Apache-2.0

#pragma once

#include "resource/somenames.h"
#include "rest/writes/pendingwrite.h"
#include "store/schemacheck.h"

#include <QRandomGenerator>
#include <QSet>

#include <map>
#include <optional>

namespace nesoi
{

/// The first few paths for a warning.
using SomePaths = SomeNames<5>;

/// Returns a Problem of a resource as one of the whole exported file.
[[nodiscard]] Problem inFile(Problem problem, const QByteArray &path);

/// The check of schemas for an import or a restore. It judges the state after all writes, whatever their order.
///
/// An application and its schema are not compared if both are in a backup: the cluster has had them together.
class ResultingState
{
public:
    /// Takes each write first. It keeps the schemas, but only hashes of the paths of applications.
    void note(const PendingWrite &write);
    /// Takes a resource of a backup whose content the cluster has, before any write of it.
    void noteUnchanged(const ResourcePath &path);

    /// Returns whether checkApplication() must get all writes once more.
    [[nodiscard]] bool needsApplications(const Store &store) const;
    [[nodiscard]] std::optional<Problem> checkApplication(const PendingWrite &write);
    /// Checks one of schemas() against the application and the candidates that stay.
    [[nodiscard]] std::optional<Problem> checkSchema(const PendingWrite &write);

    [[nodiscard]] const std::map<ResourcePath, PendingWrite> &schemas() const { return m_schemas; }
    /// Returns the applications of an import to which the rules of their schemas do not apply.
    [[nodiscard]] const SomePaths &unchecked() const { return m_unchecked; }

private:
    /// Needs about 20 bytes for each path.
    class PathSet
    {
    public:
        void insert(const ResourcePath &path) { m_hashes.insert(qHash(path.text(), m_seed)); }
        [[nodiscard]] bool contains(const ResourcePath &path) const
        {
            return m_hashes.contains(qHash(path.text(), m_seed));
        }

    private:
        QSet<size_t> m_hashes;
        size_t m_seed = QRandomGenerator::global()->generate64();
    };

    [[nodiscard]] bool needsCheck(const Store &store, const ResourcePath &application) const;
    [[nodiscard]] std::optional<Problem> run(const PendingWrite &write, const SchemaCheck &check);

    std::map<ResourcePath, PendingWrite> m_schemas; ///< Those that change or are deleted.
    PathSet m_applications; ///< The same.
    PathSet m_unchanged; ///< Applications and schemas.
    SomePaths m_unchecked;
};

} // namespace nesoi
