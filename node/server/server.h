// Server: a node with its I/O: store, listeners, links, timer and driver on one event loop.
//
// Shape    one thread. The first event of a turn posts run_batch behind everything that is already
//          ready, so whatever arrives together is committed together.
// Errors   open() says in one sentence what keeps the node from starting. run() throws what the
//          store throws when it is lost.
// Thread   one: the caller of run().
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
#include "node/socket/client.h"

namespace node {

// What keeps a node from starting.
struct StartFailure {
  crdt::Error error;
  bool permanent =
      false;  // The store is damaged or another peer's: another start will not mend it.
};

class Server final : private Performer, private Intake {
 public:
  // Open exchanges are answered within milliseconds; whoever sent SIGTERM often waits only 5 s.
  static constexpr std::chrono::seconds kGracePeriod{4};

  // Opens the store, binds all listeners and builds the Replica. `log` outlives the server.
  [[nodiscard]] static boost::system::result<std::unique_ptr<Server>, StartFailure> open(
      const Config& config, Log& log);
  ~Server() override;

  [[nodiscard]] std::string slack_address() const { return slack_->address(); }
  [[nodiscard]] std::string admin_address() const { return admin_->address(); }
  [[nodiscard]] std::string peers_address() const { return peers_->address(); }

  // Serves until it is told to stop, and returns. SIGTERM, SIGHUP: for Config::drain all is served
  // as before while /readyz says 503; then nothing more is accepted, and what is open is answered
  // for at most kGracePeriod. SIGINT, from somebody who waits, does without the draining. Each
  // further signal ends the wait at hand. SIGUSR1 reopens the log file.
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
  void note(Notice notice) override { log_.write(notice); }

  [[nodiscard]] crdt::Result<void> listen(const Config& config);
  [[nodiscard]] crdt::Result<void> open_socket_mode(const Config& config);
  [[nodiscard]] ReplicaConfig replica_config(const Config& config) const;
  [[nodiscard]] crdt::Result<void> reconfigure(const Config& config);
  void poll_config();
  [[nodiscard]] SystemFacts measure(const HttpRequest& request);
  // REQUIRES the store is open and all listen.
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
  void begin_drain();
  void begin_stop();
  void wait_then(std::chrono::milliseconds time, std::function<void()> then);
  void ping_watchdog();

  Log& log_;
  boost::asio::io_context io_{1};  // One thread: no need to wake others.
  crdt::Rng rng_;
  LocalStore store_;
  std::unique_ptr<HttpServer> slack_;
  std::unique_ptr<HttpServer> admin_;
  std::unique_ptr<PeerTransport> peers_;
  std::unique_ptr<OutboundServices> outbound_;
  std::unique_ptr<SocketModeClient> socket_mode_;      // Null without an app-level token.
  std::optional<RollbackDetector> rollback_detector_;  // Created with the driver.
  std::unique_ptr<Driver> driver_;
  boost::asio::signal_set signals_;
  ConfigReloader reloader_;          // Holds the settings that are in effect.
  std::vector<AdminToken> tokens_;   // Those beside the store.
  std::vector<AdminToken> granted_;  // For the body limits only.
  Timer wake_timer_;
  Timer stop_timer_;
  Timer watchdog_timer_;
  Timer reload_timer_;
  std::optional<crdt::Instant> armed_for_;  // Never later than the driver's wake_at.
  std::uint64_t exchanges_ = 0;
  std::uint64_t links_ = 0;
  bool turn_posted_ = false;
  crdt::Instant journal_due_{};           // To be looked at.
  std::size_t queued_at_last_check_ = 0;  // How much was queued when the turn at hand last looked.
  enum class Stage { kServing, kDraining, kStopping };
  Stage stage_ = Stage::kServing;
  ServiceManager service_manager_;
  DescriptorCount descriptors_;
  int still_open_ = 0;  // HTTP servers and clients with connections, while stopping.
};

}  // namespace node
