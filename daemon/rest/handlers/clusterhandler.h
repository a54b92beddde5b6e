// SPDX-FileCopyrightText: 2026 The Nesoi authors
// SPDX-License-Identifier: Apache-2.0

#pragma once

#include "backup/backupservice.h"
#include "gossip/changecounter.h"
#include "gossip/clusterview.h"
#include "http/response.h"

#include <QByteArray>

#include <optional>

namespace nesoi
{

struct ApiCall;

/// POST /cluster/leave: stops the node as SIGTERM does.
std::optional<Response> postLeave(const ApiCall &call);
std::optional<Response> deleteMember(const ApiCall &call);
std::optional<Response> putVoters(const ApiCall &call);
std::optional<Response> deleteVoters(const ApiCall &call);
/// Compat(preview): POST /cluster/catch-up, which only nodes of wire format 1 send: refuses it, and logs that such a
/// node exists.
std::optional<Response> postCatchUp(const ApiCall &call);

/// Returns the body of GET /cluster. Numbers are finite and rounded to thousandths; phi is at most 300.
[[nodiscard]] QByteArray toText(const ClusterView &view, const ChangeCounter &changes,
                                const std::optional<BackupService::Status> &backups = {});

} // namespace nesoi
