// SPDX-FileCopyrightText: 2026 The Nesoi authors
// SPDX-License-Identifier: Apache-2.0

#include "editing/resource/editorhints.h"

#include "editing/form/documenteditor.h"
#include "editing/resource/editsession.h"
#include "editing/rightsnotice.h"
#include "editor/errortext.h"
#include "shell/language/keeptranslated.h"

namespace nesoi
{

using namespace Qt::StringLiterals;

EditorHints::EditorHints(PageContext &context, EditSession &session)
    : m_context(context)
    , m_session(session)
{
    connect(&session, &EditSession::changed, this, &EditorHints::showHints);
    connect(this, &BannerStack::focusLost, &session.document(), &DocumentEditor::restoreFocus);
    keepTranslated(*this, [this] { showHints(); });
}

void EditorHints::showHints()
{
    const EditSession::State &state = m_session.state();
    showHint(u"changed"_s, state.theirs.has_value(), &EditorHints::changedBanner);
    showHint(u"gone"_s, state.isGone && state.base, &EditorHints::goneBanner);
    showHint(u"readOnly"_s, state.path && !m_context.client.mayWrite(*state.path), &EditorHints::readOnlyBanner);
    showHint(u"failure"_s, state.failure || (!state.base && !state.readFailure.isEmpty()), &EditorHints::failureBanner);
}

void EditorHints::showHint(const QString &key, bool isDue, Banner (EditorHints::*make)() const)
{
    if (!isDue) {
        remove(key);
        return;
    }
    Banner banner = (this->*make)();
    banner.key = key;
    banner.dismissible = banner.severity == Banner::Severity::Error;
    post(banner);
}

Banner EditorHints::changedBanner() const
{
    const QString &author = m_session.state().author;
    const QString advice = tr("Your text is kept. When you save, you can merge the two versions.");
    const auto takeTheirs = [this] {
        m_session.discard();
        m_session.document().restoreFocus();
    };
    return {.text = tr("This resource was changed elsewhere while you were editing it"),
            //: %1: name of a token, or an IP address.
            .reason = author.isEmpty() ? advice : tr("Changed by %1.").arg(author) + u' ' + advice,
            //: Button: shows the difference between two texts.
            .actions = {{tr("Show what changed"), [this] { m_session.showChanged(); }, false},
                        //: Button: merges two texts.
                        {tr("Merge…"), [this] { m_session.merge(); }, false},
                        //: Button: replaces the user's own text with the one of another user.
                        {tr("Take theirs"), takeTheirs, false}}};
}

Banner EditorHints::goneBanner() const
{
    const bool isNew = m_session.state().base->etag.isEmpty();
    if (isNew && m_session.state().path->kind() == ResourceKind::Schema)
        return {.text = tr("This application has no schema yet"),
                .reason = tr("This schema is a proposal, based on the current configuration. After you save it, nodes "
                             "refuse configurations that violate it.")};
    if (isNew)
        return {.text = tr("This resource does not exist yet. Save it to create it.")};
    return {.severity = Banner::Severity::Warning,
            .text = tr("This resource was deleted elsewhere"),
            .reason = tr("You can create it again with the text that you see here."),
            .actions = {{tr("Create again…"), [this] { m_session.save(); }, false}}};
}

Banner EditorHints::readOnlyBanner() const
{
    const ClusterClient &client = m_context.client;
    Banner banner{.text = tr("You can read this resource, but not change it")};
    if (client.isReadOnly()) {
        banner.reason = tr("This connection is read-only. To change that, open File → Connections.");
        return banner;
    }
    //: %1: name of a token, %2: path of a resource.
    banner.reason
        = tr("Your token “%1” has no write permission on %2. Ask an administrator to grant it.")
              .arg(QString::fromUtf8(client.ownToken()->name), QString::fromLatin1(m_session.state().path->text()));
    banner.actions = {{RightsNotice::buttonText(client), [this] { m_context.client.requestSignIn(); }, false}};
    return banner;
}

Banner EditorHints::failureBanner() const
{
    if (!m_session.state().failure)
        return Banner::failed(tr("This resource could not be read"), m_session.state().readFailure);
    const SendOutcome &failure = *m_session.state().failure;
    Banner banner = Banner::failed(failure.mayBeWritten ? tr("It is not known whether your changes were saved")
                                                        : tr("Your changes were not saved"),
                                   failure.problem ? problemText(*failure.problem) : failure.reason);
    if (failure.kind == SendOutcome::Kind::Unreached)
        banner.actions = {{tr("Retry"), [this] { m_session.retry(); }, false}};
    return banner;
}

} // namespace nesoi
