#include "node/replica/status_reporter.h"

#include <algorithm>

#include "node/admin/operator_keys.h"
#include "node/state/token_check.h"
#include "slack/domain/incident/model/tasks.h"
#include "slack/domain/incident/vocabulary/channel_key.h"
#include "slack/runtime/feature/documents.h"

namespace node {
namespace {

// Counting conflicts reads every channel. With more channels, a status request would delay
// commands.
constexpr std::uint64_t kCountConflictsMax = 1'000;

}  // namespace

std::optional<std::uint64_t> StatusReporter::count_conflicts() {
  constexpr std::string_view kPrefix = slack::documents::kIncident.prefix;
  crdt::ReadView& repository = core_.repository;
  if (repository.document_keys(kPrefix, {}, kCountConflictsMax + 1).size() > kCountConflictsMax) {
    return std::nullopt;
  }
  std::uint64_t count = 0;
  const auto add = [&count](const std::string&, const crdt::Document& document) {
    const slack::incident::TaskList list = slack::incident::read_tasks(document);
    count += std::ranges::count_if(list.tasks, [](const auto& task) { return task.in_conflict(); });
  };
  if (!repository.scan_documents(add, kPrefix)) return std::nullopt;
  return count;
}

void StatusReporter::tick(crdt::Instant now) {
  if (!began_) began_ = now;
  log_history_.observe(now, core_.repository.head());
}

Status StatusReporter::status(const crdt::Now& now) {
  Status status;
  status.name = core_.config.name;
  status.time = now.wall;
  status.uptime =
      std::chrono::floor<std::chrono::seconds>(now.steady - began_.value_or(now.steady));
  status.epoch = core_.self;
  status.read_only = core_.read_only();
  status.complete = core_.peer && core_.peer->complete();
  status.corruption = core_.repository.repairs().counts();
  status.unreadable = core_.repository.repairs().unreadable_documents();
  status.log_head = core_.repository.head();
  status.digest = core_.repository.digest();
  status.tokens = check_tokens(core_.repository, core_.config.gossip);
  status.catching_up = core_.repository.recovery().catching_up();
  if (core_.peer) {
    status.peers = core_.peer->status();
    status.roster_refused = {core_.peer->last_refusals().begin(),
                             core_.peer->last_refusals().end()};
  }
  if (core_.peer)
    status.operator_keys = operator_key_status(core_.peer->roster(), core_.config.gossip);
  status.suffix = core_.suffix();
  if (const gossip::RosterStatus* self = core_.peer ? core_.peer->self() : nullptr) {
    status.member_state = gossip::name_of(self->member.state);
    if (self->member.name != core_.config.name) status.member_name = self->member.name;
  }
  if (core_.peer) status.rollbacks_found = core_.peer->rollbacks_found();
  status.duplicate_identity = core_.peer && core_.peer->duplicate_identity();
  const auto unknown_peer = core_.peer ? core_.peer->unknown_peer() : std::nullopt;
  if (unknown_peer) status.unknown_peer = gossip::to_hex(*unknown_peer);
  for (gossip::PeerStatus& peer : status.peers) {
    if (peer.lag > 0) peer.lag_age = log_history_.age_of_row_after(peer.their_cursor, now.steady);
    peer.clock_ahead = core_.peer->clock_ahead(now, peer.public_key);
    if (const gossip::RosterStatus* roster_status = core_.peer->roster().find(peer.public_key)) {
      status.member_states.emplace(peer.public_key, gossip::name_of(roster_status->member.state));
    }
  }
  status.clock_ahead = core_.slack_clock.ahead(now);
  status.features = core_.config.gossip.features;
  status.system = system_;
  status.counters = core_.counters.by_name();
  status.counters["records_purged"] = core_.repository.scrub().purged_records();
  status.counters["roster_refused"] = core_.peer ? core_.peer->refusal_count() : 0;
  if (core_.peer) {
    const gossip::AntiEntropyChecker::Counts& compared =
        core_.peer->anti_entropy_checker().counts();
    status.counters["compared_same"] = compared.same;
    status.counters["compared_differed"] = compared.differed;
    status.counters["compared_octets"] = core_.peer->compare_bytes();
    status.counters["states_united"] = core_.peer->documents_united();
  }
  return status;
}

}  // namespace node
