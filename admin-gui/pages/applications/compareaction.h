// SPDX-FileCopyrightText: 2026 The Nesoi authors
// SPDX-License-Identifier: Apache-2.0

#pragma once

class QAction;

namespace nesoi
{

struct PageContext;
class ResourceBrowser;

/// Adds the action that compares one or two selected applications to the menus of their list and editor.
QAction *addCompareAction(ResourceBrowser &browser, const PageContext &context);

} // namespace nesoi
