#include "slack/fake/channels/uploads.h"

#include <nlohmann/json.hpp>
#include <utility>

#include "slack/base/json/json_reader.h"

namespace slack::fake {

using nlohmann::json;

json Uploads::start(const json& arguments) {
  const std::string name = string_at(arguments, "filename");
  const std::int64_t length = number_argument(arguments, "length").value_or(0);
  if (name.empty() || length <= 0) {
    return refusal("invalid_arguments", "filename and a positive length are required");
  }
  const std::string id = "FAPP" + std::to_string(++started_);
  pending_[id] = {name, static_cast<std::size_t>(length)};
  return {{"ok", true}, {"file_id", id}, {"upload_url", setup_.base_url + std::string(kPath) + id}};
}

WebReply Uploads::post(std::string_view path, std::string_view bytes) {
  const auto found = pending_.find(path.substr(kPath.size()));
  if (found == pending_.end()) return {404, {}, "Not Found"};
  if (bytes.size() != found->second.length) return {400, {}, "The length does not match"};
  found->second.bytes = bytes;
  return {200, {}, "OK - " + std::to_string(bytes.size())};
}

// A file can be completed only once. Without a channel it stays private, and is discarded here.
json Uploads::complete(crdt::WallTime now, const json& arguments) {
  const json& files = json_at(arguments, "files");
  if (!files.is_array() || files.empty()) return refusal("invalid_arguments", "files is required");
  ChannelMessage message{.user = kBotUserId,
                         .text = string_at(arguments, "initial_comment"),
                         .thread_ts = string_at(arguments, "thread_ts")};
  for (const json& file : files) {
    const auto found = pending_.find(string_at(file, "id"));
    if (found == pending_.end() || found->second.bytes.empty()) return refusal("file_not_found");
    const Upload& upload = found->second;
    const std::string title = string_at(file, "title");
    message.files.push_back(
        {found->first, upload.name, title.empty() ? upload.name : title, upload.bytes});
  }
  const std::string channel = string_at(arguments, "channel_id");
  const std::string_view error = channel.empty() ? "" : directory_.access_error(channel, true);
  if (!error.empty()) return refusal(error);
  json answer{{"ok", true}};
  for (const SharedFile& file : message.files) {
    pending_.erase(file.id);
    answer["files"].push_back({{"id", file.id}, {"title", file.title}});
  }
  if (!channel.empty()) channels_.append(now, channel, std::move(message));
  return answer;
}

}  // namespace slack::fake
