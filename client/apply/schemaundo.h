// SPDX-FileCopyrightText: 2026 The Nesoi authors
// SPDX-License-Identifier: Apache-2.0

#pragma once

#include "common/values/secretreferences.h"
#include "common/values/value.h"
#include "net/nodes.h"

#include <functional>
#include <optional>
#include <string>
#include <vector>

namespace nesoi::client
{

/// Brings back the schema of an earlier version of an application, if the present schema refuses that version and the
/// two were changed together.
class SchemaUndo
{
public:
    /// Looks for that schema. earlier: has the version of the application. pins: those that its write names.
    /// firstKept: the versionName() from which on changes stay, also those of the schema; empty if none stays.
    SchemaUndo(Nodes &nodes, std::string application, const HttpResponse &earlier, const SecretPins &pins,
               const std::string &firstKept);

    /// Returns the violations if the present schema refuses the version, and no other one returns with it.
    [[nodiscard]] const std::optional<HttpResponse> &refusal() const { return m_refusal; }
    /// Returns the commands that help against refusal().
    [[nodiscard]] std::string advice() const;
    /// Returns how the schema changes, or no line.
    [[nodiscard]] std::vector<std::string> describe(bool showsSecrets) const;

    /// Calls a function that changes the application, while a bridge allows both of its versions. The earlier schema
    /// follows if it succeeds. Both return an exit code.
    int run(const std::function<int()> &change, bool printsJson);
    /// Returns the exit code with which a node would refuse the bridge of run(), or else Success.
    int checkBridge();

private:
    HttpResponse get(const std::string &path) { return sendAndWait(m_loop, m_nodes, comparisonRequest(path)); }
    HttpResponse check(const ConfigValue &schema);
    bool findEarlierSchema(const std::string &since, const std::string &firstKept);
    int write(const ConfigValue &schema);
    [[nodiscard]] std::string command() const;

    EventLoop m_loop;
    Nodes &m_nodes;
    std::string m_application; ///< Its path
    std::string m_path; ///< Of the schema
    std::string m_checkTarget;
    std::string m_document;
    ConfigValue m_present;
    std::string m_etag; ///< Of the stored schema
    ConfigValue m_earlier;
    std::string m_version; ///< Of m_earlier; empty if there is none
    bool m_isNeeded = false;
    std::optional<HttpResponse> m_refusal;
};

} // namespace nesoi::client
