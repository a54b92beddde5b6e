// SPDX-FileCopyrightText: 2026 The Nesoi authors
// SPDX-License-Identifier: Apache-2.0

#pragma once

#include "shell/connection/connection.h"

#include <QObject>
#include <QTimer>

namespace nesoi
{

class BannerStack;

/// While there is no connection, shows a banner with the age of the last known state, and greys out a widget.
class OfflineNotice : public QObject
{
    Q_OBJECT

public:
    /// banners and greyed must outlive this object.
    OfflineNotice(BannerStack &banners, QWidget &greyed, QObject *parent = nullptr);

    void setState(const ShownConnection &state);
    /// Updates the banner, for example after a change of the language.
    void refresh() { showBanner(QDateTime::currentDateTimeUtc()); }

    [[nodiscard]] static QString ageText(std::chrono::seconds age);

Q_SIGNALS:
    void retryRequested();
    void signInRequested();

private:
    void showBanner(const QDateTime &now);

    BannerStack &m_banners;
    QWidget &m_greyed;
    ShownConnection m_state{};
    QTimer m_tick;
};

} // namespace nesoi
