// SPDX-FileCopyrightText: 2026 The Nesoi authors
// SPDX-License-Identifier: Apache-2.0

#pragma once

#include "editing/form/resourceform.h"

class QCheckBox;
class QDateTimeEdit;

namespace nesoi
{

class Catalog;
class MemberTable;

/// The form for a token: what it may do, and until when.
class TokenForm : public ResourceForm
{
    Q_OBJECT

public:
    TokenForm(JsonEditor &json, const Catalog &catalog); ///< catalog: must outlive this object.

protected:
    void showMembers() override;
    void retranslate() override;

private:
    void changeExpiry();

    MemberTable *m_rules;
    QCheckBox *m_expires;
    QDateTimeEdit *m_expiry;
    Label *m_others; ///< Shown if the token has fields that only its text shows.
    FormField *m_rulesField;
};

} // namespace nesoi
