// SPDX-FileCopyrightText: 2026 The Nesoi authors
// SPDX-License-Identifier: Apache-2.0

#pragma once

#include "editing/form/resourceform.h"

class QCheckBox;
class QComboBox;
class QDoubleSpinBox;

namespace nesoi
{

class MemberTable;

/// A time that can be left out: a check box, a number and a unit.
class DurationField : public QWidget
{
    Q_OBJECT

public:
    /// seconds: proposed when the user ticks the check box.
    explicit DurationField(double seconds, QWidget *parent = nullptr);

    void setLabel(const QString &label);
    void setJson(const QByteArray &seconds); ///< seconds: a JSON number; null: none.
    [[nodiscard]] QByteArray json() const;

Q_SIGNALS:
    void edited();

private:
    void showUnits();
    void showSeconds(double seconds);

    QCheckBox *m_isSet;
    QDoubleSpinBox *m_number;
    QComboBox *m_unit;
};

/// The form for a host: its addresses and what happens without heartbeats.
class HostForm : public ResourceForm
{
    Q_OBJECT

public:
    explicit HostForm(JsonEditor &json);

protected:
    void showMembers() override;
    void retranslate() override;

private:
    MemberTable *m_endpoints;
    DurationField *m_ttl;
    DurationField *m_reap;
    QCheckBox *m_master;
    FormField *m_endpointsField;
    FormField *m_ttlField;
    FormField *m_reapField;
    FormField *m_masterField;
};

} // namespace nesoi
