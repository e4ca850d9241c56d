#include "simulation/plan/orders.h"

#include <algorithm>
#include <array>
#include <set>

#include "simulation/core/dice.h"

namespace simulation {
namespace {

constexpr std::array kOrders{
    OrderInfo{OrderKind::kInvite, "invite", "makes the token {about}"},
    OrderInfo{OrderKind::kJoin, "join", "lets {about} join with the token {token}"},
    OrderInfo{OrderKind::kDrain, "drain", "drains {about}"},
    OrderInfo{OrderKind::kActivate, "activate", "takes the drain of {about} back"},
    OrderInfo{OrderKind::kRemove, "remove", "removes {about}"},
    OrderInfo{OrderKind::kForceOut, "force-out", "removes {about} by force"},
    OrderInfo{OrderKind::kGrant, "grant", "grants {about} a token"},
    OrderInfo{OrderKind::kRevoke, "revoke", "revokes {about}"},
    OrderInfo{OrderKind::kKnock, "knock", "tries the token of {about}"},
    OrderInfo{OrderKind::kForget, "forget", "has all of {about} forgotten"},
    OrderInfo{OrderKind::kExport, "export", "exports all into the file {about}"},
    OrderInfo{OrderKind::kImport, "import", "imports the file {about}"},
};

constexpr Duration kEveryMin = 7s;          // A two-minute run then has a dozen of them.
constexpr int kEveryShare = 40;             // Of longer ones: so many.
constexpr Duration kDrainedAnswerMax = 3s;  // Of requests that were on their way to a drained node.
constexpr Duration kMomentMax = 12ms;       // A few ways between two nodes.
constexpr NodeIndex kLetters = 26;
constexpr Duration kTail = 16s;  // So that an episode ends before the run does.

// These lose a disk, or what it said it had stored.
bool loses_disk(FaultKind kind) {
  return kind == FaultKind::kWipe || kind == FaultKind::kRollback || kind == FaultKind::kClone ||
         kind == FaultKind::kLyingDisk;
}

class Office {
 public:
  explicit Office(Plan& plan) : plan_(plan), dice_(plan.options.seed, "orders") {
    for (NodeIndex node = 0; node < plan.options.nodes; ++node) {
      (node < plan.options.members ? members_ : spare_).insert(node);
    }
  }

  void draw() {
    for (Fault& fault : plan_.faults) {
      if (loses_disk(fault.kind)) std::erase(fault.nodes, NodeIndex{0});
    }
    std::erase_if(plan_.faults, [](const Fault& fault) { return fault.nodes.empty(); });
    const Duration every = std::max(kEveryMin, plan_.options.length / kEveryShare);
    const Time end = std::max<Time>(0us, plan_.options.length - kTail);
    for (Time at = dice_.exponential(every); at < end; at += dice_.exponential(every)) episode(at);
    // Somebody is invited and never comes: a letter stays promised.
    const bool vain = plan_.options.nodes < kLetters;
    if (vain) order(OrderKind::kInvite, dice_.between(0us, end), "t" + std::to_string(++tokens_));
    draw_file(end);
    std::stable_sort(plan_.orders.begin(), plan_.orders.end(),
                     [](const Order& a, const Order& b) { return a.at < b.at; });
    std::stable_sort(plan_.faults.begin(), plan_.faults.end(),
                     [](const Fault& a, const Fault& b) { return a.at < b.at; });
  }

 private:
  void episode(Time at) {
    const std::uint64_t dice = dice_.below(100);
    if (dice < 40 && !spare_.empty()) return join(at);
    if (dice < 65 && members_.size() > kMembersMin) return leave(at);
    if (dice < 95) return admit(at);
    order(OrderKind::kForget, at, "C" + std::to_string(1 + dice_.below(plan_.options.channels)));
  }

  void order(OrderKind kind, Time at, std::string about, std::string token = {}) {
    std::vector<NodeIndex> peers(members_.begin(), members_.end());
    dice_.shuffle(peers);
    plan_.orders.push_back({kind, at, std::move(about), std::move(token), std::move(peers)});
  }

  NodeIndex take(std::set<NodeIndex>& from, bool but_first) {
    std::vector<NodeIndex> all(from.begin(), from.end());
    if (but_first) std::erase(all, NodeIndex{0});
    const NodeIndex node = dice_.pick(all);
    from.erase(node);
    return node;
  }

