// SPDX-FileCopyrightText: 2026 The Nesoi authors
// SPDX-License-Identifier: Apache-2.0

#pragma once

#include <QLineEdit>

namespace nesoi
{

/// A field that keeps the secrets in its text off the screen. It shows a mask in their place, and only dots while it
/// has the focus. A secret that the user enters stays visible until the focus leaves. text() is always the real text.
class MaskedField : public QLineEdit
{
    Q_OBJECT

public:
    enum class Content : quint8 { Address, Secret };

    explicit MaskedField(Content content, QWidget *parent = nullptr);

    void setShowsSecrets(bool showsSecrets);

protected:
    void paintEvent(QPaintEvent *event) override;
    void focusOutEvent(QFocusEvent *event) override;

private:
    [[nodiscard]] QString masked() const;
    void updateEchoMode();

    const Content m_content;
    bool m_showsSecrets = false;
};

} // namespace nesoi
