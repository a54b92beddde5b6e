// SPDX-FileCopyrightText: 2026 The Nesoi authors
// SPDX-License-Identifier: Apache-2.0

#include "hooks/chatmessage.h"

#include "common/api/rollouts/pagelinks.h"
#include "resource/canonicaljson.h"

#include <QStringList>

#include <algorithm>
#include <vector>

using namespace Qt::StringLiterals;

namespace nesoi
{

namespace
{

constexpr qsizetype maxNotesSize = 1600; ///< With the other lines, a message stays below Discord's 2,000 characters.
constexpr qsizetype maxLinksSize = 800; ///< They take their room from the notes.
constexpr qsizetype maxQuotedSize = 140; ///< The longest path of a subject fits.
constexpr qsizetype maxQuotedReasonSize = 300;

/// Replaces the characters that could end a quotation, hide text, or mention someone. Mattermost turns "<a|b>" into a
/// link before it looks for code, and Slack needs these brackets for all its markup.
char32_t harmlessFormOf(char32_t character)
{
    static constexpr std::u32string_view special = U"`<>&@";
    static constexpr std::u32string_view similar = U"'\u2039\u203a\uff06\uff20";
    if (const size_t at = special.find(character); at != std::u32string_view::npos)
        return similar[at];
    return QChar::isPrint(character) && !QChar::isSpace(character) ? character : U' ';
}

/// Makes the sentences of a message.
class ChatSentences
{
public:
    ChatSentences(ChatService service, const ResourcePath &subject)
        : m_isMarkdown(service != ChatService::Slack)
        , m_subject(quoted(subject.text()))
        , m_approval(quoted("nesoi approve " + subject.text(), 2 * maxQuotedSize))
    {
    }

    /// Returns users' text as code. Slack gets all of a message as plain text instead.
    [[nodiscard]] QString quoted(const QByteArray &text, qsizetype maxSize = maxQuotedSize) const
    {
        QString safe;
        for (const char32_t character : QString::fromUtf8(text.left(8 * maxSize)).toStdU32String()) {
            if (safe.size() >= maxSize) {
                safe += u'\u2026';
                break;
            }
            safe += QStringView(QChar::fromUcs4(harmlessFormOf(character)));
        }
        safe = safe.trimmed().isEmpty() ? u"?"_s : safe.trimmed(); // Two backticks in a row would begin other code.
        if (safe.endsWith(u'\\')) // Some parsers take it for an escape of the backtick.
            safe += u' ';
        return m_isMarkdown ? QString(u'`' + safe + u'`') : safe;
    }

    [[nodiscard]] const QString &subject() const { return m_subject; }

    [[nodiscard]] QString lineOf(const ChatNote &note) const
    {
        QString line = note.isOfHosts ? aboutHosts(note) : aboutApplication(note);
        if (note.isEmergency)
            line.prepend(u"Emergency: "_s);
        if (!note.approvers.isEmpty())
            line += u" Approved by %1."_s.arg(listOf(note.approvers));
        if (note.isUrgent)
            line += u" It is urgent, so it skips approvals and metrics."_s;
        if (note.isUntested)
            line += u" It was stored untested."_s;
        if (!note.reason.isEmpty())
            line += u" Reason: "_s + quoted(note.reason, maxQuotedReasonSize);
        if (note.kind == ChatNote::Kind::ProposalWaiting)
            line += u"\nWaiting for approval: "_s + m_approval;
        return line;
    }

private:
    template <typename Names>
    [[nodiscard]] QString listOf(const Names &all, qsizetype removed = 0) const
    {
        QStringList names;
        for (auto name = all.begin(); name != all.end() && names.size() < ChatNote::maxShownNames; ++name)
            names << quoted(*name);
        const qsizetype more = std::ssize(all) + removed - names.size();
        return names.join(u", "_s) + (more > 0 ? u" and %1 more"_s.arg(more) : QString());
    }

    [[nodiscard]] QString authorOf(const ChatNote &note) const
    {
        return note.client.isEmpty() ? u"Clients"_s : quoted(note.client);
    }

