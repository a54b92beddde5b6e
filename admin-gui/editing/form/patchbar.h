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
/// the lines that patches override, and shows their values beside them. It is hidden if there are neither patches nor
/// labels.
class PatchBar : public QWidget
{
    Q_OBJECT

public:
    using Instances = QMap<QString, QByteArrayList>; ///< Their labels, by names such as "shop/web1".

    PatchBar(CodePane &pane, QWidget *parent); ///< pane: lives as long as this object.

    void setInstances(const Instances &instances); ///< The bar stays hidden until the first call.
    /// Follows the application whose file the pane shows. document: empty if it or the file is invalid.
    /// schema: tells which values of the patches are secret.
    void showDocument(const QByteArray &document, const QByteArray &schema, bool losesLayout);
    void choose(const QString &choice) { m_choice = choice; } ///< Emits no signal.
    [[nodiscard]] const QString &choice() const { return m_choice; } ///< A label or an instance. Empty: all.
    [[nodiscard]] bool isInstanceChosen() const { return m_choice.contains(u'/'); }
    [[nodiscard]] PatchCombination chosenPatches() const; ///< Returns the patchNames() of the choice.
    [[nodiscard]] QStringList overridesOf(int line) const { return m_overrides.value(line); } ///< Such as "us: 7"

Q_SIGNALS:
    void aboutToChoose(); ///< A receiver can refuse the choice by disabling the bar.
    void chosen();

private:
    void showChoices();
    void markLines(const ConfigValue &patches, const ConfigValue &masked);
    void paintOverrides(QWidget &overlay) const;

    CodePane &m_pane;
    Label *m_title;
    QComboBox *m_choices;
    Label *m_hint;
    Label *m_warning;
    std::optional<Instances> m_instances;
    QString m_choice;
    QStringList m_patchNames;
    bool m_allowsPatches = false;
    QMap<int, QStringList> m_overrides; ///< By line: the patches that override it.
};

} // namespace nesoi
