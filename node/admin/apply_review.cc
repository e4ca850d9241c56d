#include "node/admin/apply_review.h"

#include <algorithm>

#include "slack/base/json/json_reader.h"
#include "slack/domain/changes/dependents.h"
#include "slack/domain/changes/managers.h"

namespace node {
namespace {

constexpr std::size_t kListedEffectsMax = 50;
constexpr std::size_t kRefusedEffectsMax = 5;

// False for an entry that only follows a rename.
bool is_asked_for(const PlannedChange& change, const ApplyPlan& plan) {
  const auto entry = slack::oncall::entry_at(change.key);
  return !change.path.empty() &&
         (!entry || change.after.is_null() || plan.proposal->is_in_file(*entry));
}

// Returns the changes as people see them: a rename is one change, and name histories are none.
std::vector<std::pair<PlannedChange, std::string>> with_former_keys(const ApplyPlan& plan) {
  const auto& renames = plan.proposal->renames;
  std::vector<std::pair<PlannedChange, std::string>> shown;
  for (PlannedChange change : plan.changes) {
    std::string former_key = change.key;
    for (const slack::changes::Rename& rename : renames) {
      if (change.key == rename.from.key()) change.path.clear();
      if (change.key != rename.to.key()) continue;
      former_key = rename.from.key();
      change.before = plan.proposal->before.reader().json(rename.from.family, rename.from.name);
    }
    if (!change.path.empty()) shown.emplace_back(std::move(change), std::move(former_key));
  }
  return shown;
}

// Returns who has stored the key's value in the console, or "".
std::string console_author_of(const std::string& key, const StoredSettings& stored) {
  const auto found = stored.find(key);
  if (found == stored.end() || !found->second.set_by.ends_with(kConsoleAuthorSuffix)) return "";
  const std::string& author = found->second.set_by;
  return author.substr(0, author.size() - kConsoleAuthorSuffix.size());
}

// A file that nobody has updated must not let someone back in.
crdt::Result<void> refuse_unmeant_returns(const ApplyPlan& plan, const StoredSettings& stored) {
  for (const PlannedChange& change : plan.changes) {
    const nlohmann::json& left = slack::child(change.before, "deactivated");
    if (!change.key.starts_with(slack::oncall::kPeopleKeys) || left.is_null() ||
        !change.after.is_object() || change.after.contains("deactivated") ||
        console_author_of(change.key, stored).empty())
      continue;
    return crdt::Error(change.path + ": this person is marked as left in the console; add " +
                       "`deactivated: " + slack::json_text(left) +
                       "` to their entry, or `deactivated: null` to let them back in");
  }
  return {};
}

// Returns a warning for each change that replaces what someone has set in the console.
std::vector<std::string> overwritten_edits(const ApplyPlan& plan, const StoredSettings& stored) {
  std::vector<std::string> warnings;
  for (const auto& [change, former_key] : with_former_keys(plan)) {
    const std::string author = console_author_of(former_key, stored);
    if (author.empty() || change.before == change.after || !is_asked_for(change, plan)) continue;
    warnings.push_back(change.path + ": this overwrites what " + author +
                       " has set in the console");
  }
  return warnings;
}

nlohmann::json describe_effect(const slack::changes::Effect& effect) {
  return {{"kind", effect.kind_name()},
          {"silences", effect.silences()},
          {"count", effect.count},
          {"urgent", effect.is_urgent},
          {"service", slack::text_or_null(effect.service)},
          {"example", slack::text_or_null(effect.example)},
          {"before", effect.before},
          {"after", effect.after},
          {"message", effect.message()}};
}

}  // namespace

std::optional<AccessRefusal> review_effects(const AdminRequest& request,
                                            const StoredSettings& stored,
                                            const slack::changes::ImpactScan& scan,
                                            ApplyPlan& plan) {
  slack::changes::Proposal& proposal = *plan.proposal;
  if (is_from_manager(request)) {
    if (const auto allowed = authorize_names(proposal, request.caller.user); !allowed)
      return {{403, allowed.error().message}};
    plan.news = news_for_other_teams(proposal, scan, request.caller.user, plan.shared_with);
  }
  const bool is_planner = request.caller.role == slack::Role::kPlanner;
  for (const auto& [entry, users] :
       deleted_in_use(proposal, is_planner ? scan.public_uses() : scan.uses())) {
    if (is_from_console(request))
      return {
          {422, entry.path() + ": it is still used by " + users + "; change or end that first"}};
    plan.warnings.push_back(entry.path() + ": it is deleted, but still used by " + users);
  }
  if (!is_from_console(request)) {
    if (const auto meant = refuse_unmeant_returns(plan, stored); !meant)
      return {{422, meant.error().message}};
    plan.overwrites = overwritten_edits(plan, stored);
  }
  for (const auto* more : {&plan.shared_with, &plan.overwrites})
    plan.warnings.insert(plan.warnings.end(), more->begin(), more->end());
  std::string silenced;
  std::size_t count = 0;
  for (const slack::changes::Effect& effect : scan.effects()) {
    if (effect.silences() && ++count <= kRefusedEffectsMax)
      silenced += (count == 1 ? ": " : "; ") + effect.message();
  }
  if (count == 0 || request.query.at("strict") != "true") return std::nullopt;
  for (std::size_t i = 0; i < std::min(plan.warnings.size(), kRefusedEffectsMax); ++i)
    silenced += "; warning: " + plan.warnings[i];
  return {{422, "this change would silence urgent alerts" + silenced}};
}

nlohmann::json describe_plan(const AdminRequest& request, const ApplyPlan& plan,
                             const slack::changes::ImpactScan& scan) {
  nlohmann::json changes = nlohmann::json::array();
  for (const auto& [change, former_key] : with_former_keys(plan)) {
    // A manager may not read the entries of others.
    if (is_from_manager(request) && !is_asked_for(change, plan)) continue;
    const char* action = change.after.is_null()    ? "delete"
                         : change.before.is_null() ? "create"
                                                   : "update";
    changes.push_back({{"key", change.key},
                       {"path", change.path},
                       {"action", action},
                       {"differences", differences(change)}});
    if (former_key != change.key)
      changes.back()[slack::changes::kRenamedFrom] = former_key.substr(former_key.rfind('/') + 1);
  }
  const std::vector<slack::changes::Effect> all = scan.effects();
  nlohmann::json effects = nlohmann::json::array();
  for (std::size_t i = 0; i < std::min(all.size(), kListedEffectsMax); ++i)
    effects.push_back(describe_effect(all[i]));
  return {{"dry_run", request.query.at("dry_run") == "true"},
          {"changes", std::move(changes)},
          {"kept", plan.kept},
          {"warnings", plan.warnings},
          {"overwrites", plan.overwrites},
          {"on_call_changes", plan.on_call_changes},
          {"unpageable", plan.unpageable},
          {"shared_with", plan.shared_with},
          {"effects", effects},
          {"more_effects", all.size() - effects.size()}};
}

std::vector<std::string> risks_of(const nlohmann::json& plan) {
  std::vector<std::string> risks;
  for (const nlohmann::json& effect : slack::child(plan, "effects")) {
    if (slack::true_at(effect, "silences") || slack::string_at(effect, "kind") == "published")
      risks.push_back(slack::string_at(effect, "message"));
  }
  for (const char* list : {"on_call_changes", "unpageable", "overwrites"}) {
    for (const nlohmann::json& text : slack::child(plan, list))
      risks.push_back(text.get<std::string>());
  }
  return risks;
}

void ask_to_confirm(AdminContext& context, const AdminRequest& request,
                    const std::vector<std::string>& risks) {
  const std::size_t named = std::min(risks.size(), kRefusedEffectsMax);
  std::string why;
  for (std::size_t i = 0; i < named; ++i) why += risks[i] + "; ";
  if (named < risks.size()) why += "and " + std::to_string(risks.size() - named) + " more; ";
  why += "confirm that with --yes, or with ?confirm=true in the API";
  answer(context, request, {{"error", why}, {"risks", risks}}, kNeedsConfirmation);
}

}  // namespace node
