#include "node/admin/older_release.h"

#include <string>

#include "slack/runtime/hooks/release.h"

namespace node {

bool refuse_older_release(AdminContext& context, const AdminRequest& request) {
  std::string older;
  std::string unknown;
  for (const gossip::PeerStatus& peer : context.peer->status()) {
    if (gossip::version_of(peer.features, "alerts") >= slack::kRelease06.alerts) continue;
    // The first releases announce no features.
    std::string& names = peer.features.empty() && peer.state != "linked" ? unknown : older;
    names.append(names.empty() ? "" : ", ").append(peer.name);
  }
  if (!older.empty()) {
    refuse(context, request, 409,
           "an older release runs on " + older + "; upgrade every peer before you replace a key");
    return true;
  }
  if (unknown.empty() || request.query.at("assume_upgraded") == "true") return false;
  refuse(context, request, 409,
         "this peer has not heard from " + unknown +
             " since it started, so an older release may run there. Start or remove each such "
             "peer, or use --assume-upgraded if it will return with 0.6.0 or later");
  return true;
}

}  // namespace node
