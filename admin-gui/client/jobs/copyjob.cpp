// SPDX-FileCopyrightText: 2026 The Nesoi authors
// SPDX-License-Identifier: Apache-2.0

#include "client/jobs/copyjob.h"

#include "client/jobs/applicationfile.h"
#include "client/jobs/resourcetexts.h"

#include <QTimer>

namespace nesoi
{

namespace
{

QString nameOf(const ResourcePath &path)
{
    return QString::fromLatin1(path.text());
}

} // namespace

CopyJob::CopyJob(ClusterClient &client, Kind kind, ResourcePath from, QByteArray newName, QObject *parent)
    : QObject(parent)
    , m_client(client)
    , m_kind(kind)
    , m_from(std::move(from))
    , m_newName(std::move(newName))
{
    if (const auto to = m_from.collection().member(m_newName); to && *to != m_from)
        m_to = *to;
}

void CopyJob::start()
{
    if (!m_to) {
        const QString reason = m_newName == m_from.name()
            ? tr("The new name is the old one.")
            : tr("A name is 1 to 128 letters, digits, dots, dashes or underscores of ASCII.");
        QTimer::singleShot(0, this, [this, reason] { end(Outcome::NothingChanged, reason); });
        return;
    }
    m_request = m_client.send(ApiRequest::get(m_from), this, [this](const ApiResponse &response) { read(response); });
}

void CopyJob::read(const ApiResponse &response)
{
    if (!response.ok()) {
        end(Outcome::NothingChanged, response.reason());
        return;
    }
    if (m_from.kind() == ResourcePath::Kind::Hook && hasHiddenSecret(response.body)) {
        end(Outcome::NothingChanged,
            tr("This web-hook has a secret, which nodes do not show: create the new one with its secret."));
        return;
    }
    const auto text = renamedText(*m_to, response.body);
    if (!text) {
        end(Outcome::NothingChanged, tr("The node's answer is not a resource."));
        return;
    }
    m_etag = response.etag;
    m_request
        = m_client.send(makeWriteRequest(*m_to, *text, {}), this, [this](const ApiResponse &put) { created(put); });
}

void CopyJob::created(const ApiResponse &response)
{
    if (response.status == 412) {
        end(Outcome::NothingChanged, tr("%1 exists already.").arg(nameOf(*m_to)));
    } else if (!response.ok()) {
        const bool mayExist = response.error && response.error->mayBeProcessed();
        end(mayExist ? Outcome::Unknown : Outcome::NothingChanged,
            mayExist ? response.reason() + u' ' + tr("It is not known whether %1 was created.").arg(nameOf(*m_to))
                     : response.reason());
    } else if (m_kind == Kind::Duplicate) {
        end(Outcome::Done);
    } else {
        m_request = m_client.send(ApiRequest::remove(m_from, m_etag), this,
                                  [this](const ApiResponse &removed) { deleted(removed); });
    }
}

void CopyJob::deleted(const ApiResponse &response)
{
    if (response.ok() || response.status == 404) {
        end(Outcome::Done);
        return;
    }
    const QString why = response.status == 412
        ? tr("%1 was changed elsewhere meanwhile, so it was not deleted.").arg(nameOf(m_from))
        : tr("%1 could not be deleted.").arg(nameOf(m_from)) + u' ' + response.reason();
    end(Outcome::BothExist, why + u' ' + tr("%1 was created: both exist now.").arg(nameOf(*m_to)));
}

void CopyJob::end(Outcome outcome, const QString &reason)
{
    m_outcome = outcome;
    m_reason = reason;
    Q_EMIT finished();
}

} // namespace nesoi
