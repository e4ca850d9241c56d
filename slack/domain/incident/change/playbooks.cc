#include "slack/domain/incident/change/playbooks.h"

#include <algorithm>
#include <ranges>

#include "crdt/base/hash64.h"
#include "crdt/base/injected_bugs.h"
#include "slack/base/markup/markup.h"
#include "slack/base/markup/mrkdwn.h"
#include "slack/domain/incident/change/apply.h"
#include "slack/domain/incident/change/label_changes.h"
#include "slack/domain/incident/change/lifecycle.h"
#include "slack/domain/incident/change/playbook_review.h"
#include "slack/domain/incident/change/playbook_runner.h"
#include "slack/domain/incident/model/pages.h"
#include "slack/domain/incident/model/playbook_runs.h"
#include "slack/runtime/feature/packed.h"

namespace slack::incident {
namespace {

// A later change to an old incident must not start a playbook that has been added since.
constexpr std::chrono::hours kWrapUpWithin{24};

// Of a label with several values, the one that the playbook asks for.
std::string_view deciding_value(const Playbook& playbook, const Labels& labels,
                                const std::string& name) {
  for (const std::string_view value : label_values(labels, name)) {
    if (playbook.match && playbook.match->patterns.contains(name) &&
        matches_labels({{name, playbook.match->patterns.at(name)}}, {{name, std::string(value)}}))
      return value;
  }
  return label_value(labels, name);
}

// "its service is checkout and its severity is SEV1".
std::string reason_for(const Playbook& playbook, const IncidentTraits& traits,
                       const Settings& settings, bool is_past = false) {
  std::string reason;
  for (const std::string& name : playbook.conditions()) {
    std::string value(deciding_value(playbook, traits.labels, name));
    if (name == "service") value = traits.service;
    if (name == "severity") value = settings.severity_label(traits.severity);
    if (name == "phase") value = traits.phase;
    reason += reason.empty() ? "" : " and ";
    reason += escape(value.empty() ? (is_past ? "it had no " : "it has no ") + name
                                   : crdt::concat("its ", name, is_past ? " was " : " is ", value));
  }
  return reason.empty() ? "it is for every incident" : shorten(reason, 300, 600);
}

std::string hash_of(const IncidentTraits& traits) {
  return crdt::big_endian(crdt::hash64(crdt::concat(traits.service, " ", traits.severity, " ",
                                                    traits.phase, " ", pack(traits.labels))));
}

bool was_matched(const crdt::Document& document, const std::string& hash) {
  return std::ranges::contains(document.at(kMatchedPath), hash, &crdt::Leaf::value);
}

bool is_past_playbooks(const Draft& draft) {
  return draft.value({FieldKind::kPhase}) == kResolved &&
         (Mark::from_value(draft.value({FieldKind::kMark})).closes() ||
          draft.field({FieldKind::kPhase}).time() + kWrapUpWithin < draft.activity().time);
}

bool is_selected(const Playbook& playbook, const IncidentTraits& traits, const Settings& settings) {
  return (traits.phase != kResolved || playbook.conditions().contains("phase")) &&
         playbook.selects(traits, settings);
}

void run_selected_playbooks(Draft& draft) {
  if (draft.value({FieldKind::kDeclared}) != kOn) {
    if (!draft.document().at(kMatchedPath).empty()) draft.edit().remove(kMatchedPath);
    return;
  }
  auto playbooks = draft.situation().playbooks() |
                   std::views::filter([](const Playbook& one) { return one.match.has_value(); });
  if (playbooks.empty() && draft.document().at(kMatchedPath).empty()) return;
  const IncidentTraits traits = traits_of(draft);
  const std::string hash = hash_of(traits);
  if (was_matched(draft.document(), hash)) return;
  draft.edit().write(kMatchedPath, hash);
  // What an undo has withdrawn stays off until the next change.
  if (draft.undoing() || is_past_playbooks(draft)) return;
  for (const Playbook& playbook : playbooks) {
    if (draft.refusal() || has_playbook_run(draft, playbook) ||
        !is_selected(playbook, traits, draft.settings())) {
      continue;
    }
    start_playbook(draft, playbook, reason_for(playbook, traits, draft.settings()));
  }
}

// If both sides have changed the traits, their changes together may have matched only for a while.
void run_missed_playbooks(Draft& draft) {
  const crdt::Document::Siblings matched = draft.document().at(kMatchedPath);
  const auto differs = [&](const crdt::Leaf& leaf) { return leaf.value != matched.front().value; };
  if (std::ranges::none_of(matched, differs) || draft.value({FieldKind::kDeclared}) != kOn ||
      is_past_playbooks(draft))
    return;
  std::optional<crdt::Result<History>> history;
  for (const Playbook& playbook : draft.situation().playbooks()) {
    if (!playbook.match || draft.field(playbook_flag(playbook)).shown != nullptr) continue;
    if (!history) history = draft.situation().history({});
    if (!*history || draft.refusal()) return;
    const auto all =
        past_traits(draft, **history, std::chrono::floor<std::chrono::seconds>(playbook.stored_at));
    const auto found = std::ranges::find_if(all, [&](const IncidentTraits& traits) {
      return is_selected(playbook, traits, draft.settings());
    });
    if (found != all.end())
      start_playbook(draft, playbook, reason_for(playbook, *found, draft.settings(), true));
  }
}

void pass_on_role_task(Draft& draft, const Task& task) {
  const auto slot = unpack<RoleTask>(task.role);
  const std::string holder =
      draft.value(slot.role == kLeadRole ? FieldId{FieldKind::kLead}
                                         : FieldId{FieldKind::kRole, {}, slot.role});
  const std::string id(task.id);
  // Each side of a partition can have given the task to its own holder.
  std::set<std::string> former{slot.holder};
  if (draft.edit().written(role_task_path(id)) == nullptr) {
    for (const crdt::Leaf& leaf : draft.document().at(role_task_path(id)))
      former.insert(unpack<RoleTask>(leaf.value).holder);
  }
  if (former == std::set{holder} || !task.open(draft.settings().statuses)) return;
  const bool is_new = draft.document().at(existence_path(id)).empty();
  const auto assignees = std::ranges::to<std::set<std::string>>(task.assignees());
  const bool follows = is_new || follows_role(assignees, former);
  RoleTask passed{slot.role, holder};
  if (!is_new && draft.situation().store) {
    former.erase("");
    passed.former = join_names(former);
    passed.assignees = join_names(assignees);
  }
  draft.set_role_task(id, passed);
  former.insert(holder);
  for (const std::string& user : former) {
    const FieldId field{FieldKind::kAssignee, id, user};
    const bool gets_it =
        user == holder && (task.assigned(user) || (follows && !draft.situation().has_left(user)));
    if (!user.empty() && (task.assigned(user) != gets_it || draft.field(field).in_conflict()))
      draft.set(field, std::string(gets_it ? kOn : kOff));
  }
}

void complete_runs(Draft& draft) {
  const bool has_runs =
      draft.document().find_group(kPlaybookRunsPath) != nullptr ||
      std::ranges::contains(draft.activity().events, EventType::kPlaybookApplied, &Event::type);
  if ((!has_runs && !changes_service(draft)) || draft.refusal()) return;
  for (const Playbook& playbook : draft.situation().playbooks()) {
    if (draft.value({FieldKind::kPhase}) != kResolved || playbook.conditions().contains("phase"))
      complete_playbook(draft, playbook);
  }
  for (const Task* task : draft.all_tasks()) {
    if (!task->role.empty()) pass_on_role_task(draft, *task);
  }
}

bool concerns_playbooks(const Event& event) {
  using enum EventType;
  return (event.type >= kDeclared && event.type <= kReopened && event.type != kRenamed) ||
         event.type == kPlaybookApplied || event.type == kConflictSettled;
}

}  // namespace

void run_playbook(Draft& draft, const RunPlaybook& run, const std::string& reason) {
  const std::span<const Playbook> playbooks = draft.situation().playbooks();
  const auto found = std::ranges::find(playbooks, run.name, &Playbook::name);
  if (found == playbooks.end()) {
    return draft.refuse({"There is no playbook named “" + shorten(escape(run.name), 40, 200) + "”.",
                         {offer_command("Show the playbooks", "playbooks")}});
  }
  // Only tasks need no declaration.
  const bool needs_incident = !found->page.empty() || !found->invite.empty() ||
                              !found->announce.empty() || !found->links.empty() ||
                              !found->call.empty() || found->update_every.count() > 0;
  if (needs_incident && !ensure_declared(draft)) return;
  start_playbook(draft, *found, reason);
}

void run_playbooks_of(Draft& draft, std::string_view severity) {
  for (const Playbook& playbook : draft.situation().playbooks()) {
    if (playbook.match || !playbook.lists(draft.settings(), severity) ||
        has_playbook_run(draft, playbook)) {
      continue;
    }
    start_playbook(draft, playbook,
                   reason_for(playbook, {.severity = std::string(severity)}, draft.settings()));
  }
}

void follow_playbooks(Draft& draft) {
  if (!draft.changed() || std::ranges::none_of(draft.activity().events, concerns_playbooks)) return;
  draft.undoing() ? run_selected_playbooks(draft) : follow_playbooks_now(draft);
}

void follow_playbooks_now(Draft& draft) {
  run_selected_playbooks(draft);
  complete_runs(draft);
}

void catch_up_with_playbooks(FeatureContext& context, const ChannelId& id,
                             const Settings& settings) {
  const std::string key = id.incident_key();
  const auto is_concerned = context.inspect(key, [](const crdt::Document& document) {
    return document.at(kMergedPath).empty() && (!document.at(kMatchedPath).empty() ||
                                                document.find_group(kPlaybookFlagsPath) != nullptr);
  });
  if (!is_concerned || !*is_concerned || crdt::injected(crdt::Bug::kMergeSelectsNoPlaybook)) return;
  const auto version = context.version(key);
  if (!version) return;
  const RequestOrigin origin{crdt::request_id_of({"playbooks", key, std::to_string(*version)}),
                             kPagerActor,
                             std::chrono::floor<std::chrono::seconds>(context.slack_time())};
  Situation situation = situation_of(context, id, settings);
  // After a failure of the store, the next replica gets the change again.
  std::ignore = commit_writes(context, situation, origin, [&](Draft& draft) {
    situation.history = [&](crdt::WallTime since) {
      return load_history(context, id, draft.document(), since);
    };
    keep_unseen_runs(draft);
    run_selected_playbooks(draft);
    run_missed_playbooks(draft);
    complete_runs(draft);
    review_derived_assignees(draft);
  });
}

}  // namespace slack::incident
