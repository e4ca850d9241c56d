#include "slack/features/api/writes.h"

#include <algorithm>
#include <nlohmann/json.hpp>

#include "slack/base/ids/slack_id.h"
#include "slack/base/text/ascii.h"
#include "slack/base/text/calendar.h"
#include "slack/base/text/typed_text.h"
#include "slack/base/text/utf8.h"
#include "slack/domain/incident/change/apply.h"
#include "slack/domain/incident/change/channel_request.h"
#include "slack/domain/incident/change/follow_up_changes.h"
#include "slack/domain/incident/change/label_changes.h"
#include "slack/domain/incident/change/lifecycle.h"
#include "slack/domain/incident/change/page_changes.h"
#include "slack/domain/incident/change/task_commands.h"
#include "slack/domain/incident/change/undo.h"
#include "slack/domain/incident/grammar/grammar.h"
#include "slack/domain/incident/render/merge_report.h"
#include "slack/features/api/corrections.h"
#include "slack/features/api/inputs.h"
#include "slack/features/api/labels.h"
#include "slack/features/api/render.h"
#include "slack/features/api/transaction.h"

namespace slack::api {
namespace {

using FieldWrites = std::vector<SetField>;

std::optional<RouteResponse> apply_fields(Draft& draft, const FieldWrites& writes) {
  for (const SetField& set : writes) {
    if (is_ahead(draft.document(), set)) {
      return error_response(409, "the version that you name has not reached this peer");
    }
    apply_field(draft, set);
  }
  return std::nullopt;
}

RouteResponse write_fields(const ApiRequest& call, const LoadedIncident& incident,
                           const FieldWrites& writes, std::string_view task) {
  ApiTransaction transaction(call);
  const auto failure =
      transaction.run(incident, [&](Draft& draft) { return apply_fields(draft, writes); });
  return failure ? *failure : transaction.result(200, task);
}

std::string edited_markup(const ApiRequest& call, const crdt::Document& document, const FieldId& id,
                          const std::string& plain) {
  const crdt::Leaf* stored = read_field(document, id.path()).shown;
  Renderer render(call.context, call.settings);
  return render.edited_markup(plain, stored == nullptr ? "" : value_of(document, id, *stored));
}

Inputs::Text title_in(const ValueReader& value) {
  Inputs::Text title = Inputs::text(value, kTitleCharsMax);
  if (title) std::ranges::replace(*title, '\n', ' ');
  return title;
}

// Returns "" for an absent or null value.
std::string due_date_in(const ValueReader& value) {
  if (!value.present()) return "";
  const auto day = parse_date(value.text(1, kTitleCharsMax));
  if (!day) value.fail("expected a date such as 2026-03-01, or null");
  return day ? date_text(*day) : "";
}

// Returns the id of the task that `name` means: an id, or a number such as "3" or "7b".
ApiResult<std::string> task_named(const crdt::Document& document, std::string_view name) {
  if (const auto task = find_task(document, name)) return std::string(task->id);
  const auto ref = parse_ref(name);
  TaskList list = ref ? read_tasks_called(document, {&*ref, 1}) : TaskList();
  const std::vector<Task*> found = ref ? list.find(*ref) : std::vector<Task*>();
  if (found.size() == 1) return std::string(found.front()->id);
  return found.empty() ? error_response(404, "the incident has no such task")
                       : error_response(409, "several tasks have this number; use the task's id");
}

void add_role_writes(const Inputs& in, FieldWrites& writes) {
  const ValueReader roles = in["roles"];
  if (!roles.present()) return;
  if (!roles.json().is_object() || roles.json().size() > kUsersMax) {
    return roles.fail("expected an object of at most " + std::to_string(kUsersMax) + " roles");
  }
  for (const auto& item : roles.json().items()) {
    const std::string role = to_lower(trim(item.key()));
    const bool plain =
        std::ranges::none_of(role, [](unsigned char c) { return c < ' ' || c == '/'; });
    if (role.empty() || role == "lead" || !plain || utf8_length(role) > kRoleCharsMax) {
      return roles.fail("a role's name has 1 to 32 characters, no slash, and is not \"lead\"");
    }
    writes.push_back({{FieldKind::kRole, {}, role}, in.person(roles[item.key()]).value_or("")});
  }
}

std::string call_url_in(const ValueReader& value) {
  std::string url = value.present() ? value.text(0, kCallUrlCharsMax) : "";
  if (!url.empty() && !is_web_address(url))
    value.fail("expected an address such as https://meet.example.com/abc, or null");
  return url;
}

void add_assignee_writes(const std::string& task, const std::vector<std::string>& users,
                         std::string_view value, FieldWrites& writes) {
  for (const std::string& user : users) {
    writes.push_back({{FieldKind::kAssignee, task, user}, std::string(value)});
  }
}

// Returns the tenant in which a new incident gets its channel. It is empty for the default one.
Tenant tenant_for(const ApiRequest& call, const ValueReader& workspace) {
  const Caller& caller = call.request.caller;
  const std::string named =
      workspace.present() ? read_slack_id(workspace, "T", "a workspace id") : "";
  if (!caller.user.empty()) {
    if (!named.empty() && named != caller.team) workspace.fail("must be your own workspace");
    Tenant tenant{caller.team, caller.enterprise};
    tenant.organization_wide = call.context.installation_of(tenant) != caller.team;
    return tenant;
  }
  const AppSettings& app = call.context.settings();
  const auto is_organization = [](const std::string& id) { return id.starts_with('E'); };
  const bool open = app.workspaces.empty() || std::ranges::any_of(app.workspaces, is_organization);
  if (!named.empty() && !open && !app.lists(named, "")) {
    workspace.fail("is not in slack.workspaces");
  }
  return {named};
}

std::string reason_in(const Inputs& in) {
  return markup_from_plain(Inputs::text(in["reason"], kPageTextCharsMax).value_or(""));
}

bool is_from_scribe(const ApiRequest& call) { return call.request.caller.role == Role::kScribe; }

// A task gives its assignees access to a private incident.
bool would_let_in(const IncidentSummary& summary, const std::vector<std::string>& assignees) {
  const auto is_outside = [&](const std::string& user) {
    return !has_name(summary.audience, user);
  };
  return summary.privacy != Privacy::kPublic && std::ranges::any_of(assignees, is_outside);
}

}  // namespace

RouteResponse post_page(const ApiRequest& call) {
  const auto incident = open_incident(call);
  if (!incident) return incident.error();
  if (call.request.caller.guest)
    return error_response(403, "on-call is only for members of the team; nobody was paged");
  const Inputs in(call, {"to", "reason"});
  StartPage page = in.page(in.required("to")).value_or(StartPage());
  page.text = reason_in(in);
  if (auto refusal = in.refusal()) return *refusal;

  ApiTransaction transaction(call);
  const auto failure = transaction.run(*incident, [&](Draft& draft) {
    run_page_command(draft, page);
    return std::nullopt;
  });
  return failure ? *failure : transaction.result(201);
}

RouteResponse post_incident(const ApiRequest& call) {
  if (call.request.caller.guest) return error_response(403, "a guest cannot declare an incident");
  const Inputs in(call, {"title", "severity", "lead", "private", "workspace", "page", "reason",
                         "service", "labels", "wake"});
  DeclarationExtras extras{service_in(call, in["service"]), labels_in(call, in["labels"])};
  if (in["wake"].present()) extras.wakes = in["wake"].boolean();
  std::optional<StartPage> page = in.page(in["page"]);
  if (page) page->text = reason_in(in);
  const Declare declare{markup_from_plain(title_in(in.required("title")).value_or("")),
                        in.severity(in["severity"])};
  FieldWrites writes;
  if (const auto lead = in.person(in["lead"])) writes.push_back({{FieldKind::kLead}, *lead});
  const bool is_private = in.is_true("private");
  const Tenant tenant = tenant_for(call, in["workspace"]);
  if (auto refusal = in.refusal()) return *refusal;

  ApiTransaction transaction(call);
  const std::string& installation = tenant.installation();
  const auto incident = load_incident(
      call,
      ChannelId::placeholder(installation.empty() ? std::string(kDefaultWorkspace) : installation,
                             transaction.request()));
  if (!incident) return incident.error();
  const bool exists = !incident->document.empty();
  if (exists && !may_see(call.request.caller, incident->summary, call.context.settings())) {
    return error_response(422, "this Idempotency-Key was used for an earlier incident");
  }
  const auto failure =
      transaction.run(*incident, [&](Draft& draft) -> std::optional<RouteResponse> {
        if (exists)
          return error_response(422, "this Idempotency-Key was used for an earlier incident");
        declare_incident(draft, declare, extras);
        request_channel(draft, is_private, tenant);
        if (page) run_page_command(draft, *page);
        return apply_fields(draft, writes);
      });
  if (failure) return *failure;
  RouteResponse response = transaction.result(201);
  response.headers.emplace_back("Location", "/api/v1/incidents/" + incident->id.name());
  return response;
}

RouteResponse patch_incident(const ApiRequest& call) {
  const auto incident = open_incident(call);
  if (!incident) return incident.error();
  const Inputs in(
      call, {"title", "severity", "lead", "phase", "roles", "versions", "started_at", "detected_at",
             "resolved_at", "mark", "duplicate_of", "call_url", "service", "labels", "confirm"});
  in["versions"].expect_keys({"title", "severity", "lead", "phase"});
  FieldWrites writes;
  const auto add = [&](const char* name, FieldKind kind, const Inputs::Text& value) {
    if (value) writes.push_back({{kind}, *value, Inputs::version(in["versions"][name])});
  };
  if (const auto title = title_in(in["title"])) {
    add("title", FieldKind::kTitle,
        edited_markup(call, incident->document, {FieldKind::kTitle}, *title));
  }
  add("severity", FieldKind::kSeverity, in.severity(in["severity"]));
  if (in.has("lead")) add("lead", FieldKind::kLead, in.person(in["lead"]).value_or(""));
  add_role_writes(in, writes);
  if (in.has("call_url")) writes.push_back({{FieldKind::kCall}, call_url_in(in["call_url"])});
  add("phase", FieldKind::kPhase, Inputs::phase(in["phase"]));
  const auto correct = read_corrections(in);
  const std::string service = service_in(call, in["service"]);
  const LabelValues labels = labels_in(call, in["labels"]);
  ApiTransaction transaction(call);
  transaction.confirm_if(in.is_true("confirm"));
  if (auto refusal = in.refusal()) return *refusal;
  const auto failure = transaction.run(*incident, [&](Draft& draft) {
    if (in.has("service")) set_service(draft, service);
    set_labels(draft, labels);
    auto response = apply_fields(draft, writes);
    if (!response) correct(draft);
    return response;
  });
  return failure ? *failure : transaction.result(200);
}

RouteResponse post_update(const ApiRequest& call) {
  const auto incident = open_incident(call);
  if (!incident) return incident.error();
  const Inputs in(call, {"text", "phase", "confirm"});
  const SetIncident change{
      .phase = Inputs::phase(in["phase"]),
      .update = markup_from_plain(Inputs::text(in.required("text"), kTextCharsMax).value_or(""))};
  ApiTransaction transaction(call);
  transaction.confirm_if(in.is_true("confirm"));
  if (auto refusal = in.refusal()) return *refusal;
  const auto failure = transaction.run(*incident, [&](Draft& draft) {
    set_incident(draft, change);
    return std::nullopt;
  });
  return failure ? *failure : transaction.result(201);
}

RouteResponse post_task(const ApiRequest& call) {
  const auto incident = open_incident(call);
  if (!incident) return incident.error();
  const Inputs in(call, {"text", "assignees", "status", "due"});
  const Add add{markup_from_plain(Inputs::text(in.required("text"), kTextCharsMax).value_or("")),
                {},
                in.status(in["status"])};
  const std::vector<std::string> assignees = in.people(in["assignees"]);
  const std::string due = due_date_in(in["due"]);
  if (auto refusal = in.refusal()) return *refusal;
  if (is_from_scribe(call) && would_let_in(incident->summary, assignees))
    return error_response(403, "a scribe can assign a task only to those who see the incident");
  ApiTransaction transaction(call);
  const std::string id = task_id(transaction.request());
  const auto failure =
      transaction.run(*incident, [&](Draft& draft) -> std::optional<RouteResponse> {
        if (draft.task(id) != nullptr) {
          return error_response(422, "this Idempotency-Key was used for an earlier task");
        }
        add_task(draft, add, id);
        for (const std::string& user : assignees) {
          apply_field(draft, {{FieldKind::kAssignee, id, user}, std::string(kOn)});
        }
        if (!due.empty() && !draft.refusal()) draft.set({FieldKind::kDue, id}, due);
        return std::nullopt;
      });
  return failure ? *failure : transaction.result(201, id);
}

RouteResponse patch_task(const ApiRequest& call) {
  const auto incident = open_incident(call);
  if (!incident) return incident.error();
  const auto task = task_named(incident->document, call.request.parts.at(2));
  if (!task) return task.error();
  const Inputs in(call, {"text", "status", "assign", "unassign", "removed", "due", "versions"});
  in["versions"].expect_keys({"text", "status"});
  const SetField restore{{FieldKind::kRemoved, *task}, std::string(kOff)};
  const bool removes = in["removed"].present() && in["removed"].boolean();
  FieldWrites writes;
  if (in["removed"].present() && !removes) writes.push_back(restore);
  if (const auto text = Inputs::text(in["text"], kTextCharsMax)) {
    const FieldId id{FieldKind::kText, *task};
    writes.push_back({id, edited_markup(call, incident->document, id, *text),
                      Inputs::version(in["versions"]["text"])});
  }
  if (const auto status = in.status(in["status"])) {
    writes.push_back(
        {{FieldKind::kStatus, *task}, *status, Inputs::version(in["versions"]["status"])});
  }
  if (in.has("due")) writes.push_back({{FieldKind::kDue, *task}, due_date_in(in["due"])});
  add_assignee_writes(*task, in.people(in["assign"]), kOn, writes);
  add_assignee_writes(*task, in.people(in["unassign"]), kOff, writes);
  if (removes) writes.push_back({restore.field, std::string(kOn)});
  if (auto refusal = in.refusal()) return *refusal;
  const auto sets_status = [](const SetField& one) { return one.field.kind == FieldKind::kStatus; };
  if (is_from_scribe(call) && !std::ranges::all_of(writes, sets_status))
    return error_response(403, "a scribe can change only the status of a task");
  return write_fields(call, *incident, writes, *task);
}

RouteResponse delete_task(const ApiRequest& call) {
  const auto incident = open_incident(call);
  if (!incident) return incident.error();
  const auto task = task_named(incident->document, call.request.parts.at(2));
  if (!task) return task.error();
  return write_fields(call, *incident, {{{FieldKind::kRemoved, *task}, std::string(kOn)}}, *task);
}

RouteResponse post_ticket(const ApiRequest& call) {
  const auto incident = open_incident(call);
  if (!incident) return incident.error();
  const auto task = task_named(incident->document, call.request.parts.at(2));
  if (!task) return task.error();
  const Inputs in(call, {"confirm"});
  const CreateTickets command{
      {parse_ref(find_task(incident->document, *task).value().label()).value()},
      in.is_true("confirm")};
  if (auto refusal = in.refusal()) return *refusal;
  const bool needs_confirmation = !command.is_confirmed && !call.settings.tracker.empty() &&
                                  incident->summary.privacy != Privacy::kPublic;

  ApiTransaction transaction(call);
  const auto failure =
      transaction.run(*incident, [&](Draft& draft) -> std::optional<RouteResponse> {
        if (needs_confirmation)
          return error_response(
              422,
              "the incident is private; send \"confirm\": true to show its title and this task "
              "to everyone who can read the tracker");
        request_tickets(draft, command);
        return std::nullopt;
      });
  return failure ? *failure : transaction.result(200, *task);
}

RouteResponse post_note(const ApiRequest& call) {
  const auto incident = open_incident(call);
  if (!incident) return incident.error();
  const Inputs in(call, {"text", "task", "at"});
  Note note{{}, markup_from_plain(Inputs::text(in.required("text"), kTextCharsMax).value_or(""))};
  const Inputs::Text named = Inputs::text(in["task"], kTitleCharsMax);
  const auto at = Inputs::time(in["at"]);
  if (auto refusal = in.refusal()) return *refusal;
  const auto task = named ? task_named(incident->document, *named) : std::string();
  if (!task) return task.error();
  if (named) note.task = parse_ref(find_task(incident->document, *task).value().label());
  ApiTransaction transaction(call);
  const auto failure = transaction.run(*incident, [&](Draft& draft) {
    add_note(draft, note, at);
    return std::nullopt;
  });
  return failure ? *failure : transaction.result(201, *task);
}

RouteResponse settle_conflict(const ApiRequest& call) {
  const auto incident = open_incident(call);
  if (!incident) return incident.error();
  const Inputs in(call, {"field", "choice", "version"});
  const auto field = FieldId::from_path(in.required("field").text(1, kTitleCharsMax));
  if (!field || !shows_conflicts(field->kind)) in["field"].fail("expected a conflict's field");
  const std::string choice = in.required("choice").text(1, kTitleCharsMax);
  const auto version = Inputs::version(in["version"]);
  if (auto refusal = in.refusal()) return *refusal;
  ApiTransaction transaction(call);
  const auto failure =
      transaction.run(*incident, [&](Draft& draft) -> std::optional<RouteResponse> {
        for (const crdt::Leaf& leaf : draft.document().at(field->path())) {
          if (choice_of(leaf) != choice) continue;
          return apply_fields(draft, {{*field, value_of(draft.document(), *field, leaf), version}});
        }
        return error_response(409,
                              "the field no longer has this value; the conflict may be settled");
      });
  return failure ? *failure : transaction.result(200, field->task);
}

RouteResponse answer_merge_report(const ApiRequest& call) {
  const auto incident = open_incident(call);
  if (!incident) return incident.error();
  const Inputs in(call, {"id", "choice"});
  const std::string id = in.required("id").text(1, kTitleCharsMax);
  const std::string choice = in.required("choice").text(1, kTitleCharsMax);
  if (auto refusal = in.refusal()) return *refusal;
  const auto items = merge_report(call.context, incident->id, incident->document, call.settings);
  ApiTransaction transaction(call);
  const auto failure =
      transaction.run(*incident, [&](Draft& draft) -> std::optional<RouteResponse> {
        for (const MergeItem& item : items) {
          const auto offer = std::ranges::find(item.offers, choice, &Offer::label);
          if (to_string(item.id) != id || offer == item.offers.end()) continue;
          if (const auto* set = std::get_if<SetField>(&offer->press.action))
            return apply_fields(draft, {*set});
          if (const auto* run = std::get_if<RunText>(&offer->press.action)) {
            apply_command(draft, parse(run->text).front());
          } else {
            undo_request(draft, std::get<UndoRequest>(offer->press.action));
          }
          return std::nullopt;
        }
        return error_response(409, "the report has no such choice; someone may have answered it");
      });
  return failure ? *failure : transaction.result(200, {});
}

}  // namespace slack::api
