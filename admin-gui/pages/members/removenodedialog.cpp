// SPDX-FileCopyrightText: 2026 The Nesoi authors
// SPDX-License-Identifier: Apache-2.0

#include "pages/members/removenodedialog.h"

#include "client/transport/clusterclient.h"
#include "models/membertexts.h"
#include "shell/banner/bannerstack.h"
#include "shell/look/label.h"

#include <QPushButton>

#include <algorithm>

namespace nesoi
{

using namespace Qt::StringLiterals;
using namespace std::chrono_literals;

RemoveNodeDialog::RemoveNodeDialog(const PageContext &context, const MemberStatus &member, QWidget *parent)
    //: %1 is a node's address.
    : RequestDialog(context, tr("Remove the node %1?").arg(MemberTexts::isolated(member.address)), parent)
{
    auto *warning = new Label(Label::Rank::Warning, this);
    warning->setText(tr(
        "Never remove a node that is still running behind a network partition, or both sides will have a majority."));
    addField(warning, tr("The node will no longer count towards the majority, unless it returns."), {});
    warning->setAccessibleName(warning->text()); // Otherwise screen readers would only repeat the label.
    hideReason();
    if (context.client.status().isCutOff)
        showProblem(tr("You are connected to a node that is cut off, so the nodes that seem dead may be running."));

    QPushButton *remove = addButton(u"remove"_s);
    remove->setText(tr("&Remove Node"));
    remove->setProperty("destructive", true);
    cancelButton().setDefault(true);
    ignoreTyping(*this);
    //: %1 is a node's address.
    const QString result = tr("The node %1 was removed.").arg(MemberTexts::isolated(member.address));
    const auto report = [&banners = context.banners, result](const ApiResponse & /*response*/) {
        banners.post(Banner::done(result, u"nodeRemoved"_s, 5s));
    };
    const ApiRequest request{.method = ApiRequest::Method::Delete, .path = "/cluster/members/" + member.id};
    connect(remove, &QPushButton::clicked, this, [this, request, report] { send(request, report); });
}

QString RemoveNodeDialog::obstacle(const ClusterClient &client)
{
    if (client.isReadOnly())
        return tr("You cannot remove the node, because this connection is read-only.");
    if (client.ownToken() && !client.ownToken()->rules.areOfAdministrator())
        return tr("Only an administrator can remove the node.");
    const ClusterStatus &status = client.status();
    const auto entry = std::ranges::find(status.members, status.self, &MemberStatus::id);
    // Compat(0.1.0): it has no route for this.
    if (entry != status.members.end() && entry->version.startsWith("0.1."_L1))
        return tr("To remove the node, connect to a node of release 0.2.0 or later.");
    return {};
}

} // namespace nesoi
