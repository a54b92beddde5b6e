// SPDX-FileCopyrightText: 2026 The Nesoi authors
// SPDX-License-Identifier: Apache-2.0

#pragma once

#include "common/files/patches/patches.h"
#include "instances/instances.h"
#include "store/store.h"

#include <QHash>
#include <QMap>
#include <QSet>

#include <map>
#include <set>
#include <vector>

namespace nesoi
{

/// The live hosts that use each application, grouped by the versions that they report. With it, a change of an
/// application costs as much as its groups, however many instances it has.
///
/// Threads: one.
class InstanceIndex
{
public:
    using Groups = std::map<ReportedVersions, std::set<QByteArray>>; ///< With the paths of their hosts. None is empty.

    /// Returns the applications that the instance has named before, or names now.
    [[nodiscard]] QSet<ResourcePath> put(const Store &store, const ResourcePath &host,
                                         const std::optional<Instance> &instance,
                                         const ReportedVersions::Map &reported);

    /// Returns whether a service has instances of the application, in any state but stopped. service: its path.
    [[nodiscard]] bool isUsedIn(const ResourcePath &application, const QByteArray &service) const
    {
        return m_services.value(application).contains(service);
    }
    /// Returns those of these services that the application isUsedIn(). It looks through the smaller of the two sets.
    [[nodiscard]] QByteArrayList servicesOf(const ResourcePath &application, const QSet<QByteArray> &among) const;
    [[nodiscard]] const Groups &groupsOf(const ResourcePath &application) const;
    /// The numbers of an application's instances that report why they do not serve.
    struct Absent {
        qint64 total
            = 0; ///< A crashed instance may have been replaced, so it counts only if it knows the stored version.
        qint64 refusing = 0;
        qint64 held = 0;
        qint64 heldWith = 0; ///< A version that those run
        std::vector<QByteArray> hostsWithout{}; ///< The paths of those that are `refusing` or `held`
    };
    [[nodiscard]] Absent absentOf(const Record &application) const;
    [[nodiscard]] std::vector<ResourcePath> applicationsOf(const ResourcePath &host) const; ///< Only of a live host.
    /// Returns the longest Instance::startTimeout() of an application's instances, in any state but stopped.
    [[nodiscard]] qint64 startTimeoutOf(const ResourcePath &application) const;
    struct FilePatchNames {
        PatchNames all;
        PatchNames dependingOnSpelling;
    };
    /// Compat(0.4.0): Returns the paths of the instances that have one of these patches, but are too old for it.
    [[nodiscard]] QByteArrayList hostsIgnoring(const ResourcePath &application, const FilePatchNames &patches) const;

private:
    struct OldInstance {
        PatchCombination patches;
        bool patchesOnlyJson = false;
    };

    /// The tokens of the hosts that name an application without the permission to read it, as they were at the last
    /// heartbeat. The Store forgets the rules of a revoked token.
    QHash<QByteArray, std::shared_ptr<const Token>> m_forbidden;
    QHash<ResourcePath, QMap<QByteArray, OldInstance>> m_oldInstances;
    QHash<ResourcePath, Groups> m_applications;
    QHash<ResourcePath, Groups> m_absent; ///< Without m_crashed
    QHash<ResourcePath, Groups> m_crashed;
    QHash<ResourcePath, QHash<QByteArray, qint64>> m_services; ///< With the numbers of their instances.
    QHash<QByteArray, std::vector<std::pair<ResourcePath, ReportedVersions>>> m_hosts; ///< None is empty.
    QHash<QByteArray, qint64> m_slowHosts; ///< Those of m_hosts whose start timeout is above the default, with it.
    QHash<ResourcePath, std::multiset<qint64>> m_startTimeouts; ///< The same by application. None is empty.
};

} // namespace nesoi
