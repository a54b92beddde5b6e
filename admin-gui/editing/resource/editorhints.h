// SPDX-FileCopyrightText: 2026 The Nesoi authors
// SPDX-License-Identifier: Apache-2.0

#pragma once

#include "shell/banner/bannerstack.h"

namespace nesoi
{

class EditSession;
struct PageContext;

/// The banners above an edited text: it was changed or deleted elsewhere, is read-only, or could not be saved.
class EditorHints : public BannerStack
{
    Q_OBJECT

public:
    EditorHints(PageContext &context, EditSession &session); ///< Both must live as long as this object is used.

private:
    void showHints();
    void showHint(const QString &key, bool isDue, Banner (EditorHints::*make)() const);
    [[nodiscard]] Banner changedBanner() const;
    [[nodiscard]] Banner goneBanner() const;
    [[nodiscard]] Banner readOnlyBanner() const;
    [[nodiscard]] Banner failureBanner() const;

    PageContext &m_context;
    EditSession &m_session;
};

} // namespace nesoi
