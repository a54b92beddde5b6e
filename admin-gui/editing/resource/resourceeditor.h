// SPDX-FileCopyrightText: 2026 The Nesoi authors
// SPDX-License-Identifier: Apache-2.0

#pragma once

#include "editing/form/resourceform.h"
#include "editing/pagecontext.h"
#include "editing/resource/drafts.h"
#include "editing/resource/editsession.h"

#include <QTimer>
#include <QWidget>

#include <array>
#include <optional>

class QAction;
class QPushButton;
class QStackedWidget;
class QToolButton;

namespace nesoi
{

class DocumentEditor;
class EmptyState;
class JsonEditor;
class PolicyLock;
class ResourceHeader;

/// Shows one resource (an application, a host, a web-hook, a token) with its header, its buttons and its views. An
/// EditSession edits it. Another one edits the schema of an application.
class ResourceEditor : public QWidget
{
    Q_OBJECT

public:
    enum class Action : quint8 { Save, Discard, Merge, ShowChanged, CopyPath, CopyGet, CopyPut, Reload, ShowHistory };
    static constexpr int actionCount = 9;

    explicit ResourceEditor(PageContext &context, QWidget *parent = nullptr); ///< context: must outlive this object.

    void open(const ResourcePath &path);
    void close(); ///< Shows no resource, but the hint.
    [[nodiscard]] const std::optional<ResourcePath> &path() const { return m_session->state().path; }
    /// Returns the path of the schema while its tab is shown, otherwise path(). Save and the other actions act on it.
    [[nodiscard]] const std::optional<ResourcePath> &shownPath() const { return shown().state().path; }
    /// Selects the search hit of a place as soon as its resource is shown. Does nothing if this is not the open one.
    void selectHit(const Place &place);
    /// Sets the text that is shown while no resource is open.
    void setHint(const QString &title, const QString &hint);

    void save() { shown().save(); }
    void rollOut() { m_session->rollOut(); }
    void discard() { m_session->discard(); }
    /// Replaces the document in a way that the user can undo, and shows its first view.
    void edit(const QByteArray &document);
    [[nodiscard]] bool isEdited() const { return m_session->state().isEdited; }
    [[nodiscard]] QByteArray document() const; ///< Returns the edited text.
    [[nodiscard]] bool isValid() const; ///< If the edited text has an error, goes there.
    [[nodiscard]] bool mayWriteInEmergency() const; ///< As far as the token and the policy say.
    /// The version that is edited.
    [[nodiscard]] const std::optional<ResourceSnapshot> &base() const { return m_session->state().base; }
    /// Returns the stored schema of an application; null if it has none.
    [[nodiscard]] const QByteArray &schema() const { return m_session->partner(); }

    /// Returns an action for use in menus. Its shortcut works only there.
    [[nodiscard]] QAction *action(Action action) const { return m_actions.at(static_cast<size_t>(action)); }
    [[nodiscard]] JsonEditor &json() const; ///< The view with the whole document.
    [[nodiscard]] DocumentEditor &views() const { return *m_document; }
    [[nodiscard]] bool isInText(const QWidget *widget) const; ///< Returns whether it is part of a text editor here.
    /// Adds actions to the menu of the button "More".
    void addMoreActions(const QList<QAction *> &actions);
    void addButton(QWidget *button); ///< To the left of "Save".
    /// Adds and returns the tab that edits the schema of the open application.
    QWidget *addSchemaTab(EditSession::Proposer propose);
    void showTab(QWidget *widget);

Q_SIGNALS:
    void pathChanged(); ///< Emitted when another resource is shown, or none.
    void editedChanged(bool isEdited);
    void schemaChanged();
    void rolloutStarted();
    void policyChanged(bool needsApproval);
    /// Emitted for each version that is read, even while the text is edited.
    void read(const nesoi::ResourceSnapshot &snapshot);

private:
    void makeActions();
    void createLayout();
    void retranslate();
    void enableActions();
    void copyCurl(bool writes);
    void copy(const QString &text, const QString &what);
    void followSchema();
    [[nodiscard]] EditSession &shown() const;
    void showState();
    void showNothing();

    PageContext &m_context;
    std::array<QAction *, actionCount> m_actions{};
    QTimer m_loadingTimer; ///< While it runs, the previous resource stays visible.
    TextHit m_hit; ///< To be selected when the resource has been read.
    bool m_wasEdited = false;
    QString m_hintTitle;
    QString m_hint;

    QStackedWidget *m_stack;
    EmptyState *m_nothing; ///< Shown if no resource is open, or if it does not exist or could not be read.
    QPushButton *m_retry;
    QWidget *m_resourceView; ///< Shows the resource.
    ResourceHeader *m_header;
    PolicyLock *m_lock;
    QPushButton *m_saveButton;
    QPushButton *m_discardButton;
    QToolButton *m_more;
    DocumentEditor *m_document;
    EditSession *m_session;
    QWidget *m_schemaTab = nullptr;
    EditSession *m_schema = nullptr; ///< It has a path only while its tab is shown.
};

} // namespace nesoi
