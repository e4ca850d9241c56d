// The persona routes of a peer's admin API, for one user.
#pragma once

#include <nlohmann/json.hpp>
#include <string>
#include <vector>

#include "crdt/base/result.h"
#include "node/cli/common/admin_client.h"

namespace node::cli {

struct SamplePair {
  std::string emoji;
  std::string name;
  std::string picture{};  // A file's content. Empty for a pair without a picture.
};

class PersonaAdmin {
 public:
  PersonaAdmin(AdminClient& admin, const std::string& team, const std::string& user)
      : admin_(admin),
        user_(user),
        team_query_("?team=" + team),
        query_(team_query_ + "&user=" + user) {}

  [[nodiscard]] crdt::Result<void> onboard(const std::vector<SamplePair>& pairs);

  // The user's entry in GET /personas. An empty object if the peer returns none.
  [[nodiscard]] nlohmann::json entry();

  // Whether a request of the user is in either queue.
  [[nodiscard]] bool queued() { return !entry().value("queue", "").empty(); }

 private:
  AdminClient& admin_;
  std::string user_;
  std::string team_query_;
  std::string query_;
};

}  // namespace node::cli
