// Runs the previews of changes in slices, so that pages do not wait for a scan of all alerts.
//
// A request whose scan takes more than one slice is set aside. When the scan is complete, the
// request is served again from the start, with the rights and the settings of that moment.
#pragma once

#include <list>
#include <memory>
#include <optional>
#include <string>

#include "node/admin/api.h"

namespace slack::changes {
class ImpactScan;
struct Proposal;
}  // namespace slack::changes

namespace node {

class PendingPreviews {
 public:
  using Scan = std::shared_ptr<slack::changes::ImpactScan>;

  explicit PendingPreviews(crdt::Repository& repository) : repository_(repository) {}

  // Returns the complete scan, or nullptr if the request has been set aside. `version` is that of
  // the stored settings. Fails if too many requests are waiting.
  [[nodiscard]] crdt::Result<Scan> scan_for(const AdminRequest& request,
                                            slack::changes::Proposal& proposal,
                                            std::uint64_t version);
  // Scans one slice. Returns a request that must be served again before the next call.
  [[nodiscard]] std::optional<HttpRequest> tick();
  void cancel(ExchangeId exchange);
  [[nodiscard]] bool idle() const { return waiting_.empty(); }

 private:
  struct Preview {
    HttpRequest http;
    std::uint64_t version = 0;
    Scan scan;
    bool is_by_operator = false;
    std::string last_key{};
  };

  // Returns whether the scan is complete.
  [[nodiscard]] bool advance(Preview& preview);

  crdt::Repository& repository_;
  std::list<Preview> waiting_;
  std::optional<Preview> completed_;
};

}  // namespace node
