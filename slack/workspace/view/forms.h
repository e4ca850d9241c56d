// The modals, and what they remember between opening and submission.
#pragma once

#include <map>
#include <nlohmann/json_fwd.hpp>
#include <optional>
#include <string>
#include <string_view>
#include <vector>

#include "slack/domain/incident/grammar/command.h"
#include "slack/domain/incident/model/click.h"
#include "slack/domain/incident/settings/fields.h"
#include "slack/domain/incident/settings/settings.h"
#include "slack/domain/status/settings.h"
#include "slack/workspace/inbound/request.h"

namespace slack::incident {

inline constexpr std::string_view kFormCallbackId = "incident.form";

// The content of each input, by block_id. Several users are sorted and joined with commas. An input
// that has no entry is not drawn.
using FormValues = std::map<std::string, std::string>;

// An input that stands for a stored field, as it was when the user saw it.
struct ShownInput {
  std::string hash;  // Of its value. Long texts would not fit into the modal's metadata.
  FieldVersion version{};
};

// Stored in the modal's private_metadata.
struct FormState {
  FormKind kind = FormKind::kAddTask;
  Tenant tenant{};
  std::string channel{};  // Empty if the modal was opened outside a channel.
  std::string task{};
  std::map<std::string, ShownInput> shown{};
  std::string people{};  // The task's assignees, as they were shown.
  bool from_home = false;
  std::uint32_t number = 1;   // ChannelId::number() of the incident.
  bool is_confirmed = false;  // The form has said that alerts still fire.
  std::string warned_of{};    // A hash of what it has said about whom else it wakes or invites.
};

inline constexpr std::string_view kLabelInputPrefix = "label.";

// What a form offers besides the settings. All texts are plain.
struct FormChoices {
  struct Service {
    std::string name;
    std::string label;
    std::string note;  // Such as "wakes Ann". May be empty.
  };

  std::vector<Service> services{};
  std::vector<LabelField> fields{};
  std::map<std::string, std::string> woken_by_severity{};  // Notes, by the severity's name.
  bool can_wake = false;
};

// Returns how many of the first services leave a form within Slack's size limit.
[[nodiscard]] std::size_t services_that_fit(const FormChoices& choices);

[[nodiscard]] std::optional<FormState> decode_form_state(std::string_view metadata);
[[nodiscard]] std::string hash_of_input(std::string_view value);

// Reads view.state.values.
[[nodiscard]] FormValues read_form_values(std::string_view values_json);
[[nodiscard]] std::vector<std::string> split_users(std::string_view joined);

// `warnings` are lines of markup that ask the user to submit again.
[[nodiscard]] nlohmann::json draw_form(const FormState& state, const FormValues& values,
                                       const Settings& settings, const FormChoices& choices = {},
                                       const std::vector<std::string>& warnings = {});

// Its inputs are "title", "phase", "text" and those of the components. `preview` is markup.
[[nodiscard]] nlohmann::json draw_publish_form(const FormState& state, const FormValues& values,
                                               const status_page::PageSettings& page,
                                               const std::vector<std::string>& preview = {});
[[nodiscard]] inline std::string component_input(const std::string& id) {
  return "component." + id;
}

}  // namespace slack::incident
