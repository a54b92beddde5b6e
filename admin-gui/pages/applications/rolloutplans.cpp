// SPDX-FileCopyrightText: 2026 The Nesoi authors
// SPDX-License-Identifier: Apache-2.0

#include "pages/applications/rolloutplans.h"

#include "client/catalog/catalog.h"
#include "config/secretreferences.h"
#include "resource/application.h"
#include "shell/look/boxes.h"
#include "shell/look/label.h"

#include <QComboBox>
#include <QLineEdit>
#include <QSpinBox>

#include <algorithm>
#include <set>

namespace nesoi
{

using namespace Qt::StringLiterals;

namespace
{

/// The fields for the parameters of a start.
class RolloutFields : public QWidget
{
public:
    explicit RolloutFields(const QList<HostRow> &instances)
    {
        std::set<QByteArray> labels;
        for (const HostRow &host : instances)
            labels.insert(host.labels.begin(), host.labels.end());
        //: In a list of labels of instances: the rollout begins with no special label.
        m_label->addItem(RolloutPlans::tr("any"));
        for (const QByteArray &label : labels)
            m_label->addItem(QString::fromUtf8(label), label);
        m_label->setSizeAdjustPolicy(QComboBox::AdjustToMinimumContentsLengthWithIcon);
        const auto showDefault
            = [this] { m_steps->setPlaceholderText(m_label->currentIndex() > 0 ? u"100%"_s : u"1,25%,100%"_s); };
        connect(m_label, &QComboBox::currentIndexChanged, this, showDefault);
        showDefault();
        m_bake->setRange(0, int(Rollout::maxDuration / 1'000'000));
        m_bake->setValue(30);
        m_timeout->setRange(1, m_bake->maximum());
        m_timeout->setValue(int(Rollout::defaultTimeout / 1'000'000));
        auto *row = boxRow(12, {}, this);
        const auto add = [this, row](QWidget *field, const QString &name, const QString &text, const QString &help) {
            auto *title = new Label(Label::Rank::Body, this);
            title->setText(text);
            title->setBuddy(field);
            field->setObjectName(name);
            field->setToolTip(help);
            row->addLayout(boxColumn(4, {{title, 1}, field}), 1);
        };
        add(m_steps, u"steps"_s, RolloutPlans::tr("Steps"),
            RolloutPlans::tr(
                "How many instances have the change after each step, as increasing counts or percentages."));
        add(m_label, u"label"_s, RolloutPlans::tr("Canary label"),
            RolloutPlans::tr("The instances with this label get the change first."));
        //: How long the instances of a rollout's step must stay healthy.
        add(m_bake, u"bake"_s, RolloutPlans::tr("Bake time in seconds"),
            RolloutPlans::tr("How long the instances of a step must stay healthy."));
        add(m_timeout, u"timeout"_s, RolloutPlans::tr("Timeout in seconds"),
            RolloutPlans::tr("How long an instance may take to become healthy with the change."));
    }

