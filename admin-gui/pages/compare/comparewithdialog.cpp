// SPDX-FileCopyrightText: 2026 The Nesoi authors
// SPDX-License-Identifier: Apache-2.0

#include "pages/compare/comparewithdialog.h"

#include "shell/connection/savedconnections.h"
#include "shell/language/keeptranslated.h"
#include "shell/look/controls.h"
#include "shell/look/label.h"

#include <QComboBox>
#include <QCompleter>
#include <QFileDialog>
#include <QLineEdit>
#include <QPushButton>
#include <QRadioButton>

#include <utility>

namespace nesoi
{

using namespace Qt::StringLiterals;

CompareWithDialog::CompareWithDialog(QString cluster, const QList<Connection> &saved, QWidget *parent)
    : Dialog(parent)
    , m_cluster(std::move(cluster))
    , m_saved(saved)
    , m_applicationLabel(new Label(Label::Rank::Body, this))
    , m_application(new QLineEdit(this))
    , m_label(new Label(Label::Rank::Body, this))
    , m_other(new QComboBox(this))
    , m_byCluster(new QRadioButton(this))
    , m_byPatterns(named("byPatterns", new QRadioButton(this)))
    , m_patternFields(new QWidget(this))
    , m_patterns{named("leftPattern", new QLineEdit(u"staging-*"_s, this)),
                 named("rightPattern", new QLineEdit(u"prod-*"_s, this))}
    , m_patternHint(new Label(Label::Rank::Hint, this))
    , m_problem(new Label(Label::Rank::Problem, this))
    , m_file(addButton(u"file"_s))
    , m_compare(addButton(u"compare"_s))
{
    m_other->setObjectName(u"other"_s);
    m_other->setEditable(true);
    m_other->setInsertPolicy(QComboBox::NoInsert);
    m_label->setBuddy(m_other);
    for (const Connection &connection : saved)
        m_other->addItem(connection.title());
    m_compare->setDefault(true);
    m_application->setObjectName(u"otherApplication"_s);
    m_application->hide();
    m_applicationLabel->setBuddy(m_application);
    m_applicationLabel->hide();
    m_label->hide();
    m_byCluster->setChecked(true);
    boxColumn(6, {boxRow(8, {m_patterns[0], m_patterns[1]}), m_patternHint}, m_patternFields);
    addContent({m_applicationLabel, m_application, m_label, m_byCluster, m_other, m_byPatterns, m_patternFields,
                m_problem, freeSpace});
    setTabOrder(m_application, m_byCluster);
    setTabOrder(m_byCluster, m_other);
    setMinimumWidth(520);

    connect(m_other, &QComboBox::editTextChanged, this, &CompareWithDialog::check);
    connect(m_other, &QComboBox::editTextChanged, this, [this] { m_byCluster->setChecked(true); });
    connect(m_byPatterns, &QRadioButton::toggled, this, &CompareWithDialog::check);
    for (QLineEdit *field : m_patterns) {
        connect(field, &QLineEdit::textChanged, this, [this] {
            m_byPatterns->setChecked(true);
            check();
        });
    }
    // Editable boxes do not pass Enter on to the dialog.
    connect(m_other->lineEdit(), &QLineEdit::returnPressed, m_compare, &QPushButton::click);
    connect(m_file, &QPushButton::clicked, this, &CompareWithDialog::askForFile);
    connect(m_compare, &QPushButton::clicked, this, &CompareWithDialog::choose);
    m_other->setFocus();
    keepTranslated(*this, [this] { retranslate(); });
}

void CompareWithDialog::askForApplication(const ResourcePath &own, const QStringList &suggestions)
{
    m_ownApplication = own;
    m_other->insertItem(0, m_cluster);
    m_other->setCurrentIndex(0);
    for (QWidget *widget : std::initializer_list<QWidget *>{m_file, m_byCluster, m_byPatterns, m_patternFields})
        widget->hide();
    m_label->show();
    m_applicationLabel->show();
    m_application->show();
    m_application->setCompleter(new QCompleter(suggestions, this));
    m_application->completer()->setFilterMode(Qt::MatchContains);
    m_application->setText(QString::fromLatin1(own.name()));
    m_application->selectAll();
    m_application->setFocus();
    connect(m_application, &QLineEdit::textChanged, this, &CompareWithDialog::check);
    retranslate();
}

std::optional<ResourcePath> CompareWithDialog::application() const
{
    const auto path = ResourcePath::applications().member(m_application->text().trimmed().remove("/app/"_L1).toUtf8());
    return path ? std::optional(*path) : std::nullopt;
}

bool CompareWithDialog::isOwnCluster() const
{
    return m_ownApplication && m_other->currentText() == m_cluster;
}

Result<Connection, AddressError> CompareWithDialog::chosen() const
{
    const QString text = m_other->currentText();
    for (const Connection &connection : m_saved) {
        if (connection.title() == text)
            return connection;
    }
    const Result<QStringList, AddressError> addresses = parseAddresses(text);
    if (!addresses)
        return addresses.error();
    return findSaved(m_saved, Connection{{}, *addresses});
}

void CompareWithDialog::checkPatterns()
{
    const auto left = NamePattern::parse(m_patterns[0]->text());
    const auto right = NamePattern::parse(m_patterns[1]->text());
    QString problem;
    if (!left || !right)
        problem = tr("Each pattern must be a valid name with exactly one *.");
    else if (left == right)
        problem = tr("The two patterns must differ.");
    m_problem->showText(problem);
    m_compare->setEnabled(problem.isEmpty());
}

void CompareWithDialog::check()
{
    if (m_byPatterns->isChecked())
        return checkPatterns();
    const Result<Connection, AddressError> connection = chosen();
    const bool isInvalid = !connection && !isOwnCluster() && !m_other->currentText().trimmed().isEmpty();
    m_problem->setText(isInvalid ? connection.error().text : QString());
    m_problem->setVisible(isInvalid);
    m_other->setAccessibleDescription(m_problem->text());
    const bool isOther = isOwnCluster() ? application() != m_ownApplication : connection.ok();
    m_compare->setEnabled(isOther && (!m_ownApplication || application()));
}

void CompareWithDialog::choose()
{
    const Result<Connection, AddressError> connection = chosen();
    accept();
    const auto left = NamePattern::parse(m_patterns[0]->text());
    const auto right = NamePattern::parse(m_patterns[1]->text());
    if (m_byPatterns->isChecked() && left && right)
        Q_EMIT patternsChosen(*left, *right);
    else if (isOwnCluster())
        Q_EMIT ownClusterChosen();
    else if (connection)
        Q_EMIT clusterChosen(*connection);
}

void CompareWithDialog::askForFile()
{
    auto *dialog = new QFileDialog(this, tr("Compare With a File"));
    dialog->setAttribute(Qt::WA_DeleteOnClose);
    dialog->setFileMode(QFileDialog::ExistingFile);
    //: Kinds of files.
    dialog->setNameFilters({tr("JSON (*.json)"), tr("All files (*)")});
    connect(dialog, &QFileDialog::fileSelected, this, [this](const QString &file) {
        accept();
        Q_EMIT fileChosen(file);
    });
    dialog->open();
}

void CompareWithDialog::retranslate()
{
    //: Title of a dialog. %1: name of a cluster or an application. The user then chooses another one.
    setHeading(tr("Compare %1 With").arg(m_ownApplication ? QString::fromLatin1(m_ownApplication->name()) : m_cluster));
    m_applicationLabel->setText(tr("&Application"));
    m_label->setText(tr("&Saved connection, or address of a node"));
    m_byCluster->setText(m_label->text());
    m_other->setAccessibleName(m_label->text().remove(u'&'));
    m_byPatterns->setText(tr("&Pairs of applications in this cluster"));
    m_patterns[0]->setAccessibleName(tr("Pattern for the left side"));
    m_patterns[1]->setAccessibleName(tr("Pattern for the right side"));
    m_patternHint->setText(tr("The * stands for the part of the name that both applications of a pair share."));
    //: Button: compares the cluster with an exported file.
    m_file->setText(tr("&File…"));
    cancelButton().setText(tr("Cancel"));
    m_compare->setText(tr("&Compare"));
    check();
}

} // namespace nesoi
