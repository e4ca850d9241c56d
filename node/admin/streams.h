// The open streams of the admin API: admission, scheduling, flow control and their end.
//
// A stream is idle at the end of the log, ready in a round-robin queue, or blocked until its socket
// has accepted what it was given. See docs/reference/http-api.md.
#pragma once

#include <array>
#include <chrono>
#include <deque>
#include <map>
#include <optional>
#include <set>

#include "node/admin/api.h"
#include "node/feed/feed_reader.h"

namespace node {

class AdminStreams {
 public:
  // The admin listener accepts this many connections in addition to its others.
  static constexpr std::size_t kStreamsMax = 2'000;
  // File descriptors that streams leave for Slack, peers and other admin requests.
  static constexpr std::uint64_t kDescriptorsReserved = 512;
  // A stream is blocked after this much output, which bounds the memory of a slow reader.
  static constexpr std::size_t kWindowBytes = 32 << 10;
  // Well below the idle timeouts of proxies. Clients use it to detect a peer that hangs.
  static constexpr std::chrono::seconds kKeepAliveEvery{5};

  // The arguments must outlive this object.
  AdminStreams(crdt::ReadView& repository, const ReplicaConfig& config, Effects& effects)
      : repository_(repository), config_(config), effects_(effects) {}

  // Answers `request` with a stream of `feed`, or refuses it. Unless `follow` is set, the stream
  // ends when it reaches the end of the log.
  void open(AdminContext& context, const AdminRequest& request, Feed feed, bool follow);
  void cancel(ExchangeId exchange);
  void drained(ExchangeId exchange);
  void set_system(const SystemFacts& facts);

  // Call at the end of every batch, after all writes, unless empty(). Does a bounded amount of
  // work. Ends all streams if `unavailable` gives a reason why this peer may not serve them.
  void tick(crdt::Instant now, std::string_view unavailable);

  [[nodiscard]] bool empty() const { return streams_.empty(); }
  [[nodiscard]] std::optional<crdt::Instant> wake_at(crdt::Instant now) const;

 private:
  struct Stream {
    FeedReader reader;
    AdminToken token;
    bool follow = true;
    bool synced = false;           // The client has been told that it is up to date.
    std::size_t window_bytes = 0;  // Sent since the socket last reported that it had drained.

    [[nodiscard]] bool blocked() const { return window_bytes >= kWindowBytes; }
  };

  [[nodiscard]] std::string why_refused(const AdminContext& context) const;
  [[nodiscard]] std::set<ExchangeId>& idle(Feed::Kind kind);
  // Returns true if the new rows may have revoked a token.
  [[nodiscard]] bool scan_new_rows();
  void wake_idle(Feed::Kind kind, std::uint64_t seq);
  void end_revoked();
  // Returns the work done, in the unit of FeedSlice::reads.
  std::size_t serve(ExchangeId exchange, Stream& stream, FeedSource& source);
  void send(ExchangeId exchange, Stream& stream, std::string bytes);
  void send_keep_alives();
  void end(ExchangeId exchange, std::string_view code, std::string_view why);
  void end_all(std::string_view why);

  crdt::ReadView& repository_;
  const ReplicaConfig& config_;
  Effects& effects_;
  std::map<ExchangeId, Stream> streams_;
  std::array<std::set<ExchangeId>, 2> idle_;  // By Feed::Kind.
  std::deque<ExchangeId> ready_;              // May name streams that have ended.
  std::uint64_t scanned_ = 0;                 // No row up to this one concerns an idle stream.
  crdt::Instant keep_alive_at_;
  bool descriptors_scarce_ = false;
};

}  // namespace node
