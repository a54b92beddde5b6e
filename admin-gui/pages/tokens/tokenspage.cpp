// SPDX-FileCopyrightText: 2026 The Nesoi authors
// SPDX-License-Identifier: Apache-2.0

#include "pages/tokens/tokenspage.h"

#include "client/catalog/statuswatch.h"
#include "editing/collection/requestdialog.h"
#include "editing/resource/createdialog.h"
#include "editing/resource/resourceeditor.h"
#include "editing/resource/resourceoperations.h"
#include "editing/resource/resourcewriter.h"
#include "editing/resource/secretdialog.h"
#include "editing/resource/statusdelegate.h"
#include "editing/writenotice.h"
#include "editor/text/jsontext.h"
#include "models/agetext.h"
#include "models/statustexts.h"
#include "pages/tokens/tokenform.h"
#include "pages/tokens/tokenpresetfields.h"
#include "resource/canonicaljson.h"
#include "resource/token.h"
#include "shell/look/controls.h"

#include <QDateTime>
#include <QPushButton>
#include <QSpinBox>
#include <QTreeWidget>

#include <algorithm>

namespace nesoi
{

using namespace Qt::StringLiterals;

namespace
{

/// Returns the rules as one line, such as "/app/shop: write, /srv: read".
QString summaryOf(const AccessRules &rules)
{
    const auto object = parseCanonicalObject(rules.print(), 2);
    QStringList texts;
    for (const JsonMember &member : object->members)
        texts << QString::fromUtf8(member.key + ": " + member.string);
    return texts.join(", "_L1);
}

} // namespace

TokensPage::TokensPage(const PageContext &context)
    : DocumentsPage(context, ResourcePath::tokens(), u"token"_s,
                    [&catalog = context.catalog](JsonEditor &json) { return new TokenForm(json, catalog); })
    , m_rotate(addListAction(u"token.rotate"_s, u"retry"_s, WindowMenus::Menu::Edit))
{
    connect(m_rotate, &QAction::triggered, this, &TokensPage::rotate);
    connect(&editor(), &ResourceEditor::read, this, &TokensPage::enableRotation, Qt::QueuedConnection);
    connect(&StatusWatch::of(m_context.client), &StatusWatch::changed, this, &TokensPage::followStatus);
    onEvents(*this, {QEvent::PaletteChange}, [this] { read(); }); // The marks have the colours of the theme.
    setDetail(&editor());
}

void TokensPage::followStatus()
{
    QList<AttentionEntry> problems;
    for (const AttentionEntry &entry : StatusWatch::of(m_context.client).report().entries) {
        if (entry.isProblem() && entry.path.startsWith("/tokens/"))
            problems << entry;
    }
    if (problems == m_problems)
        return;
    m_problems = problems;
    read();
}

ListPage::Texts TokensPage::texts() const
{
    const std::optional<Token> &own = m_context.client.ownToken();
    return {.title = tr("Tokens"),
            //: %1: name of a token.
            .hint = own ? tr("You use the token “%1”.").arg(QString::fromUtf8(own->name)) : QString(),
            .create = tr("&New Token…"),
            .columns = {tr("Name"), tr("Rules"), tr("Expires")},
            .none = tr("There are no tokens yet"),
            .purpose = tr("Create one for each application or person. A token defines what its owner has "
                          "permission to read and change.")};
}

void TokensPage::addRow(QTreeWidget &list, const QByteArray &document) const
{
    const auto token = parseToken(document);
    if (!token)
        return;
    QString state = token->expires == Token().expires ? tr("never") : shortTimeText(token->expires);
    if (token->isRevoked || token->expires / 1000 <= QDateTime::currentMSecsSinceEpoch())
        //: State of a token, in place of the time at which it expires.
        state = token->isRevoked ? tr("secret revoked") : tr("expired");
    QTreeWidgetItem *item = addTextRow(list, {QString::fromUtf8(token->name), summaryOf(token->rules), state});
    const auto problem = std::ranges::find(m_problems, QByteArray("/tokens/" + token->name), &AttentionEntry::path);
    if (problem != m_problems.end()) {
        const StatusTexts::Description description = StatusTexts::describe(*problem);
        item->setIcon(2, StatusLook::of(*problem).icon);
        item->setToolTip(2, description.summary + u'\n' + description.nextStep);
    }
    if (token->isRevoked)
        item->setToolTip(2, tr("This token cannot be used. Delete it, or save a change to get a new secret."));
}

std::optional<ResourcePath> TokensPage::showCurrent()
{
    std::optional<ResourcePath> shown = DocumentsPage::showCurrent();
    m_rotate->setText(tr("Rotate…"));
    enableRotation();
    return shown;
}

void TokensPage::enableRotation()
{
    const auto token = editor().base() ? parseToken(editor().base()->text) : std::nullopt;
    m_rotate->setEnabled(deleteAction()->isEnabled() && token && !token->trust && token->name != anonymousToken);
}

void TokensPage::openCreateDialog(const QString &application)
{
    CreateDialog &dialog = operations().create(m_collection, R"({"allow": {}})");
    new TokenPresetFields(m_context, application.section(u'/', -1), dialog);
}

void TokensPage::rotate()
{
    const ResourcePath path = *current();
    auto *dialog = new RequestDialog(m_context, tr("Rotate %1").arg(QString::fromLatin1(path.text())), this);
    auto *overlap = named("overlap", new QSpinBox);
    overlap->setRange(0, 30 * 24 * 60);
    overlap->setValue(60);
    dialog->addField(overlap, tr("Overlap in minutes"),
                     tr("The token gets a new secret. The previous one stays valid for this time, so that its users "
                        "can switch. After a leak, enter 0."));
    dialog->focusReason(); // The overlap would swallow the letters of a reason, and take its digits.
    QPushButton *send = dialog->addButton(u"send"_s);
    send->setText(tr("Rotate"));
    send->setDefault(true);
    connect(send, &QPushButton::clicked, dialog, [=, this] {
        const ApiRequest request{.method = ApiRequest::Method::Post,
                                 .path = path.text() + "/rotate",
                                 .body = "{\"overlap\": " + QByteArray::number(overlap->value() * 60) + '}'};
        dialog->send(request, [this, path](const ApiResponse &response) {
            WriteNotice::post(m_context.client, m_context.banners, {.text = {}, .key = u"rotatedToken"_s},
                              response.risk);
            const QString secret = QString::fromLatin1(plainText(topLevelMember(response.body, "token")));
            showSecret(&m_context.client, path, {.now = {response.body}, .secret = secret}, this);
        });
    });
    dialog->open();
}

} // namespace nesoi
