// SPDX-FileCopyrightText: 2026 The Nesoi authors
// SPDX-License-Identifier: Apache-2.0

#include "pagewindow.h"

#include "keyfile.h"
#include "offscreen.h"
#include "patientclients.h"
#include "rejectingproxy.h"
#include "shell/banner/bannerstack.h"
#include "shell/look/theme.h"

#include <QAbstractButton>
#include <QApplication>
#include <QDir>
#include <QLabel>
#include <QToolButton>

namespace nesoi
{

PageWindow::PageWindow()
    : catalog(client)
    , banners(new BannerStack(&window))
    , context{client,
              catalog,
              drafts,
              *banners,
              [this](const Place &place) { opened << place; },
              [this](const Place &place) { created << place; },
              [this](const Place &place) { visited << place; },
              {}}
    , m_layout(new QVBoxLayout(&window))
{
    makeClientsPatient();
    hideOffscreenWarnings();
    m_layout->setContentsMargins(0, 0, 0, 0);
    m_layout->addWidget(banners);
    window.resize(1100, 700);
}

PageWindow::~PageWindow()
{
    // The pages refer to members that are destroyed before the window.
    const QList<QWidget *> widgets = window.findChildren<QWidget *>(Qt::FindDirectChildrenOnly);
    for (QWidget *widget : widgets) {
        if (widget != banners)
            delete widget;
    }
}

bool PageWindow::start(const QStringList &options)
{
    return node.start(options) && connect();
}

bool PageWindow::connect()
{
    m_rest.emplace(node.port());
    client.connectTo({address()});
    return waitUntilRead();
}

bool PageWindow::startWithKey(KeyFile &key)
{
    if (!key.create() || !node.start(key.options()))
        return false;
    client.connectTo({address()}, {.token = key.adminToken()});
    return waitUntilRead();
}

bool PageWindow::connectThrough(const RejectingProxy &proxy)
{
    client.connectTo({{QStringLiteral("127.0.0.1"), proxy.port()}});
    return waitUntilRead();
}

bool PageWindow::waitUntilRead() const
{
    return waitFor([this] { return client.isOnline() && catalog.progress().isComplete && client.followsEvents(); });
}

void PageWindow::show(QWidget *widget)
{
    m_layout->addWidget(widget, 1);
    window.show();
    window.activateWindow();
    (void)QTest::qWaitForWindowActive(&window, testPatienceMs);
    widget->setFocus();
}

QStringList PageWindow::bannerTexts() const
{
    QStringList texts;
    const QList<QLabel *> labels = window.findChildren<QLabel *>(QStringLiteral("text"));
    for (const QLabel *label : labels) {
        if (label->isVisible())
            texts.prepend(label->text());
    }
    return texts;
}

bool PageWindow::waitForBanner(const QString &text) const
{
    return waitFor([&] { return bannerTexts().contains(text); });
}

QAbstractButton *button(const QWidget &within, const QString &text)
{
    const QList<QAbstractButton *> all = within.findChildren<QAbstractButton *>();
    for (QAbstractButton *one : all) {
        // Newer versions of Qt show the text of an action on a tool button without its ellipsis.
        const auto *tool = qobject_cast<QToolButton *>(one);
        const bool hasAction = tool && tool->defaultAction() && tool->defaultAction()->text().remove(u'&') == text;
        if (one->isVisible() && (one->objectName() == text || one->text().remove(u'&') == text || hasAction))
            return one;
    }
    return nullptr;
}

bool click(const QWidget &within, const QString &text)
{
    QAbstractButton *found = button(within, text);
    if (!found || !found->isEnabled())
        return false;
    QTest::mouseClick(found, Qt::LeftButton);
    return true;
}

void takePicture(QWidget &widget, const QString &name)
{
    const QString folder = qEnvironmentVariable("CONSOLE_PICTURES");
    if (folder.isEmpty() || !QDir().mkpath(folder))
        return;
    const auto save = [&](const QString &suffix) {
        QTest::qWait(100); // Gives layouts time to settle.
        QCoreApplication::processEvents(); // A new theme can use up all that time.
        widget.grab().save(folder + u'/' + name + suffix);
    };
    const auto setLook = [](const QPalette &palette, const QString &styleSheet) {
        QApplication::setPalette(palette);
        qApp->setStyleSheet(styleSheet);
    };
    const QPalette palette = QApplication::palette();
    const QString styleSheet = qApp->styleSheet();
    for (const Theme &theme : {Theme::light(), Theme::dark()}) {
        setLook(theme.palette(), theme.styleSheet());
        save(theme.isDark ? QStringLiteral(".dark.png") : QStringLiteral(".light.png"));
    }
    setLook(palette, styleSheet);
}

} // namespace nesoi
