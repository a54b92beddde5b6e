// SPDX-FileCopyrightText: 2026 The Nesoi authors
// SPDX-License-Identifier: Apache-2.0

#include "shell/connection/connectiondialog.h"

#include "shell/connection/connectionband.h"
#include "shell/language/keeptranslated.h"
#include "shell/look/label.h"
#include "shell/look/symbol.h"

#include <QCheckBox>
#include <QComboBox>
#include <QGridLayout>
#include <QLineEdit>
#include <QListWidget>
#include <QLocale>
#include <QPushButton>
#include <QStyle>

#include <algorithm>

namespace nesoi
{

using namespace Qt::StringLiterals;

ConnectionDialog::ConnectionDialog(const QList<Connection> &saved, QWidget *parent)
    : QDialog(parent)
    , m_connections(saved)
    , m_title(new Label(Label::Rank::Title, this))
    , m_list(new QListWidget(this))
    , m_add(new QPushButton(this))
    , m_remove(new QPushButton(this))
    , m_nameLabel(new Label(Label::Rank::Body, this))
    , m_name(new QLineEdit(this))
    , m_addressesLabel(new Label(Label::Rank::Body, this))
    , m_addresses(new QLineEdit(this))
    , m_hint(new Label(Label::Rank::Hint, this))
    , m_problem(new Label(Label::Rank::Problem, this))
    , m_colourLabel(new Label(Label::Rank::Body, this))
    , m_colour(new QComboBox(this))
    , m_readOnly(new QCheckBox(this))
    , m_lastUsed(new Label(Label::Rank::Hint, this))
    , m_cancel(new QPushButton(this))
    , m_save(new QPushButton(this))
    , m_newWindow(new QPushButton(this))
    , m_connect(new QPushButton(this))
{
    m_list->setObjectName(u"connections"_s);
    m_add->setObjectName(u"add"_s);
    m_add->setIcon(symbol(u"add"_s));
    m_remove->setObjectName(u"remove"_s);
    m_remove->setIcon(symbol(u"remove"_s));
    m_name->setObjectName(u"name"_s);
    m_addresses->setObjectName(u"addresses"_s);
    m_problem->setObjectName(u"problem"_s);
    m_colour->setObjectName(u"colour"_s);
    m_readOnly->setObjectName(u"readOnly"_s);
    m_cancel->setObjectName(u"cancel"_s);
    m_save->setObjectName(u"save"_s);
    m_newWindow->setObjectName(u"newWindow"_s);
    m_connect->setObjectName(u"connect"_s);
    m_connect->setDefault(true);
    m_nameLabel->setBuddy(m_name);
    m_addressesLabel->setBuddy(m_addresses);
    m_colourLabel->setBuddy(m_colour);
    for (const auto colour : {Connection::Colour::None, Connection::Colour::Red, Connection::Colour::Orange,
                              Connection::Colour::Green, Connection::Colour::Blue}) {
        QPixmap sample(16, 16);
        sample.fill(colour == Connection::Colour::None ? QColor(Qt::transparent) : backgroundOf(colour));
        m_colour->addItem(sample, QString());
    }
    for (QPushButton *button : {m_add, m_remove, m_cancel, m_save, m_newWindow})
        button->setAutoDefault(false);
    createLayout();

    for (const Connection &connection : saved) {
        m_list->addItem(QString());
        m_drafts << connection.addresses.join(u", "_s);
    }
    connect(m_list, &QListWidget::currentRowChanged, this, &ConnectionDialog::showCurrent);
    connect(m_list, &QListWidget::itemActivated, this, &ConnectionDialog::connectTo);
    connect(m_add, &QPushButton::clicked, this, &ConnectionDialog::add);
    connect(m_remove, &QPushButton::clicked, this, &ConnectionDialog::removeCurrent);
    connect(m_name, &QLineEdit::textEdited, this, &ConnectionDialog::applyEdits);
    connect(m_addresses, &QLineEdit::textEdited, this, &ConnectionDialog::applyEdits);
    connect(m_colour, &QComboBox::activated, this, &ConnectionDialog::applyEdits);
    connect(m_readOnly, &QCheckBox::clicked, this, &ConnectionDialog::applyEdits);
    connect(m_cancel, &QPushButton::clicked, this, &QDialog::reject);
    connect(m_save, &QPushButton::clicked, this, &ConnectionDialog::save);
    connect(m_newWindow, &QPushButton::clicked, this, [this] {
        m_isForNewWindow = true;
        connectTo();
    });
    connect(m_connect, &QPushButton::clicked, this, &ConnectionDialog::connectTo);

    keepTranslated(*this, [this] { retranslate(); });
    if (saved.isEmpty())
        add();
    else
        m_list->setCurrentRow(0);
}

void ConnectionDialog::createLayout()
{
    auto *listButtons = new QHBoxLayout;
    listButtons->addWidget(m_add);
    listButtons->addWidget(m_remove);
    listButtons->addStretch();

    auto *left = new QVBoxLayout;
    left->setSpacing(8);
    left->addWidget(m_list);
    left->addLayout(listButtons);

    auto *right = new QVBoxLayout;
    right->setSpacing(6);
    right->addWidget(m_nameLabel);
    right->addWidget(m_name);
    right->addSpacing(10);
    right->addWidget(m_addressesLabel);
    right->addWidget(m_addresses);
    right->addWidget(m_hint);
    right->addWidget(m_problem);
    right->addSpacing(10);
    right->addWidget(m_colourLabel);
    right->addWidget(m_colour, 0, Qt::AlignLeading);
    right->addSpacing(10);
    right->addWidget(m_readOnly);
    right->addStretch();
    right->addWidget(m_lastUsed);

    auto *buttons = new QHBoxLayout;
    buttons->setSpacing(8);
    buttons->addStretch();
    buttons->addWidget(m_cancel);
    buttons->addWidget(m_save);
    buttons->addWidget(m_newWindow);
    buttons->addWidget(m_connect);

    auto *grid = new QGridLayout(this);
    grid->setContentsMargins(20, 18, 20, 18);
    grid->setHorizontalSpacing(20);
    grid->setVerticalSpacing(16);
    grid->addWidget(m_title, 0, 0, 1, 2);
    grid->addLayout(left, 1, 0);
    grid->addLayout(right, 1, 1);
    grid->addLayout(buttons, 2, 0, 1, 2);
    grid->setColumnStretch(0, 2);
    grid->setColumnStretch(1, 3);
    resize(720, 480);
}

int ConnectionDialog::current() const
{
    return m_list->currentRow();
}

void ConnectionDialog::updateListEntry(int row)
{
    QString title = m_connections[row].name;
    if (title.isEmpty())
        title = m_drafts[row].simplified();
    //: Entry in the list of connections that has no name and no address yet.
    m_list->item(row)->setText(title.isEmpty() ? tr("New connection") : title);
}

void ConnectionDialog::add()
{
    m_connections << Connection{};
    m_drafts << (m_connections.size() == 1 ? u"127.0.0.1:%1"_s.arg(defaultPort) : QString());
    m_list->addItem(QString());
    const int row = static_cast<int>(m_connections.size()) - 1;
    updateListEntry(row);
    m_list->setCurrentRow(row);
    m_addresses->setFocus();
    m_addresses->selectAll();
}

void ConnectionDialog::removeCurrent()
{
    const int row = current();
    if (row < 0)
        return;
    m_connections.removeAt(row);
    m_drafts.removeAt(row);
    delete m_list->takeItem(row);
    showCurrent();
}

void ConnectionDialog::showCurrent()
{
    const int row = current();
    const bool isOne = row >= 0 && row < m_connections.size();
    m_name->setText(isOne ? m_connections[row].name : QString());
    m_addresses->setText(isOne ? m_drafts[row] : QString());
    m_colour->setCurrentIndex(isOne ? static_cast<int>(m_connections[row].colour) : 0);
    m_readOnly->setChecked(isOne && m_connections[row].isReadOnly);
    for (QWidget *field : std::initializer_list<QWidget *>{m_name, m_addresses, m_colour, m_readOnly, m_remove})
        field->setEnabled(isOne);
    const QDateTime used = isOne ? m_connections[row].lastUsed : QDateTime();
    m_lastUsed->setText(used.isValid()
                            ? tr("Last used: %1").arg(QLocale().toString(used.toLocalTime(), QLocale::ShortFormat))
                            : QString());
    check();
}

void ConnectionDialog::applyEdits()
{
    const int row = current();
    if (row < 0)
        return;
    m_connections[row].name = m_name->text().simplified();
    m_connections[row].colour = static_cast<Connection::Colour>(m_colour->currentIndex());
    m_connections[row].isReadOnly = m_readOnly->isChecked();
    m_drafts[row] = m_addresses->text();
    updateListEntry(row);
    check();
}

void ConnectionDialog::check()
{
    const int row = current();
    const auto isValid = [](const QString &draft) { return parseAddresses(draft).ok(); };
    const bool canConnect = row >= 0 && row < m_drafts.size() && isValid(m_drafts[row]);
    // An empty field is not an error.
    const bool isInvalid = row >= 0 && row < m_drafts.size() && !canConnect && !m_drafts[row].trimmed().isEmpty();
    m_problem->setText(isInvalid ? parseAddresses(m_drafts[row]).error().text : QString());
    m_problem->setVisible(isInvalid);
    m_addresses->setProperty("invalid", isInvalid);
    m_addresses->setAccessibleDescription(m_problem->text());
    style()->unpolish(m_addresses);
    style()->polish(m_addresses);
    m_newWindow->setEnabled(canConnect);
    m_connect->setEnabled(canConnect);
    m_save->setEnabled(std::all_of(m_drafts.cbegin(), m_drafts.cend(), isValid));
}

void ConnectionDialog::save()
{
    QList<Connection> kept;
    for (qsizetype i = 0; i < m_connections.size(); ++i) {
        // The user can connect even if the addresses of other connections are invalid. Those keep their previous
        // addresses.
        if (const Result<QStringList, AddressError> addresses = parseAddresses(m_drafts[i]))
            m_connections[i].addresses = *addresses;
        if (!m_connections[i].addresses.isEmpty())
            kept << m_connections[i];
    }
    m_connections = kept;
    accept();
}

void ConnectionDialog::connectTo()
{
    const int row = current();
    if (row < 0)
        return;
    const Result<QStringList, AddressError> addresses = parseAddresses(m_drafts[row]);
    if (!addresses)
        return;
    m_chosen = m_connections[row];
    m_chosen->addresses = *addresses;
    save();
}

void ConnectionDialog::retranslate()
{
    setWindowTitle(tr("Connections"));
    m_title->setText(tr("Connections"));
    m_list->setAccessibleName(tr("Saved connections"));
    //: Button: adds a connection.
    m_add->setText(tr("&Add"));
    //: Button: removes a connection from the list.
    m_remove->setText(tr("&Remove"));
    //: Name of a connection.
    m_nameLabel->setText(tr("&Name"));
    m_name->setPlaceholderText(tr("Such as “Production”; may be empty"));
    m_addressesLabel->setText(tr("A&ddresses of nodes"));
    m_hint->setText(
        tr("One is enough: the console learns of the others from it. With several, between commas, it also starts "
           "while one of them is down."));
    //: The colour that marks a connection.
    m_colourLabel->setText(tr("C&olour of the window"));
    //: No colour.
    m_colour->setItemText(static_cast<int>(Connection::Colour::None), tr("None"));
    m_colour->setItemText(static_cast<int>(Connection::Colour::Red), tr("Red"));
    m_colour->setItemText(static_cast<int>(Connection::Colour::Orange), tr("Orange"));
    m_colour->setItemText(static_cast<int>(Connection::Colour::Green), tr("Green"));
    m_colour->setItemText(static_cast<int>(Connection::Colour::Blue), tr("Blue"));
    m_readOnly->setText(tr("Read-on&ly: the console changes nothing in this cluster"));
    //: Button: discards the changes that were made in the dialog.
    m_cancel->setText(tr("Cancel"));
    m_save->setText(tr("&Save"));
    //: Button: connects to a cluster in a new window.
    m_newWindow->setText(tr("Connect in New &Window"));
    //: Button: connects to a cluster.
    m_connect->setText(tr("&Connect"));
    for (int row = 0; row < m_connections.size(); ++row)
        updateListEntry(row);
    showCurrent();
}

} // namespace nesoi
