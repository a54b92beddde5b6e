// SPDX-FileCopyrightText: 2026 The Nesoi authors
// SPDX-License-Identifier: Apache-2.0

#pragma once

#include "resource/document.h"

namespace nesoi
{

/// Parses the text of a schema: an object, `true` or `false`. Only its white space changes: unlike in other documents,
/// the top level keeps its order, too. Its keywords are not checked here, because that may take long.
KindTraits::Parse parseSchemaDocument;

} // namespace nesoi
