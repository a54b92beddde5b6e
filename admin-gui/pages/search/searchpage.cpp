// SPDX-FileCopyrightText: 2026 The Nesoi authors
// SPDX-License-Identifier: Apache-2.0

#include "pages/search/searchpage.h"

#include "editing/places.h"
#include "editing/plan/bulkoperations.h"
#include "pages/search/matchdelegate.h"
#include "shell/language/keeptranslated.h"
#include "shell/look/emptystate.h"
#include "shell/look/label.h"
#include "shell/look/symbol.h"

#include <QAction>
#include <QCheckBox>
#include <QComboBox>
#include <QFocusEvent>
#include <QGridLayout>
#include <QLineEdit>
#include <QListWidget>
#include <QPushButton>
#include <QStackedWidget>

#include <utility>

namespace nesoi
{

using namespace Qt::StringLiterals;

SearchPage::SearchPage(PageContext context, QWidget *parent)
    : QWidget(parent)
    , m_context(std::move(context))
    , m_job(new SearchJob(m_context.client, this))
    , m_bulk(new BulkOperations(m_context, *this))
    , m_open(new QAction(this))
    , m_title(new Label(Label::Rank::Title, this))
    , m_text(new QLineEdit(this))
    , m_scope(new QComboBox(this))
    , m_matchCase(new QCheckBox(this))
    , m_search(new QPushButton(this))
    , m_replacement(new QLineEdit(this))
    , m_replace(new QPushButton(this))
    , m_state(new Label(Label::Rank::Hint, this))
    , m_stack(new QStackedWidget(this))
    , m_list(new QListWidget(this))
    , m_nothing(new EmptyState(symbol(pageId::search), this))
{
    createLayout();
    connectSignals();
    keepTranslated(*this, [this] { retranslate(); });
}

void SearchPage::createLayout()
{
    m_open->setObjectName(u"searchContents"_s);
    m_open->setShortcut(QKeySequence(u"Ctrl+Shift+F"_s));
    m_open->setIcon(symbol(pageId::search));
    m_text->setObjectName(u"text"_s);
    m_text->setClearButtonEnabled(true);
    m_text->setMaxLength(TextQuery::maxSize);
    m_scope->setObjectName(u"scope"_s);
    for (const char *path : {"", "/app", "/srv", "/web-hooks", "/tokens"}) // In the order of the texts.
        m_scope->addItem(QString(), QByteArray(path));
    m_matchCase->setObjectName(u"matchCase"_s);
    m_search->setObjectName(u"search"_s);
    m_replacement->setObjectName(u"replacement"_s);
    m_replace->setObjectName(u"replace"_s);
    m_list->setObjectName(u"matches"_s);
    m_list->setItemDelegate(new MatchDelegate(m_matches, m_searched, *m_list));
    m_list->setSelectionMode(QAbstractItemView::ExtendedSelection);
    m_list->setVerticalScrollMode(QAbstractItemView::ScrollPerPixel);
    m_list->setHorizontalScrollBarPolicy(Qt::ScrollBarAlwaysOff);
    m_list->setMouseTracking(true);
    m_stack->addWidget(m_nothing);
    m_stack->addWidget(m_list);

    auto *fields = new QGridLayout;
    fields->setHorizontalSpacing(8);
    fields->setVerticalSpacing(8);
    fields->addWidget(m_text, 0, 0);
    fields->addWidget(m_scope, 0, 1);
    fields->addWidget(m_matchCase, 0, 2);
    fields->addWidget(m_search, 0, 3);
    fields->addWidget(m_replacement, 1, 0);
    fields->addWidget(m_replace, 1, 1, 1, 3);
    fields->setColumnStretch(0, 1);
    auto *column = new QVBoxLayout(this);
    column->setContentsMargins(20, 16, 20, 16);
    column->setSpacing(8);
    column->addWidget(m_title);
    column->addLayout(fields);
    column->addWidget(m_state);
    column->addWidget(m_stack, 1);
}

void SearchPage::connectSignals()
{
    connect(m_open, &QAction::triggered, this, [this] {
        m_context.open({pageId::search});
        m_text->setFocus();
        m_text->selectAll();
    });
    const auto enable = [this] { m_open->setEnabled(m_context.client.state().phase != ConnectionState::Phase::Idle); };
    connect(&m_context.client, &ClusterClient::stateChanged, this, enable);
    enable();
    connect(m_job, &SearchJob::found, this, &SearchPage::add);
    connect(m_job, &SearchJob::finished, this, &SearchPage::showState);
    connect(m_job, &SearchJob::failed, this, [this](const QString &reason) {
        m_failure = reason;
        showState();
    });
    connect(&m_context.client, &ClusterClient::clusterLeft, this, [this] {
        m_searched = {};
        clear();
    });
    connect(m_text, &QLineEdit::returnPressed, this, &SearchPage::search);
    connect(m_text, &QLineEdit::textChanged, this, &SearchPage::showState);
    connect(m_scope, &QComboBox::activated, this, &SearchPage::search);
    connect(m_matchCase, &QCheckBox::clicked, this, &SearchPage::search);
    connect(m_search, &QPushButton::clicked, this, [this] {
        if (m_job->isActive()) {
            m_job->cancel();
            showState();
        } else {
            search();
        }
    });
    connect(m_list, &QListWidget::itemSelectionChanged, this, &SearchPage::showState);
    connect(m_list, &QListWidget::activated, this, [this](const QModelIndex &index) { openMatch(index.row()); });
    connect(m_replacement, &QLineEdit::returnPressed, m_replace, &QPushButton::click);
    connect(m_replace, &QPushButton::clicked, this, &SearchPage::replace);
    connect(m_bulk, &BulkOperations::changed, this, &SearchPage::search);
}

// ---- Searching

TextQuery SearchPage::query() const
{
    return {m_text->text(), m_scope->currentData().toByteArray(), m_matchCase->isChecked()};
}

void SearchPage::select(const QString &text)
{
    if (m_hasOpenedMatch && text == m_searched.text)
        return;
    m_text->setText(text);
    search();
}

void SearchPage::search()
{
    if (m_text->text().isEmpty())
        return;
    m_searched = query();
    clear();
    m_job->start(m_searched);
    showState();
    if (isVisible())
        m_context.visit({pageId::search, m_searched.text});
}

void SearchPage::clear()
{
    m_job->cancel();
    m_failure.clear();
    m_list->clear();
    m_matches.clear();
    showState();
}

void SearchPage::add(const QList<TextMatch> &matches)
{
    m_matches += matches;
    for (const TextMatch &match : matches) {
        auto *item = new QListWidgetItem(QString::fromLatin1(match.path.text()), m_list);
        QStringList texts{item->text()};
        for (const TextMatch::Line &line : match.lines) {
            if (line.isMatch)
                texts << line.text.trimmed();
        }
        item->setData(Qt::AccessibleTextRole, texts.join(u", "_s)); // Otherwise the lines are only painted.
    }
    showState();
}

// ---- Matches

void SearchPage::openMatch(int row)
{
    m_hasOpenedMatch = true;
    m_context.open(placeOf(m_matches.at(row).path));
}

void SearchPage::replace()
{
    QList<ResourcePath> paths;
    const bool isAnySelected = m_list->selectionModel()->hasSelection();
    for (int row = 0; row < m_list->count(); ++row) {
        if (!isAnySelected || m_list->item(row)->isSelected())
            paths << m_matches.at(row).path;
    }
    m_bulk->replace(paths, m_searched, m_replacement->text());
}

// ---- Texts

void SearchPage::showState()
{
    const bool isSearching = m_job->isActive();
    const bool isAny = !m_matches.isEmpty();
    const int count = static_cast<int>(m_matches.size());
    m_stack->setCurrentWidget(isAny ? static_cast<QWidget *>(m_list) : m_nothing);
    //: Button: stops a search.
    m_search->setText(isSearching ? tr("&Stop") : tr("&Search"));
    const int selected = static_cast<int>(m_list->selectionModel()->selectedIndexes().size());
    m_replace->setText(isAny ? tr("&Replace in %Ln resource(s)…", nullptr, selected > 0 ? selected : count)
                             : tr("&Replace…"));
    m_replace->setEnabled(isAny && !isSearching && query() == m_searched);

    const QString position = QString::fromLatin1(m_job->position());
    QString state = isAny ? tr("Found in %Ln resource(s).", nullptr, count) : QString();
    if (isSearching && !position.isEmpty())
        //: Progress of a search. %1: path of a resource.
        state += u' ' + tr("Searching after %1…").arg(position);
    else if (isAny && !m_failure.isEmpty())
        state += u' ' + m_failure;
    else if (isAny && !position.isEmpty())
        state += u' ' + tr("There may be more: the search has ended at %1.").arg(position);
    m_state->setText(state);

    if (isSearching)
        m_nothing->setTexts(tr("Searching…"), {});
    else if (!m_failure.isEmpty())
        m_nothing->setTexts(tr("The search has failed"), m_failure);
    else if (m_searched.text.isEmpty())
        m_nothing->setTexts(tr("Which resources contain a text?"),
                            tr("Such as a host name. You can replace it everywhere, and undo that."));
    else
        m_nothing->setTexts(tr("No resource contains “%1”").arg(m_searched.text), {});
}

void SearchPage::retranslate()
{
    m_title->setText(tr("Search"));
    //: Opens the page that searches the contents of all resources.
    m_open->setText(tr("Searc&h in Contents…"));
    m_text->setPlaceholderText(tr("Text in configurations, endpoints, web-hooks…"));
    m_text->setAccessibleName(tr("Text to find"));
    m_scope->setAccessibleName(tr("Where to search"));
    const QStringList scopes{tr("Everywhere"), tr("Applications"), tr("Services"), tr("Web-hooks"), tr("Tokens")};
    for (int i = 0; i < m_scope->count(); ++i)
        m_scope->setItemText(i, scopes.at(i));
    m_matchCase->setText(tr("Match &case"));
    m_replacement->setPlaceholderText(tr("Replace with"));
    m_replacement->setAccessibleName(m_replacement->placeholderText());
    m_replace->setToolTip(tr("Shows all differences before anything is sent"));
    m_list->setAccessibleName(tr("Resources that contain the text"));
    showState();
}

void SearchPage::focusInEvent(QFocusEvent *event)
{
    QWidget *const target = std::exchange(m_hasOpenedMatch, false) ? static_cast<QWidget *>(m_list) : m_text;
    target->setFocus(event->reason());
}

ConsolePage searchPage(const PageContext &context)
{
    auto *widget = new SearchPage(context);
    return {.page = {pageId::search, symbol(pageId::search), [] { return SearchPage::tr("Search"); }, widget,
                     [widget](const QString &text) { widget->select(text); }},
            .entries = {{WindowMenus::Menu::Edit, widget->openAction(), true}}};
}

} // namespace nesoi
