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

crdt::Result<void> plan_key(const std::string& key, const std::string& path,
                            const nlohmann::json& given, const StoredSettings& stored,
                            ApplyPlan& plan) {
  const nlohmann::json value = slack::app_hooks().respelled(key, given);
  if (!value.is_null()) {
    if (const auto valid = check_config_value(key, slack::json_text(value)); !valid) {
      const std::string& message = valid.error().message;
      // For a string, the check would blame the JSON syntax.
      if (message.starts_with("$: expected an object")) {
        return crdt::Error(path + ": expected an object, or null to delete it");
      }
      return crdt::Error(path + (message.starts_with('$') ? message.substr(1) : ": " + message));
    }
  }
  const auto found = stored.find(key);
  const StoredSetting current = found == stored.end() ? StoredSetting{} : found->second;
  if (current.value != value || !current.siblings.is_null()) {
    plan.changes.push_back({key, path, current.value, value});
  }
  return {};
}

crdt::Result<void> plan_family(const slack::SharedKey& family, const nlohmann::json& items,
                               const StoredSettings& stored, bool prune, ApplyPlan& plan) {
  const std::string path = "$." + std::string(family.section);
  if (!items.is_object())
    return crdt::Error(path + ": expected an object with a key for each name");
  std::size_t count = 0;
  for (const auto& item : items.items()) {
    const auto planned = plan_key(std::string(family.key) + item.key(), path + '.' + item.key(),
                                  item.value(), stored, plan);
    if (!planned) return planned;
    if (!item.value().is_null()) ++count;
  }
  for (auto at = stored.lower_bound(family.key);
       at != stored.end() && at->first.starts_with(family.key); ++at) {
    const auto& [key, current] = *at;
    if (current.value.is_null()) continue;
    const std::string name = key.substr(family.key.size());
    if (items.contains(name)) continue;
    const std::string unlisted = std::string(path).append(".").append(name);
    prune ? plan.changes.push_back({key, unlisted, current.value, {}})
          : plan.kept.push_back(unlisted);
    if (!prune) ++count;
  }
  if (count <= family.count_max) return {};
  return crdt::Error(path + ": the cluster would have " + std::to_string(count) +
                     ", and the limit is " + std::to_string(family.count_max));
}

