// SPDX-FileCopyrightText: 2026 The Nesoi authors
// SPDX-License-Identifier: Apache-2.0

#pragma once

#include <QWidget>

class QPushButton;

namespace nesoi
{

class ClusterClient;
class Label;

/// Says that the token may read only a part of something, or nothing, and offers to use another token. It is hidden
/// while the token may read everything.
class RightsNotice : public QWidget
{
    Q_OBJECT

public:
    /// client: must outlive this object. path: as for ClusterClient::readable().
    RightsNotice(ClusterClient &client, QByteArray path, QWidget *parent);

    /// Returns a sentence such as "Your token may not read services." It is empty if the token may read everything.
    [[nodiscard]] static QString text(const ClusterClient &client, const QByteArray &path);
    /// Returns the text for a button that calls ClusterClient::requestSignIn().
    [[nodiscard]] static QString buttonText(const ClusterClient &client);

    void setPath(const QByteArray &path); ///< Empty: hides the notice.

private:
    void refresh();

    ClusterClient &m_client;
    QByteArray m_path;
    Label *m_text;
    QPushButton *m_signIn;
};

} // namespace nesoi
