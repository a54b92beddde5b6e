// SPDX-FileCopyrightText: 2026 The Nesoi authors
// SPDX-License-Identifier: Apache-2.0

#pragma once

#include "base/configuration.h"
#include "net/offline.h"

#include <optional>
#include <string>
#include <vector>

namespace nesoi::client
{

/// What --keep-edits remembers about one file, also for the next run: its base, and the edits of earlier versions, to
/// which a rollback or a fallback may return.
class EditMemory
{
public:
    /// What nesoi has given the file. Any other content of the file is an edit of it.
    struct Base {
        std::string bytes;
        ConfigFormat format = ConfigFormat::Text;
        std::string version; ///< Empty if it is not known
        std::string position; ///< See recordPosition(); may be empty

        bool operator==(const Base &) const = default;
    };

    explicit EditMemory(std::string path);

    void load();
    /// Deletes what an earlier run has remembered.
    void remove() const { sideFile().remove(); }
    /// Returns whether no run has remembered anything yet.
    [[nodiscard]] bool isNew() const { return m_isNew; }

    /// Returns nothing during a write, and if a kill has interrupted that.
    [[nodiscard]] const std::optional<Base> &base() const { return m_base; }
    /// Call it before the file gets other bytes. edit: what the file has now, if that differs from the base.
    void leaveBase(const std::optional<std::string> &edit, const std::string &nextVersion);
    /// Returns the edit that the file had when it left this version. Without a version, equal bytes suffice.
    [[nodiscard]] std::optional<std::string> earlierEditOf(const Configuration &content) const;
    /// The file has this base now, or an edit of it. Forgets the earlier edits of these bytes.
    void setBase(Base base);

private:
    struct Edit {
        std::string baseChecksum;
        std::string version;
        std::string bytes;
    };

    [[nodiscard]] bool save();
    [[nodiscard]] SideFile sideFile() const { return {m_path, "base"}; }

    std::string m_path;
    std::optional<Base> m_base;
    std::vector<Edit> m_earlierEdits; ///< The oldest one first
    bool m_isNew = true;
    bool m_hasWarned = false;
};

} // namespace nesoi::client
