// SPDX-FileCopyrightText: 2026 The Nesoi authors
// SPDX-License-Identifier: Apache-2.0

#include "shell/connection/welcomepage.h"

#include "shell/connection/connectionband.h"
#include "shell/language/keeptranslated.h"
#include "shell/look/boxes.h"
#include "shell/look/controls.h"
#include "shell/look/label.h"
#include "shell/look/symbol.h"

#include <QApplication>
#include <QClipboard>
#include <QFontDatabase>
#include <QLineEdit>
#include <QPushButton>

namespace nesoi
{

using namespace Qt::StringLiterals;

namespace
{

constexpr qsizetype maxShown = 5; ///< ConnectionDialog shows all of them.

} // namespace

WelcomePage::WelcomePage(QWidget *parent)
    : QWidget(parent)
    , m_title(new Label(Label::Rank::Title, this))
    , m_text(new Label(Label::Rank::Body, this))
    , m_addressLabel(new Label(Label::Rank::Body, this))
    , m_address(named("address", new QLineEdit(u"127.0.0.1:%1"_s.arg(defaultPort), this)))
    , m_connect(named("connect", new QPushButton(this)))
    , m_problem(named("problem", new Label(Label::Rank::Problem, this)))
    , m_savedTitle(new Label(Label::Rank::Heading, this))
    , m_saved(boxColumn(4, {}))
    , m_import(named("importContext", new QPushButton(this)))
    , m_manage(named("manage", new QPushButton(this)))
    , m_tryTitle(new Label(Label::Rank::Heading, this))
    , m_tryText(new Label(Label::Rank::Hint, this))
    , m_command(new QLineEdit(u"nesoid --address 127.0.0.1 --port %1 --data-file nesoi.db"_s.arg(defaultPort), this))
    , m_copy(named("copy", new QPushButton(this)))
{
    setObjectName(u"welcome"_s);
    m_connect->setDefault(true);
    m_copy->setIcon(symbol(u"copy"_s));
    m_command->setReadOnly(true);
    m_command->setCursorPosition(0);
    m_command->setFont(QFontDatabase::systemFont(QFontDatabase::FixedFont));
    m_addressLabel->setBuddy(m_address);
    createLayout();

    connect(m_address, &QLineEdit::textChanged, this, &WelcomePage::check);
    connect(m_address, &QLineEdit::returnPressed, this, &WelcomePage::connectTo);
    connect(m_connect, &QPushButton::clicked, this, &WelcomePage::connectTo);
    connect(m_import, &QPushButton::clicked, this, &WelcomePage::importRequested);
    connect(m_manage, &QPushButton::clicked, this, &WelcomePage::manageRequested);
    connect(m_copy, &QPushButton::clicked, this, [this] { QApplication::clipboard()->setText(m_command->text()); });
    setFocusProxy(m_address);
    setSaved({});
    keepTranslated(*this, [this] { retranslate(); });
}

void WelcomePage::createLayout()
{
    auto *icon = new QLabel(this);
    icon->setPixmap(logo().pixmap(QSize(72, 72), devicePixelRatioF()));

    auto *card = new QWidget(this);
    card->setMaximumWidth(660);
    QLayout *greeting = boxRow(16, {icon, {boxColumn(8, {m_title, m_text}), 1}});
    QLayout *address = boxColumn(8, {m_addressLabel, boxRow(8, {{m_address, 1}, m_connect}), m_problem});
    QLayout *saved = boxColumn(8, {m_savedTitle, m_saved, boxRow(8, {m_import, m_manage, freeSpace})});
    QLayout *trial = boxColumn(8, {m_tryTitle, m_tryText, boxRow(8, {{m_command, 1}, m_copy})});
    boxColumn(26, {greeting, address, saved, trial}, card)->setContentsMargins(24, 24, 24, 24);
    QBoxLayout *page = boxColumn(0, {boxRow(0, {freeSpace, {card, 20}, freeSpace})}, this);
    page->insertStretch(0, 2);
    page->addStretch(3);
}

void WelcomePage::setSaved(const QList<Connection> &saved)
{
    while (QLayoutItem *item = m_saved->takeAt(0)) {
        item->widget()->hide();
        item->widget()->deleteLater(); // Not deleted at once, because its click may have caused this call.
        delete item;
    }
    QWidget *before = m_connect;
    for (const Connection &connection : saved.first(std::min(saved.size(), maxShown))) {
        QString title = connection.title();
        const QColor colour = backgroundOf(connection.colour);
        auto *button = new QPushButton(colour.isValid() ? symbol(u"connection"_s, colour) : symbol(u"connection"_s),
                                       title.replace(u'&', u"&&"_s), this);
        button->setToolTip(connection.addresses.join(u'\n'));
        button->setStyleSheet(u"text-align: %1"_s.arg(isRightToLeft() ? u"right"_s : u"left"_s));
        connect(button, &QPushButton::clicked, this, [this, connection] { Q_EMIT connectRequested(connection); });
        m_saved->addWidget(button);
        setTabOrder(before, button);
        before = button;
    }
    m_savedTitle->setVisible(!saved.isEmpty());
    m_manage->setVisible(!saved.isEmpty());
}

void WelcomePage::setAttempt(const QStringList &addresses)
{
    m_attempt = addresses;
    m_address->setText(addresses.join(u", "_s));
}

void WelcomePage::setFailure(const QString &reason)
{
    m_failure = reason;
    check();
}

/// The failure is hidden as soon as the user enters other addresses.
bool WelcomePage::showsFailure() const
{
    const Result<QStringList, AddressError> addresses = parseAddresses(m_address->text());
    return !m_failure.isEmpty() && addresses && *addresses == m_attempt;
}

void WelcomePage::check()
{
    const Result<QStringList, AddressError> addresses = parseAddresses(m_address->text());
    const bool isInvalid = !addresses && !m_address->text().trimmed().isEmpty();
    if (showsFailure())
        m_problem->setText(m_failure + u'\n' + tr("The console keeps trying to connect."));
    else
        m_problem->setText(isInvalid ? addresses.error().text : QString());
    m_problem->setVisible(!m_problem->text().isEmpty());
    //: Button: connects to a cluster.
    m_connect->setText(showsFailure() ? tr("&Retry now") : tr("&Connect"));
    m_connect->setEnabled(addresses.ok());
    markInvalid(*m_address, m_problem->text());
}

void WelcomePage::connectTo()
{
    if (showsFailure())
        Q_EMIT retryRequested();
    else if (const Result<QStringList, AddressError> addresses = parseAddresses(m_address->text()))
        Q_EMIT connectRequested(Connection{{}, *addresses});
}

void WelcomePage::retranslate()
{
    m_title->setText(tr("Welcome to Nesoi"));
    m_text->setText(tr("Connect to any node of your cluster. The console discovers the other nodes automatically."));
    m_addressLabel->setText(tr("A&ddress of a node"));
    m_savedTitle->setText(tr("Your connections"));
    //: Button: opens the list of saved connections.
    m_manage->setText(tr("&Manage connections…"));
    //: Button: opens a file with the addresses, the CA and a token of a cluster.
    m_import->setText(tr("&Import a context file…"));
    m_tryTitle->setText(tr("No cluster yet?"));
    //: %1 is a port.
    m_tryText->setText(
        tr("To start a node on this computer, run this command. Then connect to 127.0.0.1:%1.").arg(defaultPort));
    m_command->setAccessibleName(tr("Command that starts a cluster"));
    //: Button: copies a command to the clipboard.
    m_copy->setText(tr("C&opy"));
    check();
}

} // namespace nesoi
