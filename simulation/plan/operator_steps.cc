#include "simulation/plan/operator_steps.h"

#include <algorithm>
#include <array>
#include <set>

#include "simulation/core/random_stream.h"

namespace simulation {
namespace {

constexpr std::array kOperatorActions{
    OperatorActionInfo{OperatorAction::kInvite, "invite", "makes the token {about}"},
    OperatorActionInfo{OperatorAction::kJoin, "join", "lets {about} join with the token {token}"},
    OperatorActionInfo{OperatorAction::kDrain, "drain", "drains {about}"},
    OperatorActionInfo{OperatorAction::kActivate, "activate", "takes the drain of {about} back"},
    OperatorActionInfo{OperatorAction::kRemove, "remove", "removes {about}"},
    OperatorActionInfo{OperatorAction::kForceRemove, "force-out", "removes {about} by force"},
    OperatorActionInfo{OperatorAction::kRotateOperator, "rotate-operator",
                       "replaces the operator key"},
    OperatorActionInfo{OperatorAction::kGrant, "grant", "grants {about} a token"},
    OperatorActionInfo{OperatorAction::kRevoke, "revoke", "revokes {about}"},
    OperatorActionInfo{OperatorAction::kUseToken, "knock", "tries the token of {about}"},
    OperatorActionInfo{OperatorAction::kForget, "forget", "has all of {about} forgotten"},
    OperatorActionInfo{OperatorAction::kExport, "export", "exports all into the file {about}"},
    OperatorActionInfo{OperatorAction::kImport, "import", "imports the file {about}"},
    OperatorActionInfo{OperatorAction::kRotateSecret, "rotate-secret",
                       "rotates the cluster secret"},
    OperatorActionInfo{OperatorAction::kSeal, "seal", "sets a provider's token to {about}"},
};

constexpr Duration kEpisodeGapMin = 7s;  // Gives a two-minute run about a dozen episodes.
constexpr int kEpisodesPerLongRun = 40;
// Requests already sent to a drained node end within this time.
constexpr Duration kDrainedAnswerMax = 3s;
constexpr Duration kConcurrentWithin = 12ms;  // A few one-way latencies.
constexpr NodeIndex kSuffixes = 26;
constexpr Duration kTail = 16s;  // Lets the last episode end before the plan does.

class OperatorPlanner {
 public:
  explicit OperatorPlanner(Plan& plan) : plan_(plan), random_(plan.options.seed, "orders") {
    for (NodeIndex node = 0; node < plan.options.nodes; ++node) {
      (node < plan.options.members ? members_ : spare_).insert(node);
    }
  }

  void draw() {
    for (Fault& fault : plan_.faults) {
      if (loses_disk(fault.kind)) std::erase(fault.nodes, NodeIndex{0});
    }
    std::erase_if(plan_.faults, [](const Fault& fault) { return fault.nodes.empty(); });
    const Duration every = std::max(kEpisodeGapMin, plan_.options.length / kEpisodesPerLongRun);
    const Time end = std::max<Time>(0us, plan_.options.length - kTail);
    for (Time at = random_.exponential(every); at < end; at += random_.exponential(every))
      draw_episode(at);
    draw_operator_rotations();
    // One invitation is never used, so its task-number suffix stays reserved.
    const bool has_spare_suffix = plan_.options.nodes < kSuffixes;
    if (has_spare_suffix)
      add_step(OperatorAction::kInvite, random_.between(0us, end), "t" + std::to_string(++tokens_));
    draw_export_and_imports(end);
    if (random_.chance(1, 2)) draw_secret_rotations(end);
    std::stable_sort(plan_.operator_steps.begin(), plan_.operator_steps.end(),
                     [](const OperatorStep& a, const OperatorStep& b) { return a.at < b.at; });
    std::stable_sort(plan_.faults.begin(), plan_.faults.end(),
                     [](const Fault& a, const Fault& b) { return a.at < b.at; });
  }

 private:
  void draw_episode(Time at) {
    const std::uint64_t roll = random_.below(100);
    if (roll < 40 && !spare_.empty()) return join(at);
    if (roll < 65 && members_.size() > kMembersMin) return leave(at);
    if (roll < 95) return grant_and_revoke(at);
    add_step(OperatorAction::kForget, at,
             "C" + std::to_string(1 + random_.below(plan_.options.channels)));
  }

