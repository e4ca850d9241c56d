#include "node/replica/replica.h"

#include <algorithm>
#include <iterator>
#include <utility>

#include "crdt/base/deadline.h"
#include "node/admin/grants.h"
#include "node/admin/state_commands.h"
#include "node/core/socket_request.h"
#include "node/replica/admin_endpoint.h"
#include "node/replica/expiry_clock.h"
#include "node/replica/health.h"
#include "node/replica/retention.h"
#include "node/replica/secret_keeper.h"
#include "node/replica/self_check.h"
#include "node/replica/slack_endpoint.h"
#include "node/replica/status_reporter.h"
#include "node/state/alert_refusals.h"
#include "slack/runtime/work/key_scan.h"

namespace node {
namespace {

using crdt::Instant;
using crdt::Now;

// The minimum lifetime of a Replica before a repair may start a new epoch. Each new epoch drops all
// links, so one should cover all corrupt documents found in this time.
constexpr std::chrono::seconds kEpochMin{5};
constexpr std::chrono::minutes kStrandedAfter{4};  // As for a peer that is cut off.

}  // namespace

// Connects the parts and passes each event to those it concerns.
class Replica::Impl {
 public:
  Impl(const ReplicaConfig& config, crdt::Rng rng, const Now& now, crdt::Transaction& txn,
       Mode mode)
      : began_(now.steady), core_(config, rng, txn) {
    if (mode == Mode::kReadOnly) return;
    core_.start_replication(rng, txn);
    retention_.limit_cutoff(now);
  }

  Effects step(const Now& now, crdt::Transaction& txn, const Event& event) {
    core_.now = now;
    core_.transaction = &txn;
    core_.repository.use(txn);
    if (core_.peer) core_.peer->set_wall_time(now.wall);
    core_.long_requests.set_current(std::get_if<HttpRequest>(&event));
    has_news_ |=
        !std::holds_alternative<LinkBytes>(event) && !std::holds_alternative<BatchEnd>(event);
    std::visit([&](const auto& kind) { on(now, kind); }, event);
    refusals_.collect();
    collect_gossip();
    return std::exchange(core_.effects, {});
  }

  void reconfigure(const ReplicaConfig& config) {
    slack_.reconfigure(config);
    core_.reconfigure(config);
    self_check_.settings_changed();
    has_news_ = true;
  }

  [[nodiscard]] const ReplicaCore& core() const { return core_; }
  void skip_start_wait() { health_.skip_start_wait(); }

  std::optional<crdt::WallTime> take_slack_time() { return slack_.take_newest_timestamp(); }

  [[nodiscard]] bool has_other_peers() const {
    return !core_.peer || core_.peer->reach().others > 0;
  }

  [[nodiscard]] std::optional<RequestSummary> interrupted_request() const {
    return core_.long_requests.interrupted();
  }

  Effects release_replies() {
    held_.release(Instant::max());
    return std::exchange(core_.effects, {});
  }

 private:
  void on(const Now& now, const HttpRequest& request) {
    core_.isolation_watch.note_request(now.steady, request);
    if (is_socket_probe(request)) {
      return slack_.serve_probe(now, request, health_.why_not_ready(now));
    }
    if (request.listener == Listener::kSocket) return slack_.serve_envelope(now, request);
    ++core_.counters.http_requests;
    if (request.listener == Listener::kStatus) {
      if (!routes_.serve(request, slack::Access::kStatusPage))
        core_.reply(request, 404, "Not found.\n", "text/plain");
      return;
    }
    if (request.listener == Listener::kPublic && slack::is_slack_path(request.target)) {
      return slack_.serve(now, request);
    }
    if (health_.serve(now, request)) return;
    // A pasted address can hold a token. Its preview must not count as a job's report or as a
    // monitor's mistake, or show a page to a channel.
    if (request.from_previewer && !request.target.starts_with("/ui"))
      return core_.reply(request, 403, "This address has no link preview.\n", "text/plain");
    refusals_.watch(request);
    if (slack::is_slack_path(request.target))
      slack_.report_refusal(request, {404, "this is the admin listener"});
    if (request.listener == Listener::kAdmin) return admin_.serve(request);
    if (routes_.serve(request, slack::Access::kPublic)) return;
    slack_.report_refusal(request, {404, "no such path"});
    core_.reply(request, 404, "Not found.\n", "text/plain");
  }

  void on(const Now&, const HttpGone& gone) {
    held_.cancel(gone.exchange);
    core_.long_requests.cancel(gone.exchange);
    router_.cancel(gone.exchange);
    admin_.cancel(gone.exchange);
    refusals_.cancel(gone.exchange);
  }

  void on(const Now&, const DeliveryRefused& refused) { refusals_.add(refused); }

  void on(const Now&, const StreamDrained& drained) { admin_.streams().drained(drained.exchange); }

