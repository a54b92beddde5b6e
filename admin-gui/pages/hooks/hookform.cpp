// SPDX-FileCopyrightText: 2026 The Nesoi authors
// SPDX-License-Identifier: Apache-2.0

#include "pages/hooks/hookform.h"

#include "editing/form/maskedfield.h"
#include "resource/canonicaljson.h"
#include "resource/chataddress.h"
#include "shell/language/keeptranslated.h"
#include "shell/look/boxes.h"
#include "shell/look/controls.h"

#include <QCheckBox>
#include <QComboBox>
#include <QLineEdit>
#include <QPushButton>
#include <QRandomGenerator>

#include <algorithm>
#include <array>

namespace nesoi
{

using namespace Qt::StringLiterals;

namespace
{

/// Returns a random secret in the format of Standard Webhooks.
QString newSecret()
{
    std::array<quint32, 8> random{};
    QRandomGenerator::system()->fillRange(random.data(), random.size());
    const QByteArray bytes(reinterpret_cast<const char *>(random.data()), sizeof(random));
    return u"whsec_"_s + QString::fromLatin1(bytes.toBase64());
}

QWidget *receiverRow(QWidget *address, QWidget *kind)
{
    auto *row = new QWidget;
    boxRow(6, {{address, 1}, kind}, row);
    row->setFocusProxy(address);
    return row;
}

} // namespace

SecretField::SecretField(QWidget *parent)
    : QWidget(parent)
    , m_text(named("secretText", new MaskedField(MaskedField::Content::Secret, this)))
    , m_create(named("createSecret", new QPushButton(this)))
    , m_remove(named("removeSecret", new QPushButton(this)))
{
    m_create->setAutoDefault(false);
    m_remove->setAutoDefault(false);
    boxRow(6, {{m_text, 1}, m_create, m_remove}, this);
    setFocusProxy(m_text);
    connect(m_text, &QLineEdit::textChanged, this, [this] {
        showState();
        Q_EMIT edited();
    });
    connect(m_create, &QPushButton::clicked, this, [this] {
        m_text->setText(newSecret());
        m_text->setFocus();
        m_text->setEchoMode(QLineEdit::Normal);
        m_text->selectAll(); // Ready to be copied.
    });
    connect(m_remove, &QPushButton::clicked, this, [this] {
        m_isStored = false;
        m_text->clear();
        m_text->setFocus();
        showState();
        Q_EMIT edited();
    });
    keepTranslated(*this, [this] { showState(); });
}

void SecretField::setJson(const QByteArray &secret)
{
    const bool isText = secret.startsWith('"');
    if (!isText)
        m_isStored = secret == "true";
    const QString text = isText ? QString::fromUtf8(plainText(secret)) : QString();
    if (m_text->text() != text)
        m_text->setText(text);
    showState();
}

QByteArray SecretField::json() const
{
    if (!m_text->text().isEmpty())
        return jsonString(m_text->text().toUtf8());
    return m_isStored ? QByteArray("true") : QByteArray();
}

void SecretField::showState()
{
    //: The web-hook has a secret, but the nodes never show it.
    m_text->setPlaceholderText(m_isStored ? tr("set, but hidden") : tr("not set"));
    //: Button: creates a new secret for a web-hook.
    m_create->setText(tr("New Secret"));
    //: Button: removes the secret of a web-hook.
    m_remove->setText(tr("Remove"));
    m_remove->setVisible(!json().isNull());
}

HookForm::HookForm(JsonEditor &json)
    : ResourceForm(json)
    , m_endpoint(named("endpoint", new MaskedField(MaskedField::Content::Address)))
    , m_format(named("hookFormat", new QComboBox))
    , m_secret(new SecretField)
    , m_refreshes(named("refreshes", new QCheckBox))
    , m_links(named("links", new QCheckBox))
    , m_endpointField(addField("endpoint", receiverRow(m_endpoint, m_format)))
    , m_secretField(addField("secret", m_secret))
    , m_refreshesField(addField("refreshes", m_refreshes))
    , m_linksField(addField("nesoi_links", m_links))
{
    m_format->setSizeAdjustPolicy(QComboBox::AdjustToContents);
    m_endpoint->setPlaceholderText(u"https://10.0.0.7:4322/nesoi"_s);
    m_format->addItem({}, QString());
    for (const QString &service : {u"Slack"_s, u"Mattermost"_s, u"Discord"_s})
        m_format->addItem(service, QString(service.toLower() + u'+'));
    connect(m_format, &QComboBox::currentIndexChanged, this, &HookForm::changeFormat);
    connect(m_endpoint, &QLineEdit::textChanged, this, &HookForm::setEndpoint);
    connect(m_secret, &SecretField::edited, this, [this] { setMember("secret", m_secret->json()); });
    connect(m_refreshes, &QCheckBox::toggled, this,
            [this](bool isOn) { setMember("refreshes", isOn ? QByteArray("true") : QByteArray()); });
    connect(m_links, &QCheckBox::clicked, this,
            [this](bool isOn) { setMember("nesoi_links", isOn ? QByteArray("true") : QByteArray()); });
    onEvents(*this, {QEvent::Resize}, [this] { updateGeometry(); });
    retranslate();
}

/// Makes the deliveries below the form give way, unless the window is small.
QSize HookForm::minimumSizeHint() const
{
    return ResourceForm::minimumSizeHint().expandedTo(
        {0, std::min(widget()->heightForWidth(width()), window()->height() * 2 / 5)});
}

void HookForm::changeFormat()
{
    m_secret->setJson({}); // A chat has none, and its address must not sign.
    setMember("secret", {});
    m_refreshes->setChecked(false);
    m_secret->setEnabled(m_format->currentIndex() == 0);
    m_refreshes->setEnabled(m_format->currentIndex() == 0);
    setEndpoint();
    retranslate();
}

void HookForm::setEndpoint()
{
    const QByteArray text = m_endpoint->text().trimmed().toUtf8();
    if (const auto chat = ChatAddress::parse(text)) {
        m_endpoint->setText(QString::fromUtf8(chat->url));
        m_format->setCurrentIndex(1 + static_cast<int>(chat->service));
    } else {
        setMember("endpoint", jsonString(m_format->currentData().toByteArray() + text));
    }
}

void HookForm::showMembers()
{
    const QByteArray whole = plainText(member("endpoint"));
    const auto chat = ChatAddress::parse(whole);
    m_format->setCurrentIndex(chat ? 1 + static_cast<int>(chat->service) : 0);
    const QString endpoint = QString::fromUtf8(chat ? chat->url : whole);
    if (m_endpoint->text() != endpoint)
        m_endpoint->setText(endpoint);
    m_secret->setJson(member("secret"));
    m_refreshes->setChecked(member("refreshes") == "true");
    m_links->setChecked(member("nesoi_links") == "true");
}

void HookForm::retranslate()
{
    //: The receiver of a web-hook is a program, and not a chat service such as Slack.
    m_format->setItemText(0, tr("A program"));
    m_format->setAccessibleName(tr("Receiver"));
    m_endpoint->setAccessibleName(tr("Address of the receiver"));
    m_endpoint->setAccessibleDescription(
        m_format->currentIndex() == 0
            ? tr("Nesoi sends a request to this URL after each change.")
            : tr("A chat service gets human-readable messages. Its address is a secret, so only the "
                 "beginning is shown after you save."));
    m_endpointField->setTexts(m_endpoint->accessibleName(), m_endpoint->accessibleDescription());
    m_secretField->setTexts(tr("Secret"),
                            tr("The receiver uses the secret to verify that a notification comes from Nesoi. Copy a "
                               "new secret before you save: it will not be shown again."));
    //: Check box of a web-hook. Heartbeats are repeated registrations of a host that change nothing.
    m_refreshes->setText(tr("Also notify on heartbeats"));
    m_refreshesField->setTexts({}, tr("Hosts that send heartbeats cause a notification every few seconds."));
    //: Check box of a web-hook for a chat.
    m_links->setText(tr("End each message with a link to the web page"));
    m_linksField->setTexts({}, tr("The nodes need the option --public-url for this."));
    m_linksField->setVisible(m_format->currentIndex() > 0);
}

} // namespace nesoi
