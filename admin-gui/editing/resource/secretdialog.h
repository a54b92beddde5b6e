// SPDX-FileCopyrightText: 2026 The Nesoi authors
// SPDX-License-Identifier: Apache-2.0

#pragma once

#include "resource/resourcepath.h"

class QWidget;

namespace nesoi
{

class ClusterClient;
struct SendOutcome;

/// Shows the new secret of a token, so that the user can copy it or save it as a context file. Nodes store only its
/// hash and never return it again. Does nothing if there is no secret. client: null if it has left the cluster of the
/// token.
void showSecret(const ClusterClient *client, const ResourcePath &token, const SendOutcome &outcome, QWidget *parent);

} // namespace nesoi