  void add_step(OperatorAction kind, Time at, std::string subject, std::string token = {}) {
    std::vector<NodeIndex> peers(members_.begin(), members_.end());
    random_.shuffle(peers);
    plan_.operator_steps.push_back(
        {kind, at, std::move(subject), std::move(token), std::move(peers)});
  }

  NodeIndex take(std::set<NodeIndex>& from, bool except_first) {
    std::vector<NodeIndex> all(from.begin(), from.end());
    if (except_first) std::erase(all, NodeIndex{0});
    const NodeIndex node = random_.pick(all);
    from.erase(node);
    return node;
  }

  void join(Time at) {
    const std::string token = "t" + std::to_string(++tokens_);
    add_step(OperatorAction::kInvite, at, token);
    at += random_.between(200ms, 4s);
    // If two nodes use one token, one must be refused or both must be flagged.
    const std::uint64_t joiners = spare_.size() > 1 && random_.chance(1, 4) ? 2 : 1;
    std::vector<NodeIndex> joined;
    for (std::uint64_t i = 0; i < joiners; ++i) {
      joined.push_back(take(spare_, false));
      add_step(OperatorAction::kJoin, at + random_.between(0us, kConcurrentWithin),
               std::string(1, letter_of(joined.back())), token);
      add_join_fault(at, joined.back());
    }
    if (joiners == 2) add_partition(at, joined.back());
    members_.insert(joined.begin(), joined.end());
  }

  // Partitions half of the members and one joiner from the rest.
  void add_partition(Time at, NodeIndex joiner) {
    const bool has_partition = random_.chance(2, 3);
    const Duration lasts = random_.between(5s, 15s);
    std::vector<NodeIndex> side(members_.begin(), members_.end());
    random_.shuffle(side);
    side.resize(side.size() / 2);
    side.push_back(joiner);
    if (!has_partition || !plan_.options.faults.contains(FaultKind::kPartition)) return;
    plan_.faults.push_back({FaultKind::kPartition, at, lasts, std::move(side), 0, 0});
  }

