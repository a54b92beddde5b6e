// SPDX-FileCopyrightText: 2026 The Nesoi authors
// SPDX-License-Identifier: Apache-2.0

#pragma once

#include "editor/pane/codepane.h"

namespace nesoi
{

/// Indents a text while the user types. A new line gets the indentation of the previous one, or more after an opening
/// bracket. A closing bracket at the beginning of a line is moved to the indentation of its opening bracket. If the
/// user presses Enter between two brackets, the closing one gets a line of its own.
void indentWhileTyping(CodePane &pane);

} // namespace nesoi
