// SPDX-FileCopyrightText: 2026 The Nesoi authors
// SPDX-License-Identifier: Apache-2.0

#pragma once

#include "editing/resource/checkedfield.h"
#include "resource/resourcepath.h"

#include <functional>
#include <optional>

namespace nesoi
{

/// A field for the name of a resource. It shows what is wrong with the name while the user types.
class NameField : public CheckedField
{
    Q_OBJECT

public:
    /// Returns whether a resource with this path exists.
    using Taken = std::function<bool(const ResourcePath &path)>;

    /// collection: will contain the resource.
    NameField(ResourcePath collection, Taken taken, QWidget *parent = nullptr);

    /// Nothing: the collection is not known yet, so path() returns nothing.
    void setCollection(std::optional<ResourcePath> collection);
    /// Returns nothing if the name is not valid or already exists.
    [[nodiscard]] std::optional<ResourcePath> path() const;
    [[nodiscard]] QString problem() const override;

private:
    std::optional<ResourcePath> m_collection;
    const Taken m_taken;
};

} // namespace nesoi
