// SPDX-FileCopyrightText: 2026 The Nesoi authors
// SPDX-License-Identifier: Apache-2.0

#include "common/schema/schemaindex.h"

#include "common/schema/uri.h"
#include "common/text/webencoding.h"
#include "common/values/jsonpointer.h"

#include <algorithm>
#include <utility>

namespace nesoi::json_schema
{

namespace
{

constexpr std::size_t maxUriBytes = 2000;
constexpr const char *defaultBaseUri = "nesoi://schema/";

} // namespace

SchemaIndex::SchemaIndex(const ConfigValue &root)
    : m_places{Place{&root}}
{
    m_bases[&root] = defaultBaseUri;
    m_ids[{defaultBaseUri, ""}] = &m_places.front();
}

const Place &SchemaIndex::child(const Place &parent, const ConfigValue &value)
{
    return m_places.emplace_back(Place{&value, &parent});
}

std::optional<std::string> SchemaIndex::declareId(const Place &schema, SchemaDialect dialect, SchemaBudget &budget)
{
    // Draft 7 ignores an $id next to $ref. That of the root still names the document.
    const ConfigValue *id = schema.value->find("$id");
    if (!id || (dialect == SchemaDialect::Draft7 && schema.parent && schema.value->find("$ref")))
        return std::nullopt;
    const auto uri = makeAbsolute(id->text, schema, budget);
    if (!uri)
        return uri.error();
    if (m_ids.try_emplace({uri->document, ""}, &schema).second)
        m_bases[schema.value] = uri->document;
    if (uri->fragment.starts_with('/') || id->text.empty() || id->text == "#") // Generators write such $id.
        return std::nullopt;
    const Place *&named = m_ids.try_emplace({uri->document, uri->fragment}, &schema).first->second;
    if (named->value != schema.value)
        return "must differ from each other \"$id\" of the schema";
    return std::nullopt;
}

std::optional<std::string> SchemaIndex::declareAnchor(const Place &anchor, SchemaBudget &budget)
{
    const auto uri = makeAbsolute('#' + anchor.value->text, anchor, budget);
    if (!uri)
        return uri.error();
    const Place *named = m_ids.try_emplace({uri->document, uri->fragment}, anchor.parent).first->second;
    if (named->value != anchor.parent->value)
        return "must differ from each other anchor below the same \"$id\"";
    return std::nullopt;
}

Result<SchemaIndex::Target, std::string> SchemaIndex::resolve(const Place &reference, SchemaBudget &budget)
{
    const auto uri = makeAbsolute(reference.value->text, reference, budget);
    if (!uri)
        return uri.error();
    const auto document = m_ids.find({uri->document, ""});
    if (document == m_ids.end()) {
        if (const auto dialect = parseSchemaDialect(uri->document); dialect && uri->fragment.empty())
            return Target{.metaSchema = *dialect};
        return std::string("refers to another document, which is never fetched: copy it into \"definitions\"");
    }
    const Place *target = nullptr;
    if (uri->fragment.starts_with('/'))
        target = followPointer(*document->second, uri->fragment);
    else if (const auto named = m_ids.find({uri->document, uri->fragment}); named != m_ids.end())
        target = named->second;
    if (!target)
        return "refers to " + quote(reference.value->text) + ", which the schema does not have";
    return Target{target, uri->fragment};
}

Result<SchemaIndex::Uri, std::string> SchemaIndex::makeAbsolute(const std::string &text, const Place &place,
                                                                SchemaBudget &budget) const
{
    const Place *outer = &place;
    std::uint64_t levels = 0;
    for (; !m_bases.contains(outer->value); outer = outer->parent)
        ++levels;
    Uri uri{m_bases.at(outer->value), {}};
    if (uri.document.size() + text.size() > maxUriBytes)
        return "makes a URI of more than " + std::to_string(maxUriBytes) + " bytes";
    if (!budget.spend(4 * (levels + text.size()) + uri.document.size()))
        return std::string("exceeds the work that a schema may take: use fewer or shorter references");

    const std::size_t hash = std::min(text.find('#'), text.size());
    if (hash < text.size())
        uri.fragment = percentDecoded(text.substr(hash + 1));
    if (hash > 0) {
        std::optional<std::string> resolved = resolveUri(uri.document, text.substr(0, hash));
        if (!resolved)
            return std::string("must be a URI or a relative reference");
        uri.document = *std::move(resolved);
    }
    return uri;
}

const Place *SchemaIndex::followPointer(const Place &start, std::string_view pointer)
{
    const Place *place = &start;
    while (!pointer.empty()) {
        const ConfigValue *value = findChild(*place->value, takePointerStep(pointer));
        if (!value)
            return nullptr;
        place = &child(*place, *value);
    }
    return place;
}

const ConfigValue *SchemaIndex::findChild(const ConfigValue &parent, const std::string &name)
{
    if (parent.type == ConfigValue::Type::Array) {
        const ConfigValue *element = followPointerStep(parent, name);
        return element && std::to_string(element - parent.children.data()) == name ? element : nullptr;
    }
    auto &members = m_members[&parent];
    if (members.empty()) {
        for (const ConfigValue &member : parent.children)
            members.emplace(member.key, &member);
    }
    const auto member = members.find(name);
    return member == members.end() ? nullptr : member->second;
}

} // namespace nesoi::json_schema
