// The text format of a Plan has one line for each step:
//
//   options seed=7 nodes=5 ...
//   0:12.345000 command trigger=12 user=U3 channel=C2 to=a,b*,c doubles=b@0:01.000000* text=3 !done
//   0:13.000000 command trigger=13 user=U3 channel=C2 to=a@0:02.000000,c doubles= text=take 3
//   0:14.000000 press trigger=14 user=U3 channel=C2 looked=0:05.000000 to=a doubles= text=done 3
//   0:20.000000 fault partition for=0:20.000000 nodes=a,c amount=0 salt=77
//   0:21.000000 order join about=d token=t1 to=a,b
//   0:22.000000 persona onboard user=UP1 to=a emoji=:house: name=Home photo=house
//   0:23.000000 incident trigger=1 user=UI1 channel=CI1 to=a doubles=b@0:01.000000 text=/ir sev 1
//   0:24.000000 model apply name=m1 to=a,b text={"events":"*","aggregate":"count"}
//
// '*' marks a delivery that is signed again, and '@' gives a delivery's delay. '#' begins a
// comment. The fields trigger, doubles, amount and salt are optional.
#include <re2/re2.h>

#include <algorithm>
#include <map>
#include <nlohmann/json.hpp>
#include <optional>
#include <set>

#include "crdt/base/parse_integer.h"
#include "simulation/core/line_fields.h"
#include "simulation/plan/alerts.h"
#include "simulation/plan/commands.h"
#include "simulation/plan/incidents.h"
#include "simulation/plan/models.h"
#include "simulation/plan/paging.h"
#include "simulation/plan/personas.h"
#include "simulation/plan/plan.h"
#include "simulation/plan/written_faults.h"
#include "slack/base/json/json_reader.h"
#include "slack/base/text/ascii.h"
#include "slack/fake/workspace.h"

namespace simulation {
namespace {

constexpr Duration kStepsAfterHealing = 1min;  // Steps may come this long after healing.

std::string text_of(const Delivery& delivery) {
  std::string text(1, letter_of(delivery.node));
  if (delivery.after > 0us) text += '@' + to_text(delivery.after);
  return text + (delivery.signed_again ? "*" : "");
}

std::string list_of(const std::vector<Delivery>& deliveries) {
  std::string text;
  for (const Delivery& delivery : deliveries) {
    text.append(text.empty() ? "" : ",").append(text_of(delivery));
  }
  return text;
}

std::string line_of(const Command& command, const char* kind) {
  const std::string board_age = command.board_age ? " looked=" + to_text(*command.board_age) : "";
  return to_text(command.at) + kind + " trigger=" + std::to_string(command.trigger) +
         " user=" + command.user + " channel=" + command.channel + board_age +
         " to=" + list_of(command.attempts) + " doubles=" + list_of(command.duplicates) +
         " text=" + command.text;
}

std::string list_of(const std::vector<NodeIndex>& nodes) {
  std::string text = names_of(nodes);
  std::erase(text, ' ');
  return text;
}

std::string line_of(const Fault& fault) {
  return to_text(fault.at) + " fault " + std::string(info_of(fault.kind).name) +
         " for=" + to_text(fault.lasts) + " nodes=" + list_of(fault.nodes) +
         " amount=" + std::to_string(fault.amount) + " salt=" + std::to_string(fault.salt);
}

std::string line_of(const OperatorStep& step) {
  std::string text = to_text(step.at) + " order ";
  text += all_operator_actions()[static_cast<std::size_t>(step.kind)].name;
  return text + " about=" + step.subject + " token=" + step.token + " to=" + list_of(step.peers);
}

std::string line_of(const PersonaStep& step) {
  return to_text(step.at) + " persona " + std::string(info_of(step.action).name) +
         " user=" + step.user + arguments_of(step);
}

std::string line_of(const ModelStep& step) {
  return to_text(step.at) + " model " + std::string(name_of(step.action)) + " name=" + step.name +
         " to=" + list_of(step.peers) + (step.definition.empty() ? "" : " text=" + step.definition);
}

std::string line_of(const AlertStep& step) {
  return to_text(step.at) + " alert " + std::string(name_of(step.action)) + " group=" + step.group +
         " to=" + list_of(step.peers) + " text=" + step.text;
}

std::string line_of(const PagingStep& step) {
  return to_text(step.at) + " paging " + std::string(name_of(step.action)) +
         (step.name.empty() ? "" : " name=" + step.name) + " to=" + list_of(step.peers) +
         arguments_of(step);
}

std::string_view take(std::string_view& text, char until) {
  const std::size_t end = std::min(text.find(until), text.size());
  const std::string_view taken = text.substr(0, end);
  text.remove_prefix(std::min(end + 1, text.size()));
  return taken;
}

std::optional<NodeIndex> parse_node(std::string_view text, std::uint64_t nodes) {
  if (text.size() != 1 || text.front() < 'a') return std::nullopt;
  const auto node = static_cast<NodeIndex>(text.front() - 'a');
  return node < nodes ? std::optional(node) : std::nullopt;
}

std::optional<std::vector<Delivery>> parse_deliveries(std::string_view text, std::uint64_t nodes) {
  std::vector<Delivery> deliveries;
  while (!text.empty()) {
    std::string_view one = take(text, ',');
    Delivery delivery;
    delivery.signed_again = one.ends_with('*');
    if (delivery.signed_again) one.remove_suffix(1);
    const auto node = parse_node(take(one, '@'), nodes);
    const auto after = one.empty() ? Time{} : parse_time(one);
    if (!node || !after) return std::nullopt;
    delivery.node = *node;
    delivery.after = *after;
    deliveries.push_back(delivery);
  }
  return deliveries;
}

// Reads the fields of one line, each once. It reports the first error.
class Reader {
 public:
  Reader(std::string_view line, std::uint64_t nodes)
      : fields_(parse_line_fields(line)), nodes_(nodes) {}

