#include "simulation/check/history.h"

#include "slack/fake/workspace.h"

namespace simulation {

History::History(const Plan& plan, const Details& details) {
  for (std::size_t command = 0; command < plan.commands.size(); ++command) {
    const auto found =
        details.find(slack::fake::SlackWorkspace::request_id(plan.commands[command].trigger));
    if (found == details.end()) continue;
    const std::string key =
        slack::fake::SlackWorkspace::document_key(plan.commands[command].channel);
    for (const slack::incident::Detail& detail : found->second) {
      for (const slack::incident::FieldChange& change : detail.changes) {
        auto& [writer, olds] = values_[key][change.dot];
        writer = command;
        contents_.emplace(key, change.path, change.value);
        for (const slack::incident::OldValue& old_value : change.old_values) {
          olds.push_back(old_value.dot);
          replaced_[{key, old_value.dot}].insert(change.dot);
        }
      }
    }
  }
}

bool History::written(const std::string& document, const crdt::Dot& dot) const {
  const auto values = values_.find(document);
  return values != values_.end() && values->second.contains(dot);
}

const std::set<crdt::Dot>& History::replacements_of(const std::string& document,
                                                    const crdt::Dot& dot) const {
  static const std::set<crdt::Dot> kNone;
  const auto found = replaced_.find({document, dot});
  return found == replaced_.end() ? kNone : found->second;
}

std::vector<crdt::Dot> History::live_dots(const std::string& document) const {
  std::vector<crdt::Dot> dots;
  const auto values = values_.find(document);
  if (values == values_.end()) return dots;
  for (const auto& [dot, value] : values->second) {
    if (replacements_of(document, dot).empty()) dots.push_back(dot);
  }
  return dots;
}

// Whether `dot` replaced a value of `command`, directly or transitively.
bool History::descends(const Values& values, const crdt::Dot& dot, std::size_t command) const {
  std::set<crdt::Dot> seen;
  std::vector<crdt::Dot> open = values.at(dot).second;
  while (!open.empty()) {
    const crdt::Dot next = open.back();
    open.pop_back();
    const auto value = values.find(next);
    if (value == values.end() || !seen.insert(next).second) continue;
    if (value->second.first == command) return true;
    open.insert(open.end(), value->second.second.begin(), value->second.second.end());
  }
  return false;
}

bool History::saw(const std::string& document, const crdt::Dot& dot, std::size_t command) const {
  const auto values = values_.find(document);
  return values != values_.end() && values->second.contains(dot) &&
         descends(values->second, dot, command);
}

std::optional<std::size_t> History::writer(const std::string& document,
                                           const crdt::Dot& dot) const {
  if (!written(document, dot)) return std::nullopt;
  return values_.at(document).at(dot).first;
}

std::map<std::size_t, bool> History::applied_twice() const {
  std::map<std::size_t, bool> commands;
  for (const auto& [document, values] : values_) {
    for (const auto& [dot, value] : values) {
      bool& twice = commands[value.first];
      twice = twice || descends(values, dot, value.first);
    }
  }
  return commands;
}

std::vector<std::pair<std::size_t, std::size_t>> History::replacements() const {
  std::vector<std::pair<std::size_t, std::size_t>> pairs;
  for (const auto& [document, values] : values_) {
    for (const auto& [dot, value] : values) {
      for (const crdt::Dot& old : value.second) {
        const auto found = values.find(old);
        if (found != values.end()) pairs.emplace_back(value.first, found->second.first);
      }
    }
  }
  return pairs;
}

}  // namespace simulation
