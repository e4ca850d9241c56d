#include "simulation/cluster/outbound.h"

#include "gossip/protocol/seed_dial.h"
#include "simulation/plan/setup.h"
#include "slack/fake/trackers/tracker.h"
#include "slack/features/sites/watch.h"

namespace simulation {

void Outbound::perform(const Caller& caller, node::Effects& effects) {
  perform_on_links(caller, effects);
  perform_calls(caller, effects);
}

void Outbound::perform_on_links(const Caller& caller, node::Effects& effects) {
  for (node::LinkSend& send : effects.sends) {
    trace_step(caller, "sends", send.bytes);
    network_.send(caller.node, send.link, std::move(send.bytes));
  }
  for (const node::LinkClose& close : effects.closes) {
    trace_step(caller, "closes a link", "");
    network_.close(caller.node, close.link);
  }
  for (const node::Dial& wanted : effects.dials) {
    trace_step(caller, "dials", wanted.address);
    dial(caller, wanted.address);
  }
}

void Outbound::perform_calls(const Caller& caller, node::Effects& effects) {
  const auto& on_result = caller.on_result;
  for (node::ApiCall& call : effects.calls) {
    trace_step(caller, "calls Slack", call.body);
    if (slack_) {
      on_result(slack_(caller.node, call));
      continue;
    }
    api_.call(caller.node, caller.epoch, std::move(call), on_result, caller.commit_wait);
  }
  for (node::PictureCall& call : effects.pictures) {
    trace_step(caller, "fetches a picture", call.job.source);
    api_.fetch(caller.node, std::move(call), on_result);
  }
  for (node::PostCall& call : effects.posts) {
    if (call.request.is_for_s3()) {
      const slack::HttpCall& request = call.request;
      trace_step(caller, request.read ? "reads a bucket" : "writes to a bucket",
                 request.read ? request.read->key : request.body);
      api_.call_s3(caller.node, call, on_result);
      continue;
    }
    if (call.request.url.contains("/selftest/")) {
      trace_step(caller, "tries its public address", "");
      scheduler_.after(1ms, [on_result, id = call.call] {
        on_result(node::PostAnswer{id, {.error = "connection refused"}});
      });
      continue;
    }
    const auto answer = [on_result, id = call.call](const slack::HttpResult& result) {
      on_result(node::PostAnswer{id, result});
    };
    if (proxies_ && call.request.url.contains(slack::sites::kProbePath)) {
      trace_step(caller, "probes an address", "");
      proxies_(caller.node, call.request, answer);
      continue;
    }
    const bool is_for_tracker = call.request.url.starts_with(slack::fake::kTrackerUrl);
    trace_step(caller, is_for_tracker ? "calls the tracker" : "posts a webhook", call.request.body);
    if (is_for_tracker) ++tracker_requests_;
    const Pager& server = is_for_tracker ? tracker_ : pager_;
    if (!server || !(is_for_tracker || call.request.url.starts_with(pager_url_))) {
      webhooks_.post(caller.node, std::move(call), on_result);
      continue;
    }
    server(caller.node, call.request, answer);
  }
}

// A dial to an address that its node has left times out.
void Outbound::dial(const Caller& caller, const std::string& address) {
  const std::string target = gossip::seed_of_dial(address).value_or(address);
  if (target == kSeedName) {
    for (const NodeIndex to : resolve_seed()) {
      network_.dial(caller.node, to, gossip::seed_dial(placement_.address_of(to)));
    }
    return;
  }
  const auto to = static_cast<NodeIndex>(target.front() - 'a');
  if (target == placement_.address_of(to)) return network_.dial(caller.node, to, address);
  scheduler_.after(Network::kConnectTimeout, [on_result = caller.on_result, address] {
    on_result(node::DialFailed{address, "connection timed out"});
  });
}

// In half of the runs, the name resolves to every running node, including removed ones. In the
// others it resolves to one member. That member must be reachable, which kBroken could prevent.
std::vector<NodeIndex> Outbound::resolve_seed() const {
  const bool single = !options_.faults.contains(FaultKind::kBroken) &&
                      RandomStream(options_.seed, "seed name").chance(1, 2);
  std::vector<NodeIndex> found;
  for (NodeIndex node = 0; node < options_.nodes; ++node) {
    if (!hosts_.listens(node)) continue;
    if (single && placement_.is_member(node)) return {node};
    found.push_back(node);
  }
  return found;
}

void Outbound::trace_step(const Caller& caller, std::string_view what, std::string_view bytes) {
  trace_.add(scheduler_.now(), caller.node, what, bytes);
}

}  // namespace simulation
