// SPDX-FileCopyrightText: 2026 The Nesoi authors
// SPDX-License-Identifier: Apache-2.0

#include "editing/form/patchbar.h"

#include "common/text/names.h"
#include "common/values/memberindex.h"
#include "editor/pane/codepane.h"
#include "resource/application.h"
#include "shell/language/keeptranslated.h"
#include "shell/look/boxes.h"
#include "shell/look/controls.h"
#include "shell/look/label.h"

#include <QComboBox>
#include <QHelpEvent>
#include <QToolTip>

#include <algorithm>
#include <set>

namespace nesoi
{

namespace
{

/// Collects the lines of all values that a patch sets or removes. They count from 0.
void findOverriddenLines(std::set<int> &lines, const ConfigValue &value, const ConfigValue &patch)
{
    const bool isReplaced = patch.type != ConfigValue::Type::Object || value.type != ConfigValue::Type::Object;
    if (isReplaced && value.line > 0)
        lines.insert(static_cast<int>(value.line) - 1);
    const MemberIndex members(patch);
    for (const ConfigValue &child : value.children) {
        if (isReplaced || members.find(child.key))
            findOverriddenLines(lines, child, members.at(child.key));
    }
}

} // namespace

PatchBar::PatchBar(CodePane &pane, QWidget *parent)
    : QWidget(parent)
    , m_pane(pane)
    , m_title(new Label(Label::Rank::Body, this))
    , m_choices(named("showFor", new QComboBox(this)))
    , m_hint(new Label(Label::Rank::Hint, this))
    , m_warning(new Label(Label::Rank::Warning, this))
{
    m_title->setWordWrap(false);
    m_title->setBuddy(m_choices);
    m_choices->setSizeAdjustPolicy(QComboBox::AdjustToMinimumContentsLengthWithIcon);
    m_choices->setMinimumContentsLength(16);
    ignoreWheel(*m_choices);
    boxRow(10, {m_title, m_choices, {m_hint, 1}, {m_warning, 1}}, this)->setContentsMargins(0, 6, 0, 6);
    connect(m_choices, &QComboBox::activated, this, [this](int index) {
        const QString choice = index == 0 ? QString() : m_choices->itemText(index);
        if (choice == m_choice)
            return;
        Q_EMIT aboutToChoose();
        m_choice = choice;
        Q_EMIT chosen();
    });
    filterEvents(*pane.viewport(), *this, {QEvent::ToolTip}, [this](QObject *, QEvent &event) {
        const auto &help = static_cast<QHelpEvent &>(event); // NOLINT(*-static-cast-downcast): the type is known.
        const long offset = m_pane.SendScintilla(QsciScintillaBase::SCI_POSITIONFROMPOINT,
                                                 static_cast<unsigned long>(help.x()), static_cast<long>(help.y()));
        if (const int line = m_pane.lineAt(offset); m_overrides.contains(line))
            //: %1: labels of instances, or names of hosts.
            QToolTip::showText(help.globalPos(), tr("Overridden for %1").arg(m_overrides[line].join(u", ")), &m_pane);
        return false;
    });
    keepTranslated(*this, [this] { showChoices(); });
}

void PatchBar::setInstances(const Instances &instances)
{
    if (m_instances == instances)
        return;
    const PatchCombination before = chosenPatches();
    m_instances = instances;
    if (isInstanceChosen() && !instances.contains(m_choice))
        chooseAll();
    showChoices();
    if (chosenPatches() != before)
        Q_EMIT chosen();
}

PatchCombination PatchBar::chosenPatches() const
{
    return patchNames(m_instances.value_or(Instances()).value(m_choice), m_choice.section(u'/', -1).toStdString());
}

void PatchBar::showDocument(const QByteArray &document, bool losesLayout)
{
    const ConfigValue values = document.contains("\"for\"") ? parseJsonOrNull(asStd(document)) : ConfigValue();
    const ConfigValue patches = patchesOf(values);
    if (!document.isEmpty()) {
        const bool hasOwnMember = values.find("for") && values.at("for").type != ConfigValue::Type::Object;
        m_allowsPatches = m_pane.format() != ConfigFormat::Text && !hasOwnMember && !ignoresPatches(values);
        m_patchNames.clear();
        for (const ConfigValue &patch : patches.children) {
            if (isName(patch.key))
                m_patchNames << QString::fromStdString(patch.key);
        }
    }
    m_hint->setVisible(!losesLayout);
    m_warning->setVisible(losesLayout);
    markLines(patches);
    showChoices();
}

void PatchBar::markLines(const ConfigValue &patches)
{
    m_overrides.clear();
    auto values = parseConfig(m_pane.format(), patches.children.empty() ? "" : m_pane.bytes().toStdString());
    const PatchCombination names = chosenPatches();
    for (const ConfigValue &patch : patches.children) {
        std::set<int> lines;
        if (values && isName(patch.key) && (names.empty() || std::ranges::count(names, patch.key) > 0))
            findOverriddenLines(lines, patchTarget(*values, m_pane.format()), patch);
        for (const int line : lines)
            m_overrides[line] << QString::fromStdString(patch.key);
    }
    for (const CodePane::Marker marker : {CodePane::PatchLine, CodePane::PatchSign}) {
        m_pane.markerDeleteAll(marker);
        for (auto line = m_overrides.keyBegin(); line != m_overrides.keyEnd(); ++line)
            m_pane.markerAdd(*line, marker);
    }
}

void PatchBar::showChoices()
{
    const Instances instances = m_instances.value_or(Instances());
    QStringList choices = m_patchNames;
    for (const QByteArrayList &labels : instances) {
        for (const QByteArray &label : labels)
            choices << QString::fromUtf8(label);
    }
    if (!m_choice.isEmpty() && !isInstanceChosen())
        choices << m_choice; // The user may have emptied its patch.
    setVisible(m_instances && !choices.isEmpty() && (m_allowsPatches || !m_choice.isEmpty()));
    choices.removeDuplicates();
    choices.sort();
    choices = QStringList{tr("All instances")} + choices + instances.keys();
    if (m_choices->property("choices") != choices) { // An open list keeps its place.
        m_choices->setProperty("choices", choices);
        m_choices->clear();
        m_choices->addItems(choices);
    }
    m_choices->setCurrentIndex(m_choice.isEmpty() ? 0 : static_cast<int>(choices.lastIndexOf(m_choice)));
    //: Before a list with "All instances", labels and instances. It chooses whose configuration file is shown.
    m_title->setText(tr("Show for"));
    m_choices->setAccessibleName(m_title->text());
    m_warning->setText(tr("A patch keeps only your values, not your comments, order or layout."));
    if (isInstanceChosen())
        m_hint->setText(tr("This instance gets this file. To edit it, choose a label or all instances."));
    else if (!m_choice.isEmpty())
        //: %1: a label of instances, or the name of a host.
        m_hint->setText(tr("Values that you change here become the patch for “%1”.").arg(m_choice));
    else
        m_hint->setText(m_overrides.isEmpty() ? QString() : tr("Patches override the marked lines."));
}

} // namespace nesoi
