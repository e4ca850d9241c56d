#include "node/replica/preference.h"

#include <string>
#include <utility>
#include <vector>

#include "slack/domain/oncall/contacts/provider.h"
#include "slack/runtime/work/outage.h"

namespace node {
namespace {

// Just under a second, so that every second check of the shipped proxies sends pings.
constexpr std::chrono::milliseconds kSidePingEvery{900};

// The shipped HAProxy files match these texts.
constexpr std::string_view kInMinority = "minority";
constexpr std::string_view kWithoutProvider = "no provider";

}  // namespace

std::string_view Preference::why_not_preferred(const crdt::Now& now) {
  if (!core_.peer) return {};
  if (now.steady >= ping_at_) {
    core_.peer->ping_links();
    ping_at_ = now.steady + kSidePingEvery;
  }
  // A peer that returns must know the other side's incidents before it gets their commands.
  const gossip::Side side = core_.peer->side(now.steady, /*only_scanned=*/latest_ == kInMinority);
  const std::string_view why = side.is_larger() ? why_no_pages(now) : kInMinority;
  if (why != std::exchange(latest_, why)) {
    core_.note(Level::kInfo, {},
               why.empty() ? "preferred: load balancers may use this peer again"
                           : "not preferred: " + std::string(why) +
                                 "; load balancers use other peers if they can");
  }
  return why;
}

std::string_view Preference::why_no_pages(const crdt::Now& now) {
  if (!core_.peer || core_.peer->complete()) return {};
  std::vector<std::string> outboxes;
  for (const slack::oncall::Provider& provider : slack::oncall::providers())
    outboxes.push_back(provider.outbox_key());
  const crdt::WallTime time = core_.peer->cluster_time(now);
  return slack::work::are_all_out_of_reach(core_.repository, outboxes, time) ? kWithoutProvider
                                                                             : "";
}

}  // namespace node
