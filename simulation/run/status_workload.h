// Publishes, corrects and withdraws updates on random peers, and checks what customers can read.
//
// It sees only the API's answers, the status listener and the bucket. Its requests are drawn from
// the seed.
#pragma once

#include <cstdint>
#include <map>
#include <optional>
#include <string>
#include <utility>
#include <vector>

#include "simulation/core/random_stream.h"
#include "simulation/run/workload.h"

namespace simulation {

class StatusWorkload final : public Workload {
 public:
  explicit StatusWorkload(WorkloadContext context) : context_(std::move(context)) {}

  void schedule() override;
  void audit(const HealedCluster& healed) override;

 private:
  // An update whose publication has been confirmed.
  struct Published {
    std::string incident;
    std::string id;
    std::string body;  // No other update has it.
    bool may_be_withdrawn = false;
    bool is_withdrawn = false;
    bool is_corrected = false;  // A correction appends kCorrectionMark to the body.
  };

  void declare(NodeIndex peer);
  void step();
  // Repeats the request on other peers, as a client does that gets no answer.
  void publish(const AdminClient::Question& question, NodeIndex peer, int retries);
  [[nodiscard]] AdminClient::Question next_publication(const std::string& incident);
  [[nodiscard]] NodeIndex any_peer();

  // Returns nothing if the peer does not answer with 200.
  [[nodiscard]] std::optional<std::string> fetch(NodeIndex peer, const std::string& path);
  void check_pages(NodeIndex peer, const AffectedDocuments& affected);
  // Returns a path whose object differs from the peer's file, or "".
  [[nodiscard]] std::string copy_difference(NodeIndex peer);
  void await_copy(NodeIndex peer);
  void fail(Check check, std::string detail);

  WorkloadContext context_;
  RandomStream random_{context_.plan.options.seed, "status page"};
  std::vector<Published> published_;
  std::uint64_t drawn_ = 0;
};

}  // namespace simulation
