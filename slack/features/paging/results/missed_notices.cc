#include "slack/features/paging/results/missed_notices.h"

#include <algorithm>

#include "slack/domain/alert/firings.h"
#include "slack/domain/alert/model/self_alerts.h"
#include "slack/domain/incident/render/phrases.h"
#include "slack/runtime/feature/packed.h"
#include "slack/runtime/work/ledger.h"

namespace slack::paging {
namespace {

constexpr std::string_view kMissedRows = "missed/";

// Erases those that have expired, and returns the others.
std::vector<MissedNotice> sweep_missed_notices(FeatureContext& context) {
  std::vector<MissedNotice> current;
  std::vector<crdt::Bytes> expired;
  context.local_rows().scan(kMissedRows, {}, [&](crdt::BytesView key, const auto& value) {
    MissedNotice notice = value ? unpack<MissedNotice>(*value) : MissedNotice();
    if (notice.at + kMessageLifetime < context.cluster_time()) {
      expired.emplace_back(key);
    } else {
      current.push_back(std::move(notice));
    }
    return true;
  });
  for (const crdt::Bytes& key : expired) context.local_rows().erase(key);
  return current;
}

// An alert that has returned has a page of its own.
std::optional<NoticeContent> compose_missed(FeatureContext& context, const MissedNotice& notice,
                                            const std::string& time) {
  std::vector<std::string> titles;
  for (std::size_t i = 0; i < notice.alerts.size(); ++i) {
    const auto history = alerts::load_alert_history(context, notice.alerts[i]);
    if (!history || history->firings.empty()) continue;
    const alerts::AlertFiring& firing = history->firings.back();
    if (!firing.ended || *firing.ended > notice.at + std::chrono::minutes(1)) continue;
    const bool is_public = privacy_of_firing(context, firing) == Privacy::kPublic;
    const std::string& title = i < notice.titles.size() ? notice.titles[i] : firing.heading.title;
    titles.push_back(is_public ? title : "A private alert");
  }
  if (titles.empty()) return std::nullopt;
  const std::size_t count = notice.count - notice.alerts.size() + titles.size();
  return NoticeContent{{"Missed: " + listed_some(std::move(titles), count),
                        "This ended at " + time + ", before its page could be delivered."},
                       notice.count == 1 ? "/alerts/" + notice.alerts.front() : "/alerts/past"};
}

void queue_missed(FeatureContext& context, Outboxes& outboxes, const MissedNotice& notice) {
  const bool has_quiet_contact = !OnCallSetup(context).contacts_for_page(notice.user, true).empty();
  const std::string time = Addressee(context, outboxes, notice.user, false).time(notice.at);
  queue_notice(
      context, outboxes,
      {.kind = "missed",
       .to = notice.user,
       .via = has_quiet_contact ? Notice::Via::kContacts : Notice::Via::kAllContacts,
       .occasion = {notice.at, crdt::request_id_of({"missed", pack(notice.at), notice.user})},
       .expires = notice.at + kMessageLifetime,
       .compose = [&context, notice, time](const WasTold&) {
         return compose_missed(context, notice, time);
       }});
}

}  // namespace

std::set<std::string> people_who_missed(FeatureContext& context,
                                        const alerts::AlertFiring& firing) {
  if (firing.ended_by != alerts::kEndedBySender || firing.heading.service == alerts::kSelfService)
    return {};
  std::set<std::string> people;
  bool has_failed = false;
  for (const alerts::HistoryEvent& event : firing.events) {
    if (event.is_answer()) return {};
    if (event.is_quiet || !PersonId(event.subject).is_person()) continue;
    if (event.type == HistoryType::kSent) return {};
    if (event.type == HistoryType::kStep) people.insert(event.subject);
    has_failed |= event.type == HistoryType::kFailed;
  }
  if (has_failed || people.empty()) return people;
  // During an outage, a message can wait behind others without an attempt of its own.
  OnCallSetup setup(context);
  std::erase_if(people, [&](const std::string& user) {
    return std::ranges::none_of(setup.contacts(user), [&](const Contact& contact) {
      const auto status = work::Ledger(context, contact.provider->outbox_key()).status();
      return status.failed_at > status.succeeded_at;
    });
  });
  return people;
}

void send_missed_notice(FeatureContext& context, Outboxes& outboxes, const MissedNotice& notice) {
  sweep_missed_notices(context);
  context.local_rows().put(crdt::concat(kMissedRows, pack(notice.at), notice.user), pack(notice));
  queue_missed(context, outboxes, notice);
}

void resume_missed_notices(FeatureContext& context, Outboxes& outboxes) {
  for (const MissedNotice& notice : sweep_missed_notices(context))
    queue_missed(context, outboxes, notice);
}

void send_recovery_notice(FeatureContext& context, Outboxes& outboxes, const Recipient& recipient,
                          crdt::WallTime since) {
  // An outbox gives up a message after a day, so each period has its own.
  using Period = std::chrono::duration<std::int64_t, std::ratio<43'200>>;
  const crdt::WallTime at =
      since + std::chrono::floor<Period>(std::max(context.cluster_time(), since) - since);
  const Provider* provider = recipient.contact.provider;
  const auto compose = [&context, provider](const WasTold&) -> std::optional<NoticeContent> {
    if (!error_of_provider(context, *provider)) return std::nullopt;
    return NoticeContent{{"Pages reach you again", "An earlier page could not be delivered here."},
                         "/alerts/past?person=me"};
  };
  queue_notice(context, outboxes,
               {.kind = "recovery",
                .to = recipient.user,
                .via = Notice::Via::kAllContacts,
                .occasion = {at, crdt::request_id_of({"recovery", pack(at), recipient.user})},
                .expires = at + Period(1),
                .compose = compose,
                .only_by = provider});
}

}  // namespace slack::paging
