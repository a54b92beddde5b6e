// SPDX-FileCopyrightText: 2026 The Nesoi authors
// SPDX-License-Identifier: Apache-2.0

#include "pages/search/searchpage.h"

#include "client/jobs/resourcetexts.h"
#include "editing/places.h"
#include "editing/plan/plan.h"
#include "editing/rightsnotice.h"
#include "editor/errortext.h"
#include "pages/search/hitdelegate.h"
#include "pages/search/hitmodel.h"
#include "pages/search/searchjob.h"
#include "shell/language/keeptranslated.h"
#include "shell/look/boxes.h"
#include "shell/look/controls.h"
#include "shell/look/emptystate.h"
#include "shell/look/label.h"
#include "shell/look/symbol.h"

#include <QAction>
#include <QCheckBox>
#include <QComboBox>
#include <QGridLayout>
#include <QKeyEvent>
#include <QLineEdit>
#include <QListView>
#include <QPushButton>
#include <QStackedWidget>

#include <algorithm>
#include <utility>

namespace nesoi
{

using namespace Qt::StringLiterals;

namespace
{

/// If the resource has changed since the search, the user's choice of single hits no longer fits it.
void decideReplacement(const PlanStep &step, TextMatch match, const TextQuery &query, const QString &replacement)
{
    const auto isLeftOut = [](const SearchHit &hit) { return hit.isReplaceable && !hit.isChosen; };
    if (step.now().etag.isEmpty()) {
        step.refuse(SearchPage::tr("It has been deleted."));
        return;
    }
    if (step.now().text != match.document) {
        if (std::ranges::any_of(match.hits, isLeftOut)) {
            step.refuse(SearchPage::tr("It has been changed since the search. Search again."));
            return;
        }
        match = findHits(match.path, step.now().text, query);
    }
    const QByteArray replaced = replaceHits(match, replacement.toUtf8());
    const QByteArray text = renamedText(match.path, replaced);
    if (const auto problem = findProblem(match.path, text, &step.now()))
        step.refuse(problemText(*problem));
    else
        step.write(text);
}

} // namespace

SearchPage::SearchPage(PageContext context, QWidget *parent)
    : QWidget(parent)
    , m_context(std::move(context))
    , m_job(new SearchJob(m_context.client, this))
    , m_hits(new HitModel(this))
    , m_open(named("searchContents", new QAction(this)))
    , m_title(new Label(Label::Rank::Title, this))
    , m_text(named("text", new QLineEdit(this)))
    , m_scope(named("scope", new QComboBox(this)))
    , m_matchCase(named("matchCase", new QCheckBox(this)))
    , m_wholeWord(named("wholeWord", new QCheckBox(this)))
    , m_search(named("search", new QPushButton(this)))
    , m_replacement(named("replacement", new QLineEdit(this)))
    , m_replace(named("replace", new QPushButton(this)))
    , m_rights(new RightsNotice(m_context.client, "/", this))
    , m_all(named("allHits", new QCheckBox(this)))
    , m_state(named("state", new Label(Label::Rank::Hint, this)))
    , m_resume(named("resume", new QPushButton(this)))
    , m_secrets(named("showSecrets", new QCheckBox(this)))
    , m_stack(new QStackedWidget(this))
    , m_list(named("matches", new QListView(this)))
    , m_nothing(new EmptyState(symbol(pageId::search), this))
{
    createLayout();
    connectSignals();
    keepTranslated(*this, [this] { retranslate(); });
}

void SearchPage::createLayout()
{
    m_open->setShortcut(QKeySequence(u"Ctrl+Shift+F"_s));
    m_open->setIcon(symbol(pageId::search));
    m_text->setClearButtonEnabled(true);
    m_text->setMaxLength(TextQuery::maxSize);
    for (const char *path : {"", "/app", "/srv", "/web-hooks", "/tokens"}) // In the order of the texts.
        m_scope->addItem(QString(), QByteArray(path));
    m_list->setModel(m_hits);
    m_list->setItemDelegate(new HitDelegate(m_list));
    m_list->setUniformItemSizes(true);
    m_list->setHorizontalScrollBarPolicy(Qt::ScrollBarAlwaysOff);
    m_stack->addWidget(m_nothing);
    m_stack->addWidget(m_list);

    auto *fields = new QGridLayout;
    fields->setSpacing(8);
    fields->addWidget(m_text, 0, 0);
    fields->addLayout(boxRow(8, {m_scope, m_matchCase, m_wholeWord, m_search}), 0, 1);
    fields->addWidget(m_replacement, 1, 0);
    fields->addWidget(m_replace, 1, 1);
    fields->setColumnStretch(0, 1);
    auto *state = boxRow(12, {m_all, {m_state, 1}, m_resume, m_secrets});
    boxColumn(8, {m_title, fields, m_rights, state, {m_stack, 1}}, this)->setContentsMargins(20, 16, 20, 16);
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
    connect(m_job, &SearchJob::progressed, m_hits, &HitModel::add);
    connect(m_job, &SearchJob::progressed, this, &SearchPage::showState);
    connect(m_hits, &HitModel::dataChanged, this, &SearchPage::showState);
    connect(&m_context.client, &ClusterClient::rightsChanged, this, &SearchPage::showState);
    connect(&m_context.client, &ClusterClient::clusterLeft, this, [this] {
        m_searched = {};
        m_job->cancel();
        m_hits->clear();
        m_secrets->setChecked(false);
        showState();
    });
    connect(m_text, &QLineEdit::returnPressed, this, &SearchPage::search);
    connect(m_text, &QLineEdit::textChanged, this, &SearchPage::showState);
    connect(m_scope, &QComboBox::activated, this, &SearchPage::search);
    connect(m_matchCase, &QCheckBox::clicked, this, &SearchPage::search);
    connect(m_wholeWord, &QCheckBox::clicked, this, &SearchPage::search);
    connect(m_secrets, &QCheckBox::toggled, m_hits, &HitModel::setShowsSecrets);
    connect(m_all, &QCheckBox::clicked, m_hits, &HitModel::chooseAll);
    connect(m_resume, &QPushButton::clicked, m_job, &SearchJob::resume);
    connect(m_resume, &QPushButton::clicked, this, &SearchPage::showState);
    connect(m_search, &QPushButton::clicked, this, [this] {
        if (m_job->isActive()) {
            m_job->cancel();
            showState();
        } else {
            search();
        }
    });
    connect(m_list, &QListView::activated, this, &SearchPage::openHit);
    connect(m_replacement, &QLineEdit::returnPressed, m_replace, &QPushButton::click);
    connect(m_replace, &QPushButton::clicked, this, &SearchPage::replace);
}

// ---- Searching

TextQuery SearchPage::query() const
{
    return {m_text->text(), m_scope->currentData().toByteArray(), m_matchCase->isChecked(), m_wholeWord->isChecked()};
}

void SearchPage::select(const QString &text)
{
    if (m_hasOpenedMatch && text == m_searched.text)
        return;
    m_scope->setCurrentIndex(0);
    m_matchCase->setChecked(false);
    m_wholeWord->setChecked(false);
    m_text->setText(text);
    search();
}

void SearchPage::search()
{
    if (m_text->text().isEmpty())
        return;
    m_searched = query();
    m_rights->setPath(m_searched.path.isEmpty() ? "/" : m_searched.path);
    m_hits->clear();
    m_job->start(m_searched);
    showState();
    if (isVisible())
        m_context.visit({pageId::search, m_searched.text});
}

// ---- Hits

void SearchPage::openHit(const QModelIndex &index)
{
    const TextMatch &match = m_hits->matchAt(index.row());
    const SearchHit &hit = m_hits->hitAt(index.row());
    const QByteArray text = match.textOf(hit).sliced(hit.range.begin, hit.range.size);
    Place place = placeOf(match.path);
    place.hit = {QString::fromUtf8(text), hit.line, hit.isInFile, hit.file};
    m_hasOpenedMatch = true;
    m_context.open(place);
}

void SearchPage::replace()
{
    const QString replacement = m_replacement->text();
    //: %1 and %2 are texts in resources.
    Plan plan{.title = tr("Replace “%1” with “%2”").arg(m_searched.text, replacement)};
    QList<TextMatch> chosen;
    for (const TextMatch &match : m_hits->matches()) {
        if (std::ranges::any_of(match.hits, &SearchHit::isChosen)) {
            chosen << match;
            plan.paths << match.path;
        }
    }
    if (!m_job->isComplete())
        plan.notes << tr("The search is not complete. Other resources may contain the text, too.");
    if (const QString rights = RightsNotice::text(m_context.client, "/"); !rights.isEmpty())
        plan.notes << rights;
    plan.decide = [chosen, replacement, query = m_searched](const PlanStep &step) {
        decideReplacement(step, chosen.at(step.index()), query, replacement);
    };
    plan.changed = [this] { search(); };
    review(PlanTarget::of(m_context), std::move(plan), *this);
}

// ---- Texts

void SearchPage::showState()
{
    const bool isSearching = m_job->isActive();
    const bool isAny = m_hits->rowCount() > 0;
    const bool isStopped = !m_searched.text.isEmpty() && !isSearching && !m_job->isComplete();
    const int chosen = m_hits->count(&SearchHit::isChosen);
    m_stack->setCurrentWidget(isAny ? static_cast<QWidget *>(m_list) : m_nothing);
    //: Button: stops a search.
    m_search->setText(isSearching ? tr("&Stop") : tr("&Search"));
    m_replace->setText(chosen > 0 ? tr("&Replace %Ln hit(s)…", nullptr, chosen) : tr("&Replace…"));
    m_replace->setEnabled(chosen > 0 && !isSearching && query() == m_searched && m_context.client.mayWriteSome("/"));
    m_all->setChecked(chosen == m_hits->count(&SearchHit::isReplaceable));
    m_all->setVisible(isAny);
    m_secrets->setVisible(isAny);
    m_resume->setVisible(isStopped);

    QStringList state;
    const QString position = QString::fromLatin1(m_job->position());
    if (isAny)
        //: %1: such as "3 hits". %2: such as "2 resources".
        state << tr("%1 in %2.")
                     .arg(tr("%Ln hit(s)", nullptr, m_hits->count()),
                          tr("%Ln resource(s)", nullptr, static_cast<int>(m_hits->matches().size())));
    if (isSearching && !position.isEmpty())
        //: Progress of a search. %1: path of a resource.
        state << tr("Searched up to %1…").arg(position);
    if (isStopped && isAny)
        state << tr("There may be more results: the search stopped at %1.").arg(position) << m_job->failure();
    m_state->setText(state.join(u' '));
    showNothing();
}

void SearchPage::showNothing()
{
    if (m_searched.text.isEmpty())
        m_nothing->setTexts(
            tr("Which resources contain a text?"),
            tr("Search for a host name, for example. You can replace the text everywhere, and undo the replacement."));
    else if (m_job->isActive())
        m_nothing->setTexts(tr("Searching…"), {});
    else if (!m_job->failure().isEmpty())
        m_nothing->setTexts(tr("The search has failed"), m_job->failure());
    else if (!m_job->isComplete())
        m_nothing->setTexts(tr("The search was stopped"), {});
    else if (!m_rights->isHidden())
        m_nothing->setTexts(tr("No resource that you have permission to read contains “%1”").arg(m_searched.text), {});
    else
        m_nothing->setTexts(tr("No resource contains “%1”").arg(m_searched.text),
                            tr("Schemas and the secrets of web-hooks and tokens are not searched."));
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
    m_wholeWord->setText(tr("&Whole word"));
    //: Box above the hits of a search: all of them are to be replaced.
    m_all->setText(tr("&All"));
    //: Button: continues a search.
    m_resume->setText(tr("Search &More"));
    m_secrets->setText(tr("Show secrets"));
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

/// Gets the keys that the text fields do not use.
void SearchPage::keyPressEvent(QKeyEvent *event)
{
    if (event->key() != Qt::Key_Down || m_list->hasFocus() || m_hits->rowCount() == 0) {
        QWidget::keyPressEvent(event);
        return;
    }
    m_list->setCurrentIndex(m_hits->index(0));
    m_list->setFocus();
}

} // namespace nesoi
