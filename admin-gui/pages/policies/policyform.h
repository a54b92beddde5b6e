// SPDX-FileCopyrightText: 2026 The Nesoi authors
// SPDX-License-Identifier: Apache-2.0

#pragma once

#include "editing/form/resourceform.h"

class QLineEdit;

namespace nesoi
{

/// The form for a policy. Each field is a line of text, and an empty one stands for the default.
class PolicyForm : public ResourceForm
{
    Q_OBJECT

public:
    explicit PolicyForm(JsonEditor &json);

protected:
    void showMembers() override;
    void retranslate() override;

private:
    enum class Type : quint8 { Text, Number, List };
    struct Line {
        QByteArray member;
        Type type;
        const char *label;
        const char *explanation = "";
        QByteArray key{}; ///< Inside the member, if that is an object.
        QLineEdit *input = nullptr;
        FormField *field = nullptr;
    };

    void change(const Line &line);

    QList<Line> m_lines;
};

} // namespace nesoi
