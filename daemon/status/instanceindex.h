// SPDX-FileCopyrightText: 2026 The Nesoi authors
// SPDX-License-Identifier: Apache-2.0

#pragma once

#include "common/files/patches/patches.h"
#include "instances/instances.h"
#include "status/indexedhost.h"
#include "status/statusbudget.h"
#include "store/chunkedset.h"
#include "store/store.h"

#include <QSet>

#include <array>
#include <map>
#include <vector>

namespace nesoi
{

struct IndexedApplication;

enum class InstancePresence : quint8 {
    Live,
    Absent, ///< It reports why it does not serve, and has not crashed.
    Crashed,
    Other, ///< It only shows that its service uses the application.
};

/// The hosts that report the same versions of one application. It is never empty.
class HostGroup
{
public:
    [[nodiscard]] qsizetype size() const { return qsizetype(m_hosts.size()); }
    [[nodiscard]] QByteArray first() const; ///< The first path.
    [[nodiscard]] bool hasHostIn(const QByteArray &service) const; ///< service: its path.
    [[nodiscard]] bool hasHostThat(const std::function<bool(const ResourcePath &)> &matches) const;

private:
    friend class InstanceIndex;

    ChunkedSet<const IndexedHost *, IndexedHost::ByPath> m_hosts;
    IndexedApplication *m_application = nullptr;
    const ReportedVersions *m_versions = nullptr; ///< Its key there.
    quint32 m_entrants = 0; ///< Equal to size(), except during InstanceIndex::put().
    InstancePresence m_presence = InstancePresence::Live;
    StatusBudget::Share m_share;
};

/// What the InstanceIndex keeps of an application that has instances.
struct IndexedApplication {
    using Groups = std::map<ReportedVersions, HostGroup>;

    struct Service {
        qint64 instances = 0;
        StatusBudget::Share share{};
    };

    ResourcePath path;
    StatusBudget::Share share{};
    std::array<Groups, size_t(InstancePresence::Other) + 1> groups{};
    std::map<QByteArray, Service> services{}; ///< By their paths.
    std::map<qint64, qint64> startTimeouts{}; ///< Those above the default, with the numbers of their instances.
    qint64 oldInstances = 0; ///< The live ones with IndexedHost::Traits::patchNames.
};

/// The instances that use each application, grouped by the versions that they report. With it, a change of an
/// application costs as much as its groups, however many instances it has.
///
/// Memory: a host needs 32 bytes and its path, and 18 bytes for each application. All that exceeds 256 bytes for a host
/// comes from the StatusBudget, and so do 800 bytes for each application, 350 for each group and 250 for each service
/// of an application. These figures include what the other parts of the status keep for them.
///
/// Threads: one.
class InstanceIndex
{
public:
    using Groups = IndexedApplication::Groups;

    InstanceIndex(const Store &store, StatusBudget &budget);

    /// Returns the applications for which the instance has counted before, or counts now.
    [[nodiscard]] QSet<ResourcePath> put(const ResourcePath &host, const std::optional<Instance> &instance,
                                         const ReportedVersions::Map &reported);

    /// Returns whether a service has instances of the application, in any state but stopped. service: its path.
    [[nodiscard]] bool isUsedIn(const ResourcePath &application, const QByteArray &service) const
    {
        return find(application).services.contains(service);
    }
    /// Returns those of these services that the application isUsedIn(). It looks through the smaller of the two sets.
    [[nodiscard]] QByteArrayList servicesOf(const ResourcePath &application, const QSet<QByteArray> &among) const;
    [[nodiscard]] const Groups &groupsOf(const ResourcePath &application) const; ///< Of live hosts.
    /// The numbers of an application's instances that report why they do not serve.
    struct Absent {
        qint64 total
            = 0; ///< A crashed instance may have been replaced, so it counts only if it knows the stored version.
        qint64 refusing = 0;
        qint64 held = 0;
        qint64 heldWith = 0; ///< A version that those run
        std::vector<const HostGroup *> groupsWithout{}; ///< Those that are `refusing` or `held`
    };
    [[nodiscard]] Absent absentOf(const Record &application) const;
    [[nodiscard]] std::vector<ResourcePath> applicationsOf(const ResourcePath &host) const; ///< Only of a live host.
    /// Returns the longest Instance::startTimeout() of an application's instances, in any state but stopped.
    [[nodiscard]] qint64 startTimeoutOf(const ResourcePath &application) const;

    struct FilePatchNames {
        PatchNames all;
        PatchNames dependingOnSpelling;
    };
    struct Ignoring {
        qint64 count = 0;
        QByteArray firstHost{};
    };
    /// Compat(0.4.0): Returns whether live instances are too old for some patches.
    [[nodiscard]] bool hasOldInstances(const ResourcePath &application) const
    {
        return find(application).oldInstances > 0;
    }
    /// Compat(0.4.0): Returns the instances that have one of these patches, but are too old for it.
    [[nodiscard]] Ignoring hostsIgnoring(const ResourcePath &application, const FilePatchNames &patches) const;

private:
    [[nodiscard]] const IndexedApplication &find(const ResourcePath &application) const;
    [[nodiscard]] const IndexedHost *findHost(const ResourcePath &host) const;
    [[nodiscard]] std::vector<HostGroup *> enterGroups(const Instance &instance, const ReportedVersions::Map &reported);
    [[nodiscard]] HostGroup *enterGroup(const ResourcePath &application, const ResourcePath &service,
                                        InstancePresence presence, const ReportedVersions &versions);
    void leaveGroup(HostGroup &group, const ResourcePath &service);
    [[nodiscard]] bool addHost(const Instance &instance, std::span<HostGroup *const> groups);
    void removeHost(const IndexedHost &host, const ResourcePath &service);
    static void count(const IndexedHost::Traits &traits, HostGroup &group, qint64 change);

    const Store &m_store;
    StatusBudget &m_budget;
    std::map<QByteArray, IndexedApplication> m_applications; ///< By their paths.
    ChunkedSet<std::unique_ptr<IndexedHost>, IndexedHost::ByPath> m_hosts; ///< Each is in some group.
};

} // namespace nesoi
