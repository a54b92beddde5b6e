// SPDX-FileCopyrightText: 2026 The Nesoi authors
// SPDX-License-Identifier: Apache-2.0

#include "pages/overview/firststeps.h"

#include "shell/language/keeptranslated.h"
#include "shell/look/boxes.h"
#include "shell/look/label.h"
#include "shell/look/symbol.h"

#include <QClipboard>
#include <QFontDatabase>
#include <QGuiApplication>
#include <QIcon>
#include <QLabel>
#include <QPushButton>

namespace nesoi
{

using namespace Qt::StringLiterals;

namespace
{

QString line(const char *path, const char *body, const NodeAddress &node)
{
    return toCurl({.method = ApiRequest::Method::Put, .path = path, .body = body}, node);
}

} // namespace

FirstSteps::FirstSteps(QWidget *parent)
    : QWidget(parent)
    , m_title(new Label(Label::Rank::Heading, this))
    , m_hint(new Label(Label::Rank::Hint, this))
    , m_application(makeStep(u"application"_s))
    , m_service(makeStep(u"service"_s))
{
    QBoxLayout *column = boxColumn(20, {boxColumn(6, {m_title, m_hint})}, this);
    for (const Step &step : {m_application, m_service}) {
        QLayout *command = boxRow(8, {{step.line, 1}, step.copy});
        command->setAlignment(step.copy, Qt::AlignTop);
        column->addLayout(boxColumn(6, {step.text, boxRow(0, {step.go, freeSpace}), command}));
    }
    column->addStretch();
    connect(m_application.go, &QPushButton::clicked, this, &FirstSteps::applicationsChosen);
    connect(m_service.go, &QPushButton::clicked, this, &FirstSteps::servicesChosen);
    keepTranslated(*this, [this] { retranslate(); });
}

FirstSteps::Step FirstSteps::makeStep(const QString &name)
{
    auto *go = new QPushButton(this); // Created first, so that Tab reaches it first.
    const Step step{new Label(Label::Rank::Body, this), new QLabel(this), new QPushButton(this), go};
    step.line->setObjectName(name + u"Line"_s);
    step.line->setWordWrap(true);
    step.line->setTextFormat(Qt::PlainText);
    step.line->setTextInteractionFlags(Qt::TextSelectableByMouse | Qt::TextSelectableByKeyboard);
    step.line->setStyleSheet(
        u"background: palette(base); border: 1px solid palette(mid); border-radius: 6px; padding: 6px;"_s);
    step.line->setFont(QFontDatabase::systemFont(QFontDatabase::FixedFont));
    step.line->setLayoutDirection(Qt::LeftToRight); // A shell command is always written from left to right.
    step.copy->setObjectName(name + u"Copy"_s);
    step.copy->setIcon(symbol(u"copy"_s));
    step.go->setObjectName(name + u"Go"_s);
    step.go->setIcon(symbol(u"add"_s));
    connect(step.copy, &QPushButton::clicked, this, [this, field = step.line] {
        QGuiApplication::clipboard()->setText(field->text());
        Q_EMIT copied(field->text());
    });
    return step;
}

void FirstSteps::setNode(const NodeAddress &node)
{
    m_application.line->setText(line("/app/shop", R"({"name": "shop", "config": {"currency": "EUR"}})", node));
    m_service.line->setText(
        line("/srv/shop/web1", R"({"name": "web1", "endpoints": {"http": "http://10.0.0.7:8080/"}})", node));
}

void FirstSteps::retranslate()
{
    m_title->setText(tr("Nothing is here yet"));
    m_hint->setText(tr("What you create on one node soon reaches all the others, and appears here at once. Start with "
                       "one of these steps, using its button or its command."));
    m_application.text->setText(
        tr("An application holds a configuration. Programs read it, and are notified when it changes."));
    m_application.go->setText(tr("Create an Application…"));
    m_service.text->setText(
        tr("A service lists the hosts that provide it, with their addresses. Hosts register themselves."));
    m_service.go->setText(tr("Register a Host…"));
    for (const Step &step : {m_application, m_service}) {
        //: Button: copies the command beside it to the clipboard.
        step.copy->setText(tr("Copy"));
        step.line->setAccessibleName(tr("The equivalent shell command"));
    }
}

} // namespace nesoi
