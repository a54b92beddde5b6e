// SPDX-FileCopyrightText: 2026 The Nesoi authors
// SPDX-License-Identifier: Apache-2.0

#pragma once

#include <QProcess>
#include <QTemporaryDir>

namespace nesoi
{

/// A real `nesoi run`: an instance of the application "shop" in the service "shop". Its program ends with the exit
/// code 3 if its configuration contains "2000".
class RunningInstance
{
public:
    /// port: of a node on 127.0.0.1.
    RunningInstance(quint16 port, const QString &host, const QStringList &options = {});
    explicit RunningInstance(const QString &command); ///< Runs a line of the shell that begins with `nesoi run`.
    ~RunningInstance();
    Q_DISABLE_COPY_MOVE(RunningInstance)

    void stop() { m_process.terminate(); }
    [[nodiscard]] bool hasExited() const { return m_process.state() == QProcess::NotRunning; }
    [[nodiscard]] QByteArray file() const; ///< Returns the configuration file that the program has.

private:
    void prepare();

    QTemporaryDir m_folder;
    QProcess m_process;
};

} // namespace nesoi
