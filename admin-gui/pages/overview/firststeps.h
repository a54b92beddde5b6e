// SPDX-FileCopyrightText: 2026 The Nesoi authors
// SPDX-License-Identifier: Apache-2.0

#pragma once

#include "client/transport/apirequest.h"

#include <QWidget>

class QLabel;
class QPushButton;

namespace nesoi
{

class Label;

/// Explains how to create the first application or service in an empty cluster: in the console or with a shell command.
class FirstSteps : public QWidget
{
    Q_OBJECT

public:
    explicit FirstSteps(QWidget *parent = nullptr);

    void setNode(const NodeAddress &node); ///< The shell commands send their requests to this node.

Q_SIGNALS:
    void applicationsChosen();
    void servicesChosen();
    void copied(const QString &line);

private:
    struct Step {
        Label *text;
        QLabel *line; ///< The shell command.
        QPushButton *copy;
        QPushButton *go;
    };

    [[nodiscard]] Step makeStep(const QString &name);
    void retranslate();

    Label *m_title;
    Label *m_hint;
    Step m_application;
    Step m_service;
};

} // namespace nesoi
