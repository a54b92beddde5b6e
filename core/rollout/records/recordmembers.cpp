// SPDX-FileCopyrightText: 2026 The Nesoi authors
// SPDX-License-Identifier: Apache-2.0

#include "rollout/records/recordmembers.h"

#include "common/values/jsonsyntax.h"
#include "rollout/records/rollout.h"

#include <QDate>

namespace nesoi
{

QByteArray momentText(qint64 moment)
{
    return HybridTime::fromMicroseconds(moment).toUpdatedAt();
}

QByteArrayView plainStringIn(QByteArrayView text, QByteArrayView key)
{
    const QByteArrayView quoted = topLevelMember(text, key);
    return quoted.size() >= 2 && quoted.startsWith('"') ? quoted.sliced(1, quoted.size() - 2) : quoted;
}

std::optional<qint64> parseMoment(const QByteArray &text)
{
    const auto number = [&text](qsizetype at, qsizetype size) { return text.mid(at, size).toInt(); };
    const qint64 days = QDate(1970, 1, 1).daysTo(QDate(number(0, 4), number(5, 2), number(8, 2)));
    const qint64 seconds = ((days * 24 + number(11, 2)) * 60 + number(14, 2)) * 60 + number(17, 2);
    const qint64 moment = seconds * 1'000'000 + number(20, 6);
    const bool hasRoom = moment > 0 && moment + 2 * Rollout::rankSpan < HybridTime::max.toMicroseconds();
    return hasRoom && momentText(moment) == text ? std::optional(moment) : std::nullopt;
}

std::optional<Document> takeCandidate(CanonicalObject &object, const Record &record)
{
    const JsonMember *application = object.find("application");
    if (!application)
        return std::nullopt;
    auto document = parseDocument(record.path().subject(), application->text, storedLimits);
    object.remove("application");
    return document ? std::optional(*std::move(document)) : std::nullopt;
}

void setString(CanonicalObject &object, const char *key, QByteArrayView text)
{
    object.set({key, JsonMember::Type::String, jsonString(text)});
}

void setCompact(CanonicalObject &object, const char *key, JsonMember::Type type, const QByteArray &compactJson)
{
    object.set({key, type, toByteArray(indentJson(asStd(compactJson), 1))});
}

void setCandidate(CanonicalObject &object, const Document &candidate)
{
    const qsizetype begin = candidate.text.lastIndexOf(",\n", candidate.updatedAtOffset); // `name` comes before it.
    const qsizetype end = candidate.text.indexOf('"', candidate.updatedAtOffset) + 1;
    QByteArray member;
    appendIndented(member, QByteArray(candidate.text).remove(begin, end - begin));
    object.set({"application", JsonMember::Type::Object, member});
}

} // namespace nesoi
