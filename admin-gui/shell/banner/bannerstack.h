// SPDX-FileCopyrightText: 2026 The Nesoi authors
// SPDX-License-Identifier: Apache-2.0

#pragma once

#include "shell/banner/banner.h"

#include <QTimer>
#include <QWidget>

#include <optional>

class QVBoxLayout;

namespace nesoi
{

class BannerView;

/// Shows banners, the newest at the top, and is hidden if there are none. If there are too many, the least
/// important one is removed. Screen readers read out each new banner.
class BannerStack : public QWidget
{
    Q_OBJECT

public:
    static constexpr int maxBanners = 4;
    static constexpr int maxPagedBanners = 50;

    explicit BannerStack(QWidget *parent = nullptr);

    /// Sets another stack for banners with a lifetime. It lies over the page, so that the page does not move when they
    /// appear and disappear. toasts: must outlive this object.
    void setToasts(BannerStack &toasts) { m_toasts = &toasts; }
    /// Shows only the permanent banners and the newest message, which has a button for the others. If one action posts
    /// two messages, such as a result and a warning, both are shown.
    void setPaged() { m_isPaged = true; }
    void post(const Banner &banner);
    void remove(const QString &key);
    void clear();
    /// Removes the newest dismissible banner. Returns false if there is none.
    bool dismissNewest();
    /// Runs the undo of the last banner that offered one, even if the user has dismissed that banner. The offer ends
    /// if the program replaces or removes the banner.
    void undoLastChange();
    [[nodiscard]] int count() const { return static_cast<int>(m_views.size()); }

Q_SIGNALS:
    /// Emitted when the banner with the focus was removed. The receiver moves the focus to another widget.
    void focusLost();
    void canUndoChanged(bool canUndo);

private:
    void setUndo(std::optional<Banner> banner);
    void removeView(BannerView *view);
    void removeLeastImportant();
    void moveToTop(BannerView *view);
    void showNext();
    void showPage();
    [[nodiscard]] QList<BannerView *> messages() const; ///< Returns the dismissible banners, the newest first.

    QVBoxLayout *m_layout;
    BannerStack *m_toasts = nullptr;
    QList<BannerView *> m_views{}; ///< The newest first.
    std::optional<Banner> m_undo{}; ///< The banner for undoLastChange()
    bool m_isPaged = false;
    qsizetype m_pageSize = 1;
    QTimer m_sameAction; ///< Active from a new message until the event loop runs again
};

} // namespace nesoi
