// SPDX-FileCopyrightText: 2026 The Nesoi authors
// SPDX-License-Identifier: Apache-2.0

#include "pages/policies/policiespage.h"

#include "editing/resource/resourceeditor.h"
#include "editing/resource/resourceoperations.h"
#include "pages/policies/policyform.h"
#include "resource/policy.h"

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
            .hint = tr("If several policies cover an application, only the most specific one applies."),
            .create = tr("&New Policy…"),
            .columns = {tr("Name"), tr("Applications"), tr("Approvals")},
            .none = tr("There are no policies yet"),
            .purpose = tr("A policy protects applications: each change needs a rollout, and perhaps approvals.")};
}

void PoliciesPage::addRow(QTreeWidget &list, const QByteArray &document) const
{
    if (const auto policy = Policy::parse(document))
        addTextRow(
            list,
            {QString::fromUtf8(policy->name), QString::fromUtf8(policy->covers), QString::number(policy->approvals)});
}

void PoliciesPage::openCreateDialog(const QString &application)
{
    operations().create(m_collection, "{\"covers\": " + jsonString(application.toUtf8()) + '}');
}

} // namespace nesoi
