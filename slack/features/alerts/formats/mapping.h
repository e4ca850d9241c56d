// A source's mapping, which says where the fields of an event are in any JSON body. See
// docs/reference/configuration.md.
#pragma once

#include <map>
#include <string>
#include <string_view>
#include <vector>

#include "slack/base/json/read_value.h"
#include "slack/features/alerts/formats/event.h"
#include "slack/features/alerts/formats/field.h"

namespace slack::alerts {

inline constexpr std::string_view kSourceKeys = "incident/sources/";

struct Mapping {
  MappedField title{};
  MappedField key{};
  MappedField status{};
  MappedField severity{};
  MappedField description{};
  MappedField url{};
  MappedField runbook_url{};
  MappedField time{};
  MappedField failing_since{};
  MappedField kind{};
  std::multimap<std::string, MappedField> labels{};
  MappedField labels_from{};            // Each rule gives a value for add_labels().
  std::vector<oncall::Matcher> when{};  // It recognizes a body that matches any of these.

  [[nodiscard]] bool recognizes(BodyReader& body) const;
  // Counts only the alternatives that test the field "title".
  [[nodiscard]] bool recognizes_by_title(BodyReader& body) const;
};

[[nodiscard]] std::vector<oncall::Matcher> read_when(const ValueReader& value,
                                                     oncall::RegexBudget& budget);
[[nodiscard]] Mapping read_mapping(const ValueReader& root);

// Without a key in the body, the title and the labels make one.
[[nodiscard]] crdt::Result<AlertEvent> apply_mapping(const Mapping& mapping,
                                                     const nlohmann::json& body);

}  // namespace slack::alerts
