#include "slack/domain/incident/change/playbook_review.h"

#include <algorithm>

#include "slack/domain/incident/change/playbook_runner.h"
#include "slack/domain/incident/model/work_marks.h"
#include "slack/runtime/feature/packed.h"

namespace slack::incident {
namespace {

// A peer that is still catching up can correct a pick wrongly, and another then corrects it again.
// Peers that never agree on a schedule must not go on for ever.
constexpr std::uint32_t kPickCorrectionsMax = 4;

// --- Undone runs ---

// One peer would have ignored a run between the other and its undo. It would have refused that undo
// if someone had worked on a task.
bool outlasts_undo(Draft& draft, const crdt::Leaf& run, const crdt::Leaf& undo,
                   const std::vector<const Task*>& removed) {
  const std::chrono::seconds ran = second_of(run.timestamp);
  if (ran >= second_of(undo.timestamp)) return true;
  const auto is_older = [&](const TaskHeader& header) { return header.created < ran; };
  const Task& first = *removed.front();
  if (!is_older(first.header) && std::ranges::none_of(first.aliases, is_older)) return true;
  return std::ranges::any_of(
      find_ended_work(draft.document(), draft.settings().statuses, false),
      [&](const EndedSubject& one) { return std::ranges::contains(removed, one.task, &Task::id); });
}

void keep_unseen_run(Draft& draft, const Playbook& playbook) {
  const FieldId flag = playbook_flag(playbook);
  const crdt::Document::Siblings leaves = draft.document().at(flag.path());
  const auto run = std::ranges::find(leaves, kOn, &crdt::Leaf::value);
  const auto undo = std::ranges::find(leaves, kOff, &crdt::Leaf::value);
  if (run == leaves.end() || undo == leaves.end() || !draft.field(flag).in_conflict()) return;
  std::vector<const Task*> removed;
  for (const PresetTask& preset : playbook.tasks) {
    const Task* task = draft.task(preset_task_id(playbook, preset));
    if (task != nullptr && task->removed &&
        draft.field({FieldKind::kRemoved, std::string(task->id)}).shown->origin == undo->origin)
      removed.push_back(task);
  }
  if (removed.empty() || !outlasts_undo(draft, *run, *undo, removed)) return;
  if (draft.value(flag) != kOn && draft.set(flag, std::string(kOn)))
    draft.explain("it had also been run on another peer");
  for (const Task* task : removed)
    draft.set({FieldKind::kRemoved, std::string(task->id)}, std::string(kOff));
}

// --- Tasks for the on-call ---

// Each side can have run the playbook, or set the service. Of picks that are for the same target,
// one peer would have made only the first.
OnCallPick pick_that_counts(Draft& draft, crdt::Document::Siblings leaves) {
  const Field service = draft.field({FieldKind::kService});
  const std::string policy = draft.situation().find_service(std::string(service.value())).policy;
  std::vector<OnCallPick> picks;
  for (const crdt::Leaf& leaf : leaves) {
    OnCallPick& pick = picks.emplace_back(unpack<OnCallPick>(leaf.value));
    if (!pick.is_for_service || service.shown == nullptr || pick.target == policy) continue;
    pick.target = policy;
    pick.at = std::max(pick.at, service.time());
  }
  return std::ranges::min(picks, {}, &OnCallPick::at);
}

// Whether nobody has set the task's status, or taken it from those who were picked.
bool is_as_picked(const Task& task, const std::set<std::string>& picked, const OnCallPick& pick) {
  if (task.status.shown != nullptr) return false;
  if (!picked.empty())
    return std::ranges::all_of(picked, [&](const std::string& one) { return task.assigned(one); });
  return std::ranges::all_of(task.people,
                             [&](const Assignee& one) { return has_name(pick.named, one.user); });
}

void review_on_call_task(Draft& draft, const Task& task) {
  const std::string id(task.id);
  const std::string path = on_call_pick_path(id);
  const crdt::Document::Siblings leaves = draft.document().at(path);
  if (leaves.empty() || draft.edit().written(path) != nullptr) return;
  OnCallPick pick = pick_that_counts(draft, leaves);
  std::set<std::string> picked;
  for (const crdt::Leaf& leaf : leaves)
    picked.merge(split_names(unpack<OnCallPick>(leaf.value).people));
  if (pick.corrections >= kPickCorrectionsMax || !is_as_picked(task, picked, pick)) return;
  const std::set<std::string> on_call =
      draft.situation().on_call_at(pick.target, pick.at, split_names(pick.people));
  if (on_call.empty() || on_call == picked || on_call.size() > kUsersMax) return;
  for (const std::string& user : picked) {
    if (!on_call.contains(user) && !has_name(pick.named, user))
      draft.set({FieldKind::kAssignee, id, user}, std::string(kOff));
  }
  for (const std::string& user : on_call) {
    if (!task.assigned(user)) draft.set({FieldKind::kAssignee, id, user}, std::string(kOn));
  }
  pick.people = join_names(on_call);
  ++pick.corrections;
  draft.edit().write(path, pack(pick));
}

// --- Tasks for a role ---

// Adds the changes before `passing` to the assignees that its peer had.
std::set<std::string> assignees_before(const Draft& draft, const Task& task,
                                       const crdt::Leaf& passing, std::set<std::string> users) {
  for (const Assignee& person : task.people) {
    const crdt::Leaf* latest = nullptr;
    for (const crdt::Leaf& leaf : draft.document().at(who_path(task.id, person.user))) {
      if (second_of(leaf.timestamp) < second_of(passing.timestamp) &&
          (latest == nullptr || latest->timestamp < leaf.timestamp))
        latest = &leaf;
    }
    if (latest != nullptr && latest->value == kOn) users.emplace(person.user);
    if (latest != nullptr && latest->value != kOn) users.erase(std::string(person.user));
  }
  return users;
}

void review_role_task(Draft& draft, const Task& task) {
  const std::string path = role_task_path(task.id);
  const crdt::Leaf* passing = read_field(draft.document(), path).shown;
  if (passing == nullptr || draft.edit().written(path) != nullptr) return;
  const auto slot = unpack<RoleTask>(passing->value);
  if (!slot.assignees || slot.holder.empty() || draft.situation().has_left(slot.holder)) return;
  const std::set<std::string> seen = split_names(*slot.assignees);
  const std::set<std::string> before = assignees_before(draft, task, *passing, seen);
  const FieldId field{FieldKind::kAssignee, std::string(task.id), slot.holder};
  const crdt::Leaf* last = draft.field(field).shown;
  const bool has_changed_since = last != nullptr && last->origin != passing->origin &&
                                 second_of(last->timestamp) >= second_of(passing->timestamp);
  if (before == seen || before.contains(slot.holder) || has_changed_since) return;
  const bool follows = follows_role(before, split_names(slot.former));
  if (follows != task.assigned(slot.holder)) draft.set(field, std::string(follows ? kOn : kOff));
}

}  // namespace

void keep_unseen_runs(Draft& draft) {
  for (const Playbook& playbook : draft.situation().playbooks()) keep_unseen_run(draft, playbook);
}

void review_derived_assignees(Draft& draft) {
  if (draft.document().find_group(kPlaybookFlagsPath) == nullptr) return;
  for (const Task* task : draft.all_tasks()) {
    if (!task->open(draft.settings().statuses)) continue;
    review_on_call_task(draft, *task);
    review_role_task(draft, *task);
  }
}

}  // namespace slack::incident
