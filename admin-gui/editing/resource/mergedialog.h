// SPDX-FileCopyrightText: 2026 The Nesoi authors
// SPDX-License-Identifier: Apache-2.0

#pragma once

#include "editor/jsoneditor.h"

#include <QByteArray>
#include <QDialog>

namespace nesoi
{

class Label;
class MergeView;

/// Merges the user's changes with those that were made elsewhere meanwhile. After accepted(), the caller must send
/// mergedText().
class MergeDialog : public QDialog
{
    Q_OBJECT

public:
    struct Texts {
        QByteArray base; ///< The common ancestor of the two others.
        QByteArray mine;
        QByteArray theirs;
    };

    /// check: validates the result.
    MergeDialog(const Texts &texts, QString path, JsonEditor::Check check, QWidget *parent = nullptr);

    [[nodiscard]] const QByteArray &mergedText() const { return m_merged; }
    [[nodiscard]] MergeView &view() const { return *m_view; }

private:
    void retranslate();

    const QString m_path;
    QByteArray m_merged;
    Label *m_title;
    MergeView *m_view;
};

} // namespace nesoi
