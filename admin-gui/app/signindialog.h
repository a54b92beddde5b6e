// SPDX-FileCopyrightText: 2026 The Nesoi authors
// SPDX-License-Identifier: Apache-2.0

#pragma once

#include "client/transport/clusterclient.h"
#include "shell/look/dialog.h"

#include <functional>

class QCheckBox;
class QLineEdit;
class QTabWidget;

namespace nesoi
{

class ProviderPane;
struct OpenIdProvider;

/// Asks for a token or gets one from an OpenID provider, and tries it on a connection of its own. The dialog is
/// accepted only if the cluster accepts the token. So a mistyped token never replaces one that works.
class SignInDialog : public Dialog
{
    Q_OBJECT

public:
    /// client: must outlive the dialog. title: of its connection. file: gets the token if there is no keyring.
    SignInDialog(const ClusterClient &client, const QString &title, const QString &file, const OpenIdProvider &provider,
                 QWidget *parent);

    [[nodiscard]] const Credentials &credentials() const { return m_trial.credentials(); }
    [[nodiscard]] bool isRemembered() const;
    /// Adds a button that rejects the dialog, and calls this function.
    void offerContextImport(const std::function<void()> &chooseFile);

private:
    [[nodiscard]] bool usesProvider() const;
    void check();
    void startLogin();
    void showOutcome(const ConnectionState &state);
    void showProblem(const QString &problem);

    const ClusterClient &m_client;
    ClusterClient m_trial;
    std::shared_ptr<OpenIdLogin> m_login;
    QTabWidget *m_methods;
    QLineEdit *m_token;
    ProviderPane *m_provider;
    Label *m_problem;
    QCheckBox *m_remember;
    QPushButton *m_signIn;
};

} // namespace nesoi
