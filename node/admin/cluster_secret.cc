#include "node/admin/cluster_secret.h"

#include <set>

#include "node/admin/audit.h"
#include "node/admin/old_copy.h"
#include "node/state/keyring.h"

namespace node {

void serve_rotate_cluster_secret(AdminContext& context, const AdminRequest& request) {
  if (refuse_with_old_copy(context, request)) return;
  if (const auto why = why_unwritable(context); !why.empty())
    return refuse(context, request, 503, why);
  const auto concern = parse_write_concern(request.query, 1 + context.peer->holders(0).size());
  if (!concern) return refuse(context, request, 400, concern.error().message);
  if (!request.body.empty())
    return refuse(context, request, 400, "the peer generates the secret; send no body");
  if (!context.config.gossip.cluster_secret) {
    return refuse(context, request, 409,
                  "this peer has no cluster secret; set peers.cluster_secret_file on every peer");
  }

  const auto row =
      apply_audited(context, request,
                    {{},
                     rotation_shares(context.repository, *context.peer, context.config.gossip,
                                     context.draw_secret(), context.now)},
                    {"key.rotate", "cluster-secret"});
  if (!row) return refuse(context, request, 503, row.error().message);
  std::multiset<std::string> members{context.config.name};
  nlohmann::json unreachable = nlohmann::json::array();
  for (const gossip::PeerStatus& other : context.peer->status()) {
    members.insert(other.name);
    if (other.state != "linked" && other.state != "relayed") unreachable.push_back(other.name);
  }
  context.answer_when_replicated(request, *row, *concern,
                                 {{"members", members}, {"unreachable", unreachable}});
}

}  // namespace node
