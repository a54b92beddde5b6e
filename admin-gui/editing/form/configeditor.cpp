// SPDX-FileCopyrightText: 2026 The Nesoi authors
// SPDX-License-Identifier: Apache-2.0

#include "editing/form/configeditor.h"

#include "client/jobs/applicationfile.h"
#include "client/jobs/resourcetexts.h"
#include "common/files/patches/instanceconfig.h"
#include "editing/form/patchbar.h"
#include "editor/errortext.h"
#include "editor/jsoneditor.h"
#include "editor/pane/codepane.h"
#include "resource/application.h"
#include "shell/language/keeptranslated.h"
#include "shell/look/boxes.h"
#include "shell/look/controls.h"
#include "shell/look/label.h"
#include "shell/window/navigator.h"

#include <QAction>
#include <QComboBox>
#include <QScopedValueRollback>

#include <algorithm>
#include <utility>

namespace nesoi
{

using namespace Qt::StringLiterals;

namespace
{

constexpr int formatCount = static_cast<int>(ConfigFormat::Text) + 1;

QByteArray withMember(QByteArray json, QByteArrayView name, const QByteArray &value)
{
    const TextEdit edit = editMember(json, name, value);
    return json.replace(edit.range.begin, edit.range.size, edit.text);
}

} // namespace

ConfigEditor::ConfigEditor(JsonEditor &document)
    : m_document(document)
    , m_json(new JsonEditor(this))
    , m_format(named("format", new QComboBox(this)))
    , m_notice(named("configNotice", new Label(Label::Rank::Warning, this)))
    , m_patchBar(new PatchBar(m_json->pane(), this))
{
    m_format->setSizeAdjustPolicy(QComboBox::AdjustToContents);
    m_format->addItems(QStringList(formatCount + 1)); // The first one stands for no file.
    m_notice->setMargin(8);
    boxColumn(0, {m_patchBar, m_notice, {m_json, 1}}, this);
    setFocusProxy(m_json);
    m_json->setConfiguration(m_format);
    m_json->setCheck([this](const QByteArray & /*text*/) {
        flush();
        return holdsText() ? Problem{400, "bad-patch", m_patchEdit.problem.toUtf8()} : m_document.problem();
    });
    m_json->setWarningCheck([this] {
        const std::optional<ConfigFormat> format = m_json->fileFormat();
        return format ? warningsOfFile({*format, m_encoding, m_json->text().toStdString()}, m_schema)
                      : std::vector<FileWarning>();
    });
    document.addStandIn(m_json);
    connect(&document, &JsonEditor::checked, this, &ConfigEditor::refresh);
    connect(m_json, &JsonEditor::checked, this, &ConfigEditor::flush);
    connect(m_json, &JsonEditor::checked, this, [this] {
        // Menus have the actions of the document, which has no warnings of its own.
        const bool hasMarks = m_document.error() || !m_json->message().isEmpty();
        m_document.action(JsonEditor::Action::GoToError)->setEnabled(hasMarks);
    });
    connect(m_json, &JsonEditor::textChanged, this, [this] {
        if (m_isBusy)
            return;
        m_isPending = true;
        Q_EMIT typed();
    });
    connect(m_format, &QComboBox::activated, this,
            [this](int index) { setFormat(index == 0 ? std::nullopt : std::optional(ConfigFormat(index - 1))); });
    m_patchTimer.setSingleShot(true);
    connect(m_json, &JsonEditor::checked, &m_patchTimer, qOverload<>(&QTimer::start));
    connect(&m_patchTimer, &QTimer::timeout, this, [this] {
        const bool isValid = m_isReadable && (!m_json->error() || m_json->problem());
        m_patchBar->showDocument(isValid ? m_known : QByteArray(), m_schema, m_patchEdit.losesLayout);
    });
    connect(m_patchBar, &PatchBar::aboutToChoose, this, &ConfigEditor::flush);
    connect(m_patchBar, &PatchBar::chosen, this, &ConfigEditor::showChosenFile);
    keepTranslated(*this, [this] { retranslate(); });
}

void ConfigEditor::setFormat(std::optional<ConfigFormat> format)
{
    flush();
    if (!m_isReadable || m_hasOwnMember)
        return;
    {
        const QScopedValueRollback busy(m_isBusy, true);
        if (const auto before = m_json->fileFormat(); before && !format) {
            const auto values = parseConfig(*before, asStd(m_json->text()));
            if (values)
                m_json->replaceText(toByteArray(printIndented(*values)));
        }
        if (!format)
            takeConfig(withMember(frame(), "config_file", {}));
        m_json->setFormat(format);
    }
    m_isMismatch = false;
    m_isPending = true;
    refresh();
}

void ConfigEditor::flush()
{
    if (!std::exchange(m_isPending, false))
        return;
    const QScopedValueRollback busy(m_isBusy, true);
    const QByteArray text = m_json->text();
    if (!m_patchBar->choice().isEmpty()) {
        const bool hasFile = m_isReadable && m_patchFailure.isEmpty();
        setPatchEdit(hasFile ? PatchEdit::of(m_origin, m_patchBar->choice().toStdString(), text)
                             : PatchEdit{.document = {}, .problem = m_notice->text()});
        m_known = holdsText() ? m_known : m_patchEdit.document;
    } else if (const std::optional<ConfigFormat> format = m_json->fileFormat()) {
        m_known = withFile(frame(), {*format, m_encoding, text.toStdString()});
    } else {
        m_known = m_before + (text.endsWith('\n') ? text.chopped(1) : QByteArray(text)).replace('\n', "\n  ") + m_after;
    }
    if (m_known != m_document.text())
        m_document.replaceText(m_known);
    m_document.check();
}

void ConfigEditor::refresh()
{
    if (m_isBusy)
        return;
    const QScopedValueRollback busy(m_isBusy, true);
    if (m_document.text() != m_known)
        readDocument();
    const bool hasText = m_isReadable && m_patchFailure.isEmpty();
    m_json->setReadOnly(m_document.isReadOnly() || !hasText || m_patchBar->isInstanceChosen());
    m_json->setChecking(hasText);
    const std::optional<ConfigFormat> format = m_json->fileFormat();
    m_format->setCurrentIndex(format ? static_cast<int>(*format) + 1 : 0);
    m_format->setEnabled(!m_json->isReadOnly() && !m_hasOwnMember && m_patchBar->choice().isEmpty());
    m_notice->setVisible(!hasText || m_isMismatch);
    m_notice->setText(m_isReadable
                          ? tr("The stored file does not match these values, which are what programs receive. To "
                               "change them, first choose a format below. Doing so replaces the file.")
                          : tr("The configuration cannot be shown. Fix the error on the “Document” tab first."));
    if (!m_patchFailure.isEmpty())
        m_notice->setText(m_patchFailure);
}

/// isOtherFile: the user has chosen it, so undo must not lead back to the previous one.
void ConfigEditor::readDocument(bool isOtherFile)
{
    m_isPending = false;
    if (!holdsText())
        m_patchEdit = {};
    m_origin = m_known = m_document.text();
    m_patchFailure.clear();
    const bool isStoredVersion = !m_document.pane().isUndoAvailable() && !m_document.pane().isRedoAvailable();
    std::optional<ConfigFile> file = configFileOf(m_known);
    m_hasOwnMember = !file && m_known.contains("\n  \"config_file\": ");
    m_showsFolder = m_hasOwnMember && m_known.contains("\"nesoi_folder\"");
    m_isMismatch = (isStoredVersion || m_isMismatch) && hasFileMismatch(m_known);
    if (m_isMismatch)
        file.reset();
    const std::optional<QByteArray> config = takeConfig(file ? withMember(m_known, "config", "null") : m_known);
    m_isReadable = config.has_value();
    m_encoding = file ? file->encoding : Encoding::Utf8;
    QByteArray text = file ? toByteArray(file->text) : config.value_or("");
    if (!m_patchBar->choice().isEmpty())
        text = patchedText();
    if (holdsText())
        return;
    m_json->setReadOnly(false);
    if (isStoredVersion || isOtherFile)
        m_json->setText({}); // The old text need not be checked in the new format.
    m_json->setFormat(file ? std::optional(file->format) : std::nullopt);
    if (isStoredVersion || isOtherFile)
        m_json->setText(text);
    else if (text != m_json->text())
        m_json->replaceText(text);
}

/// Returns the file of the chosen label or instance. If there is none, m_patchFailure says why.
QByteArray ConfigEditor::patchedText()
{
    const ConfigValue document = parseJsonOrNull(asStd(m_known));
    InstanceConfig config = InstanceConfig::of(document);
    if (!document.find("config"))
        m_patchFailure = tr("The configuration has an error. To fix it, show the file for all instances.");
    else if (const auto failure = config.applyPatches(findPatches(document, m_patchBar->chosenPatches())))
        m_patchFailure = QString::fromStdString(*failure);
    return m_patchFailure.isEmpty() ? toByteArray(config.file.text) : QByteArray();
}

void ConfigEditor::showChosenFile()
{
    const int firstLine = m_json->pane().firstVisibleLine();
    {
        const QScopedValueRollback busy(m_isBusy, true);
        readDocument(true);
    }
    refresh();
    m_json->pane().setFirstVisibleLine(firstLine);
}

void ConfigEditor::showSharedFile()
{
    flush();
    if (m_patchBar->choice().isEmpty() || holdsText())
        return;
    m_patchBar->choose({});
    showChosenFile();
}

void ConfigEditor::setPatchEdit(PatchEdit edit)
{
    const bool wasHolding = holdsText();
    m_patchEdit = std::move(edit);
    m_patchBar->setEnabled(!holdsText()); // Another choice would drop the text.
    if (holdsText() || wasHolding)
        Q_EMIT holdingChanged();
}

HeldText ConfigEditor::heldText() const
{
    return holdsText() ? HeldText{m_patchBar->choice(), m_json->text()} : HeldText();
}

void ConfigEditor::restoreHeldText(const HeldText &held)
{
    m_patchBar->choose(held.label);
    showChosenFile();
    m_json->setReadOnly(false);
    m_json->replaceText(held.text);
    flush();
    refresh();
}

void ConfigEditor::discardHeldText()
{
    flush();
    if (!holdsText())
        return;
    setPatchEdit({});
    m_known.clear(); // So the document is read again.
    refresh();
}

/// Returns the text of `config`, and keeps what is around it. Returns nothing if the document has errors elsewhere.
std::optional<QByteArray> ConfigEditor::takeConfig(const QByteArray &document)
{
    // If the document is no JSON, `config` is found only as long as the text around it stays the same.
    if (const auto members = findMembers(document)) {
        const auto config = std::ranges::find(*members, QByteArrayView("config"), &PlacedMember::name);
        if (config == members->end())
            return std::nullopt;
        m_before = document.first(config->value.begin);
        m_after = document.sliced(config->value.begin + config->value.size);
    }
    const qsizetype size = document.size() - m_before.size() - m_after.size();
    if (size < 0 || !document.startsWith(m_before) || !document.endsWith(m_after)
        || !parseCanonicalObject(frame(), DocumentLimits().maxDepth))
        return std::nullopt;
    return withoutIndent(document.sliced(m_before.size(), size));
}

std::optional<int> ConfigEditor::lineOf(const TextHit &hit) const
{
    const bool isFile = m_json->fileFormat().has_value();
    const int line = hit.line - 1 - (isFile ? 0 : static_cast<int>(m_before.count('\n')));
    const bool isHere = isFile ? hit.isInFile : line >= 0 && line < m_json->pane().lines() - 1;
    return isHere ? std::optional(line) : std::nullopt;
}

void ConfigEditor::retranslate()
{
    m_format->setItemText(0, u"JSON"_s);
    for (int format = 0; format < formatCount; ++format)
        m_format->setItemText(format + 1, formatTitle(ConfigFormat(format)));
    //: Of a configuration, such as YAML.
    m_format->setAccessibleName(tr("Format"));
    m_format->setToolTip(tr("With “JSON”, only the values are stored. All other formats store the text as a file, "
                            "with its comments."));
    m_json->setTextName(tr("Configuration"));
    refresh();
}

} // namespace nesoi