    [[nodiscard]] QString aboutHosts(const ChatNote &note) const
    {
        using enum ChatNote::Kind;
        const QString hosts = listOf(note.names, note.moreNames) + u" of "_s + m_subject;
        switch (note.kind) {
        case Expired:
            return u"Expired: %1."_s.arg(hosts);
        case Revived:
            return u"Alive again: %1."_s.arg(hosts);
        case TakenOut:
            return u"%1 took %2 out of service."_s.arg(authorOf(note), hosts);
        case PutBack:
            return u"%1 put %2 back in service."_s.arg(authorOf(note), hosts);
        default:
            return u"%1 %2 %3."_s.arg(authorOf(note), note.kind == Created ? u"registered"_s : verbOf(note), hosts);
        }
    }

    [[nodiscard]] QString aboutApplication(const ChatNote &note) const
    {
        using enum ChatNote::Kind;
        const QString names = note.names.empty() ? QString() : u": "_s + listOf(note.names, note.moreNames);
        switch (note.kind) {
        case Unknown:
            return u"%1 has changed, but the individual changes are not known. See the history for them."_s.arg(
                m_subject);
        case RolloutTakenBack:
            return u"Rolled back: the rollout of %1 by %2%3."_s.arg(m_subject, authorOf(note), causeOf(note));
        case Reverted:
            return u"Reverted: the last change of %1%2."_s.arg(m_subject, names);
        case ProposalFailed:
            return u"Failed: the proposal for %1 by %2."_s.arg(m_subject, authorOf(note));
        default:
            return u"%1 %2 %3%4."_s.arg(authorOf(note), verbOf(note), m_subject, names);
        }
    }

    [[nodiscard]] static QString verbOf(const ChatNote &note)
    {
        using enum ChatNote::Kind;
        return note.kind == Created         ? u"created"_s
            : note.kind == Deleted          ? u"deleted"_s
            : note.kind == RolloutStarted   ? u"started a rollout of"_s
            : note.kind == RolloutAborted   ? u"aborted the rollout of"_s
            : note.kind == ProposalWaiting  ? u"proposed a change of"_s
            : note.kind == ProposalRejected ? u"rejected the proposal for"_s
                                            : u"changed"_s;
    }

    /// Returns the end of the sentence about a rollback.
    [[nodiscard]] QString causeOf(const ChatNote &note) const
    {
        // The sentence that the host has reported is not used, because it could quote the configuration.
        const QString predicate = QString::fromUtf8(QByteArrayView(note.cause.row().predicate));
        if (note.cause.isOfChange())
            return u", because "_s + predicate;
        return note.names.empty() ? QString() : u", because "_s + listOf(note.names) + u' ' + predicate;
    }

