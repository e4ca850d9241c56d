// The lines of a DemoSession that concern profiles and modals.
#include <nlohmann/json.hpp>

#include "node/cli/common/blocks_text.h"
#include "node/cli/demo/people.h"
#include "node/cli/demo/session.h"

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

crdt::Result<void> DemoSession::perform_one(const EmojiLine& line) {
  const std::string user = line.user.value_or(user_);
  const std::string before = personas_.draw_profile(user);
  if (auto set = personas_.set_status(line.peer, user, line.emoji); !set) return set;
  print("before  " + before);
  watch([this, user](const TextStyle&) { return "after   " + personas_.draw_profile(user); });
  if (const std::string hint = personas_.hint(line.peer, user); !hint.empty()) say(hint);
  return {};
}

crdt::Result<void> DemoSession::perform_one(const ProfileLine& line) {
  watch([this, user = line.user.value_or(user_)](const TextStyle&) {
    return personas_.draw_profile(user);
  });
  return {};
}

crdt::Result<void> DemoSession::perform_one(const ConnectLine& line) {
  const std::string user = line.user.value_or(user_);
  if (auto connected = personas_.connect(line.peer, user); !connected) return connected;
  say(user + " followed the consent link and pressed Allow");
  return {};
}

crdt::Result<void> DemoSession::perform_one(const SubmitLine& line) {
  const std::string user = user_id_of(line.user.value_or(user_));
  slack::fake::ModalInput input;
  for (const auto& [field, text] : line.fields) input[field] = personas_.photo_or_text(text);
  if (auto submitted = chat_.submit({user, "", line.peer}, input); !submitted) return submitted;
  watch([this, user](const TextStyle& style) { return draw_modal(user, style); });
  return {};
}

crdt::Result<void> DemoSession::show_modal(int peer, const std::string& user) {
  watch([this, user](const TextStyle& style) { return draw_modal(user, style); });
  say("fill it in with " + std::to_string(peer) + "> submit FIELD=VALUE ...");
  return {};
}

std::string DemoSession::draw_modal(const std::string& user, const TextStyle& style) const {
  const nlohmann::json view = slack_.modal(user);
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
