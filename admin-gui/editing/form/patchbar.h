// SPDX-FileCopyrightText: 2026 The Nesoi authors
// SPDX-License-Identifier: Apache-2.0

#pragma once

#include "common/files/patches/patches.h"

#include <QByteArrayList>
#include <QMap>
#include <QWidget>

#include <optional>

class QComboBox;

namespace nesoi
{

class CodePane;
class Label;

/// Lets the user choose whose file a pane shows: that of all instances, of a label or of one instance. It also marks
/// the lines that patches override. It is hidden if there are neither patches nor labels.
class PatchBar : public QWidget
{
    Q_OBJECT

public:
    using Instances = QMap<QString, QByteArrayList>; ///< Their labels, by names such as "shop/web1".

    PatchBar(CodePane &pane, QWidget *parent); ///< pane: lives as long as this object.

    void setInstances(const Instances &instances); ///< The bar stays hidden until the first call.
    /// Follows the application whose file the pane shows. document: empty if it or the file is invalid.
    void showDocument(const QByteArray &document, bool losesLayout);
    void chooseAll() { m_choice.clear(); } ///< Emits no signal.
    [[nodiscard]] const QString &choice() const { return m_choice; } ///< A label or an instance. Empty: all.
    [[nodiscard]] bool isInstanceChosen() const { return m_choice.contains(u'/'); }
    [[nodiscard]] PatchCombination chosenPatches() const; ///< Returns the patchNames() of the choice.

Q_SIGNALS:
    void aboutToChoose();
    void chosen();

private:
    void showChoices();
    void markLines(const ConfigValue &patches);

    CodePane &m_pane;
    Label *m_title;
    QComboBox *m_choices;
    Label *m_hint;
    Label *m_warning;
    std::optional<Instances> m_instances;
    QString m_choice;
    QStringList m_patchNames;
    bool m_allowsPatches = false;
    QMap<int, QStringList> m_overrides; ///< By line: the names of the patches that override it.
};

} // namespace nesoi