  void add_join_fault(Time at, NodeIndex joiner) {
    const bool has_fault = random_.chance(2, 3);
    const Duration lasts = random_.between(1s, 10s);
    const std::uint64_t amount = random_.below(1'000);
    const std::uint64_t salt = random_.next() >> 16;
    if (!has_fault || !plan_.options.faults.contains(FaultKind::kDuringJoin)) return;
    plan_.faults.push_back({FaultKind::kDuringJoin, at, lasts, {joiner}, amount, salt});
  }

  void leave(Time at) {
    const NodeIndex node = take(members_, true);
    const std::string name(1, letter_of(node));
    if (random_.chance(1, 3)) {
      // Forced removal is meant for dead nodes, so the node usually dies first.
      if (random_.chance(2, 3) && plan_.options.faults.contains(FaultKind::kPowerLoss)) {
        plan_.faults.push_back({FaultKind::kPowerLoss,
                                at,
                                std::min<Duration>(20s, plan_.options.length - at),
                                {node},
                                0,
                                random_.next() >> 16});
      }
      add_step(OperatorAction::kForceRemove, at + random_.between(0us, 5s), name);
      spare_.insert(node);
      return;
    }
    add_step(OperatorAction::kDrain, at, name);
    at += kDrainedAnswerMax + random_.between(1s, 6s);
    if (random_.chance(1, 4)) {
      add_step(OperatorAction::kActivate, at, name);
      members_.insert(node);
      return;
    }
    add_step(OperatorAction::kRemove, at, name);
    spare_.insert(node);
  }

  // One or two operators grant a name. It is usually revoked, concurrently or later. Then its token
  // is tried.
  void grant_and_revoke(Time at) {
    const std::string name = "admin-" + std::to_string(++admins_);
    const bool concurrent = random_.chance(1, 2);
    const Duration spread = concurrent ? kConcurrentWithin : Duration(8s);
    const auto moment = [&] { return at + random_.between(0us, spread); };
    add_step(OperatorAction::kGrant, at, name);
    if (random_.chance(2, 3)) add_step(OperatorAction::kGrant, moment(), name);
    if (random_.chance(4, 5)) add_step(OperatorAction::kRevoke, moment(), name);
    for (int i = 0; i < 2; ++i)
      add_step(OperatorAction::kUseToken, at + random_.between(0us, 12s), name);
  }

  // Rotates shortly before a change of membership, often on a peer that is cut off from it.
  void draw_operator_rotations() {
    RandomStream random(plan_.options.seed, "key rotations");
    std::vector<OperatorStep> changes = plan_.operator_steps;
    std::erase_if(changes, [](const OperatorStep& step) { return !is_about_machine(step.kind); });
    for (auto left = random.below(3); left > 0 && !changes.empty(); --left) {
      OperatorStep step = random.pick(changes);
      const Time at = std::max<Time>(0us, step.at - random.between(0us, 1s));
      step = {OperatorAction::kRotateOperator, at, "", "", step.peers};
      if (random.chance(1, 4)) plan_.operator_steps.push_back(step);  // A concurrent rotation.
      std::ranges::reverse(step.peers);
      plan_.operator_steps.push_back(step);
      const auto add_fault = [&](FaultKind kind, Time from) {
        const Duration lasts = std::min(random.between(2s, 10s), plan_.options.length - from);
        if (!plan_.options.faults.contains(kind)) return;
        plan_.faults.push_back({kind, from, lasts, {step.peers.front()}, 0, 0});
      };
      if (random.chance(2, 3)) add_fault(FaultKind::kPartition, at);
      if (random.chance(1, 3)) add_fault(FaultKind::kCrash, at + random.between(0us, 100ms));
    }
  }

  // The export is imported later, and twice. Neither import may undo a change.
  void draw_export_and_imports(Time end) {
    const Time at = random_.between(0us, end);
    add_step(OperatorAction::kExport, at, "e1");
    for (int i = 0; i < 2; ++i) add_step(OperatorAction::kImport, random_.between(at, end), "e1");
  }

  // Rotations coincide with faults, with other steps, with each other and with sealed changes.
  void draw_secret_rotations(Time end) {
    std::vector<Time> busy{end};
    for (const Fault& fault : plan_.faults) busy.push_back(std::min(fault.at, end));
    for (const OperatorStep& step : plan_.operator_steps) {
      if (is_about_machine(step.kind)) busy.push_back(std::min(step.at, end));
    }
    add_step(OperatorAction::kSeal, 0us, "first");
    for (int episode = 0; episode < 3; ++episode) {
      const Time at = std::max<Time>(0us, random_.pick(busy) - 1s);
      const auto moment = [&] { return at + random_.between(0us, 3s); };
      add_step(OperatorAction::kRotateSecret, moment(), "");
      if (random_.chance(1, 2)) add_step(OperatorAction::kRotateSecret, moment(), "");
      const char* token = random_.chance(1, 4) ? "nothing" : "next";
      add_step(OperatorAction::kSeal, moment(), token);
    }
  }

  Plan& plan_;
  RandomStream random_;
  std::set<NodeIndex> members_;  // Assumes that all steps so far succeed.
  std::set<NodeIndex> spare_;
  std::uint64_t tokens_ = 0;
  std::uint64_t admins_ = 0;
};

std::string replace_placeholder(std::string text, std::string_view placeholder,
                                const std::string& what) {
  const std::size_t at = text.find(placeholder);
  return at == std::string::npos ? text : text.replace(at, placeholder.size(), what);
}

}  // namespace

bool loses_disk(FaultKind kind) {
  return kind == FaultKind::kWipe || kind == FaultKind::kStoreRollback ||
         kind == FaultKind::kClone || kind == FaultKind::kLyingDisk;
}

std::span<const OperatorActionInfo> all_operator_actions() { return kOperatorActions; }

std::string description_of(const OperatorStep& step) {
  const OperatorActionInfo& info = kOperatorActions.at(static_cast<std::size_t>(step.kind));
  std::string text = replace_placeholder(
      replace_placeholder(std::string(info.description), "{about}", step.subject), "{token}",
      step.token);
  return "an operator at " + std::string(1, letter_of(step.peers.front())) + " " + text;
}

void draw_operator_steps(Plan& plan) { OperatorPlanner(plan).draw(); }

}  // namespace simulation
