// SPDX-FileCopyrightText: 2026 The Nesoi authors
// SPDX-License-Identifier: Apache-2.0

#pragma once

#include <QByteArray>
#include <QString>

#include <optional>

namespace nesoi
{

// Where VictoriaMetrics differs from Prometheus. Its rate() and increase() also use the last sample before a range,
// which is from before the change. So the ranges of {{elapsed}} must be one scrape interval shorter for it. These are
// the ranges in milliseconds: see fillQuery().

/// Returns a query for the longest scrape interval in such ranges, in seconds. There must be one. Its
/// result is infinite if a selector has series, but none with two samples in the range.
[[nodiscard]] QByteArray scrapeIntervalQuery(const QByteArray &query);

/// Returns the query with shorter ranges, or nothing if one of them would be empty.
[[nodiscard]] std::optional<QByteArray> shortenRanges(const QByteArray &query, double seconds);

/// Returns an error without its beginning, if that only repeats the query.
[[nodiscard]] QString withoutQuotedQuery(const QString &error);

/// Returns whether an error is about the text of the query. All errors of VictoriaMetrics have the same type.
[[nodiscard]] bool isMetricsQlSyntaxError(const QString &error);

} // namespace nesoi
