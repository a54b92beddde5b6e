// SPDX-FileCopyrightText: 2026 The Nesoi authors
// SPDX-License-Identifier: Apache-2.0

#include "pages/tokens/accesscheck.h"

#include "client/catalog/catalog.h"
#include "shell/language/keeptranslated.h"
#include "shell/look/boxes.h"
#include "shell/look/controls.h"
#include "shell/look/label.h"

#include <QCompleter>
#include <QLineEdit>

namespace nesoi
{

using namespace Qt::StringLiterals;

AccessCheck::AccessCheck(const Catalog &catalog, QWidget *parent)
    : QWidget(parent)
    , m_question(new Label(Label::Rank::Body, this))
    , m_path(named("checkedPath", new QLineEdit(this)))
    , m_result(named("checkResult", new Label(Label::Rank::Hint, this)))
{
    m_question->setBuddy(m_path);
    m_question->setWordWrap(false);
    suggestRulePaths(*m_path, catalog);
    boxColumn(6, {boxRow(8, {m_question, {m_path, 1}}), m_result}, this);
    connect(m_path, &QLineEdit::textChanged, this, &AccessCheck::showResult);
    keepTranslated(*this, [this] { retranslate(); });
}

void AccessCheck::setRules(const AccessRules &rules)
{
    m_rules = rules;
    showResult();
}

void AccessCheck::showResult()
{
    const QByteArray path = m_path->text().trimmed().toUtf8();
    if (!path.startsWith('/')) {
        m_result->setText(tr("Enter a path, such as /app/shop."));
        return;
    }
    if (m_rules.allows(Right::Write, path))
        m_result->setText(tr("The token has read and write permission on this path."));
    else if (m_rules.allows(Right::Read, path))
        m_result->setText(tr("The token has read permission on this path, but no write permission."));
    else if (m_rules.allows(Right::Store, path))
        m_result->setText(tr("The token can store secrets at this path, but cannot read their values."));
    else if (m_rules.allowsSomeBelow(path, Right::Read))
        m_result->setText(tr("The token can read only some of the resources below this path."));
    else
        m_result->setText(tr("The token has no permission on this path."));
}

void AccessCheck::retranslate()
{
    m_question->setTextFormat(Qt::AutoText); // Plain text shows no mnemonic.
    //: Label of a field for a path. The text below answers the question.
    m_question->setText(tr("&What can this token do at this path?"));
    showResult();
}

void suggestRulePaths(QLineEdit &field, const Catalog &catalog)
{
    const QStringList paths = QStringList{u"/"_s, u"/app"_s, u"/srv"_s, u"/metrics"_s, u"/secrets"_s, u"/tokens"_s}
        + catalog.subjectPaths();
    auto *completer = new QCompleter(paths, &field);
    completer->setFilterMode(Qt::MatchContains);
    completer->setMaxVisibleItems(8);
    field.setCompleter(completer);
    field.setPlaceholderText(u"/app/…"_s);
    field.setLayoutDirection(Qt::LeftToRight); // Paths are ASCII.
}

} // namespace nesoi
