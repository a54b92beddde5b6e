// SPDX-FileCopyrightText: 2026 The Nesoi authors
// SPDX-License-Identifier: Apache-2.0

#pragma once

#include "client/transport/clusterclient.h"

#include <QList>
#include <QObject>
#include <QString>

namespace nesoi
{

/// A text to find in the contents of resources.
struct TextQuery {
    static constexpr int maxSize = 200; ///< In characters. Nodes refuse longer texts.

    QString text;
    QByteArray path{}; ///< Only what is below this path, such as "/app". Empty: everything.
    bool matchCase = false;

    bool operator==(const TextQuery &) const = default;
};

/// A resource that contains the text.
struct TextMatch {
    struct Line {
        int number; ///< The first line is 1.
        QString text;
        bool isMatch; ///< It contains the text. Otherwise, the line above or below does.
    };

    ResourcePath path;
    int matches = 0; ///< Number of lines with the text.
    QList<Line> lines{}; ///< The first of them, and the lines around them.
};

/// Finds a text in the contents of all resources.
///
/// Threads: one, with Qt's event loop.
class SearchJob : public QObject
{
    Q_OBJECT

public:
    static constexpr qsizetype maxMatches = 10'000; ///< The search ends after about this number of resources.

    explicit SearchJob(ClusterClient &client, QObject *parent = nullptr);

    void start(const TextQuery &query); ///< Ends the previous search.
    void cancel(); ///< Stops. No signal follows.
    [[nodiscard]] bool isActive() const { return m_request.isActive(); }
    /// Returns the last resource that was searched. Empty: the search has just begun, or everything was searched.
    [[nodiscard]] const QByteArray &position() const { return m_position; }

Q_SIGNALS:
    void found(const QList<nesoi::TextMatch> &matches); ///< Emitted for each part of the search, even if it is empty.
    void finished();
    void failed(const QString &reason); ///< reason: a sentence for the user.

private:
    void requestPart();
    void processResponse(const ApiResponse &response);

    ClusterClient &m_client;
    TextQuery m_query;
    QByteArray m_position;
    qsizetype m_found = 0;
    RequestHandle m_request;
};

} // namespace nesoi
