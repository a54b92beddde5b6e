// SPDX-FileCopyrightText: 2026 The Nesoi authors
// SPDX-License-Identifier: Apache-2.0

#include "rollout/victoriametrics.h"

#include <QRegularExpression>
#include <QStringList>

using namespace Qt::StringLiterals;

namespace nesoi
{

namespace
{

/// Finds each NAME{LABELS}[NUMBERms] outside of strings and comments, and captures its number.
QRegularExpressionMatchIterator findRangeSelectors(const QString &query)
{
    static const QString text = uR"re((?:"(?:[^"\\]++|\\.)*+"|'(?:[^'\\]++|\\.)*+'|`[^`]*+`|#.*+))re"_s;
    static const QString labels = uR"re(\{(?:%1|[^}])*+\})re"_s.arg(text);
    static const QRegularExpression selector(
        uR"re(%1(*SKIP)(*FAIL)|(?:[\w:.]++\s*(?:%2)?|%2)\s*\[\s*(\d+)ms\s*\])re"_s.arg(text, labels));
    return selector.globalMatch(query);
}

} // namespace

QByteArray scrapeIntervalQuery(const QByteArray &query)
{
    QStringList intervals;
    for (const QRegularExpressionMatch &selector : findRangeSelectors(QString::fromUtf8(query)))
        intervals.append("nesoi_interval("_L1 + selector.captured() + u')');
    intervals.removeDuplicates();
    return "WITH (nesoi_interval(r) = max(scrape_interval(r) if (count_over_time(r) > 1)) "
           "or count(rate(r), count_over_time(r)) * Inf) max("
        + intervals.join(u',').toUtf8() + ')';
}

std::optional<QByteArray> shortenRanges(const QByteArray &query, double seconds)
{
    const QString original = QString::fromUtf8(query);
    QString shortened;
    qsizetype copied = 0;
    for (const QRegularExpressionMatch &selector : findRangeSelectors(original)) {
        const double milliseconds = selector.captured(1).toDouble() - (seconds * 1000);
        if (milliseconds < 1)
            return std::nullopt;
        shortened
            += original.sliced(copied, selector.capturedStart(1) - copied) + QString::number(milliseconds, 'f', 0);
        copied = selector.capturedEnd(1);
    }
    return shortened.append(original.sliced(copied)).toUtf8();
}

QString withoutQuotedQuery(const QString &error)
{
    static const QRegularExpression beginning(uR"(\Aerror when executing query=.* for \(time=\d+, step=\d+\): )"_s);
    return QString(error).remove(beginning);
}

bool isMetricsQlSyntaxError(const QString &error)
{
    static const QRegularExpression words(
        u"unparsed data|unknown func|unsupported function|unexpected number of args|cannot expand WITH"_s);
    return error.contains(words);
}

} // namespace nesoi
