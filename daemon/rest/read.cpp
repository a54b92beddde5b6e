// SPDX-FileCopyrightText: 2026 The Nesoi authors
// SPDX-License-Identifier: Apache-2.0

#include "rest/read.h"

#include "common/text/names.h"
#include "rest/consul/consulquery.h"
#include "rest/handlers/rolloutparthandler.h"

#include <QByteArray>

#include <algorithm>

namespace nesoi
{

namespace
{

bool isTokenCharacter(char c)
{
    const bool isAlphanumeric = (c >= '0' && c <= '9') || (c >= 'A' && c <= 'Z') || (c >= 'a' && c <= 'z');
    return isAlphanumeric || (c != '\0' && QByteArrayView("!#$%&'*+-.^_`|~").contains(c));
}

/// Parses the field's value from left to right.
class Scanner
{
public:
    explicit Scanner(QByteArrayView text)
        : m_rest(text)
    {
        skipBlanks();
    }

    [[nodiscard]] bool atEnd() const { return m_rest.isEmpty(); }
    [[nodiscard]] bool isBefore(char c) const { return m_rest.startsWith(c); }

    /// Skips this character and the white space after it, if it comes next.
    bool take(char c)
    {
        if (!isBefore(c))
            return false;
        m_rest = m_rest.sliced(1);
        skipBlanks();
        return true;
    }

    /// Returns a token, or an empty text if there is none.
    QByteArray token()
    {
        const auto end = std::ranges::find_if_not(m_rest, isTokenCharacter);
        QByteArray token = m_rest.first(end - m_rest.begin()).toByteArray();
        m_rest = m_rest.sliced(token.size());
        skipBlanks();
        return token;
    }

    /// Returns a token or a quoted string without its quotes, or nothing if there is neither.
    std::optional<QByteArray> word()
    {
        if (m_rest.startsWith('"'))
            return quotedString();
        QByteArray word = token();
        return word.isEmpty() ? std::nullopt : std::optional(std::move(word));
    }

private:
    void skipBlanks()
    {
        while (m_rest.startsWith(' ') || m_rest.startsWith('\t'))
            m_rest = m_rest.sliced(1);
    }

    std::optional<QByteArray> quotedString()
    {
        QByteArray text;
        for (qsizetype i = 1; i < m_rest.size(); ++i) {
            if (m_rest[i] == '"') {
                m_rest = m_rest.sliced(i + 1);
                skipBlanks();
                return text;
            }
            if (m_rest[i] == '\\' && ++i == m_rest.size())
                break;
            text.append(m_rest[i]);
        }
        return std::nullopt;
    }

