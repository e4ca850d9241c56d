// A source's mapping, which says where the fields of an event are in any JSON body. See
// docs/reference/configuration.md.
#pragma once

#include <map>
#include <string>
#include <string_view>
#include <vector>

#include "slack/base/json/read_value.h"
#include "slack/features/alerts/formats/event.h"

namespace slack::alerts {

inline constexpr std::string_view kSourceKeys = "incident/sources/";

struct MappedField {
  // Texts with placeholders such as "${monitor.name}". The first in which all have a value is used.
  std::vector<std::string> templates{};
  // Replacements for the result, by its lower-case form. "*" stands for any other.
  std::map<std::string, std::string> map{};
};

struct Mapping {
  MappedField title{};
  MappedField key{};
  MappedField status{};
  MappedField severity{};
  MappedField description{};
  MappedField url{};
  MappedField time{};
  std::map<std::string, MappedField> labels{};
  std::vector<std::string> label_paths{};  // Of objects or lists, for add_labels().
  // A built-in source can add what no placeholder expresses.
  void (*complete)(const nlohmann::json& body, AlertEvent& event) = nullptr;
};

[[nodiscard]] Mapping read_mapping(const ValueReader& root);

// Without a key in the body, the title and the labels make one.
[[nodiscard]] crdt::Result<AlertEvent> apply_mapping(const Mapping& mapping,
                                                     const nlohmann::json& body);

}  // namespace slack::alerts
