#include "slack/features/paging/work/end_notices.h"

#include <algorithm>

#include "slack/domain/alert/history_text.h"
#include "slack/domain/incident/render/phrases.h"
#include "slack/features/paging/work/notices.h"
#include "slack/runtime/feature/packed.h"

namespace slack::paging {
namespace {

using EndPeriods = std::chrono::duration<std::int64_t, std::ratio<15>>;
constexpr std::chrono::seconds kEndSettlesIn{5};
constexpr std::size_t kEndedAlertsNamedMax = 5;

}  // namespace

void EndNotices::surveyed(const ChannelId& home, const std::vector<AssessedAlert>& firing) {
  std::set<std::string>& paged = paged_[home];
  std::set<std::string> before = std::exchange(paged, {});
  for (const AssessedAlert& one : firing) {
    const alerts::AlertRecord& record = one.alert->record;
    if (!paged.insert(before.extract(record.key)).inserted && !record.pages.empty())
      paged.insert(record.key);
  }
  for (const std::string& key : before)
    gone_.wait_until(key, context_.now().steady + kEndSettlesIn);
  if (paged.empty()) paged_.erase(home);
}

void EndNotices::examine(const std::string& key) {
  const std::string alert = alerts::alert_id(key);
  const auto history = alerts::load_alert_history(context_, alert);
  if (!history || history->firings.empty() || !history->firings.back().ended) return;
  const alerts::AlertFiring& firing = history->firings.back();
  std::set<std::string> woken;
  std::string how;
  for (const alerts::HistoryEvent& event : firing.events) {
    if (event.type == HistoryType::kSent && !event.is_quiet && PersonId(event.subject).is_person())
      woken.insert(event.subject);
    if (event.type != HistoryType::kEnded) continue;
    woken.erase(event.actor);
    how = alerts::HistoryNarrator().markup_of(event);
  }
  const crdt::WallTime ended = firing.ended.value();
  const bool is_public = privacy_of_firing(context_, firing) == Privacy::kPublic;
  const std::string title = is_public ? firing.heading.title : "A private alert";
  for (const std::string& user : woken) {
    const Bundle first{alert, title, "", 0, context_.now().steady + EndPeriods(1)};
    Bundle& bundle =
        bundles_.try_emplace({std::chrono::floor<EndPeriods>(ended), user}, first).first->second;
    if (++bundle.count > kEndedAlertsNamedMax) continue;
    bundle.lines +=
        crdt::concat(title, " ended at ", Addressee(context_, outboxes_, user, false).time(ended),
                     ". ", is_public ? how : "", "\n");
  }
}

std::optional<crdt::Instant> EndNotices::tick() {
  auto deadline = gone_.run([this](const std::string& key) { examine(key); });
  while (!bundles_.empty() && bundles_.begin()->second.due <= context_.now().steady) {
    const auto node = bundles_.extract(bundles_.begin());
    const auto& [period, user] = node.key();
    const Bundle& bundle = node.mapped();
    // After it has returned, the notice would arrive behind its new page.
    const auto has_returned = [&context = context_, key = alerts::record_key(bundle.first_alert),
                               count = bundle.count] {
      const auto record = alerts::load_record(context, key);
      return count == 1 && record && record->state() == alerts::AlertState::kFiring;
    };
    Addressee(context_, outboxes_, user, false)
        .tell({"alert_ended",
               {period, crdt::request_id_of({"ended", pack(period), user})},
               "Ended: " + listed_some({bundle.first_title}, bundle.count),
               bundle.lines,
               std::chrono::hours(1),
               bundle.count == 1 ? "/alerts/" + bundle.first_alert : "/alerts/past?person=me",
               has_returned});
  }
  if (!bundles_.empty()) keep_earliest(deadline, bundles_.begin()->second.due);
  return deadline;
}

}  // namespace slack::paging
