#include "slack/features/paging/notices/reminder_notices.h"

#include <utility>
#include <variant>

#include "crdt/base/deadline.h"
#include "slack/domain/incident/settings/store.h"
#include "slack/domain/people/people_list.h"
#include "slack/domain/status/public_incident.h"
#include "slack/domain/status/settings.h"
#include "slack/features/paging/notices/incident_words.h"

namespace slack::paging {
namespace {

// For further changes, and for other peers' receipts after a start.
constexpr std::chrono::seconds kReminderSettlesIn{5};

const std::string kReviewsDocument = documents::kShared.key(kReviewsKey);

}  // namespace

ReminderNotices::ReminderNotices(FeatureContext& context, Outboxes& outboxes)
    : context_(context),
      outboxes_(outboxes),
      scan_at_(context.now().steady + kReminderSettlesIn),
      incidents_(context, {.items_per_pass = 8, .rests = true}),
      owners_(context, {.rests = true}) {}

work::Prefixes ReminderNotices::follows() const {
  return {documents::kIncident.prefix, documents::kPublicIncident.prefix, kSettingsDocument,
          kReviewsDocument, status_page::kPageSettingsDocument};
}

bool ReminderNotices::changed(const work::Change& change) {
  std::optional<ChannelId> id;
  if (documents::kIncident.has(change.key)) {
    id = ChannelId::from_key(change.key);
  } else if (documents::kPublicIncident.has(change.key)) {
    const auto shown = status_page::load_public_incident(
        context_, std::string(documents::kPublicIncident.name_in(change.key)));
    if (shown) id = ChannelId::from_name(shown->source);
  } else {
    scan_ = work::KeyScan(documents::kIncident.prefix);
  }
  if (id) incidents_.wait_until(*id, context_.now().steady + kReminderSettlesIn);
  return true;
}

bool ReminderNotices::has_people_without_slack() {
  return !context_.settings().has_slack ||
         !context_.document_keys(users::config_key_of(users::kPeopleKeys, ""), {}, 1).empty();
}

std::optional<crdt::Instant> ReminderNotices::tick() {
  constexpr std::chrono::milliseconds kReminderScanPause{100};
  const crdt::Instant now = context_.now().steady;
  if (!scan_.done() && now >= scan_at_) {
    const bool is_needed = has_people_without_slack();
    for (const std::string& key : scan_.next(context_)) {
      const auto id = is_needed ? ChannelId::from_key(key) : std::nullopt;
      if (id) incidents_.wait_until(*id, now);
    }
    scan_at_ = now + kReminderScanPause;
  }
  auto deadline = incidents_.run([this](const ChannelId& id) { examine(id); });
  keep_earliest(deadline,
                owners_.run([this](const std::string& user) { remind_of_follow_ups(user); }));
  if (!scan_.done()) keep_earliest(deadline, scan_at_);
  return deadline;
}

template <class Key>
bool ReminderNotices::reached(work::Queue<Key>& queue, const Key& key, crdt::WallTime time) {
  return queue.reached(key, context_.now().steady + (time - context_.slack_time()));
}

void ReminderNotices::examine(const ChannelId& id) {
  if (!has_people_without_slack()) return;
  const auto document = context_.document(id.incident_key());
  if (!document) return incidents_.wait_until(id, context_.now().steady + work::kRepairWait);
  const ReadIncident read(context_, id, **document);
  DueNotices due;
  for (const auto& some : {reminder_notices_of(read.view()), review_notices_of(read.view())}) {
    for (const DueNotice& notice : some) {
      if (std::holds_alternative<FollowUpDue>(notice.what)) {
        follow_ups_[notice.to].insert(id);
        owners_.wait_until(notice.to, context_.now().steady + kReminderSettlesIn);
      } else if (reached(incidents_, id, notice.due)) {
        due.push_back(notice);
      }
    }
  }
  tell_notices(read.view(), outboxes_, std::move(due));
}

void ReminderNotices::remind_of_follow_ups(const std::string& user) {
  FollowUpList list;
  std::erase_if(follow_ups_[user], [&](const ChannelId& id) {
    const auto document = context_.copy_of(id.incident_key());
    if (!document) return false;  // Its repair is reported as a change.
    const ReadIncident read(context_, id, *document);
    bool has_none = true;
    for (const DueNotice& notice : review_notices_of(read.view())) {
      if (notice.to != user || !std::holds_alternative<FollowUpDue>(notice.what)) continue;
      has_none = false;
      if (reached(owners_, user, notice.due)) list.add(read.view(), notice);
    }
    return has_none;
  });
  if (follow_ups_[user].empty()) follow_ups_.erase(user);
  list.tell(context_, outboxes_);
}

}  // namespace slack::paging
