#include "slack/workspace/view/forms.h"

#include <algorithm>
#include <array>
#include <functional>

#include "crdt/base/bytes.h"
#include "crdt/base/hash64.h"
#include "slack/base/ids/slack_id.h"
#include "slack/base/json/json_reader.h"
#include "slack/base/markup/mrkdwn.h"
#include "slack/base/text/ascii.h"
#include "slack/domain/incident/render/phrases.h"
#include "slack/domain/status/publishing.h"
#include "slack/workspace/outbound/block_kit.h"
#include "slack/workspace/outbound/blocks.h"

namespace slack::incident {
namespace {

struct FormInfo {
  std::string_view title;
  std::string_view submit;
};

// Indexed by FormKind.
constexpr std::array<FormInfo, 5> kForms{{{"Add a task", "Add"},
                                          {"Edit the task", "Save"},
                                          {"Declare an incident", "Declare"},
                                          {"Update the incident", "Save"},
                                          {"Tell the customers", "Preview"}}};

std::string encode_form_state(const FormState& state) {
  nlohmann::json shown = nlohmann::json::object();
  for (const auto& [input, seen] : state.shown) {
    shown[input] = {{"hash", seen.hash}, {"version", encode(seen.version)}};
  }
  return json_text({{"kind", static_cast<int>(state.kind)},
                    {"team", state.tenant.team},
                    {"enterprise", state.tenant.enterprise},
                    {"organization", state.tenant.organization_wide},
                    {"channel", state.channel},
                    {"task", state.task},
                    {"shown", shown},
                    {"people", state.people},
                    {"home", state.from_home},
                    {"sure", state.is_confirmed},
                    {"warned", state.warned_of},
                    {"number", state.number}});
}

constexpr std::size_t kMenuOptionsMax = 100;  // Slack's limit for a menu or one of its groups.

void group_options(nlohmann::json& element) {
  nlohmann::json& groups = element["option_groups"];
  for (std::size_t count = 0; const nlohmann::json& option : element["options"]) {
    if (count++ % kMenuOptionsMax == 0)
      groups.push_back({{"label", kit::text("From " + string_at(option, "value"))}});
    groups.back()["options"].push_back(option);
  }
  element.erase("options");
}

class InputList {
 public:
  using Json = nlohmann::json;
  using Options = std::vector<std::pair<std::string, std::string>>;  // Value and label.

  InputList(const FormValues& values, Json& blocks) : values_(values), blocks_(blocks) {}

  void text(const std::string& id, std::string_view label, std::size_t chars_max, bool required) {
    Json element = {{"type", "plain_text_input"},
                    {"max_length", chars_max},
                    {"multiline", chars_max > kLabelValueCharsMax}};
    if (!value(id).empty()) element["initial_value"] = value(id);
    add(id, label, std::move(element), required);
  }

  void choice(const std::string& id, std::string_view label, const Options& options,
              const char* type = "static_select") {
    Json element = {{"type", type}};
    for (const auto& [name, shown] : options) {
      element["options"].push_back(kit::option(shown, name));
      if (name == value(id)) element["initial_option"] = element["options"].back();
    }
    if (options.empty()) return;
    if (options.size() > kMenuOptionsMax) group_options(element);
    // Radio buttons have no way to choose nothing.
    add(id, label, std::move(element), type == std::string_view("radio_buttons"));
  }

  void date(const std::string& id, std::string_view label) {
    Json element = {{"type", "datepicker"}};
    if (!value(id).empty()) element["initial_date"] = value(id);
    add(id, label, std::move(element), false);
  }

  void user(const std::string& id, std::string_view label) {
    Json element = {{"type", "users_select"}};
    if (!value(id).empty()) element["initial_user"] = value(id);
    add(id, label, std::move(element), false);
  }

  void users(const std::string& id, std::string_view label) {
    Json element = {{"type", "multi_users_select"}, {"max_selected_items", kUsersMax}};
    if (!value(id).empty()) element["initial_users"] = split_users(value(id));
    add(id, label, std::move(element), false);
  }

 private:
  std::string value(const std::string& id) const {
    const auto found = values_.find(id);
    return found == values_.end() ? "" : found->second;
  }

