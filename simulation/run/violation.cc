#include "simulation/run/violation.h"

#include <string>

#include "crdt/codec/codec.h"
#include "crdt/repository/retention_cutoff.h"
#include "gossip/protocol/wire.h"

namespace simulation {
namespace {

constexpr std::uint64_t kFarIncarnation = std::uint64_t{1} << 50;
constexpr crdt::WallTime kFarFuture{std::chrono::years(200)};  // Beyond every simulated clock.

// Returns a push of a well-formed change.
gossip::Push forged_push(std::string_view key, bool firsthand) {
  const crdt::Document empty;
  crdt::Edit edit(empty, kForger, {{1, 1}, "U0"}, crdt::kCreationTimestamp, {});
  crdt::advance_cutoff(edit, kFarFuture);
  return {1, firsthand, {{{std::string(key), edit.finish()}}, {}}};
}

gossip::Swim swim_update(std::uint64_t incarnation, std::vector<gossip::MembershipUpdate> updates) {
  return {gossip::SwimKind::kUpdates, 0, {}, incarnation, false, 0, std::move(updates)};
}

}  // namespace

crdt::Bytes messages_of(Violation violation, gossip::MemberId receiver) {
  using gossip::encode;
  switch (violation) {
    case Violation::kImpossibleDot: {
      gossip::Push push = forged_push(kForgedKey, false);
      ++push.change.deltas.front().delta.written.front().dot.counter;
      return encode(push);
    }
    case Violation::kUnannouncedId:
      return encode(forged_push(kForgedKey, true));
    case Violation::kFutureTime:
      return encode(forged_push(crdt::kCutoffKey, false));
    case Violation::kReceiverIncarnationJump:
      return encode(
          swim_update(1, {{receiver, kFarIncarnation, gossip::Liveness::kDead, receiver}}));
    case Violation::kOwnIncarnationJump:
      return encode(swim_update(kFarIncarnation, {}));
    case Violation::kEndlessDocument:
      return encode(gossip::Offer{1, 0, 0, false, {}, {{kForgedKey, 1}}, {}}) +
             encode(gossip::FragmentPart{kForgedKey, 0, false, "x"});
    case Violation::kUnfittingFragment: {
      const crdt::VersionVector version =
          forged_push(kForgedKey, false).change.deltas.front().delta.advance;
      const crdt::Bytes fragment = crdt::encode(crdt::Fragment{version, version, {}, {}});
      return encode(gossip::Offer{1, 0, 0, false, {}, {{kForgedKey, 1}}, {}}) +
             encode(gossip::FragmentPart{kForgedKey, 0, true, fragment});
    }
  }
  return {};
}

}  // namespace simulation
