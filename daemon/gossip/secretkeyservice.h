// SPDX-FileCopyrightText: 2026 The Nesoi authors
// SPDX-License-Identifier: Apache-2.0

#pragma once

#include "gossip/member.h"
#include "gossip/peerclient.h"
#include "storage/writer.h"

#include <QByteArrayList>
#include <QObject>
#include <QSet>

#include <functional>
#include <map>
#include <mutex>
#include <optional>
#include <vector>

namespace nesoi
{

class CurrentSecretKeys;
class GossipService;

/// What a member says about its secrets keys.
struct MemberKeys {
    Member member;
    std::optional<QByteArrayList> keys{}; ///< SecretKeys::ids(); nothing if it has not responded.
    std::map<QByteArray, qint64> versions{}; ///< How many of its versions of secrets each key encrypts.
    QByteArray error{}; ///< Why this may not be the whole truth, as a phrase such as "is dead"; usually empty.
};

/// Finds out which secrets keys the members have and need. Logs each key that this node lacks once.
///
/// Threads: created and destroyed on the main thread; everything else can be called from any thread.
class SecretKeyService final : public CommitListener
{
public:
    SecretKeyService(const Store &store, const CurrentSecretKeys &keys, const GossipService &gossip,
                     PeerSecurity &security);
    ~SecretKeyService();
    Q_DISABLE_COPY_MOVE(SecretKeyService)

    /// Asks all members. done: called on the main thread within a few seconds, unless this is destroyed first.
    void survey(std::function<void(std::vector<MemberKeys>)> done);
    /// Returns this node's response to the survey of a member.
    [[nodiscard]] QByteArray respondToPeer() const;
    /// Returns how many versions are encrypted with a key that this node lacks.
    [[nodiscard]] qint64 unreadableVersions() const;
    /// Returns whether there are any. It reads the versions only if a key has been missing.
    [[nodiscard]] bool lacksKeys();

    void keysChanged();
    void committed(const Commit &commit) override;

private:
    void ask(const std::function<void(std::vector<MemberKeys>)> &done);
    void warnIfMissing(const QByteArray &key);

    const Store &m_store;
    const CurrentSecretKeys &m_keys;
    const GossipService &m_gossip;
    PeerClient m_client;
    std::mutex m_mutex; ///< Guards m_missing.
    QSet<QByteArray> m_missing; ///< The keys that were logged since the last change of the key file.
};

} // namespace nesoi
