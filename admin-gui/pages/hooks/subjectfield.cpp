// SPDX-FileCopyrightText: 2026 The Nesoi authors
// SPDX-License-Identifier: Apache-2.0

#include "pages/hooks/subjectfield.h"

#include "client/catalog/catalog.h"
#include "client/transport/clusterclient.h"
#include "shell/language/keeptranslated.h"
#include "shell/look/label.h"

#include <QLayout>
#include <QLineEdit>
#include <QStringListModel>

#include <algorithm>

namespace nesoi
{

using namespace Qt::StringLiterals;

SubjectField::SubjectField(const ClusterClient &client, const Catalog &catalog, QWidget *parent)
    : CheckedField(u"subject"_s, u"subjectProblem"_s, parent)
    , m_client(client)
    , m_catalog(catalog)
    , m_hint(new Label(Label::Rank::Hint, this))
{
    m_hint->setObjectName(u"subjectHint"_s);
    layout()->addWidget(m_hint);
    suggest(catalog.subjectPaths());
    edit().setPlaceholderText(u"/app/…"_s);
    connect(&edit(), &QLineEdit::editingFinished, this, [this] {
        if (const auto path = subject())
            setText(QString::fromLatin1(path->text()));
    });
    keepTranslated(*this, [this] { retranslate(); });
}

std::optional<ResourcePath> SubjectField::subject() const
{
    QByteArray typed = text().trimmed().toUtf8();
    const bool isApplication = m_catalog.applications().find(typed) >= 0;
    if (isApplication != (m_catalog.services().find(typed) >= 0)) // A name is enough if only one resource has it.
        typed.prepend(isApplication ? "/app/" : "/srv/");
    const auto path = ResourcePath::parse(typed);
    const bool isSubject
        = path && (path->kind() == ResourcePath::Kind::Application || path->kind() == ResourcePath::Kind::Service);
    return isSubject ? std::optional(*path) : std::nullopt;
}

std::optional<ResourcePath> SubjectField::prefixHooks() const
{
    const QByteArray typed = text().trimmed().toUtf8();
    if (!typed.startsWith("/app/") || !typed.endsWith('*'))
        return std::nullopt;
    const auto path = ResourcePath::allPrefixHooks().member(QByteArray("app." + typed.sliced(5).chopped(1)));
    return path ? std::optional(*path) : std::nullopt;
}

std::optional<ResourcePath> SubjectField::collection() const
{
    if (const auto path = subject())
        return path->hooks();
    return problem().isEmpty() ? prefixHooks() : std::nullopt;
}

QString SubjectField::problem() const
{
    const auto isTooOld = [](const MemberStatus &node) {
        return node.isLive() && node.level < traitsOf(ResourceKind::PrefixHook).level;
    };
    if (prefixHooks() && std::ranges::any_of(m_client.status().members, isTooOld))
        return tr("A web-hook for a prefix needs release 0.6.0 on all nodes. Upgrade them, or enter one application.");
    const QString typed = text().trimmed();
    // The beginning of a valid path is not an error, because the user may still be typing.
    if (subject() || prefixHooks() || "/app/"_L1.startsWith(typed) || "/srv/"_L1.startsWith(typed))
        return {};
    //: Keep "/app/" and "/srv/" as they are. NAME and PREFIX may be translated.
    return tr("Enter /app/NAME for an application, /app/PREFIX* for several, or /srv/NAME for a service.");
}

void SubjectField::check()
{
    CheckedField::check();
    const auto path = subject();
    const bool isThere = path
        && (path->kind() == ResourcePath::Kind::Application ? m_catalog.applications().find(path->name()) >= 0
                                                            : m_catalog.services().find(path->name()) >= 0);
    m_hint->setVisible(path && !isThere);
    if (!path || isThere)
        return;
    const QString name = QString::fromLatin1(path->name());
    m_hint->setText(path->kind() == ResourcePath::Kind::Application
                        ? tr("There is no application %1 yet: the web-hook waits for it.").arg(name)
                        : tr("There is no service %1 yet: the web-hook waits for it.").arg(name));
}

void SubjectField::retranslate()
{
    //: Label of a field: the application or service that a web-hook watches.
    setLabel(tr("&Watches"));
    check();
}

} // namespace nesoi
