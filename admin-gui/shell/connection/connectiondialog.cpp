// SPDX-FileCopyrightText: 2026 The Nesoi authors
// SPDX-License-Identifier: Apache-2.0

#include "shell/connection/connectiondialog.h"

#include "shell/connection/connectionband.h"
#include "shell/look/controls.h"
#include "shell/look/label.h"
#include "shell/look/symbol.h"

#include <QCheckBox>
#include <QComboBox>
#include <QLineEdit>
#include <QListWidget>
#include <QLocale>
#include <QPushButton>

#include <algorithm>

namespace nesoi
{

using namespace Qt::StringLiterals;

namespace
{

/// Returns the connection with the typed addresses, if they are valid.
Connection withAddresses(Connection connection, const QString &typed)
{
    if (const auto addresses = parseAddresses(typed); addresses && *addresses != connection.addresses) {
        connection.addresses = *addresses;
        connection.members.clear(); // They may belong to another cluster now, or use plain HTTP.
    }
    return connection;
}

} // namespace

ConnectionDialog::ConnectionDialog(const QList<Connection> &saved, QWidget *parent)
    : Dialog(parent)
    , m_connections(saved)
    , m_list(named("connections", new QListWidget(this)))
    //: Button: removes a connection from the list.
    , m_remove(named("remove", new QPushButton(symbol(u"remove"_s), tr("&Remove"), this)))
    , m_name(named("name", new QLineEdit(this)))
    , m_addresses(named("addresses", new QLineEdit(this)))
    , m_problem(named("problem", new Label(Label::Rank::Problem, this)))
    , m_colour(named("colour", new QComboBox(this)))
    , m_readOnly(named("readOnly", new QCheckBox(tr("Read-on&ly: the console changes nothing in this cluster"), this)))
    , m_lastUsed(new Label(Label::Rank::Hint, this))
    , m_save(addButton(u"save"_s))
{
    setHeading(tr("Connections"));
    m_list->setAccessibleName(tr("Saved connections"));
    m_remove->setToolTip(tr("Also deletes the saved token of the connection."));
    m_name->setPlaceholderText(tr("Such as “Production”; may be empty"));
    m_save->setText(tr("&Save"));
    //: No colour.
    for (const QString &name : {tr("None"), tr("Red"), tr("Orange"), tr("Green"), tr("Blue")}) {
        const auto colour = static_cast<Connection::Colour>(m_colour->count());
        QPixmap sample(16, 16);
        sample.fill(colour == Connection::Colour::None ? QColor(Qt::transparent) : backgroundOf(colour));
        m_colour->addItem(sample, name);
    }
    createLayout();

    for (const Connection &connection : saved) {
        m_list->addItem(connection.title());
        m_drafts << connection.addresses.join(u", "_s);
    }
    connect(m_list, &QListWidget::currentRowChanged, this, &ConnectionDialog::showCurrent);
    connect(m_list, &QListWidget::itemActivated, this, [this] { choose(&ConnectionDialog::connectChosen); });
    connect(m_remove, &QPushButton::clicked, this, &ConnectionDialog::removeCurrent);
    connect(m_name, &QLineEdit::textEdited, this, &ConnectionDialog::applyEdits);
    connect(m_addresses, &QLineEdit::textEdited, this, &ConnectionDialog::applyEdits);
    connect(m_colour, &QComboBox::activated, this, &ConnectionDialog::applyEdits);
    connect(m_readOnly, &QCheckBox::clicked, this, &ConnectionDialog::applyEdits);
    connect(m_save, &QPushButton::clicked, this, &ConnectionDialog::save);
    m_list->setFocus();
    if (saved.isEmpty())
        add();
    else
        m_list->setCurrentRow(0);
}

void ConnectionDialog::createLayout()
{
    const auto label = [this](Label::Rank rank, const QString &text, QWidget *buddy = nullptr) {
        auto *made = new Label(rank, this);
        made->setText(text);
        made->setBuddy(buddy);
        return made;
    };
    //: Button: adds a connection.
    auto *add = named("add", new QPushButton(symbol(u"add"_s), tr("&Add"), this));
    auto *signIn = addChoice(new QPushButton(this), tr("Sign &In…"), &ConnectionDialog::signInChosen);
    auto *signOut = addChoice(new QPushButton(this), tr("Si&gn Out"), &ConnectionDialog::signOutChosen);
    //: Button: connects to a cluster in a new window.
    auto *newWindow
        = addChoice(addButton(u"newWindow"_s), tr("Connect in New &Window"), &ConnectionDialog::newWindowChosen);
    //: Button: connects to a cluster.
    auto *open = addChoice(addButton(u"connect"_s), tr("&Connect"), &ConnectionDialog::connectChosen);
    open->setDefault(true);
    signOut->setToolTip(tr("Also deletes the saved token of the connection."));
    connect(add, &QPushButton::clicked, this, &ConnectionDialog::add);
    for (QPushButton *button : {add, m_remove, signIn, signOut})
        button->setAutoDefault(false);

    const QString hint = tr(
        "One is enough: the console saves the addresses of the other nodes, and uses them while this one is down.");
    auto *fields = boxColumn(
        16,
        {//: Name of a connection.
         boxColumn(6, {label(Label::Rank::Body, tr("&Name"), m_name), m_name}),
         boxColumn(6,
                   {label(Label::Rank::Body, tr("A&ddresses of nodes"), m_addresses), m_addresses,
                    label(Label::Rank::Hint, hint), m_problem}),
         //: The colour that marks a connection.
         boxColumn(6,
                   {label(Label::Rank::Body, tr("C&olour of the window"), m_colour), boxRow(0, {m_colour, freeSpace})}),
         m_readOnly, boxRow(8, {signIn, signOut, freeSpace}), freeSpace, m_lastUsed});
    addContent({boxRow(20, {{boxColumn(8, {m_list, boxRow(8, {add, m_remove, freeSpace})}), 2}, {fields, 3}})});
    const QWidgetList order{m_list, add,     m_remove,        m_name, m_addresses, m_colour, m_readOnly,
                            signIn, signOut, &cancelButton(), m_save, newWindow,   open};
    for (qsizetype i = 1; i < order.size(); ++i)
        setTabOrder(order[i - 1], order[i]);
    resize(720, 500);
}

QPushButton *ConnectionDialog::addChoice(QPushButton *button, const QString &text, Choice choice)
{
    button->setText(text);
    connect(button, &QPushButton::clicked, this, [this, choice] { choose(choice); });
    m_choices << button;
    return button;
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
    markInvalid(*m_addresses, m_problem->text());
    for (QPushButton *button : std::as_const(m_choices))
        button->setEnabled(canConnect);
    m_save->setEnabled(std::all_of(m_drafts.cbegin(), m_drafts.cend(), isValid));
}

void ConnectionDialog::save()
{
    QList<Connection> kept;
    for (qsizetype i = 0; i < m_connections.size(); ++i) {
        // The user can connect even if the addresses of other connections are invalid. Those keep their previous
        // addresses.
        if (const Connection edited = withAddresses(m_connections[i], m_drafts[i]); !edited.addresses.isEmpty())
            kept << edited;
    }
    m_connections = kept;
    accept();
}

void ConnectionDialog::choose(Choice choice)
{
    const int row = current();
    if (row < 0 || !parseAddresses(m_drafts[row]) || result() == Accepted)
        return;
    const Connection chosen = withAddresses(m_connections[row], m_drafts[row]);
    save();
    Q_EMIT(this->*choice)(chosen);
}

} // namespace nesoi
