// Runs a peer: its store, listeners, links, timers and driver, all on one event loop.
//
// A turn runs one batch of events. The first event posts the turn behind all handlers that are
// already ready, so events that arrive together are committed together.
//
// Everything runs on the thread that calls run(). If the store becomes unusable, run() passes on
// its exception.
#pragma once

#include <boost/asio/io_context.hpp>
#include <boost/asio/signal_set.hpp>
#include <chrono>
#include <functional>
#include <memory>
#include <optional>
#include <string>
#include <vector>

#include "crdt/base/result.h"
#include "crdt/base/rng.h"
#include "node/config/config.h"
#include "node/config/reloader.h"
#include "node/core/intake.h"
#include "node/engine/driver.h"
#include "node/engine/rollback_detector.h"
#include "node/net/http_server.h"
#include "node/net/tcp.h"
#include "node/os/log.h"
#include "node/os/service_manager.h"
#include "node/server/descriptor_count.h"
#include "node/server/local_store.h"
#include "node/server/outbound.h"
#include "node/server/peer_transport.h"
#include "node/server/rehearsal_stream.h"
#include "node/server/settings_feed.h"
#include "node/socket/client.h"
#include "node/telemetry/loop_monitor.h"

namespace node {

// Why a peer could not start.
struct StartFailure {
  crdt::Error error;
  bool permanent =
      false;  // A retry will not help: the store is corrupt or belongs to another peer.
};

class Server final : private Performer, private Intake {
 public:
  // Open exchanges take milliseconds, and a supervisor often waits only 5 s after SIGTERM.
  static constexpr std::chrono::seconds kGracePeriod{4};

  // Opens the store, binds all listeners and builds the Replica. `log` outlives the server.
  [[nodiscard]] static boost::system::result<std::unique_ptr<Server>, StartFailure> open(
      const Config& file, Log& log);
  ~Server() override;

  [[nodiscard]] std::string slack_address() const { return slack_->address(); }
  [[nodiscard]] std::string admin_address() const { return admin_->address(); }
  [[nodiscard]] std::string peers_address() const { return peers_->address(); }

  // Serves until a signal stops the peer.
  //
  // - SIGTERM and SIGHUP: keeps serving for Config::drain while /readyz returns 503. Then stops
  //   accepting, and gives open exchanges up to kGracePeriod to finish.
  // - SIGINT: the same without the drain, because a person is waiting.
  // - Any of these during a stop: skips the current wait.
  // - SIGUSR1: reopens the log file.
  void run();

 private:
  Server(const Config& config, Log& log);

  // Performer
  void perform(Effects&& effects) override;
  void drop_links() override;
  void drop_exchanges(ExchangeId first_kept) override;

  // Intake
  bool submit(Event event) override;
  ExchangeId next_exchange() override { return {++exchanges_}; }
  gossip::LinkId next_link() override { return {++links_}; }
  Uuid next_uuid() override;
  void note(LogLine notice) override { log_.write(notice); }

  [[nodiscard]] crdt::Result<void> listen(const Config& config);
  [[nodiscard]] crdt::Result<void> open_socket_mode(const Config& config);
  [[nodiscard]] ReplicaConfig replica_config(const Config& config) const;
  [[nodiscard]] crdt::Result<void> reconfigure(const Config& config);
  void poll_config();
  [[nodiscard]] SystemFacts measure(bool with_metrics);
  // Gives the replica measurements for its health checks, if they are due.
  void measure_for_checks();
  // Loads the local tokens and publishes the admin address. REQUIRES the store and the listeners.
  [[nodiscard]] std::vector<AdminToken> open_admin_access(const std::string& data_dir);
  void check_journal(crdt::Instant now);
  void start_driver(const Config& config);
  void schedule_turn();
  void turn();
  void arm_wake();
  void on_wake();
  void wait_for_signal();
  void on_signal(int number);
  void reopen_log();
  [[nodiscard]] std::chrono::milliseconds drain_time() const;
  void begin_drain();
  void begin_stop();
  void wait_then(std::chrono::milliseconds time, std::function<void()> then);
  void ping_watchdog();

  Log& log_;
  boost::asio::io_context io_{1};  // The concurrency hint: one thread runs the loop.
  crdt::Rng rng_;
  LocalStore store_;
  std::unique_ptr<HttpServer> slack_;
  std::unique_ptr<HttpServer> admin_;
  std::unique_ptr<HttpServer> status_;     // Null without status.listen.
  std::vector<HttpServer*> http_servers_;  // Those three.
  std::unique_ptr<PeerTransport> peers_;
  std::unique_ptr<OutboundServices> outbound_;
  RehearsalStream rehearsal_{io_, [this](const StreamPart& part) { return admin_->part(part); }};
  std::unique_ptr<SocketModeClient> socket_mode_;      // Null until it has a token.
  std::optional<RollbackDetector> rollback_detector_;  // Created with the driver.
  std::unique_ptr<Driver> driver_;
  boost::asio::signal_set signals_;
  ConfigReloader reloader_;  // Holds the settings that are in effect.
  SettingsFeed settings_feed_{reloader_, *this};
  std::vector<AdminToken> tokens_;   // The tokens in the data directory.
  std::vector<AdminToken> granted_;  // Cluster-wide tokens, used only for body limits.
  Timer wake_timer_;
  Timer stop_timer_;
  Timer watchdog_timer_;
  Timer reload_timer_;
  // When wake_timer_ fires. Never later than the driver's wake_at().
  std::optional<crdt::Instant> armed_for_;
  std::uint64_t exchanges_ = 0;
  std::uint64_t links_ = 0;
  bool turn_posted_ = false;
  crdt::Instant journal_due_{};  // The time of the next journal check.
  // The driver's queue length when turn() last deferred itself.
  std::size_t queued_at_last_check_ = 0;
  enum class Stage { kServing, kDraining, kStopping };
  Stage stage_ = Stage::kServing;
  ServiceManager service_manager_;
  DescriptorCount descriptors_;
  LoopMonitor loop_;
  std::size_t still_open_ = 0;  // While stopping: the servers and clients with connections.
  crdt::Instant measure_due_{};
};

}  // namespace node
