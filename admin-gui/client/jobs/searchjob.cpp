// SPDX-FileCopyrightText: 2026 The Nesoi authors
// SPDX-License-Identifier: Apache-2.0

#include "client/jobs/searchjob.h"

#include <QJsonArray>
#include <QJsonDocument>
#include <QJsonObject>

#include <utility>

using namespace Qt::StringLiterals;

namespace nesoi
{

namespace
{

constexpr int partSize = 250; ///< Maximum number of resources per response.

/// Returns each line once, although neighbouring matches have the lines around them in common.
QList<TextMatch::Line> parseLines(const QJsonArray &array)
{
    QList<TextMatch::Line> lines;
    const auto add = [&lines](int number, const QJsonValue &text, bool isMatch) {
        const int last = lines.isEmpty() ? 0 : lines.last().number;
        if (isMatch && number == last)
            lines.removeLast(); // It was added as the line below the previous match.
        else if (number <= last || text.toString().isEmpty())
            return;
        lines.append({number, text.toString(), isMatch});
    };
    for (const auto &value : array) {
        const QJsonObject match = value.toObject();
        const int number = match["line"_L1].toInt();
        add(number - 1, match["before"_L1], false);
        add(number, match["text"_L1], true);
        add(number + 1, match["after"_L1], false);
    }
    return lines;
}

QList<TextMatch> parseMatches(const QJsonArray &array)
{
    QList<TextMatch> matches;
    for (const auto &value : array) {
        const QJsonObject object = value.toObject();
        if (const auto path = ResourcePath::fromKnownRecordText(object["path"_L1].toString().toLatin1()))
            matches.append({*path, object["matches"_L1].toInt(), parseLines(object["lines"_L1].toArray())});
    }
    return matches;
}

} // namespace

SearchJob::SearchJob(ClusterClient &client, QObject *parent)
    : QObject(parent)
    , m_client(client)
{
}

void SearchJob::start(const TextQuery &query)
{
    m_query = query;
    m_position.clear();
    m_found = 0;
    requestPart();
}

void SearchJob::cancel()
{
    m_request.cancel();
}

void SearchJob::requestPart()
{
    ApiRequest request{.path = "/search",
                       .query = {{"q", m_query.text.toUtf8()}, {"limit", QByteArray::number(partSize)}}};
    if (m_query.matchCase)
        request.query.append({"case", QByteArray("true")});
    if (!m_query.path.isEmpty())
        request.query.append({"path", m_query.path});
    if (!m_position.isEmpty())
        request.query.append({"after", m_position});
    m_request = m_client.send(request, this, [this](const ApiResponse &response) { processResponse(response); });
}

void SearchJob::processResponse(const ApiResponse &response)
{
    if (!response.ok()) {
        Q_EMIT failed(response.reason());
        return;
    }
    const QJsonObject body = QJsonDocument::fromJson(response.body).object();
    const QList<TextMatch> matches = parseMatches(body["resources"_L1].toArray());
    m_found += matches.size();
    const QByteArray before = std::exchange(m_position, body["next"_L1].toString().toLatin1());
    if (!m_position.isEmpty() && m_position != before && m_found < maxMatches)
        requestPart();
    Q_EMIT found(matches);
    if (!isActive())
        Q_EMIT finished();
}

} // namespace nesoi
