// SPDX-FileCopyrightText: 2026 The Nesoi authors
// SPDX-License-Identifier: Apache-2.0

#include "editing/collection/requestdialog.h"

#include "client/transport/clusterclient.h"
#include "editing/form/resourceform.h"
#include "shell/look/controls.h"
#include "shell/look/label.h"
#include "store/recordfields.h"

#include <QLineEdit>
#include <QPushButton>

#include <algorithm>

namespace nesoi
{

RequestDialog::RequestDialog(const PageContext &context, const QString &heading, QWidget *parent)
    : Dialog(parent)
    , m_client(context.client)
    , m_fields(boxColumn(12, {}))
    , m_reason(named("reasonField", new QLineEdit(this)))
    , m_problem(named("writeProblem", new Label(Label::Rank::Problem, this)))
{
    setAttribute(Qt::WA_DeleteOnClose);
    setHeading(heading);
    m_reason->setAccessibleName(tr("Reason"));
    m_reason->setPlaceholderText(tr("Reason, for the history (optional)"));
    m_reason->setMaxLength(maxReasonSize / 3); // One QChar takes up to three bytes.
    m_problem->hide();
    addContent({m_fields, m_reason, m_problem, freeSpace});
    resize(600, 0);
    onEvents(*this, {QEvent::Show}, [this] { showProblem(m_problem->text()); }); // Makes room for wrapped texts.
    connect(&m_client, &ClusterClient::targetChanged, this, [this] { done(Rejected); });
}

void RequestDialog::addField(QWidget *input, const QString &label, const QString &explanation)
{
    auto *field = new FormField({}, input, this);
    field->setTexts(label, explanation);
    m_fields->addWidget(field);
    const QList<QPushButton *> buttons = input->findChildren<QPushButton *>();
    setTabOrder(buttons.isEmpty() ? input : buttons.last(), m_reason);
    setTabOrder(m_reason, &cancelButton());
    if (m_fields->count() == 1)
        input->setFocus();
}

void RequestDialog::focusReason()
{
    m_reason->setFocus();
}

void RequestDialog::hideReason()
{
    m_reason->hide();
}

void RequestDialog::showProblem(const QString &problem)
{
    m_problem->showText(problem);
    resize(width(), std::max(height(), heightForWidth(width())));
}

QString RequestDialog::reason() const
{
    return m_reason->text().simplified();
}

void RequestDialog::send(ApiRequest request, const HttpClient::Callback &succeeded)
{
    if (m_request.isActive())
        return;
    showProblem({});
    setCursor(Qt::BusyCursor);
    request.reason = reason().toUtf8();
    m_request = m_client.send(request, this, [this, request, succeeded](const ApiResponse &response) {
        unsetCursor();
        if (mayBeWritten(request.path, response))
            return showProblem(response.reason() + u' '
                               + tr("The request may have succeeded. It is safe to repeat it."));
        // The repetition of a deletion finds nothing.
        if (!response.ok() && (request.method != ApiRequest::Method::Delete || response.status != 404))
            return showProblem(response.reason());
        accept();
        succeeded(response);
    });
}

void RequestDialog::reject()
{
    if (!m_request.isActive())
        Dialog::reject();
}

} // namespace nesoi
