// SPDX-FileCopyrightText: 2026 The Nesoi authors
// SPDX-License-Identifier: Apache-2.0

#pragma once

#include "editing/resource/checkedfield.h"
#include "resource/resourcepath.h"

#include <optional>

namespace nesoi
{

class Catalog;
class Label;

/// A field for the path of the resource that a web-hook watches, such as "/app/shop". It suggests existing resources.
/// It also accepts a resource that does not exist yet, because a web-hook can wait for it.
class SubjectField : public CheckedField
{
    Q_OBJECT

public:
    explicit SubjectField(const Catalog &catalog, QWidget *parent = nullptr); ///< catalog: must outlive this object.

    /// Returns nothing if the text is not the path of an application or a service.
    [[nodiscard]] std::optional<ResourcePath> subject() const;
    [[nodiscard]] QString problem() const override;

protected:
    void check() override;

private:
    void retranslate();

    const Catalog &m_catalog;
    Label *m_hint;
};

} // namespace nesoi
