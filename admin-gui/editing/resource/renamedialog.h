// SPDX-FileCopyrightText: 2026 The Nesoi authors
// SPDX-License-Identifier: Apache-2.0

#pragma once

#include "editing/resource/namefield.h"
#include "shell/look/dialog.h"

namespace nesoi
{

/// Asks for a new name. After accepted(), newPath() contains a name that does not exist yet.
class RenameDialog : public Dialog
{
    Q_OBJECT

public:
    RenameDialog(const ResourcePath &path, NameField::Taken taken, QWidget *parent = nullptr);

    [[nodiscard]] std::optional<ResourcePath> newPath() const { return m_name->path(); }

private:
    NameField *m_name;
};

} // namespace nesoi
