// The lines of a ChatSession that concern profiles and modals.
#include <nlohmann/json.hpp>

#include "node/cli/common/blocks_text.h"
#include "node/cli/demo/chat_session.h"
#include "node/cli/demo/people.h"

namespace node::cli {
namespace {

// "name=ann (away)  Display name", followed by the values that it accepts.
std::string draw_modal_input(const nlohmann::json& block) {
  const nlohmann::json& element = block.at("element");
  std::string line = block.value("block_id", "") + "=" + element.value("initial_value", "") + "  " +
                     block.at("label").value("text", "");
  if (element.at("type") == "users_select") line += " [a user id, such as U0BOB]";
  if (element.at("type") == "file_input") line += " [beach.jpg] [siren.jpg]";
  for (const auto& option : element.value("options", nlohmann::json::array())) {
    line.append(" [").append(option.value("value", "")).append("]");
  }
  return line;
}

}  // namespace

crdt::Result<void> ChatSession::perform_one(const ProfileLine& line) {
  watch([this, user = line.user.value_or(current_user)](const TextStyle&) {
    return sample_profiles.draw_profile(user);
  });
  return {};
}

crdt::Result<void> ChatSession::perform_one(const SubmitLine& line) {
  const std::string user = user_id_of(line.user.value_or(current_user));
  slack::fake::ModalInput input;
  for (const auto& [field, text] : line.fields) input[field] = sample_profiles.photo_or_text(text);
  if (auto submitted = demo_chat.submit({user, "", line.peer}, input); !submitted) return submitted;
  watch([this, user](const TextStyle& style) { return draw_modal(user, style); });
  return {};
}

crdt::Result<void> ChatSession::show_modal(int peer, const std::string& user) {
  watch([this, user](const TextStyle& style) { return draw_modal(user, style); });
  say("fill it in with " + line_prefix(peer) + "submit FIELD=VALUE ...");
  return {};
}

std::string ChatSession::draw_modal(const std::string& user, const TextStyle& style) const {
  const nlohmann::json view = fake_slack.modal(user);
  if (view.is_null()) return "the modal is closed";
  std::string out = paint(style, "1", view.at("title").value("text", ""));
  for (const auto& block : view.at("blocks")) {
    out += "\n";
    out += block.at("type") == "input"
               ? draw_modal_input(block)
               : draw_message({{"blocks", nlohmann::json::array({block})}}, style);
  }
  return out;
}

}  // namespace node::cli