    [[nodiscard]] ApiRequest::Query query() const
    {
        ApiRequest::Query query{{"bake", QByteArray::number(m_bake->value())},
                                {"timeout", QByteArray::number(m_timeout->value())}};
        if (const QString steps = m_steps->text().remove(u' '); !steps.isEmpty())
            query.append({"steps", steps.toUtf8()});
        if (m_label->currentIndex() > 0)
            query.append({"label", m_label->currentData().toByteArray()});
        return query;
    }

private:
    QLineEdit *m_steps = new QLineEdit(this);
    QComboBox *m_label = new QComboBox(this);
    QSpinBox *m_bake = new QSpinBox(this);
    QSpinBox *m_timeout = new QSpinBox(this);
};

/// Returns the names of the members that differ, apart from the file, its values and its pins.
QStringList changedOtherMembers(const QByteArray &before, const QByteArray &after)
{
    const auto one = parseStrictJson(asStd(before));
    const auto other = parseStrictJson(asStd(after));
    if (!one || !other)
        return {};
    QStringList names;
    for (const ConfigValue *document : {&*one, &*other}) {
        for (const ConfigValue &member : document->children) {
            const ConfigValue *counterpart = (document == &*one ? *other : *one).find(member.key);
            if (!counterpart || !haveSameValues(member, *counterpart))
                names << QString::fromStdString(member.key);
        }
    }
    names.removeDuplicates();
    for (const QString &carried : {u"config"_s, u"config_file"_s, u"name"_s, u"updated_at"_s})
        names.removeAll(carried);
    names.removeAll(QString::fromUtf8(QByteArrayView(secretPinsMember)));
    return names;
}

/// Returns the parameters for the pins that a rollout changes, because its body is only the file.
ApiRequest::Query changedPins(const QByteArray &before, const QByteArray &after)
{
    const auto base = parseStrictJson(asStd(before));
    const auto candidate = parseStrictJson(asStd(after));
    if (!base || !candidate)
        return {};
    SecretPins stored = secretPinsOf(*base);
    const SecretNames referred = secretsReferredBy(*candidate);
    ApiRequest::Query query;
    for (const auto &[name, version] : secretPinsOf(*candidate)) {
        if (referred.contains(name) && stored[name] != version)
            query.append({"pin", toByteArray(name) + ':' + toByteArray(version)});
    }
    return query;
}

bool triesCandidate(const HostRow &host, const Rollout &rollout)
{
    const ApplicationUse *use = host.useOf(rollout.candidate.path.name());
    return use && use->version == rollout.startedAt;
}

/// action: the last part of the route.
Plan endRolloutPlan(const Rollout &rollout, const char *action, const QByteArray &text, const ResourceSnapshot &seen)
{
    Plan plan = writePlan(rollout.candidate.path, text, seen);
    plan.decide = [text](const PlanStep &step) { step.write(text); }; // The version is the only condition.
    plan.isIndivisible = true;
    plan.request
        = [path = QByteArray(rollout.path().text() + '/' + action), version = rollout.version()](const PlanItem &) {
              return ApiRequest{.method = ApiRequest::Method::Post, .path = path, .query = {{"version", version}}};
          };
    plan.doneText = [](int) { return QString(); }; // The tab says what becomes of it.
    return plan;
}

} // namespace

Plan RolloutPlans::start(const PageContext &context, const ResourcePath &application, const QByteArray &document,
                         const ResourceSnapshot &seen)
{
    const QList<HostRow> instances = instancesOf(context.catalog.hosts(), application.name());
    const bool knowsHosts = context.catalog.progress().isComplete && context.client.readable("/srv") == Readable::All;
    const bool hasNoInstance = knowsHosts && std::ranges::none_of(instances, &HostRow::isAlive);
    auto *fields = new RolloutFields(instances);
    Plan plan = writePlan(application, document, seen);
    plan.title = tr("Roll out the change of %1").arg(QString::fromLatin1(application.name()));
    plan.button = tr("Start Rollout");
    plan.doneText = [](int) { return QString(); };
    plan.options = fields;
    plan.notes << tr("Canary instances get the change first. If an instance fails, the cluster rolls the change back.");
    if (const auto file = storedFile(document); file && file->source != EffectiveFile::Source::File)
        plan.notes << tr("A rollout distributes a file, so the configuration will be stored as a JSON file.");
    plan.decide = [document, seen, hasNoInstance](const PlanStep &step) {
        if (step.now().text != seen.text)
            step.refuse(tr("The application was changed elsewhere. Merge that change in the editor first."));
        else if (const QStringList others = changedOtherMembers(seen.text, document); !others.isEmpty())
            //: %1: names of members of a JSON document.
            step.refuse(
                tr("A rollout changes only the configuration. Undo your changes to %1, or save without a rollout.")
                    .arg(others.join(u", "_s)));
        else if (hasNoInstance)
            step.refuse(tr("No running instance can try the change. Start one, or save without a rollout."));
        else
            step.write(document);
    };
    plan.request = [fields](const PlanItem &item) {
        const ConfigFile file = storedFile(item.text).value_or(EffectiveFile()).file;
        return ApiRequest{.method = ApiRequest::Method::Post,
                          .path = item.path.part(ResourceKind::Rollout).text(),
                          .query = fields->query() << changedPins(item.before.text, item.text)
                                                   << std::pair("format"_ba, toByteArray(formatName(file.format))),
                          .body = toByteArray(file.bytes()),
                          .ifMatch = item.before.etag};
    };
    return plan;
}

Plan RolloutPlans::promote(const Rollout &rollout, const QByteArray &candidate, const ResourceSnapshot &now)
{
    Plan plan = endRolloutPlan(rollout, "promote", candidate, now);
    plan.title = tr("Promote the rollout of %1").arg(QString::fromLatin1(rollout.candidate.path.name()));
    //: Ends a rollout early and gives its change to all instances.
    plan.button = tr("Promote");
    plan.reaches = [rollout](const HostRow &host) { return !triesCandidate(host, rollout); };
    plan.notes << tr("All instances get the change at once. It will no longer be rolled back if one of them fails.");
    return plan;
}

Plan RolloutPlans::abort(const Rollout &rollout, const QByteArray &candidate, const ResourceSnapshot &now)
{
    // The instances go from the candidate to the application.
    Plan plan = endRolloutPlan(rollout, "abort", now.text, {candidate, now.etag});
    plan.title = tr("Abort the rollout of %1").arg(QString::fromLatin1(rollout.candidate.path.name()));
    plan.button = tr("Abort Rollout");
    plan.reaches = [rollout](const HostRow &host) { return triesCandidate(host, rollout); };
    plan.notes << tr("Only the instances that are trying the change are rolled back. The application stays as it is.");
    if (rollout.maxUnavailable) // Compat(0.2.0): without it, all instances return at once.
        plan.notes << tr("Healthy instances are rolled back in batches, so that the service stays available.");
    return plan;
}

} // namespace nesoi
