#include "node/cli/diagnose/member_states.h"

#include <algorithm>
#include <map>
#include <string>

#include "node/findings/fields.h"

namespace node::cli {

void add_member_states(AdminClient& client, nlohmann::json& status) {
  const nlohmann::json& peers = fields::child(status, "peers");
  if (!fields::has_roster(status) || !peers.is_array()) return;
  if (std::all_of(peers.begin(), peers.end(), fields::has_roster)) return;
  const auto roster = client.ask("GET", "/peers");
  if (!roster) return;
  std::map<std::string, std::string> states;  // By public key.
  for (const nlohmann::json& row : fields::child(*roster, "peers")) {
    const std::string state = fields::text_at(row, "state");
    if (state != "configured") states.emplace(fields::text_at(row, "key"), state);
  }
  for (nlohmann::json& peer : status["peers"]) {
    const auto found = states.find(fields::text_at(peer, "public_key"));
    if (found != states.end() && peer.is_object()) peer["member_state"] = found->second;
  }
}

}  // namespace node::cli
