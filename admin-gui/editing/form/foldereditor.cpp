// SPDX-FileCopyrightText: 2026 The Nesoi authors
// SPDX-License-Identifier: Apache-2.0

#include "editing/form/foldereditor.h"

#include "client/jobs/applicationfile.h"
#include "common/files/formats/folder.h"
#include "editing/form/configeditor.h"
#include "editing/form/patchbar.h"
#include "editor/errortext.h"
#include "editor/jsoneditor.h"
#include "editor/pane/actionbutton.h"
#include "editor/text/jsontext.h"
#include "resource/canonicaljson.h"
#include "shell/language/keeptranslated.h"
#include "shell/look/boxes.h"
#include "shell/look/controls.h"
#include "shell/look/dialog.h"
#include "shell/look/label.h"
#include "shell/look/symbol.h"

#include <QAction>
#include <QLineEdit>
#include <QListWidget>
#include <QPushButton>
#include <QScopedValueRollback>
#include <QSplitter>
#include <QToolButton>

#include <algorithm>
#include <utility>

namespace nesoi
{

using namespace Qt::StringLiterals;

namespace
{

/// Unlike fileOfEntry(), this also works if the user has typed a character that the encoding lacks.
const ConfigValue *textOfEntry(const ConfigValue &entry)
{
    return entry.find("text") ? entry.find("text") : &entry;
}

ConfigFormat formatOfEntry(const ConfigValue &entry)
{
    return parseFormat(entry.at("format").text).value_or(formatOfFileName(entry.key));
}

} // namespace

FolderEditor::FolderEditor(ConfigEditor &configuration)
    : m_configuration(configuration)
    , m_list(named("files", new QListWidget(this)))
    , m_file(new JsonEditor(this))
    , m_problem(named("folderProblem", new Label(Label::Rank::Problem, this)))
{
    addAction(symbol(u"add"_s), {}, this, [this] { askForPath(true); });
    addAction(symbol(u"edit"_s), {}, this, [this] { askForPath(false); });
    addAction(symbol(u"remove"_s), {}, this, [this] {
        m_entries.remove(m_path);
        write(m_entries);
        refresh();
    });
    QHBoxLayout *buttons = boxRow(2, {});
    for (QAction *action : actions())
        buttons->addWidget(makeActionButton(this, action));
    buttons->addStretch();
    auto *columns = new QSplitter(this);
    boxColumn(2, {{m_list, 1}, buttons}, new QWidget(columns));
    columns->addWidget(m_file);
    columns->setChildrenCollapsible(false);
    columns->setSizes({1000, 3000});
    boxColumn(4, {{columns, 1}, m_problem}, this)->setContentsMargins(0, 6, 0, 0);
    m_list->setTextElideMode(Qt::ElideMiddle);
    m_list->setHorizontalScrollBarPolicy(Qt::ScrollBarAlwaysOff);
    qobject_cast<QBoxLayout *>(configuration.layout())->addWidget(this, 1);
    hide();

    m_file->setWarningCheck([this] {
        const std::optional<ConfigFile> file = fileOfEntry(m_entries.at(m_path));
        return file ? warningsOfFile(*file, {}) : std::vector<FileWarning>();
    });
    connect(&configuration.json(), &JsonEditor::checked, this, &FolderEditor::refresh);
    connect(m_list, &QListWidget::currentRowChanged, this, [this](int row) {
        if (!m_isBusy && row >= 0)
            showFile(m_entries.children[size_t(row)].key);
    });
    connect(m_file, &JsonEditor::textChanged, this, [this] {
        const auto entry = std::ranges::find(m_entries.children, m_path, &ConfigValue::key);
        if (m_isBusy || entry == m_entries.children.end())
            return;
        if (entry->find("text"))
            entry->set("text", ConfigValue::string(m_file->text().toStdString()));
        else
            entry->text = m_file->text().toStdString();
        write(m_entries);
    });
    keepTranslated(*this, [this] {
        m_list->setAccessibleName(tr("Files"));
        actions().at(0)->setText(tr("Add File…"));
        actions().at(1)->setText(tr("Rename File…"));
        actions().at(2)->setText(tr("Remove File"));
    });
}

void FolderEditor::showFile(const std::string &path)
{
    m_path = path;
    refresh();
}

void FolderEditor::setStored(const QByteArray &document)
{
    if (std::exchange(m_stored, document) != document)
        refresh();
}

void FolderEditor::goToError()
{
    const auto invalid = std::ranges::find_if(m_entries.children, [](const ConfigValue &entry) {
        const std::optional<ConfigFile> file = fileOfEntry(entry);
        return !file || !parseConfig(file->format, file->text);
    });
    if (!m_file->error() && invalid != m_entries.children.end())
        showFile(invalid->key);
    m_file->goToError();
    m_file->setFocus();
}

void FolderEditor::refresh()
{
    JsonEditor &json = m_configuration.json();
    if (m_isBusy)
        return;
    const QScopedValueRollback busy(m_isBusy, true);
    const QByteArray text = m_configuration.showsFolder() ? json.text() : QByteArray("null");
    if (text.isEmpty() && json.isChecking()) // The ConfigEditor is about to show another version.
        return m_shownPath.clear();
    m_entries = parseJsonOrNull(asStd(text));
    const auto hasText = [](const ConfigValue &entry) { return textOfEntry(entry)->type == ConfigValue::Type::String; };
    setVisible(m_entries.type == ConfigValue::Type::Object && !m_entries.children.empty()
               && std::ranges::all_of(m_entries.children, hasText));
    json.setVisible(isHidden());
    m_configuration.setFocusProxy(isHidden() ? &json : m_file);
    if (isHidden())
        return m_shownPath.clear();
    const ConfigValue &entry = m_entries.find(m_path) ? m_entries.at(m_path) : m_entries.children.front();
    const QByteArray content = toByteArray(textOfEntry(entry)->text);
    m_path = entry.key;
    m_file->setReadOnly(false);
    m_file->setFormat(formatOfEntry(entry));
    if (std::exchange(m_shownPath, m_path) != m_path)
        m_file->setText(content);
    else if (content != m_file->text())
        m_file->replaceText(content);
    m_file->setReadOnly(json.isReadOnly());
    m_file->setTextName(QString::fromStdString(m_path));
    m_problem->showText(m_file->isValid() && json.error() ? json.error()->text : QString());
    if (entry.at("encoding").text == encodingName(Encoding::Latin1) && !encodeText(asStd(content), Encoding::Latin1))
        m_problem->showText(problemText({400, "unencodable", {}}));
    for (QAction *action : actions()) // The last file cannot be removed.
        action->setEnabled(!json.isReadOnly() && (action != actions().constLast() || m_entries.children.size() > 1));
    showList();
}

void FolderEditor::showList()
{
    const ConfigValue document = parseJsonOrNull(asStd(m_stored));
    ConfigValue stored = document.at("config");
    for (const std::string &name : m_configuration.patchBar().chosenPatches()) {
        if (const ConfigValue *patch = document.at("for").find(name))
            applyMergePatch(stored, *patch);
    }
    while (std::cmp_greater(m_list->count(), m_entries.children.size()))
        delete m_list->item(0);
    for (int row = 0; const ConfigValue &entry : m_entries.children) {
        QListWidgetItem *item = row++ < m_list->count() ? m_list->item(row - 1) : new QListWidgetItem(m_list);
        const QString path = QString::fromStdString(entry.key);
        const bool isEdited = !m_stored.isEmpty() && !haveSameValues(stored.at(entry.key), entry);
        item->setText(isEdited ? tr("%1 •").arg(path) : path);
        item->setData(Qt::AccessibleTextRole, isEdited ? tr("%1, edited").arg(path) : path);
        if (entry.key == m_path)
            m_list->setCurrentItem(item);
    }
}

void FolderEditor::askForPath(bool isNewFile)
{
    auto *dialog = new Dialog(this);
    auto *field = named("filePath", new QLineEdit(isNewFile ? QString() : QString::fromStdString(m_path), dialog));
    auto *hint = new Label(Label::Rank::Hint, dialog);
    dialog->setAttribute(Qt::WA_DeleteOnClose);
    dialog->setHeading(isNewFile ? tr("New File") : tr("Rename %1").arg(field->text()));
    dialog->addContent({field, hint, freeSpace});
    dialog->setMinimumWidth(480);
    hint->setText(tr("The path in the folder, such as sites/shop.conf"));
    field->setAccessibleName(hint->text());
    QPushButton *apply = dialog->addButton(u"applyPath"_s);
    apply->setText(tr("OK"));
    apply->setDefault(true);
    connect(apply, &QPushButton::clicked, this, [=, this, old = isNewFile ? std::string() : m_path] {
        const std::string path = field->text().trimmed().toStdString();
        ConfigValue entries = m_entries;
        entries.remove(old);
        const bool isTaken = entries.find(path) != nullptr;
        entries.set(path, m_entries.find(old) ? m_entries.at(old) : ConfigValue::string({}));
        if (const auto files = filesOfFolder(entries); isTaken || !files) {
            hint->setRank(Label::Rank::Problem);
            return hint->setText(isTaken ? tr("“%1” already exists. Choose another name.").arg(field->text())
                                         : QString::fromStdString(files.error().detail));
        }
        std::ranges::sort(entries.children, {}, &ConfigValue::key);
        dialog->accept();
        write(entries);
        showFile(path);
        m_file->setFocus();
    });
    field->selectAll();
    field->setFocus();
    dialog->open();
}

/// Replaces only the bytes that differ, because the undo history would otherwise get all files for each key.
void FolderEditor::write(const ConfigValue &entries)
{
    const QScopedValueRollback busy(m_isBusy, true);
    const QByteArray a = m_configuration.json().text();
    const QByteArray b = toByteArray(printIndented(entries));
    const qsizetype head = std::ranges::mismatch(a, b).in1 - a.begin();
    const qsizetype tail = std::mismatch(a.rbegin(), a.rend() - head, b.rbegin(), b.rend() - head).first - a.rbegin();
    m_configuration.json().replaceText({head, a.size() - head - tail}, b.sliced(head, b.size() - head - tail));
}

} // namespace nesoi
