// SPDX-FileCopyrightText: 2026 The Nesoi authors
// SPDX-License-Identifier: Apache-2.0

#pragma once

#include "editing/pagecontext.h"

#include <functional>

class QWidget;

namespace nesoi
{

class ResourceBrowser;

/// Calls a function with the path of a file that the user drops anywhere on the window of a widget.
void acceptDroppedFiles(QWidget &widget, std::function<void(const QString &file)> dropped);

/// Makes applications from configurations: from a file that is dropped on the window or imported, and from a text that
/// is pasted into the list. A dropped export is imported. context: must outlive the browser.
void acceptConfigurations(ResourceBrowser &applications, PageContext &context);

} // namespace nesoi
