// SPDX-FileCopyrightText: 2026 The Nesoi authors
// SPDX-License-Identifier: Apache-2.0

#pragma once

#include "../patience.h"

#include <QFile>
#include <QProcess>
#include <QTcpServer>
#include <QTcpSocket>
#include <QTemporaryDir>

#include <functional>

namespace nesoi
{

/// A real Prometheus on 127.0.0.1, which scrapes a page of the test twice a second.
class RunningPrometheus
{
public:
    explicit RunningPrometheus(const std::function<QByteArray()> &page)
    {
        QObject::connect(&m_target, &QTcpServer::newConnection, &m_target, [this, page] {
            QTcpSocket *socket = m_target.nextPendingConnection();
            QObject::connect(socket, &QTcpSocket::readyRead, socket, [socket, page] {
                socket->write("HTTP/1.0 200 OK\r\nContent-Type: text/plain; version=0.0.4\r\n\r\n" + page());
                socket->disconnectFromHost();
            });
        });
        QTcpServer probe;
        QFile file(m_folder.filePath(QStringLiteral("prometheus.yml")));
        if (!m_target.listen(QHostAddress::LocalHost) || !probe.listen(QHostAddress::LocalHost)
            || !file.open(QIODevice::WriteOnly))
            return;
        file.write("scrape_configs: [{job_name: test, scrape_interval: 500ms, static_configs: [{targets: ['127.0.0.1:"
                   + QByteArray::number(m_target.serverPort()) + "']}]}]\n");
        file.close();
        m_address = QStringLiteral("127.0.0.1:%1").arg(probe.serverPort());
        probe.close();
        m_process.setWorkingDirectory(m_folder.path());
        m_process.startCommand(
            QStringLiteral("prometheus --config.file=prometheus.yml --storage.tsdb.path=data --web.listen-address=")
            + m_address);
        m_process.waitForStarted(testPatienceMs);
    }
    ~RunningPrometheus()
    {
        m_process.kill();
        m_process.waitForFinished(testPatienceMs);
    }
    Q_DISABLE_COPY_MOVE(RunningPrometheus)

    [[nodiscard]] bool isRunning() const { return m_process.state() == QProcess::Running; }
    [[nodiscard]] QString url() const { return QStringLiteral("http://") + m_address; }

private:
    QTemporaryDir m_folder;
    QTcpServer m_target;
    QString m_address;
    QProcess m_process;
};

} // namespace nesoi
