#include "slack/features/paging/notices/activity_notices.h"

#include <algorithm>
#include <iterator>
#include <utility>

#include "slack/domain/incident/model/history.h"
#include "slack/features/paging/notices/incident_words.h"
#include "slack/runtime/feature/documents.h"
#include "slack/runtime/feature/timeline_key.h"

namespace slack::paging {
namespace {

// For the incident's document to arrive, and for the sender to undo a slip.
constexpr std::chrono::seconds kActivitySettlesIn{3};

}  // namespace

work::Prefixes ActivityNotices::follows() const { return {documents::kActivityRecords}; }

bool ActivityNotices::changed(const work::Change& change) {
  const auto activity = load_activity(context_, change.key);
  if (!activity || audiences_of(context_, *activity, Carrier::kOutboxes).empty()) return true;
  const std::string key(change.key);
  queue_.set_row(key, change.row);
  queue_.wait_until(key, context_.now().steady + kActivitySettlesIn);
  return true;
}

std::optional<crdt::Instant> ActivityNotices::tick() {
  return outboxes_.derive_from(queue_, [this](const std::string& key) { examine(key); });
}

void ActivityNotices::examine(const std::string& key) {
  const auto id = ChannelId::from_key(timeline_document(key));
  const auto activity = load_activity(context_, key);
  if (!id || !activity) return;
  const auto document = context_.copy_of(id->incident_key());
  if (!document) return queue_.wait_until(key, context_.now().steady + work::kRepairWait);
  const ReadIncident read(context_, *id, *document);
  DueNotices notices;
  for (const std::string& audience : audiences_of(context_, *activity, Carrier::kOutboxes))
    std::ranges::move(notices_of(read.view(), *activity, audience), std::back_inserter(notices));
  tell_notices(read.view(), outboxes_, std::move(notices));
}

}  // namespace slack::paging
