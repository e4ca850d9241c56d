#include "slack/features/alerts/front/reception.h"

#include <algorithm>

#include "slack/base/text/ascii.h"
#include "slack/base/text/utf8.h"
#include "slack/domain/alert/collect.h"
#include "slack/domain/alert/service_status.h"
#include "slack/domain/incident/vocabulary/alert_source.h"
#include "slack/features/alerts/formats/salvage.h"
#include "slack/features/alerts/front/senders.h"
#include "slack/features/alerts/mail/recipients.h"
#include "slack/features/alerts/store/events.h"
#include "slack/features/alerts/store/groups.h"
#include "slack/features/alerts/store/unmatched.h"
#include "slack/runtime/feature/packed.h"

namespace slack::alerts {
namespace {

// For each token. The further ones of an hour share one alert, until someone answers it.
constexpr std::size_t kUnreadableAlertsPerHour = 3;
constexpr std::size_t kSamplesPerHour = 60;
constexpr std::size_t kQuotedBodyBytesMax = 500;
constexpr std::size_t kQuotedErrorBytesMax = 300;

// Its labels are unknown, so a private rule may apply if the body has the values that it asks for.
// A body that is too long to search, or that is not all text, may have any.
bool may_be_private(const Rules& rules, const SentBody& sent) {
  const std::string& body = sent.unread;
  if (body.size() > kEventBodyBytesMax || sent.has_other_bytes)
    return std::ranges::any_of(rules.rules, &Rule::is_private);
  const std::string text = to_lower(body);
  const auto may_hold = [&](const auto& condition) {
    // The body need not quote these: a severity has several names.
    return condition.first == "integration" || condition.first == "severity" ||
           std::ranges::any_of(condition.second, [&](const std::string& pattern) {
             return matches_pattern('*' + pattern + '*', text);
           });
  };
  return std::ranges::any_of(rules.rules, [&](const Rule& rule) {
    return rule.is_private && std::ranges::all_of(rule.match.patterns, may_hold);
  });
}

// Whether one domain is the other, or lies within it.
bool have_related_domains(const std::string& address, const std::string& other) {
  const std::string first = '.' + address.substr(address.find('@') + 1);
  const std::string second = '.' + other.substr(other.find('@') + 1);
  return first.ends_with(second) || second.ends_with(first);
}

AlertEvent event_for_unreadable(const Intake& intake, const UnreadableBody& body) {
  const std::string guess = body.may_be_private ? "" : guess_title(body.sample);
  AlertEvent event{
      .title =
          guess.empty() ? "Unreadable alert from " + intake.token : guess + " (unreadable alert)",
      .description = "Muster could not read this alert, so it will not resolve by itself. ",
      .labels = {{"alertname", "UnreadableAlert"}}};
  event.description +=
      body.may_be_private
          ? "It may be private. Look in the monitor."
          : "It says: " + to_valid_utf8(body.sample.substr(0, kQuotedBodyBytesMax)) +
                "\nThe error is: " + body.error;
  return event;
}

bool is_open_to_sharing(const Intake& intake, AlertRecord record) {
  collect(record, incidents_of(intake.recording.context), intake.config, intake.arrival());
  return record.firing() && record.state() == AlertState::kFiring &&
         record.latest_answer() == nullptr;
}

// Returns the key for a body beyond the limit. A further alert needs an answer to the one before,
// so they cannot flood anyone. A text that differs only in its numbers stays with its alert.
std::string shared_key_for(IntakeSetup& setup, const Intake& intake, const UnreadableBody& body) {
  const auto record_of = [&](const std::string& key) {
    return load_record(setup.context(), key_state_key(intake.recording.actor, intake.token, key));
  };
  const std::string of_hour = intake.service + "/more " +
                              std::to_string(body.at.time_since_epoch() / std::chrono::hours(1)) +
                              ' ';
  std::string own = of_hour + std::to_string(gist_of({.title = body.sample}));
  if (const auto known = record_of(own); known && !known->listings.empty()) return own;
  std::string& latest = setup.shared_key_of(intake.token, intake.service);
  const auto shared = record_of(latest);
  if (!latest.starts_with(of_hour) || !shared || !is_open_to_sharing(intake, *shared)) latest = own;
  return latest;
}

}  // namespace

std::string actor_of(const SentItem& item) {
  if (!item.group) return event_actor(item.source);
  return std::string(item.source == "grafana" ? kGrafanaActor : kAlertmanagerActor);
}

// An address such as support@ in Cc may name a service by chance, so tags come first.
std::set<std::string> services_addressed(const AlertConfig& config, const SentBody& sent,
                                         const std::string& otherwise) {
  std::set<std::string> tagged;
  std::set<std::string> plain;
  for (const std::string& address : sent.recipients) {
    const std::string name = config.renames.present_service(name_in_address(address));
    if (config.service(name) != nullptr)
      (address.find('+') < address.find('@') ? tagged : plain).insert(name);
  }
  // With several organizations, such an address may be another one's.
  const bool is_internal = std::ranges::all_of(sent.recipients, [&](const std::string& one) {
    return have_related_domains(one, sent.recipients.front());
  });
  if (plain.empty() || !is_internal) plain.insert(otherwise);
  return tagged.empty() ? plain : tagged;
}

SentItem item_for_service(SentItem item, const Intake& intake) {
  const oncall::Renames& renames = intake.config.renames;
  item.event.key += " for " + renames.first_service(renames.present_service(intake.service));
  return item;
}

crdt::Result<void> set_sender(Intake& intake, const SentItem& item) {
  intake.recording.actor = actor_of(item);
  const auto sender = item.group ? sender_for(intake, *item.group) : sender_for(intake, item.event);
  if (!sender) return sender.error();
  intake.token = *sender;
  return {};
}

crdt::Result<Receipt> receive_item(Intake& intake, const SentItem& item) {
  if (const auto set = set_sender(intake, item); !set) return set.error();
  if (!item.group) {
    auto receipt = receive_event(intake, item.event);
    if (receipt && receipt->action == IntakeAction::kUnmatched && !intake.recording.dry_run &&
        item.event.action == EventAction::kResolve && !item.event.is_guessed)
      note_unmatched_resolution(intake, item.event);
    return receipt;
  }
  for (GroupReceiver receiver(*item.group);;) {
    const auto part = receiver.next_part(intake);
    if (!part) return part.error();
    if (const std::optional<Receipt>& receipt = *part) return *receipt;
  }
}

crdt::Result<std::string> receive_unreadable(IntakeSetup& setup, Intake intake,
                                             const SentBody& sent,
                                             const std::vector<std::string>& secrets) {
  UnreadableBody body{
      intake.arrival(),
      to_valid_utf8(sample_of_body(sent.error, secrets).substr(0, kQuotedErrorBytesMax)),
      sample_of_body(sent.unread, secrets), may_be_private(intake.config.rules, sent)};
  AlertEvent event = event_for_unreadable(intake, body);
  // An answer to one body must not cover a different one.
  event.key = to_string(crdt::request_id_of({intake.service, sent.unread}));
  intake.recording.actor = event_actor(oncall::kUnreadableSource);
  intake.allowance = &setup.allowance_of("unreadable " + intake.token, kUnreadableAlertsPerHour);
  auto receipt = receive_event(intake, event);
  if (std::exchange(intake.allowance, nullptr)->refused > 0) {
    event.key = shared_key_for(setup, intake, body);
    event.title = "More unreadable alerts from " + intake.token;
    receipt = receive_event(intake, event);
  }
  if (!receipt) return receipt.error();
  body.alert = alert_id(key_state_key(intake.recording.actor, intake.token, event.key));
  Allowance& samples = setup.allowance_of("sample " + intake.token, kSamplesPerHour);
  if (!intake.service.empty() && samples.left >= 1) {
    --samples.left;
    setup.context().update(status_key_of(intake.config.renames.first_service(
                               intake.config.renames.present_service(intake.service))),
                           body.at,
                           [&](crdt::Edit& edit) { edit.write(kUnreadableBodyPath, pack(body)); });
  }
  return body.alert;
}

}  // namespace slack::alerts