  void add(const std::string& id, std::string_view label, Json element, bool required) {
    if (!values_.contains(id)) return;
    blocks_.push_back(kit::input(id, label, "", std::move(element)));
    blocks_.back()["optional"] = !required;
  }

  const FormValues& values_;
  Json& blocks_;
};

// The note must not be cut off.
std::string option_text_of(const FormChoices::Service& service) {
  if (service.note.empty()) return service.label;
  return crdt::concat(unescape(escaped(service.label, 30)), " (", service.note, ")");
}

void add_label_inputs(InputList& inputs, const FormChoices& choices) {
  InputList::Options services;
  for (const FormChoices::Service& one : choices.services)
    services.emplace_back(one.name, option_text_of(one));
  inputs.choice("service", "Service", services);
  for (const LabelField& field : choices.fields) {
    const std::string id = crdt::concat(kLabelInputPrefix, field.name);
    InputList::Options options;
    for (const std::string& choice : field.choices) options.emplace_back(choice, choice);
    options.empty() ? inputs.text(id, field.label, kLabelValueCharsMax, false)
                    : inputs.choice(id, field.label, options);
  }
}

void add_inputs(InputList inputs, const FormState& state, const Settings& settings,
                const FormChoices& choices) {
  InputList::Options statuses;
  for (const Status& status : settings.statuses.all()) {
    statuses.emplace_back(status.name, status.emoji + ' ' + status.name);
  }
  InputList::Options severities;
  for (const Severity& level : settings.severities) {
    std::string label = level.label;
    if (const auto note = choices.woken_by_severity.find(level.name);
        note != choices.woken_by_severity.end())
      label += " (" + note->second + ')';
    label += (level.description.empty() ? "" : ": ") + level.description;
    severities.emplace_back(level.name, label);
  }
  InputList::Options phases;
  for (const std::string_view phase : kPhases) {
    phases.emplace_back(phase, capitalized(std::string(phase)));
  }
  InputList::Options places{{"new", "A new public channel"}, {"private", "A new private channel"}};
  if (!state.channel.empty()) places.insert(places.begin(), {"here", "This channel"});

  inputs.text("text", "Task", kTextCharsMax, true);
  inputs.users("people", "Assignees");
  inputs.choice("status", "Status", statuses);
  inputs.date("due", "Due date");
  inputs.text("note", "Add a note", kTextCharsMax, false);
  inputs.text("update", "Status update", kTextCharsMax, false);
  inputs.choice("phase", "Phase", phases);
  inputs.text("title", "Title", kTitleCharsMax, state.kind == FormKind::kDeclare);
  inputs.choice("severity", "Severity", severities);
  add_label_inputs(inputs, choices);
  inputs.choice("wake", "Paging", {{"yes", "Wake the people named above"}, {"no", "Page nobody"}},
                "radio_buttons");
  inputs.user("lead", "Lead");
  inputs.choice("place", "Channel", places, "radio_buttons");
}

void add_public_inputs(InputList inputs, const status_page::PageSettings& page) {
  InputList::Options phases;
  for (const std::string_view phase : kPhases)
    phases.emplace_back(phase, status_page::label_of(phase));
  InputList::Options states;
  for (const std::string_view name : status_page::kHealthNames)
    states.emplace_back(name, status_page::label_of(name));
  inputs.text("title", "Public title", status_page::kPublicTitleCharsMax, true);
  inputs.choice("phase", "Status", phases);
  inputs.text("text", "Message for customers", status_page::kPublicBodyCharsMax, true);
  for (const status_page::Component& one : page.components)
    inputs.choice(component_input(one.id), one.name, states);
}

nlohmann::json draw_modal(const FormState& state, const FormValues& values,
                          const std::vector<std::string>& lines,
                          const std::function<void(InputList)>& add) {
  std::vector<Block> lead_in;
  for (const std::string& line : lines) lead_in.push_back({BlockKind::kSection, line});
  nlohmann::json blocks = kit::message_blocks(lead_in);
  add(InputList(values, blocks));
  const FormInfo& info = kForms[static_cast<std::size_t>(state.kind)];
  nlohmann::json view = kit::modal(info.title, std::move(blocks));
  view["callback_id"] = kFormCallbackId;
  view["private_metadata"] = encode_form_state(state);
  view["submit"] = kit::text(info.submit);
  view["close"] = kit::text("Cancel");
  return view;
}

std::string entered_value(const nlohmann::json& input) {
  std::vector<std::string> users;
  for (const auto& user : child(input, "selected_users")) {
    if (user.is_string()) users.push_back(user.get<std::string>());
  }
  std::ranges::sort(users);
  std::string value;
  for (const std::string& user : users) value.append(value.empty() ? "" : ",").append(user);
  // An input has only one of these.
  return value.append(string_at(input, "selected_user"))
      .append(string_at(input, "selected_date"))
      .append(string_at(child(input, "selected_option"), "value"))
      .append(trim(string_at(input, "value")));
}

}  // namespace

std::size_t services_that_fit(const FormChoices& choices) {
  constexpr std::size_t kOptionBytesMax = 225'000;  // A view can have 250 kB.
  std::size_t bytes = 0;
  for (const LabelField& field : choices.fields) {
    for (const std::string& one : field.choices) bytes += json_text(kit::option(one, one)).size();
  }
  std::size_t count = 0;
  for (const FormChoices::Service& one : choices.services) {
    bytes += json_text(kit::option(option_text_of(one), one.name)).size();
    if (bytes <= kOptionBytesMax) ++count;
  }
  return count;
}

std::optional<FormState> decode_form_state(std::string_view metadata) {
  const auto json = parse_json(metadata);
  const auto kind = json ? number_at(*json, "kind") : std::nullopt;
  if (!kind || *kind < 0 || *kind >= std::ssize(kForms)) return std::nullopt;
  FormState state{
      static_cast<FormKind>(*kind),
      {string_at(*json, "team"), string_at(*json, "enterprise"), true_at(*json, "organization")},
      string_at(*json, "channel"),
      string_at(*json, "task"),
      {},
      string_at(*json, "people"),
      true_at(*json, "home")};
  state.is_confirmed = true_at(*json, "sure");
  state.warned_of = string_at(*json, "warned");
  state.number = static_cast<std::uint32_t>(
      std::clamp<std::int64_t>(number_at(*json, "number").value_or(1), 1, UINT32_MAX));
  const Tenant& tenant = state.tenant;
  if (!is_slack_id(tenant.installation()) ||
      (state.channel.empty() ? state.kind != FormKind::kDeclare : !is_slack_id(state.channel))) {
    return std::nullopt;
  }
  for (const auto& item : child(*json, "shown").items()) {
    auto version = decode_version(string_at(item.value(), "version"));
    if (!version) return std::nullopt;
    state.shown[item.key()] = {string_at(item.value(), "hash"), *std::move(version)};
  }
  return state;
}

std::string hash_of_input(std::string_view value) {
  return crdt::to_hex(crdt::big_endian(crdt::hash64(trim(value))));
}

FormValues read_form_values(std::string_view values_json) {
  FormValues values;
  const auto json = parse_json(values_json);
  if (!json || !json->is_object()) return values;
  for (const auto& block : json->items()) {
    values[block.key()] = entered_value(child(block.value(), block.key()));
  }
  return values;
}

std::vector<std::string> split_users(std::string_view joined) {
  std::vector<std::string> users;
  while (!joined.empty()) {
    const std::string_view user = joined.substr(0, joined.find(','));
    if (is_slack_id(user)) users.emplace_back(user);
    joined.remove_prefix(std::min(user.size() + 1, joined.size()));
  }
  return users;
}

nlohmann::json draw_form(const FormState& state, const FormValues& values, const Settings& settings,
                         const FormChoices& choices, const std::vector<std::string>& warnings) {
  nlohmann::json view = draw_modal(state, values, warnings, [&](InputList inputs) {
    add_inputs(inputs, state, settings, choices);
  });
  if (warnings.empty() || state.kind == FormKind::kDeclare) return view;
  view["submit"] = kit::text("Use mine");
  view["close"] = kit::text("Keep");
  return view;
}

nlohmann::json draw_publish_form(const FormState& state, const FormValues& values,
                                 const status_page::PageSettings& page,
                                 const std::vector<std::string>& preview) {
  nlohmann::json view = draw_modal(state, values, preview,
                                   [&](InputList inputs) { add_public_inputs(inputs, page); });
  if (!preview.empty()) view["submit"] = kit::text("Publish");
  return view;
}

}  // namespace slack::incident
