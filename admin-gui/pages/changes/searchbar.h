// SPDX-FileCopyrightText: 2026 The Nesoi authors
// SPDX-License-Identifier: Apache-2.0

#pragma once

#include "editing/versionlist.h"

#include <QWidget>

class QComboBox;
class QDateTimeEdit;
class QLineEdit;

namespace nesoi
{

/// The fields that select changes by key, author and time.
class ChangeSearchBar : public QWidget
{
    Q_OBJECT

public:
    explicit ChangeSearchBar(QWidget *parent);

    void clear();

Q_SIGNALS:
    void changed(const nesoi::VersionSearch &search);

private:
    enum Period : quint8 { AnyTime, Today, Yesterday, Week, Between };

    void choosePeriod();
    void report();
    void retranslate();

    QLineEdit *m_key;
    QLineEdit *m_author;
    QComboBox *m_period;
    QWidget *m_range;
    QDateTimeEdit *m_since;
    QDateTimeEdit *m_until;
};

/// Returns a field for a date and a time, whose format follows the language.
[[nodiscard]] QDateTimeEdit *makeTimeField(const char *name, QWidget *parent);

} // namespace nesoi
