// SPDX-FileCopyrightText: 2026 The Nesoi authors
// SPDX-License-Identifier: Apache-2.0

#pragma once

#include "client/transport/httpclient.h"
#include "common/api/presets/tokenpreset.h"

#include <QWidget>

class QCheckBox;
class QComboBox;
class QLineEdit;

namespace nesoi
{

class CreateDialog;
class FormField;
class Label;
struct PageContext;

/// Asks what a new token is for, and fills in its name and the rules of `nesoi token create --preset`. It keeps a name
/// and rules that the user has entered.
class TokenPresetFields : public QWidget
{
    Q_OBJECT

public:
    /// Adds itself to the dialog. context: must outlive this object. application: a name, or empty.
    TokenPresetFields(const PageContext &context, const QString &application, CreateDialog &dialog);

private:
    void retranslate();
    void suggestService();
    void readSecrets();
    void receiveApplication(const ApiResponse &response);
    void fillIn();
    void setRules(const PermissionsByPath &rules);

    const PageContext &m_context;
    CreateDialog &m_dialog;
    QComboBox *m_role;
    QLineEdit *m_application;
    QLineEdit *m_service;
    QList<FormField *> m_fields; ///< Of these three inputs.
    QCheckBox *m_withSecrets;
    Label *m_warning;
    RequestHandle m_request;
    PermissionsByPath m_secretRules;
    bool m_isReading = false;
    bool m_isUnknown = false; ///< The application does not exist.
    QString m_readFailure;
    PermissionsByPath m_filledRules;
    QString m_filledName;
    QString m_filledService;
};

} // namespace nesoi
