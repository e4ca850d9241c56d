#include "node/replica/peer_reports.h"

#include <algorithm>
#include <utility>
#include <vector>

#include "crdt/base/byte_io.h"
#include "crdt/repository/local_rows.h"
#include "gossip/cluster/bulletin_board.h"
#include "node/findings/duties.h"

namespace node {
namespace {

// If all peers refresh their figures, each sends at most this much. Probes take 30 times as much.
constexpr std::size_t kRefreshBytesPerSecond = 10;
// The offers and the request for one report at one peer, with their packets' headers.
constexpr std::size_t kRefreshBytesPerLink = 150;
constexpr std::chrono::seconds kRefreshPauseMin{300};

// A corrupt row gives version 0, which no peer accepts.
std::vector<gossip::Bulletin> stored_bulletins(const crdt::LocalRows& rows) {
  std::vector<gossip::Bulletin> all;
  rows.scan({}, {}, [&](crdt::BytesView key, const crdt::Result<crdt::BytesView>& value) {
    crdt::ByteReader in(value ? *value : crdt::BytesView());
    all.push_back(
        {{crdt::ByteReader(key).number()}, in.number(), crdt::Bytes(in.bytes(in.left()))});
    return true;
  });
  return all;
}

}  // namespace

bool PeerReports::share(PeerReport report) {
  const gossip::Peer::Reach reach = core_.peer->reach();
  const bool links_with_all = reach.others < core_.config.gossip.mesh_max;
  std::erase_if(report.findings, [&](const DatedFinding& one) {
    return !is_worth_sharing(one.finding, links_with_all);
  });
  const bool is_news = !sent_ || has_news(report, *sent_);
  if (!is_news && (core_.now.steady < refresh_at_ || !has_other_figures(report, *sent_)))
    return false;
  std::string body = encode_report(report);
  const std::size_t cost = reach.others * (body.size() + (reach.linked + 2) * kRefreshBytesPerLink);
  refresh_at_ = core_.now.steady +
                std::max(kRefreshPauseMin, std::chrono::seconds(cost / kRefreshBytesPerSecond));
  const auto version = std::max<std::int64_t>(core_.now.wall.time_since_epoch().count(), 0);
  core_.peer->bulletins().publish(static_cast<std::uint64_t>(version), std::move(body));
  sent_ = std::move(report);
  return is_news;
}

void PeerReports::store(bool has_room) {
  gossip::BulletinBoard& board = core_.peer->bulletins();
  const auto write = [&](gossip::MemberId author) {
    const crdt::LocalRows rows(*core_.transaction, kPeerReportRows);
    const gossip::Bulletin* held = board.find(author);
    if (held == nullptr) return rows.erase(crdt::big_endian(author.value));
    rows.put(crdt::big_endian(author.value), crdt::big_endian(held->version) + held->body);
  };
  if (!std::exchange(has_loaded_, true)) {
    for (const gossip::Bulletin& bulletin :
         stored_bulletins({*core_.transaction, kPeerReportRows})) {
      board.accept(bulletin);
      if (has_room) write(bulletin.author);  // Erases that of a removed peer.
    }
  }
  if (has_room) std::ranges::for_each(board.take_changed(), write);
}

PeerHealth PeerReports::health_of(const gossip::PeerStatus& peer) const {
  PeerHealth health{peer.name,
                    gossip::to_hex(peer.public_key),
                    peer.software,
                    peer.is_reachable(),
                    core_.peer->round_trip(peer.public_key),
                    announced_duties(peer.features)};
  const auto* bulletin = core_.peer->bulletins().find(gossip::member_of(peer.public_key));
  auto report = bulletin == nullptr ? std::nullopt : decode_report(bulletin->body);
  // After a downgrade, nothing would replace the report.
  if (!report || (!peer.software.empty() && peer.software != report->software)) return health;
  health.software = report->software;
  health.duties = report->duties;
  health.report = std::move(report);
  return health;
}

ClusterHealth PeerReports::cluster_health(PeerReport own) const {
  ClusterHealth cluster{own.made_at};
  const auto add = [&](PeerReport report) -> PeerHealth& {
    PeerHealth& health = cluster.peers.emplace_back(
        PeerHealth{.name = report.name, .software = report.software, .duties = report.duties});
    health.report = std::move(report);
    return health;
  };
  add(std::move(own)).is_reachable = true;
  if (!core_.peer) {
    for (const gossip::Bulletin& bulletin :
         stored_bulletins({*core_.transaction, kPeerReportRows})) {
      if (auto report = decode_report(bulletin.body)) add(*std::move(report));
    }
    return cluster;
  }
  cluster.peers[0].key = gossip::to_hex(gossip::public_key_of(core_.config.gossip.identity));
  for (const gossip::PeerStatus& peer : core_.peer->status())
    cluster.peers.push_back(health_of(peer));
  return cluster;
}

}  // namespace node
