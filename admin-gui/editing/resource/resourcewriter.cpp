// SPDX-FileCopyrightText: 2026 The Nesoi authors
// SPDX-License-Identifier: Apache-2.0

#include "editing/resource/resourcewriter.h"

#include "client/jobs/applicationfile.h"
#include "client/jobs/requestqueue.h"
#include "client/jobs/resourcetexts.h"
#include "common/api/warnings/filewarnings.h"
#include "editor/errortext.h"
#include "editor/text/jsontext.h"
#include "resource/canonicaljson.h"
#include "rollout/records/rollout.h"
#include "store/entitytag.h"

#include <QJsonArray>
#include <QJsonDocument>
#include <QJsonObject>

namespace nesoi
{

namespace
{

/// Returns the entry of a history that has replaced this version, or an empty one.
QJsonObject successorIn(const QByteArray &history, const QByteArray &etag)
{
    const auto version = parseRecordTag(firstPart(etag));
    const QJsonArray entries = QJsonDocument::fromJson(history).array();
    for (const QJsonValue entry : entries) {
        if (version && parseRecordTag(entry[u"replaces"].toString().toLatin1()) == version)
            return entry.toObject();
    }
    return {};
}

/// Returns whether a web-hook is the sent one, apart from its secret, which nodes do not show.
bool differsOnlyInHiddenSecret(const ResourcePath &path, const QByteArray &stored, const QByteArray &sent)
{
    if (!isHookKind(path.kind()) || !hasHiddenSecret(stored))
        return false;
    QJsonObject hook = QJsonDocument::fromJson(sent).object();
    const QJsonObject given = hook;
    for (const QByteArray &key : hiddenSecretsOf(stored)) {
        if (hook.value(QLatin1StringView(key)).isString())
            hook.insert(QLatin1StringView(key), true);
    }
    return hook != given && hook == QJsonDocument::fromJson(stored).object();
}

} // namespace

ResourceWriter::ResourceWriter(RequestQueue &queue, ResourceWrite write)
    : QObject(&queue)
    , m_queue(&queue)
    , m_write(std::move(write))
{
}

ResourceWriter::ResourceWriter(ClusterClient &client, const ResourcePath &path, const QByteArray &text,
                               const ResourceSnapshot &base, QObject *parent)
    : QObject(parent)
    , m_queue(new RequestQueue(client, this))
    , m_write{path, text, base}
{
}

void ResourceWriter::start()
{
    ++m_attempts;
    ApiRequest request = m_write.request.value_or(
        text().isNull() ? ApiRequest::remove(path(), m_write.base.etag)
                        : makeWriteRequest(path(), text(), m_write.base.etag, m_write.base.text));
    request.reason = m_write.reason;
    request.isEmergency |= m_write.isEmergency;
    m_queue->add(request, [this](const ApiResponse &response) { written(response); });
}

bool ResourceWriter::issuesSecret(const ResourcePath &path, const QByteArray &text, const ResourceSnapshot &base)
{
    return path.traits().hasIssuedSecret && base.etag.isEmpty() && path.name() != anonymousToken
        && !QJsonDocument::fromJson(text).object().contains(u"trust");
}

void ResourceWriter::written(const ApiResponse &response)
{
    m_response = response;
    if (response.isConflict() && m_write.startsRollout) {
        m_queue->add(ApiRequest::get(path().part(ResourceKind::Rollout)),
                     [this](const ApiResponse &rollout) { rolloutRead(rollout); });
        return;
    }
    // Nodes accept the repetition of an approval, a rejection, a promotion or an abort.
    if (response.status == 412 || (response.status == 409 && !m_write.request)) {
        readTheirs();
        return;
    }
    if ((text().isNull() && (response.ok() || response.status == 404)) || (m_write.request && response.ok())) {
        const ResourceSnapshot now{.text = {}, .etag = m_write.startsRollout ? response.etag : QByteArray()};
        succeed({.now = now, .warnings = newWarningsOf(response), .isPending = response.status == 202});
        return;
    }
    const std::optional<ResourceSnapshot> now = response.ok() ? parseSnapshot(path(), response) : std::nullopt;
    if (!now) {
        fail(response);
        return;
    }
    const QByteArray secret
        = path().traits().hasIssuedSecret ? plainText(topLevelMember(response.body, "token")) : QByteArray();
    succeed({.now = *now, .secret = QString::fromLatin1(secret), .warnings = newWarningsOf(response)});
}

QStringList ResourceWriter::newWarningsOf(const ApiResponse &response) const
{
    if (response.warnings.empty())
        return {};
    const ApiWarnings known = toApiWarnings(warningsOfFile(path(), text(), m_write.schema));
    QStringList warnings;
    for (const ApiWarning &warning : withoutKnownWarnings(response.warnings, known)) {
        if (!m_write.isRefusalKnown || !warning.is("refused-base"))
            warnings << warningText(warning);
    }
    return warnings;
}

bool ResourceWriter::isOwnText(const QByteArray &stored) const
{
    return isResultOfWrite(path(), stored, text(), m_write.base.text);
}

void ResourceWriter::rolloutRead(const ApiResponse &response)
{
    using enum RolloutState;
    if (response.error)
        return giveUp(response.reason());
    const RecordPointer record(
        Record::create(path().part(ResourceKind::Rollout), {}, {}, Record::Kind::Value, response.body));
    const std::optional<Rollout> rollout = response.ok() ? Rollout::parse(*record) : std::nullopt;
    const bool isOwn = rollout
        && (rollout->state == Running || rollout->state == Promoting || rollout->state == Promoted)
        && rollout->base == parseRecordTag(m_write.base.etag)
        && isOwnText(storedText(path().kind(), rollout->candidate.text).value_or(QByteArray()));
    if (isOwn)
        succeed({.now = {.text = {}, .etag = response.etag}});
    else
        readTheirs(); // An untested change is stored without a rollout.
}

void ResourceWriter::readTheirs()
{
    m_queue->add(ApiRequest::get(path()), [this](const ApiResponse &theirs) { theirsRead(theirs); });
}

void ResourceWriter::theirsRead(const ApiResponse &response)
{
    const std::optional<ResourceSnapshot> theirs = response.ok() ? parseSnapshot(path(), response) : std::nullopt;
    const bool isOwn = theirs ? !isSameEtag(theirs->etag, m_write.base.etag) && isOwnText(theirs->text)
                              : response.status == 404 && text().isNull();
    if (isOwn && issuesSecret(path(), text(), m_write.base)) {
        //: %1: path of a token.
        const QString reason = tr("%1 exists, perhaps because this request arrived twice. If the token is yours, "
                                  "rotate it to get a secret.");
        Q_EMIT finished({.kind = SendOutcome::Kind::Conflict,
                         .now = *theirs,
                         .reason = reason.arg(QString::fromLatin1(path().text()))});
    } else if (isOwn) {
        succeed({.now = theirs.value_or(ResourceSnapshot())});
    } else if (m_response.status == 409 && !response.error) {
        fail(m_response);
    } else if (response.status == 404) {
        Q_EMIT finished({.kind = SendOutcome::Kind::Gone});
    } else if (!theirs) {
        giveUp(response.reason());
    } else if (m_write.base.etag.isEmpty() || path().kind() == ResourceKind::Host) { // Heartbeats have no history.
        repeatOrConflict(*theirs);
    } else {
        searchHistory(*theirs);
    }
}

/// Finds out whether the write may have happened before the change of another user. A merge could then apply it twice.
void ResourceWriter::searchHistory(const ResourceSnapshot &theirs)
{
    const auto decide = [this, theirs](const ApiResponse &response, bool isInHistory) {
        if (response.error)
            giveUp(response.reason());
        else if (isInHistory)
            giveUp(tr("The same change is already in the history, followed by another one. Check the history before "
                      "you send it again."));
        else
            repeatOrConflict(theirs);
    };
    const auto compare = [this, decide](const ApiResponse &version) {
        const auto stored = version.ok() ? storedText(path().kind(), version.body) : std::nullopt;
        decide(version, stored && isOwnText(*stored));
    };
    const ApiRequest request{.path = path().text() + "/history", .query = {{"limit", QByteArray("20")}}};
    m_queue->add(request, [this, theirs, decide, compare](const ApiResponse &history) {
        const QJsonObject next = successorIn(history.body, m_write.base.etag);
        const QByteArray etag = next.value(u"etag").toString().toLatin1();
        if (next.isEmpty() || text().isNull() || isSameEtag(etag, theirs.etag))
            decide(history, text().isNull() && next.value(u"event").toString() == u"deleted");
        else
            m_queue->add(ApiRequest::earlier(path(), etag), compare);
    });
}

void ResourceWriter::repeatOrConflict(const ResourceSnapshot &theirs)
{
    const bool mayBeOwnHook = differsOnlyInHiddenSecret(path(), theirs.text, text());
    const bool isHarmless = theirs.text == m_write.base.text || (mayBeOwnHook && !m_write.base.etag.isEmpty());
    if (isHarmless && m_attempts < maxAttempts && !m_write.isExact && !m_write.request) {
        m_write.base = theirs;
        start();
        return;
    }
    //: %1: path of a web-hook.
    const QString reason = tr("%1 exists, perhaps because this request arrived twice. If the web-hook is yours, open "
                              "it and enter its secret again.");
    Q_EMIT finished({.kind = SendOutcome::Kind::Conflict,
                     .now = theirs,
                     .reason = mayBeOwnHook ? reason.arg(QString::fromLatin1(path().text())) : QString()});
}

void ResourceWriter::succeed(SendOutcome outcome)
{
    outcome.kind = SendOutcome::Kind::Written;
    outcome.risk = m_response.risk;
    Q_EMIT finished(outcome);
}

void ResourceWriter::fail(const ApiResponse &response)
{
    SendOutcome outcome;
    outcome.kind = response.error ? SendOutcome::Kind::Unreached : SendOutcome::Kind::Refused;
    outcome.problem = response.problem;
    outcome.reason = response.reason();
    outcome.mayBeWritten = mayBeWritten(path().text(), response);
    Q_EMIT finished(outcome);
}

/// Ends without knowing whether the write has happened.
void ResourceWriter::giveUp(const QString &reason)
{
    Q_EMIT finished({.kind = SendOutcome::Kind::Unreached, .reason = reason, .mayBeWritten = true});
}

} // namespace nesoi
