#include "simulation/long_run/story/rename.h"

#include <algorithm>
#include <set>

#include "slack/base/json/json_reader.h"

namespace simulation::long_run {
namespace {

void replace_references(nlohmann::json& value, const std::string& from, const std::string& to) {
  static const std::set<std::string> kReferences{"fallback", "next",     "page",
                                                 "policy",   "schedule", "service"};
  if (!value.is_structured()) return;
  for (const auto& item : value.items()) {
    if (item.value() == from && kReferences.contains(item.key())) item.value() = to;
    if (item.key() == "services" && item.value().is_array())
      std::replace(item.value().begin(), item.value().end(), nlohmann::json(from),
                   nlohmann::json(to));
    if (item.key() != "match") replace_references(item.value(), from, to);
  }
}

}  // namespace

nlohmann::json with_renamed(nlohmann::json setup, const std::string& entry,
                            const std::string& name) {
  const std::string section = entry.substr(0, entry.find('/'));
  const std::string former = entry.substr(entry.find('/') + 1);
  const nlohmann::json& entries = slack::child(setup, section);
  if (slack::member(entries, former) == nullptr || entries.contains(name)) return setup;
  setup[section][name] = setup[section][former];
  setup[section].erase(former);
  replace_references(setup, former, name);
  return setup;
}

}  // namespace simulation::long_run
