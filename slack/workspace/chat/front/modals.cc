#include "slack/workspace/chat/front/modals.h"

#include <algorithm>
#include <nlohmann/json.hpp>
#include <utility>

#include "slack/base/ids/person_id.h"
#include "slack/base/json/json_reader.h"
#include "slack/base/markup/markup.h"
#include "slack/base/markup/mrkdwn.h"
#include "slack/base/text/ascii.h"
#include "slack/base/text/utf8.h"
#include "slack/domain/incident/change/apply.h"
#include "slack/domain/incident/change/lifecycle.h"
#include "slack/domain/incident/change/task_commands.h"
#include "slack/domain/incident/render/alert_lines.h"
#include "slack/domain/incident/render/change_reply.h"
#include "slack/domain/incident/render/phrases.h"
#include "slack/runtime/feature/packed.h"
#include "slack/workspace/chat/front/form_choices.h"
#include "slack/workspace/chat/front/new_channel.h"
#include "slack/workspace/feature/slack_services.h"
#include "slack/workspace/inbound/slash_command.h"
#include "slack/workspace/outbound/arguments.h"
#include "slack/workspace/view/message.h"
#include "slack/workspace/view/respond.h"

namespace slack::chat {
namespace {

using FormFields = std::vector<std::pair<std::string, FieldId>>;

// The inputs that stand for one stored field each.
FormFields form_fields_of(const FormState& state, const FormChoices& choices) {
  using enum FieldKind;
  if (state.kind == FormKind::kEditTask) {
    return {{"text", {kText, state.task}},
            {"status", {kStatus, state.task}},
            {"due", {kDue, state.task}}};
  }
  if (state.kind != FormKind::kUpdateIncident) return {};
  FormFields fields{
      {"title", {kTitle}}, {"severity", {kSeverity}}, {"lead", {kLead}}, {"phase", {kPhase}}};
  if (!choices.services.empty()) fields.emplace_back("service", FieldId{kService});
  for (const LabelField& field : choices.fields)
    fields.emplace_back(crdt::concat(kLabelInputPrefix, field.name),
                        FieldId{kLabel, {}, field.name});
  return fields;
}

// Returns "" for a value that the input's menu does not have, which is then left alone.
std::string offered_value(const FormChoices& choices, const FieldId& id, const std::string& value) {
  if (id.kind == FieldKind::kService)
    return std::ranges::contains(choices.services, value, &FormChoices::Service::name) ? value : "";
  const auto label = checked_label_value(choices.fields, id.subject, unescape(value));
  return label ? *label : "";
}

bool is_markup_field(const FieldId& id) {
  return id.kind == FieldKind::kText || id.kind == FieldKind::kTitle;
}

// A user menu cannot show a group, a token, or a name that was stored as typed.
bool is_selectable_user(std::string_view id) {
  return PersonId(id).is_slack_user() && std::ranges::none_of(id, is_lower);
}

// Returns nothing for a value that the input cannot show. The input is then left out.
std::optional<std::string> input_value(const Draft& draft, const FieldId& id,
                                       const FormChoices& choices) {
  const std::string value = draft.value(id);
  if (id.kind == FieldKind::kService || id.kind == FieldKind::kLabel)
    return offered_value(choices, id, value);
  const Settings& settings = draft.settings();
  if (is_markup_field(id)) {
    std::string plain = plain_text(value);
    const std::size_t limit = id.kind == FieldKind::kText ? kTextCharsMax : kTitleCharsMax;
    return utf8_length(plain) <= limit ? std::optional(std::move(plain)) : std::nullopt;
  }
  const bool unknown =
      (id.kind == FieldKind::kStatus && settings.statuses.find(value) == nullptr) ||
      (id.kind == FieldKind::kSeverity &&
       !std::ranges::contains(settings.severities, value, &Severity::name)) ||
      (id.kind == FieldKind::kLead && !is_selectable_user(value));
  return unknown ? "" : value;
}

// The input shows only people, so groups are never touched.
std::string people_of(const Task& task) {
  std::vector<std::string> users = task.assignees();
  std::erase_if(users, [](const auto& user) { return !is_selectable_user(user); });
  users.resize(std::min(users.size(), kUsersMax));
  std::string joined;
  for (const std::string& user : users) joined.append(joined.empty() ? "" : ",").append(user);
  return joined;
}

FormValues initial_values(Draft& draft, FormState& state, const FormChoices& choices) {
  FormValues values;
  for (const auto& [input, id] : form_fields_of(state, choices)) {
    const auto value = input_value(draft, id, choices);
    if (!value) continue;
    values[input] = *value;
    state.shown[input] = {hash_of_input(*value), draft.version(id)};
  }
  // Otherwise the user has to choose between a public and a private channel.
  const Incident incident = read_incident(draft.document(), draft.situation().id);
  const bool fits_here = !state.channel.empty() && !incident.declared && !incident.direct;
  switch (state.kind) {
    case FormKind::kAddTask:
      return {{"text", ""}, {"people", ""}, {"status", draft.settings().statuses.initial().name}};
    case FormKind::kDeclare:
      values = {{"title", ""},
                {"severity", ""},
                {"service", ""},
                {"lead", ""},
                {"place", fits_here ? "here" : ""}};
      if (choices.can_wake) values["wake"] = "yes";
      for (const LabelField& field : choices.fields)
        values[crdt::concat(kLabelInputPrefix, field.name)] = "";
      break;
    case FormKind::kEditTask:
      values["people"] = state.people = people_of(*draft.task(state.task));
      values["note"] = "";
      break;
    case FormKind::kUpdateIncident:
      values["update"] = "";
      break;
    case FormKind::kPublish:
      break;
  }
  return values;
}

std::string entered(const FormValues& values, const std::string& input) {
  const auto found = values.find(input);
  return found == values.end() ? "" : found->second;
}

std::optional<std::string> if_entered(const FormValues& values, const std::string& input) {
  std::string value = entered(values, input);
  return value.empty() ? std::nullopt : std::optional(std::move(value));
}

// Returns the writes for the inputs that the user changed.
std::vector<std::pair<std::string, SetField>> changed_fields(const crdt::Document& document,
                                                             const FormState& state,
                                                             const FormValues& values,
                                                             const FormChoices& choices) {
  std::vector<std::pair<std::string, SetField>> changed;
  for (const auto& [input, id] : form_fields_of(state, choices)) {
    const auto shown = state.shown.find(input);
    std::string value = entered(values, input);
    if (shown == state.shown.end() || shown->second.hash == hash_of_input(value)) continue;
    const bool may_be_empty =
        id.kind == FieldKind::kDue || (!is_task_field(id.kind) && id.kind != FieldKind::kPhase);
    if (value.empty() && !may_be_empty) continue;

    if (id.kind == FieldKind::kLabel) value = escape(offered_value(choices, id, escape(value)));
    if (is_markup_field(id)) {
      const crdt::Leaf* stored = read_field(document, id.path()).shown;
      value = markup_from_plain(value, stored == nullptr ? "" : value_of(document, id, *stored));
    }
    changed.emplace_back(input, SetField{id, std::move(value), shown->second.version});
  }
  return changed;
}

void apply_task_inputs(Draft& draft, const FormState& state, const FormValues& values) {
  const std::vector<std::string> before = split_users(state.people);
  const std::vector<std::string> after = split_users(entered(values, "people"));
  const auto set_missing = [&](const auto& users, const auto& others, std::string_view value) {
    for (const std::string& user : users) {
      if (std::ranges::contains(others, user)) continue;
      apply_field(draft, {{FieldKind::kAssignee, state.task, user}, std::string(value)});
    }
  };
  set_missing(after, before, kOn);
  set_missing(before, after, kOff);
  const auto note = if_entered(values, "note");
  const Task* task = draft.task(state.task);
  if (note && task == nullptr) draft.refuse({"That task no longer exists."});
  if (note && task != nullptr)
    add_note(draft, {parse_ref(task->label()), markup_from_plain(*note)});
}

Declare declaration_of(const FormValues& values) {
  const std::string place = entered(values, "place");
  return {markup_from_plain(entered(values, "title")), if_entered(values, "severity"),
          if_entered(values, "lead"),
          place == "private" ? Place::kNewPrivateChannel
          : place == "new"   ? Place::kNewChannel
                             : Place::kHere};
}

void apply_other_inputs(Draft& draft, const FormState& state, const FormValues& values) {
  switch (state.kind) {
    case FormKind::kAddTask:
      return add_task(draft,
                      {markup_from_plain(entered(values, "text")),
                       split_users(entered(values, "people")), if_entered(values, "status")},
                      task_id(draft.activity().request));
    case FormKind::kEditTask:
      return apply_task_inputs(draft, state, values);
    case FormKind::kDeclare:
      return declare_incident(draft, declaration_of(values), extras_of(values));
    case FormKind::kPublish:
      return;
    case FormKind::kUpdateIncident:
      if (const auto update = if_entered(values, "update")) {
        set_incident(draft, {.update = markup_from_plain(*update)});
      }
  }
}

// A submission has no response in which to show a message.
Outcome with_reply_target(const SlashCommand& sender, Outcome outcome) {
  outcome.reply_to = {sender.installation(), sender.channel_id, sender.user_id};
  return outcome;
}

Outcome ask_again(Session& session, const FormState& state, const FormValues& values,
                  const std::vector<std::string>& warnings) {
  const auto view = draw_form(state, values, session.situation().settings,
                              choices_for(session, state.kind), warnings);
  return {.body = json_text({{"response_action", "update"}, {"view", view}})};
}

// Returns a warning for each changed input whose field somebody else has changed too, and makes
// the next submission overwrite what the warning shows.
std::vector<std::string> warn_of_stale(
    Draft& draft, FormState& state, const std::vector<std::pair<std::string, SetField>>& changed) {
  std::vector<std::string> warnings;
  for (const auto& [input, set] : changed) {
    const Field field = draft.field(set.field);
    const std::string current = draft.value(set.field);
    if (field.shown == nullptr || current == set.value ||
        freshness_of(draft.document(), set.field.path(), *set.shown) == Freshness::kCurrent) {
      continue;
    }
    const std::string shown = is_markup_field(set.field)
                                  ? in_quotes(current, 1500)
                                  : value_phrase(set.field, current, draft.settings());
    std::string warning = "⚠️ " + mention(field.shown->origin.author);
    warning.append(" changed the ").append(input).append(" to ").append(shown);
    warnings.push_back(warning + " while you were editing. Nothing has been saved yet.");
    state.shown[input].version = draft.version(set.field);
  }
  return warnings;
}

// Returns a warning if the form would resolve an incident whose alerts fire, but only once.
std::vector<std::string> warn_of_firing(
    const Draft& draft, FormState& state,
    const std::vector<std::pair<std::string, SetField>>& changed) {
  const bool resolves = std::ranges::any_of(changed, [](const auto& one) {
    return one.second.field.kind == FieldKind::kPhase && one.second.value == kResolved;
  });
  const auto question = resolves ? question_before_resolving(draft, "") : std::nullopt;
  if (!question || std::exchange(state.is_confirmed, true)) return {};
  return {"⚠️ " + question->message + " If so, submit again. Nothing has been saved yet."};
}

}  // namespace

Outcome form_error(const FormValues& values, std::string_view message) {
  std::string input = "status";
  for (const char* candidate : {"title", "update", "text"}) {
    if (values.contains(candidate)) input = candidate;
  }
  return {.body = json_text(
              {{"response_action", "errors"}, {"errors", {{input, plain_text(message)}}}})};
}

Outcome show_form(Session& session, const OpenForm& form, const nlohmann::json& view, bool quiet) {
  const SlashCommand& sender = session.sender();
  const std::string alternative = form_alternative(form, sender.command);
  session.context().slack().call_soon(
      {sender.installation(), kOpenView}, view_arguments("trigger_id", sender.trigger_id, view),
      [tell = session.late_reply(), alternative, quiet](const ApiOutcome& outcome) {
        if (outcome.verdict == ApiVerdict::kDone || !quiet) return;
        tell("Slack did not open the form. " + alternative);
      });
  return quiet ? Outcome{} : reply_with("I'm opening the form. " + alternative);
}

Outcome open_form(Session& session, const OpenForm& form, bool quiet) {
  const SlashCommand& sender = session.sender();
  const FormChoices choices = choices_for(session, form.kind);
  // The form names who is on call, so it waits until Slack has said whether a stranger is a guest.
  if (choices.can_wake && !session.situation().is_member(sender.user_id)) {
    if (Outcome wait = session.defer_if_waiting({}); wait.defer) return wait;
  }
  crdt::Edit edit = session.edit();
  Draft draft(edit, session.situation());
  FormState state{form.kind, sender.tenant(), sender.channel_id};
  state.from_home = session.from_home;
  state.number = session.situation().id.number();
  if (form.kind == FormKind::kEditTask) {
    const Task* task = resolve_task(draft, form.task.value_or(TaskRef{}), form);
    if (task == nullptr || !require_present(draft, *task)) {
      ReplyBuilder out;
      write_result(out, draft);
      return {.reply = to_message(out.finish())};
    }
    state.task = task->id;
  }
  const FormValues values = initial_values(draft, state, choices);
  return show_form(session, form, draw_form(state, values, draft.settings(), choices), quiet);
}

Outcome submit_form(Session& session, FormState state, const FormValues& values) {
  const std::string required = state.kind == FormKind::kDeclare ? "title" : "text";
  if (values.contains(required) && markup_from_plain(entered(values, required)).empty()) {
    return form_error(values, "Please enter a " + required + '.');
  }
  Declare declare = declaration_of(values);
  if (state.channel.empty() && declare.place == Place::kHere) {
    return form_error(values, "Please choose a channel.");
  }
  if (state.kind == FormKind::kDeclare) {
    const std::vector<std::string> lines = warn_of_further_people(session, values);
    const std::string hash = to_string(crdt::request_id_of({pack(lines)}));
    if (!lines.empty() && std::exchange(state.warned_of, hash) != hash)
      return ask_again(session, state, values, lines);
  }
  if (state.kind == FormKind::kDeclare && declare.place != Place::kHere) {
    if (const auto refusal = store_new_incident(session, declare, extras_of(values))) {
      return form_error(values, refusal->message);
    }
    return with_reply_target(session.sender(), {.reply = confirm_new_incident(session, declare)});
  }
  const FormChoices choices =
      state.kind == FormKind::kUpdateIncident ? choices_for(session, state.kind) : FormChoices();
  const auto changed = changed_fields(session.document(), state, values, choices);
  if (std::ranges::any_of(
          changed, [&](const auto& one) { return is_ahead(session.document(), one.second); })) {
    Outcome outcome = form_error(values, "This peer is catching up. Please submit again.");
    outcome.defer = true;
    return outcome;
  }
  std::vector<std::string> warnings;
  std::optional<Question> refusal;
  if (state.is_confirmed) session.confirm();
  Outcome outcome = session.change("form", [&](Draft& draft) {
    warnings = warn_of_stale(draft, state, changed);
    if (warnings.empty()) warnings = warn_of_firing(draft, state, changed);
    if (!warnings.empty()) return;
    for (const auto& [input, set] : changed) apply_field(draft, set);
    apply_other_inputs(draft, state, values);
    refusal = draft.refusal();
  });
  if (refusal) return form_error(values, refusal->message);
  if (!warnings.empty()) return ask_again(session, state, values, warnings);
  return with_reply_target(session.sender(), std::move(outcome));
}

}  // namespace slack::chat
