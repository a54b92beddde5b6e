// SPDX-FileCopyrightText: 2026 The Nesoi authors
// SPDX-License-Identifier: Apache-2.0

#include "editing/resource/policylock.h"

#include "client/transport/clusterclient.h"
#include "models/policytexts.h"
#include "shell/language/keeptranslated.h"
#include "shell/look/symbol.h"

#include <QToolTip>

#include <utility>

namespace nesoi
{

using namespace Qt::StringLiterals;

PolicyLock::PolicyLock(ClusterClient &client, QWidget *parent)
    : QToolButton(parent)
    , m_client(client)
{
    setIcon(symbol(u"secrets"_s));
    setAutoRaise(true);
    setToolButtonStyle(Qt::ToolButtonTextBesideIcon);
    connect(this, &QToolButton::clicked, this,
            [this] { QToolTip::showText(mapToGlobal(rect().center()), toolTip(), this); });
    connect(&PolicyWatch::of(client), &PolicyWatch::changed, this, [this] { read(m_path); });
    keepTranslated(*this, [this] { setPolicy(m_policy); });
}

void PolicyLock::read(const std::optional<ResourcePath> &path)
{
    if (m_path != path) {
        m_request.cancel();
        setPolicy({});
    }
    m_path = path;
    if (!path || path->kind() != ResourceKind::Application)
        return;
    if (const std::optional<PolicySet> &all = PolicyWatch::of(m_client).policies()) {
        const Policy *policy = all->find(path->text());
        return setPolicy(policy ? std::optional(*policy) : std::nullopt);
    }
    if (m_request.isActive())
        return;
    m_request = m_client.send({.path = path->text() + "/policy"}, this, [this](const ApiResponse &response) {
        if (response.ok() || response.status == 404)
            setPolicy(response.ok() ? Policy::parse(response.body) : std::nullopt);
    });
}

void PolicyLock::setPolicy(std::optional<Policy> policy)
{
    m_policy = std::move(policy);
    //: Beside the name of an application that a policy covers.
    setText(tr("Protected"));
    setToolTip(m_policy ? PolicyTexts::describe(*m_policy) : QString());
    setVisible(m_policy.has_value());
    Q_EMIT changed();
}

} // namespace nesoi
