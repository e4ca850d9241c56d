// The members of the fake workspace and the users.* methods. Every change of a profile queues a
// user_change event, whether the user or the app made it.
#pragma once

#include <cstdint>
#include <map>
#include <nlohmann/json_fwd.hpp>
#include <string>
#include <string_view>

#include "crdt/base/instant.h"
#include "slack/fake/core/events.h"
#include "slack/fake/core/files.h"

namespace slack::fake {

struct SlackUser {
  std::string id;
  std::string name{};   // The display name.
  std::string photo{};  // The uploaded file. Empty for the default avatar.
  bool admin = false;
  std::string emoji{};              // The status emoji, such as ":palm_tree:".
  crdt::WallTime status_expires{};  // The epoch means never.
  std::string avatar_hash{};        // Set by Users. Every upload gets a new one.
  crdt::WallTime updated{};         // Set by Users.
  bool guest = false;
  std::string handle{};     // The user name. Empty selects the id in lower case.
  std::string real_name{};  // Empty selects "User " and the id.
  std::string time_zone = "Etc/UTC";
  std::chrono::seconds utc_offset{0};
  std::string email{};
  bool deleted = false;
};

class Users {
 public:
  Users(const SlackSetup& setup, Files& files, EventQueue& events)
      : setup_(setup), files_(files), events_(events) {}

  // Adds or replaces a user, without an event.
  void add(SlackUser user);
  [[nodiscard]] const SlackUser* find(std::string_view id) const;
  [[nodiscard]] const SlackUser& at(std::string_view id) const;  // REQUIRES a known user.
  [[nodiscard]] std::string handle(std::string_view id) const;   // Accepts an unknown user.
  [[nodiscard]] const std::map<std::string, SlackUser, std::less<>>& all() const { return users_; }

  // Changes by hand. An empty value clears the field. Each REQUIRES a known user.
  void set_status(crdt::WallTime now, std::string_view id, std::string emoji,
                  crdt::WallTime expires = {});
  void set_name(crdt::WallTime now, std::string_view id, std::string name);
  void set_photo(crdt::WallTime now, std::string_view id, std::string photo);

  // Clears the statuses that have expired. Every Web API call does this first.
  void expire(crdt::WallTime now);

  // Answers a users.* method for a token of the user `caller`. `image` is the uploaded file.
  [[nodiscard]] nlohmann::json call(crdt::WallTime now, std::string_view method,
                                    const std::string& caller, const nlohmann::json& arguments,
                                    const std::string& image);
  // Answers users.list.
  [[nodiscard]] nlohmann::json info(const nlohmann::json& arguments, bool with_email) const;
  [[nodiscard]] nlohmann::json list(const nlohmann::json& arguments, bool with_email) const;

 private:
  [[nodiscard]] SlackUser& edit(std::string_view id);
  void host_avatar(SlackUser& user);
  void changed(crdt::WallTime now, SlackUser& user);
  [[nodiscard]] nlohmann::json set_profile(crdt::WallTime now, SlackUser& user,
                                           const nlohmann::json& arguments);
  [[nodiscard]] nlohmann::json avatar_json(const SlackUser& user) const;
  [[nodiscard]] nlohmann::json profile_json(const SlackUser& user) const;
  [[nodiscard]] nlohmann::json user_json(const SlackUser& user) const;

  const SlackSetup& setup_;
  Files& files_;
  EventQueue& events_;
  std::map<std::string, SlackUser, std::less<>> users_;
  std::multimap<crdt::WallTime, std::string> expiries_;  // May hold replaced statuses.
  std::uint64_t uploads_ = 0;
};

}  // namespace slack::fake
