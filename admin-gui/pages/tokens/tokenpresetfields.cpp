// SPDX-FileCopyrightText: 2026 The Nesoi authors
// SPDX-License-Identifier: Apache-2.0

#include "pages/tokens/tokenpresetfields.h"

#include "client/catalog/catalog.h"
#include "common/files/formats/configfile.h"
#include "common/files/formats/format.h"
#include "common/values/jsonsyntax.h"
#include "common/values/secretreferences.h"
#include "editing/pagecontext.h"
#include "editing/resource/createdialog.h"
#include "editor/jsoneditor.h"
#include "shell/language/keeptranslated.h"
#include "shell/look/boxes.h"
#include "shell/look/controls.h"
#include "shell/look/label.h"

#include <QCheckBox>
#include <QComboBox>
#include <QCompleter>
#include <QLineEdit>
#include <QScreen>

#include <algorithm>
#include <utility>

namespace nesoi
{

using namespace Qt::StringLiterals;

namespace
{

template <typename Table>
void suggestNamesOf(const Table &table, QLineEdit &field)
{
    QStringList names;
    for (const auto &row : table.rows())
        names << QString::fromLatin1(row.name);
    field.setCompleter(new QCompleter(names, &field));
    field.completer()->setFilterMode(Qt::MatchContains);
}

std::vector<std::string> presetNamesIn(const QLineEdit &field)
{
    const std::string name = field.text().trimmed().toStdString();
    return name.empty() || !field.isEnabled() ? std::vector<std::string>() : std::vector{name};
}

} // namespace

TokenPresetFields::TokenPresetFields(const PageContext &context, const QString &application, CreateDialog &dialog)
    : QWidget(&dialog)
    , m_context(context)
    , m_dialog(dialog)
    , m_role(named("preset", new QComboBox))
    , m_application(named("application", new QLineEdit))
    , m_service(named("service", new QLineEdit))
    , m_fields{new FormField({}, m_role, this), new FormField({}, m_application, this),
               new FormField({}, m_service, this)}
    , m_withSecrets(named("withSecrets", new QCheckBox(this)))
    , m_warning(named("presetWarning", new Label(Label::Rank::Warning, this)))
{
    for (const std::string &role : tokenRoles())
        m_role->addItem(QString(), QString::fromStdString(role));
    m_withSecrets->setChecked(true);
    suggestNamesOf(context.catalog.applications(), *m_application);
    suggestNamesOf(context.catalog.services(), *m_service);
    boxColumn(6, {boxRow(8, {m_fields[0], {m_fields[1], 1}, {m_fields[2], 1}}), m_withSecrets, m_warning}, this);
    keepTranslated(*this, [this] { retranslate(); });
    setFocusProxy(m_role);
    dialog.addAbove(this);
    dialog.resize(QSize(760, 660).boundedTo(dialog.screen()->availableSize() - QSize(8, 44))); // It is open already.
    setTabOrder(m_role, m_application);
    setTabOrder(m_application, m_service);
    setTabOrder(m_service, m_withSecrets);

    connect(m_role, &QComboBox::currentIndexChanged, this, &TokenPresetFields::fillIn);
    connect(m_service, &QLineEdit::textChanged, this, &TokenPresetFields::fillIn);
    connect(m_withSecrets, &QCheckBox::toggled, this, &TokenPresetFields::fillIn);
    connect(m_application, &QLineEdit::textChanged, this, [this] {
        readSecrets();
        suggestService();
        fillIn();
    });
    m_application->setText(application);
    m_application->setFocus();
}

/// Suggests the service in which the application runs, or else one with its name.
void TokenPresetFields::suggestService()
{
    const QByteArray name = m_application->text().trimmed().toUtf8();
    const auto &hosts = m_context.catalog.hosts().rows();
    const auto user = std::ranges::find_if(hosts, [&name](const HostRow &host) { return host.useOf(name) != nullptr; });
    const QByteArray service = user == hosts.end() ? name : user->service;
    if (m_service->text()
        == std::exchange(m_filledService, QString::fromUtf8(ResourcePath::isName(service) ? service : QByteArray())))
        m_service->setText(m_filledService);
}

void TokenPresetFields::readSecrets()
{
    const auto path = ResourcePath::applications().member(m_application->text().trimmed().toUtf8());
    m_request.cancel();
    m_secretRules.clear();
    m_isUnknown = false;
    m_isReading = path.ok();
    if (path)
        m_request = m_context.client.send(ApiRequest::get(*path), this,
                                          [this](const ApiResponse &response) { receiveApplication(response); });
    else
        m_readFailure = tr("Enter the full name of an existing application.");
}

void TokenPresetFields::receiveApplication(const ApiResponse &response)
{
    m_isReading = false;
    m_readFailure = response.ok() ? QString() : response.reason();
    m_isUnknown = response.status == 404;
    if (m_isUnknown)
        m_readFailure = tr("The console knows no application with this name. Check the spelling.");
    const ConfigValue document = parseJsonOrNull(asStd(response.body));
    const SecretPins pins = secretPinsOf(document);
    for (const std::string &secret : secretsReferredBy(document)) {
        if (pins.contains(secret))
            m_secretRules["/secrets/" + secret] = "read";
    }
    fillIn();
}

void TokenPresetFields::fillIn()
{
    const std::string role = m_role->currentData().toString().toStdString();
    m_application->setEnabled(role != "oncall" && role != "prometheus");
    m_service->setEnabled(role != "oncall");
    m_withSecrets->setVisible(role == "instance");
    const TokenPreset preset{role, presetNamesIn(*m_application), presetNamesIn(*m_service), {}};
    const bool hasSecrets = role == "instance" && m_withSecrets->isChecked() && !preset.applications.empty();
    PermissionsByPath rules = permissionsOf(preset);
    if (hasSecrets)
        rules.insert(m_secretRules.begin(), m_secretRules.end());
    setRules(rules);
    //: %1: a sentence.
    m_warning->setText(hasSecrets ? tr("No secrets were added. %1").arg(m_readFailure) : m_readFailure);
    m_warning->setVisible(hasSecrets ? !m_readFailure.isEmpty() : m_isUnknown && m_application->isEnabled());
    // The token cannot be created until its secrets are known.
    m_dialog.setCollection(hasSecrets && m_isReading ? std::nullopt : std::optional(ResourcePath::tokens()));

    QString name = preset.applications.empty() ? QString() : m_application->text().trimmed().remove(u'*');
    if (role != "instance")
        name += QString::fromStdString(name.isEmpty() || name.endsWith(u'-') ? role : '-' + role);
    if (m_dialog.name().text() == std::exchange(m_filledName, name))
        m_dialog.name().setText(name);
}

/// Applies only what has changed in the preset, so that the user's own changes stay.
void TokenPresetFields::setRules(const PermissionsByPath &rules)
{
    const QByteArray text = m_dialog.content().text();
    ConfigValue allow = parseJsonOrNull(asStd(text)).at("allow");
    if (rules == m_filledRules || allow.type != ConfigValue::Type::Object)
        return;
    for (const auto &[path, permission] : m_filledRules) {
        if (!rules.contains(path))
            allow.remove(path);
    }
    for (const auto &[path, permission] : rules) {
        if (m_filledRules[path] != permission)
            allow.set(path, ConfigValue::string(permission));
    }
    m_filledRules = rules;
    std::ranges::sort(allow.children, {}, &ConfigValue::key);
    m_dialog.content().apply(editMember(text, "allow", toByteArray(indentJson(printCompact(allow), 1))));
    m_dialog.content().check(); // This updates the form at once.
}

void TokenPresetFields::retranslate()
{
    const auto setRoleText
        = [this](const QString &role, const QString &text) { m_role->setItemText(m_role->findData(role), text); };
    setRoleText(u"instance"_s, tr("Instance: runs an application"));
    setRoleText(u"ci"_s, tr("CI: changes an application"));
    setRoleText(u"reader"_s, tr("Reader: changes nothing"));
    setRoleText(u"oncall"_s, tr("On call: changes all applications and services"));
    setRoleText(u"prometheus"_s, tr("Prometheus: reads metrics and hosts"));
    //: A ready-made set of permissions for a token.
    m_fields[0]->setTexts(tr("Preset"), {});
    m_fields[1]->setTexts(tr("Application"), {});
    m_fields[2]->setTexts(tr("Service"), {});
    m_withSecrets->setText(tr("May read the &secrets that the application uses now"));
    fillIn();
}

} // namespace nesoi