  void on(const Now& now, const LinkOpened& opened) {
    if (core_.peer)
      return core_.peer->link_opened(now.steady, opened.link, opened.address, opened.from);
    stranded_at_ = now.steady + kStrandedAfter;  // Only a peer that can write dials.
    core_.effects.closes.push_back({opened.link});
  }

  void on(const Now& now, const LinkBytes& bytes) {
    if (core_.peer) has_news_ |= core_.peer->link_bytes(now.steady, bytes.link, bytes.bytes);
  }

  void on(const Now& now, const LinkClosed& closed) {
    if (core_.peer) core_.peer->link_closed(now.steady, closed.link, closed.reason);
  }

  void on(const Now& now, const DialFailed& failed) {
    if (core_.peer) core_.peer->dial_failed(now.steady, failed.address, failed.reason);
  }

  void on(const Now& now, const ApiAnswer& answer) {
    core_.isolation_watch.note_connection(now.steady, slack::kSlackServer, !answer.unsent);
    calls_.complete(now, answer);
  }

  void on(const Now&, const PictureAnswer& answer) {
    for (const auto& host : features_) host->calls().complete(answer);
  }

  void on(const Now&, const PostAnswer& answer) {
    for (const auto& host : features_) host->calls().complete(answer);
  }

  void on(const Now& now, const Wake&) {
    if (core_.peer) core_.peer->wake(now.steady);
    retention_.tick(now);
  }

  void on(const Now&, const Draining&) { core_.config.draining = true; }

  void on(const Now&, const SystemFacts& facts) {
    reporter_.set_system(facts);
    self_check_.set_system(facts);
    admin_.streams().set_system(facts);
  }

  // Runs everything that can write, and returns when it is next due.
  std::optional<Instant> work(const Now& now, bool may_write) {
    std::optional<Instant> due;
    core_.adopt_shared_settings();
    if (core_.peer) {
      core_.isolation_watch.update(now.steady, *core_.peer);
      expiry_clock_.advance();
    }
    reporter_.tick(now.steady);
    calls_.watch_takeovers(now.steady);
    health_.tick(now);  // The features must act in the batch whose /readyz first returns 200.
    core_.long_requests.run_turn(may_write);
    router_.retry_deferred(now);
    admin_.tick(now);
    for (const auto& host : features_) keep_earliest(due, host->calls().flush());
    if (core_.peer) {
      if (core_.is_current()) {
        keep_earliest(due, secrets_.tick(now.steady));
        const auto settled = settle_own_state(core_.repository, *core_.peer, core_.config.gossip);
        if (!settled.deltas.empty()) std::ignore = core_.commit(settled);
      }
      if (core_.why_unavailable().empty()) {
        for (const auto& host : features_) keep_earliest(due, host->tick(now));
      }
      keep_earliest(due, self_check_.tick());
    } else if (now.steady < stranded_at_) {
      keep_earliest(due, stranded_at_);
    } else {
      for (const auto& host : features_) keep_earliest(due, host->tick_stranded());
    }
    return due;
  }

  // The work comes before gossip ends the batch and sends the pushes. Two in three batches of an
  // idle peer hold only a probe or its answer, and leave the work for its deadline.
  void on(const Now& now, const BatchEnd&) {
    const bool may_write = core_.why_unavailable().empty();
    if (std::exchange(has_news_, false)) work_due_ = work(now, may_write);
    if (core_.peer) {
      core_.peer->set_may_own_work(!core_.config.draining && !calls_.yields_ownership(now.steady));
      core_.peer->batch_end(now.steady);
      expiry_clock_.store();
      if (!may_write && core_.why_unavailable().empty()) keep_earliest(work_due_, now.steady);
    }
    std::optional<Instant>& wake_at = core_.effects.wake_at = work_due_;
    held_.release(now.steady);
    admin_.release(now.steady);
    health_.tick(now);

    if (!core_.long_requests.idle(may_write))
      keep_earliest(wake_at, now.steady + slack::work::kSlicePause);
    keep_earliest(wake_at, router_.wake_at());
    keep_earliest(wake_at, held_.wake_at());
    keep_earliest(wake_at, admin_.wake_at());
    if (core_.peer) {
      keep_earliest(wake_at, core_.peer->wake_at());
      keep_earliest(wake_at, retention_.wake_at());
    }
    if (core_.repository.recovery().needs_new_epoch() && held_.empty() && admin_.idle()) {
      core_.effects.new_epoch = now.steady >= began_ + kEpochMin;
      keep_earliest(wake_at, began_ + kEpochMin);
    }
  }

