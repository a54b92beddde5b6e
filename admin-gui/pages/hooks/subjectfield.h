// SPDX-FileCopyrightText: 2026 The Nesoi authors
// SPDX-License-Identifier: Apache-2.0

#pragma once

#include "editing/resource/checkedfield.h"
#include "resource/resourcepath.h"

#include <optional>

namespace nesoi
{

class Catalog;
class ClusterClient;
class Label;

/// A field for the path of the resource that a web-hook watches, such as "/app/shop", or for a prefix such as
/// "/app/prod-*". It suggests existing resources. It also accepts a resource that does not exist yet, because a
/// web-hook can wait for it.
class SubjectField : public CheckedField
{
    Q_OBJECT

public:
    /// client and catalog must outlive this object.
    SubjectField(const ClusterClient &client, const Catalog &catalog, QWidget *parent = nullptr);

    /// Returns the collection of the web-hooks that watch what was entered, or nothing if there can be none.
    [[nodiscard]] std::optional<ResourcePath> collection() const;
    [[nodiscard]] QString problem() const override;

protected:
    void check() override;

private:
    /// Returns nothing if the text is not the path of an application or a service.
    [[nodiscard]] std::optional<ResourcePath> subject() const;
    [[nodiscard]] std::optional<ResourcePath> prefixHooks() const; ///< Returns nothing if the text is no prefix.
    void retranslate();

    const ClusterClient &m_client;
    const Catalog &m_catalog;
    Label *m_hint;
};

} // namespace nesoi
