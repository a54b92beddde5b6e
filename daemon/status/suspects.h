// SPDX-FileCopyrightText: 2026 The Nesoi authors
// SPDX-License-Identifier: Apache-2.0

#pragma once

#include "store/store.h"

#include <QHash>
#include <QJsonObject>

#include <vector>

namespace nesoi
{

/// Returns the change if it came shortly before a failure and after the suspect, otherwise the suspect. Both may be
/// null. The first version of an application is no change.
[[nodiscard]] RecordPointer laterSuspect(const RecordPointer &suspect, const RecordPointer &change, qint64 failedAt);

/// The first bad change of each application. Later changes build on it and fail, too, but undoing them would not help.
/// Times and versions are microseconds since 1970.
///
/// Memory: 150 to 400 bytes for a stored application that has had instances, and 500 bytes and the reason of its change
/// once it was blamed.
///
/// Threads: one.
class Suspects
{
public:
    explicit Suspects(const Store &store)
        : m_store(store)
    {
    }

    // These two return the details of an entry.
    /// Instances have refused a version, and run an earlier one.
    [[nodiscard]] QJsonObject blameRefusal(const Record &application, qint64 working);
    /// Instances fail with a version. isOutage: none of their service serves. A change that is undone gets no
    /// blame.
    [[nodiscard]] QJsonObject blameFailure(const Record &application, bool isOutage);

    /// Notes the newest version that live instances run without a refusal, or 0. If that may be a repair, returns when
    /// to call it again.
    std::optional<qint64> noteRunning(const Record &application, qint64 version, qint64 now);
    /// A version that has run until the next change counts as a repair, too.
    void noteChange(const ResourcePath &application);
    /// Returns the textHashOf() a recent version of an application that has had instances, or 0.
    [[nodiscard]] quint64 hashOf(const ResourcePath &application, qint64 version) const;

private:
    struct Suspect {
        qint64 version = 0;
        qint64 working = 0;
        QJsonObject change{}; ///< Its time and its author; empty if this node has not seen the first bad change.
        std::optional<qint64> repairedAt{}; ///< Set while this version or a later one runs.
        qint64 repairedWith = 0; ///< The version that has run since.
        bool isRepaired = false;
    };

    struct VersionHash {
        qint64 version;
        quint64 hash;
    };

    void rememberHash(const Record &application);
    [[nodiscard]] static Suspect suspectOf(const Record &application, qint64 working);
    [[nodiscard]] QJsonObject detailsOf(const Suspect &suspect, const ResourcePath &application) const;

    const Store &m_store;
    QHash<ResourcePath, Suspect> m_suspects; ///< By application.
    QHash<ResourcePath, std::vector<VersionHash>> m_hashes; ///< For hashOf(), ordered by version. None is empty.
};

} // namespace nesoi
