// SPDX-FileCopyrightText: 2026 The Nesoi authors
// SPDX-License-Identifier: Apache-2.0

#include "editing/form/patchbar.h"

#include "common/text/names.h"
#include "common/values/memberindex.h"
#include "editor/pane/codepane.h"
#include "editor/text/masking.h"
#include "resource/application.h"
#include "shell/language/keeptranslated.h"
#include "shell/look/boxes.h"
#include "shell/look/controls.h"
#include "shell/look/label.h"

#include <QComboBox>
#include <QPainter>

#include <algorithm>

namespace nesoi
{

using namespace Qt::StringLiterals;

namespace
{

constexpr qsizetype maxShownValueSize = 200;

/// Adds the lines of a value that a patch replaces as a whole. They get no text.
void markReplacedLines(QMap<int, QString> &lines, const ConfigValue &value)
{
    if (const auto line = static_cast<int>(value.line) - 1; line >= 0 && !lines.contains(line))
        lines.insert(line, {});
    for (const ConfigValue &child : value.children)
        markReplacedLines(lines, child);
}

/// Collects the lines of all values that a patch sets or removes, with the masked new value. Lines count from 0.
void findOverriddenLines(QMap<int, QString> &lines, const ConfigValue &value, const ConfigValue &patch,
                         const ConfigValue &masked)
{
    const auto line = static_cast<int>(value.line) - 1;
    if (patch.type != ConfigValue::Type::Object || value.type != ConfigValue::Type::Object) {
        if (line >= 0 && !lines.contains(line))
            lines.insert(line, QString::fromStdString(printCompact(masked)));
        return markReplacedLines(lines, value);
    }
    const MemberIndex members(patch);
    const MemberIndex maskedMembers(masked);
    for (const ConfigValue &child : value.children) {
        if (members.find(child.key))
            findOverriddenLines(lines, child, members.at(child.key),
                                maskedMembers.find(child.key) ? maskedMembers.at(child.key)
                                                              : ConfigValue::string("***"));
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
        if (!isEnabled())
            return showChoices();
        m_choice = choice;
        Q_EMIT chosen();
    });
    auto *overlay = new QWidget(pane.viewport()); // This version of Scintilla cannot show a text after a line.
    overlay->setAttribute(Qt::WA_TransparentForMouseEvents);
    onEvents(*pane.viewport(), {QEvent::Resize}, [overlay] { overlay->resize(overlay->parentWidget()->size()); });
    onEvents(*overlay, {QEvent::Paint}, [this, overlay] { paintOverrides(*overlay); });
    keepTranslated(*this, [this] { showChoices(); });
}

void PatchBar::setInstances(const Instances &instances)
{
    if (m_instances == instances)
        return;
    const PatchCombination before = chosenPatches();
    m_instances = instances;
    if (isInstanceChosen() && !instances.contains(m_choice))
        choose({});
    showChoices();
    if (chosenPatches() != before)
        Q_EMIT chosen();
}

PatchCombination PatchBar::chosenPatches() const
{
    return patchNames(m_instances.value_or(Instances()).value(m_choice), m_choice.section(u'/', -1).toStdString());
}

void PatchBar::showDocument(const QByteArray &document, const QByteArray &schema, bool losesLayout)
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
    const auto path = *ResourcePath::applications().member("any");
    const QByteArray masked = patches.children.empty() ? QByteArray() : maskedDocument(path, document, schema);
    markLines(patches, patchesOf(parseJsonOrNull(asStd(masked))));
    showChoices();
}

void PatchBar::markLines(const ConfigValue &patches, const ConfigValue &masked)
{
    m_overrides.clear();
    auto values = parseConfig(m_pane.format(), patches.children.empty() ? "" : m_pane.bytes().toStdString());
    const PatchCombination names = chosenPatches();
    for (const ConfigValue &patch : patches.children) {
        QMap<int, QString> lines;
        if (values && isName(patch.key) && (names.empty() || std::ranges::count(names, patch.key) > 0))
            findOverriddenLines(lines, patchTarget(*values, m_pane.format()), patch, masked.at(patch.key));
        for (const auto &[line, value] : lines.asKeyValueRange()) {
            QStringList &texts = m_overrides[line];
            if (!value.isEmpty())
                texts << QString::fromStdString(patch.key) + u": "_s + value.left(maxShownValueSize);
        }
    }
    for (const CodePane::Marker marker : {CodePane::PatchLine, CodePane::PatchSign}) {
        m_pane.markerDeleteAll(marker);
        for (auto line = m_overrides.keyBegin(); line != m_overrides.keyEnd(); ++line)
            m_pane.markerAdd(*line, marker);
    }
}

void PatchBar::paintOverrides(QWidget &overlay) const
{
    using Base = QsciScintillaBase;
    QPainter painter(&overlay);
    painter.setPen(m_pane.theme().muted);
    const long first = m_pane.SendScintilla(Base::SCI_DOCLINEFROMVISIBLE, m_pane.firstVisibleLine());
    for (auto line = m_overrides.lowerBound(static_cast<int>(first)); line != m_overrides.end(); ++line) {
        const long end = m_pane.SendScintilla(Base::SCI_GETLINEENDPOSITION, line.key());
        const auto x = static_cast<int>(m_pane.SendScintilla(Base::SCI_POINTXFROMPOSITION, 0UL, end));
        const auto y = static_cast<int>(m_pane.SendScintilla(Base::SCI_POINTYFROMPOSITION, 0UL, end));
        if (y > overlay.height())
            break;
        const QRect room(x + 24, y, overlay.width() - x - 28, m_pane.textHeight(line.key()));
        if (x > m_pane.marginWidth(CodePane::NumberMargin)
            && m_pane.SendScintilla(Base::SCI_GETLINEVISIBLE, line.key()))
            painter.drawText(room, Qt::AlignVCenter,
                             painter.fontMetrics().elidedText(line->join(u"    "), Qt::ElideRight, room.width()));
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
        m_hint->setText(m_overrides.isEmpty() || !m_pane.isVisibleTo(parentWidget())
                            ? QString()
                            : tr("Patches override the marked lines."));
}

} // namespace nesoi
