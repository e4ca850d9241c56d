// The fake Slack's sample users and their photos.
#pragma once

#include <map>
#include <string>

#include "node/demo/interpreter/backend.h"

namespace node::cli {

class DemoProfiles {
 public:
  // Adds the users and the announcements channel to the fake Slack. `cast` can grow later.
  DemoProfiles(ChatBackend& backend, const Cast& cast);

  [[nodiscard]] const Cast& cast() const { return cast_; }
  [[nodiscard]] const std::string& id_of(const std::string& user) const { return cast_.at(user); }

  // "name: ann · photo: ann.jpg · status: none"
  [[nodiscard]] std::string draw_profile(const std::string& user) const;

  // Returns the sample photo with this file name, or else `text`.
  [[nodiscard]] std::string photo_or_text(const std::string& text) const;

 private:
  ChatBackend& backend_;
  const Cast& cast_;
  std::map<std::string, std::string> photos_;  // By file name.
};

}  // namespace node::cli
