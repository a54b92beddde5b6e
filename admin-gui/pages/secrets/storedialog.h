// SPDX-FileCopyrightText: 2026 The Nesoi authors
// SPDX-License-Identifier: Apache-2.0

#pragma once

#include "editing/collection/requestdialog.h"

namespace nesoi
{

/// Asks for a value, and stores it as a new version of a secret. The value exists only in its masked field and in the
/// request. The caller adds the buttons.
class StoreDialog : public RequestDialog
{
    Q_OBJECT

public:
    /// above: a field or a note to show before the value.
    StoreDialog(const PageContext &context, const QString &heading, QWidget *above, QWidget *parent);

    void store(const ResourcePath &secret, const HttpClient::Callback &succeeded);
    void reject() override; ///< Asks first if there is a value.

private:
    void load(const QString &fileName);

    QLineEdit *m_value;
};

} // namespace nesoi