  void collect_gossip() {
    if (!core_.peer) return;
    gossip::Output output = core_.peer->take_output();
    for (gossip::Send& send : output.sends) {
      core_.effects.sends.push_back({send.link, std::move(send.bytes)});
    }
    for (const gossip::LinkId link : output.closes) core_.effects.closes.push_back({link});
    for (std::string& address : output.dials) core_.effects.dials.push_back({std::move(address)});
    for (gossip::LogLine& notice : output.notices) {
      const bool warning = notice.severity == gossip::Severity::kWarning;
      if (warning) ++core_.counters.peer_warnings;
      core_.effects.notices.push_back({warning ? Level::kWarning : Level::kInfo, Uuid{},
                                       std::move(notice.text), notice.code,
                                       std::move(notice.document)});
    }
  }

  SlackState slack_state(const Now& now) {
    SlackState state{calls_.is_unreachable(now.steady)};
    if (!state.unreachable) return state;
    for (const auto& host : features_) {
      if (host->slack_manifest().bot_scopes.empty()) continue;  // It does not call Slack.
      const slack::Backlog backlog = host->feature().backlog();
      if (backlog.channels.count > 0) state.waiting.emplace_back("channels");
      if (backlog.waiting > 0) state.waiting.push_back(host->manifest().name);
    }
    return state;
  }

  Status status(const Now& now) {
    Status status = reporter_.status(now);
    status.not_ready = health_.why_not_ready(now);
    status.retention = retention_.status();
    status.since_secret_change = slack_.since_secret_change();
    status.refused_alerts = refusals_.status();
    calls_.add_to(status);
    for (const auto& host : features_) {
      host->add_to(status);
      slack::Backlog backlog = host->feature().backlog();
      std::ranges::copy(backlog.gauges, std::back_inserter(status.gauges));
      std::ranges::copy(backlog.counters, std::back_inserter(status.labelled_counters));
      std::ranges::copy(backlog.histograms, std::back_inserter(status.histograms));
      if (host->manifest().name == "board") {  // /status lists it under a key of its own.
        status.boards = {std::move(backlog), !core_.read_only()};
      } else if (backlog.waiting + backlog.channels.count > 0 || !backlog.refused.empty()) {
        status.backlogs.emplace(host->manifest().name, std::move(backlog));
      }
    }
    return status;
  }

  Status status_with_conflicts() {
    Status all = status(core_.now);
    all.conflicts = reporter_.count_conflicts();
    return all;
  }

  Instant began_;
  bool has_news_ = true;  // Since work() last ran.
  std::optional<Instant> work_due_;
  ReplicaCore core_;
  SecretKeeper secrets_{core_};
  SlackCalls calls_{core_};
  FeatureHosts features_ = host_features(core_, calls_);
  HeldReplies held_{core_};
  RequestRouter router_{core_, features_, held_};
  SlackEndpoint slack_{core_, router_};
  FeatureRoutes routes_{core_, features_, held_};
  AdminEndpoint admin_{core_,
                       routes_,
                       held_,
                       [this] { return status_with_conflicts(); },
                       [this] { return slack_state(core_.now); },
                       [this] { return self_check_.cluster_health(); }};
  AlertRefusals refusals_{core_.now, core_.effects,
                          [this](std::string_view token) {
                            const std::string name = name_of_token(core_.repository, token);
                            const auto role = role_of_name(core_.repository, name);
                            return role ? std::optional(AdminToken{name, *role}) : std::nullopt;
                          },
                          [this](const DeliveryRefused& refused) { core_.note_refusal(refused); }};
  Health health_{core_, began_};
  Instant stranded_at_ = began_ + kStrandedAfter;  // See slack::Feature::tick_stranded().
  ExpiryClock expiry_clock_{core_, began_};
  Retention retention_{core_, began_};
  StatusReporter reporter_{core_};
  SelfCheck self_check_{core_, admin_, began_, [this] { return status(core_.now); }};
};

Replica::Replica(const ReplicaConfig& config, const crdt::Rng::Seed& seed, const Now& now,
                 crdt::Transaction& txn, Mode mode)
    : impl_(std::make_unique<Impl>(config, crdt::Rng(seed), now, txn, mode)) {}

Replica::~Replica() = default;

void Replica::reconfigure(const ReplicaConfig& config) { impl_->reconfigure(config); }

const std::shared_ptr<const SharedSettings>& Replica::shared_settings() const {
  return impl_->core().shared_settings.current();
}

bool Replica::takes_alerts() const { return impl_->core().takes_alerts; }

void Replica::skip_start_wait() { impl_->skip_start_wait(); }

std::optional<crdt::WallTime> Replica::take_slack_time() { return impl_->take_slack_time(); }

bool Replica::has_other_peers() const { return impl_->has_other_peers(); }

Effects Replica::release_replies() { return impl_->release_replies(); }

std::optional<RequestSummary> Replica::interrupted_request() const {
  return impl_->interrupted_request();
}

Effects Replica::step(const Now& now, crdt::Transaction& txn, const Event& event) {
  return impl_->step(now, txn, event);
}

}  // namespace node
