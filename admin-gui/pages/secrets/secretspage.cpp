// SPDX-FileCopyrightText: 2026 The Nesoi authors
// SPDX-License-Identifier: Apache-2.0

#include "pages/secrets/secretspage.h"

#include "client/jobs/resourcetexts.h"
#include "common/values/secretreferences.h"
#include "editing/plan/plan.h"
#include "editing/resource/namefield.h"
#include "editing/writenotice.h"
#include "pages/secrets/secretdetail.h"
#include "pages/secrets/storedialog.h"
#include "shell/banner/bannerstack.h"
#include "shell/look/label.h"

#include <QJsonDocument>
#include <QJsonObject>
#include <QPushButton>

#include <algorithm>

namespace nesoi
{

using namespace Qt::StringLiterals;

namespace
{

constexpr QLatin1StringView storedBannerKey{"storedSecret"};

/// Returns the application with another version of one secret, if it still pins that secret. Pins of destroyed versions
/// move to the latest ones, because a node refuses each write that keeps such a pin.
QByteArray withRotatedPin(const QByteArray &application, const QString &name, const QString &version,
                          const SecretInfos &secrets)
{
    const QString key = QString::fromUtf8(QByteArrayView(secretPinsMember));
    QJsonObject pins = QJsonDocument::fromJson(application).object().value(key).toObject();
    if (!pins.contains(name))
        return application;
    for (auto pin = pins.begin(); pin != pins.end(); ++pin) {
        if (const SecretInfo other = secrets.value(pin.key());
            !other.latest.isEmpty() && !other.has(pin.value().toString()))
            pin.value() = other.latest;
    }
    pins[name] = version;
    return withPinsOf(application, QJsonDocument(QJsonObject{{key, pins}}).toJson());
}

} // namespace

SecretsPage::SecretsPage(const PageContext &context)
    : ListPage(context, ResourcePath::secrets(), u"secret"_s)
    , m_rotate(addListAction(u"secret.rotate"_s, u"retry"_s, WindowMenus::Menu::Edit))
    , m_reload(new QAction(this))
    , m_detail(new SecretDetail(m_context))
{
    m_reload->setShortcut(Qt::Key_F5);
    m_entries.append({WindowMenus::Menu::View, m_reload});
    m_nextRead.setSingleShot(true);
    connect(&m_nextRead, &QTimer::timeout, this, &SecretsPage::read);
    connect(m_reload, &QAction::triggered, this, &SecretsPage::read);
    connect(m_rotate, &QAction::triggered, this, &SecretsPage::rotate);
    connect(m_detail, &SecretDetail::rolloutRequested, this,
            [this](const QString &name, const QString &version) { rollOut(name, version, {}); });
    connect(&m_context.client, &ClusterClient::changed, this, [this](const ChangeEvent &event) {
        if (event.path.kind() == ResourceKind::Application)
            readSoon();
    });
    connect(&m_context.client, &ClusterClient::clusterLeft, this,
            [this] { m_context.banners.remove(storedBannerKey); });
    setDetail(m_detail);
}

ListPage::Texts SecretsPage::texts() const
{
    const std::optional<Token> &own = m_context.client.ownToken();
    const bool seesAll = !own || own->rules.allowsAllBelow("/secrets", Right::Read)
        || own->rules.allowsAllBelow("/secrets", Right::Store);
    return {.title = tr("Secrets"),
            .hint = seesAll ? tr("The console reads a value only if you ask for it.")
                            : tr("The list has only the secrets on which your token has a permission."),
            .create = tr("&New Secret…"),
            .columns = {tr("Name"), tr("Used by")},
            .none = tr("There are no secrets yet"),
            .purpose = tr("A secret keeps a password encrypted, and out of configurations and their history.")};
}

bool SecretsPage::addRows(QTreeWidget &list, const QByteArray &collection)
{
    constexpr qsizetype maxNames = 20;
    const std::optional<SecretInfos> secrets = parseSecretInfos(collection);
    m_secrets = secrets.value_or(SecretInfos());
    for (auto secret = m_secrets.cbegin(); secret != m_secrets.cend(); ++secret) {
        QStringList names;
        for (const SecretInfo::Use &use : secret->uses.mid(0, maxNames))
            names << QString::fromLatin1(use.path.subject().name());
        names.removeDuplicates();
        if (secret->hiddenUses > 0 || secret->uses.size() > maxNames)
            names << u"…"_s;
        addTextRow(list, {secret.key(), names.join(u", "_s)});
    }
    return secrets.has_value();
}

std::optional<ResourcePath> SecretsPage::showCurrent()
{
    std::optional<ResourcePath> path = current();
    const QString name = path ? QString::fromLatin1(path->name()) : QString();
    const SecretInfo secret = m_secrets.value(name);
    m_detail->setSecret(name, secret);
    m_reload->setText(tr("Reload Secrets"));
    m_rotate->setText(tr("Rotate…"));
    m_rotate->setEnabled(path && m_context.client.mayWrite(*path));
    if (std::ranges::any_of(secret.uses, &SecretInfo::Use::isPending) || !secret.instanceUses.isEmpty())
        readSoon();
    return path;
}

void SecretsPage::readSoon()
{
    if (!m_nextRead.isActive())
        m_nextRead.start(std::chrono::seconds(2));
}

void SecretsPage::openCreateDialog(const QString & /*application*/)
{
    auto *name = new NameField(m_collection, [this](const ResourcePath &path) { return has(path); });
    name->setLabel(tr("&Name"));
    auto *dialog = new StoreDialog(m_context, tr("New Secret"), name, this);
    QPushButton *button = dialog->addButton(u"store"_s);
    button->setText(tr("Store"));
    button->setDefault(true);
    connect(button, &QPushButton::clicked, dialog, [=, this] {
        if (name->path())
            store(*dialog, *name->path(), false);
        else
            name->setFocus();
    });
    dialog->open();
}

QString SecretsPage::obstacleTo(const SecretInfo &secret) const
{
    if (secret.hiddenUses > 0)
        return tr("Applications that your token may not read also use this secret.");
    for (const SecretInfo::Use &use : secret.uses) {
        const QString application = QString::fromLatin1(use.path.subject().text());
        if (use.isPending())
            return tr("Another change of %1 is being rolled out, or waits for approvals.").arg(application);
        if (!m_context.client.mayWrite(use.path))
            return tr("Your token has no write permission on %1.").arg(application);
    }
    return secret.uses.isEmpty() ? tr("No application uses this secret.") : QString();
}

void SecretsPage::rotate()
{
    const ResourcePath path = *current();
    const QString obstacle = obstacleTo(m_secrets.value(QString::fromLatin1(path.name())));
    auto *note = new Label(obstacle.isEmpty() ? Label::Rank::Body : Label::Rank::Warning);
    note->setText(obstacle.isEmpty()
                      ? tr("The value becomes a new version. Keep the old value valid until all rollouts have ended.")
                      : QString(obstacle + u' ' + tr("You can store a new version now, and roll it out later.")));
    auto *dialog = new StoreDialog(m_context, tr("Rotate %1").arg(QString::fromLatin1(path.text())), note, this);
    QPushButton *only = dialog->addButton(u"store"_s);
    QPushButton *both = dialog->addButton(u"storeAndRollOut"_s);
    only->setText(tr("Store"));
    both->setText(tr("Store and Roll Out…"));
    both->setEnabled(obstacle.isEmpty());
    (obstacle.isEmpty() ? both : only)->setDefault(true);
    connect(only, &QPushButton::clicked, dialog, [=, this] { store(*dialog, path, false); });
    connect(both, &QPushButton::clicked, dialog, [=, this] { store(*dialog, path, true); });
    dialog->open();
}

void SecretsPage::store(StoreDialog &dialog, const ResourcePath &secret, bool rollsOut)
{
    const SecretInfo known = m_secrets.value(QString::fromLatin1(secret.name()));
    dialog.store(secret, [=, this, reason = dialog.reason()](const ApiResponse &response) {
        const QString path = QString::fromLatin1(secret.text());
        const QString version = QJsonDocument::fromJson(response.body).object().value(u"version").toString();
        QStringList warnings;
        for (const ApiWarning &warning : response.warnings)
            warnings << QString::fromStdString(warning.text);
        const Banner banner{.severity = warnings.isEmpty() ? Banner::Severity::Good : Banner::Severity::Warning,
                            .text = tr("Version %1 of %2 was stored").arg(version, path),
                            .reason = warnings.join(u'\n'),
                            .key = storedBannerKey};
        WriteNotice::post(m_context.client, m_context.banners, banner, response.risk);
        reportRepetition(secret, version, known);
        select(path);
        if (rollsOut)
            rollOut(QString::fromLatin1(secret.name()), version, reason);
    });
}

/// A value cannot be stored on a condition, so a request that arrives twice leaves two versions.
void SecretsPage::reportRepetition(const ResourcePath &secret, const QString &version, const SecretInfo &known)
{
    const auto report = [=, this](const ApiResponse &response) {
        const SecretInfos secrets = parseSecretInfos(response.body).value_or(SecretInfos());
        const QString twin = secrets.value(QString::fromLatin1(secret.name())).twinOf(version);
        if (twin.isEmpty() || known.has(twin))
            return;
        m_context.banners.post(
            {.severity = Banner::Severity::Warning,
             //: %1: a version. %2: path of a secret.
             .text = tr("Version %1 of %2 was stored just before yours").arg(twin, QString::fromLatin1(secret.text())),
             .reason = tr("Your request may have arrived twice. If so, both versions have the same value, and you "
                          "need only the later one.")});
    };
    m_context.client.send(ApiRequest::get(ResourcePath::secrets()), this, report).detach();
}

void SecretsPage::rollOut(const QString &name, const QString &version, const QString &reason)
{
    const SecretInfo secret = m_secrets.value(name);
    Plan plan{.title = tr("Roll out version %1 of the secret %2").arg(version, name),
              .paths = secret.applicationsWithout(version)};
    if (plan.paths.isEmpty())
        return;
    plan.decide = [=, secrets = m_secrets](const PlanStep &step) {
        step.write(withRotatedPin(step.now().text, name, version, secrets));
    };
    if (secret.hiddenUses > 0)
        plan.notes << tr("Applications that your token may not read also use this secret.");
    plan.finished = [this](const PlanResult &) { read(); };
    plan.reason = reason;
    plan.delivery.rollsOut = true;
    review(PlanTarget::of(m_context), plan, *this);
}

} // namespace nesoi
