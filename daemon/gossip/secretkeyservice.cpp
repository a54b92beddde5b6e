// SPDX-FileCopyrightText: 2026 The Nesoi authors
// SPDX-License-Identifier: Apache-2.0

#include "gossip/secretkeyservice.h"

#include "gossip/gossipservice.h"
#include "logging.h"
#include "secrets/secretversion.h"

#include <QJsonArray>
#include <QJsonDocument>
#include <QJsonObject>

#include <memory>

using namespace Qt::StringLiterals;

namespace nesoi
{

namespace
{

constexpr int surveyTimeoutMs = 3000;
constexpr qint64 maxSurveyResponseBytes = 64 * 1024;

std::map<QByteArray, qint64> countVersionsByKey(const Store &store)
{
    std::map<QByteArray, qint64> counts;
    for (const RecordPointer &record : store.liveRecords(ResourceKind::SecretVersion))
        ++counts[printableKeyId(SecretVersion::of(record).key)];
    return counts;
}

/// Reads the result of SecretKeyService::respondToPeer().
void parseMemberKeys(const QByteArray &response, MemberKeys &result)
{
    const QJsonObject object = QJsonDocument::fromJson(response).object();
    if (object[u"id"].toString().toLatin1() != result.member.id.toHex()) {
        result.error = "no longer has this address";
        return;
    }
    QByteArrayList &keys = result.keys.emplace();
    for (const auto &key : object[u"keys"].toArray())
        keys.append(printableKeyId(key.toString().toLatin1()));
    const QJsonObject versions = object[u"versions"].toObject();
    for (auto entry = versions.begin(); entry != versions.end(); ++entry)
        result.versions[printableKeyId(entry.key().toLatin1())] = entry.value().toInteger();
    if (!object[u"ready"].toBool())
        result.error = "may lack changes of other nodes";
}

} // namespace

SecretKeyService::SecretKeyService(const Store &store, const CurrentSecretKeys &keys, const GossipService &gossip,
                                   PeerSecurity &security)
    : m_store(store)
    , m_keys(keys)
    , m_gossip(gossip)
    , m_client(security, nullptr)
{
    keysChanged();
}

SecretKeyService::~SecretKeyService()
{
    m_client.stop();
}

void SecretKeyService::survey(std::function<void(std::vector<MemberKeys>)> done)
{
    QMetaObject::invokeMethod(
        &m_client, [this, done = std::move(done)] { ask(done); }, Qt::QueuedConnection);
}

void SecretKeyService::ask(const std::function<void(std::vector<MemberKeys>)> &done)
{
    struct Survey {
        std::vector<MemberKeys> members;
        int inFlight = 0;
    };
    const auto state = std::make_shared<Survey>();
    const auto view = m_gossip.view();
    for (const Member &member : view->members) {
        const size_t index = state->members.size();
        MemberKeys &result = state->members.emplace_back(MemberKeys{member});
        if (member.id == view->self) {
            parseMemberKeys(respondToPeer(), result);
        } else if (member.state == MemberState::Dead) {
            result.error = "is dead";
        } else if (member.isLive()) {
            const auto received = [state, index, done](Result<QByteArray, QString> &&response) {
                if (response)
                    parseMemberKeys(*response, state->members[index]);
                else
                    state->members[index].error = "does not respond, or runs an older release";
                if (--state->inFlight == 0)
                    done(state->members);
            };
            ++state->inFlight;
            m_client.send({member.address, "/cluster/secret-keys", "{}", surveyTimeoutMs, 0, maxSurveyResponseBytes},
                          received);
        }
    }
    if (state->inFlight == 0)
        done(state->members);
}

QByteArray SecretKeyService::respondToPeer() const
{
    const auto view = m_gossip.view();
    const auto ownKeys = m_keys.get();
    QJsonArray keys;
    for (const QByteArray &key : ownKeys->ids())
        keys.append(QString::fromLatin1(key));
    QJsonObject versions;
    for (const auto &[key, count] : countVersionsByKey(m_store))
        versions[QString::fromLatin1(key)] = count;
    const QJsonObject response{{u"id"_s, QString::fromLatin1(view->self.toHex())},
                               {u"keys"_s, keys},
                               {u"ready"_s, view->isReady && !view->isStale() && !view->isCutOff},
                               {u"versions"_s, versions}};
    return QJsonDocument(response).toJson(QJsonDocument::Compact);
}

qint64 SecretKeyService::unreadableVersions() const
{
    const auto keys = m_keys.get();
    qint64 unreadable = 0;
    for (const auto &[key, count] : countVersionsByKey(m_store))
        unreadable += keys->ids().contains(key) ? 0 : count;
    return unreadable;
}

bool SecretKeyService::lacksKeys()
{
    {
        const std::lock_guard lock(m_mutex);
        if (m_missing.isEmpty())
            return false;
    }
    const auto keys = m_keys.get();
    return std::ranges::any_of(m_store.liveRecords(ResourceKind::SecretVersion), [&](const RecordPointer &record) {
        return !keys->ids().contains(printableKeyId(SecretVersion::of(record).key));
    });
}

void SecretKeyService::keysChanged()
{
    {
        const std::lock_guard lock(m_mutex);
        m_missing.clear();
    }
    for (const auto &[key, count] : countVersionsByKey(m_store))
        warnIfMissing(key);
}

void SecretKeyService::committed(const Commit &commit)
{
    for (const Change &change : commit.changes) {
        if (change.after->pathKind() == ResourceKind::SecretVersion && !change.after->isTombstone())
            warnIfMissing(printableKeyId(SecretVersion::of(change.after).key));
    }
}

void SecretKeyService::warnIfMissing(const QByteArray &key)
{
    const std::lock_guard lock(m_mutex);
    if (m_keys.get()->ids().contains(key) || m_missing.contains(key))
        return;
    m_missing.insert(key);
    qCWarning(lcNode,
              "This node lacks the secrets key %s. It stores the secrets of that key, but clients must get their "
              "values from other nodes. Add the key to its --secrets-key-file.",
              key.constData());
}

} // namespace nesoi
