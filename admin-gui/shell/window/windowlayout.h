// SPDX-FileCopyrightText: 2026 The Nesoi authors
// SPDX-License-Identifier: Apache-2.0

#pragma once

#include <QList>

class QHeaderView;
class QSettings;
class QWidget;

namespace nesoi
{

// Functions that save and restore the splitters of a page, the columns of its tables and the chosen tabs.
// The settings identify all of them by their objectName(). Those without a name are not saved.

/// The settings identify the page by its objectName().
void saveLayout(QSettings &settings, const QWidget &page);
void restoreLayout(QSettings &settings, const QWidget &page);
/// Compat(preview): lets restoreLayout() use the settings of a release in which this table had fewer columns. columns:
/// the present numbers of the columns of that release.
void setEarlierColumns(QHeaderView &header, const QList<int> &columns);

} // namespace nesoi
