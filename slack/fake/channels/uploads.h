// File uploads by the app, in Slack's three steps: files.getUploadURLExternal, a POST of the bytes,
// and files.completeUploadExternal. A shared file appears in ChannelMessage::files.
#pragma once

#include <cstdint>
#include <map>
#include <nlohmann/json_fwd.hpp>
#include <string>
#include <string_view>

#include "slack/fake/channels/channels.h"
#include "slack/fake/core/wire.h"

namespace slack::fake {

class Uploads {
 public:
  static constexpr std::string_view kPath = "/upload/";

  Uploads(const SlackSetup& setup, Directory& directory, Channels& channels)
      : setup_(setup), directory_(directory), channels_(channels) {}

  [[nodiscard]] nlohmann::json start(const nlohmann::json& arguments);
  // Answers a POST of raw bytes to the path of an upload_url. REQUIRES that it starts with kPath.
  [[nodiscard]] WebReply post(std::string_view path, std::string_view bytes);
  [[nodiscard]] nlohmann::json complete(crdt::WallTime now, const nlohmann::json& arguments);

 private:
  struct Upload {
    std::string name;
    std::size_t length = 0;
    std::string bytes{};  // Empty until the POST.
  };

  const SlackSetup& setup_;
  Directory& directory_;
  Channels& channels_;
  std::map<std::string, Upload, std::less<>> pending_;  // By file id.
  std::uint64_t started_ = 0;
};

}  // namespace slack::fake
