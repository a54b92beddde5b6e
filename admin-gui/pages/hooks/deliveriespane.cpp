// SPDX-FileCopyrightText: 2026 The Nesoi authors
// SPDX-License-Identifier: Apache-2.0

#include "pages/hooks/deliveriespane.h"

#include "client/catalog/catalog.h"
#include "client/transport/clusterclient.h"
#include "editing/resource/elidedlabel.h"
#include "editor/text/masking.h"
#include "models/agetext.h"
#include "models/deliverymodel.h"
#include "pages/hooks/hooktexts.h"
#include "shell/banner/bannerstack.h"
#include "shell/language/keeptranslated.h"
#include "shell/look/boxes.h"
#include "shell/look/controls.h"
#include "shell/look/label.h"
#include "shell/look/symbol.h"

#include <QAction>
#include <QFontDatabase>
#include <QHeaderView>
#include <QPlainTextEdit>
#include <QPushButton>
#include <QScrollArea>
#include <QStackedWidget>
#include <QStyledItemDelegate>
#include <QTextOption>
#include <QTreeView>

namespace nesoi
{

using namespace Qt::StringLiterals;
using namespace std::chrono_literals;

namespace
{

constexpr int maxDeliveries = 50; // Of GET …/deliveries.
constexpr auto deliveriesInterval = 3s;
constexpr auto testTimeout = 150s; // Nodes wait at most two minutes for a receiver.
constexpr int responseLines = 4;
constexpr int minHeight = 96; // Minimum height of the table: a few rows.
constexpr qsizetype maxResponseCharacters = 160; // Maximum number of characters that a banner shows.

/// Shows an icon for the outcome of each attempt.
class OutcomeDelegate : public QStyledItemDelegate
{
public:
    using QStyledItemDelegate::QStyledItemDelegate;

protected:
    void initStyleOption(QStyleOptionViewItem *option, const QModelIndex &index) const override
    {
        QStyledItemDelegate::initStyleOption(option, index);
        if (index.column() != DeliveryModel::Outcome)
            return;
        const bool isReceived = index.data(TableModel::StateRole).toBool();
        option->icon = HookTexts::icon(isReceived ? HookModel::State::Healthy : HookModel::State::Failing);
        option->features |= QStyleOptionViewItem::HasDecoration;
        option->decorationSize = QSize(16, 16);
    }
};

Banner bannerOfTest(const DeliveryAttempt &attempt)
{
    const QString duration = DeliveryModel::durationText(attempt.durationMs);
    Banner banner;
    if (attempt.isReceived()) {
        banner.severity = Banner::Severity::Good;
        //: Result of testing a web-hook.
        banner.text = DeliveriesPane::tr("The test was received");
        //: Response to a web-hook. %1 is an HTTP status, such as 200, %2 a duration, such as "3 ms".
        banner.reason = DeliveriesPane::tr("Status %1 after %2.").arg(QString::number(attempt.status), duration);
    } else {
        banner.severity = Banner::Severity::Error;
        //: Result of testing a web-hook. %1: "refused", "timeout", …
        banner.text
            = DeliveriesPane::tr("The test was not received: %1").arg(DeliveryModel::outcomeText(attempt.outcome));
        //: Duration of a delivery. %1: such as "3 ms".
        banner.reason = DeliveryModel::reasonText(attempt) + u' ' + DeliveriesPane::tr("It took %1.").arg(duration);
    }
    QString response = attempt.response.simplified();
    if (response.size() > maxResponseCharacters)
        response = response.first(maxResponseCharacters) + u'…';
    if (!response.isEmpty())
        //: %1: the beginning of the response to a web-hook.
        banner.reason += u' ' + DeliveriesPane::tr("Response: “%1”").arg(response);
    return banner;
}

} // namespace

DeliveriesPane::DeliveriesPane(PageContext &context, QWidget *parent)
    : QWidget(parent)
    , m_context(context)
    , m_testAction(named("webhooks.test", new QAction(this)))
    , m_icon(new QLabel(this))
    , m_title(named("deliveriesTitle", new Label(Label::Rank::Heading, this)))
    , m_receiver(named("deliveriesReceiver", new ElidedLabel(Label::Rank::Hint, this)))
    , m_state(named("deliveriesState", new Label(Label::Rank::Body, this)))
    , m_advice(named("deliveriesAdvice", new Label(Label::Rank::Body, this)))
    , m_test(named("deliveriesTest", new QPushButton(this)))
    , m_result(named("deliveriesResult", new BannerStack(this)))
    , m_stack(new QStackedWidget(this))
    , m_model(new DeliveryModel(this))
    , m_table(named("deliveriesTable", new QTreeView(this)))
    , m_empty(named("deliveriesEmpty", new Label(Label::Rank::Hint, this)))
    , m_reason(named("deliveriesReason", new Label(Label::Rank::Body, this)))
    , m_responseView(named("deliveriesResponse", new QPlainTextEdit(this)))
{
    m_testAction->setIcon(symbol(u"webhooks"_s));
    m_testAction->setShortcut(Qt::CTRL | Qt::Key_T);
    createLayout();
    connectSignals();
    keepTranslated(*this, [this] { retranslate(); });
}

void DeliveriesPane::createLayout()
{
    m_table->setModel(m_model);
    m_table->setItemDelegate(new OutcomeDelegate(m_table));
    m_table->setRootIsDecorated(false);
    m_table->setUniformRowHeights(true);
    m_table->setAllColumnsShowFocus(true);
    m_table->setHorizontalScrollBarPolicy(Qt::ScrollBarAlwaysOff);
    QHeaderView &header = *m_table->header();
    header.setSectionResizeMode(QHeaderView::ResizeToContents);
    header.setStretchLastSection(true);
    header.setSectionsMovable(false);
    m_test->setAutoDefault(false);
    m_empty->setAlignment(Qt::AlignCenter);
    m_responseView->setReadOnly(true);
    m_responseView->setTabChangesFocus(true);
    m_responseView->setWordWrapMode(QTextOption::WrapAtWordBoundaryOrAnywhere);
    m_responseView->setHorizontalScrollBarPolicy(Qt::ScrollBarAlwaysOff);
    m_responseView->setFont(QFontDatabase::systemFont(QFontDatabase::FixedFont));
    m_responseView->setFixedHeight(m_responseView->fontMetrics().lineSpacing() * responseLines + 20);

    m_stack->addWidget(m_table);
    m_stack->addWidget(m_empty);
    m_stack->setMinimumHeight(minHeight);
    m_table->setSizePolicy(QSizePolicy::Preferred, QSizePolicy::Ignored);
    // A tab ignores the height of wrapped texts. So they would overlap the table in a small window.
    auto *area = new QScrollArea(this);
    area->setWidget(new QWidget);
    area->setWidgetResizable(true);
    area->setFrameShape(QFrame::NoFrame);
    area->setFocusPolicy(Qt::NoFocus);
    boxColumn(8, {m_result, m_state, m_advice, {m_stack, 1}, m_reason, m_responseView}, area->widget());
    boxColumn(8, {boxRow(8, {m_icon, {m_title, 1}, m_test}), m_receiver, {area, 1}}, this)
        ->setContentsMargins(0, 10, 0, 0);
}

void DeliveriesPane::connectSignals()
{
    connect(m_testAction, &QAction::triggered, this, &DeliveriesPane::test);
    connect(m_test, &QPushButton::clicked, m_testAction, &QAction::trigger);
    connect(m_result, &BannerStack::focusLost, m_test, qOverload<>(&QWidget::setFocus));
    connect(m_table->selectionModel(), &QItemSelectionModel::selectionChanged, this, &DeliveriesPane::showResponse);
    connect(&m_context.client, &ClusterClient::stateChanged, this, &DeliveriesPane::showState);
    connect(&m_context.client, &ClusterClient::rightsChanged, this, &DeliveriesPane::showState);
    const SortedTable<HookRow> &hooks = m_context.catalog.hooks();
    connect(&hooks, &TableSignals::inserted, this, &DeliveriesPane::updateRow);
    connect(&hooks, &TableSignals::removed, this, &DeliveriesPane::updateRow);
    connect(&hooks, &TableSignals::changed, this, &DeliveriesPane::updateRow);
    connect(&m_context.client, &ClusterClient::reloadNeeded, this, &DeliveriesPane::read);
    m_nextRead.setSingleShot(true);
    connect(&m_nextRead, &QTimer::timeout, this, &DeliveriesPane::read);
    connect(&m_tick, &QTimer::timeout, this, [this] { isVisible() ? showState() : m_tick.stop(); });
    onEvents(*this, {QEvent::PaletteChange}, [this] { showState(); });
    onEvents(*this, {QEvent::Show}, [this] {
        m_tick.start(1s);
        m_nextRead.start(0s);
    });
}

void DeliveriesPane::follow(const std::optional<ResourcePath> &hook)
{
    m_hook = hook;
    m_row.reset();
    m_attempts.reset();
    m_isGone = false;
    m_failure.clear();
    m_reading.cancel();
    m_testing.cancel();
    m_result->remove(u"test"_s);
    m_nextRead.start(0s);
    showAttempts();
    updateRow();
}

void DeliveriesPane::setShowsSecrets(bool showsSecrets)
{
    m_showsSecrets = showsSecrets;
    m_result->remove(u"test"_s);
    showAttempts();
}

/// A receiver may repeat the address or the password in its response.
DeliveryAttempt DeliveriesPane::masked(DeliveryAttempt attempt) const
{
    if (!m_showsSecrets) {
        attempt.reason = maskedText(attempt.reason);
        attempt.response = maskedText(attempt.response);
    }
    return attempt;
}

/// Called after each change of the catalog's web-hooks. It may concern another web-hook.
void DeliveriesPane::updateRow()
{
    const SortedTable<HookRow> &hooks = m_context.catalog.hooks();
    const qsizetype at = m_hook ? hooks.find(m_hook->text()) : -1;
    const std::optional<HookRow> row = at >= 0 ? std::optional(hooks.at(at)) : std::nullopt;
    if (row == m_row)
        return;
    m_row = row;
    m_isGone = false;
    showState();
    m_nextRead.start(0s);
}

void DeliveriesPane::read()
{
    if (!m_hook || !isVisible() || !m_context.client.isOnline())
        return;
    m_reading = m_context.client.send(ApiRequest::deliveries(*m_hook), this, [this](const ApiResponse &response) {
        const auto attempts = response.ok() ? parseDeliveries(response.body) : std::nullopt;
        m_isGone = response.status == 404;
        m_failure.clear();
        if (attempts)
            m_attempts = attempts;
        else
            m_failure = response.ok() ? tr("The node's response is not a list of deliveries.") : response.reason();
        m_nextRead.start(deliveriesInterval);
        showAttempts();
    });
}

void DeliveriesPane::showAttempts()
{
    QList<DeliveryAttempt> attempts;
    for (const DeliveryAttempt &attempt : m_attempts.value_or(QList<DeliveryAttempt>()))
        attempts << masked(attempt);
    m_model->setAttempts(attempts, m_context.client.status());
    showState();
    showResponse();
}

// ---- Tests

void DeliveriesPane::test()
{
    m_result->remove(u"test"_s);
    m_testing = m_context.client.send(ApiRequest::testHook(*m_hook), this,
                                      [this](const ApiResponse &response) { showTested(response); },
                                      {.timeout = testTimeout});
    showState();
}

void DeliveriesPane::showTested(const ApiResponse &response)
{
    Banner banner
        = Banner::failed(tr("The test may not have been sent"),
                         response.ok() ? tr("The node's response does not describe a delivery.") : response.reason());
    if (const auto attempt = response.ok() ? parseDelivery(response.body) : std::nullopt) {
        banner = bannerOfTest(masked(*attempt));
        m_attempts = m_attempts.value_or(QList<DeliveryAttempt>()) << *attempt;
    }
    banner.key = u"test"_s;
    m_result->post(banner);
    showAttempts();
    read();
}

// ---- Display

void DeliveriesPane::showState()
{
    const bool isThere = m_hook && !m_isGone;
    m_testAction->setEnabled(isThere && m_context.client.isOnline() && !m_context.client.isReadOnly()
                             && !m_testing.isActive());
    m_test->setEnabled(m_testAction->isEnabled());
    //: Button while a test is being sent to a web-hook.
    m_test->setText(m_testing.isActive() ? tr("Sending…") : tr("Send a &Test"));
    HookModel::State state = m_row ? HookModel::stateOf(*m_row) : HookModel::State::Unknown;
    if (state == HookModel::State::Idle && m_model->rowCount() > 0) // The catalog is behind the deliveries.
        state = HookModel::State::Unknown;
    QString description
        = state == HookModel::State::Unknown ? QString() : HookTexts::description(*m_row, nowMicroseconds());
    if (m_model->rowCount() > 0 && !m_failure.isEmpty())
        description += u' ' + emptyText();
    else if (m_model->rowCount() >= maxDeliveries)
        description += u' ' + tr("Nodes keep only the last %Ln attempt(s).", nullptr, maxDeliveries);
    m_icon->setPixmap(HookTexts::icon(state).pixmap(QSize(20, 20), devicePixelRatioF()));
    m_icon->setVisible(state != HookModel::State::Unknown);
    m_title->setText(HookTexts::title(state));
    const QString url = m_row ? QString::fromUtf8(m_row->endpoint) : QString();
    m_receiver->setFullText(m_showsSecrets ? url : maskedText(url));
    m_state->setText(description);
    m_state->setVisible(!description.isEmpty());
    const QString advice = m_row ? HookTexts::advice(*m_row) : QString();
    m_advice->setText(advice);
    m_advice->setVisible(!advice.isEmpty());
    m_stack->setCurrentWidget(m_model->rowCount() > 0 ? static_cast<QWidget *>(m_table) : m_empty);
    m_empty->setText(emptyText());
}

QString DeliveriesPane::emptyText() const
{
    if (!m_failure.isEmpty())
        return tr("The last deliveries could not be read. %1").arg(m_failure);
    if (!m_attempts)
        return tr("Reading the last deliveries…");
    return tr("Nothing was sent recently. Send a test to see whether the receiver responds.");
}

/// Explains the selected attempt. If none is selected, explains the last one if it has failed.
void DeliveriesPane::showResponse()
{
    const QModelIndexList selected = m_table->selectionModel()->selectedRows();
    const bool isAny = !selected.isEmpty() || (m_model->rowCount() > 0 && !m_model->at(0).isReceived());
    const DeliveryRow attempt = isAny ? m_model->at(selected.isEmpty() ? 0 : selected.first().row()) : DeliveryRow();
    QString reason = DeliveryModel::reasonText(attempt);
    if (isAny && attempt.response.isEmpty())
        //: The response to a web-hook has no content.
        reason = QString(reason + u' ' + tr("There is no response to show.")).trimmed();
    m_reason->setText(reason);
    m_reason->setVisible(!reason.isEmpty());
    if (m_responseView->toPlainText() != attempt.response) // Otherwise, the selected text stays.
        m_responseView->setPlainText(attempt.response);
    m_responseView->setVisible(!attempt.response.isEmpty());
}

void DeliveriesPane::retranslate()
{
    //: Sends a test notification to a web-hook, to see whether the receiver accepts it.
    m_testAction->setText(tr("Send a &Test"));
    m_test->setToolTip(tr("Sends a notification with the event “test” now (%1)")
                           .arg(m_testAction->shortcut().toString(QKeySequence::NativeText)));
    m_table->setAccessibleName(tr("Last deliveries"));
    m_responseView->setAccessibleName(tr("The receiver's response"));
    m_model->retranslate();
    showState();
    showResponse();
}

} // namespace nesoi
