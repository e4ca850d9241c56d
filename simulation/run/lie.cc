#include "simulation/run/lie.h"

#include <string>

#include "crdt/repository/horizon.h"
#include "gossip/protocol/wire.h"

namespace simulation {
namespace {

constexpr std::uint64_t kFarIncarnation = std::uint64_t{1} << 50;
constexpr crdt::WallTime kFarFuture{std::chrono::years(200)};  // Beyond every simulated clock.

// A change that is sound in itself.
gossip::Push forged_push(std::string_view key, bool firsthand) {
  const crdt::Document empty;
  crdt::Edit edit(empty, kForger, {{1, 1}, "U0"}, crdt::kLowestRank, {});
  crdt::move_horizon(edit, kFarFuture);
  return {1, firsthand, {{{std::string(key), edit.finish()}}, {}}};
}

gossip::Swim word_under(std::uint64_t incarnation, std::vector<gossip::News> news) {
  return {gossip::SwimKind::kNews, 0, {}, incarnation, false, 0, std::move(news)};
}

}  // namespace

crdt::Bytes messages_of(Lie lie, gossip::MemberId hearer) {
  using gossip::encode;
  switch (lie) {
    case Lie::kImpossibleDot: {
      gossip::Push push = forged_push(kForgedKey, false);
      ++push.change.deltas.front().delta.written.front().dot.counter;
      return encode(push);
    }
    case Lie::kUnannouncedId:
      return encode(forged_push(kForgedKey, true));
    case Lie::kFutureTime:
      return encode(forged_push(crdt::kHorizonKey, false));
    case Lie::kJumpOfAnother:
      return encode(word_under(1, {{hearer, kFarIncarnation, gossip::Liveness::kDead, hearer}}));
    case Lie::kJumpOfItsOwn:
      return encode(word_under(kFarIncarnation, {}));
    case Lie::kEndlessDocument:
      return encode(gossip::Offer{1, 0, 0, false, {}, {{kForgedKey, 1}}, {}}) +
             encode(gossip::FragmentPart{kForgedKey, 0, false, "x"});
  }
  return {};
}

}  // namespace simulation
