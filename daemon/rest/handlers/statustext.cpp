// SPDX-FileCopyrightText: 2026 The Nesoi authors
// SPDX-License-Identifier: Apache-2.0

#include "rest/handlers/statustext.h"

#include "rest/jsontext.h"
#include "rollout/records/recordmembers.h"

#include <QJsonArray>

#include <algorithm>
#include <utility>

using namespace Qt::StringLiterals;

namespace nesoi
{

namespace
{

constexpr std::array statusListNames{"entries", "related", "unhealthy"}; ///< In the order of the text.
constexpr size_t statusElementsInPart = 100;

} // namespace

class StatusText::Source final : public BodySource
{
public:
    explicit Source(std::shared_ptr<const StatusText> text)
        : m_text(std::move(text))
    {
    }

    State read(QByteArray &part) override
    {
        const auto &ends = m_text->m_ends;
        for (const size_t end = std::min(m_next + statusElementsInPart, m_text->size()); m_next < end; ++m_next) {
            const auto list = size_t(std::ranges::upper_bound(ends, m_next) - ends.begin());
            if (m_next == (list == 0 ? 0 : ends.at(list - 1)))
                openList(statusListNames.at(list), part);
            part += '\n';
            part += m_text->printElement(m_next);
            part += m_next + 1 < ends.at(list) ? "," : "\n  ";
        }
        if (m_next < m_text->size())
            return State::More;
        part.append(QByteArrayView(m_text->m_frame).sliced(m_sentOfFrame));
        return State::Complete;
    }

private:
    void openList(const char *name, QByteArray &part)
    {
        const QByteArray opening = "\n  \"" + QByteArray(name) + "\": [";
        const qsizetype end = m_text->m_frame.indexOf(opening, m_sentOfFrame) + opening.size();
        part.append(QByteArrayView(m_text->m_frame).sliced(m_sentOfFrame, end - m_sentOfFrame));
        m_sentOfFrame = end;
    }

    const std::shared_ptr<const StatusText> m_text;
    size_t m_next = 0;
    qsizetype m_sentOfFrame = 0;
};

void StatusText::Lists::addEntry(const StatusRow &row, bool hidesRelated)
{
    entries.push_back(row.shown(hidesRelated));
    hash = qHashMulti(hash, row.entry.bytes, int(hidesRelated));
}

void StatusText::Lists::addRelated(const StatusRow &row, bool hidesRelated)
{
    related.push_back(row.shown(hidesRelated));
    hash = qHashMulti(hash, row.entry.bytes, int(hidesRelated));
}

void StatusText::Lists::addUnhealthy(Unhealthy instance)
{
    hash = qHashMulti(hash, instance.host, instance.detail, instance.since, instance.version);
    unhealthy.push_back(std::move(instance));
}

StatusText::StatusText(Lists lists, QJsonObject members)
    : m_lists(std::move(lists))
    , m_ends{m_lists.entries.size(), m_lists.entries.size() + m_lists.related.size(),
             m_lists.entries.size() + m_lists.related.size() + m_lists.unhealthy.size()}
{
    members[u"entries"] = QJsonArray();
    if (!m_lists.related.empty())
        members[u"related"] = QJsonArray();
    if (!m_lists.unhealthy.empty())
        members[u"unhealthy"] = QJsonArray();
    m_frame = toText(members);
}

QByteArray StatusText::entityTag() const
{
    return '"' + QByteArray::number(quint64(qHashMulti(m_lists.hash, m_frame)), 16) + '"';
}

Response StatusText::respond(const std::shared_ptr<const StatusText> &text)
{
    Response response{.entityTag = text->entityTag()};
    if (text->size() > statusElementsInPart)
        response.source = [text] { return std::make_unique<Source>(text); };
    else
        Source(text).read(response.body);
    return response;
}

QByteArray StatusText::printElement(size_t index) const
{
    if (index < m_ends[0])
        return m_lists.entries[index].print();
    if (index < m_ends[1])
        return m_lists.related[index - m_ends[0]].print();
    const auto &[host, detail, since, version] = m_lists.unhealthy[index - m_ends[1]];
    QJsonObject instance{{u"host"_s, QString::fromLatin1(host)},
                         {u"detail"_s, detail},
                         {u"since"_s, QString::fromLatin1(momentText(since))}};
    if (version != 0)
        instance[u"version"] = QString::fromLatin1(momentText(version));
    return printStatusElement(instance);
}

} // namespace nesoi
