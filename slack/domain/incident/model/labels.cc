#include "slack/domain/incident/model/labels.h"

#include "crdt/document/path.h"
#include "slack/base/markup/markup.h"
#include "slack/base/markup/mrkdwn.h"
#include "slack/base/text/ascii.h"
#include "slack/domain/incident/model/field.h"
#include "slack/domain/incident/settings/fields.h"
#include "slack/runtime/feature/packed.h"
#include "slack/runtime/feature/shared_config.h"

#include <set>
#include <sstream>

namespace slack::incident {
namespace {

constexpr std::string_view kInheritedLabelsPath = "i/inherited/labels";
// Any two values fit, and all labels together fit into one leaf.
constexpr std::size_t kInheritedValuesBytesMax = 2 * kLabelValueCharsMax + 1;

std::string joined_values(const std::string& a, const std::string& b) {
  std::set<std::string> values;
  std::istringstream lines(a + '\n' + b);
  for (std::string line; std::getline(lines, line);) values.insert(line);
  std::string all;
  for (const std::string& value : values) {
    std::string longer = all.empty() ? value : crdt::concat(all, "\n", value);
    if (longer.size() > kInheritedValuesBytesMax) break;
    all = std::move(longer);
  }
  return all;
}

}  // namespace

std::string Inheritance::service_of(std::string_view alert_service, const Labels& alert_labels) {
  if (!alert_service.empty()) return std::string(alert_service);
  std::string name = to_lower(trim(label_value(alert_labels, "service")));
  return is_setting_name(name) ? name : "";
}

// A value that is too long is left out, because a part of it could match the wrong playbook.
void Inheritance::add_alert(std::string_view alert_service, const Labels& alert_labels) {
  Inheritance own{service_of(alert_service, alert_labels)};
  for (const auto& [name, value] : joined_labels(alert_labels)) {
    const std::string lower = to_lower(name);
    const auto checked = checked_label_value({}, lower, value);
    if (checked && !checked->empty() && checked->size() <= kLabelValueCharsMax)
      own.labels.emplace(lower, *checked);
  }
  join(own);
}

void Inheritance::join(const Inheritance& other) {
  if (service.empty()) service = other.service;
  for (const auto& [name, value] : other.labels) {
    const auto known = labels.find(name);
    if (known == labels.end() && labels.size() < kIncidentLabelsMax) labels.emplace(name, value);
    if (known != labels.end() && known->second != value)
      known->second = joined_values(known->second, value);
  }
}

std::string Inheritance::agreed(const std::string& name) const {
  const auto found = labels.find(name);
  return found == labels.end() || found->second.contains('\n') ? "" : found->second;
}

Inheritance read_inheritance(const crdt::Document& document) {
  Inheritance all{std::string(read_field(document, kInheritedServicePath).value())};
  for (const crdt::Leaf& leaf : document.at(kInheritedLabelsPath))
    all.join({"", unpack<LabelValues>(leaf.value)});
  return all;
}

Inheritance read_inheritance(const crdt::Edit& edit) {
  Inheritance all = read_inheritance(edit.document());
  if (const crdt::Leaf* own = edit.written(kInheritedServicePath)) all.service = own->value;
  if (const crdt::Leaf* own = edit.written(kInheritedLabelsPath))
    all.labels = unpack<LabelValues>(own->value);
  return all;
}

bool inherit(crdt::Edit& edit, const Inheritance& more) {
  const Inheritance before = read_inheritance(edit);
  Inheritance after = before;
  after.join(more);
  if (after.service != before.service) edit.write(kInheritedServicePath, after.service);
  if (after.labels != before.labels) edit.write(kInheritedLabelsPath, pack(after.labels));
  return after != before;
}

std::string_view read_service_name(const crdt::Document& document) {
  const Field own = read_field(document, FieldId{FieldKind::kService}.path());
  return (own.shown != nullptr ? own : read_field(document, kInheritedServicePath)).value();
}

LabelValues read_own_labels(const crdt::Document& document) {
  LabelValues labels;
  crdt::for_each_below(document, "i/label", [&](const auto& path, auto leaves, auto name) {
    labels.emplace(name, unescape(read_field(document, path, leaves).value()));
  });
  return labels;
}

LabelValues read_labels(const crdt::Document& document) {
  LabelValues labels = read_own_labels(document);
  const Inheritance inherited = read_inheritance(document);
  for (const auto& [name, values] : inherited.labels) labels.emplace(name, inherited.agreed(name));
  std::erase_if(labels, [](const auto& label) { return label.second.empty(); });
  return labels;
}

}  // namespace slack::incident
