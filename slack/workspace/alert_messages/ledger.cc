#include "slack/workspace/alert_messages/ledger.h"

#include <algorithm>

#include "crdt/document/path.h"
#include "slack/runtime/feature/documents.h"
#include "slack/runtime/feature/packed.h"

namespace slack::alert_messages {
namespace {

constexpr std::string_view kMessagesPath = "m";

}  // namespace

std::vector<PostedMessage> read_ledger(const crdt::Document& document) {
  std::vector<PostedMessage> messages;
  crdt::for_each_below(document, kMessagesPath, [&](const auto&, auto leaves, std::string_view id) {
    PostedMessage message;
    for (const crdt::Leaf& leaf : leaves) {
      if (message.ts.empty()) message = unpack<PostedMessage>(leaf.value);
    }
    // If two owners have updated it, either update may have been the last.
    if (leaves.size() > 1) message.shown.clear();
    message.id = id;
    messages.push_back(std::move(message));
  });
  std::ranges::stable_sort(messages, {}, [](const PostedMessage& one) {
    return std::tuple(one.ts.empty(), one.ts.size(), std::string_view(one.ts));
  });
  return messages;
}

void write_message(crdt::Edit& edit, const PostedMessage& message) {
  edit.write(crdt::child_path(kMessagesPath, message.id), pack(message));
}

void remove_message(crdt::Edit& edit, const std::string& id) {
  const std::string path = crdt::child_path(kMessagesPath, id);
  if (!edit.document().at(path).empty()) edit.remove(path);
}

bool is_only_call(const crdt::Document& document, const PostedMessage& message) {
  const auto leaves = document.at(crdt::child_path(kMessagesPath, message.id));
  return leaves.size() == 1 && unpack<PostedMessage>(leaves.front().value).call == message.call;
}

std::string topic_of(const alerts::AlertRecord& record, const std::string& service) {
  if (documents::kKeyedAlert.has(record.key)) return alerts::alert_id(record.key);
  const alerts::AlertDetails& details = record.details.value();
  return to_string(crdt::request_id_of({service, details.token, details.group_key}));
}

std::string stamp_of(const alerts::AlertRecord& record, const std::string& severity) {
  const crdt::RequestId hash = crdt::request_id_of(
      {record.key, pack(record.end.at), pack(record.current().first_report()), severity});
  return crdt::big_endian(hash.high).substr(0, kStampBytes);
}

}  // namespace slack::alert_messages
