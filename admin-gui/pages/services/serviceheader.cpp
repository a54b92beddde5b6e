// SPDX-FileCopyrightText: 2026 The Nesoi authors
// SPDX-License-Identifier: Apache-2.0

#include "pages/services/serviceheader.h"

#include "client/catalog/catalog.h"
#include "models/membertexts.h"
#include "models/servicemodel.h"
#include "shell/language/keeptranslated.h"

#include <QLocale>

namespace nesoi
{

using namespace Qt::StringLiterals;

namespace
{

QString aliveText(const ServiceRow &row)
{
    const int hosts = static_cast<int>(row.hosts);
    if (!row.isRead)
        return ServiceHeader::tr("%Ln host(s)", nullptr, hosts);
    //: About a service. %1: how many of its hosts are alive; %n: how many hosts it has.
    return ServiceHeader::tr("%1 of %Ln host(s) alive", nullptr, hosts).arg(QLocale().toString(row.inService()));
}

QString masterText(const ServiceRow &row)
{
    if (row.master.isEmpty())
        //: About a service: none of its hosts claims to be the master.
        return ServiceHeader::tr("no master");
    //: About a service. %1: the host that clients trust as the master.
    return ServiceHeader::tr("master: %1").arg(MemberTexts::isolated(QString::fromLatin1(row.master)));
}

} // namespace

ServiceHeader::ServiceHeader(const Catalog &catalog, QWidget *parent)
    : ResourceHeader(parent)
    , m_catalog(catalog)
{
    for (const auto signal : {&TableSignals::inserted, &TableSignals::removed, &TableSignals::changed})
        connect(&catalog.services(), signal, this, &ServiceHeader::showService);
    keepTranslated(*this, [this] { showService(); });
}

void ServiceHeader::setScope(const HostModel::Scope &scope)
{
    m_scope = scope;
    showService();
}

void ServiceHeader::showService()
{
    const QString name = QString::fromLatin1(m_scope.service);
    const qsizetype at = m_catalog.services().find(m_scope.service);
    if (m_scope.isExpired)
        setName(tr("Expired hosts"), tr("They missed their heartbeats. Clients find only those that a floor holds."));
    else
        setName(name, name.isEmpty() ? name : QString(u"/srv/"_s + name));
    if (at < 0 || m_catalog.services().at(at).hosts == 0) {
        setFacts({});
        setRemark({});
        setState(0, {});
        return;
    }
    const ServiceRow &row = m_catalog.services().at(at);
    setFacts(aliveText(row) + u" · "_s + masterText(row));
    QStringList remarks;
    if (row.expired > 0)
        //: Number of a service's hosts that were not refreshed within their lifetime (TTL).
        remarks << tr("%Ln expired", nullptr, static_cast<int>(row.expired));
    if (row.outOfService > 0)
        remarks << ServiceModel::tr("%Ln out of service", "hosts", static_cast<int>(row.outOfService));
    setRemark(remarks.join(u" · "_s));
    setState(row.updatedAt, {});
}

} // namespace nesoi
