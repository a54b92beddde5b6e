// SPDX-FileCopyrightText: 2026 The Nesoi authors
// SPDX-License-Identifier: Apache-2.0

#pragma once

#include "client/transport/clusterclient.h"
#include "shell/look/dialog.h"

class QCheckBox;
class QLineEdit;

namespace nesoi
{

/// Asks for a token, and tries it on a connection of its own. The dialog is accepted only if the cluster accepts the
/// token. So a mistyped token never replaces one that works.
class SignInDialog : public Dialog
{
    Q_OBJECT

public:
    /// client: must outlive the dialog. title: of its connection. file: gets the token if there is no keyring.
    SignInDialog(const ClusterClient &client, const QString &title, const QString &file, QWidget *parent);

    [[nodiscard]] const QByteArray &token() const { return m_trial.credentials().token; }
    [[nodiscard]] bool isRemembered() const;

private:
    void check();
    void showOutcome(const ConnectionState &state);
    void showProblem(const QString &problem);

    const ClusterClient &m_client;
    ClusterClient m_trial;
    QLineEdit *m_token;
    Label *m_problem;
    QCheckBox *m_remember;
    QPushButton *m_signIn;
};

} // namespace nesoi
