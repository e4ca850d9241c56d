// The fake Slack's sample users and their photos.
#pragma once

#include <map>
#include <string>

#include "node/demo/prompt/slack.h"

namespace node::cli {

class DemoProfiles {
 public:
  // Adds the users and the announcements channel to the fake Slack.
  explicit DemoProfiles(DemoSlack& slack);

  // "name: ann · photo: ann.jpg · status: none"
  [[nodiscard]] std::string draw_profile(const std::string& user) const;

  // Returns the sample photo with this file name, or else `text`.
  [[nodiscard]] std::string photo_or_text(const std::string& text) const;

 protected:
  DemoSlack& fake_slack;
  std::map<std::string, std::string> photo_files;  // By file name.
};

}  // namespace node::cli
