#include "simulation/report/divergence.h"

#include "slack/runtime/feature/documents.h"

#include <algorithm>
#include <set>
#include <utility>

namespace simulation {
namespace {

std::string node_label(std::size_t node) {
  return std::string("node ") + static_cast<char>('a' + node);
}

// Whether the field is an idempotency marker or tracks messages sent to Slack. Users do not see
// these.
bool is_bookkeeping(const std::string& field) {
  return slack::documents::kBoard.has(field) || slack::documents::kNotices.has(field) ||
         field.contains(" h/");
}

bool sooner(const Divergence& a, const Divergence& b) {
  return std::pair(is_bookkeeping(a.field), a.at) < std::pair(is_bookkeeping(b.field), b.at);
}

// An intent is written before a call to Slack and removed after it, so its removal is not a loss.
bool is_intent(const std::string& field) {
  return field.contains(" b/intent/") || slack::documents::kNotices.has(field);
}

std::string value_in(const Diagram::Fields& fields, const std::string& field) {
  const auto found = fields.find(field);
  return found == fields.end() ? "" : found->second;
}

// The fields on which stores differ.
std::set<std::string> differing(const std::vector<Diagram::Fields>& stores) {
  std::set<std::string> fields;
  for (const Diagram::Fields& store : stores) {
    for (const auto& [field, value] : store) {
      const bool alike = std::all_of(stores.begin(), stores.end(),
                                     [&, &key = field, &held = value](const auto& other) {
                                       return value_in(other, key) == held;
                                     });
      if (!alike) fields.insert(field);
    }
  }
  return fields;
}

// Finds two stores that differ on `field` at the end, and since when the stores have differed.
std::optional<Divergence> of_field(const Diagram& diagram, const std::string& field) {
  std::vector<std::string> values;
  for (const Diagram::Fields& store : diagram.stores) values.push_back(value_in(store, field));
  const auto other = std::find_if(values.begin(), values.end(),
                                  [&](const auto& value) { return value != values.front(); });
  if (other == values.end()) return std::nullopt;
  const auto right = static_cast<std::size_t>(other - values.begin());
  Divergence found{{},
                   "These two stores differ from this point until the end of the run.",
                   field,
                   node_label(0),
                   values.front(),
                   node_label(right),
                   *other};
  const auto& changes = diagram.changes();
  for (auto change = changes.rbegin(); change != changes.rend(); ++change) {
    if (change->field != field) continue;
    const auto differ = [&] {
      return std::any_of(values.begin(), values.end(),
                         [&](const auto& value) { return value != values.front(); });
    };
    if (!differ()) break;
    found.at = change->at;
    values[change->node] = change->before;
  }
  return found;
}

// Returns the first change that removed a value, among the changes with this `after_restart`.
std::optional<Divergence> first_taken_away(const Diagram& diagram, bool after_restart) {
  const auto& changes = diagram.changes();
  const auto taken = std::find_if(changes.begin(), changes.end(), [&](const DiagramChange& change) {
    return change.after_restart == after_restart && change.after.empty() &&
           !is_bookkeeping(change.field) && !is_intent(change.field);
  });
  if (taken == changes.end()) return std::nullopt;
  const std::string name = node_label(taken->node);
  const char* why = after_restart ? "The node restarted without this value."
                                  : "This value was removed and not replaced.";
  return Divergence{taken->at,       why,         taken->field, name + " before", taken->before,
                    name + " after", taken->after};
}

std::optional<Divergence> longest_apart(const Diagram& diagram) {
  std::map<std::string, std::vector<std::string>> held;  // By field and node.
  std::map<std::string, Divergence> apart;               // By field: its current divergence.
  std::optional<Divergence> longest;
  Duration most{};
  for (const DiagramChange& change : diagram.changes()) {
    if (is_bookkeeping(change.field)) continue;
    std::vector<std::string>& values = held[change.field];
    values.resize(diagram.stores.size());
    values[change.node] = change.after;
    const auto other = std::find_if(values.begin(), values.end(),
                                    [&](const auto& value) { return value != change.after; });
    const auto since = apart.find(change.field);
    if (other != values.end() && since == apart.end()) {
      apart[change.field] = {
          change.at,    "Every store agrees in the end. This path differed for the longest time.",
          change.field, node_label(change.node),
          change.after, node_label(static_cast<std::size_t>(other - values.begin())),
          *other};
    } else if (other == values.end() && since != apart.end()) {
      if (change.at - since->second.at > most) longest = since->second;
      most = std::max<Duration>(most, change.at - since->second.at);
      apart.erase(since);
    }
  }
  return longest;
}

std::optional<Divergence> at_the_end(const Diagram& diagram) {
  std::optional<Divergence> first;
  for (const std::string& field : differing(diagram.stores)) {
    auto found = of_field(diagram, field);
    if (found && (!first || sooner(*found, *first))) first = std::move(found);
  }
  return first;
}

}  // namespace

std::optional<Divergence> first_divergence(const Diagram& diagram) {
  if (auto found = at_the_end(diagram)) return found;
  if (auto found = first_taken_away(diagram, false)) return found;
  if (auto found = first_taken_away(diagram, true)) return found;
  return longest_apart(diagram);
}

}  // namespace simulation
