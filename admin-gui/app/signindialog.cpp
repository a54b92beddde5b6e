// SPDX-FileCopyrightText: 2026 The Nesoi authors
// SPDX-License-Identifier: Apache-2.0

#include "app/signindialog.h"

#include "shell/look/controls.h"
#include "shell/look/label.h"

#include <QCheckBox>
#include <QLineEdit>
#include <QPushButton>

#include <algorithm>

namespace nesoi
{

using namespace Qt::StringLiterals;

SignInDialog::SignInDialog(const ClusterClient &client, const QString &title, const QString &file, QWidget *parent)
    : Dialog(parent)
    , m_client(client)
    , m_token(named("token", new QLineEdit(this)))
    , m_problem(named("problem", new Label(Label::Rank::Problem, this)))
    , m_remember(named("remember", new QCheckBox(tr("&Remember the token on this computer"), this)))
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
    const QString request = isRefused ? tr("The cluster doesn’t accept your token any more. Enter another one.")
                                      : tr("Enter a token. The cluster’s administrator can create one for you.");
    //: The command stays as it is.
    const QString origin
        = tr("On a node, this command prints the administrator’s token:\nnesoid --cluster-key-file FILE --admin-token");
    //: %1 is the name of a file.
    const QString place
        = tr("The token is stored in your keyring or, if there is none, as plain text in %1.").arg(file);
    addContent({boxColumn(6, {label(Label::Rank::Body, request), m_token, m_problem, label(Label::Rank::Hint, origin)}),
                boxColumn(4, {m_remember, label(Label::Rank::Hint, place)}), freeSpace});
    m_token->setAccessibleName(tr("Token"));
    m_token->setEchoMode(QLineEdit::Password);
    m_token->setFocus();
    m_signIn->setDefault(true);
    resize(520, 0);
    showProblem({});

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

void SignInDialog::check()
{
    const QByteArray typed = m_token->text().trimmed().toUtf8();
    // Qt leaves out a header field with other characters, and the request would pass as an anonymous one.
    if (!std::ranges::all_of(typed, [](char c) { return c > ' ' && c <= '~'; })) {
        showProblem(tr("A token has no spaces or special characters. Copy only the token itself."));
        return;
    }
    showProblem({});
    m_signIn->setEnabled(false);
    //: Button, while the console tries a token.
    m_signIn->setText(tr("Checking…"));
    m_trial.connectLike(m_client, typed);
}

void SignInDialog::showOutcome(const ConnectionState &state)
{
    if (m_trial.isOnline() && isVisible()) {
        accept();
    } else if (state.phase == ConnectionState::Phase::Offline) {
        showProblem(
            state.needsToken ? tr(
                "The cluster doesn’t accept this token. It may be mistyped, expired, or meant for another cluster.")
                             : state.reason);
        m_token->setFocus();
        m_token->selectAll();
    }
}

/// Also ends the check of a token. problem: empty if there is none.
void SignInDialog::showProblem(const QString &problem)
{
    m_problem->setText(problem);
    m_problem->setVisible(!problem.isEmpty());
    m_token->setAccessibleDescription(problem);
    m_signIn->setText(tr("Sign In"));
    m_signIn->setEnabled(!m_token->text().trimmed().isEmpty());
    m_trial.disconnectFromCluster();
    resize(width(), std::max(height(), heightForWidth(width())));
}

} // namespace nesoi
