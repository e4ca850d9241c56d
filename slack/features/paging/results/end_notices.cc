#include "slack/features/paging/results/end_notices.h"

#include <algorithm>

#include "slack/domain/alert/history_text.h"
#include "slack/domain/incident/render/phrases.h"
#include "slack/features/paging/pages/page_text.h"
#include "slack/features/paging/send/notices.h"
#include "slack/runtime/feature/packed.h"

namespace slack::paging {
namespace {

using EndPeriods = std::chrono::duration<std::int64_t, std::ratio<15>>;
constexpr std::chrono::seconds kEndSettlesIn{5};
constexpr std::size_t kEndedAlertsNamedMax = 5;

// It tells the alert from those of its name that still fire.
std::string title_of_ended(AlertWatch& watch, const std::string& key,
                           const alerts::AlertFiring& firing) {
  auto record = alerts::load_record(watch.context(), key);
  if (!record || !record->details || watch.config() == nullptr) return firing.heading.title;
  alerts::Caption caption = alerts::caption_of(record->details->alert);
  WatchedAlert ended{*std::move(record), std::move(caption)};
  return headline_of(watch, {&ended}, 1, true).names.front();
}

}  // namespace

void EndNotices::surveyed(const Home& home, const std::vector<AssessedAlert>& firing) {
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
  std::uint64_t together = 0;
  for (const alerts::HistoryEvent& event : firing.events) {
    if (event.type == HistoryType::kSent && !event.is_quiet && PersonId(event.subject).is_person())
      woken.insert(event.subject);
    if (event.type == HistoryType::kPageStarted) together = event.number;
    if (event.type != HistoryType::kEnded) continue;
    woken.erase(event.actor);
    how = alerts::HistoryNarrator().markup_of(event);
  }
  const crdt::WallTime ended = firing.ended.value();
  const bool is_public = privacy_of_firing(context_, firing) == Privacy::kPublic;
  const std::string title = is_public ? title_of_ended(watch_, key, firing) : kHiddenAlertName;
  const crdt::WallTime period = std::chrono::floor<EndPeriods>(ended);
  const auto bundle_of = [&](const std::string& user) -> Bundle& {
    const Bundle first{.due = context_.now().steady + EndPeriods(1), .missed = {period, user, {}}};
    return bundles_.try_emplace({period, user}, first).first->second;
  };
  for (const std::string& user : people_who_missed(context_, firing)) {
    MissedNotice& missed = bundle_of(user).missed;
    if (++missed.count > kEndedAlertsNamedMax) continue;
    missed.alerts.push_back(alert);
    missed.titles.push_back(title);
  }
  for (const std::string& user : woken) {
    Bundle& bundle = bundle_of(user);
    bundle.paged_together = std::max(bundle.paged_together, together);
    if (++bundle.count > kEndedAlertsNamedMax) continue;
    const std::string time = Addressee(context_, outboxes_, user, false).time(ended);
    bundle.named.push_back(
        {alert, title, crdt::concat(title, " ended at ", time, ". ", is_public ? how : "")});
  }
}

void EndNotices::tell(crdt::WallTime period, const std::string& user, const Bundle& bundle) {
  if (bundle.missed.count > 0) send_missed_notice(context_, outboxes_, bundle.missed);
  if (bundle.count == 0) return;
  // Behind the new page of an alert that has returned, the notice would be a false all-clear.
  const auto has_returned = [&context = context_, named = bundle.named] {
    return std::ranges::any_of(named, [&](const EndedAlert& one) {
      const auto record = alerts::view_record(context, alerts::record_key(one.id));
      return record && record->state() == alerts::AlertState::kFiring;
    });
  };
  std::string text;
  for (const EndedAlert& one : bundle.named) text.append(one.line) += '\n';
  if (bundle.paged_together > bundle.count) text += "Other alerts of that page may still fire.";
  const EndedAlert& first = bundle.named.front();
  Addressee(context_, outboxes_, user, false)
      .tell({"alert_ended",
             {period, crdt::request_id_of({"ended", pack(period), user})},
             "Ended: " + listed_some({first.title}, bundle.count),
             text,
             std::chrono::hours(1),
             bundle.count == 1 ? "/alerts/" + first.id : "/alerts/past?person=me",
             has_returned});
}

std::optional<crdt::Instant> EndNotices::tick() {
  if (!std::exchange(has_started_, true)) resume_missed_notices(context_, outboxes_);
  auto deadline = gone_.run([this](const std::string& key) { examine(key); });
  while (!bundles_.empty() && bundles_.begin()->second.due <= context_.now().steady) {
    const auto node = bundles_.extract(bundles_.begin());
    tell(node.key().first, node.key().second, node.mapped());
  }
  if (!bundles_.empty()) keep_earliest(deadline, bundles_.begin()->second.due);
  return deadline;
}

}  // namespace slack::paging
