// SPDX-FileCopyrightText: 2026 The Nesoi authors
// SPDX-License-Identifier: Apache-2.0

#include "editing/resource/resourcewriter.h"

#include "client/jobs/applicationfile.h"
#include "client/jobs/requestqueue.h"
#include "common/api/warnings/filewarnings.h"
#include "editor/text/jsontext.h"
#include "resource/canonicaljson.h"

namespace nesoi
{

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
    request.isEmergency = m_write.isEmergency;
    m_queue->add(request, [this](const ApiResponse &response) { written(response); });
}

void ResourceWriter::written(const ApiResponse &response)
{
    if (response.status == 412) {
        m_queue->add(ApiRequest::get(path()), [this](const ApiResponse &theirs) { theirsRead(theirs); });
        return;
    }
    if ((text().isNull() && (response.ok() || response.status == 404)) || (m_write.request && response.ok())) {
        Q_EMIT finished({.kind = SendOutcome::Kind::Written,
                         .warnings = newWarningsOf(response),
                         .isPending = response.status == 202});
        return;
    }
    const std::optional<ResourceSnapshot> now = response.ok() ? parseSnapshot(path(), response) : std::nullopt;
    if (!now) {
        fail(response);
        return;
    }
    const QByteArray secret
        = path().traits().hasIssuedSecret ? plainText(topLevelMember(response.body, "token")) : QByteArray();
    Q_EMIT finished({.kind = SendOutcome::Kind::Written,
                     .now = *now,
                     .secret = QString::fromLatin1(secret),
                     .warnings = newWarningsOf(response)});
}

QStringList ResourceWriter::newWarningsOf(const ApiResponse &response) const
{
    if (response.warnings.empty())
        return {};
    const ApiWarnings known = toApiWarnings(warningsOfFile(path(), text(), m_write.schema));
    QStringList warnings;
    for (const ApiWarning &warning : withoutKnownWarnings(response.warnings, known)) {
        if (!m_write.isRefusalKnown || !warning.is("refused-base"))
            warnings << QString::fromStdString(warning.text);
    }
    return warnings;
}

void ResourceWriter::theirsRead(const ApiResponse &response)
{
    if (response.status == 404) {
        Q_EMIT finished({.kind = text().isNull() ? SendOutcome::Kind::Written : SendOutcome::Kind::Gone});
        return;
    }
    const std::optional<ResourceSnapshot> theirs = response.ok() ? parseSnapshot(path(), response) : std::nullopt;
    // The secret of a new token was in the lost response, so the user must create another one.
    const bool isSecretLost = path().traits().hasIssuedSecret && m_write.base.etag.isEmpty();
    if (!theirs) {
        fail(response);
    } else if (theirs->text == canonicalJson(text(), path().text()) && !isSecretLost) {
        Q_EMIT finished({.kind = SendOutcome::Kind::Written, .now = *theirs});
    } else if (theirs->text == m_write.base.text && m_attempts < maxAttempts && !m_write.isExact && !m_write.request) {
        m_write.base = *theirs;
        start();
    } else {
        Q_EMIT finished({.kind = SendOutcome::Kind::Conflict, .now = *theirs});
    }
}

void ResourceWriter::fail(const ApiResponse &response)
{
    SendOutcome outcome;
    outcome.kind = response.error ? SendOutcome::Kind::Unreached : SendOutcome::Kind::Refused;
    outcome.problem = response.problem;
    outcome.reason = response.reason();
    outcome.mayBeWritten = response.error && response.error->mayBeProcessed();
    Q_EMIT finished(outcome);
}

} // namespace nesoi
