// SPDX-FileCopyrightText: 2026 The Nesoi authors
// SPDX-License-Identifier: Apache-2.0

#include "access/peersecurity.h"
#include "gossip/hostaddress.h"
#include "gossip/udptransport.h"

#include <QTest>
#include <QThread>

namespace tst_udptransport
{

using namespace nesoi;

class TestUdpTransport : public QObject
{
    Q_OBJECT

private Q_SLOTS:
    void aMarkerFollowsAllDatagramsThatWait()
    {
        PeerSecurity security{ClusterKeys()};
        UdpTransport sender(security);
        UdpTransport receiver(security);
        QUdpSocket placeholder;
        QVERIFY(sender.bind(QHostAddress::LocalHost, 0) && placeholder.bind(QHostAddress::LocalHost, 0));
        const OutgoingDatagram datagram{toNetworkAddress(QHostAddress::LocalHost, placeholder.localPort()),
                                        QByteArray(200, 'x')};
        placeholder.close();
        QVERIFY(receiver.bind(QHostAddress::LocalHost, datagram.to.port));
        int received = 0;
        connect(&receiver, &UdpTransport::received, this, [&received] {
            ++received;
            QThread::msleep(2); // The receiver is too slow to read all datagrams without a pause.
        });
        sender.start();
        receiver.start();
        sender.send(datagram);
        QTRY_COMPARE(received, 1); // The sender has a ticket now.

        for (int i = 0; i < 20; ++i)
            sender.send(datagram);
        int receivedAtMarker = 0;
        receiver.afterReading([&] { receivedAtMarker = received; });
        QTRY_COMPARE(receivedAtMarker, 21);

        receiver.close();
        receiver.afterReading([&] { receivedAtMarker = 0; });
        QCOMPARE(receivedAtMarker, 0);
    }
};

QTEST_GUILESS_MAIN(TestUdpTransport)

} // namespace tst_udptransport

#include "tst_udptransport.moc"
