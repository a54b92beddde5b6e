// SPDX-FileCopyrightText: 2026 The Nesoi authors
// SPDX-License-Identifier: Apache-2.0

#include "editing/resource/mergedialog.h"

#include "client/jobs/applicationfile.h"
#include "editing/resource/unsavedguard.h"
#include "editor/mergeview.h"
#include "editor/pane/codepane.h"
#include "editor/pane/secretcover.h"
#include "resource/application.h"
#include "shell/look/boxes.h"
#include "shell/look/label.h"

#include <QCheckBox>
#include <QMessageBox>

namespace nesoi
{

namespace
{

/// Returns the value that was changed. If both were, mine counts.
template <typename Value>
Value mergedValue(Value base, Value mine, Value theirs)
{
    return mine == base ? theirs : mine;
}

/// Returns the file that programs get, or nothing.
std::optional<ConfigFile> fileToMerge(const QByteArray &document)
{
    return hasFileMismatch(document) ? std::nullopt : configFileOf(document);
}

QByteArray membersBesideFile(const QByteArray &document)
{
    auto object = parseCanonicalObject(document, maxStoredDepth, KeyOrder::Application);
    object->remove("config");
    object->remove("config_file");
    return object->print();
}

QByteArray withLastLineEnd(const ConfigFile &file)
{
    const QByteArray text = toByteArray(file.text);
    return text.isEmpty() || text.endsWith('\n') ? text : text + (text.contains("\r\n") ? "\r\n" : "\n");
}

} // namespace

MergeDialog::MergeDialog(const Texts &texts, QString path, JsonEditor::Check check, QWidget *parent)
    : QDialog(parent)
    , m_path(std::move(path))
    , m_schema(texts.schema)
    , m_check(std::move(check))
    , m_title(new Label(Label::Rank::Heading, this))
    , m_secrets(new QCheckBox(tr("Show secrets"), this))
    , m_view(new MergeView(this))
{
    boxColumn(8, {boxRow(12, {{m_title, 1}, m_secrets}), {m_view, 1}}, this)->setContentsMargins(20, 16, 20, 8);
    resize(1000, 620);
    setSizeGripEnabled(true);
    setWindowTitle(tr("Merge"));
    //: %1: path of a resource.
    m_title->setText(tr("%1 was changed elsewhere").arg(m_path));
    connect(m_view, &MergeView::saveRequested, this, [this](const QByteArray &result) {
        if (m_files && m_otherMembers.isNull()) {
            mergeFiles(result);
        } else {
            m_merged = documentOf(result);
            accept();
        }
    });
    connect(m_view, &MergeView::cancelled, this, &QDialog::reject);
    connect(m_secrets, &QCheckBox::toggled, this, &MergeDialog::maskSecrets);
    maskSecrets();
    m_view->setFocus();

    const auto base = fileToMerge(texts.base);
    const auto mine = fileToMerge(texts.mine);
    const auto theirs = fileToMerge(texts.theirs);
    if (!base || !mine || !theirs || !hasConfigFile(*ResourcePath::fromRecordText(m_path.toLatin1()), texts.base)) {
        m_view->result().setCheck(m_check);
        m_view->setTexts(texts.mine, texts.base, texts.theirs, m_path.toLatin1());
        return;
    }
    m_files = {*base, *mine, *theirs};
    m_view->setTexts(membersBesideFile(texts.mine), membersBesideFile(texts.base), membersBesideFile(texts.theirs),
                     m_path.toLatin1());
    m_view->save(); // Does nothing if the user must decide.
}

void MergeDialog::reject()
{
    if (!m_view->result().isModified())
        return QDialog::reject();
    const auto discard = [this] { QDialog::reject(); };
    UnsavedGuard::makeQuestion(*this, windowTitle(), tr("Discard what you have entered?"), discard)->open();
}

void MergeDialog::maskSecrets()
{
    const EditorMasker masker{*ResourcePath::fromRecordText(m_path.toLatin1()), m_schema, !m_otherMembers.isNull()};
    for (CodePane *pane : m_view->findChildren<CodePane *>())
        SecretCover::set(*pane, m_secrets->isChecked() ? std::nullopt : std::optional(masker));
}

void MergeDialog::mergeFiles(const QByteArray &otherMembers)
{
    const auto &[base, mine, theirs] = *m_files;
    m_otherMembers = otherMembers;
    maskSecrets();
    //: %1: path of an application.
    m_title->setText(tr("The file of %1 was changed elsewhere").arg(m_path));
    m_view->result().setConfiguration(nullptr);
    m_view->setFiles(withLastLineEnd(mine), withLastLineEnd(base), withLastLineEnd(theirs),
                     mergedValue(base.format, mine.format, theirs.format));
    m_view->result().setCheck([this](const QByteArray &file) { return m_check(documentOf(file)); });
    m_view->setFocus(); // Otherwise it stays on the button that has ended the first merge.
}

QByteArray MergeDialog::documentOf(const QByteArray &result) const
{
    if (!m_files)
        return result;
    const auto &[base, mine, theirs] = *m_files;
    const auto isOpenEnded = [](const ConfigFile &file) { return !file.text.empty() && !file.text.ends_with('\n'); };
    QByteArray text = result;
    if (mergedValue(isOpenEnded(base), isOpenEnded(mine), isOpenEnded(theirs)) && text.endsWith('\n'))
        text.chop(text.endsWith("\r\n") ? 2 : 1);
    return withFile(m_otherMembers,
                    {mergedValue(base.format, mine.format, theirs.format),
                     mergedValue(base.encoding, mine.encoding, theirs.encoding), text.toStdString()});
}

} // namespace nesoi
