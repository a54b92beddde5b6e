// SPDX-FileCopyrightText: 2026 The Nesoi authors
// SPDX-License-Identifier: Apache-2.0

#pragma once

#include "client/transport/openidlogin.h"

#include <QWidget>

class QLineEdit;

namespace nesoi
{

class Label;

/// Asks for the options of an OpenID provider. During a sign-in, it shows the code to confirm instead.
class ProviderPane : public QWidget
{
    Q_OBJECT

public:
    explicit ProviderPane(const OpenIdProvider &provider);

    [[nodiscard]] OpenIdProvider provider() const;
    void showCode(const QString &code, const QUrl &page); ///< code: empty to show the options again.

Q_SIGNALS:
    void edited();

private:
    QList<QLineEdit *> m_fields; ///< In the order of OpenIdProvider::toList().
    QWidget *m_options;
    QWidget *m_confirmation;
    Label *m_code;
    QLineEdit *m_page;
    QLineEdit *m_secret;
};

} // namespace nesoi
