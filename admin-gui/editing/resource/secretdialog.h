// SPDX-FileCopyrightText: 2026 The Nesoi authors
// SPDX-License-Identifier: Apache-2.0

#pragma once

#include "resource/resourcepath.h"

#include <QString>

class QWidget;

namespace nesoi
{

/// Shows the secret of a token that was just created, so that the user can copy it. Nodes store only its hash and never
/// return it again. Does nothing if the secret is empty.
void showSecret(const ResourcePath &token, const QString &secret, QWidget *parent);

} // namespace nesoi
