// SPDX-FileCopyrightText: 2026 The Nesoi authors
// SPDX-License-Identifier: Apache-2.0

#include "pages/members/handoverdialog.h"

#include "client/transport/clusterclient.h"
#include "models/membertexts.h"
#include "shell/banner/bannerstack.h"
#include "shell/look/controls.h"

#include <QComboBox>
#include <QJsonArray>
#include <QJsonDocument>
#include <QJsonObject>
#include <QPushButton>

namespace nesoi
{

using namespace Qt::StringLiterals;
using namespace std::chrono_literals;

HandOverDialog::HandOverDialog(const PageContext &context, const MemberStatus &voter, QWidget *parent)
    //: %1 is a node's address.
    : RequestDialog(context, tr("Hand over the vote of %1?").arg(MemberTexts::isolated(voter.address)), parent)
    , m_context(context)
    , m_voter(voter.id)
    , m_successor(named("successor", new QComboBox(this)))
{
    for (const MemberStatus &member : context.client.status().members) {
        if (member.isAlive() && MemberTexts::vote(member, context.client.status()).isEmpty())
            m_successor->addItem(member.address, member.id);
    }
    addField(m_successor, tr("New voter"),
             tr("The other voters keep their votes. Checking that they are running takes a few seconds."));
    hideReason();
    QPushButton *handOver = addButton(u"handOver"_s);
    handOver->setText(tr("&Hand Over Vote"));
    handOver->setEnabled(m_successor->count() > 0);
    if (m_successor->count() == 0)
        showProblem(tr("All running nodes have a vote already. Add a node first."));
    connect(handOver, &QPushButton::clicked, this, &HandOverDialog::begin);
    connect(this, &QDialog::finished, this, [this] { disconnect(m_confirming); });
}

void HandOverDialog::begin()
{
    stop({});
    setCursor(Qt::BusyCursor);
    m_successor->setEnabled(false);
    m_heartbeats.clear();
    m_patience.setRemainingTime(10s);
    m_confirming = connect(&m_context.client, &ClusterClient::statusRead, this, &HandOverDialog::confirmVoters);
}

/// A node that has just failed still seems alive. So this sends the request only once all live voters have given signs
/// of life. The node checks the majority, and that the new voter is ready.
void HandOverDialog::confirmVoters(const ClusterStatus &status)
{
    constexpr qsizetype wantedHeartbeats = 3; // The last one of a failed node may arrive late.
    const QByteArray successor = m_successor->currentData().toByteArray();
    QByteArrayList voters = status.voters.value_or(QByteArrayList());
    if (voters.contains(successor) || !voters.removeOne(m_voter))
        return stop(tr("The voters have changed meanwhile. Close this dialog, and check them."));
    voters << successor;
    for (const MemberStatus &member : status.members)
        m_heartbeats[member.id] << member.heartbeat;
    for (const MemberStatus &member : status.members) {
        const bool isNeeded = member.id == successor || (member.isLive() && voters.contains(member.id));
        if (!isNeeded || m_heartbeats[member.id].size() >= wantedHeartbeats)
            continue;
        if (m_patience.hasExpired())
            //: %1 is a node's address.
            stop(tr("Nothing was changed, because %1 is silent. Check that it is running.")
                     .arg(MemberTexts::isolated(member.address)));
        return;
    }
    stop({});
    const QJsonObject body{
        {u"voters"_s, QJsonArray::fromStringList(QString::fromLatin1(voters.join(' ')).split(u' '))}};
    send({.method = ApiRequest::Method::Put, .path = "/cluster/voters", .body = QJsonDocument(body).toJson()},
         [&banners = m_context.banners](const ApiResponse & /*response*/) {
             banners.post(Banner::done(tr("The handover has begun. It is complete once no outgoing voter is listed."),
                                       u"voteHandedOver"_s, 10s));
         });
}

void HandOverDialog::stop(const QString &problem)
{
    disconnect(m_confirming);
    unsetCursor();
    m_successor->setEnabled(true);
    showProblem(problem);
}

} // namespace nesoi
