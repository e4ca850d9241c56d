#include "node/admin/previews.h"

#include <algorithm>

#include "slack/domain/changes/impact.h"

namespace node {
namespace {

constexpr std::size_t kPreviewSliceAlerts = 500;
constexpr std::ptrdiff_t kWaitingPreviewsMax = 8;  // For operators, and for managers.

}  // namespace

crdt::Result<PendingPreviews::Scan> PendingPreviews::scan_for(const AdminRequest& request,
                                                              slack::changes::Proposal& proposal,
                                                              std::uint64_t version) {
  const bool is_operator = request.caller.role == slack::Role::kOperator;
  if (const auto done = std::exchange(completed_, std::nullopt);
      done && done->http.exchange == request.http.exchange && done->version == version &&
      done->is_by_operator == is_operator)
    return done->scan;
  Preview preview{request.http, version,
                  std::make_shared<slack::changes::ImpactScan>(proposal, is_operator), is_operator};
  if (!preview.scan->is_needed() || advance(preview)) return preview.scan;
  if (std::ranges::count(waiting_, is_operator, &Preview::is_by_operator) >= kWaitingPreviewsMax)
    return crdt::Error("this peer is previewing other changes; try again in a moment");
  waiting_.push_back(std::move(preview));
  return Scan();
}

bool PendingPreviews::advance(Preview& preview) {
  const slack::ReadDocument read = [this](const std::string& key) {
    return repository_.copy_of(key);
  };
  std::size_t left = kPreviewSliceAlerts;
  for (const auto prefix :
       {slack::alerts::kGroupedRecordPrefix, slack::alerts::kEventRecordPrefix}) {
    for (const std::string& key : repository_.document_keys(prefix, preview.last_key, left)) {
      preview.scan->add(key, read);
      preview.last_key = key;
      if (--left == 0) return false;
    }
  }
  return true;
}

std::optional<HttpRequest> PendingPreviews::tick() {
  completed_.reset();
  if (waiting_.empty() || !advance(waiting_.front())) return std::nullopt;
  const Preview& done = completed_.emplace(std::move(waiting_.front()));
  waiting_.pop_front();
  return done.http;
}

void PendingPreviews::cancel(ExchangeId exchange) {
  waiting_.remove_if([&](const Preview& one) { return one.http.exchange == exchange; });
}

}  // namespace node
