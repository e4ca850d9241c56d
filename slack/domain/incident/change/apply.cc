#include "slack/domain/incident/change/apply.h"

#include <utility>

#include <algorithm>
#include "crdt/base/injected_bugs.h"
#include "crdt/types/entity.h"
#include "crdt/types/idempotency.h"
#include "slack/domain/incident/change/answer_changes.h"
#include "slack/domain/incident/change/concurrency.h"
#include "slack/domain/incident/change/corrections.h"
#include "slack/domain/incident/change/follow_up_changes.h"
#include "slack/domain/incident/change/label_changes.h"
#include "slack/domain/incident/change/lifecycle.h"
#include "slack/domain/incident/change/page_changes.h"
#include "slack/domain/incident/change/playbooks.h"
#include "slack/domain/incident/change/postmortem_changes.h"
#include "slack/domain/incident/change/task_commands.h"
#include "slack/domain/incident/change/undo.h"
#include "slack/domain/incident/links/series.h"
#include "slack/domain/incident/settings/store.h"
#include "slack/domain/incident/vocabulary/alert_source.h"
#include "slack/domain/oncall/names.h"
#include "slack/domain/oncall/setup.h"
#include "slack/domain/oncall/teams.h"
#include "slack/domain/people/people.h"

namespace slack::incident {
namespace {

KnownService known_service(FeatureContext& context, const std::string& name) {
  if (!is_setting_name(name)) return {};
  oncall::OnCallSetup setup(context);
  const std::string present = oncall::present_name(setup.reader(), oncall::kServiceKeys, name);
  const auto service = setup.service(present);
  if (!service) return {};
  KnownService known{present, oncall::present_target(setup.reader(), service->policy),
                     oncall::history_of(setup.reader(), oncall::kServiceKeys, present).was};
  known.all_names.push_back(present);
  return known;
}

crdt::Result<std::string> complete_person(FeatureContext& context, const std::string& actor,
                                          std::string_view typed) {
  oncall::OnCallSetup setup(context);
  if (!PersonId(actor).is_person() || !setup.admits(actor)) return "";
  return setup.people().find_by_name(typed, NameMatch::kBeginning);
}

std::string present_page_target(FeatureContext& context, const std::string& name) {
  oncall::OnCallSetup setup(context);
  return oncall::present_target(setup.reader(), name);
}

std::string name_or_id_of_person(FeatureContext& context, const std::string& user) {
  const std::string name = users::NameCache(context)(user);
  return name.empty() ? user : name;
}

std::set<std::string> without_leavers(oncall::OnCallSetup& setup, std::set<std::string> people) {
  std::erase_if(people, [&](const std::string& user) {
    return !PersonId(user).is_person() || setup.is_deactivated(user);
  });
  return people;
}

std::set<std::string> past_on_call(FeatureContext& context, const std::string& target,
                                   crdt::WallTime time, const std::set<std::string>& picked) {
  oncall::OnCallSetup setup(context);
  for (const oncall::PolicyStep& step : setup.policy_for(target).value_or(oncall::Policy()).steps) {
    const std::set<std::string> candidates = setup.candidates_of(step, time);
    if (candidates.empty()) continue;
    if (step.takes_turns && !picked.empty() && std::ranges::includes(candidates, picked))
      return picked;
    return without_leavers(setup, setup.people_to_notify(step, time));
  }
  return {};
}

std::set<std::string> people_in(FeatureContext& context, const Party& party) {
  oncall::OnCallSetup setup(context);
  std::set<std::string> people;
  if (party.name.empty()) return people;
  if (party.kind == Party::Kind::kPerson) people = {setup.people().id_of(party.name)};
  if (party.kind == Party::Kind::kOnCall) people = setup.first_to_notify(party.name);
  if (party.kind == Party::Kind::kTeam)
    people = oncall::Teams(setup).find(party.name).value_or(oncall::Team()).members;
  return without_leavers(setup, std::move(people));
}

bool has_fallback_now(FeatureContext& context, const std::string& target) {
  oncall::OnCallSetup setup(context);
  const std::string fallback = setup.safeguards().fallback_target();
  return setup.falls_back(target, fallback) && setup.reaches_anyone(fallback);
}

bool would_page_now(FeatureContext& context, const std::string& target, const std::string& user) {
  oncall::OnCallSetup setup(context);
  return std::ranges::any_of(setup.policy_for(target).value_or(oncall::Policy()).steps,
                             [&](const oncall::PolicyStep& step) {
                               return setup.candidates_of(step, setup.peer().now).contains(user);
                             });
}

}  // namespace

Situation situation_of(FeatureContext& context, ChannelId id, const Settings& settings) {
  const ClusterView cluster = context.cluster();
  Situation situation{
      .id = id,
      .now = {context.cluster_time(), context.slack_time()},
      .suffix = cluster.suffix,
      .partitioned = cluster.partitioned(),
      .settings = settings,
      .playbooks = [&context] { return std::span(read_playbooks(context)); },
      .is_member =
          [&context](const std::string& actor) {
            return oncall::OnCallSetup(context).admits(actor);
          },
      .find_person =
          [&context](std::string_view handle) {
            return users::PeopleList(context).find_listed(handle);
          },
      .nearest_person =
          [&context](std::string_view typed) { return users::PeopleList(context).nearest(typed); },
      .page_targets =
          [&context](const std::string& name) {
            oncall::OnCallSetup setup(context);
            oncall::Teams teams(setup);
            return setup.policy_for(name) || !teams.find(name) ? std::set{name}
                                                               : teams.targets_of(name);
          },
      .reaches_anyone =
          [&context](const std::string& name) {
            return oncall::OnCallSetup(context).reaches_anyone(name);
          },
      .has_fallback = std::bind_front(has_fallback_now, std::ref(context)),
      .would_page = std::bind_front(would_page_now, std::ref(context)),
      .safeguards = [&context] { return oncall::OnCallSetup(context).safeguards(); },
      .find_service = [&context](const std::string& name) { return known_service(context, name); },
      .people_of = [&context](const Party& party) { return people_in(context, party); },
      .fields = [&context] { return fields_of(context); },
      .privacy = [&context, id] { return privacy_of(context, id); }};
  situation.complete_person = std::bind_front(complete_person, std::ref(context));
  situation.on_call_at = std::bind_front(past_on_call, std::ref(context));
  situation.has_anyone_from = [&context](const auto&... which) {
    return oncall::OnCallSetup(context).has_anyone_from(which...);
  };
  situation.is_away = [&context](const std::string& user) {
    oncall::OnCallSetup setup(context);
    return setup.is_away(user, setup.peer().now);
  };
  situation.has_left = [&context](const std::string& user) {
    return PersonId(user).is_person() && oncall::OnCallSetup(context).is_deactivated(user);
  };
  situation.present_target = std::bind_front(present_page_target, std::ref(context));
  situation.name_of = std::bind_front(name_or_id_of_person, std::ref(context));
  situation.entries = EntryNames(context);
  situation.zones = std::bind_front(&FeatureContext::utc_offset, &context);
  if (cluster.peers == 1) return situation;
  situation.has_later_incident = [&context, id] { return is_superseded(context, id); };
  if (context.read_only()) return situation;
  situation.store = [&context, id = std::move(id)](crdt::Edit& edit) {
    context.commit({{{Home(id).pages_key(), edit.finish()}}, {}});
  };
  return situation;
}

bool apply_command(Draft& draft, const Command& command, std::size_t index) {
  if (const auto* add = std::get_if<Add>(&command)) {
    if (crdt::injected(crdt::Bug::kTaskIdFromPeer)) index = draft.situation().suffix;
    add_task(draft, *add, task_id(draft.activity().request, index));
  } else if (const auto* update = std::get_if<Update>(&command)) {
    update_tasks(draft, *update);
  } else if (const auto* action = std::get_if<TaskAction>(&command)) {
    act_on_tasks(draft, *action);
  } else if (const auto* note = std::get_if<Note>(&command)) {
    add_note(draft, *note);
  } else if (const auto* run = std::get_if<RunPlaybook>(&command)) {
    run_playbook(draft, *run);
  } else if (std::holds_alternative<Undo>(command)) {
    undo_latest(draft);
  } else if (const auto* declare = std::get_if<Declare>(&command)) {
    declare_incident(draft, *declare);
  } else if (const auto* change = std::get_if<SetIncident>(&command)) {
    set_incident(draft, *change);
  } else if (std::holds_alternative<ReopenIncident>(command)) {
    reopen_incident(draft);
  } else if (const auto* set = std::get_if<SetTime>(&command)) {
    correct_time(draft, *set);
  } else if (const auto* mark = std::get_if<SetMark>(&command)) {
    set_mark(draft, *mark);
  } else if (const auto* note_change = std::get_if<ChangeNote>(&command)) {
    change_note(draft, *note_change);
  } else if (const auto* text = std::get_if<AddToPostmortem>(&command)) {
    add_to_postmortem(draft, *text);
  } else if (const auto* role = std::get_if<SetRole>(&command)) {
    set_role(draft, *role);
  } else if (const auto* call = std::get_if<SetCall>(&command)) {
    if (ensure_declared(draft)) change_field(draft, {FieldKind::kCall}, call->url);
  } else if (const auto* service = std::get_if<SetService>(&command)) {
    set_service(draft, service->name);
  } else if (const auto* labels = std::get_if<SetLabels>(&command)) {
    set_labels(draft, labels->labels);
  } else if (const auto* due = std::get_if<SetDue>(&command)) {
    set_due(draft, *due);
  } else if (const auto* tickets = std::get_if<CreateTickets>(&command)) {
    request_tickets(draft, *tickets);
  } else if (const auto* snooze = std::get_if<Snooze>(&command)) {
    run_snooze(draft, *snooze);
  } else if (const auto* page = std::get_if<StartPage>(&command)) {
    run_page_command(draft, *page);
  } else if (is_answer(command)) {
    answer_pages(draft, command);
  } else {
    return false;
  }
  return true;
}

bool is_ahead(const crdt::Document& document, const SetField& set) {
  if (!set.field.task.empty() && !crdt::entity_exists(document, kTask, set.field.task)) return true;
  return set.shown && freshness_of(document, set.field.path(), *set.shown) == Freshness::kAhead;
}

void apply_field(Draft& draft, const SetField& set) {
  const FieldId& id = set.field;
  if (is_task_field(id.kind)) {
    const Task* task = draft.task(id.task);
    if (task == nullptr) return draft.refuse({"That task no longer exists."});
    if (id.kind != FieldKind::kRemoved && !require_present(draft, *task)) return;
    draft.show(id.task);
  } else if (shows_conflicts(id.kind) && !ensure_declared(draft)) {
    return;
  }
  const Field field = draft.field(id);
  const std::string current = draft.value(id);
  const bool stale = set.shown && field.shown != nullptr &&
                     freshness_of(draft.document(), id.path(), *set.shown) != Freshness::kCurrent;
  if (set.shown && !stale && id.kind == FieldKind::kAssignee && set.value == kOn) {
    // The conflict was shown as a choice between people.
    for (const std::string& user : draft.task(id.task)->replacements_of(id.subject))
      draft.set({id.kind, id.task, user}, std::string(kOff));
  }
  if (set.shown && !stale) draft.mark_as_seen(id);
  if (!stale || (current == set.value && !field.in_conflict())) {
    return change_field(draft, id, set.value);
  }
  draft.remark({Remark::Kind::kStale, id, set.value, current, field.shown->origin.author});
}

std::optional<Question> commit_draft(FeatureContext& context, const Situation& situation,
                                     const RequestOrigin& origin,
                                     const std::function<void(Draft&)>& write) {
  const Question failed{"This peer could not store the change. Please try again."};
  const std::string key = Home(situation.id).pages_key();
  auto edit = context.edit(key, origin);
  if (!edit) return failed;
  if (crdt::is_handled(edit->document(), origin.id)) return std::nullopt;
  Draft draft(*edit, situation);
  write(draft);
  follow_playbooks(draft);
  record_for_other_peers(draft);
  if (!draft.changed()) return draft.refusal();
  return commit_changes(context, draft) ? std::nullopt : std::optional(failed);
}

bool commit_writes(FeatureContext& context, const Situation& situation, const RequestOrigin& origin,
                   const std::function<void(Draft&)>& write) {
  const std::string key = Home(situation.id).pages_key();
  auto edit = context.edit(key, origin);
  if (!edit) return false;
  Draft draft(*edit, situation);
  write(draft);
  if (draft.changed()) return commit_changes(context, draft);
  return context.commit_edit(key, *edit);
}

bool commit_changes(FeatureContext& context, Draft& draft) {
  const std::string key = Home(draft.situation().id).pages_key();
  crdt::Edit& edit = draft.edit();
  // A service has no timeline, and what Muster writes to its pages is safe to repeat.
  const bool has_timeline = !Home(draft.situation().id).is_service();
  if (has_timeline || (draft.actor() != kPagerActor && !is_alert_source(draft.actor()))) {
    crdt::add_marker(edit);
    crdt::expire_markers(edit, edit.time());
  }
  crdt::Change change{{{key, edit.finish()}}, {}};
  if (has_timeline) change.records.push_back(activity_record(key, draft.activity()));
  return context.commit(change);
}

}  // namespace slack::incident
