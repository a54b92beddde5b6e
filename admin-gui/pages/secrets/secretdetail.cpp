// SPDX-FileCopyrightText: 2026 The Nesoi authors
// SPDX-License-Identifier: Apache-2.0

#include "pages/secrets/secretdetail.h"

#include "client/transport/clusterclient.h"
#include "editing/collection/listpage.h"
#include "editing/places.h"
#include "models/agetext.h"
#include "shell/banner/bannerstack.h"
#include "shell/look/controls.h"
#include "shell/look/dialog.h"
#include "shell/look/label.h"
#include "shell/look/symbol.h"
#include "shell/look/theme.h"

#include <QClipboard>
#include <QFontDatabase>
#include <QGuiApplication>
#include <QPlainTextEdit>
#include <QPushButton>
#include <QScrollBar>
#include <QTreeWidget>

namespace nesoi
{

using namespace Qt::StringLiterals;

namespace
{

/// Replaces the rows, but keeps the position and the current row if it still exists.
void replaceRows(QTreeWidget &list, const QList<QStringList> &rows)
{
    const QString current = list.currentItem() ? list.currentItem()->text(0) : QString();
    const int position = list.verticalScrollBar()->value();
    list.clear();
    for (const QStringList &row : rows)
        addTextRow(list, row);
    list.setCurrentItem(list.findItems(current, Qt::MatchExactly).value(0));
    list.doItemsLayout();
    list.verticalScrollBar()->setValue(position);
}

} // namespace

SecretDetail::SecretDetail(const PageContext &context)
    : m_context(context)
    , m_versionsTitle(new Label(Label::Rank::Heading, this))
    , m_show(named("showValue", new QPushButton(this)))
    , m_rollOut(named("rollOutVersion", new QPushButton(this)))
    , m_versions(named("secretVersions", makeTextList(4, 3, this)))
    , m_usesTitle(new Label(Label::Rank::Heading, this))
    , m_uses(named("secretUses", makeTextList(3, 2, this)))
    , m_hidden(new Label(Label::Rank::Warning, this))
    , m_reference(new Label(Label::Rank::Hint, this))
{
    m_reference->setTextInteractionFlags(Qt::TextSelectableByMouse);
    boxColumn(8,
              {boxRow(6, {{m_versionsTitle, 1}, m_show, m_rollOut}),
               {m_versions, 1},
               m_usesTitle,
               {m_uses, 1},
               m_hidden,
               m_reference},
              this);
    forwardFocus(*this, *m_versions);
    connect(m_versions, &QTreeWidget::currentItemChanged, m_show, [this] { enableButtons(); });
    connect(m_uses, &QTreeWidget::itemActivated, this, [this](QTreeWidgetItem *item) {
        const SecretInfo::Use use = shownUses().at(m_uses->indexOfTopLevelItem(item));
        const bool isOfInstances = use.isPending() || use.kind != SecretInfo::Use::Kind::Stored;
        m_context.open(placeOf(isOfInstances ? use.path.subject().part(ResourceKind::Rollout) : use.path));
    });
    connect(m_rollOut, &QPushButton::clicked, this, [this] { Q_EMIT rolloutRequested(m_name, version()); });
    connect(m_show, &QPushButton::clicked, this, [this] {
        const QString path = u"/secrets/%1/%2"_s.arg(m_name, version());
        m_request = m_context.client.send({.path = path.toUtf8()}, this,
                                          [this, path](const ApiResponse &response) { showValue(path, response); });
    });
}

void SecretDetail::setSecret(const QString &name, const SecretInfo &secret)
{
    const bool hasNewVersion = secret.latest != m_secret.latest;
    m_name = name;
    m_secret = secret;
    QList<QStringList> rows;
    for (const SecretInfo::Version &one : secret.versions)
        rows.append(QStringList{one.id, shortTimeText(one.createdAt), one.client, one.reason});
    replaceRows(*m_versions, rows);
    if (hasNewVersion || !m_versions->currentItem())
        m_versions->setCurrentItem(m_versions->topLevelItem(0));
    rows.clear();
    for (const SecretInfo::Use &use : shownUses())
        rows.append(QStringList{QString::fromLatin1(use.path.subject().name()), use.version, stateOf(use)});
    replaceRows(*m_uses, rows);
    for (int row = 0; row < secret.instanceUses.size(); ++row)
        m_uses->topLevelItem(row)->setIcon(2, symbol(u"warning"_s, Theme::current().warning));
    m_hidden->setVisible(secret.hiddenUses > 0);
    enableButtons();
    retranslate();
}

QString SecretDetail::version() const
{
    return m_versions->currentItem() ? m_versions->currentItem()->text(0) : QString();
}

QString SecretDetail::stateOf(const SecretInfo::Use &use) const
{
    using enum SecretInfo::Use::Kind;
    if (use.kind == Unconfirmed)
        return tr("its programs may still use this version");
    if (use.kind == Fallback)
        return tr("its instances may fall back to this version");
    if (use.kind == Running && use.instances == 0) // Compat(0.4.0): such nodes do not count them.
        return tr("its instances still use this version");
    if (use.kind == Running)
        return tr("%Ln instance(s) still use this version", nullptr, use.instances);
    if (!m_secret.has(use.version))
        return tr("version destroyed or missing");
    if (use.isPending())
        return use.path.kind() == ResourceKind::Rollout ? tr("in a running rollout") : tr("in a waiting proposal");
    if (use.version != m_secret.latest)
        return tr("older version");
    if (m_secret.isStillUsed(use.path))
        return tr("stored, but another version is still needed");
    // Compat(0.3.0): such nodes do not know what instances run.
    return m_context.client.status().hasOldNodes() ? tr("stored; what runs is unknown") : tr("latest version");
}

void SecretDetail::enableButtons()
{
    const ClusterClient &client = m_context.client;
    const bool mayRead = client.readable(QByteArray("/secrets/" + m_name.toUtf8())) == Readable::All;
    m_show->setEnabled(!version().isEmpty() && mayRead);
    m_rollOut->setEnabled(!version().isEmpty() && !client.isReadOnly()
                          && !m_secret.applicationsWithout(version()).isEmpty());
}

void SecretDetail::showValue(const QString &path, const ApiResponse &response)
{
    if (!response.ok()) {
        m_context.banners.post(Banner::failed(tr("%1 could not be read").arg(path), response.reason()));
        return;
    }
    const QString value = QString::fromUtf8(response.body);
    auto *dialog = new Dialog(this);
    dialog->setAttribute(Qt::WA_DeleteOnClose);
    dialog->setHeading(path);
    auto *text = new QPlainTextEdit(value, dialog);
    text->setReadOnly(true);
    text->setFont(QFontDatabase::systemFont(QFontDatabase::FixedFont)); // Tells l from I.
    text->setAccessibleName(tr("Value"));
    text->setFocus();
    dialog->addContent({text});
    dialog->cancelButton().setText(tr("Close"));
    QPushButton *copy = dialog->addButton(u"copy"_s);
    copy->setText(tr("&Copy and Close"));
    connect(copy, &QPushButton::clicked, dialog, [dialog, value] {
        QGuiApplication::clipboard()->setText(value);
        dialog->accept();
    });
    connect(&m_context.client, &ClusterClient::clusterLeft, dialog, &QDialog::reject);
    dialog->resize(640, 300);
    dialog->open();
}

void SecretDetail::retranslate()
{
    m_versionsTitle->setText(tr("Versions"));
    m_versions->setAccessibleName(tr("Versions"));
    m_versions->setHeaderLabels({tr("Version"), tr("Time"), tr("By"), tr("Reason")});
    m_show->setText(tr("Show Value"));
    m_rollOut->setText(tr("Roll Out This Version…"));
    m_usesTitle->setText(tr("Used by"));
    m_uses->setAccessibleName(tr("Used by"));
    m_uses->setHeaderLabels({tr("Application"), tr("Version"), tr("State")});
    m_hidden->setText(tr("Applications that your token may not read also use this secret."));
    m_reference->setText(tr("To use this secret, write %1 in a configuration.").arg(u"nesoi-secret(%1)"_s.arg(m_name)));
}

} // namespace nesoi
