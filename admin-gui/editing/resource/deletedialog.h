// SPDX-FileCopyrightText: 2026 The Nesoi authors
// SPDX-License-Identifier: Apache-2.0

#pragma once

#include "resource/resourcepath.h"

#include <QDialog>
#include <QList>
#include <QStringList>

class QListWidget;
class QPushButton;

namespace nesoi
{

class Label;

/// Asks for confirmation before resources are deleted, and lists their paths. Enter cancels.
class DeleteDialog : public QDialog
{
    Q_OBJECT

public:
    static constexpr qsizetype maxShown = 1'000;

    /// What else the user should know.
    struct Effects {
        qsizetype hooks = 0; ///< Number of web-hooks that watch the resources. They are not deleted.
        QStringList emptied{}; ///< Services that lose their last host and are therefore deleted, too.
        bool keepsRevived = false; ///< Expired hosts are kept if they come back meanwhile.
    };

    /// paths: one or more of the same kind.
    DeleteDialog(QList<ResourcePath> paths, Effects effects, QWidget *parent = nullptr);

private:
    void retranslate();
    [[nodiscard]] QString title() const;
    [[nodiscard]] QString hint() const;
    [[nodiscard]] QString hostHint() const;

    const QList<ResourcePath> m_paths;
    const Effects m_effects;
    Label *m_title;
    QListWidget *m_names; ///< Shown if there are several paths.
    Label *m_more;
    Label *m_hint;
    QPushButton *m_cancel;
    QPushButton *m_delete;
};

} // namespace nesoi
