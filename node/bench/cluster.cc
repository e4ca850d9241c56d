#include "node/bench/cluster.h"

#include <algorithm>
#include <charconv>
#include <fstream>
#include <nlohmann/json.hpp>

#include "gossip/crypto/node_signature.h"
#include "node/cli/cluster/node_files.h"
#include "node/cli/common/descriptor_limit.h"
#include "node/demo/harness/loopback_port.h"
#include "node/os/entropy.h"
#include "node/os/privileges.h"

namespace node::bench {
namespace {

constexpr std::chrono::milliseconds kStatusPollEvery{100};  // Used between measurements.

// Parses the leading time of a log line, such as "2026-11-20T23:24:13.120Z". Returns nullopt if the
// line has none.
std::optional<crdt::WallTime> parse_log_time(std::string_view line) {
  const auto number = [&](std::size_t from, std::size_t size) {
    int value = -1;
    if (from + size <= line.size()) {
      std::from_chars(line.data() + from, line.data() + from + size, value);
    }
    return value;
  };
  if (line.size() < 25 || line[10] != 'T' || line[23] != 'Z') return std::nullopt;
  const std::chrono::sys_days day = std::chrono::year(number(0, 4)) / number(5, 2) / number(8, 2);
  const auto time = std::chrono::hours(number(11, 2)) + std::chrono::minutes(number(14, 2)) +
                    std::chrono::seconds(number(17, 2)) + std::chrono::milliseconds(number(20, 3));
  return crdt::WallTime(
      std::chrono::duration_cast<crdt::WallClock::duration>(day.time_since_epoch() + time));
}

bool is_linked(const nlohmann::json& status, std::size_t others) {
  const auto linked = std::ranges::count_if(status.at("peers"), [](const auto& peer) {
    return peer.value("state", "") == "linked" || peer.value("state", "") == "relayed";
  });
  return static_cast<std::size_t>(linked) >= others;
}

// Whether all of the peer's links report no lag.
bool is_settled(const nlohmann::json& status) {
  return std::ranges::all_of(status.at("peers"), [](const auto& peer) {
    return peer.value("state", "") != "linked" || peer.value("lag", std::uint64_t{1}) == 0;
  });
}

}  // namespace

crdt::Result<cli::LocalCluster> create_with_roster(const std::filesystem::path& folder,
                                                   const std::filesystem::path& binary, int peers,
                                                   std::map<int, crdt::Record>* removals) {
  cli::raise_descriptor_limit();  // Each peer's admin client holds several descriptors.
  // Allows for 100 processes that start on two cores.
  const cli::PeerTimeouts timeouts{.start = std::chrono::seconds(20),
                                   .answer = std::chrono::seconds(30)};
  auto cluster = cli::LocalCluster::create({.folder = folder,
                                            .binary = binary,
                                            .peers = peers,
                                            .membership = cli::LocalCluster::kCustom,
                                            .timeouts = timeouts});
  if (!cluster) return cluster;
  crdt::Rng rng(seed_from_system());
  const gossip::SigningSeed operator_seed = gossip::draw_signing_seed(rng);
  const auto entry_of = [&](const gossip::Member& member) {
    return to_record(kBenchClusterName, sign_as_operator(kBenchClusterName, member, operator_seed));
  };
  cli::NodeFiles files;
  files.cluster = kBenchClusterName;
  files.signing_secret = cluster->signing_secret();
  rng.fill(files.cluster_secret.bytes);
  files.membership.emplace().operators = {verify_key_of(operator_seed)};
  for (const cli::LocalPeer& peer : *cluster) {
    if (const auto made = make_dir(peer.folder()); !made) return made.error();
    const auto identity = cli::load_or_create_identity(peer.folder());
    if (!identity) return identity.error();
    gossip::Member member{public_key_of(*identity),
                          verify_key_of(*identity),
                          peer.name(),
                          cli::loopback_address(peer.peers_port()),
                          cli::default_suffix(peer.name()),
                          gossip::RosterState::kActive,
                          1};
    files.membership->entries.push_back(entry_of(member));
    member.state = gossip::RosterState::kRemoved;
    member.version += 1;
    if (removals != nullptr) removals->emplace(peer.number(), entry_of(member));
  }
  for (const cli::LocalPeer& peer : *cluster) {
    files.dir = peer.folder();
    files.name = peer.name();
    files.suffix = cli::default_suffix(peer.name());
    files.address = cli::loopback_address(peer.peers_port());
    files.listen_addresses = {files.address, cli::loopback_address(peer.slack_port()),
                              cli::loopback_address(peer.admin_port())};
    if (const auto written = write_files(files); !written) return written.error();
  }
  return cluster;
}

crdt::Result<void> await_links(const cli::LocalCluster& cluster,
                               std::chrono::milliseconds timeout) {
  const auto others = static_cast<std::size_t>(cluster.size() - 1);
  auto peer = cluster.begin();
  crdt::Result<nlohmann::json> status;
  const auto is_decided = [&] {
    for (; peer != cluster.end(); ++peer) {
      status = peer->admin().ask("GET", "/status");
      if (!status) return true;
      if (!is_linked(*status, others) || !is_settled(*status)) return false;
    }
    return true;
  };
  if (!cli::poll_until(is_decided, kStatusPollEvery, timeout)) {
    return crdt::Error(peer->name() + " is not linked with all others after " +
                       std::to_string(timeout.count() / 1000) + " s");
  }
  if (!status) return status.error();
  return {};
}

void PeerLogs::read(const cli::LocalCluster& cluster, const OnLine& on_line) {
  for (const cli::LocalPeer& peer : cluster) {
    std::uintmax_t& offset = bytes_read_[peer.number()];
    std::error_code none_yet;
    const std::uintmax_t written = std::filesystem::file_size(peer.file("output"), none_yet);
    if (none_yet || written == offset) continue;
    std::string text(written - offset, '\0');
    std::ifstream file(peer.file("output"));
    file.seekg(static_cast<std::streamoff>(offset));
    file.read(text.data(), static_cast<std::streamsize>(text.size()));
    const std::size_t whole = text.rfind('\n') + 1;  // 0 if there is no complete line.
    offset += whole;
    for (std::size_t from = 0; from < whole;) {
      const std::size_t end = text.find('\n', from);
      const std::string_view line = std::string_view(text).substr(from, end - from);
      if (const auto logged_at = parse_log_time(line))
        on_line(peer.number(), *logged_at, line.substr(25));
      from = end + 1;
    }
  }
}

}  // namespace node::bench
