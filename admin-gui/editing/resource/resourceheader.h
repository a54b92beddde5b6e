// SPDX-FileCopyrightText: 2026 The Nesoi authors
// SPDX-License-Identifier: Apache-2.0

#pragma once

#include <QTimer>
#include <QWidget>

class QHBoxLayout;

namespace nesoi
{

class ElidedLabel;
class Label;

/// Shows the name and path of a resource, and the time and author of its last change. Has room for buttons at the end.
class ResourceHeader : public QWidget
{
    Q_OBJECT

public:
    explicit ResourceHeader(QWidget *parent = nullptr);

    void setName(const QString &name, const QString &path);
    /// updatedAt: microseconds since 1970; 0: unknown.
    void setState(qint64 updatedAt, const QString &author);
    /// Shows a text such as "Edited" beside the name; empty: none.
    void setRemark(const QString &remark);
    /// Shows other facts about the resource beside the path; empty: none.
    void setFacts(const QString &facts);
    void addMark(QWidget *mark); ///< Directly after the name.
    void addButton(QWidget *button, const QWidget *before = nullptr); ///< before: null adds it at the end.

    [[nodiscard]] QSize minimumSizeHint() const override;

private:
    void showState();

    qint64 m_updatedAt = 0;
    QString m_author;
    ElidedLabel *m_name;
    Label *m_remark;
    ElidedLabel *m_path;
    ElidedLabel *m_facts;
    Label *m_updated;
    ElidedLabel *m_by;
    QHBoxLayout *m_title;
    QHBoxLayout *m_buttons;
    QHBoxLayout *m_top; ///< Becomes a column if the title and the buttons do not fit side by side.
    QTimer m_tick; ///< Updates the text that says how long ago the resource was changed.
};

} // namespace nesoi