  void join(Time at) {
    const std::string token = "t" + std::to_string(++tokens_);
    order(OrderKind::kInvite, at, token);
    at += dice_.between(200ms, 4s);
    // Twice with one token: at most one of them may get in unremarked.
    const std::uint64_t joiners = spare_.size() > 1 && dice_.chance(1, 4) ? 2 : 1;
    std::vector<NodeIndex> joined;
    for (std::uint64_t i = 0; i < joiners; ++i) {
      joined.push_back(take(spare_, false));
      order(OrderKind::kJoin, at + dice_.between(0us, kMomentMax),
            std::string(1, letter_of(joined.back())), token);
      strike(at, joined.back());
    }
    if (joiners == 2) part(at, joined.back());
    members_.insert(joined.begin(), joined.end());
  }

  // Half of the members and one joiner do not hear of what the others do.
  void part(Time at, NodeIndex joiner) {
    const bool parts = dice_.chance(2, 3);
    const Duration lasts = dice_.between(5s, 15s);
    std::vector<NodeIndex> side(members_.begin(), members_.end());
    dice_.shuffle(side);
    side.resize(side.size() / 2);
    side.push_back(joiner);
    if (!parts || !plan_.options.faults.contains(FaultKind::kPartition)) return;
    plan_.faults.push_back({FaultKind::kPartition, at, lasts, std::move(side), 0, 0});
  }

  void strike(Time at, NodeIndex joiner) {
    const bool strikes = dice_.chance(2, 3);
    const Duration lasts = dice_.between(1s, 10s);
    const std::uint64_t amount = dice_.below(1'000);
    const std::uint64_t salt = dice_.next() >> 16;
    if (!strikes || !plan_.options.faults.contains(FaultKind::kDuringJoin)) return;
    plan_.faults.push_back({FaultKind::kDuringJoin, at, lasts, {joiner}, amount, salt});
  }

  void leave(Time at) {
    const NodeIndex node = take(members_, true);
    const std::string name(1, letter_of(node));
    if (dice_.chance(1, 3)) {
      // Dead, as a rule: that is what force is for.
      if (dice_.chance(2, 3) && plan_.options.faults.contains(FaultKind::kPowerLoss)) {
        plan_.faults.push_back({FaultKind::kPowerLoss,
                                at,
                                std::min<Duration>(20s, plan_.options.length - at),
                                {node},
                                0,
                                dice_.next() >> 16});
      }
      order(OrderKind::kForceOut, at + dice_.between(0us, 5s), name);
      spare_.insert(node);
      return;
    }
    order(OrderKind::kDrain, at, name);
    at += kDrainedAnswerMax + dice_.between(1s, 6s);
    if (dice_.chance(1, 4)) {
      order(OrderKind::kActivate, at, name);
      members_.insert(node);
      return;
    }
    order(OrderKind::kRemove, at, name);
    spare_.insert(node);
  }

  // Granted by one operator or two at once, revoked in that moment or later; then the token is
  // tried.
  void admit(Time at) {
    const std::string name = "admin-" + std::to_string(++admins_);
    const bool in_a_moment = dice_.chance(1, 2);
    const Duration spread = in_a_moment ? kMomentMax : Duration(8s);
    const auto moment = [&] { return at + dice_.between(0us, spread); };
    order(OrderKind::kGrant, at, name);
    if (dice_.chance(2, 3)) order(OrderKind::kGrant, moment(), name);
    if (dice_.chance(4, 5)) order(OrderKind::kRevoke, moment(), name);
    for (int i = 0; i < 2; ++i) order(OrderKind::kKnock, at + dice_.between(0us, 12s), name);
  }

  // Old by the time it is imported, and imported twice: neither may undo anything.
  void draw_file(Time end) {
    const Time at = dice_.between(0us, end);
    order(OrderKind::kExport, at, "e1");
    for (int i = 0; i < 2; ++i) order(OrderKind::kImport, dice_.between(at, end), "e1");
  }

  Plan& plan_;
  Dice dice_;
  std::set<NodeIndex> members_;  // As far as the operators get their way.
  std::set<NodeIndex> spare_;
  std::uint64_t tokens_ = 0;
  std::uint64_t admins_ = 0;
};

std::string with(std::string text, std::string_view place, const std::string& what) {
  const std::size_t at = text.find(place);
  return at == std::string::npos ? text : text.replace(at, place.size(), what);
}

}  // namespace

std::span<const OrderInfo> all_orders() { return kOrders; }

std::string words_of(const Order& order) {
  const OrderInfo& info = kOrders.at(static_cast<std::size_t>(order.kind));
  std::string text =
      with(with(std::string(info.words), "{about}", order.about), "{token}", order.token);
  return "an operator at " + std::string(1, letter_of(order.peers.front())) + " " + text;
}

void draw_orders(Plan& plan) { Office(plan).draw(); }

}  // namespace simulation
