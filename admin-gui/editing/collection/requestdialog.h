// SPDX-FileCopyrightText: 2026 The Nesoi authors
// SPDX-License-Identifier: Apache-2.0

#pragma once

#include "client/transport/httpclient.h"
#include "editing/pagecontext.h"
#include "shell/look/dialog.h"

class QLineEdit;

namespace nesoi
{

/// Asks for the details and the reason of a write that has no difference to review, and sends it. If it fails, the
/// dialog says why and keeps its fields. It deletes itself.
class RequestDialog : public Dialog
{
    Q_OBJECT

public:
    RequestDialog(const PageContext &context, const QString &heading, QWidget *parent);

    void addField(QWidget *input, const QString &label, const QString &explanation);
    void focusReason();
    void hideReason(); ///< For a request that the history does not record.
    void showProblem(const QString &problem); ///< problem: empty if there is none.
    [[nodiscard]] QString reason() const;
    /// After a success, closes the dialog and calls back.
    void send(ApiRequest request, const HttpClient::Callback &succeeded);
    void reject() override; ///< Does nothing while it is sending, because the response cannot be requested again.

private:
    ClusterClient &m_client;
    RequestHandle m_request;
    QVBoxLayout *m_fields;
    QLineEdit *m_reason;
    Label *m_problem;
};

} // namespace nesoi
