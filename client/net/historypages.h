// SPDX-FileCopyrightText: 2026 The Nesoi authors
// SPDX-License-Identifier: Apache-2.0

#pragma once

#include "base/document.h"
#include "common/values/value.h"
#include "net/nodes.h"

#include <functional>
#include <map>
#include <optional>
#include <string>

namespace nesoi::client
{

inline constexpr const char *incompleteHistoryWarning
    = "Warning: the list may be incomplete, because some versions are no longer kept, or a node has not responded.";

/// Calls a function with each entry of GET /history, the newest first, until it returns false. Logs what is missing or
/// has failed, and returns the exit code.
///
/// parameters: such as "&keys=true". attribute: one that they add to each entry; may be empty.
int forEachHistoryEntry(Nodes &nodes, const std::string &path, const std::string &parameters,
                        const std::string &attribute, const std::function<bool(const ConfigValue &)> &function);

/// Returns the versionName() of the version with this short name, or logs why there is none and returns the exit code.
Result<std::string, int> resolveShortVersion(Nodes &nodes, const std::string &path, const std::string &name);
/// Replaces the short name in a path such as /app/shop/config/history/3f9c2ab. Returns the exit code.
int resolveVersionInPath(Nodes &nodes, std::string &path);

/// Return the two requests of readVersionAt(), or an empty string. list: the response to the first one.
std::string historyTargetAt(const std::string &path, const std::string &time);
std::string versionTargetIn(const HttpResponse &list, const std::string &path, const std::string &time);
/// Reads the version of a resource that has exactly this `updated_at`. Returns nothing if the history lacks it.
std::optional<HttpResponse> readVersionAt(Nodes &nodes, const std::string &path, const std::string &time);

/// Reads the versions of an application that instances name, including candidates. It reads each of them once.
class ApplicationVersions
{
public:
    using Document = Result<ConfigValue, Error>;

    ApplicationVersions(Nodes &nodes, std::string path);

    [[nodiscard]] const Document &stored() const { return m_stored; }
    const Document &at(const std::string &time);

private:
    Document read(const std::string &time);

    Nodes &m_nodes;
    std::string m_path;
    Document m_stored;
    std::map<std::string, Document> m_versions;
};

} // namespace nesoi::client