// Families come first, in alphabetical order.
std::vector<slack::SharedKey> apply_sections() {
  std::vector<slack::SharedKey> sections = slack::app_hooks().shared_keys;
  std::erase_if(sections, [](const slack::SharedKey& key) { return key.section.empty(); });
  std::ranges::stable_sort(sections, {}, [](const slack::SharedKey& key) {
    return std::pair(!key.is_family(), key.is_family() ? key.section : std::string_view());
  });
  return sections;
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

// Returns the file with its people as they are stored. They can be new in the same file. A value
// that is already stored stays as it is, even if one of its people is gone.
crdt::Result<nlohmann::json> with_resolved_people(nlohmann::json file,
                                                  const slack::ApplyPreview& stored) {
  slack::ApplyPreview known{file, stored.values, stored.peer, stored.stored};
  for (const auto& person : slack::child(file, "people").items())
    known.values[std::string(slack::users::kPeopleKeys) + person.key()] =
        slack::json_text(person.value());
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
  return {boost::system::in_place_value, std::move(file)};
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

crdt::Result<void> plan_sections(const nlohmann::json& file, const StoredSettings& stored,
                                 bool prune, ApplyPlan& plan) {
  for (const slack::SharedKey& shared : apply_sections()) {
    const nlohmann::json* value = slack::member(file, shared.section);
    if (value == nullptr) continue;
    const auto planned = shared.is_family()
                             ? plan_family(shared, *value, stored, prune, plan)
                             : plan_key(std::string(shared.key), "$." + std::string(shared.section),
                                        *value, stored, plan);
    if (!planned) return planned;
  }
  return {};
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

// Returns why the cluster cannot use the planned values.
crdt::Result<void> review_plan(const nlohmann::json& file, const slack::ApplyPreview& before,
                               const StoredSettings& stored,
                               const std::vector<slack::changes::Rename>& renames,
                               ApplyPlan& plan) {
  slack::ApplyPreview after{file, {}, before.peer, &stored};
  for (const PlannedChange& change : plan.changes)
    after.values[change.key] = slack::json_text(change.after);
  if (after.peer != nullptr) {
    if (const auto done = carry_out_renames(renames, before, after); !done) return done;
    adopt_values(before, after, stored, plan);
    plan.proposal = std::make_shared<slack::changes::Proposal>(before, after, renames);
    after.concerned = plan.proposal->new_values.concerned;
    if (const auto admitted = admit_references(*plan.proposal); !admitted) return admitted;
    std::ranges::move(reference_warnings(*plan.proposal), std::back_inserter(plan.warnings));
    plan.on_call_changes = on_call_changes(*plan.proposal);
    plan.warnings.append_range(plan.on_call_changes);
  }
  crdt::Result<void> result;
  for (const slack::SharedKey& shared : apply_sections()) {
    if (shared.review != nullptr) shared.review(after, plan.warnings);
    if (after.peer == nullptr) continue;
    auto admitted = slack::changes::admit_keys(after, shared);
    if (admitted) admitted = review_mistakes(shared, before, after, renames, plan.warnings);
    if (admitted && shared.admit != nullptr) admitted = shared.admit(after);
    if (!admitted) result = admitted;
  }
  return result;
}

// A rename counts as an edit of the former entry too.
crdt::Result<void> authorize_entry(const slack::SharedKey& shared, const std::string& name,
                                   nlohmann::json after, const StoredSettings& stored,
                                   const slack::AuthorizeEdit& authorize) {
  const auto stored_value = [&](const std::string& one) {
    const auto found = stored.find(std::string(shared.key) + one);
    return found == stored.end() ? nlohmann::json() : found->second.value;
  };
  nlohmann::json before = stored_value(name);
  if (slack::member(after, slack::changes::kRenamedFrom) != nullptr) {
    if (before.is_null()) before = stored_value(slack::changes::renamed_from(after));
    after = slack::changes::value_after_rename(after, before);
  }
  return authorize({shared.key, name, before, after});
}

}  // namespace

crdt::Result<ApplyPlan> plan_apply(const nlohmann::json& given, const StoredSettings& stored,
                                   bool prune, const slack::PeerView* peer) {
  if (const auto valid = check_top_level(given, apply_sections()); !valid) return valid.error();
  ApplyPlan plan;
  nlohmann::json file = given;
  const slack::ApplyPreview before{given, {}, peer, &stored};
  std::vector<slack::changes::Rename> renames;
  if (peer != nullptr) {
    slack::users::SharedReader reader(before);
    auto taken = slack::changes::take_renames(file, reader, plan.warnings);
    if (!taken) return taken.error();
    renames = *std::move(taken);
    auto resolved = with_resolved_people(std::move(file), before);
    if (!resolved) {
      plan.refusal = resolved.error().message;
      return plan;
    }
    file = *std::move(resolved);
  }
  if (const auto planned = plan_sections(file, stored, prune, plan); !planned)
    return planned.error();
  if (const auto admitted = review_plan(file, before, stored, renames, plan); !admitted)
    plan.refusal = admitted.error().message;
  return plan;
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
  const nlohmann::json file = file_with_setting(key, value);
  const auto resolved = with_resolved_people(file, {file, {}, &peer, &stored});
  return resolved ? resolved->front().front() : value;
}

StoredSettings stored_sections(const nlohmann::json& file, const StoredSettings& stored) {
  StoredSettings chosen;
  for (const slack::SharedKey& shared : apply_sections()) {
    if (slack::member(file, shared.section) == nullptr) continue;
    for (const auto& entry : stored) {
      if (shared.covers(entry.first) && !entry.second.value.is_null()) chosen.insert(entry);
    }
  }
  return chosen;
}

StoredSettings stored_entries(const nlohmann::json& file, const StoredSettings& stored) {
  StoredSettings chosen = stored_sections(file, stored);
  for (const slack::SharedKey& shared : apply_sections()) {
    std::erase_if(chosen, [&](const auto& entry) {
      return shared.is_family() && shared.covers(entry.first) &&
             slack::member(slack::child(file, shared.section),
                           entry.first.substr(shared.key.size())) == nullptr;
    });
  }
  return chosen;
}

// Unchanged entries count too, or a manager could test guesses of private values.
crdt::Result<void> authorize_file(const nlohmann::json& file, const StoredSettings& stored,
                                  const slack::PeerView& peer, const std::string& user) {
  const std::vector<slack::SharedKey> sections = apply_sections();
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
  for (const auto& [key, one] : stored) all[key] = nlohmann::json::array({one.value, one.siblings});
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
