// SPDX-FileCopyrightText: 2026 The Nesoi authors
// SPDX-License-Identifier: Apache-2.0

#pragma once

#include "shell/look/enterbutton.h"

namespace nesoi
{

/// A number beside a page's name. It counts only what needs attention.
struct Badge {
    /// Critical: at least one of the problems is critical. Proposals: it counts the changes that wait for approval.
    enum class Kind : quint8 { Warning, Critical, Proposals };

    qint64 count = 0; ///< 0: no badge is shown.
    Kind kind = Kind::Warning;

    bool operator==(const Badge &) const = default;
};

/// A checkable button in the sidebar, with icon, name and badge.
class SidebarButton : public EnterButton
{
    Q_OBJECT

public:
    explicit SidebarButton(const QIcon &icon, QWidget *parent = nullptr);

    void setName(const QString &name);
    void setBadge(const Badge &badge);
    [[nodiscard]] const Badge &badge() const { return m_badge; }
    [[nodiscard]] QSize sizeHint() const override;

protected:
    void paintEvent(QPaintEvent *event) override;

private:
    void refresh();
    [[nodiscard]] QString badgeText() const;

    Badge m_badge;
};

} // namespace nesoi
