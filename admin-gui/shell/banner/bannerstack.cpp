// SPDX-FileCopyrightText: 2026 The Nesoi authors
// SPDX-License-Identifier: Apache-2.0

#include "shell/banner/bannerstack.h"

#include "shell/banner/bannerview.h"
#include "shell/look/boxes.h"

#include <QAccessibleWidget>

#include <algorithm>

namespace nesoi
{

namespace
{

/// Gives banners the accessibility role of an alert, so that screen readers read them out.
QAccessibleInterface *createAlertInterface(const QString &className, QObject *object)
{
    if (className != QLatin1StringView(BannerView::staticMetaObject.className()))
        return nullptr;
    return new QAccessibleWidget(qobject_cast<QWidget *>(object), QAccessible::AlertMessage);
}

} // namespace

BannerStack::BannerStack(QWidget *parent)
    : QWidget(parent)
    , m_layout(boxColumn(8, {}, this))
{
    QAccessible::installFactory(createAlertInterface); // Qt ignores repeated calls with the same function.
    hide();
}

void BannerStack::post(const Banner &banner)
{
    if (m_toasts && banner.lifetime.count() > 0) {
        m_toasts->post(banner);
        return;
    }
    const auto same = std::find_if(m_views.begin(), m_views.end(), [&banner](const BannerView *view) {
        return !banner.key.isEmpty() && view->banner().key == banner.key;
    });
    if (same != m_views.end()) {
        // A permanent banner is not announced again if only its text has changed, because the text may count seconds.
        const bool isNewMessage = banner.lifetime.count() > 0 || (*same)->banner().severity != banner.severity
            || (*same)->banner().reason != banner.reason;
        (*same)->setBanner(banner);
        if (isNewMessage)
            (*same)->announce();
        return;
    }
    if (m_views.size() >= maxBanners)
        removeOldest();
    auto *view = new BannerView(banner, this);
    connect(view, &BannerView::dismissed, this, [this, view] { removeView(view); });
    m_views.prepend(view);
    m_layout->insertWidget(0, view);
    setVisible(true);
    view->announce();
}

void BannerStack::remove(const QString &key)
{
    const auto views = m_views;
    for (BannerView *view : views) {
        if (view->banner().key == key)
            removeView(view);
    }
    if (m_toasts)
        m_toasts->remove(key);
}

void BannerStack::clear()
{
    while (!m_views.isEmpty())
        removeView(m_views.last());
    if (m_toasts)
        m_toasts->clear();
}

bool BannerStack::dismissNewest()
{
    if (m_toasts && m_toasts->dismissNewest())
        return true;
    const auto newest = std::find_if(m_views.begin(), m_views.end(),
                                     [](const BannerView *view) { return view->banner().dismissible; });
    if (newest == m_views.end())
        return false;
    removeView(*newest);
    return true;
}

void BannerStack::removeOldest()
{
    const auto oldest = std::find_if(m_views.rbegin(), m_views.rend(),
                                     [](const BannerView *view) { return view->banner().dismissible; });
    if (oldest != m_views.rend())
        removeView(*oldest);
}

void BannerStack::removeView(BannerView *view)
{
    if (!m_views.removeOne(view))
        return;
    const bool hadFocus = view->isAncestorOf(window()->focusWidget());
    m_layout->removeWidget(view);
    view->hide();
    view->deleteLater(); // Not deleted at once, because it may have sent the current signal.
    setVisible(!m_views.isEmpty());
    if (hadFocus)
        Q_EMIT focusLost();
}

} // namespace nesoi
