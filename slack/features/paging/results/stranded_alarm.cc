#include "slack/features/paging/results/stranded_alarm.h"

#include "slack/base/markup/mrkdwn.h"
#include "slack/domain/alert/model/self_alerts.h"
#include "slack/features/paging/send/transmit.h"

namespace slack::paging {
namespace {

constexpr const char* kReadOnlyCode = "read-only";
constexpr std::chrono::minutes kAlarmRetriedEvery{2};
constexpr std::chrono::hours kAlarmRepeatedEvery{1};

}  // namespace

crdt::Instant StrandedAlarm::tick() {
  const crdt::Instant now = context_.now().steady;
  if (now < review_at_) return review_at_;
  review_at_ = now + kAlarmRetriedEvery;
  const alerts::AlertConfig* config = watch_.config();
  if (config == nullptr) return review_at_;
  const alerts::Routing routing =
      alerts::route_self_alert(*config, {{"integration", alerts::kSelfService},
                                         {"finding", kReadOnlyCode},
                                         {"severity", alerts::kUrgentSelfSeverity}});
  OnCallSetup setup(context_);
  for (const std::string& user : alerts::first_to_hear(context_, *config, routing)) {
    for (const Contact& contact : setup.contacts_for_page(user, false)) ring(user, contact);
  }
  return review_at_;
}

void StrandedAlarm::ring(const std::string& user, const Contact& contact) {
  const Recipient recipient{user, contact};
  const std::string route = recipient.route();
  const crdt::Instant now = context_.now().steady;
  if (now < repeat_at_.try_emplace(route, now).first->second || !can_send(context_, contact))
    return;
  const NoticeContent content{
      .markup = {"Muster refuses all alerts, because the disk of " +
                     escape(context_.peer_names().front()) + " is full or failing",
                 "Free space there, and watch your monitors until then. This message needs no "
                 "answer. It repeats every hour until the peer can write again."},
      .console_path = "/",
      .is_urgent = true};
  transmit_notice(context_, to_string(context_.unique_id()), recipient, kReadOnlyCode, content,
                  [this, route, now](const SendResult& result) {
                    if (result.error.empty() || result.permanent)
                      repeat_at_[route] = now + kAlarmRepeatedEvery;
                    if (!result.error.empty())
                      context_.warn("the alarm about the store was not sent: " + result.error);
                  });
}

}  // namespace slack::paging
