// Another peer's health report. Whatever it holds, the API can show it.
#include <nlohmann/json.hpp>

#include "gossip/protocol/bulletin.h"
#include "node/findings/cluster.h"
#include "tests/support/fuzz_target.h"

FUZZ_TARGET(peer_report) {
  const auto report = node::decode_report(bytes);
  if (!report) return;
  const std::string again = node::encode_report(*report);
  CHECK(again.size() <= gossip::Bulletin::kBytesMax && node::decode_report(again));
  const node::ClusterHealth cluster{
      {}, {{.name = "a"}, {.name = "b", .duties = report->duties, .report = report}}};
  CHECK(node::peer_health_json(cluster, cluster.peers[1])["report"] == "old");
  CHECK(!node::peer_findings_json(cluster).empty());
}
