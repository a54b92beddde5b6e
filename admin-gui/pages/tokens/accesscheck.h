// SPDX-FileCopyrightText: 2026 The Nesoi authors
// SPDX-License-Identifier: Apache-2.0

#pragma once

#include "resource/rules.h"

#include <QWidget>

class QLineEdit;

namespace nesoi
{

class Catalog;
class Label;

/// Answers the question what a token may do at a path that the user enters.
class AccessCheck : public QWidget
{
    Q_OBJECT

public:
    explicit AccessCheck(const Catalog &catalog, QWidget *parent = nullptr); ///< catalog: only read here.

    void setRules(const AccessRules &rules);

private:
    void retranslate();
    void showResult();

    AccessRules m_rules;
    Label *m_question;
    QLineEdit *m_path;
    Label *m_result;
};

/// Lets the field suggest paths for rules: those of all applications and services, and the general ones such as "/srv".
void suggestRulePaths(QLineEdit &field, const Catalog &catalog);

} // namespace nesoi
