#include "node/admin/apply_plan.h"

#include <algorithm>
#include <optional>
#include <set>
#include <tuple>
#include <utility>

#include "node/admin/config_key.h"
#include "slack/base/json/json_reader.h"
#include "slack/base/json/value_reader.h"
#include "slack/base/text/sha256.h"
#include "slack/base/text/typed_text.h"
#include "slack/domain/changes/dependents.h"
#include "slack/domain/changes/key_table.h"
#include "slack/domain/changes/mistakes.h"
#include "slack/domain/changes/running_turn.h"
#include "slack/domain/people/people_list.h"
#include "slack/features.h"

namespace node {
namespace {

using slack::work::Steps;

// Reading this many entries of a file takes as long as a usual step.
constexpr std::size_t kEntriesPerStep = 10;

// Families come first, in alphabetical order.
const std::vector<slack::SharedKey>& apply_sections() {
  static const std::vector<slack::SharedKey> kSections = [] {
    std::vector<slack::SharedKey> sections = slack::app_hooks().shared_keys;
    std::erase_if(sections, [](const slack::SharedKey& key) { return key.section.empty(); });
    std::ranges::stable_sort(sections, {}, [](const slack::SharedKey& key) {
      return std::pair(!key.is_family(), key.is_family() ? key.section : std::string_view());
    });
    return sections;
  }();
  return kSections;
}

crdt::Result<void> check_top_level(const nlohmann::json& file,
                                   const std::vector<slack::SharedKey>& sections) {
  if (!file.is_object()) return crdt::Error("$: expected an object");
  std::optional<crdt::Error> error;
  slack::ValueReader root(file, error);
  for (const slack::SharedKey& shared : sections) std::ignore = root.has(shared.section);
  if (root.has("version") && root["version"].present() && file["version"] != 1) {
    root.fail("version", "this release reads version 1");
  }
  // These are a place for YAML's anchors.
  for (const auto& item : file.items()) {
    if (item.key().starts_with("x-")) std::ignore = root.has(item.key());
  }
  root.refuse_unknown();
  if (error) return *error;
  return {};
}

// Writes the file's people as they are stored. They can be new in the same file. A value that is
// already stored stays as it is, even if one of its people is gone.
crdt::Result<void> resolve_people_in(nlohmann::json& file, const slack::ApplyPreview& stored) {
  slack::ApplyPreview known{file, stored.values, stored.peer, stored.stored};
  for (const auto& person : slack::child(file, "people").items()) {
    std::string key = std::string(slack::users::kPeopleKeys) + person.key();
    if (std::string text = slack::json_text(person.value()); text != stored.value(key))
      known.values[std::move(key)] = std::move(text);
  }
  for (const slack::SharedKey& shared : apply_sections()) {
    const std::string section(shared.section);
    if (shared.resolve == nullptr || !file.contains(section)) continue;
    const auto is_stored = [&](const std::string& name, const nlohmann::json& value) {
      return known.value(std::string(shared.key) + name) == slack::json_text(value);
    };
    nlohmann::json& value = file[section];
    if (!shared.is_family() && is_stored("", value)) continue;
    nlohmann::json unchanged = nlohmann::json::object();
    for (const auto& item : value.items()) {
      if (shared.is_family() && value.is_object() && is_stored(item.key(), item.value()))
        unchanged[item.key()] = std::exchange(item.value(), nullptr);
    }
    if (const auto done = shared.resolve(known, "$." + section, value); !done) return done.error();
    if (!unchanged.empty()) value.update(unchanged);
  }
  return {};
}

void add_differences(const std::string& path, const nlohmann::json& before,
                     const nlohmann::json& after, nlohmann::json& out) {
  if (!before.is_object() || !after.is_object()) {
    if (before != after) out.push_back({{"path", path}, {"before", before}, {"after", after}});
    return;
  }
  std::set<std::string> keys;
  for (const auto* side : {&before, &after}) {
    for (const auto& item : side->items()) keys.insert(item.key());
  }
  for (const std::string& key : keys) {
    add_differences(std::string(path).append(".").append(key), slack::child(before, key),
                    slack::child(after, key), out);
  }
}

// `key` is the one that has the value.
void hide_secrets(const slack::SharedKey& shared, std::string_view key, nlohmann::json& value) {
  if ((value.is_string() || value.is_number()) && shared.is_secret(key)) value = "(hidden)";
  if (!value.is_structured()) return;
  for (const auto& item : value.items()) hide_secrets(shared, item.key(), item.value());
}

// Makes the plan's changes lead to the values that the renames have left. A key that is in no
// section gets no path.
void adopt_values(const slack::ApplyPreview& before, const slack::ApplyPreview& after,
                  const StoredSettings& stored, ApplyPlan& plan) {
  const auto parsed = [](std::string_view text) {
    return slack::parse_json(text).value_or(nullptr);
  };
  std::set<std::string> planned;
  for (PlannedChange& change : plan.changes) {
    change.after = parsed(after.value(change.key));
    planned.insert(change.key);
  }
  std::erase_if(plan.changes, [&](const PlannedChange& change) {
    return change.before == change.after && stored.at(change.key).siblings.is_null();
  });
  for (const auto& [key, text] : after.values) {
    if (text == before.value(key) || planned.contains(key)) continue;
    const auto entry = slack::oncall::entry_at(key);
    plan.changes.push_back(
        {key, entry ? entry->path() : "", parsed(before.value(key)), parsed(text)});
  }
}

// A rename counts as an edit of the former entry too.
crdt::Result<void> authorize_entry(const slack::SharedKey& shared, const std::string& name,
                                   nlohmann::json after, const StoredSettings& stored,
                                   const slack::AuthorizeEdit& authorize) {
  const auto stored_value = [&](const std::string& one) {
    const auto found = stored.find(std::string(shared.key) + one);
    return found == stored.end() ? nlohmann::json() : found->second.value();
  };
  nlohmann::json before = stored_value(name);
  if (slack::member(after, slack::changes::kRenamedFrom) != nullptr) {
    if (before.is_null()) before = stored_value(slack::changes::renamed_from(after));
    after = slack::changes::value_after_rename(after, before);
  }
  return authorize({shared.key, name, before, after});
}

}  // namespace

ApplyPlanner::ApplyPlanner(nlohmann::json given, const StoredSettings& stored, bool prune,
                           const slack::PeerView* peer)
    : file_(std::move(given)),
      stored_(stored),
      prune_(prune),
      before_{file_, {}, peer, &stored},
      after_{file_, {}, peer, &stored} {
  for (const nlohmann::json& section : file_) stage_weight_ += section.size() / kEntriesPerStep;
}

void ApplyPlanner::add_stage(Steps& steps, std::function<void(Steps&)> stage) {
  const auto if_usable = [this, stage = std::move(stage)](Steps& inner) {
    if (is_usable()) stage(inner);
  };
  steps.nest(if_usable, stage_weight_);
}

bool ApplyPlanner::admits(const crdt::Result<void>& result) {
  if (!result) plan.refusal = result.error().message;
  return result.has_value();
}

void ApplyPlanner::add_steps(Steps& steps) {
  if (const auto valid = check_top_level(file_, apply_sections()); !valid) {
    error = valid.error();
    return;
  }
  if (before_.peer != nullptr) {
    add_stage(steps, [this](Steps&) { take_renames(); });
    add_stage(steps, [this](Steps&) { std::ignore = admits(resolve_people_in(file_, before_)); });
  }
  add_stage(steps, [this](Steps& inner) {
    for (const slack::SharedKey& shared : apply_sections()) plan_section(inner, shared);
  });
  add_stage(steps, [this](Steps&) { propose(); });
  if (before_.peer != nullptr) {
    add_stage(steps, [this](Steps& inner) {
      plan.warnings.append_range(reference_warnings(*plan.proposal));
      add_on_call_changes(inner, *plan.proposal, plan.on_call_changes);
      inner.then([this] { plan.warnings.append_range(plan.on_call_changes); });
    });
  }
  add_stage(steps, [this](Steps& inner) {
    for (const slack::SharedKey& shared : apply_sections()) review_section(inner, shared);
  });
}

void ApplyPlanner::take_renames() {
  slack::users::SharedReader reader(before_);
  auto taken = slack::changes::take_renames(file_, reader, plan.warnings);
  if (taken) {
    renames_ = *std::move(taken);
  } else {
    error = taken.error();
  }
}

void ApplyPlanner::plan_section(Steps& steps, const slack::SharedKey& shared) {
  const nlohmann::json* value = slack::member(file_, shared.section);
  if (value == nullptr) return;
  const std::string path = "$." + std::string(shared.section);
  if (!shared.is_family())
    return steps.then([=, this, &shared] { plan_key(std::string(shared.key), path, *value); });
  steps.repeat([=, this, &shared, item = value->begin()]() mutable {
    if (!error && !value->is_object())
      error = crdt::Error(crdt::concat(path, ": ", kExpectedNamedEntries));
    for (std::size_t i = 0; i < kEntriesPerStep && !error && item != value->end(); ++i, ++item)
      plan_key(std::string(shared.key) + item.key(), path + '.' + item.key(), *item);
    if (!error && item == value->end()) plan_unlisted(shared, *value);
    return error || item == value->end();
  });
}

void ApplyPlanner::plan_key(const std::string& key, const std::string& path,
                            const nlohmann::json& given) {
  if (error) return;
  const nlohmann::json value = slack::app_hooks().respelled(key, given);
  const std::string text = slack::json_text(value);
  if (const auto valid = value.is_null() ? crdt::Result<void>() : check_config_value(key, text);
      !valid) {
    const std::string& message = valid.error().message;
    // For a string, the check would blame the JSON syntax.
    error =
        crdt::Error(path + (message.starts_with("$: expected an object")
                                ? ": expected an object, or null to delete it"
                                : (message.starts_with('$') ? message.substr(1) : ": " + message)));
    return;
  }
  plan.listed.insert(key);
  const auto found = stored_.find(key);
  const bool has_siblings = found != stored_.end() && !found->second.siblings.is_null();
  if (!has_siblings && before_.value(key) == text) return;
  nlohmann::json current = found == stored_.end() ? nlohmann::json() : found->second.value();
  if (has_siblings || current != value)
    plan.changes.push_back({key, path, std::move(current), value});
}

void ApplyPlanner::plan_unlisted(const slack::SharedKey& family, const nlohmann::json& items) {
  const std::string path = "$." + std::string(family.section);
  std::size_t count = 0;
  for (const nlohmann::json& item : items) count += item.is_null() ? 0U : 1U;
  for (auto at = stored_.lower_bound(family.key);
       at != stored_.end() && at->first.starts_with(family.key); ++at) {
    const auto& [key, current] = *at;
    const std::string_view name = std::string_view(key).substr(family.key.size());
    if (!current.is_set() || items.contains(name)) continue;
    std::string unlisted = crdt::concat(path, ".", name);
    prune_ ? plan.changes.push_back({key, std::move(unlisted), current.value(), {}})
           : plan.kept.push_back(std::move(unlisted));
    if (!prune_) ++count;
  }
  if (count <= family.count_max) return;
  error = crdt::Error(path + ": the cluster would have " + std::to_string(count) +
                      ", and the limit is " + std::to_string(family.count_max));
}

void ApplyPlanner::propose() {
  for (const PlannedChange& change : plan.changes)
    after_.values[change.key] = slack::json_text(change.after);
  if (after_.peer == nullptr || !admits(carry_out_renames(renames_, before_, after_))) return;
  adopt_values(before_, after_, stored_, plan);
  plan.proposal = std::make_shared<slack::changes::Proposal>(before_, after_, renames_);
  after_.concerned = plan.proposal->new_values.concerned;
  std::ignore = admits(admit_references(*plan.proposal));
}

// Of several refusals, the last one counts.
void ApplyPlanner::review_section(Steps& steps, const slack::SharedKey& shared) {
  if (shared.review != nullptr)
    steps.nest([this, &shared](Steps& inner) { shared.review(inner, after_, plan.warnings); });
  if (after_.peer == nullptr) return;
  const auto admit = [this, &shared] {
    if (admits(slack::changes::admit_keys(after_, shared)) &&
        admits(review_mistakes(shared, before_, after_, renames_, plan.warnings)) &&
        shared.admit != nullptr)
      std::ignore = admits(shared.admit(after_));
  };
  steps.then(admit, shared.admit != nullptr ? stage_weight_ : 1);
}

crdt::Result<ApplyPlan> plan_apply(const nlohmann::json& given, const StoredSettings& stored,
                                   bool prune, const slack::PeerView* peer) {
  ApplyPlanner planner(given, stored, prune, peer);
  Steps steps;
  planner.add_steps(steps);
  steps.run_all();
  if (planner.error) return *planner.error;
  return std::move(planner.plan);
}

nlohmann::json file_with_setting(const std::string& key, const nlohmann::json& value) {
  nlohmann::json file;
  const slack::SharedKey* shared = slack::app_hooks().find(key);
  if (shared == nullptr || shared->section.empty()) return file;
  nlohmann::json& section = file[std::string(shared->section)];
  (shared->is_family() ? section[key.substr(shared->key.size())] : section) = value;
  return file;
}

nlohmann::json resolved_setting(const std::string& key, const nlohmann::json& value,
                                const StoredSettings& stored, const slack::PeerView& peer) {
  nlohmann::json file = file_with_setting(key, value);
  return resolve_people_in(file, {file, {}, &peer, &stored}) ? file.front().front() : value;
}

StoredSettings stored_sections(const nlohmann::json& file, const StoredSettings& stored) {
  StoredSettings chosen;
  for (const slack::SharedKey& shared : apply_sections()) {
    if (slack::member(file, shared.section) == nullptr) continue;
    for (const auto& entry : stored) {
      if (shared.covers(entry.first) && entry.second.is_set()) chosen.insert(entry);
    }
  }
  return chosen;
}

StoredSettings stored_entries(const nlohmann::json& file, const StoredSettings& stored) {
  StoredSettings chosen;
  const auto add = [&](const std::string& key) {
    const auto found = stored.find(key);
    if (found != stored.end() && found->second.is_set()) chosen.insert(*found);
  };
  for (const slack::SharedKey& shared : apply_sections()) {
    const nlohmann::json* section = slack::member(file, shared.section);
    if (section == nullptr) continue;
    if (!shared.is_family()) add(std::string(shared.key));
    if (!shared.is_family() || !section->is_object()) continue;
    for (const auto& item : section->items()) add(std::string(shared.key) + item.key());
  }
  return chosen;
}

// Unchanged entries count too, or a manager could test guesses of private values.
crdt::Result<void> authorize_file(const nlohmann::json& file, const StoredSettings& stored,
                                  const slack::PeerView& peer, const std::string& user) {
  const std::vector<slack::SharedKey>& sections = apply_sections();
  if (user.empty() || !file.is_object() || file.empty())
    return crdt::Error("only an operator or a team's manager can change settings");
  for (const auto& section : file.items()) {
    const auto shared = std::ranges::find(sections, section.key(), &slack::SharedKey::section);
    if (shared == sections.end() || shared->authorize == nullptr || !section.value().is_object() ||
        section.value().empty())
      return crdt::Error("only an operator can change " + slack::quote_typed(section.key()));
    const slack::AuthorizeEdit authorize = shared->authorize(peer, user);
    for (const auto& item : section.value().items()) {
      const auto allowed = authorize_entry(*shared, item.key(), item.value(), stored, authorize);
      if (!allowed)
        return crdt::Error("$." + section.key() + '.' + item.key() + ": " +
                           allowed.error().message);
    }
  }
  return {};
}

std::string settings_version(const StoredSettings& stored) {
  nlohmann::json all = nlohmann::json::object();
  for (const auto& [key, one] : stored)
    all[key] = nlohmann::json::array({one.value(), one.siblings});
  return slack::sha256_hex(slack::json_text(all)).substr(0, 32);
}

nlohmann::json differences(const PlannedChange& change) {
  nlohmann::json out = nlohmann::json::array();
  add_differences(change.path, change.before, change.after, out);
  for (const slack::SharedKey& shared : slack::app_hooks().shared_keys) {
    if (shared.is_secret == nullptr || !shared.covers(change.key)) continue;
    for (nlohmann::json& difference : out) {
      const std::string path = difference["path"];
      for (const char* side : {"before", "after"})
        hide_secrets(shared, path.substr(path.rfind('.') + 1), difference[side]);
    }
  }
  return out;
}

}  // namespace node
