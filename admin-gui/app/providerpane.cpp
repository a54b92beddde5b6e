// SPDX-FileCopyrightText: 2026 The Nesoi authors
// SPDX-License-Identifier: Apache-2.0

#include "app/providerpane.h"

#include "shell/look/boxes.h"
#include "shell/look/controls.h"
#include "shell/look/label.h"

#include <QDesktopServices>
#include <QFormLayout>
#include <QLineEdit>
#include <QPushButton>

namespace nesoi
{

using namespace Qt::StringLiterals;

ProviderPane::ProviderPane(const OpenIdProvider &provider)
    : m_options(new QWidget(this))
    , m_confirmation(new QWidget(this))
    , m_code(named("code", new Label(Label::Rank::Title, this)))
    , m_page(named("page", new QLineEdit(this)))
    , m_secret(named("clientSecret", new QLineEdit(provider.clientSecret)))
{
    auto *form = new QFormLayout(m_options);
    form->setContentsMargins({});
    const auto add = [&](const char *name, const QString &label, const QString &value) {
        m_fields << named(name, new QLineEdit(value));
        form->addRow(label, m_fields.last());
        connect(m_fields.last(), &QLineEdit::textChanged, this, &ProviderPane::edited);
        return m_fields.last();
    };
    //: The URL of an OpenID provider.
    add("issuer", tr("Issuer"), provider.issuer)->setPlaceholderText(u"https://id.example.org"_s);
    add("clientId", tr("Client ID"), provider.clientId);
    m_secret->setEchoMode(QLineEdit::Password);
    m_secret->setPlaceholderText(tr("only if the provider needs one"));
    form->addRow(tr("Client secret"), m_secret);
    connect(m_secret, &QLineEdit::textChanged, this, &ProviderPane::edited);
    add("scope", tr("Scopes"), provider.scope);
    add("caFile", tr("CA file"), provider.caFile)->setPlaceholderText(tr("only for a private CA"));
    add("tokenName", tr("Token name"), provider.tokenName)
        ->setPlaceholderText(tr("only to choose among several tokens"));

    auto *request = new Label(Label::Rank::Body, this);
    request->setText(tr("Open this page in your browser, and confirm the code."));
    auto *open = new QPushButton(tr("Open Page"), this);
    connect(open, &QPushButton::clicked, this, [this] { QDesktopServices::openUrl(QUrl(m_page->text())); });
    m_page->setReadOnly(true);
    m_page->setAccessibleName(request->text());
    m_code->setAlignment(Qt::AlignCenter);
    m_code->setTextInteractionFlags(Qt::TextSelectableByMouse);
    boxColumn(8, {request, boxRow(6, {{m_page, 1}, open}), {m_code, 1}}, m_confirmation);
    boxColumn(0, {m_options, m_confirmation}, this)->setContentsMargins(0, 12, 0, 0);
    m_confirmation->setFocusProxy(open);
    m_confirmation->hide();
    setFocusProxy(m_fields.first());
}

OpenIdProvider ProviderPane::provider() const
{
    QStringList texts;
    for (const QLineEdit *field : m_fields)
        texts << field->text().trimmed();
    OpenIdProvider entered = OpenIdProvider::fromList(texts);
    entered.clientSecret = m_secret->text().trimmed();
    return entered;
}

void ProviderPane::showCode(const QString &code, const QUrl &page)
{
    m_code->setText(code);
    m_page->setText(page.toString(QUrl::FullyEncoded));
    m_page->setCursorPosition(0);
    (code.isEmpty() ? m_confirmation : m_options)->hide(); // First, because the dialog would grow to fit both.
    (code.isEmpty() ? m_options : m_confirmation)->show();
    if (!code.isEmpty())
        m_confirmation->setFocus();
}

} // namespace nesoi
