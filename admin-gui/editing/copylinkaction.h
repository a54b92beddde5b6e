// SPDX-FileCopyrightText: 2026 The Nesoi authors
// SPDX-License-Identifier: Apache-2.0

#pragma once

#include "client/transport/httpclient.h"
#include "editing/pagecontext.h"

#include <QAction>

#include <functional>
#include <string>

namespace nesoi
{

/// Copies a link to a view of the node's web page. It is disabled if the node has no such page.
class CopyLinkAction : public QAction
{
    Q_OBJECT

public:
    /// makeLink: gets the URL of the page.
    CopyLinkAction(const PageContext &context, const std::function<std::string(const std::string &)> &makeLink,
                   QWidget *parent);

    void setHasTarget(bool hasTarget); ///< Says whether something is selected that a link can lead to.

private:
    void readPageUrl(ClusterClient &client);

    bool m_hasTarget = false;
    std::string m_page;
    RequestHandle m_request;
};

} // namespace nesoi
