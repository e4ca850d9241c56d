// A client of one admin stream in a ReplicaCluster. It also stands in for the socket.
#pragma once

#include <nlohmann/json.hpp>
#include <string>
#include <utility>
#include <vector>

#include "crdt/base/check.h"
#include "node/cli/common/sse_parser.h"
#include "tests/support/admin_tokens.h"
#include "tests/support/replica_cluster.h"

namespace tests {

class StreamProbe {
 public:
  using Events = std::vector<node::cli::SseEvent>;

  StreamProbe(ReplicaCluster& cluster, std::size_t peer, const std::string& target,
              const std::string& last_id = "", const std::string& authorization = kOperator)
      : cluster_(&cluster), peer_(peer), next_effects_(cluster.effects().size()), parser_(last_id) {
    node::HttpRequest request = ReplicaCluster::get(target);
    request.authorization = authorization;
    request.last_event_id = last_id;
    reply_ = cluster.ask(peer, std::move(request));
    ended_ = !reply_.streamed;
  }

  // Parses at most `bytes_max` of what has arrived. If nothing is left, reports that to the peer.
  Events read_some(std::size_t bytes_max = std::string::npos) {
    for (; next_effects_ < cluster_->effects().size(); ++next_effects_) {
      for (const node::StreamPart& part : cluster_->effects()[next_effects_].second.parts) {
        if (part.exchange != reply_.exchange) continue;
        CHECK(!ended_);
        unread_ += part.bytes;
        ended_ = part.last;
        owes_report_ = owes_report_ || part.report_drained;
      }
    }
    Events events = parser_.parse(std::string_view(unread_).substr(0, bytes_max)).value();
    unread_.erase(0, bytes_max);
    if (unread_.empty() && std::exchange(owes_report_, false)) {
      submit(node::StreamDrained{reply_.exchange});
    }
    return events;
  }

  // Reads until the peer has nothing more to send.
  Events read() {
    Events all;
    for (int quiet = 0; quiet < 2;) {
      cluster_->pass(std::chrono::milliseconds(2));
      const Events events = read_some();
      quiet = events.empty() ? quiet + 1 : 0;
      all.insert(all.end(), events.begin(), events.end());
    }
    return all;
  }

  // Like read(), but returns each event's name, followed by these fields of its data.
  std::vector<std::string> read_lines(const std::vector<std::string>& fields) {
    std::vector<std::string> lines;
    for (const auto& [name, text] : read()) {
      const nlohmann::json data = nlohmann::json::parse(text);
      std::string& line = lines.emplace_back(name);
      for (const std::string& field : fields) {
        if (!data.contains(field)) continue;
        line +=
            ' ' + (data[field].is_string() ? data[field].get<std::string>() : data[field].dump());
      }
    }
    return lines;
  }

  void close() { submit(node::HttpGone{reply_.exchange}); }

  [[nodiscard]] const node::HttpReply& reply() const { return reply_; }
  [[nodiscard]] const std::string& last_id() const { return parser_.last_id(); }
  [[nodiscard]] std::size_t unread_bytes() const { return unread_.size(); }
  [[nodiscard]] bool ended() const { return ended_; }
  [[nodiscard]] std::size_t peer() const { return peer_; }

 private:
  void submit(node::Event event) {
    if (cluster_->running(peer_)) CHECK(cluster_->driver(peer_).submit(std::move(event)));
  }

  ReplicaCluster* cluster_;
  std::size_t peer_;
  std::size_t next_effects_;
  node::cli::SseParser parser_;
  node::HttpReply reply_;
  std::string unread_;
  bool owes_report_ = false;
  bool ended_ = false;
};

}  // namespace tests
