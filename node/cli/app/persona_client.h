// A client for the persona routes of the admin API. See docs/reference/http-api.md.
#pragma once

#include <functional>
#include <map>
#include <nlohmann/json.hpp>
#include <string>

#include "node/cli/common/admin_client.h"

namespace node::cli {

// Returns "muster:<hash>", by which the cluster refers to a picture with these bytes.
[[nodiscard]] std::string stored_picture_name(std::string_view bytes);

class PersonaClient {
 public:
  using Visit = std::function<void(const nlohmann::json&)>;

  // Drops root's privileges, like AdminClient::open(). If `team` is empty, the peer chooses.
  [[nodiscard]] static crdt::Result<PersonaClient> open(const AdminOptions& admin,
                                                        std::string team);

  // Checks that onboarding is allowed, and limits later calls to the workspace that it would use.
  [[nodiscard]] crdt::Result<void> resolve_team();

  // `users` is the value of "users" in users.json.
  [[nodiscard]] crdt::Result<nlohmann::json> onboard(const nlohmann::json& users, bool dry_run);

  // Sets a pair's picture and returns its stored name.
  [[nodiscard]] crdt::Result<std::string> upload(const std::string& user, const std::string& emoji,
                                                 const std::string& picture);
  [[nodiscard]] crdt::Result<std::string> download(const std::string& stored_name);

  // Visits one user, or all if `user` is empty.
  [[nodiscard]] crdt::Result<void> list(const std::string& user, const Visit& visit);

  // Returns a whole users.json. `stored` prefers stored names to source URLs.
  [[nodiscard]] crdt::Result<nlohmann::json> export_users(bool stored);

  // Disconnects the user if `emoji` is empty.
  [[nodiscard]] crdt::Result<nlohmann::json> remove(const std::string& user,
                                                    const std::string& emoji);

  [[nodiscard]] const std::string& team() const { return team_; }
  // The exit code for the last error.
  [[nodiscard]] int failure() const { return admin_.failure(); }

 private:
  using Query = std::map<std::string, std::string>;  // Empty values are omitted.

  PersonaClient(AdminClient admin, std::string team)
      : admin_(std::move(admin)), team_(std::move(team)) {}

  [[nodiscard]] std::string target(std::string path, Query query) const;
  [[nodiscard]] crdt::Result<void> each_page(const std::string& path, Query query,
                                             const Visit& visit);

  AdminClient admin_;
  std::string team_;
};

}  // namespace node::cli
