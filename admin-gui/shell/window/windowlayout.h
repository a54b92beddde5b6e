// SPDX-FileCopyrightText: 2026 The Nesoi authors
// SPDX-License-Identifier: Apache-2.0

#pragma once

#include <QList>

class QHeaderView;
class QMainWindow;
class QSettings;
class QWidget;

namespace nesoi
{

// Functions that save and restore the size and position of the window, its splitters, the columns of its tables
// and the chosen tabs. The settings identify all of them by their objectName(). Those without a name are not saved.

void saveWindow(QSettings &settings, const QMainWindow &window);
/// Returns false if nothing was saved, as at the first start.
bool restoreWindow(QSettings &settings, QMainWindow &window);

/// The settings identify the page by its objectName().
void saveLayout(QSettings &settings, const QWidget &page);
void restoreLayout(QSettings &settings, const QWidget &page);
/// Compat(preview): lets restoreLayout() use the settings of a release in which this table had fewer columns. columns:
/// the present numbers of the columns of that release.
void setEarlierColumns(QHeaderView &header, const QList<int> &columns);

} // namespace nesoi
