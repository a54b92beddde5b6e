// SPDX-FileCopyrightText: 2026 The Nesoi authors
// SPDX-License-Identifier: Apache-2.0

#include "pages/hooks/hooklist.h"

#include "client/catalog/catalog.h"
#include "client/catalog/statuswatch.h"
#include "client/transport/clusterclient.h"
#include "models/filtermodel.h"
#include "models/hookmodel.h"
#include "models/membertexts.h"
#include "models/statustexts.h"
#include "pages/hooks/hookdelegate.h"
#include "shell/language/keeptranslated.h"
#include "shell/look/boxes.h"
#include "shell/look/controls.h"
#include "shell/look/shortening.h"
#include "shell/look/symbol.h"

#include <QHeaderView>
#include <QLocale>
#include <QToolButton>
#include <QTreeView>

#include <utility>

namespace nesoi
{

using namespace Qt::StringLiterals;

namespace
{

QString shown(const ResourcePath &subject)
{
    return MemberTexts::isolated(QString::fromLatin1(subject.text()));
}

QToolButton *choice(const char *name, QWidget *parent)
{
    auto *button = named(name, new QToolButton(parent));
    button->setCheckable(true);
    button->setAutoExclusive(true);
    button->setFocusPolicy(Qt::StrongFocus);
    return button;
}

} // namespace

HookList::HookList(ClusterClient &client, const Catalog &catalog, Drafts &drafts, QWidget *parent)
    : ResourceList(client, catalog, *new HookModel(catalog.hooks()), symbol(u"webhooks"_s), u"hook"_s, parent)
    , m_catalog(catalog)
    , m_status(StatusWatch::of(client))
    , m_hooks(static_cast<HookModel &>(model()))
    , m_all(choice("hookAll", this))
    , m_failing(choice("hookFailing", this))
    , m_subjectButton(named("hookSubject", new QToolButton(this)))
{
    view().setItemDelegate(new HookDelegate(drafts, view()));
    QHeaderView &header = *view().header();
    // The last column, because long endpoints are cut off.
    header.moveSection(HookModel::Endpoint, HookModel::LastDelivery);
    setWidths(HookModel::Endpoint, {HookModel::Status, HookModel::LastDelivery});
    view().setColumnHidden(HookModel::Failures, true); // DeliveriesPane shows them for the selected web-hook.
    header.setMinimumSectionSize(48);
    header.resizeSection(HookModel::Subject, 144);
    header.resizeSection(HookModel::Name, 88);
    onEvents(view(), {QEvent::Resize}, [this, &header] {
        const bool isNarrow = view().width() < 540; // The details beside the list have the hidden values, too.
        view().setColumnHidden(HookModel::LastDelivery, isNarrow);
        view().setColumnHidden(HookModel::Endpoint, view().width() < 420);
        for (const int column : {HookModel::Subject, HookModel::Name})
            header.setSectionResizeMode(column, isNarrow ? QHeaderView::Stretch : QHeaderView::Interactive);
    });
    createFilterButtons();

    m_all->setChecked(true);
    for (QToolButton *button : {m_all, m_failing})
        connect(button, &QToolButton::toggled, this, &HookList::setCondition);
    connect(m_subjectButton, &QToolButton::clicked, this, &HookList::removeSubject);
    connect(&m_status, &StatusWatch::changed, this, &HookList::followStatus);
    keepTranslated(*this, [this] { retranslateFilterButtons(); });
    followStatus();
    retranslate();
}

void HookList::createFilterButtons()
{
    m_subjectButton->setIcon(symbol(u"close"_s));
    m_subjectButton->setToolButtonStyle(Qt::ToolButtonTextBesideIcon);
    m_subjectButton->setFocusPolicy(Qt::StrongFocus);
    m_subjectButton->hide();

    auto *above = new QWidget(this);
    boxRow(4, {m_all, m_failing, m_subjectButton, freeSpace}, above);
    addBelowFilter(above);
}

int HookList::sourceRowOf(const ResourcePath &path) const
{
    return m_hooks.rowOf(path.text());
}

// ---- Filters

void HookList::setSubject(const std::optional<ResourcePath> &subject)
{
    m_subject = subject;
    if (subject)
        m_all->setChecked(true);
    m_subjectButton->setVisible(subject.has_value());
    retranslateFilterButtons();
    setCondition();
}

void HookList::removeSubject()
{
    setSubject(std::nullopt);
    view().setFocus();
    Q_EMIT subjectRemoved();
}

bool HookList::hasCondition() const
{
    return m_subject || !m_all->isChecked();
}

void HookList::removeCondition()
{
    m_all->setChecked(true);
    if (m_subject)
        removeSubject();
}

void HookList::setCondition()
{
    std::function<bool(int row)> condition;
    if (hasCondition()) {
        condition = [this, subject = m_subject, onlyFailing = m_failing->isChecked()](int row) {
            const HookRow &hook = m_catalog.hooks().at(row);
            const ResourcePath path = hook.resourcePath();
            const auto prefix = path.coveredPrefix();
            if (subject && !(prefix ? subject->text().startsWith("/app/" + *prefix) : path.subject() == *subject))
                return false;
            // The status has only one entry for all web-hooks with a prefix.
            return !onlyFailing || (prefix ? hook.isFailing || hook.failures > 0 : m_failingPaths.contains(hook.path));
        };
    }
    rows().setCondition(condition);
    showState();
}

void HookList::followStatus()
{
    const QSet<QByteArray> paths = m_status.report().pathsOf({StatusType::WebHookFailing});
    const bool hasChanged = std::exchange(m_failingPaths, paths) != paths;
    showCounts();
    if (hasChanged && m_failing->isChecked())
        setCondition();
    else
        showState();
}

// ---- Texts

void HookList::showCounts()
{
    const qsizetype failing = m_failingPaths.size();
    //: Filter: web-hooks whose last deliveries have failed. %1: their number.
    m_failing->setText(failing == 0 ? tr("Failing") : tr("Failing (%1)").arg(QLocale().toString(failing)));
}

ResourceList::Texts HookList::texts() const
{
    Texts texts{
        .name = tr("Web-hooks"),
        .filter = tr("Filter by watched resource, name or endpoint"),
        .create = tr("New Web-hook…"),
        .count = tr("%Ln web-hook(s)", nullptr, m_hooks.rowCount()),
        .nothing = {tr("No web-hooks yet"),
                    tr("A web-hook watches an application or a service. Whenever that changes, Nesoi sends a request "
                       "to a URL that you choose.")},
        .searched
        = tr("The filter searches watched resources, names and endpoints. A web-hook must contain all the words."),
        .reading = tr("Reading web-hooks…"),
        .offline = tr("Web-hooks appear as soon as a node can be reached."),
        .scope = "/web-hooks",
    };
    if (const QString doubt = StatusTexts::caveat(m_status.report()); m_failing->isChecked() && !doubt.isEmpty())
        texts.noneMatching = {tr("No web-hook is known to be failing"), doubt, false};
    else if (m_failing->isChecked())
        texts.noneMatching = {tr("No web-hook is failing"), tr("All receivers accept their notifications."), false};
    else if (m_subject)
        texts.noneMatching = {tr("No web-hook watches %1").arg(shown(*m_subject)),
                              tr("Create one, and Nesoi sends a request to a URL of your choice after every change.")};
    if (m_subject)
        texts.nothing.title = tr("No web-hook watches %1").arg(shown(*m_subject));
    return texts;
}

void HookList::retranslateFilterButtons()
{
    //: Filter: all web-hooks.
    m_all->setText(tr("All"));
    showCounts();
    if (!m_subject)
        return;
    const QString path = QString::fromLatin1(m_subject->text());
    m_subjectButton->setToolTip(tr("Show the web-hooks of all applications and services"));
    //: Filter: only web-hooks that watch %1 ("/app/shop").
    m_subjectButton->setAccessibleName(tr("Only for %1").arg(path));
    m_subjectButton->setAccessibleDescription(m_subjectButton->toolTip());
    const QString elided = shortened(path, {}, [](const QString &text) { return text.size() <= 28; });
    m_subjectButton->setText(tr("Only for %1").arg(MemberTexts::isolated(elided)));
}

} // namespace nesoi
