#include "simulation/run/traffic.h"

#include <algorithm>

#include "node/state/records.h"
#include "simulation/check/boards.h"
#include "simulation/check/bounds.h"
#include "simulation/cluster/store_view.h"
#include "slack/inbound/request.h"
#include "slack/incident/model/click.h"
#include "slack/outbound/rate_budget.h"

namespace simulation {
namespace {

// Less than a Replica holds an answer back, whatever its clock's drift.
const Duration kHeldMin = node::ReplicaConfig{}.reply_hold_max * 9 / 10;
// 100 ms for which a change that came too early waits, and four round trips, where those are short.
constexpr Duration kSpreadMax = 1s;
constexpr Duration kSpreadDelayMax = 10ms;  // Of links, on average.
constexpr Duration kToldWithin = 10s;       // A call of Slack's, and its commit before.
constexpr Duration kRedispatch = 50ms;      // A load balancer's pause before it tries another peer.

}  // namespace

Traffic::Traffic(const Plan& plan, Cluster& cluster, Scheduler& scheduler, Coverage& coverage,
                 Oracle& oracle, std::function<bool()> calm)
    : plan_(plan),
      cluster_(cluster),
      scheduler_(scheduler),
      coverage_(coverage),
      oracle_(oracle),
      calm_(std::move(calm)),
      prompt_(plan.options.delay_mean <= kSpreadDelayMax &&
              plan.options.offer_after > kSpreadMax + 500ms),
      slack_(kSigningSecret) {}

void Traffic::schedule() {
  // The fake Slack delivers DMs only to users that it knows.
  for (std::uint64_t i = 1; i <= plan_.options.people; ++i) {
    cluster_.api().slack().users().add({.id = "U" + std::to_string(i)});
  }
  for (std::size_t i = 0; i < plan_.commands.size(); ++i) {
    const Command& command = plan_.commands[i];
    ++open_;
    if (pressed(i)) {
      scheduler_.at(command.at - *command.looked, [this, i] { look_at_board(i); });
    }
    const Delivery& first = command.attempts.front();
    scheduler_.at(command.at + first.after, [this, i, &first] { deliver(i, 0, first); });
    if (first.after > 0us) {
      scheduler_.at(command.at, [this, i] { sign_at_first(i); });
    }
    for (const Delivery& twice : command.doubles) {
      ++open_;
      scheduler_.at(command.at + twice.after, [this, i, &twice] {
        coverage_.reach(Mark::kDeliveryDoubled);
        deliver(i, std::nullopt, twice);
      });
    }
  }
}

void Traffic::hurry() {
  hurried_ = true;
  for (const auto& [command, attempt] : std::exchange(paused_, {})) {
    deliver(command, attempt, plan_.commands[command].attempts[attempt]);
  }
}

void Traffic::look_at_board(std::size_t index) {
  const Command& command = plan_.commands[index];
  const std::string beside = block_beside(cluster_.api().slack(), command.channel, command.text);
  if (beside.empty()) return;
  beside_.emplace(index, beside);
  if (const auto seen = slack::incident::decode_seen(beside)) oracle_.pressed(index, *seen);
}

// As Slack does when it is typed, however long it takes to arrive.
void Traffic::sign_at_first(std::size_t index) {
  if (impossible(index)) return;
  coverage_.reach(Mark::kDeliveredLate);
  slack::fake::SignedRequest unused;
  static_cast<void>(sign(index, false, unused));
}

const slack::fake::SignedRequest& Traffic::sign(std::size_t index, bool anew,
                                                slack::fake::SignedRequest& fresh) {
  const Command& command = plan_.commands[index];
  const crdt::WallTime now = kRunBegins + scheduler_.now();
  const auto make = [&] {
    const auto beside = beside_.find(index);
    return slack_.sign({command.user, command.channel, command.text, command.trigger,
                        beside == beside_.end() ? "" : beside->second},
                       now);
  };
  if (anew) {
    coverage_.reach(Mark::kRetryResigned);
    fresh = make();
    return fresh;
  }
  const auto found = signed_.find(index);
  return found != signed_.end() ? found->second : signed_.emplace(index, make()).first->second;
}

void Traffic::deliver(std::size_t index, std::optional<std::size_t> attempt,
                      const Delivery& delivery) {
  if (impossible(index)) {
    --open_;
    return;
  }
  slack::fake::SignedRequest fresh;
  // What was signed long ago is refused: Slack signs a retry after five minutes anew.
  const bool late = attempt && *attempt + 1 == slack::fake::kAttemptsMax;
  const slack::fake::SignedRequest& signature = sign(index, delivery.resigned || late, fresh);
  node::HttpRequest request;
  request.method = "POST";
  request.target = pressed(index) ? slack::kInteractionsPath : slack::kCommandsPath;
  request.content_type = "application/x-www-form-urlencoded";
  request.timestamps = {signature.timestamp};
  request.signatures = {signature.signature};
  request.body = signature.body;
  const NodeIndex node = cluster_.balance(delivery.node);
  const auto trial = std::make_shared<Try>();
  trial->sent = scheduler_.now();
  trial->calm = calm_();
  const std::int64_t second = std::stoll(signature.timestamp);
  trial->asked = crdt::WallTime(std::chrono::seconds(second));
  trial->promise = oracle_.sent(index, node, cluster_.incarnation(node), second);
  trial->promise.asks = trial->promise.first && ambiguous(index, node);
  if (trial->promise.first) trial->contested = contested(index, node, trial->asked);
  if (pressed(index)) trial->told = told_alone(index);
  const auto give_up = [this, trial, index, attempt] {
    if (!std::exchange(trial->over, true)) failed(index, attempt);
  };
  scheduler_.after(slack::fake::kAnswerMax, give_up);
  cluster_.request(node, std::move(request),
                   [this, trial, give_up, index, attempt, node](const auto& reply) {
                     if (!reply) return give_up();
                     if (std::exchange(trial->over, true)) return;  // Nobody listens any more.
                     on_answer(index, attempt, node, *trial, *reply);
                   });
}

void Traffic::observe(const node::HttpReply& reply) {
  const auto has = [&](std::string_view text) {
    return reply.body.find(text) != std::string::npos;
  };
  if (reply.status == 401) coverage_.reach(Mark::kSignatureRefused);
  if (has("cannot store changes at the moment")) coverage_.reach(Mark::kReadOnlyAnswer);
  if (has("tasks are numbered")) coverage_.reach(Mark::kTaskAsked);
  if (has(" had several values")) coverage_.reach(Mark::kConflictShown);
  const auto label = slack::fake::SlackWorkspace::added_label(reply.body);
  if (label && !label->empty() && label->back() >= 'a') coverage_.reach(Mark::kLetteredTask);
}

void Traffic::on_answer(std::size_t index, std::optional<std::size_t> attempt, NodeIndex node,
                        const Try& trial, const node::HttpReply& reply) {
  observe(reply);
  if (slack::fake::SlackWorkspace::judge(reply.status, reply.body) ==
      slack::fake::Answer::kRefused) {
    coverage_.reach(Mark::kAnswerRefused);
    return failed(index, attempt);
  }
  --open_;
  ++answered_;
  coverage_.reach(Mark::kCommandAnswered);
  const Oracle::Kept found = kept(index, node, trial);
  oracle_.answered(scheduler_.now(), index, node, cluster_.incarnation(node), trial.promise,
                   reply.body, found);
  if (pressed(index)) coverage_.reach(Mark::kButtonPressed);
  if (pressed(index) && !found.here && trial.promise.first && trial.calm) {
    watch_word(index, node, trial.told);
  }
  if (trial.promise.first && trial.calm && prompt_) watch_spread(index, node, trial.asked);
  const bool same_run = cluster_.incarnation(node) == trial.promise.incarnation;
  if (!trial.contested.empty() && same_run &&
      reply.body.find(" is already ") != std::string::npos &&
      contested(index, node, trial.asked) == trial.contested) {
    oracle_.unsettled(scheduler_.now(), index, node);
  }
}

std::size_t Traffic::told_alone(std::size_t index) const {
  const Command& command = plan_.commands[index];
  return simulation::told_alone(cluster_.api().slack(), command.channel, command.user);
}

// Slack shows no answer to a press: what did not happen must be said apart.
void Traffic::watch_word(std::size_t index, NodeIndex node, std::size_t told) {
  const auto may_interfere = [&](const Fault& fault) {
    return is_about_slack(fault.kind) && fault.at <= scheduler_.now() + kToldWithin;
  };
  if (std::any_of(plan_.faults.begin(), plan_.faults.end(), may_interfere)) return;
  ++words_due_;
  scheduler_.after(kToldWithin, [this, index, node, told] {
    // What would have to wait for its turn is not said at all.
    if (--words_due_ >= slack::RateBudget::kBurst) return;
    if (!calm_()) return;
    coverage_.reach(Mark::kPressedInVain);
    if (told_alone(index) <= told) oracle_.untold(scheduler_.now(), index, node);
  });
}

std::set<crdt::Dot> Traffic::contested(std::size_t index, NodeIndex node, crdt::WallTime asked) {
  if (!cluster_.running(node) || pressed(index)) return {};
  const Command& command = plan_.commands[index];
  return contested_status(cluster_.store(node),
                          slack::fake::SlackWorkspace::document_key(command.channel), command.text,
                          asked);
}

// In calm a peer that was told of a change too early for it asks for what is missing, and has both
// within a second, without waiting for a third one's offers.
void Traffic::watch_spread(std::size_t index, NodeIndex node, crdt::WallTime asked) {
  if (!holds(node, index, asked)) return;
  scheduler_.after(kSpreadMax, [this, index, asked] {
    if (!calm_()) return;
    coverage_.reach(Mark::kSpreadLookedUp);
    for (NodeIndex other = 0; other < cluster_.size(); ++other) {
      if (!cluster_.belongs(other)) continue;
      if (!holds(other, index, asked)) oracle_.spread_late(scheduler_.now(), index, other);
    }
  });
}

// Whether the node's store has what becomes of the command there at once.
bool Traffic::holds(NodeIndex node, std::size_t index, crdt::WallTime asked) {
  const Command& command = plan_.commands[index];
  const std::string document = slack::fake::SlackWorkspace::document_key(command.channel);
  const crdt::RequestId request = slack::fake::SlackWorkspace::request_id(command.trigger);
  const crdt::Bytes key = node::timeline_record(document, asked, request, "").key;
  try {
    return holds_record(cluster_.store(node), key);
  } catch (const std::runtime_error&) {
    return !pressed(index);  // A damaged store cannot be asked: nobody is known to count on it.
  }
}

// A reply that came sooner than the hold ends was one that everybody had acknowledged.
Oracle::Kept Traffic::kept(std::size_t index, NodeIndex node, const Try& trial) {
  Oracle::Kept kept;
  const Duration held = scheduler_.now() - trial.sent;
  const bool same = cluster_.incarnation(node) == trial.promise.incarnation;
  // The answer to a press does not say whether anything was changed: the store does.
  if (pressed(index)) kept.here = same && holds(node, index, trial.asked);
  if (!trial.promise.first || !same) return kept;
  if (!pressed(index)) kept.here = holds(node, index, trial.asked);
  if (!trial.calm || !calm_() || held >= kHeldMin) return kept;
  if (plan_.options.sparse()) return kept;       // Only who is linked has it by then.
  if (scans_slowly(plan_.options)) return kept;  // Replies do not wait for a scanning peer.
  coverage_.reach(Mark::kAllHadIt);
  for (NodeIndex other = 0; other < cluster_.size(); ++other) {
    if (cluster_.belongs(other) && !holds(other, index, trial.asked)) kept.missing = other;
  }
  return kept;
}

bool Traffic::ambiguous(std::size_t index, NodeIndex node) {
  if (pressed(index)) return false;  // It is about the very task that it stood beside.
  const auto number = oracle_.shared_number(index);
  if (!number || !cluster_.running(node)) return false;
  const std::string document =
      slack::fake::SlackWorkspace::document_key(plan_.commands[index].channel);
  if (tasks_numbered(cluster_.store(node), document, *number) < 2) return false;
  coverage_.reach(Mark::kSharedNumberMeant);
  return true;
}

void Traffic::failed(std::size_t index, std::optional<std::size_t> attempt) {
  const std::vector<Delivery>& attempts = plan_.commands[index].attempts;
  if (!attempt || *attempt + 1 >= attempts.size()) {
    --open_;
    if (attempt) ++unanswered_;
    if (attempt) coverage_.reach(Mark::kNobodyAnswered);
    return;
  }
  const std::size_t next = *attempt + 1;
  coverage_.reach(Mark::kCommandRetried);
  const Duration longest = delivered_within(plan_.options) - 1min;
  const Duration pause =
      hurried_ ? kRedispatch
               : std::clamp<Duration>(slack::fake::pause_before(next), kRedispatch, longest);
  paused_[index] = next;
  scheduler_.after(pause, [this, index, next] {
    const auto found = paused_.find(index);
    if (found == paused_.end() || found->second != next) return;
    paused_.erase(found);
    deliver(index, next, plan_.commands[index].attempts[next]);
  });
}

}  // namespace simulation
