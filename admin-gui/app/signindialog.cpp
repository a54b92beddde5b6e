// SPDX-FileCopyrightText: 2026 The Nesoi authors
// SPDX-License-Identifier: Apache-2.0

#include "app/signindialog.h"

#include "app/providerpane.h"
#include "shell/look/controls.h"
#include "shell/look/label.h"

#include <QCheckBox>
#include <QLineEdit>
#include <QPushButton>
#include <QTabWidget>

#include <algorithm>

namespace nesoi
{

using namespace Qt::StringLiterals;

SignInDialog::SignInDialog(const ClusterClient &client, const QString &title, const QString &file,
                           const OpenIdProvider &provider, QWidget *parent)
    : Dialog(parent)
    , m_client(client)
    , m_methods(named("methods", new QTabWidget(this)))
    , m_token(named("token", new QLineEdit(this)))
    , m_provider(new ProviderPane(client.credentials().login ? client.credentials().login->provider() : provider))
    , m_problem(named("problem", new Label(Label::Rank::Problem, this)))
    , m_remember(named("remember", new QCheckBox(tr("&Remember the token on this computer"))))
    , m_signIn(addButton(u"signIn"_s))
{
    const auto label = [this](Label::Rank rank, const QString &text) {
        auto *made = new Label(rank, this);
        made->setText(text);
        made->setTextInteractionFlags(Qt::TextSelectableByMouse);
        return made;
    };
    //: %1 is a connection's name or an address.
    setHeading(tr("Sign In to %1").arg(title));
    const bool isRefused = client.state().needsToken && !client.credentials().token.isEmpty();
    QString request = tr("Enter a token. The cluster’s administrator can create one for you.");
    if (isRefused)
        request = client.state().hasTokenExpired
            ? tr("Your token has expired. Enter another one.")
            : tr("The cluster doesn’t accept your token any more. Enter another one.");
    //: The command stays as it is.
    const QString origin
        = tr("On a node, this command prints the administrator’s token:\nnesoid --cluster-key-file FILE --admin-token");
    //: %1 is the name of a file.
    const QString place
        = tr("The token is stored in your keyring or, if there is none, as plain text in %1.").arg(file);
    auto *tokenPane = new QWidget;
    boxColumn(6, {label(Label::Rank::Body, request), m_token, label(Label::Rank::Hint, origin), freeSpace}, tokenPane)
        ->setContentsMargins(0, 12, 0, 0);
    tokenPane->setFocusProxy(m_token);
    m_methods->setDocumentMode(true);
    m_methods->addTab(tokenPane, tr("Token"));
    m_methods->addTab(m_provider, tr("OpenID Provider"));
    m_methods->setCurrentIndex(provider.issuer.isEmpty() && provider.tokenName.isEmpty() ? 0 : 1);
    addContent({m_methods, m_problem, boxColumn(4, {m_remember, label(Label::Rank::Hint, place)}), freeSpace});
    setTabOrder(m_remember, &cancelButton());
    setTabOrder(&cancelButton(), m_signIn);
    m_token->setAccessibleName(tr("Token"));
    m_token->setEchoMode(QLineEdit::Password);
    m_methods->currentWidget()->setFocus();
    m_signIn->setDefault(true);
    resize(520, 0);
    const OpenIdLogin *previous = client.credentials().login.get();
    showProblem(isRefused && previous ? QString(tr("Your sign-in has ended.") + u' ' + previous->problem())
                                      : QString());
    if (isRefused && previous && !previous->problem().isEmpty()) // The provider may only be unreachable for a moment.
        connect(previous, &OpenIdLogin::tokenReceived, this, [this] {
            if (!m_login && m_token->text().isEmpty())
                deleteLater();
        });

    connect(m_methods, &QTabWidget::currentChanged, this, [this] { showProblem({}); });
    connect(m_provider, &ProviderPane::edited, this, [this] { showProblem({}); });
    connect(m_token, &QLineEdit::textChanged, this, [this] { showProblem({}); });
    connect(m_signIn, &QPushButton::clicked, this, &SignInDialog::check);
    connect(this, &QDialog::rejected, &m_trial, &ClusterClient::disconnectFromCluster);
    // Queued, because the client must finish its step before it is disconnected.
    connect(
        &m_trial, &ClusterClient::stateChanged, this, [this] { showOutcome(m_trial.state()); }, Qt::QueuedConnection);
}

bool SignInDialog::isRemembered() const
{
    return m_remember->isChecked();
}

void SignInDialog::offerContextImport(const std::function<void()> &chooseFile)
{
    auto *button = named("useContext", new QPushButton(tr("&Import a Context File…"), this));
    button->setAutoDefault(false);
    button->setSizePolicy(QSizePolicy::Fixed, QSizePolicy::Fixed);
    addBesideButtons(button);
    setTabOrder(m_remember, button);
    connect(button, &QPushButton::clicked, this, [this, chooseFile] {
        reject();
        chooseFile();
    });
}

bool SignInDialog::usesProvider() const
{
    return m_methods->currentWidget() == m_provider;
}

void SignInDialog::check()
{
    const QByteArray typed = m_token->text().trimmed().toUtf8();
    // Qt leaves out a header field with other characters, and the request would pass as an anonymous one.
    if (!usesProvider() && !std::ranges::all_of(typed, [](char c) { return c > ' ' && c <= '~'; })) {
        showProblem(tr("A token has no spaces or special characters. Copy only the token itself."));
        return;
    }
    showProblem({});
    m_signIn->setEnabled(false);
    //: Button, while the console tries a token.
    m_signIn->setText(tr("Checking…"));
    if (usesProvider())
        startLogin();
    else
        m_trial.connectLike(m_client, {.token = typed});
}

void SignInDialog::startLogin()
{
    m_login = std::make_shared<OpenIdLogin>(m_provider->provider());
    connect(m_login.get(), &OpenIdLogin::codeReceived, m_provider, &ProviderPane::showCode);
    connect(
        m_login.get(), &OpenIdLogin::tokenReceived, this, [this] { m_trial.connectLike(m_client, {.login = m_login}); },
        Qt::SingleShotConnection);
    // Queued, because this deletes the login.
    connect(m_login.get(), &OpenIdLogin::failed, this, &SignInDialog::showProblem, Qt::QueuedConnection);
    m_login->start();
}

void SignInDialog::showOutcome(const ConnectionState &state)
{
    if (m_trial.isOnline() && isVisible()) {
        accept();
    } else if (state.needsToken && m_login) {
        showProblem(tr("The cluster doesn’t accept your account. Ask an administrator for a token that trusts the "
                       "issuer %1 with the audience %2.")
                        .arg(m_login->provider().issuer, m_login->provider().clientId)
                    + u'\n' + state.reason);
    } else if (state.phase == ConnectionState::Phase::Offline) {
        showProblem(
            state.needsToken ? tr(
                "The cluster doesn’t accept this token. It may be mistyped, expired, or meant for another cluster.")
                             : state.reason);
        m_methods->currentWidget()->setFocus();
        m_token->selectAll();
    }
}

/// Also ends the check of a token, and a login. problem: empty if there is none.
void SignInDialog::showProblem(const QString &problem)
{
    m_problem->showText(problem);
    m_token->setAccessibleDescription(problem);
    m_signIn->setText(tr("Sign In"));
    m_signIn->setEnabled(!(usesProvider() ? m_provider->provider().issuer : m_token->text().trimmed()).isEmpty());
    m_provider->showCode({}, {});
    m_login.reset();
    m_trial.disconnectFromCluster();
    resize(width(), std::max(height(), heightForWidth(width())));
}

} // namespace nesoi
