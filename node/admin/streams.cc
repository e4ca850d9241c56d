#include "node/admin/streams.h"

#include <algorithm>
#include <utility>
#include <vector>

#include "node/admin/config_key.h"
#include "node/admin/grants.h"
#include "node/admin/revocation.h"
#include "slack/base/json/json_reader.h"
#include "slack/domain/alert/history.h"
#include "slack/runtime/feature/documents.h"
#include "slack/runtime/feature/timeline_key.h"

namespace node {
namespace {

// A read takes a few microseconds, so streams add a few milliseconds to a batch at most.
constexpr std::size_t kStreamReadsPerBatch = 1'024;
constexpr std::size_t kStreamReadsPerTurn = 256;    // A replay leaves most of a batch to others.
constexpr std::size_t kStreamBytesPerRead = 1'024;  // Output that costs about as much as a read.

}  // namespace

void AdminStreams::open(AdminContext& context, const AdminRequest& request, Feed feed,
                        bool follow) {
  const std::optional<StreamId> resume = parse_stream_id(request.http.last_event_id);
  if (!resume && !request.http.last_event_id.empty()) {
    return refuse(context, request, 400,
                  "Last-Event-ID must be the \"id:\" field of a server-sent event from Muster");
  }
  const std::string why = why_refused(context);
  if (!why.empty()) return refuse(context, request, 503, why);
  if (streams_.empty()) {
    scanned_ = repository_.head();
    keep_alive_at_ = context.now.steady + kKeepAliveEvery;
  }
  const ExchangeId exchange = request.http.exchange;
  streams_.emplace(exchange, Stream{{std::move(feed), repository_, resume}, request.token, follow});
  ready_.push_back(exchange);
  // The header stops nginx from buffering the response.
  effects_.replies.push_back(
      {exchange, 200, "text/event-stream", "retry: 1000\n\n", true, {{"X-Accel-Buffering", "no"}}});
}

std::string AdminStreams::why_refused(const AdminContext& context) const {
  if (context.peer == nullptr) {
    return "this peer cannot store changes, so it receives none; try another peer";
  }
  if (!context.unavailable.empty()) return std::string(context.unavailable);
  if (streams_.size() >= kStreamsMax) {
    return "this peer already serves its limit of " + std::to_string(kStreamsMax) +
           " streams; try another peer";
  }
  if (!descriptors_scarce_) return {};
  return "this peer has fewer than " + std::to_string(kDescriptorsReserved) +
         " file descriptors left; try another peer, or raise its limit (LimitNOFILE=, ulimit -Hn)";
}

void AdminStreams::set_system(const SystemFacts& facts) {
  descriptors_scarce_ = facts.descriptors_max != 0 &&
                        facts.descriptors + kDescriptorsReserved > facts.descriptors_max;
}

std::set<ExchangeId>& AdminStreams::idle(Feed::Kind kind) {
  return idle_.at(static_cast<std::size_t>(kind));
}

void AdminStreams::cancel(ExchangeId exchange) {
  streams_.erase(exchange);
  for (std::set<ExchangeId>& exchanges : idle_) exchanges.erase(exchange);
  if (streams_.empty()) ready_.clear();
}

void AdminStreams::drained(ExchangeId exchange) {
  const auto found = streams_.find(exchange);
  if (found == streams_.end() || !found->second.blocked()) return;
  found->second.window_bytes = 0;
  ready_.push_back(exchange);
}

void AdminStreams::tick(crdt::Instant now, std::string_view unavailable) {
  if (!unavailable.empty()) return end_all(unavailable);
  const bool keep_alive_due = now >= keep_alive_at_;
  // The periodic check covers grants that have become unreadable, which no log row announces.
  if (scan_new_rows() || keep_alive_due) end_revoked();
  if (keep_alive_due) {
    keep_alive_at_ = now + kKeepAliveEvery;
    send_keep_alives();
  }
  FeedSource source{repository_};
  for (std::size_t work = 0; work < kStreamReadsPerBatch && !ready_.empty();) {
    const auto found = streams_.find(ready_.front());
    ready_.pop_front();
    if (found != streams_.end()) work += serve(found->first, found->second, source);
  }
}

// Reads each new row once, so that a Slack command costs the same with any number of watchers.
bool AdminStreams::scan_new_rows() {
  const std::uint64_t after = std::exchange(scanned_, repository_.head());
  bool grants_changed = false;
  const auto scanned = repository_.scan_log(after, [&](std::uint64_t seq, const crdt::LogRow& row) {
    for (const std::string& key : row.documents) {
      if (slack::documents::kShared.has(key)) wake_idle(Feed::Kind::kDocuments, seq - 1);
      if (slack::documents::kAlertHistory.has(key)) wake_idle(Feed::Kind::kRecords, seq - 1);
      grants_changed = grants_changed || key == slack::documents::kGrants.prefix;
    }
    for (const crdt::Bytes& key : row.records) {
      if (crdt::kind_of(key) == slack::kTimelineKind) wake_idle(Feed::Kind::kRecords, seq - 1);
      grants_changed = grants_changed || crdt::kind_of(key) == kRevocationKind;
    }
    return true;
  });
  if (!scanned) end_all(scanned.error().message);
  return grants_changed;
}

void AdminStreams::wake_idle(Feed::Kind kind, std::uint64_t seq) {
  for (const ExchangeId exchange : idle(kind)) {
    streams_.at(exchange).reader.skip_to(seq);
    ready_.push_back(exchange);
  }
  idle(kind).clear();
}

void AdminStreams::end_revoked() {
  std::map<TokenHash, bool> valid;
  std::vector<ExchangeId> revoked;
  for (const auto& [exchange, stream] : streams_) {
    const auto [entry, added] = valid.try_emplace(stream.token.hash);
    if (added) {
      entry->second = std::ranges::contains(config_.admin_tokens, stream.token) ||
                      is_granted(repository_, stream.token);
    }
    if (!entry->second) revoked.push_back(exchange);
  }
  for (const ExchangeId exchange : revoked) {
    if (const auto grants = repository_.document(slack::documents::kGrants.key())) {
      end(exchange, "revoked", "the token is no longer valid");
    } else {
      end(exchange, "unavailable", grants.error().message);
    }
  }
}

std::size_t AdminStreams::serve(ExchangeId exchange, Stream& stream, FeedSource& source) {
  FeedSlice slice{kWindowBytes - stream.window_bytes, kStreamReadsPerTurn};
  const crdt::Result<bool> at_end = stream.reader.fill(source, slice);
  if (at_end && *at_end && !std::exchange(stream.synced, true)) {
    append_message(slice.bytes, {kSyncedMessage, slack::json_text({{"peer", config_.name}})},
                   stream.reader.id());
  }
  const std::size_t work = 1 + slice.reads + slice.bytes.size() / kStreamBytesPerRead;
  send(exchange, stream, std::move(slice.bytes));
  if (!at_end) {
    end(exchange, "unavailable", at_end.error().message);
  } else if (*at_end && !stream.follow) {
    end(exchange, "complete", "all stored events were sent");
  } else if (*at_end && !stream.blocked()) {
    idle(stream.reader.kind()).insert(exchange);
  } else if (!stream.blocked()) {
    ready_.push_back(exchange);
  }
  return work;
}

void AdminStreams::send(ExchangeId exchange, Stream& stream, std::string bytes) {
  if (bytes.empty()) return;
  stream.window_bytes += bytes.size();
  effects_.parts.push_back({exchange, std::move(bytes), false, stream.blocked()});
}

// The id moves a client past rows that did not concern it, so that resuming need not read them.
// These few bytes are outside the window: the connection limits its own backlog.
void AdminStreams::send_keep_alives() {
  for (auto& [exchange, stream] : streams_) {
    if (stream.blocked()) continue;
    if (idle(stream.reader.kind()).contains(exchange)) stream.reader.skip_to(scanned_);
    effects_.parts.push_back({exchange, ": keep-alive\nid: " + stream.reader.id() + "\n\n"});
  }
}

void AdminStreams::end(ExchangeId exchange, std::string_view code, std::string_view why) {
  std::string bytes;
  append_message(bytes, {kEndMessage, slack::json_text({{"code", code}, {"reason", why}})}, {});
  effects_.parts.push_back({exchange, std::move(bytes), true});
  cancel(exchange);
}

void AdminStreams::end_all(std::string_view why) {
  while (!streams_.empty()) end(streams_.begin()->first, "unavailable", why);
}

std::optional<crdt::Instant> AdminStreams::wake_at(crdt::Instant now) const {
  if (streams_.empty()) return std::nullopt;
  return ready_.empty() ? keep_alive_at_ : now;
}

}  // namespace node
