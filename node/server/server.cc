#include "node/server/server.h"

#include <algorithm>
#include <boost/asio/post.hpp>
#include <csignal>
#include <cstdint>
#include <cstdlib>
#include <memory>
#include <utility>
#include "node/replica/body_limits.h"

#include "node/admin/streams.h"
#include "node/config/local_access.h"
#include "node/config/secret_record.h"
#include "node/core/version.h"
#include "node/os/clock.h"
#include "node/os/entropy.h"
#include "node/os/system_facts.h"
#include "node/os/time_zone.h"
#include "slack/runtime/feature/route.h"

namespace node {

using boost::system::error_code;

namespace {

// Bounds how long corruption in the journal goes unnoticed. A check reads each page from disk once.
constexpr std::chrono::minutes kCheckJournalEvery{10};
constexpr std::chrono::seconds kMeasureEvery{5};

constexpr std::size_t kAdminConnectionsMax = 256;  // Enough for operators, a scraper and leaks.
// Each has one request at a time, so this bounds how many can be queued ahead of an alert.
constexpr std::size_t kStatusConnectionsMax = 1024;

}  // namespace

Server::Server(const Config& config, Log& log)
    : log_(log),
      rng_(seed_from_system()),
      signals_(io_, SIGTERM, SIGINT, SIGUSR1),
      reloader_(config, log, [this](const Config& next) { return reconfigure(next); }),
      wake_timer_(io_.get_executor()),
      stop_timer_(io_.get_executor()),
      watchdog_timer_(io_.get_executor()),
      reload_timer_(io_.get_executor()),
      service_manager_(ServiceManager::from_environment()) {
  struct sigaction before{};
  const bool ignored = ::sigaction(SIGHUP, nullptr, &before) == 0 && before.sa_handler == SIG_IGN;
  if (!ignored) signals_.add(SIGHUP);  // Under nohup, SIGHUP stays ignored.
}

Server::~Server() = default;

boost::system::result<std::unique_ptr<Server>, StartFailure> Server::open(const Config& file,
                                                                          Log& log) {
  std::unique_ptr<Server> server(new Server(file, log));
  const Config& config = server->reloader_.running();
  auto store = open_local_store(config, log);
  if (!store) return StartFailure{store.error(), !store_may_open_later(config)};
  server->store_ = std::move(*store);
  if (const auto updated = update_catch_up_state(server->store_, config, log); !updated) {
    return StartFailure{updated.error()};
  }
  server->settings_feed_.start(server->store_.front->begin());
  server->store_.front->abort();
  if (const auto reopened = log.reconfigure(config.log); !reopened)
    return StartFailure{reopened.error()};
  if (const auto listening = server->listen(config); !listening)
    return StartFailure{listening.error()};
  auto outbound = OutboundServices::open(server->io_, config, *server, log);
  if (!outbound) return StartFailure{outbound.error()};
  server->outbound_ = std::move(*outbound);
  if (const auto opened = server->open_socket_mode(config); !opened) {
    return StartFailure{opened.error()};
  }
  server->tokens_ = server->open_admin_access(config.data_dir);
  server->start_driver(config);
  if (const auto saved = record_cluster_secret(config.data_dir, config.replica.gossip); !saved) {
    log.write(Level::kWarning,
              "cannot record the cluster secret's fingerprint: " + saved.error().message);
  }
  if (!server->driver_->read_only()) mark_as_served(config, log);
  return server;
}

void Server::start_driver(const Config& config) {
  const auto entropy = [] { return mix_with_clocks(seed_from_system(), read_clock()); };
  const crdt::Now now = read_clock();
  Performer& performer = *this;
  driver_ =
      std::make_unique<Driver>(*store_.front, performer, replica_config(config), entropy(), now);
  driver_->time_events_with([] { return read_clock().steady; });
  driver_->observe_steps(
      [this](const Event& event) { loop_.end_step(read_clock().steady, event); });
  driver_->guard_against_rollback(rollback_detector_.emplace(now), entropy);
  if (std::getenv("MUSTER_STOP_ON_BUG") == nullptr) driver_->survive_bugs();
}

// Failures are only warnings, so that the peer still serves Slack. The likely cause is a full disk.
std::vector<AdminToken> Server::open_admin_access(const std::string& data_dir) {
  std::vector<std::string> warnings;
  const auto warn = [&warnings](const crdt::Error& error) {
    warnings.push_back("the admin API is unavailable until the next start: " + error.message);
  };
  auto tokens = open_local_tokens(data_dir, rng_, warnings);
  if (!tokens) warn(tokens.error());
  const auto published = publish_admin_address(data_dir, admin_->address());
  if (!published) warn(published.error());
  for (const std::string& warning : warnings) log_.write(Level::kWarning, warning);
  return tokens ? std::move(*tokens) : std::vector<AdminToken>{};
}

crdt::Result<void> Server::listen(const Config& config) {
  HttpServer::Options options;
  options.body_bytes_max = config.body_bytes_max;
  const auto limits = std::make_shared<const BodyLimits>();
  options.body_limit = [limits](const HttpRequest& head) { return limits->on_public(head); };
  options.log_requests = log_.writes(Level::kDebug);

  options.address = config.slack_listen;
  options.listener = Listener::kPublic;
  options.connections_max = config.connections_max;
  auto slack = HttpServer::listen(io_, options, *this);
  if (!slack) return slack.error();
  slack_ = std::move(*slack);

  options.address = config.admin_listen;
  options.listener = Listener::kAdmin;
  options.body_bytes_max = SIZE_MAX;  // Every route has its own limit.
  options.body_limit = [this, limits](const HttpRequest& head) {
    return limits->on_admin(head, tokens_, granted_);
  };
  options.connections_max = kAdminConnectionsMax + AdminStreams::kStreamsMax;
  auto admin = HttpServer::listen(io_, options, *this);
  if (!admin) return admin.error();
  admin_ = std::move(*admin);
  http_servers_ = {slack_.get(), admin_.get()};

  if (!config.status_listen.empty()) {
    auto status = HttpServer::listen(io_,
                                     {.address = config.status_listen,
                                      .listener = Listener::kStatus,
                                      .log_requests = options.log_requests,
                                      .body_bytes_max = slack::kSmallBodyBytesMax,
                                      .connections_max = kStatusConnectionsMax},
                                     *this);
    if (!status) return status.error();
    status_ = std::move(*status);
    http_servers_.push_back(status_.get());
  }

  auto peers = PeerTransport::listen(io_, config.peers_listen, *this);
  if (!peers) return peers.error();
  peers_ = std::move(*peers);
  return {};
}

crdt::Result<void> Server::open_socket_mode(const Config& config) {
  if (config.slack_api.app_token.empty() || socket_mode_ || stage_ != Stage::kServing) return {};
  auto client = SocketModeClient::open(
      io_, {.api = config.slack_api, .socket = {.message_bytes_max = config.body_bytes_max}},
      *this);
  if (!client) return crdt::Error("cannot use Socket Mode: " + client.error().message);
  socket_mode_ = std::move(*client);
  return {};
}

ReplicaConfig Server::replica_config(const Config& config) const {
  ReplicaConfig replica = config.replica;
  replica.gossip.software = "muster " + std::string(kVersion);
  replica.gossip.member_secrets = config.member_secrets();
  replica.utc_offset = utc_offset_of;
  replica.admin_tokens = tokens_;
  replica.debug_notices = log_.writes(Level::kDebug);
  return replica;
}

// The steps that can fail come first.
crdt::Result<void> Server::reconfigure(const Config& config) {
  if (const auto opened = outbound_->open_clients(config); !opened) return opened;
  if (const auto reopened = log_.reconfigure(config.log); !reopened) return reopened;
  if (const auto opened = open_socket_mode(config); !opened) return opened;
  slack_->set_limits(config.body_bytes_max, config.connections_max);
  for (HttpServer* http : http_servers_) http->set_log_requests(log_.writes(Level::kDebug));
  store_.lmdb->set_disk_reserve(config.disk_reserve_bytes);
  outbound_->reconfigure(config);
  if (socket_mode_) socket_mode_->reconfigure(config.slack_api.app_token, config.body_bytes_max);
  driver_->reconfigure(replica_config(config));
  schedule_turn();
  return {};
}

void Server::poll_config() {
  reloader_.poll();
  settings_feed_.poll();
  measure_for_checks();
  reload_timer_.expires_after(ConfigReloader::kPollEvery);
  reload_timer_.async_wait([this](error_code error) {
    if (!error) poll_config();
  });
}

void Server::run() {
  service_manager_.notify("READY=1");
  journal_due_ = read_clock().steady + kCheckJournalEvery;  // Opening the store has read it.
  ping_watchdog();
  wait_for_signal();
  poll_config();
  arm_wake();
  io_.run();
  check_journal(journal_due_);  // The next start depends on the journal.
}

SystemFacts Server::measure(bool with_metrics) {
  const DiskSpace disk = disk_space_of(reloader_.running().data_dir);
  SystemFacts facts;
  facts.store_bytes = store_.front->size().used_bytes;
  facts.disk_free_bytes = disk.free_bytes;
  facts.disk_bytes = disk.bytes;
  facts.disk_reserve_bytes = reloader_.running().disk_reserve_bytes;
  facts.journal_pages = store_.front->journal_pages();
  facts.commits = store_.front->commits();
  facts.descriptors = descriptors_.read(read_clock().steady, admin_->connections());
  facts.descriptors_max = descriptors_allowed();
  facts.memory_bytes = resident_anonymous_bytes();
  facts.link_bytes_sent = peers_->bytes_sent();
  facts.link_bytes_received = peers_->bytes_received();
  facts.export_error = outbound_->telemetry().export_error();
  facts.config = reloader_.status();
  facts.backup = outbound_->backup_status();
  if (with_metrics) facts.metrics = outbound_->telemetry().to_prometheus() + loop_.to_prometheus();
  if (socket_mode_ && !reloader_.running().slack_api.app_token.empty())
    facts.metrics += socket_mode_->metrics();
  return facts;
}

void Server::measure_for_checks() {
  const crdt::Instant now = read_clock().steady;
  if (now < measure_due_) return;
  measure_due_ = now + kMeasureEvery;
  static_cast<void>(submit(measure(/*with_metrics=*/false)));  // Never refused.
}

bool Server::submit(Event event) {
  if (const auto* gone = std::get_if<HttpGone>(&event)) rehearsal_.cancel(gone->exchange);
  const auto* request = std::get_if<HttpRequest>(&event);
  // Measuring costs more than storing an alert, and no answer to a sender shows the result. A proxy
  // may ask for /healthz before each request.
  const bool may_report = request != nullptr && request->listener == Listener::kAdmin &&
                          !slack::is_delivery_path(request->target) &&
                          request->target != "/healthz";
  if (may_report)  // The driver never refuses this event.
    static_cast<void>(driver_->submit(measure(request->target.starts_with("/metrics"))));
  if (!driver_->submit(std::move(event))) return false;
  schedule_turn();
  return true;
}

// The journal is otherwise read only after a crash, when corruption would lose its pending changes.
void Server::check_journal(crdt::Instant now) {
  if (now < journal_due_) return;
  journal_due_ = now + kCheckJournalEvery;
  if (store_.front->check_journal()) return;
  log_.write(
      Level::kError,
      "the store's journal is corrupt or was deleted; rewriting its pending changes from memory. "
      "Check the disk with dmesg and smartctl -a");
}

void Server::schedule_turn() {
  if (std::exchange(turn_posted_, true)) return;
  boost::asio::post(io_, [this] { turn(); });
}

void Server::turn() {
  // Defers the batch while events keep arriving, because a larger commit costs almost the same.
  if (driver_->queued() > queued_at_last_check_) {
    queued_at_last_check_ = driver_->queued();
    return boost::asio::post(io_, [this] { turn(); });
  }
  queued_at_last_check_ = 0;
  turn_posted_ = false;
  const crdt::Now now = read_clock();
  loop_.begin_turn(now.steady);
  driver_->run_batch(now);
  settings_feed_.follow(driver_->shared_settings());
  check_journal(now.steady);
  const crdt::Now end = read_clock();
  if (const auto slow = loop_.end_turn(end.steady)) log_.write(Level::kInfo, *slow);
  rollback_detector_->end_batch(end, driver_->wake_at());
  if (!driver_->idle()) schedule_turn();
  arm_wake();
}

// Setting a timer costs a system call, and the deadline moves with every batch. The timer is
// therefore reset only for an earlier deadline. If it fires too early, on_wake() arms it again.
void Server::arm_wake() {
  const std::optional<crdt::Instant> wanted = driver_->wake_at();
  if (!wanted || (armed_for_ && *armed_for_ <= *wanted)) return;
  armed_for_ = wanted;
  wake_timer_.expires_at(timer_time(*wanted));
  wake_timer_.async_wait([this](error_code error) {
    if (!error) on_wake();
  });
}

void Server::on_wake() {
  armed_for_.reset();
  const std::optional<crdt::Instant> wanted = driver_->wake_at();
  if (wanted && *wanted <= read_clock().steady) {
    static_cast<void>(submit(Wake{}));  // The turn arms the timer again.
  } else {
    arm_wake();
  }
}

Uuid Server::next_uuid() {
  // Version 4, variant 1: random. Request ids derive from it, and rng_ repeats after a VM rollback.
  const auto time = static_cast<std::uint64_t>(read_clock().wall.time_since_epoch().count());
  return {(rng_.next() & ~std::uint64_t{0xf000}) | 0x4000,
          (rng_.next() ^ time << 2) >> 2 | std::uint64_t{1} << 63};
}

void Server::perform(Effects&& effects) {
  if (effects.granted) granted_ = *std::move(effects.granted);
  for (HttpReply& reply : effects.replies) {
    if (reply.is_to_rehearse) reply = rehearsal_.start(reply);
    if (settings_feed_.reply(reply) || (socket_mode_ && socket_mode_->reply(reply))) continue;
    if (!slack_->reply(reply) && !admin_->reply(reply) && status_) status_->reply(reply);
  }
  for (const StreamPart& part : effects.parts) {
    if (!slack_->part(part)) admin_->part(part);
  }
  for (LinkSend& send : effects.sends) peers_->send(std::move(send));
  for (const LinkClose& close : effects.closes) peers_->close(close.link);
  for (const Dial& dial : effects.dials) peers_->dial(dial.address);
  outbound_->perform(effects);
  for (const LogLine& notice : effects.notices) log_.write(notice);
}

void Server::drop_links() { peers_->drop_links(); }

void Server::drop_exchanges(ExchangeId first_kept) {
  for (HttpServer* http : http_servers_) http->drop_exchanges(first_kept);
  if (socket_mode_) socket_mode_->drop_exchanges(first_kept);
}

// Runs on the event loop, so that the service manager notices if the loop hangs.
void Server::ping_watchdog() {
  if (!service_manager_.watchdog_every()) return;
  service_manager_.notify("WATCHDOG=1");
  watchdog_timer_.expires_after(*service_manager_.watchdog_every());
  watchdog_timer_.async_wait([this](error_code error) {
    if (!error) ping_watchdog();
  });
}

void Server::wait_for_signal() {
  signals_.async_wait([this](error_code error, int number) {
    if (!error) on_signal(number);
  });
}

void Server::on_signal(int number) {
  wait_for_signal();
  if (number == SIGUSR1) return reopen_log();
  switch (stage_) {
    case Stage::kServing:
      service_manager_.notify("STOPPING=1");
      if (number != SIGINT && drain_time().count() > 0) return begin_drain();
      return begin_stop();
    case Stage::kDraining:
      return begin_stop();
    case Stage::kStopping:
      return io_.stop();
  }
}

void Server::reopen_log() {
  const auto reopened = log_.reopen();
  if (!reopened) return log_.write(Level::kError, reopened.error().message);
  log_.write(Level::kInfo, "reopened the log on SIGUSR1");
}

std::chrono::milliseconds Server::drain_time() const {
  const Config& config = reloader_.running();
  return driver_->has_other_peers() ? config.drain : config.lone_drain;
}

void Server::begin_drain() {
  stage_ = Stage::kDraining;
  const std::chrono::milliseconds drain = drain_time();
  log_.write(Level::kInfo, "draining: /readyz now returns 503; serving requests for another " +
                               std::to_string(drain.count()) + " ms");
  static_cast<void>(submit(Draining{}));  // The driver never refuses this event.
  slack_->drain();
  if (socket_mode_) socket_mode_->stop([] {});
  wait_then(drain, [this] { begin_stop(); });
}

void Server::begin_stop() {
  stage_ = Stage::kStopping;
  log_.write(Level::kInfo, "stopping: finishing open requests");
  wait_then(kGracePeriod, [this] {
    log_.write(Level::kWarning, "some requests did not finish before shutdown");
    io_.stop();
  });
  still_open_ = http_servers_.size() + (socket_mode_ ? 1 : 0);
  const auto closed = [this] {
    if (--still_open_ == 0) io_.stop();
  };
  for (HttpServer* http : http_servers_) http->stop(closed);
  if (socket_mode_) socket_mode_->stop(closed);
}

void Server::wait_then(std::chrono::milliseconds time, std::function<void()> then) {
  stop_timer_.expires_after(time);
  stop_timer_.async_wait([then = std::move(then)](error_code error) {
    if (!error) then();
  });
}

}  // namespace node
