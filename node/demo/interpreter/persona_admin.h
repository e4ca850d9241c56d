// The persona routes of a peer's admin API, for one user.
#pragma once

#include <nlohmann/json.hpp>
#include <string>
#include <vector>

#include "crdt/base/result.h"
#include "slack/base/text/form.h"
#include "slack/workspace/feature/picture.h"

namespace node::cli {

struct SamplePair {
  std::string emoji;
  std::string name;
  std::string picture{};  // A file's content. Empty for a pair without a picture.
};

// `Admin` is an AdminClient or a PeerAdmin.
template <class Admin>
class PersonaAdmin {
 public:
  PersonaAdmin(Admin& admin, const std::string& team, const std::string& user)
      : admin_(admin),
        user_(user),
        team_query_("?team=" + team),
        query_(team_query_ + "&user=" + user) {}

  [[nodiscard]] crdt::Result<void> onboard(const std::vector<SamplePair>& pairs) {
    nlohmann::json file;
    for (const SamplePair& pair : pairs) file["users"][user_][pair.emoji]["name"] = pair.name;
    const auto onboarded = admin_.ask("POST", "/onboard" + team_query_, file);
    if (!onboarded) return onboarded.error();
    const std::string upload = "/personas/picture" + query_ + "&";
    for (const SamplePair& pair : pairs) {
      if (pair.picture.empty()) continue;
      const auto stored = admin_.upload(upload + slack::form_encode("emoji", pair.emoji),
                                        slack::picture_media_type(pair.picture), pair.picture);
      if (!stored) return stored.error();
    }
    return {};
  }

  // The user's entry in GET /personas. An empty object if the peer returns none.
  [[nodiscard]] nlohmann::json entry() {
    const auto list = admin_.ask("GET", "/personas" + query_);
    if (!list || list->at("users").empty()) return nlohmann::json::object();
    return list->at("users").front();
  }

  // Whether a request of the user is in either queue.
  [[nodiscard]] bool queued() { return !entry().value("queue", "").empty(); }

 private:
  Admin& admin_;
  std::string user_;
  std::string team_query_;
  std::string query_;
};

}  // namespace node::cli
