// SPDX-FileCopyrightText: 2026 The Nesoi authors
// SPDX-License-Identifier: Apache-2.0

#pragma once

#include "rest/access/tokenindex.h"

#include <QDeadlineTimer>
#include <QHash>
#include <QObject>

#include <functional>
#include <map>
#include <vector>

class QTimer;

namespace nesoi
{

/// Fetches the keys of the issuers that tokens trust (OpenID Connect Discovery), and gives them to the TokenIndex. It
/// keeps them in a file, so that a restart does not need the issuer.
///
/// Threads: that of the object, after the constructor.
class IssuerKeys : public QObject
{
public:
    using TokenFiles = QHash<QString, QString>; ///< By issuer: the file with the bearer token that it may get.

    /// Reads the file.
    IssuerKeys(TokenIndex &tokens, QString file, TokenFiles tokenFiles);

    /// Fetches the keys that are due, now and from then on.
    void update();
    /// Fetches the keys of a source unless it has just been asked, and then calls done. That may happen at once.
    void refresh(const KeySource &source, std::function<void()> done);

private:
    struct Attempt {
        bool isRunning = false;
        bool hasFailed = false;
        QDeadlineTimer pause{}; ///< Until it ends, no JWT causes another attempt.
        QDeadlineTimer next{};
        std::vector<std::function<void()>> waiting{};
    };

    void fetch(const KeySource &source);
    /// Passes the JSON object at an address on, or finishes the attempt with an error.
    void get(const KeySource &source, const QString &url, std::function<void(const QJsonObject &)> then,
             const QByteArray &bearer = {});
    void finish(const KeySource &source, const Result<SigningKeys, QString> &keys);
    void store();

    TokenIndex &m_tokens;
    const QString m_file;
    const TokenFiles m_tokenFiles;
    QTimer *m_timer;
    std::map<KeySource, SigningKeys> m_keys;
    std::map<KeySource, Attempt> m_attempts;
};

} // namespace nesoi
