#include "slack/features/paging/crossings/merge_notices.h"

#include <vector>

#include "slack/domain/incident/links/touches.h"
#include "slack/features/paging/crossings/discovery.h"
#include "slack/features/paging/notices/incident_words.h"
#include "slack/runtime/feature/documents.h"

namespace slack::paging {
namespace {

// For the rest of the other side's changes to arrive, and for MergeRepairs.
constexpr std::chrono::seconds kMergeReportWait{3};

}  // namespace

work::Prefixes MergeNotices::follows() const { return {documents::kIncident.prefix}; }

bool MergeNotices::changed(const work::Change& change) {
  const auto id = ChannelId::from_key(change.key);
  if (!id) return true;
  const auto examine_later = [&](const ChannelId& one) {
    queue_.set_row(one, change.row);
    queue_.wait_until(one, context_.now().steady + kMergeReportWait);
  };
  if (may_follow_partition(context_, *id, change)) examine_later(*id);
  if (const auto earlier = open_predecessor(context_, *id, change)) examine_later(*earlier);
  return true;
}

std::optional<crdt::Instant> MergeNotices::tick() {
  return outboxes_.derive_from(queue_, [this](const ChannelId& id) { report(id); });
}

void MergeNotices::report(const ChannelId& id) {
  const auto document = context_.document(id.incident_key());
  if (!document) return;
  const ReadIncident read(context_, id, **document);
  // All are worded first, because as_discovered() changes the document.
  for (auto& [to, notice] : word_notices(read.view(), merge_notices_of(read.view()))) {
    notice.occasion = as_discovered(context_, id.incident_key(), notice.occasion);
    Addressee(context_, outboxes_, to).tell(notice);
  }
}

}  // namespace slack::paging
