// Sends the documents and records that peers request, within a flow-control window per link.
#pragma once

#include <cstddef>
#include <cstdint>
#include <deque>

#include "crdt/repository/read_view.h"
#include "gossip/link/link.h"
#include "gossip/link/state_map.h"
#include "gossip/protocol/message.h"
#include "gossip/sync/answer_queue.h"

namespace gossip {

class AnswerSender {
 public:
  explicit AnswerSender(crdt::ReadView& repository) : repository_(repository) {}

  // Returns false if the peer has requested more than an offer can cause.
  [[nodiscard]] bool enqueue(const Link& link, const Want& want);
  // Queues what the peer certainly lacks after row `cursor` (gossip/sync/missed.h), without waiting
  // for a request. This is expensive, so only the first call for a link has an effect.
  void enqueue_missed(Link& link, std::uint64_t cursor);
  // Discards the queued answers, because the peer has started a new scan.
  void cancel(const Link& link) { states_[link.id].queue.clear(); }
  void on_pong(const Link& link);
  void forget(LinkId link) { states_.erase(link); }

  // A user is waiting for a batch with a local write, so that batch sends no answers. Answers are
  // never postponed twice in a row.
  void begin_batch(bool has_local_write) { postponed_ = has_local_write && !postponed_; }
  // Sends up to PeerLimits::kAnswerBytesPerBatch bytes.
  void send(Link& link);

  [[nodiscard]] bool sending_missed(const Link& link) const {
    return states_.get(link.id).queue.sending_missed();
  }
  // Whether any link has queued answers and room in its window.
  [[nodiscard]] bool has_work() const;

 private:
  struct State {
    [[nodiscard]] bool may_send() const;

    AnswerQueue queue;
    bool missed_enqueued = false;
    std::size_t bytes_since_ping = 0;
    // One entry per kAnswerBytesPerPing unconfirmed bytes: the number of the Ping that follows
    // them.
    std::deque<std::uint64_t> window;
    std::uint64_t pongs = 0;
  };

  crdt::ReadView& repository_;
  PerLink<State> states_;
  bool postponed_ = false;
};

}  // namespace gossip
