#include "slack/fake/client.h"

#include <algorithm>
#include <nlohmann/json.hpp>
#include <utility>

#include "slack/fake/core/wire.h"
#include "slack/text/ascii.h"
#include "slack/text/form.h"
#include "slack/text/json_reader.h"
#include "slack/text/utf8.h"

namespace slack::fake {
namespace {

using nlohmann::json;

// Returns the start of a block_actions payload, or null if there is no such button.
json button_payload(crdt::WallTime now, const json& blocks, std::string_view button) {
  for (const json& block : blocks) {
    json elements = json_at(block, "elements");
    if (block.contains("accessory")) elements = json::array({block["accessory"]});
    for (json& element : elements) {
      const bool named = string_at(json_at(element, "text"), "text") == button ||
                         string_at(element, "action_id") == button ||
                         string_at(element, "value") == button;
      if (!named || string_at(element, "type") != "button") continue;
      element["block_id"] = block.contains("block_id") ? block["block_id"] : json("generated");
      element["action_ts"] = ts_text(now);
      return {{"type", "block_actions"}, {"actions", json::array({element})}};
    }
  }
  return nullptr;
}

// Returns an input's initial value in the notation of ModalInput.
std::string initial_input(const json& element) {
  std::string value =
      string_at(element, "initial_value") + string_at(json_at(element, "initial_option"), "value");
  for (const json& option : json_at(element, "initial_options")) {
    value.append(string_at(option, "value")).append(",");
  }
  return value;
}

}  // namespace

std::string Client::command(crdt::WallTime now, const std::string& user, std::string_view line,
                            const std::string& channel) {
  const std::size_t space = std::min(line.find(' '), line.size());
  std::string body = form_encode("api_app_id", kAppId);
  const auto add = [&](std::string_view name, std::string_view value) {
    body.append("&").append(form_encode(name, value));
  };
  add("team_id", setup_.team);
  if (!setup_.enterprise.empty()) add("enterprise_id", setup_.enterprise);
  add("is_enterprise_install", setup_.organization_install ? "true" : "false");
  add("channel_id", channel);
  add("user_id", user);
  add("user_name", to_lower(user));
  add("command", line.substr(0, space));
  add("text", line.substr(std::min(space + 1, line.size())));
  add("trigger_id", views_.trigger(now, user));
  return body;
}

crdt::Result<std::string> Client::interaction(crdt::WallTime now, const std::string& user,
                                              json payload) {
  payload["api_app_id"] = kAppId;
  payload["user"] = {{"id", user}, {"username", to_lower(user)}, {"team_id", setup_.team}};
  payload["team"] = payload["enterprise"] = nullptr;
  if (!setup_.organization_install) payload["team"]["id"] = setup_.team;
  if (!setup_.enterprise.empty()) payload["enterprise"]["id"] = setup_.enterprise;
  payload["is_enterprise_install"] = setup_.organization_install;
  payload["trigger_id"] = views_.trigger(now, user);
  return {boost::system::in_place_value,
          form_encode("payload", payload.dump(-1, ' ', false, json::error_handler_t::replace))};
}

crdt::Result<std::string> Client::press(crdt::WallTime now, const std::string& user,
                                        std::string_view message, std::string_view button,
                                        const std::string& channel) {
  const json shown = parse_json(message).value_or(json());
  json payload = button_payload(now, shown.is_array() ? shown : json_at(shown, "blocks"), button);
  if (payload.is_null()) return crdt::Error("the message has no button " + std::string(button));
  payload["container"] = {{"type", "message"}, {"channel_id", channel}};
  payload["channel"]["id"] = channel;
  return interaction(now, user, std::move(payload));
}

crdt::Result<std::string> Client::press_in_modal(crdt::WallTime now, const std::string& user,
                                                 std::string_view button) {
  const json view = views_.top(user);
  json payload = button_payload(now, json_at(view, "blocks"), button);
  if (payload.is_null()) return crdt::Error("no modal shows the button " + std::string(button));
  payload["container"] = {{"type", "view"}, {"view_id", view["id"]}};
  payload["view"] = view;
  return interaction(now, user, std::move(payload));
}

crdt::Result<std::string> Client::submit(crdt::WallTime now, const std::string& user,
                                         const ModalInput& input) {
  json view = views_.top(user);
  if (!view.contains("submit")) return crdt::Error("no modal with a submit button is open");
  ModalInput unused = input;
  for (const json& block : view["blocks"]) {
    if (string_at(block, "type") != "input") continue;
    const json& element = block["element"];
    const std::string block_id = string_at(block, "block_id");
    const std::string action_id = string_at(element, "action_id");
    const auto given = unused.extract(unused.contains(block_id) ? block_id : action_id);
    const std::string entered = given.empty() ? initial_input(element) : given.mapped();
    if (entered.empty() && !true_at(block, "optional")) {
      return crdt::Error(block_id + " is required");
    }
    auto state = state_of(element, entered);
    if (!state) return crdt::Error(block_id + state.error().message);
    view["state"]["values"][block_id][action_id] = std::move(*state);
  }
  if (!unused.empty()) return crdt::Error("the modal has no input " + unused.begin()->first);
  return interaction(now, user, {{"type", "view_submission"}, {"view", std::move(view)}});
}

crdt::Result<json> Client::state_of(const json& element, const std::string& entered) {
  const std::string type = string_at(element, "type");
  json state{{"type", type}};
  if (type == "file_input") {
    state["files"] = entered.empty() ? json::array() : json::array({upload(entered)});
  } else if (element.contains("options")) {
    const bool several = type == "checkboxes";
    const std::vector<std::string> values = split_list(entered, several ? "," : "");
    json chosen = json::array();
    for (const json& option : element["options"]) {
      const std::string value = string_at(option, "value");
      if (std::find(values.begin(), values.end(), value) != values.end()) chosen.push_back(option);
    }
    if (chosen.size() != values.size()) return crdt::Error(" has no option " + entered);
    if (several) state["selected_options"] = chosen;
    if (!several) state["selected_option"] = chosen.empty() ? json() : chosen.front();
  } else {
    const auto max = number_at(element, "max_length");
    if (max && std::cmp_greater(utf8_length(entered), *max)) return crdt::Error(" is too long");
    state["value"] = entered.empty() ? json() : json(entered);
  }
  return crdt::Result<json>(boost::system::in_place_value, std::move(state));
}

json Client::upload(const std::string& bytes) {
  const std::string id = "F" + std::to_string(++uploads_);
  const std::string format(image_format(bytes));
  const std::string url = files_.put("/files-pri/" + setup_.team + "-" + id, {bytes, true});
  return {{"id", id},
          {"name", "upload"},
          {"mimetype", format.empty() ? "application/octet-stream" : "image/" + format},
          {"size", bytes.size()},
          {"url_private", url},
          {"url_private_download", url + "?download=1"}};
}

}  // namespace slack::fake
