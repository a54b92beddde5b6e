// SPDX-FileCopyrightText: 2026 The Nesoi authors
// SPDX-License-Identifier: Apache-2.0

#include "editing/resource/resourcewriter.h"

#include "client/jobs/applicationfile.h"
#include "editor/text/jsontext.h"
#include "resource/canonicaljson.h"

namespace nesoi
{

using Kind = WriteOutcome::Kind;

ResourceWriter::ResourceWriter(ClusterClient &client, ResourcePath path, QByteArray text, ResourceSnapshot base,
                               QObject *parent)
    : QObject(parent)
    , m_client(client)
    , m_path(std::move(path))
    , m_text(std::move(text))
    , m_base(std::move(base))
{
}

void ResourceWriter::start()
{
    ++m_attempts;
    const ApiRequest request
        = m_text.isNull() ? ApiRequest::remove(m_path, m_base.etag) : makeWriteRequest(m_path, m_text, m_base.etag);
    m_request = m_client.send(request, this, [this](const ApiResponse &response) { written(response); });
}

void ResourceWriter::written(const ApiResponse &response)
{
    if (response.isConflict()) {
        readTheirs();
        return;
    }
    if (m_text.isNull() && (response.ok() || response.status == 404)) {
        Q_EMIT finished({.kind = Kind::Written});
        return;
    }
    const std::optional<ResourceSnapshot> now = response.ok() ? parseSnapshot(m_path, response) : std::nullopt;
    if (!now) {
        fail(response);
        return;
    }
    const QByteArray secret
        = m_path.traits().hasIssuedSecret ? plainText(topLevelMember(response.body, "token")) : QByteArray();
    Q_EMIT finished({.kind = Kind::Written, .now = *now, .secret = QString::fromLatin1(secret)});
}

void ResourceWriter::readTheirs()
{
    m_request
        = m_client.send(ApiRequest::get(m_path), this, [this](const ApiResponse &response) { theirsRead(response); });
}

void ResourceWriter::theirsRead(const ApiResponse &response)
{
    if (response.status == 404) {
        Q_EMIT finished({.kind = m_text.isNull() ? Kind::Written : Kind::Gone});
        return;
    }
    const std::optional<ResourceSnapshot> theirs = response.ok() ? parseSnapshot(m_path, response) : std::nullopt;
    // The secret of a new token was in the lost response, so the user must create another one.
    const bool isSecretLost = m_path.traits().hasIssuedSecret && m_base.etag.isEmpty();
    if (!theirs) {
        fail(response);
    } else if (theirs->text == canonicalJson(m_text, m_path.text()) && !isSecretLost) {
        Q_EMIT finished({.kind = Kind::Written, .now = *theirs});
    } else if (theirs->text == m_base.text && m_attempts < maxAttempts) {
        m_base = *theirs;
        start();
    } else {
        Q_EMIT finished({.kind = Kind::Conflict, .now = *theirs});
    }
}

void ResourceWriter::fail(const ApiResponse &response)
{
    WriteOutcome outcome;
    outcome.kind = response.error ? Kind::Unreached : Kind::Refused;
    outcome.problem = response.problem;
    outcome.reason = response.reason();
    outcome.mayBeWritten = response.error && response.error->mayBeProcessed();
    Q_EMIT finished(outcome);
}

} // namespace nesoi
