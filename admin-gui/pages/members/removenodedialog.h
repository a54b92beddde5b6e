// SPDX-FileCopyrightText: 2026 The Nesoi authors
// SPDX-License-Identifier: Apache-2.0

#pragma once

#include "editing/collection/requestdialog.h"

namespace nesoi
{

struct MemberStatus;

/// Asks whether to remove a dead node from the cluster, and does so. The cluster refuses if the node has returned.
class RemoveNodeDialog : public RequestDialog
{
    Q_OBJECT

public:
    RemoveNodeDialog(const PageContext &context, const MemberStatus &member, QWidget *parent);

    /// Returns why the user cannot remove nodes now, or an empty text.
    [[nodiscard]] static QString obstacle(const ClusterClient &client);
};

} // namespace nesoi
