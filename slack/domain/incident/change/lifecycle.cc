#include "slack/domain/incident/change/lifecycle.h"

#include <algorithm>

#include "crdt/base/injected_bugs.h"
#include "slack/base/ids/person_id.h"
#include "slack/base/markup/markup.h"
#include "slack/base/markup/mrkdwn.h"
#include "slack/base/text/ascii.h"
#include "slack/base/text/calendar.h"
#include "slack/domain/incident/change/label_changes.h"
#include "slack/domain/incident/change/page_changes.h"
#include "slack/domain/incident/change/page_choice.h"
#include "slack/domain/incident/change/playbooks.h"
#include "slack/domain/incident/change/task_commands.h"
#include "slack/domain/incident/model/firing_alerts.h"
#include "slack/domain/incident/model/incident.h"
#include "slack/domain/incident/model/seen_flags.h"

namespace slack::incident {
namespace {

bool is_declared(const Draft& draft) { return draft.value({FieldKind::kDeclared}) == kOn; }

bool require_permission(Draft& draft, const Permission& permission, std::string_view action) {
  constexpr std::size_t kNamedMax = 10;
  if (permission.permits(draft.actor(), draft.value({FieldKind::kLead}))) return true;
  std::string message = "You don't have permission to " + std::string(action) + ". Please ask ";
  std::size_t named = 0;
  for (const std::string& user : permission.allowed) {
    if (named == kNamedMax) break;
    message.append(named++ == 0 ? "" : " or ");
    message.append(user == "lead" ? "the incident's lead" : PersonId(user).mention());
  }
  draft.refuse({message + '.'});
  return false;
}

bool is_permitted(Draft& draft, const FieldId& id, const std::string& value) {
  const Settings& settings = draft.settings();
  if (id.kind == FieldKind::kDeclared) {
    return require_permission(draft, settings.declare, "declare or withdraw an incident");
  }
  const bool assigns = id.kind == FieldKind::kAssignee && value == kOn;
  if (assigns || id.kind == FieldKind::kLead || id.kind == FieldKind::kRole)
    return draft.value(id) == value || require_active(draft, assigns ? id.subject : value);
  if (id.kind == FieldKind::kDue && !value.empty() && !parse_date(value)) {
    draft.refuse({"A due date has the form 2026-03-01."});
    return false;
  }
  if (id.kind != FieldKind::kPhase || (value != kResolved && draft.value(id) != kResolved)) {
    return true;
  }
  return require_permission(draft, settings.resolve, "resolve or reopen an incident");
}

void record_follow_ups(Draft& draft) {
  for (const Task* task : draft.all_tasks()) {
    if (!task->open(draft.settings().statuses)) continue;
    draft.record({EventType::kFollowUpCreated, std::string(task->id), task->label()});
  }
}

// The alerts read the mark. See IncidentFacts::spares_unanswered().
void spare_unanswered_alerts(Draft& draft) {
  if (draft.situation().is_confirmed || draft.actor() == kPagerActor ||
      !has_had_alerts(draft.document()) || crdt::injected(crdt::Bug::kResolveClosesUnasked))
    return;
  draft.edit().write(kUnconfirmedPath, "");
  const auto rings_for_alerts = [](const Page& page) {
    return page.has_alerts && is_ringing(page);
  };
  if (std::ranges::any_of(read_pages(draft.document()), rings_for_alerts))
    draft.tell("Alerts that nobody has answered go on paging, in another incident.");
}

void set_person_field(Draft& draft, const FieldId& id, const std::string& user) {
  if (const auto known = require_user(draft, user)) change_field(draft, id, *known);
}

// The request does not say whether its own channel is private, so the user has to choose.
std::vector<Offer> offer_new_channel(Declare declare) {
  declare.place = Place::kNewPrivateChannel;
  const Offer closed = offer_command("Declare in a new private channel", to_text(declare));
  declare.place = Place::kNewChannel;
  return {closed, offer_command("Declare in a new public channel", to_text(declare))};
}

void refuse_second_declaration(Draft& draft, const Declare& declare) {
  const bool resolved = draft.value({FieldKind::kPhase}) == kResolved;
  const std::string title = shorten(draft.value({FieldKind::kTitle}), kTitleCharsMax, 500);
  Question question{std::string("This channel already has ") +
                        (resolved ? "a resolved incident" : "an incident") +
                        (title.empty() ? "." : ": " + title),
                    offer_new_channel(declare)};
  if (resolved) {
    question.message += "\nTo start the next, begin a message in Slack with `declare`.";
    question.offers.push_back(offer_command("Reopen this one", "reopen"));
  }
  if (!declare.title.empty() && declare.title != title) {
    question.offers.push_back({"Rename this one", {SetField{{FieldKind::kTitle}, declare.title}}});
  }
  draft.refuse(std::move(question));
}

bool require_channel(Draft& draft, const Declare& declare) {
  if (draft.situation().lacks_incident) {
    draft.refuse({"This channel already has an incident.", offer_new_channel(declare)});
    return false;
  }
  if (!read_incident(draft.document(), draft.situation().id).direct) return true;
  draft.refuse(
      {"An incident needs a channel, and this is a direct message.", offer_new_channel(declare)});
  return false;
}

// The channel's next declaration uses the same fields.
void clear_withdrawn(Draft& draft) {
  using enum FieldKind;
  for (const FieldKind kind : {kTitle, kSeverity, kLead, kCall, kService, kUpdate}) {
    if (!draft.value({kind}).empty()) draft.set({kind}, "");
  }
  for (const auto& [name, value] : read_own_labels(draft.document())) {
    if (!draft.value({kLabel, {}, name}).empty()) draft.set({kLabel, {}, name}, "");
  }
}

void clear_closing_mark(Draft& draft) {
  const FieldId mark{FieldKind::kMark};
  if (!Mark::from_value(draft.value(mark)).closes())
    return draft.restate({mark, "", Restatement::Condition::kEnded});
  draft.set(mark, "");
}

// A peer that lacked the resolution has taken the answer. Without that, the page would go on now.
void tell_of_late_answers(Draft& draft, crdt::WallTime resolved_at) {
  for (const Page& page : read_pages(draft.document())) {
    const std::optional<Answer> answer = page.latest_answer();
    if (!answer || answer->at < resolved_at + std::chrono::seconds(1) ||
        !(answer->kind == Answer::Kind::kAcknowledge || answer->mutes()))
      continue;
    const std::string& target = policy_or_target_of(page);
    const Command again = for_page(SteerPage{SteerPage::Kind::kUnacknowledge}, target);
    draft.tell(crdt::concat("The page for ", draft.situation().entries.target(target),
                            " stays silent, because ", PersonId(answer->by).mention(),
                            " answered it after the resolution."),
               {offer_command("Page again", to_text(again))});
  }
}

// The name of a later incident is not that of its channel.
void store_address(Draft& draft) {
  const Situation& situation = draft.situation();
  if (situation.id.number() > 1 && situation.channel && draft.document().at(kAddressPath).empty())
    draft.edit().write(kAddressPath, situation.channel->name());
}

}  // namespace

void change_field(Draft& draft, const FieldId& id, const std::string& value) {
  // Settling a conflict in favor of the resolution must not lose a correction of its time.
  const bool confirms =
      id.kind == FieldKind::kPhase && value == kResolved && draft.value(id) == kResolved;
  const std::string corrected(confirms ? draft.field(draft.resolution()).value() : "");
  const crdt::WallTime last_set = draft.field(id).time();
  if (draft.refusal() || !is_permitted(draft, id, value) || !draft.set(id, value)) return;
  if (draft.activity().events.back().type == EventType::kReopened)
    tell_of_late_answers(draft, last_set);
  if (confirms) return keep_resolution_time(draft, corrected);
  if (id.kind == FieldKind::kDeclared) store_address(draft);
  if (id.kind == FieldKind::kDeclared && value != kOn) return clear_withdrawn(draft);
  if (draft.activity().events.back().type == EventType::kResolved) {
    record_follow_ups(draft);
    spare_unanswered_alerts(draft);
  }
  if (id.kind == FieldKind::kPhase && value != kResolved && !draft.undoing())
    clear_closing_mark(draft);
  if (id.kind != FieldKind::kSeverity || draft.undoing()) return;
  run_playbooks_of(draft, value);
  if (const Severity* severity = find_severity(draft.settings(), value))
    page_for_setting(draft, {severity->page, "the severity " + escape(severity->label)});
}

void keep_resolution_time(Draft& draft, const std::string& time) {
  if (time.empty() || draft.value({FieldKind::kPhase}) != kResolved) return;
  const FieldId id = draft.resolution();
  if (draft.value(id) != time) draft.set(id, time);
}

bool require_declared(Draft& draft) {
  if (is_declared(draft)) return true;
  if (draft.situation().lacks_incident) {
    draft.refuse({"I can't do that without this channel's incident. Please try again later."});
  } else {
    draft.refuse({"No incident has been declared in this channel.",
                  {offer_command("Declare one", "declare")}});
  }
  return false;
}

bool ensure_declared(Draft& draft) {
  if (!is_declared(draft) && !draft.situation().lacks_incident && require_channel(draft, {})) {
    change_field(draft, {FieldKind::kDeclared}, std::string(kOn));
  }
  return !draft.refusal();
}

void declare_incident(Draft& draft, const Declare& declare, const DeclarationExtras& extras) {
  if (!require_channel(draft, declare)) return;
  // `sev 2` declares without a title. A later `declare TITLE` completes that incident.
  const bool complete =
      !draft.value({FieldKind::kTitle}).empty() || draft.value({FieldKind::kPhase}) == kResolved;
  if (is_declared(draft) && complete) return refuse_second_declaration(draft, declare);
  if (extras.wakes == false) draft.page_nobody();
  if (!extras.service.empty()) set_service(draft, extras.service);
  set_labels(draft, extras.labels);
  SetIncident change{.severity = declare.severity, .lead = declare.lead};
  if (!declare.title.empty()) change.title = declare.title;
  set_incident(draft, change);
  if (extras.wakes != true) return;
  const KnownService service = draft.situation().find_service(extras.service);
  page_for_setting(draft, {service.policy, "the service " + service.name});
}

void set_incident(Draft& draft, const SetIncident& change) {
  if (!(change.phase == kResolved ? require_declared(draft) : ensure_declared(draft))) return;
  if (change.title) change_field(draft, {FieldKind::kTitle}, *change.title);
  if (change.severity) change_field(draft, {FieldKind::kSeverity}, *change.severity);
  if (change.lead) set_person_field(draft, {FieldKind::kLead}, *change.lead);
  const FieldId phase{FieldKind::kPhase};
  // Naming the current phase beside other changes is no mistake to point out.
  const bool restated = change.phase == draft.value(phase) && !draft.field(phase).in_conflict() &&
                        (change.update || draft.changed());
  if (restated) {
    draft.restate({phase, *change.phase});
  } else if (change.phase) {
    change_field(draft, phase, *change.phase);
  }
  if (change.update) change_field(draft, {FieldKind::kUpdate}, *change.update);
}

void set_role(Draft& draft, const SetRole& role) {
  if (ensure_declared(draft)) set_person_field(draft, {FieldKind::kRole, {}, role.role}, role.user);
}

void reopen_incident(Draft& draft) {
  if (!require_declared(draft)) return;
  if (draft.value({FieldKind::kPhase}) != kResolved) {
    draft.restate(
        {{FieldKind::kPhase}, std::string(kInvestigating), Restatement::Condition::kEnded});
    return draft.refuse_as_needless(
        {"The incident is still open. To reopen a task, add its number."});
  }
  change_field(draft, {FieldKind::kPhase}, std::string(kInvestigating));
}

void snooze_reminders(Draft& draft, const Snooze& snooze) {
  if (!require_declared(draft)) return;
  const bool resume = snooze.duration.count() == 0;
  const crdt::WallTime until = draft.activity().time + snooze.duration;
  draft.set({FieldKind::kSnooze}, resume ? "" : std::to_string(unix_seconds(until)));
}

}  // namespace slack::incident