    QByteArrayView m_rest;
};

struct NamedWord {
    QByteArray name;
    QByteArray word;
};

/// token [ "=" word ]
std::optional<NamedWord> readNamedWord(Scanner &scanner)
{
    NamedWord named{scanner.token(), {}};
    if (named.name.isEmpty())
        return std::nullopt;
    if (scanner.take('=')) {
        auto word = scanner.word();
        if (!word)
            return std::nullopt;
        named.word = *std::move(word);
    }
    return named;
}

/// Parses a preference without its parameters, because Nesoi knows no preference that has any.
std::optional<NamedWord> readPreference(Scanner &scanner)
{
    auto preference = readNamedWord(scanner);
    while (preference && scanner.take(';')) {
        const bool isEmpty = scanner.atEnd() || scanner.isBefore(';') || scanner.isBefore(',');
        if (!isEmpty && !readNamedWord(scanner))
            return std::nullopt;
    }
    return preference;
}

/// Returns the word of the first preference with this name.
std::optional<QByteArray> findPreference(QByteArrayView prefer, QByteArrayView name)
{
    Scanner scanner(prefer);
    while (!scanner.atEnd()) {
        if (scanner.take(',')) // Empty elements of a list are allowed (RFC 9110, 5.6.1.2).
            continue;
        const auto preference = readPreference(scanner);
        if (!preference)
            return std::nullopt;
        if (preference->name.compare(name, Qt::CaseInsensitive) == 0)
            return preference->word;
        if (!scanner.atEnd() && !scanner.take(','))
            return std::nullopt;
    }
    return std::nullopt;
}

std::optional<std::chrono::seconds> readSeconds(const QByteArray &digits)
{
    if (digits.isEmpty() || !std::ranges::all_of(digits, [](char c) { return c >= '0' && c <= '9'; }))
        return std::nullopt;
    bool fits = false;
    const int number = digits.toInt(&fits);
    return fits ? std::min(std::chrono::seconds(number), maxWait) : maxWait;
}

std::optional<Problem> parsePreferredLabel(const Target &target, Read &read)
{
    const auto label = target.value("prefer");
    if (!label)
        return std::nullopt;
    if (!isName(label->toStdString()))
        return badParameter("prefer", "one label, such as eu");
    if (read.onlyMaster || read.electionFor || (target.value("alive") && !read.onlyAlive))
        return Problem{400, "bad-query",
                       "?prefer cannot be combined with ?master, ?election or ?alive=false: leave one of them out."};
    read.preferredLabel = *label;
    read.onlyAlive = true;
    return std::nullopt;
}

/// Adds the parameters that choose a view of a service, or of the list of services.
std::optional<Problem> parseServiceView(const Target &target, Read &read)
{
    if (read.path.kind() == ResourceKind::Services && target.value("hosts")) {
        const auto withHosts = target.flag("hosts");
        if (!withHosts)
            return withHosts.error();
        read.onlyNames = !*withHosts;
    }
    if (read.path.kind() != ResourceKind::Service)
        return std::nullopt;
    read.since = target.value("since");
    if (const auto name = target.value("election")) {
        auto host = read.path.member(*name);
        if (!host)
            return badParameter("election", "the name of a host");
        read.electionFor = *std::move(host);
    }
    const bool isFiltered = read.onlyMaster || read.selection != Selection();
    if (int(read.since.has_value()) + int(read.electionFor.has_value()) + int(isFiltered) > 1)
        return Problem{400, "bad-query",
                       "?since and ?election cannot be combined with each other, with ?master or with paging: leave "
                       "one of them out."};
    return parsePreferredLabel(target, read);
}

} // namespace

Result<Read, Problem> Read::of(const ResourcePath &path, const Request &request)
{
    const Target &target = request.target;
    Read read{.path = path};
    if (!path.isRecord()) {
        auto selection = target.selection();
        if (!selection)
            return selection.error();
        read.selection = *std::move(selection);
        const auto master = target.flag("master");
        const auto alive = target.flag("alive");
        if (!master || !alive)
            return master ? alive.error() : master.error();
        read.onlyMaster = *master;
        read.onlyAlive = *alive;
        if (auto problem = parseServiceView(target, read))
            return *std::move(problem);
    } else if (const auto tag = target.value("seen")) {
        read.seen = parseRecordTag(*tag);
        if (!read.seen)
            return badParameter("seen", "the ETag of an application, a host or a web-hook");
    }
    if (auto problem = parseRolloutQuery(target, read))
        return *std::move(problem);
    auto conditions = parseConditions(request);
    if (!conditions)
        return conditions.error();
    read.conditions = *std::move(conditions);
    read.wait = waitPreference(request.field("Prefer").value_or(QByteArray()));
    return read;
}

bool Read::mayReadAll() const
{
    const bool isEverywhere = path.listsPaths(); // Its members are below the other collections.
    return !access || access->rules.allowsAllBelow(isEverywhere ? QByteArrayView("/") : path.text(), Right::Read);
}

bool Read::isFollower() const
{
    return since || (conditions.ifNoneMatch && !conditions.ifMatch && wait > std::chrono::seconds(0));
}

Members Read::members(const Store &store) const
{
    if (mayReadAll())
        return store.members(path, selection);
    Members members = store.members(path, {.prefix = selection.prefix, .after = selection.after});
    std::erase_if(members.records,
                  [this](const RecordPointer &record) { return !mayRead(access, record->pathText()); });
    members.more = cutPage(members.records, selection.limit);
    members.entityTag = selectionTag(path, members.records, members.more);
    return members;
}

bool Read::isSeen(const Store &store) const
{
    if (!seen)
        return true;
    const RecordPointer current = store.findIncludingTombstone(path);
    // A version without an author was made from `updated_at`.
    return current && (seen->author == NodeId() ? current->updatedAt() >= seen->time : current->version() >= *seen);
}

bool Read::isUnchanged(const Response &response) const
{
    if (consul)
        return consul->isUnchanged(response);
    if (hasOtherRolloutTag(*this, response))
        return false;
    if (response.status == 304 || (response.status == 404 && !conditions.ifNoneMatch))
        return true;
    if (path.kind() != ResourcePath::Kind::Service || response.status != 200 || !conditions.ifNoneMatch)
        return false;
    EntityTagList known = *conditions.ifNoneMatch;
    known.keepFirstParts();
    return known.matches(firstPart(response.entityTag)); // Only refreshes of hosts.
}

Result<Precondition, Problem> parseConditions(const Request &request)
{
    Precondition conditions;
    const auto read = [&request](const char *field, std::optional<EntityTagList> &list) {
        const auto value = request.field(field);
        // An empty field is invalid. Otherwise a client that has lost its tag would overwrite changes that it has never
        // seen.
        list = value ? EntityTagList::parse(*value) : std::nullopt;
        return list || !value;
    };
    if (!read("If-Match", conditions.ifMatch) || !read("If-None-Match", conditions.ifNoneMatch))
        return Problem{400, "bad-condition",
                       "If-Match and If-None-Match take * or a list of ETags in double quotes, as in responses."};
    return conditions;
}

std::optional<Response> answerConditions(const Precondition &conditions, const QByteArray &entityTag)
{
    if (conditions.ifMatch && !conditions.ifMatch->matches(entityTag))
        return Response::of(
            Problem{412, "precondition-failed", "The ETag of the resource does not match If-Match: read it again."});
    if (conditions.ifNoneMatch && conditions.ifNoneMatch->matches(entityTag))
        return Response{.status = 304, .entityTag = entityTag};
    return std::nullopt;
}

std::optional<std::chrono::seconds> waitPreference(QByteArrayView prefer)
{
    const std::optional<QByteArray> seconds = findPreference(prefer, "wait");
    return seconds ? readSeconds(*seconds) : std::nullopt;
}

bool hasPreference(QByteArrayView prefer, QByteArrayView name)
{
    return findPreference(prefer, name).has_value();
}

} // namespace nesoi
