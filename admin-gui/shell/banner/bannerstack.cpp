// SPDX-FileCopyrightText: 2026 The Nesoi authors
// SPDX-License-Identifier: Apache-2.0

#include "shell/banner/bannerstack.h"

#include "shell/banner/bannerview.h"
#include "shell/look/boxes.h"

#include <QAccessibleWidget>

#include <algorithm>
#include <utility>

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
    m_sameAction.setSingleShot(true);
    hide();
}

void BannerStack::post(const Banner &banner)
{
    if (banner.offersUndo)
        setUndo(banner);
    else if (m_undo && m_undo->key == banner.key)
        setUndo({});
    if (m_toasts && banner.lifetime.count() > 0) {
        m_toasts->post(banner);
        return;
    }
    const auto same = std::find_if(m_views.begin(), m_views.end(), [&banner](const BannerView *view) {
        const Banner &old = view->banner();
        return old.key == banner.key
            && (!old.key.isEmpty() || (old.text == banner.text && old.reason == banner.reason));
    });
    if (same != m_views.end()) {
        // A permanent banner is not announced again if only its text has changed, because the text may count seconds.
        const bool isNewMessage = banner.lifetime.count() > 0 || (*same)->banner().severity != banner.severity
            || (*same)->banner().reason != banner.reason;
        (*same)->setBanner(banner);
        if (m_isPaged && banner.dismissible)
            moveToTop(*same);
        showPage();
        if (isNewMessage)
            (*same)->announce();
        return;
    }
    if (m_views.size() >= (m_isPaged ? maxPagedBanners : maxBanners))
        removeLeastImportant();
    auto *view = new BannerView(banner, this);
    connect(view, &BannerView::dismissed, this, [this, view] { removeView(view); });
    connect(view, &BannerView::nextRequested, this, &BannerStack::showNext);
    moveToTop(view);
    showPage();
    setVisible(true);
    view->announce();
}

void BannerStack::remove(const QString &key)
{
    if (m_undo && m_undo->key == key)
        setUndo({});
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
    setUndo({});
    while (!m_views.isEmpty())
        removeView(m_views.last());
    if (m_toasts)
        m_toasts->clear();
}

bool BannerStack::dismissNewest()
{
    if (m_toasts && m_toasts->dismissNewest())
        return true;
    BannerView *newest = messages().value(0);
    removeView(newest);
    return newest != nullptr;
}

void BannerStack::undoLastChange()
{
    if (const std::optional<Banner> banner = m_undo) // A copy, because the action may post another banner.
        banner->actions.first().run();
}

void BannerStack::setUndo(std::optional<Banner> banner)
{
    m_undo = std::move(banner);
    Q_EMIT canUndoChanged(m_undo.has_value());
}

QList<BannerView *> BannerStack::messages() const
{
    QList<BannerView *> views = m_views;
    views.removeIf([](const BannerView *view) { return !view->banner().dismissible; });
    return views;
}

void BannerStack::removeLeastImportant()
{
    const QList<BannerView *> views = messages();
    const auto importance
        = [](const BannerView *view) { return std::pair(!view->banner().actions.isEmpty(), view->banner().severity); };
    if (!views.isEmpty())
        removeView(*std::ranges::min_element(views.rbegin(), views.rend(), {}, importance));
}

void BannerStack::moveToTop(BannerView *view)
{
    if (view->banner().dismissible) {
        m_pageSize = m_sameAction.isActive() && view != messages().value(0) ? 2 : 1;
        m_sameAction.start(0);
    }
    m_views.removeOne(view);
    m_views.prepend(view);
    m_layout->removeWidget(view);
    m_layout->insertWidget(0, view);
}

void BannerStack::showNext()
{
    for (BannerView *view : messages().mid(0, std::exchange(m_pageSize, 1)))
        m_views.move(m_views.indexOf(view), m_views.size() - 1);
    showPage();
    BannerView &next = *messages().constFirst();
    next.focusOthers();
    next.announce();
}

void BannerStack::showPage()
{
    if (!m_isPaged)
        return;
    const QList<BannerView *> all = messages();
    const QList<BannerView *> hidden = all.mid(m_pageSize);
    auto worst = Banner::Severity::Info;
    for (const BannerView *view : hidden)
        worst = std::max(worst, view->banner().severity);
    for (BannerView *view : std::as_const(m_views)) {
        view->setOthers(view == all.value(0) ? static_cast<int>(hidden.size()) : 0, worst);
        view->setVisible(!hidden.contains(view));
    }
}

void BannerStack::removeView(BannerView *view)
{
    if (!m_views.removeOne(view))
        return;
    const bool hadFocus = view->isAncestorOf(window()->focusWidget());
    m_layout->removeWidget(view);
    view->hide();
    view->deleteLater(); // Not deleted at once, because it may have sent the current signal.
    if (view->banner().dismissible)
        m_pageSize = 1;
    showPage();
    setVisible(!m_views.isEmpty());
    if (hadFocus)
        Q_EMIT focusLost();
}

} // namespace nesoi
