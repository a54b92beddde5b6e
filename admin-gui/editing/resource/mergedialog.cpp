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

#include <algorithm>
#include <array>
#include <tuple>

namespace nesoi
{

using namespace Qt::StringLiterals;

namespace
{

/// Returns the value that was changed. If both were, mine counts.
template <typename Value>
Value mergedValue(const Value &base, const Value &mine, const Value &theirs)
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
        if (m_files && m_otherMembers.isNull())
            return mergeFiles(result);
        m_merged = documentOf(result);
        if (m_pendingFiles.empty())
            return accept();
        std::tie(m_filePath, m_files) = *m_pendingFiles.begin();
        m_pendingFiles.erase(m_filePath);
        mergeFiles(m_merged);
    });
    connect(m_view, &MergeView::cancelled, this, &QDialog::reject);
    connect(m_secrets, &QCheckBox::toggled, this, &MergeDialog::maskSecrets);
    maskSecrets();
    m_view->setFocus();

    if (mergeFolders(texts))
        return;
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

/// Gives all three documents the same files, so that their JSON has no conflict there. Returns false if they are no
/// folders, or if one side has changed a file that the other one has removed. The user must then see the true versions.
bool MergeDialog::mergeFolders(const Texts &texts)
{
    std::array documents{parseJsonOrNull(asStd(texts.base)), parseJsonOrNull(asStd(texts.mine)),
                         parseJsonOrNull(asStd(texts.theirs))};
    if (!std::ranges::all_of(documents,
                             [](const ConfigValue &one) { return filesOfFolder(folderEntriesOf(one)).ok(); }))
        return false;
    std::array entries{documents[0].at("config"), documents[1].at("config"), documents[2].at("config")};
    for (const ChangedFile &file : findChangedFiles(entries[1], entries[2])) {
        const std::optional<ConfigFile> base = fileOfEntry(entries[0].at(file.path));
        const auto &[path, mine, theirs] = file;
        if (mine != base && theirs != base) {
            if (!mine || !theirs) {
                m_pendingFiles.clear();
                return false;
            }
            m_pendingFiles[path] = {base.value_or(ConfigFile{mine->format, mine->encoding}), *mine, *theirs};
        }
        const std::optional<ConfigFile> merged = mergedValue(base, mine, theirs);
        for (ConfigValue &one : entries) {
            if (merged)
                one.set(path, entryOfFile(path, *merged));
            else
                one.remove(path);
        }
    }
    const auto print = [&](size_t index) {
        std::ranges::sort(entries.at(index).children, {}, &ConfigValue::key);
        documents.at(index).set("config", entries.at(index));
        return toByteArray(printIndented(documents.at(index)));
    };
    m_view->result().setCheck(m_check);
    m_view->setTexts(print(1), print(0), print(2), m_path.toLatin1());
    // The caller has yet to connect to accepted(). Nothing happens if the user must decide.
    QMetaObject::invokeMethod(m_view, &MergeView::save, Qt::QueuedConnection);
    return true;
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
    EditorMasker masker{*ResourcePath::fromRecordText(m_path.toLatin1()), m_schema, !m_otherMembers.isNull()};
    if (!m_filePath.empty())
        masker.pathInFolder = [path = m_filePath] { return path; };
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
    if (!m_filePath.empty())
        m_title->setText(
            tr("%1 was changed elsewhere").arg(m_path + "/files/"_L1 + QString::fromStdString(m_filePath)));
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
    const ConfigFile file{mergedValue(base.format, mine.format, theirs.format),
                          mergedValue(base.encoding, mine.encoding, theirs.encoding), text.toStdString()};
    return m_filePath.empty() ? withFile(m_otherMembers, file) : withFolderFiles(m_otherMembers, {{m_filePath, file}});
}

} // namespace nesoi
