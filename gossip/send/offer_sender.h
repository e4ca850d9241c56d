// The sending side of catch-up by cursor: offers each peer the log rows that it was not pushed.
//
// During a scan, offers go out as fast as the peer resolves them. Afterwards they wait for
// Config::offer_after, because the peer usually gets those rows from their source.
#pragma once

#include <algorithm>
#include <chrono>
#include <cstdint>
#include <optional>
#include <set>

#include "crdt/base/instant.h"
#include "crdt/base/rng.h"
#include "crdt/repository/read_view.h"
#include "gossip/cluster/topology.h"
#include "gossip/link/link.h"
#include "gossip/link/link_error.h"
#include "gossip/link/state_map.h"
#include "gossip/protocol/config.h"
#include "gossip/protocol/output.h"
#include "gossip/send/answer_sender.h"

namespace gossip {

class OfferSender {
 public:
  // Pause after the log could not be read. Each attempt logs a warning.
  static constexpr std::chrono::seconds kRetryAfter{10};

  OfferSender(const Config& config, crdt::ReadView& repository, const LinkTable& links,
              const Topology& topology, AnswerSender& answers, crdt::Rng& rng, Output& output)
      : config_(config),
        repository_(repository),
        links_(links),
        topology_(topology),
        answers_(answers),
        rng_(rng),
        output_(output) {}

  // Starts a scan from the peer's cursor. REQUIRES link.resume_received.
  void start_scan(Link& link);
  // Makes the next offer go out without the usual delay.
  void expedite(const Link& link) { states_[link.id].expedited = true; }
  void expedite_if_behind(const Link& link);
  // The same on every link, until that peer has been sent the log up to row `seq`.
  void expedite_up_to(std::uint64_t seq) { expedited_up_to_ = std::max(expedited_up_to_, seq); }
  void cancel_timer(const Link& link) { states_[link.id].offer_at.reset(); }
  // `previous` is link.their_links before the last Linked message. If two peers have lost the link
  // between them, pushes may be lost too, so delayed offers to both become due.
  void on_remote_links_changed(crdt::Instant now, const Link& link,
                               const std::set<crdt::ReplicaId>& previous);
  [[nodiscard]] LinkResult on_expand(Link& link, const Expand& expand);
  void forget(LinkId link) { states_.erase(link); }

  // Sends the delayed offer if it is due.
  void tick(crdt::Instant now, Link& link);
  // Sends an urgent offer or schedules a delayed one. Returns whether an offer was urgent.
  bool end_batch(crdt::Instant now, Link& link);
  // Returns `now` if another batch is needed at once.
  [[nodiscard]] std::optional<crdt::Instant> wake_at(crdt::Instant now) const;

 private:
  struct State {
    std::optional<crdt::Instant> offer_at;
    // The last batch made an offer and the next makes another. Each resolved offer thus causes two
    // new ones, which speeds up the scan although a batch makes only one.
    bool offer_again = false;
    bool expedited = false;
    bool read_failed = false;  // The next attempt waits for `offer_at`.
  };

  [[nodiscard]] bool urgent(const Link& link, const State& state) const;
  void offer(crdt::Instant now, Link& link, State& state);
  [[nodiscard]] std::chrono::milliseconds random_delay();

  const Config& config_;
  crdt::ReadView& repository_;
  const LinkTable& links_;
  const Topology& topology_;
  AnswerSender& answers_;
  crdt::Rng& rng_;
  Output& output_;
  PerLink<State> states_;
  std::uint64_t expedited_up_to_ = 0;
};

}  // namespace gossip
