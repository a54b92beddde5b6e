// SPDX-FileCopyrightText: 2026 The Nesoi authors
// SPDX-License-Identifier: Apache-2.0

#pragma once

#include <QByteArray>
#include <QList>
#include <QStringList>
#include <QWidget>

#include <functional>

class QComboBox;
class QLineEdit;
class QPushButton;
class QToolButton;
class QVBoxLayout;

namespace nesoi
{

/// Edits a JSON object whose values are strings, such as the endpoints of a host: one row for each member.
class MemberTable : public QWidget
{
    Q_OBJECT

public:
    /// Texts in the current language.
    struct Texts {
        QString name; ///< Name of the first input in a row, for screen readers.
        QString value; ///< Name of the second one.
        QString add; ///< "Add Rule"
        QString remove; ///< "Remove this rule"
        QStringList values{}; ///< In the order of the constructor's argument.
    };
    /// Adds suggestions and placeholders to a new row. value: null if the values are fixed.
    using SetUpRow = std::function<void(QLineEdit &name, QLineEdit *value)>;

    /// values: the possible values; empty: any text.
    MemberTable(QStringList values, SetUpRow setUpRow, QWidget *parent = nullptr);

    void setTexts(const Texts &texts);
    /// Shows the members of an object. There is always at least one row.
    void setJson(const QByteArray &object);
    /// Returns the object with the indentation of a member of a resource. Leaves out rows without text. If only the
    /// name is missing, uses the placeholder.
    [[nodiscard]] QByteArray json() const;

Q_SIGNALS:
    void edited();

private:
    struct Row {
        QWidget *widget;
        QLineEdit *name;
        QLineEdit *text; ///< Null if the values are fixed.
        QComboBox *choice; ///< Null if they are not.
        QToolButton *remove;
    };

    void addRow();
    void removeRow(const QWidget *widget);
    void setRow(const Row &row, const QString &name, const QString &value) const;
    void translateRow(const Row &row) const;

    const QStringList m_values;
    const SetUpRow m_setUpRow;
    Texts m_texts{};
    QVBoxLayout *m_column;
    QPushButton *m_add;
    QList<Row> m_rows{};
};

} // namespace nesoi
