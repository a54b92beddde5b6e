// SPDX-FileCopyrightText: 2026 The Nesoi authors
// SPDX-License-Identifier: Apache-2.0

#include "consolefixture.h"

#include "offscreen.h"
#include "pagewindow.h"
#include "patientclients.h"
#include "shell/banner/bannerstack.h"
#include "waitfor.h"

#include <QDialog>
#include <QLabel>
#include <QtTest>

#include <algorithm>

namespace nesoi
{

using namespace Qt::StringLiterals;

namespace
{

/// Ends the program if a window opens that cannot shrink to a screen of 1366×768 with a panel and a title bar.
class SmallScreenCheck : public QObject
{
public:
    SmallScreenCheck(const Appearance &appearance, QObject *parent)
        : QObject(parent)
        , m_appearance(appearance)
    {
        qApp->installEventFilter(this);
    }

protected:
    bool eventFilter(QObject *watched, QEvent *event) override
    {
        const auto *window = event->type() == QEvent::Show ? qobject_cast<QWidget *>(watched) : nullptr;
        if (!(qobject_cast<const QDialog *>(window) || qobject_cast<const MainWindow *>(window))
            || m_appearance.zoom() != 100)
            return false;
        if (const QSize least = window->minimumSize(); least.width() > 1358 || least.height() > 680)
            qFatal("%s needs %dx%d pixels.", window->metaObject()->className(), least.width(), least.height());
        return false;
    }

private:
    const Appearance &m_appearance;
};

} // namespace

ConsoleFixture::ConsoleFixture()
    : m_console(std::make_unique<Console>(m_settings, m_appearance, m_language))
{
    makeClientsPatient();
    hideOffscreenWarnings();
    new SmallScreenCheck(m_appearance, m_console.get());
    m_appearance.choose(Appearance::Choice::Light);
    m_language.choose(u"en"_s);
    m_console->window().resize(1180, 760);
    m_console->window().show();
}

ConsoleFixture::~ConsoleFixture() = default;

bool ConsoleFixture::startNodes(int count)
{
    for (int i = 0; i < count; ++i) {
        QStringList options{u"--gossip-interval"_s, u"50"_s};
        if (i > 0)
            options << u"--seed"_s << address(0);
        m_nodes.push_back(std::make_unique<NodeProcess>());
        if (!m_nodes.back()->start(options))
            return false;
    }
    // A member is alive before it has the data. It would never get it if a test killed the first node then.
    return std::ranges::all_of(m_nodes, [](const auto &node) {
        return waitFor([&node] { return RestClient(node->port()).get("/readyz").status == 200; });
    });
}

NodeAddress ConsoleFixture::nodeAddress(int index)
{
    return {u"127.0.0.1"_s, node(index).port()};
}

QByteArray ConsoleFixture::memberId(int index)
{
    const QList<MemberStatus> &members = m_console->client().status().members;
    const auto found = std::ranges::find(members, address(index), &MemberStatus::address);
    return found == members.end() ? QByteArray() : found->id;
}

bool ConsoleFixture::put(QByteArrayView target, QByteArrayView body)
{
    const int status = RestClient(node(0).port()).put(target, body).status;
    return status == 200 || status == 201 || status == 204;
}

bool ConsoleFixture::connect()
{
    m_console->window().connectTo(Connection{{}, {address(0)}});
    return waitUntil([this] { return m_console->catalog().progress().isComplete; });
}

bool ConsoleFixture::waitForMembers(int alive)
{
    return waitUntil([this, alive] {
        return std::ranges::count(m_console->client().status().members, MemberStatus::State::Alive,
                                  &MemberStatus::state)
            == alive;
    });
}

bool ConsoleFixture::waitUntil(const std::function<bool()> &condition)
{
    return waitFor(condition);
}

bool ConsoleFixture::isBannerShown(const QString &part) const
{
    const auto texts = m_console->window().findChildren<QLabel *>(u"text"_s);
    return std::ranges::any_of(texts, [&part](const QLabel *text) { return text->text().contains(part); });
}

void ConsoleFixture::picture(const QString &name)
{
    takePicture(m_console->window(), name);
}

} // namespace nesoi