  [[nodiscard]] bool has(std::string_view name) const { return fields_.contains(name); }

  std::string_view take(std::string_view name) {
    const auto found = fields_.find(name);
    if (found == fields_.end()) {
      fail("is missing", name, "");
      return {};
    }
    const std::string_view value = found->second;
    fields_.erase(found);
    return value;
  }

  // Returns `otherwise` if the line has no such field.
  std::uint64_t number(std::string_view name, std::uint64_t otherwise) {
    if (!has(name)) return otherwise;
    const std::string_view text = take(name);
    const auto number = crdt::parse_integer<std::uint64_t>(text);
    if (!number) fail("must be a whole number", name, text);
    return number.value_or(0);
  }

  Time time(std::string_view name) {
    const std::string_view text = take(name);
    const auto time = parse_time(text);
    if (!time) fail("must be a time such as 20s or 0:20", name, text);
    return time.value_or(Time{});
  }

  std::vector<Delivery> deliveries(std::string_view name) {
    const std::string_view text = take(name);
    auto deliveries = parse_deliveries(text, nodes_);
    if (!deliveries) fail("must list nodes of this run, such as a,b*,c@0:01.000000", name, text);
    return deliveries ? std::move(*deliveries) : std::vector<Delivery>{};
  }

  std::vector<NodeIndex> nodes(std::string_view name) {
    std::vector<NodeIndex> nodes;
    const std::string_view all = take(name);
    for (std::string_view rest = all; !rest.empty();) {
      const auto node = parse_node(simulation::take(rest, ','), nodes_);
      if (!node) fail("must list nodes of this run, such as a,c", name, all);
      nodes.push_back(node.value_or(0));
    }
    return nodes;
  }

  void fail(std::string_view what, std::string_view name, std::string_view value) {
    if (!error_.empty()) return;
    error_.append(name).append("=").append(value).append(" ").append(what);
  }

  [[nodiscard]] crdt::Result<void> end() {
    if (!fields_.empty()) fail("is not known here", fields_.begin()->first, "");
    if (!error_.empty()) return crdt::Error(error_);
    return {};
  }

