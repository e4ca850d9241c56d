#include "slack/domain/incident/model/messages.h"

#include "crdt/base/parse_integer.h"
#include "slack/base/ids/slack_id.h"
#include "slack/runtime/feature/packed.h"

namespace slack::incident {
namespace {

std::string message_group(std::string_view ts) { return "m/" + std::string(ts); }

bool supersedes(const MessageContent& a, const MessageContent& b) {
  return std::tie(a.deleted, a.edited) > std::tie(b.deleted, b.edited);
}

std::optional<MessageContent> read_content(const crdt::Document& document, std::string_view ts) {
  std::optional<MessageContent> newest;
  for (const crdt::Leaf& leaf : document.at(message_group(ts) + "/content")) {
    auto content = unpack<MessageContent>(leaf.value);
    if (!newest || supersedes(content, *newest)) newest = std::move(content);
  }
  return newest;
}

}  // namespace

crdt::WallTime time_of_ts(std::string_view ts) {
  if (!is_ts(ts)) return {};
  const std::size_t dot = ts.find('.');
  const auto seconds = crdt::parse_integer<std::uint32_t>(ts.substr(0, dot));
  const auto micros = crdt::parse_integer<std::uint32_t>(ts.substr(dot + 1, 6));
  return crdt::WallTime(std::chrono::seconds(seconds.value_or(0))) +
         std::chrono::microseconds(micros.value_or(0));
}

std::string task_request_path(std::string_view ts) { return message_group(ts) + "/task"; }

bool is_tracked(const crdt::Document& document, std::string_view ts) {
  return document.winner(FieldId{FieldKind::kPinned, {}, std::string(ts)}.path()) != nullptr;
}

std::vector<TrackedMessage> read_messages(const crdt::Document& document) {
  std::vector<TrackedMessage> messages;
  for (const auto* group : document.groups_starting_with("m/")) {
    const std::string ts = group->first.substr(2);
    const crdt::Leaf* task = document.winner(task_request_path(ts));
    messages.push_back(
        {ts, read_field(document, FieldId{FieldKind::kPinned, {}, ts}.path()).value() == kOn,
         read_content(document, ts), task == nullptr ? "" : task->origin.author});
  }
  return messages;
}

bool store_content(crdt::Edit& edit, std::string_view ts, const MessageContent& content) {
  const auto stored = read_content(edit.document(), ts);
  if (stored && !supersedes(content, *stored)) return false;
  edit.write(message_group(ts) + "/content", pack(content));
  return true;
}

}  // namespace slack::incident
