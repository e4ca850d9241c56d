// Replica::Impl: what a Replica keeps, and its parts in five files: events and effects
// (node/replica/replica.cc), Slack's requests (node/replica/slack.cc), pressed buttons
// (node/replica/press.cc), operators' and load balancers' requests (node/replica/operators.cc),
// what is forgotten (node/replica/retention.cc).
#pragma once

#include <deque>
#include <map>
#include <nlohmann/json.hpp>
#include <optional>
#include <string>
#include <string_view>
#include <vector>

#include "gossip/peer/peer.h"
#include "node/replica/replica.h"
#include "node/state/board.h"
#include "node/state/status.h"
#include "node/state/vitals.h"
#include "node/state/wait.h"
#include "slack/inbound/request.h"
#include "slack/incident/handler.h"

namespace node {

class Replica::Impl {
 public:
  Impl(const ReplicaConfig& config, const crdt::Rng::Seed& seed, const crdt::Now& now,
       crdt::Transaction& txn, Mode mode);

  Effects step(const crdt::Now& now, crdt::Transaction& txn, const Event& event);

 private:
  // A change whose answer waits until the linked peers hold it.
  struct Held {
    std::uint64_t seq = 0;
    crdt::Instant until;
    HttpReply reply;
  };

  void on(const crdt::Now& now, const HttpRequest& request);
  void on(const crdt::Now& now, const HttpGone& gone);
  void on(const crdt::Now& now, const LinkOpened& opened);
  void on(const crdt::Now& now, const LinkBytes& bytes);
  void on(const crdt::Now& now, const LinkClosed& closed);
  void on(const crdt::Now& now, const DialFailed& failed);
  void on(const crdt::Now& now, const ApiAnswer& answer);
  void on(const crdt::Now& now, const Wake& wake);
  void on(const crdt::Now& now, const Draining& draining);
  void on(const crdt::Now& now, const SystemFacts& facts);
  void on(const crdt::Now& now, const BatchEnd& end);

  // An operator's change whose answer waits until enough peers hold it.
  struct Promised {
    std::uint64_t seq = 0;
    WriteConcern concern;
    crdt::Instant until;
    ExchangeId exchange;
    nlohmann::json body;
  };

  void release_promised(crdt::Instant now);
  void tend_retention(const crdt::Now& now);  // node/replica/retention.cc
  // What Slack's stamps say it is, or has been at the least; nothing where none came.
  [[nodiscard]] std::optional<crdt::WallTime> slack_now(const crdt::Now& now) const;
  // `now` with Slack's time, where it is known, for this peer's.
  [[nodiscard]] crdt::Now by_slack(const crdt::Now& now) const;
  void tell_horizon_limit(const crdt::Now& now);
  void move_horizon(const crdt::Now& now, crdt::WallTime before, std::chrono::seconds keep);
  void tend_forgotten(const crdt::Now& now);
  [[nodiscard]] bool purge(const crdt::Now& now, const std::string& key, crdt::WallTime before);

  void serve_slack(const crdt::Now& now, const HttpRequest& http);
  // A command, typed or pressed, and how its author hears of it.
  struct Asked {
    const HttpRequest& http;
    const slack::SlashCommand& command;
    const slack::incident::Seen* seen = nullptr;  // What stood beside the button.
  };

  void serve_command(const crdt::Now& now, const Asked& asked);
  void store(const crdt::Now& now, const Asked& asked, std::string key,
             slack::HandlerResult result);
  void answer(const crdt::Now& now, const Asked& asked, std::string reply);
  void decline(const crdt::Now& now, const Asked& asked, const char* text);

  // A press that stood beside what this peer has not heard of yet: node/replica/press.cc.
  struct LatePress {
    HttpRequest http;  // Without its body.
    slack::ButtonPress press;
    slack::incident::Seen seen;
    crdt::Instant until;
  };

  void serve_press(const crdt::Now& now, const HttpRequest& http, const slack::ButtonPress& press);
  void serve_late_presses(const crdt::Now& now);
  void serve_health(const crdt::Now& now, const HttpRequest& http);
  void serve_operator(const crdt::Now& now, const HttpRequest& http);
  // Whether this start is over: what happened meanwhile elsewhere is known here, or nobody says.
  void look_whether_started(crdt::Instant now);
  // Why a load balancer should send its requests elsewhere, in a word; empty while it should not.
  [[nodiscard]] std::string_view why_not_ready(const crdt::Now& now) const;
  void log_readiness(const crdt::Now& now);
  // Takes what a request's stamp says of the clocks, where Slack signed it.
  void weigh(const crdt::Now& now, const slack::HttpRequest& request, slack::Verdict verdict);
  // As the roster has it; nothing where this node is not in it.
  [[nodiscard]] std::optional<gossip::RosterState> member_state() const;
  [[nodiscard]] char letter() const;
  // Why operators' changes are refused here; empty while they are not.
  [[nodiscard]] std::string_view why_unfit() const;
  void refuse_method(const HttpRequest& http, std::string_view allowed);

  void reply(const HttpRequest& to, int status, std::string body,
             std::string_view content_type = kJson);
  // The one hook for read models: called once for every record that is new here, whoever made it,
  // in the transaction that inserts it.
  void on_insert(const crdt::Record& record);
  // The row that will log the change at hand: it names the request record, and the handled mark
  // that leads there carries it.
  [[nodiscard]] std::uint64_t next_event() const { return repository_.head() + 1; }
  void release_held(crdt::Instant now);
  void note(Level level, const Uuid& request, std::string text);
  void collect();
  // When it wants the next Wake, once the batch is over.
  [[nodiscard]] std::optional<crdt::Instant> wake_at() const;
  [[nodiscard]] Status status(const crdt::Now& now);
  [[nodiscard]] std::optional<std::uint64_t> count_conflicts();

  ReplicaConfig config_;
  Mode mode_;
  crdt::Repository repository_;
  crdt::ReplicaId self_;
  slack::Verifier verifier_;
  std::optional<gossip::Peer>
      peer_;  // Absent while read-only: a peer that cannot store has no links.
  std::optional<BoardKeeper> boards_;    // Absent without a token, and while read-only.
  std::vector<Promised> promised_;       // At most kPromisedMax.
  std::vector<LatePress> late_presses_;  // At most kLatePressesMax.
  std::deque<Held> held_;                // In the order of seq, and so of `until`.
  Counters counters_;
  crdt::Instant began_;
  bool started_ = false;
  std::string_view logged_not_ready_ = "starting";  // What the log said last.
  SlackClock slack_clock_;
  LogHistory log_history_;
  crdt::Instant retention_at_;          // When to look again.
  gossip::Census census_;               // Of what records may go.
  std::vector<std::string> missing_;    // Who stood in the way at the last look,
  std::vector<std::string> waits_for_;  // and at the one before, too.
  crdt::WallTime newest_made_{};        // Of the records that came since the process began.
  bool waits_for_slack_ = false;        // By this peer's clock alone they are long due.
  std::map<std::string, std::uint64_t>
      purged_;               // Forgotten documents: the row that found all gone.
  std::string purged_last_;  // The one that was looked at last.
  std::optional<SystemFacts> system_;
  Effects effects_;
};

// Of a request's target, without its query.
[[nodiscard]] inline std::string_view path_of(std::string_view target) {
  return target.substr(0, target.find('?'));
}

}  // namespace node
