// SPDX-FileCopyrightText: 2026 The Nesoi authors
// SPDX-License-Identifier: Apache-2.0

#pragma once

#include "shell/banner/banner.h"

#include <QFrame>
#include <QTimer>

class QBoxLayout;
class QLabel;
class QToolButton;

namespace nesoi
{

/// Shows one banner: an icon, the texts, a button for each action, and a button that dismisses the banner.
class BannerView : public QFrame
{
    Q_OBJECT

public:
    explicit BannerView(const Banner &banner, QWidget *parent = nullptr);

    [[nodiscard]] const Banner &banner() const { return m_banner; }
    /// Shows another banner in this widget. If its buttons have the same texts, they keep the focus.
    void setBanner(const Banner &banner);
    void announce();
    /// Shows a button that leads to the hidden banners, if there are any. worst: their highest severity.
    void setOthers(int count, Banner::Severity worst);
    void focusOthers();

Q_SIGNALS:
    void dismissed();
    void nextRequested();
    void announced(); ///< Emitted after screen readers have been notified.

protected:
    void paintEvent(QPaintEvent *event) override;

private:
    void makeButtons();
    void run(qsizetype action);
    void retranslate();
    void showIcon();

    Banner m_banner;
    int m_otherCount = 0;
    Banner::Severity m_worstOther = Banner::Severity::Info;
    QTimer m_lifetime;
    QLabel *m_icon;
    QLabel *m_text;
    QLabel *m_reason;
    QBoxLayout *m_texts;
    QBoxLayout *m_buttons;
    QToolButton *m_others;
    QToolButton *m_dismiss;
};

} // namespace nesoi