    const bool m_isMarkdown;
    const QString m_subject;
    const QString m_approval; ///< The command.
};

/// Returns the lines that fit. Notes with priority come first, then the newest ones.
QStringList linesOfNotes(const ChatSentences &sentences, const ChatNotes &all, qsizetype maxSize)
{
    QStringList lines(std::ssize(all.notes));
    qsizetype size = 0;
    for (const bool hasPriority : {true, false}) {
        for (qsizetype i = lines.size() - 1; i >= 0; --i) {
            const ChatNote &note = all.notes[size_t(i)];
            const QString line = note.hasPriority() == hasPriority ? sentences.lineOf(note) : QString();
            if (!line.isEmpty() && size + line.size() < maxSize) {
                lines[i] = line;
                size += line.size() + 1;
            }
        }
    }
    if (const qsizetype omitted = lines.removeAll(QString()) + all.omitted; omitted > 0)
        lines << u"The history has more changes: %1."_s.arg(omitted);
    return lines;
}

/// Returns a summary without users' text.
QByteArray headlineOf(const ChatMessage &message)
{
    const bool isOfService = message.subject.kind() == ResourceKind::Service;
    if (std::ranges::any_of(message.notes.notes, &ChatNote::isEmergency))
        return "Nesoi: an application was changed in an emergency";
    if (std::ranges::any_of(message.notes.notes, &ChatNote::isUntested))
        return "Nesoi: a change was stored untested";
    if (std::ranges::count(message.notes.notes, ChatNote::Kind::Reverted, &ChatNote::kind) > 0)
        return "Nesoi: a change was reverted";
    if (std::ranges::any_of(message.notes.notes, &ChatNote::isAlarm))
        return isOfService ? "Nesoi: hosts have expired" : "Nesoi: a rollout was rolled back";
    if (message.notes.notes.empty())
        return "Nesoi: a test";
    if (message.notes.notes.back().kind == ChatNote::Kind::ProposalWaiting)
        return "Nesoi: a change is waiting for approval";
    if (const ChatNote::Kind last = message.notes.notes.back().kind;
        last == ChatNote::Kind::ProposalRejected || last == ChatNote::Kind::ProposalFailed)
        return "Nesoi: a proposed change was not made";
    return isOfService ? "Nesoi: a service has changed" : "Nesoi: an application has changed";
}

struct ChatLink {
    QByteArray label{};
    std::string url{};
};

/// Returns the links of a message, the most important one first. The page shows only the latest proposal and rollout,
/// so earlier ones get no link.
std::vector<ChatLink> linksOf(const ChatMessage &message)
{
    const std::string_view page = asStd(message.page);
    const std::string_view path = asStd(message.subject.text());
    if (message.subject.kind() == ResourceKind::Service)
        return {{"Open the service", linkToResource(page, path)}};
    if (path.ends_with('*')) // The test of a web-hook for a prefix.
        return {{"Open the overview", std::string(page)}};
    if (message.notes.notes.empty())
        return {{"Open the application", linkToResource(page, path)}};
    ChatLink proposal{"Open the proposal"};
    ChatLink rollout{"Open the rollout"};
    ChatLink history{"Open the history"};
    for (const ChatNote &note : message.notes.notes) {
        if (!note.rollout.isEmpty())
            rollout.url = linkToRollout(page, path, asStd(note.proposal), asStd(note.rollout));
        else if (!note.proposal.isEmpty())
            proposal.url = linkToRollout(page, path, asStd(note.proposal));
        else
            history.url = linkToHistory(page, path);
    }
    if (proposal.url == rollout.url)
        proposal.url.clear();
    std::vector links{proposal, rollout, history};
    std::erase_if(links, [](const ChatLink &link) { return link.url.empty(); });
    return links;
}

/// Returns the links in the markup of a chat service. A link that does not fit is left out, and never cut.
QByteArray lineOfLinks(const ChatMessage &message, ChatService service)
{
    QByteArray line;
    if (message.page.isEmpty())
        return line;
    for (const ChatLink &link : linksOf(message)) {
        // The path of --public-url may have characters that would end the link, such as a parenthesis. Its own
        // escapes must stay as they are.
        const QByteArray url = toByteArray(link.url).toPercentEncoding(":/?#[]=@+,;!$").replace("%25", "%");
        QByteArray next = line.isEmpty() ? "" : " \u00b7 ";
        if (service == ChatService::Slack)
            next += '<' + url + '|' + link.label + '>';
        else
            next += '[' + link.label + "](" + url + ')';
        if (line.size() + next.size() <= maxLinksSize)
            line += next;
    }
    return line;
}

/// Returns what follows the block with users' text. That block is plain text, so the links need one of their own.
QByteArray endOfSlackMessage(const QByteArray &links)
{
    if (links.isEmpty())
        return "]}";
    return R"(, {"type": "section", "text": {"type": "mrkdwn", "text": )" + jsonString(links)
        + R"(, "verbatim": true}}], "unfurl_links": false, "unfurl_media": false})";
}

} // namespace

QByteArray ChatMessage::print(ChatService service) const
{
    const ChatSentences sentences(service, subject);
    const QByteArray links = lineOfLinks(*this, service);
    QStringList lines = linesOfNotes(sentences, notes, maxNotesSize - links.size());
    if (lines.isEmpty())
        lines << u"This is a test of a web-hook of %1."_s.arg(sentences.subject());
    if (subject.kind() == ResourceKind::Service)
        lines << u"Hosts in service: %1 of %2."_s.arg(hostsInService).arg(hosts);
    lines << u"Cluster: "_s + sentences.quoted(cluster);
    if (!links.isEmpty() && service != ChatService::Slack)
        lines << QString::fromUtf8(links);
    const QByteArray text = jsonString(lines.join(u'\n').toUtf8());
    switch (service) {
    case ChatService::Slack: // `text` is only for notifications. Slack would look for links in it.
        return R"({"text": )" + jsonString(headlineOf(*this))
            + R"(, "blocks": [{"type": "section", "text": {"type": "plain_text", "text": )" + text
            + R"(, "emoji": false}})" + endOfSlackMessage(links);
    case ChatService::Mattermost:
        return R"({"text": )" + text + '}';
    case ChatService::Discord:
        return R"({"content": )" + text + R"(, "allowed_mentions": {"parse": []}, "flags": 4})"; // 4: no embeds
    }
    return {};
}

} // namespace nesoi
