// A batch of signed HTTP requests that are ready to send.
//
// The common head is stored once, and the rest of each request is contiguous. Sending a request
// therefore takes two buffers and no formatting. A request needs about 500 bytes.
//
// Each signature carries the second in which the request is expected to be sent. A server accepts
// it for five minutes before and after that time (slack/workspace/inbound/signature.h).
#pragma once

#include <cstdint>
#include <functional>
#include <string>
#include <string_view>
#include <vector>

#include "node/bench/load/workload.h"
#include "slack/workspace/inbound/signature.h"

namespace node::bench {

class SignedRequests {
 public:
  static constexpr std::size_t kBytesMax = std::size_t{1} << 30;  // Two million requests.

  struct Destination {
    std::string host;  // The value of the Host header.
    std::string path;
    std::string secret;
  };

  struct Batch {
    std::uint64_t from = 0;   // The index of the first command.
    std::uint64_t count = 0;  // Fewer are signed if kBytesMax is reached.
    double per_second = 0;    // The expected sending rate.
  };

  // REQUIRES batch.per_second > 0
  [[nodiscard]] static SignedRequests sign(const Destination& destination, const Workload& workload,
                                           const Batch& batch);

  // Like sign(), for the commands that a function of the index returns.
  [[nodiscard]] static SignedRequests sign_each(
      const Destination& destination,
      const std::function<cli::SlashCommand(std::uint64_t)>& command, const Batch& batch);

  // Signs the commands that fill the workload's channels.
  [[nodiscard]] static SignedRequests sign_fill(const Destination& destination,
                                                const Workload& workload);

  [[nodiscard]] std::size_t size() const { return ends_.size(); }
  [[nodiscard]] std::string_view head() const { return head_; }
  [[nodiscard]] std::string_view rest(std::size_t index) const;
  [[nodiscard]] std::string whole(std::size_t index) const {
    return head_ + std::string(rest(index));
  }

 private:
  explicit SignedRequests(const Destination& destination);
  void add(const cli::SlashCommand& command, const std::string& timestamp);

  std::string head_;
  slack::Verifier signer_;
  std::string rests_;
  std::vector<std::size_t> ends_;
};

}  // namespace node::bench