 private:
  LineFields fields_;
  std::uint64_t nodes_;
  std::string error_;
};

bool is_channel(std::string_view text, const Options& options) {
  const auto number =
      crdt::parse_integer<std::uint64_t>(text.substr(std::min<std::size_t>(1, text.size())));
  return text.starts_with('C') && number && *number >= 1 && *number <= options.channels;
}

crdt::Result<void> parse_command(Time at, std::string_view line, bool pressed, Plan& plan,
                                 std::set<std::uint64_t>& triggers) {
  Reader in(line, plan.options.nodes);
  Command command;
  command.at = at;
  if (pressed) command.board_age = in.time("looked");
  command.trigger = in.number("trigger", triggers.empty() ? 1 : *triggers.rbegin() + 1);
  command.user = in.take("user");
  command.channel = in.take("channel");
  command.attempts = in.deliveries("to");
  if (in.has("doubles")) command.duplicates = in.deliveries("doubles");
  command.text = without_slash_command(in.take("text"));
  if (!is_channel(command.channel, plan.options)) {
    in.fail("must be a channel of this run, from C1 to C" + std::to_string(plan.options.channels),
            "channel", command.channel);
  }
  if (command.attempts.empty()) in.fail("names no node", "to", "");
  if (command.attempts.size() > slack::fake::kAttemptsMax)
    in.fail("names more than four nodes", "to", "");
  if (!triggers.insert(command.trigger).second) {
    in.fail("is already used by another command", "trigger", std::to_string(command.trigger));
  }
  plan.commands.push_back(std::move(command));
  return in.end();
}

crdt::Result<void> parse_incident_step(Time at, std::string_view line, Plan& plan) {
  Reader in(line, plan.options.nodes);
  Command step{at,
               in.number("trigger", plan.incidents.size() + 1),
               std::string(in.take("user")),
               std::string(in.take("channel")),
               incident_step_text(in.take("text")),
               in.deliveries("to")};
  if (in.has("doubles")) step.duplicates = in.deliveries("doubles");
  if (!has_incident_channel(plan.options, step.channel)) {
    in.fail("is unknown: the option incidents=N adds CI1 to CIN", "channel", step.channel);
  }
  bool known = false;
  for (std::uint64_t i = 0; i < kResponders; ++i) known |= step.user == responder(i);
  if (!known) in.fail("is not one of UI1 to UI4", "user", step.user);
  if (step.attempts.empty() || step.attempts.size() > slack::fake::kAttemptsMax) {
    in.fail("must name one to four nodes", "to", "");
  }
  plan.incidents.push_back(std::move(step));
  return in.end();
}

struct ParseState {
  std::size_t line = 0;
  std::set<std::uint64_t> triggers;
  std::map<std::size_t, std::size_t> written_faults;  // By line: an index into Plan::faults.
};

crdt::Result<void> parse_fault(Time at, std::string_view line, Plan& plan, ParseState& state) {
  const std::string_view name = slack::take_word(line);
  const auto info = std::find_if(all_faults().begin(), all_faults().end(),
                                 [&](const FaultInfo& known) { return known.name == name; });
  if (info == all_faults().end()) {
    return crdt::Error("there is no fault called \"" + std::string(name) + "\"");
  }
  Reader in(line, plan.options.nodes);
  if (!in.has("amount") || !in.has("salt")) state.written_faults[state.line] = plan.faults.size();
  Fault fault{info->kind, at};
  if (in.has("for") || has_length(fault.kind)) fault.lasts = in.time("for");
  if (in.has("nodes") || !affects_all_nodes(fault.kind)) {
    fault.nodes = in.nodes("nodes");
  } else {
    for (NodeIndex node = 0; node < plan.options.nodes; ++node) fault.nodes.push_back(node);
  }
  fault.amount = in.number("amount", default_amount(fault.kind));
  fault.salt = in.number("salt", default_salt(fault, plan.options));
  plan.faults.push_back(std::move(fault));
  return in.end();
}

crdt::Result<void> parse_operator_step(Time at, std::string_view line, Plan& plan) {
  const std::string_view name = slack::take_word(line);
  const auto info =
      std::find_if(all_operator_actions().begin(), all_operator_actions().end(),
                   [&](const OperatorActionInfo& known) { return known.name == name; });
  if (info == all_operator_actions().end()) {
    return crdt::Error("there is no operator step called \"" + std::string(name) + "\"");
  }
  Reader in(line, plan.options.nodes);
  OperatorStep step{info->kind, at, std::string(in.take("about")), std::string(in.take("token")),
                    in.nodes("to")};
  if (step.peers.empty()) in.fail("names no node", "to", "");
  if (is_about_machine(step.kind) && !parse_node(step.subject, plan.options.nodes)) {
    in.fail("must be a node of this run", "about", step.subject);
  }
  plan.operator_steps.push_back(std::move(step));
  return in.end();
}

crdt::Result<void> parse_persona_step(Time at, std::string_view line, Plan& plan) {
  const std::string_view name = slack::take_word(line);
  const auto actions = all_persona_actions();
  const auto info = std::find_if(actions.begin(), actions.end(),
                                 [&](const auto& known) { return known.name == name; });
  if (info == actions.end()) {
    return crdt::Error("there is no persona step called \"" + std::string(name) + "\"");
  }
  Reader in(line, plan.options.nodes);
  PersonaStep step{info->action, at, std::string(in.take("user"))};
  bool known = false;
  for (std::uint64_t i = 0; i < plan.options.personas; ++i) known |= step.user == persona_user(i);
  if (!known) in.fail("is unknown: the option personas=N adds UP1 to UPN", "user", step.user);
  if (info->is_request) {
    const std::string_view to = in.take("to");
    const auto node = parse_node(to, plan.options.nodes);
    if (!node) in.fail("must be a node of this run", "to", to);
    step.node = node.value_or(0);
  }
  if (in.has("emoji") || step.action <= PersonaAction::kRemove) step.emoji = in.take("emoji");
  if (in.has("name")) step.name = in.take("name");
  if (in.has("photo")) step.photo = in.take("photo");
  if (in.has("for")) step.lasts = in.time("for");
  plan.personas.push_back(std::move(step));
  return in.end();
}

crdt::Result<void> parse_model_step(Time at, std::string_view line, Plan& plan) {
  if (plan.options.models == 0) return crdt::Error("a model step needs the option models=1");
  const std::string_view name = slack::take_word(line);
  const auto* action = std::ranges::find(kModelActionNames, name);
  if (action == kModelActionNames.end()) {
    return crdt::Error("there is no model step called \"" + std::string(name) + "\"");
  }
  Reader in(line, plan.options.nodes);
  ModelStep step{static_cast<ModelAction>(action - kModelActionNames.begin()), at,
                 std::string(in.take("name")), in.nodes("to")};
  if (step.peers.empty()) in.fail("names no node", "to", "");
  if (step.action == ModelAction::kApply) {
    step.definition = in.take("text");
    if (!slack::parse_json(step.definition)) in.fail("is not JSON", "text", step.definition);
  }
  plan.models.push_back(std::move(step));
  return in.end();
}

crdt::Result<void> parse_alert_step(Time at, std::string_view line, Plan& plan) {
  if (plan.options.alerts == 0) return crdt::Error("an alert step needs the option alerts=1");
  const std::string_view name = slack::take_word(line);
  const auto* action = std::ranges::find(kAlertActionNames, name);
  if (action == kAlertActionNames.end()) {
    return crdt::Error("there is no alert step called \"" + std::string(name) + "\"");
  }
  Reader in(line, plan.options.nodes);
  AlertStep step{static_cast<AlertAction>(action - kAlertActionNames.begin()), at,
                 std::string(in.take("group")), in.nodes("to"), std::string(in.take("text"))};
  if (step.peers.empty()) in.fail("names no node", "to", "");
  if (step.action == AlertAction::kDeliver && !parse_planned_alerts(step.text)) {
    in.fail("must list alerts, such as web1@5 web2@3-9", "text", step.text);
  }
  plan.alerts.push_back(std::move(step));
  return in.end();
}

crdt::Result<void> parse_paging_step(Time at, std::string_view line, Plan& plan) {
  if (plan.options.pages == 0) return crdt::Error("a paging step needs the option pages=1");
  const std::string_view name = slack::take_word(line);
  const auto* action = std::ranges::find(kPagingActionNames, name);
  if (action == kPagingActionNames.end()) {
    return crdt::Error("there is no paging step called \"" + std::string(name) + "\"");
  }
  Reader in(line, plan.options.nodes);
  PagingStep step{static_cast<PagingAction>(action - kPagingActionNames.begin()), at};
  if (step.action < PagingAction::kConfigure) step.name = in.take("name");
  step.peers = in.nodes("to");
  if (step.peers.empty()) in.fail("names no node", "to", "");
  const bool starts = step.action == PagingAction::kStart;
  const bool planned = starts || step.action == PagingAction::kOverride;
  std::string_view zones = starts || in.has("zones") ? in.take("zones") : "";
  while (!zones.empty()) step.zones.emplace_back(take(zones, ','));
  if (planned || step.action == PagingAction::kSnooze || is_provider_fault(step.action))
    step.lasts = in.time("for");
  if (is_provider_fault(step.action) && (step.lasts == 0us || at >= plan.options.length)) {
    in.fail("must be above 0, and begin before the plan's end", "for", to_text(step.lasts));
  }
  if (planned && in.has("in")) step.delay = in.time("in");
  if (in.has("team")) step.team = in.take("team");
  if (in.has("person")) step.person = in.take("person");
  step.critical = in.number("critical", 0) > 0;
  step.first_host = in.number("first", 1);
  step.hosts = in.number("hosts", 1);
  if (const std::string error = error_in(step); !error.empty()) return crdt::Error(error);
  plan.paging.push_back(std::move(step));
  return in.end();
}

crdt::Result<void> parse_line(std::string_view line, Plan& plan, ParseState& state) {
  const std::string_view time = slack::take_word(line);
  const auto at = parse_time(time);
  if (!at) return crdt::Error("\"" + std::string(time) + "\" must be a time such as 20s or 0:20");
  const std::string_view kind = slack::take_word(line);
  const Time over =
      plan.options.length + (kind == "fault" || kind == "persona" ? 0s : kStepsAfterHealing);
  if (*at > over) {
    return crdt::Error("too late: the run is over at " + to_text(plan.options.length) +
                       ", as its options say (length_us)");
  }
  if (kind == "command" || kind == "press") {
    return parse_command(*at, line, kind == "press", plan, state.triggers);
  }
  if (kind == "fault") return parse_fault(*at, line, plan, state);
  if (kind == "incident") return parse_incident_step(*at, line, plan);
  if (kind == "model") return parse_model_step(*at, line, plan);
  if (kind == "alert") return parse_alert_step(*at, line, plan);
  if (kind == "paging") return parse_paging_step(*at, line, plan);
  if (kind == "persona") return parse_persona_step(*at, line, plan);
  if (kind == "order" && plan.options.members > 0) return parse_operator_step(*at, line, plan);
  if (kind == "order") return crdt::Error("only a run with members=2 or more has operators");
  return crdt::Error(
      "there is no kind of step called \"" + std::string(kind) +
      "\"; use command, press, fault, order, persona, incident, model, alert or paging");
}

}  // namespace

std::string to_text(const Plan& plan) {
  std::vector<std::pair<Time, std::string>> lines;
  for (const Fault& fault : plan.faults) lines.emplace_back(fault.at, line_of(fault));
  for (const OperatorStep& step : plan.operator_steps) lines.emplace_back(step.at, line_of(step));
  for (const Command& command : plan.commands) {
    lines.emplace_back(command.at, line_of(command, command.board_age ? " press" : " command"));
  }
  for (const Command& step : plan.incidents) {
    lines.emplace_back(step.at, line_of(step, " incident"));
  }
  for (const PersonaStep& step : plan.personas) lines.emplace_back(step.at, line_of(step));
  for (const ModelStep& step : plan.models) lines.emplace_back(step.at, line_of(step));
  for (const AlertStep& step : plan.alerts) lines.emplace_back(step.at, line_of(step));
  for (const PagingStep& step : plan.paging) lines.emplace_back(step.at, line_of(step));
  std::stable_sort(lines.begin(), lines.end(),
                   [](const auto& a, const auto& b) { return a.first < b.first; });
  std::string text = "options " + to_text(plan.options) + "\n";
  for (const auto& [at, line] : lines) text += line + "\n";
  return text;
}

crdt::Result<Plan> parse_plan(std::string_view text) {
  Plan plan;
  ParseState state;
  bool has_options = false;
  const auto in_line = [](std::size_t number, const crdt::Error& error) {
    return crdt::Error("line " + std::to_string(number) + ": " + error.message);
  };
  if (text.starts_with("\xEF\xBB\xBF")) text.remove_prefix(3);  // A byte order mark.
  if (text.contains('\0')) return crdt::Error("a plan must be saved as UTF-8 text");
  const char line_end = !text.contains('\n') ? '\r' : '\n';
  while (!text.empty()) {
    std::string written(take(text, line_end));
    static const RE2 kNoBreakSpace("\xC2\xA0");  // Text copied from a web page has them.
    RE2::GlobalReplace(&written, kNoBreakSpace, " ");
    std::string_view line = without_comment(written);
    ++state.line;
    if (line.empty()) continue;
    if (has_options) {
      const auto read = parse_line(line, plan, state);
      if (!read) return in_line(state.line, read.error());
      continue;
    }
    if (slack::take_word(line) != "options") break;
    auto options = parse_options(line);
    if (!options) return in_line(state.line, options.error());
    plan.options = std::move(*options);
    has_options = true;
  }
  if (!has_options) return crdt::Error("a plan begins with a line of options");
  for (const auto& [line, index] : state.written_faults) {
    const auto admitted = admit_written_fault(plan, index);
    if (!admitted) return in_line(line, admitted.error());
  }
  return plan;
}

}  // namespace simulation
