// SPDX-FileCopyrightText: 2026 The Nesoi authors
// SPDX-License-Identifier: Apache-2.0

#include "pages/policies/policiespage.h"

#include "editing/resource/createdialog.h"
#include "editing/resource/resourceeditor.h"
#include "editing/resource/resourceoperations.h"
#include "editor/jsoneditor.h"
#include "models/policytexts.h"
#include "pages/policies/policyform.h"
#include "resource/policy.h"
#include "shell/language/keeptranslated.h"

namespace nesoi
{

using namespace Qt::StringLiterals;

PoliciesPage::PoliciesPage(const PageContext &context)
    : DocumentsPage(context, ResourcePath::policies(), u"policy"_s,
                    [](JsonEditor &json) { return new PolicyForm(json); })
{
    setDetail(&editor());
}

ListPage::Texts PoliciesPage::texts() const
{
    return {.title = tr("Policies"),
            .hint = tr("If several policies cover an application or a service, only the most specific one applies."),
            .create = tr("&New Policy…"),
            //: Titles of columns: the name of a policy, the paths that it covers, and its main rule.
            .columns = {tr("Name"), tr("Covers"), tr("Requires")},
            .none = tr("There are no policies yet"),
            .purpose = tr("A policy protects applications: each change needs a rollout, and perhaps approvals. "
                          "For services, it sets a floor and a restart budget.")};
}

void PoliciesPage::addRow(QTreeWidget &list, const QByteArray &document) const
{
    if (const auto policy = Policy::parse(document))
        addTextRow(
            list, {QString::fromUtf8(policy->name), QString::fromUtf8(policy->covers), PolicyTexts::mainRule(*policy)});
}

void PoliciesPage::openCreateDialog(const QString &application)
{
    CreateDialog &dialog = operations().create(m_collection, "{\"covers\": " + jsonString(application.toUtf8()) + '}');
    const PolicyWatch &watch = PolicyWatch::of(m_context.client);
    const auto showLosses = [&dialog, &watch] { // No policy has the name "~", and it is the last in their order.
        dialog.showWarning(PolicyTexts::losses(watch.policies(), {{"~"_ba, dialog.content().text()}}).join(u'\n'));
    };
    connect(&dialog.content(), &JsonEditor::textChanged, &dialog, showLosses);
    connect(&watch, &PolicyWatch::changed, &dialog, showLosses);
    keepTranslated(dialog, showLosses);
}

} // namespace nesoi
