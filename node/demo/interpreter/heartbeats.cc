#include "node/demo/interpreter/heartbeats.h"

#include <algorithm>

#include "crdt/base/deadline.h"
#include "crdt/base/duration.h"
#include "node/demo/interpreter/peer_admin.h"
#include "slack/base/json/json_reader.h"
#include "slack/base/text/comma_list.h"

namespace node::cli {

void DemoHeartbeats::learn_from(int peer) {
  const auto listed = PeerAdmin{backend_, peer}.ask("GET", "/api/v1/heartbeats");
  if (!listed) return;
  for (const nlohmann::json& one : slack::child(*listed, "heartbeats")) {
    const auto every = crdt::parse_duration(slack::string_at(one, "every")).value();
    Job& job = jobs_[slack::string_at(one, "name")];
    if (job.every != every) job = {every, backend_.now().steady};
  }
  send_due();
}

crdt::Result<void> DemoHeartbeats::require_declared(const std::string& name) const {
  if (jobs_.contains(name)) return {};
  const auto key_of = [](const auto& job) { return job.first; };
  return crdt::Error(
      "there is no heartbeat " + name +
      (jobs_.empty() ? "; declare it with apply" : ", only " + slack::comma_list(jobs_, key_of)));
}

void DemoHeartbeats::restart(const std::string& name) {
  jobs_.at(name).due = backend_.now().steady;
  send_due();
}

void DemoHeartbeats::restart_all() {
  for (const auto& [name, job] : jobs_) restart(name);
}

std::optional<crdt::Instant> DemoHeartbeats::send_due() {
  std::optional<crdt::Instant> next;
  for (auto& [name, job] : jobs_) {
    if (const crdt::Instant now = backend_.now().steady; job.due <= now) {
      job.due = now + job.every;
      const auto said = now_.heartbeats.find(name);
      report(said == now_.heartbeats.end() ? HeartbeatLine{name} : said->second);
    }
    keep_earliest(next, job.due);
  }
  return next;
}

// One peer on each side takes the report.
void DemoHeartbeats::report(const HeartbeatLine& line) {
  if (line.job == HeartbeatLine::Job::kStops) return;
  const std::string target = crdt::concat("/api/v1/alerts/heartbeats/", line.name,
                                          line.job == HeartbeatLine::Job::kFails ? "/fail" : "");
  PeerSet reached;
  for (const int peer : line.peer == 0 ? now_.running() : PeerSet{line.peer}) {
    if (std::ranges::none_of(reached, [&](int other) { return now_.can_link(peer, other); }) &&
        PeerAdmin{backend_, peer}.ask("GET", target))
      reached.insert(peer);
  }
}

}  // namespace node::cli
