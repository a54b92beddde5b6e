// SPDX-FileCopyrightText: 2026 The Nesoi authors
// SPDX-License-Identifier: Apache-2.0

#pragma once

#include "resource/document.h"

namespace nesoi
{

/// Reads the text of a schema. Its keywords are not checked here.
KindTraits::Parse parseSchemaDocument;

} // namespace nesoi
