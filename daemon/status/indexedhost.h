// SPDX-FileCopyrightText: 2026 The Nesoi authors
// SPDX-License-Identifier: Apache-2.0

#pragma once

#include "resource/resourcepath.h"

#include <memory>
#include <span>
#include <string_view>

namespace nesoi
{

class HostGroup;

/// What the InstanceIndex keeps of a host. It does not point to the record, which each heartbeat may replace.
///
/// Like a Record, it is one block of memory: these 16 bytes, a pointer to each of its groups, and its texts.
class alignas(void *) IndexedHost
{
public:
    struct Traits {
        qint64 startTimeout = 0; ///< Instance::startTimeout(), or 0 if that is the default.
        /// Compat(0.4.0): The patchNames() of a live instance that may ignore patches, each after a line break.
        std::string_view patchNames{};
        bool patchesOnlyJson = false;
    };

    /// Orders pointers to hosts.
    struct ByPath {
        bool operator()(const auto &left, const auto &right) const { return left->path() < right->path(); }
    };

    /// groups: ordered by their applications.
    [[nodiscard]] static std::unique_ptr<IndexedHost> create(const ResourcePath &path,
                                                             std::span<HostGroup *const> groups, const Traits &traits);
    Q_DISABLE_COPY_MOVE(IndexedHost)

    [[nodiscard]] std::string_view path() const { return {texts(), m_pathSize}; }
    [[nodiscard]] std::span<HostGroup *const> groups() const
    {
        return {static_cast<HostGroup *const *>(static_cast<const void *>(this + 1)), m_groupCount};
    }
    [[nodiscard]] Traits traits() const;

    /// The default one would be told a wrong size.
    static void operator delete(void *block) { ::operator delete(block); } // NOLINT(misc-new-delete-overloads)

private:
    IndexedHost(const ResourcePath &path, std::span<HostGroup *const> groups, const Traits &traits);

    [[nodiscard]] const char *texts() const
    {
        return static_cast<const char *>(static_cast<const void *>(groups().data() + m_groupCount));
    }

    const quint32 m_groupCount;
    const quint32 m_startSeconds;
    const quint32 m_patchNamesSize;
    const quint16 m_pathSize;
    const bool m_patchesOnlyJson;
};

} // namespace nesoi
