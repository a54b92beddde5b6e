// SPDX-FileCopyrightText: 2026 The Nesoi authors
// SPDX-License-Identifier: Apache-2.0

#pragma once

#include "http/response.h"

#include <QByteArray>
#include <QByteArrayList>

class QHttpServerRequest;

namespace nesoi
{

/// Tells browsers whether web pages of other origins may read here (CORS, the WHATWG's Fetch standard). They may never
/// write.
class CrossOrigin
{
public:
    /// origins: origins whose pages may read, "https://console.example" each, or "*" for all.
    explicit CrossOrigin(const QByteArrayList &origins);

    /// Returns whether the pages of this origin may read.
    [[nodiscard]] bool allows(const QByteArray &origin) const;
    /// Returns header fields for the response to a GET or HEAD.
    [[nodiscard]] HeaderFields fields(const QHttpServerRequest &message) const;
    /// Adds the header fields to a response to OPTIONS that a browser needs before it lets a page send a GET with
    /// conditions.
    void addPreflight(Response &response, const QHttpServerRequest &message) const;

private:
    [[nodiscard]] QByteArray allowed(const QHttpServerRequest &message) const;

    const QByteArrayList m_origins;
    const bool m_allowsAll;
};

} // namespace nesoi
