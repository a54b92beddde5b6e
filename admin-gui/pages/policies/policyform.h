// SPDX-FileCopyrightText: 2026 The Nesoi authors
// SPDX-License-Identifier: Apache-2.0

#pragma once

#include "editing/form/resourceform.h"

class QCheckBox;
class QLineEdit;
class QPushButton;

namespace nesoi
{

/// The form for a policy. It shows the rules that apply to what the policy covers. An empty field stands for the
/// default.
class PolicyForm : public ResourceForm
{
    Q_OBJECT

public:
    explicit PolicyForm(JsonEditor &json);

protected:
    void showMembers() override;
    void retranslate() override;

private:
    enum class Type : quint8 { Text, Number, List, Flag };
    struct Line {
        QByteArray member;
        Type type;
        const char *label;
        const char *explanation = "";
        QByteArray key{}; ///< Inside the member, if that is an object.
        QLineEdit *input = nullptr; ///< Null for a flag.
        QCheckBox *box = nullptr;
        FormField *field = nullptr;
    };

    void addInput(Line &line);
    void change(const Line &line);
    void applyPreset();
    void showFittingFields();

    QList<Line> m_lines;
    QPushButton *m_preset;
    FormField *m_presetField = nullptr;
};

} // namespace nesoi
