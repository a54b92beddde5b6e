// SPDX-FileCopyrightText: 2026 The Nesoi authors
// SPDX-License-Identifier: Apache-2.0

#pragma once

#include "editing/form/resourceform.h"
#include "editing/pagecontext.h"
#include "editing/resource/drafts.h"
#include "editing/resource/resourcewriter.h"

#include <QPointer>
#include <QTimer>
#include <QWidget>

#include <array>
#include <optional>

class QAction;
class QLabel;
class QPushButton;
class QStackedWidget;
class QToolButton;

namespace nesoi
{

class DocumentEditor;
class EmptyState;
class JsonEditor;
class ResourceHeader;
class ResourceWatch;

/// Shows one resource (an application, a host, a web-hook, a token) as a form and as JSON. The user can edit both. It
/// follows changes of the resource on all nodes.
///
/// Before a change is sent, the user reviews the difference. The change replaces only the version that was edited. If
/// the resource was changed elsewhere meanwhile, the user merges both versions.
///
/// Invariant: an edited text is in Drafts until it is sent or discarded. So nothing is lost if another resource is
/// shown.
class ResourceEditor : public QWidget
{
    Q_OBJECT

public:
    enum class Action : quint8 { Save, Discard, Merge, ShowChanged, CopyPath, CopyGet, CopyPut, Reload, ShowHistory };
    static constexpr int actionCount = 9;

    explicit ResourceEditor(PageContext &context, QWidget *parent = nullptr); ///< context: must outlive this object.
    ~ResourceEditor() override;

    void setForm(const ResourceForm::Maker &makeForm); ///< See DocumentEditor::setForm().
    void open(const ResourcePath &path);
    void close(); ///< Shows no resource, but the hint.
    [[nodiscard]] const std::optional<ResourcePath> &path() const { return m_path; }
    /// Sets the text that is shown while no resource is open.
    void setHint(const QString &title, const QString &hint);

    void save(); ///< Checks the text, shows the difference, and sends it if the user confirms.
    void discard(); ///< Restores the newest version that was read. The user can undo this.
    [[nodiscard]] bool isEdited() const;

    /// Returns an action for use in menus. Its shortcut works only there.
    [[nodiscard]] QAction *action(Action action) const { return m_actions.at(static_cast<size_t>(action)); }
    [[nodiscard]] JsonEditor &json() const { return *m_json; }
    /// Adds actions to the menu of the button "More".
    void addMoreActions(const QList<QAction *> &actions);

    /// The version that is edited.
    [[nodiscard]] const std::optional<ResourceSnapshot> &base() const { return m_base; }

Q_SIGNALS:
    void pathChanged(); ///< Emitted when another resource is shown, or none.
    void editedChanged(bool isEdited);
    void saved(const nesoi::ResourcePath &path);
    /// Emitted for each version that is read, even while the text is edited.
    void read(const nesoi::ResourceSnapshot &snapshot);

private:
    void makeActions();
    void createLayout();
    void retranslate();
    void enableActions();

    // Changes of the resource
    void processVersion(const ResourceSnapshot &theirs);
    void showFirstVersion(const ResourceSnapshot &theirs);
    void setBase(const ResourceSnapshot &base);
    void showVersion(const ResourceSnapshot &fresh);
    void reset();
    void resourceGone();
    void readFailed(const QString &reason);

    // Actions of the user
    void textEdited();
    void updateDraft();
    void useTheirs();
    void merge();
    void applyMerged(const QByteArray &merged, const ResourceSnapshot &theirs);
    void review(const ResourceSnapshot &base);
    void send(const QByteArray &text, const ResourceSnapshot &base);
    void finished(ResourceWriter *writer, const WriteOutcome &outcome);
    void finishedElsewhere(const ResourcePath &path, const WriteOutcome &outcome);
    void written(const QByteArray &sent, const ResourceSnapshot &now);
    void showChanged();
    void copy(const QString &text, const QString &what);
    [[nodiscard]] bool hasToken() const;

    void showHints();
    void showFailure();
    void retry();
    void showState();

    PageContext &m_context;
    ResourceWatch *m_watch;
    std::array<QAction *, actionCount> m_actions{};

    std::optional<ResourcePath> m_path;
    std::optional<ResourceSnapshot> m_base; ///< The version that is edited; nothing until it has been read.
    /// A different, newer version that was written elsewhere while the user edited m_base.
    std::optional<ResourceSnapshot> m_theirs;
    bool m_isGone = false;
    QString m_readFailure;
    QTimer m_loadingTimer; ///< While it runs, the previous resource stays visible.
    std::optional<WriteOutcome> m_failure; ///< Why the text could not be sent the last time.
    QByteArray m_sent; ///< The text that was sent last.
    QPointer<ResourceWriter> m_writer; ///< Not null while this resource is being saved.
    bool m_isSettingText = false; ///< The program changes the text, not the user.

    QString m_hintTitle;
    QString m_hint;

    QStackedWidget *m_stack;
    EmptyState *m_nothing; ///< Shown if no resource is open, or if it does not exist or could not be read.
    QPushButton *m_retry;
    QWidget *m_resourceView; ///< Shows the resource.
    ResourceHeader *m_header;
    QPushButton *m_saveButton;
    QPushButton *m_discardButton;
    QToolButton *m_more;
    BannerStack *m_hints;
    DocumentEditor *m_document;
    JsonEditor *m_json; ///< The text in m_document.
};

} // namespace nesoi
