#include "node/demo/interpreter/fake_slack_text.h"

#include "node/cli/common/blocks_text.h"

namespace node::cli {
namespace {

using slack::fake::ChannelMessage;

// The first line names the author, and the reader of an ephemeral message.
std::string draw_channel_message(const ChannelMessage& message, const TextStyle& style) {
  nlohmann::json body{{"text", message.text}};
  if (!message.blocks.empty()) body["blocks"] = nlohmann::json::parse(message.blocks);
  const auto name = style.names.find(message.user);
  std::string out = name == style.names.end() ? "Muster" : name->second;
  if (message.pinned) out += ", pinned";
  if (!message.thread_ts.empty()) out += ", in a thread";
  if (!message.seen_by.empty()) {
    out += ", only to " + mrkdwn_to_text("<@" + message.seen_by + ">", style);
  }
  out = paint(style, "1", out) + "\n" + draw_message(body, style);
  for (const slack::fake::SharedFile& file : message.files) {
    const nlohmann::json text{{"type", "markdown"}, {"text", file.name + ":\n" + file.bytes}};
    out.append("\n").append(draw_message({{"blocks", nlohmann::json::array({text})}}, style));
  }
  return out;
}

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

std::string draw_channel_messages(const std::vector<ChannelMessage>& messages,
                                  const TextStyle& style, std::string_view if_none) {
  std::string out;
  for (const ChannelMessage& message : messages) {
    out.append(out.empty() ? "" : "\n\n").append(draw_channel_message(message, style));
  }
  return out.empty() ? std::string(if_none) : out;
}

std::string draw_modal(const nlohmann::json& view, const TextStyle& style) {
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
