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

/// Selects changes with a time range and one field, as in `/app/shop key:pool.max by:alice larger`. Double quotes keep
/// words together.
class ChangeSearchBar : public QWidget
{
    Q_OBJECT

public:
    explicit ChangeSearchBar(QWidget *parent);

    /// What the user asks for.
    struct Query {
        QByteArray path{}; ///< The first word that begins with a slash.
        QString words{}; ///< Those without a special meaning.
        VersionSearch search{};
    };

    void showOnly(const QString &path); ///< Replaces all conditions.
    [[nodiscard]] Query query() const;

Q_SIGNALS:
    void changed();

private:
    enum Period : quint8 { AnyTime, Today, Yesterday, Week, Between };

    void choosePeriod();
    void retranslate();

    QLineEdit *m_filter;
    QComboBox *m_period;
    QWidget *m_range;
    QDateTimeEdit *m_since;
    QDateTimeEdit *m_until;
};

/// Returns a field for a date and a time, whose format follows the language.
[[nodiscard]] QDateTimeEdit *makeTimeField(const char *name, QWidget *parent);

} // namespace nesoi
