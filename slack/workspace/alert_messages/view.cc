#include "slack/workspace/alert_messages/view.h"

#include <algorithm>
#include <map>
#include <set>

#include "slack/base/json/json_reader.h"
#include "slack/base/markup/mrkdwn.h"
#include "slack/base/text/base64.h"
#include "slack/domain/alert/model/headline.h"
#include "slack/domain/incident/model/audience.h"
#include "slack/domain/incident/render/phrases.h"
#include "slack/domain/oncall/names.h"
#include "slack/domain/oncall/service.h"
#include "slack/workspace/outbound/block_kit.h"
#include "slack/workspace/view/message.h"

namespace slack::alert_messages {
namespace {

using alerts::Attention;

constexpr std::size_t kAlertsListedMax = 10;
constexpr std::size_t kStatesListedMax = 5;  // The same for incidents, and for people in a line.

const alerts::Alert& sent_of(const AssessedAlert& one) {
  return one.alert->record.details.value().alert;
}

std::string severity_of(const AssessedAlert& one, const Settings& settings) {
  const std::string& severity = one.alert->routing.severity;
  return severity.empty() ? "" : settings.severity_label(severity);
}

std::vector<alerts::CaptionedAlert> captions_of(const AssessedAlerts& all) {
  std::vector<alerts::CaptionedAlert> shown;
  shown.reserve(all.size());
  for (const AssessedAlert& one : all) shown.push_back({&one.alert->caption, &sent_of(one).labels});
  return shown;
}

alerts::Headline headline_of(const AssessedAlerts& all, const AssessedAlerts& namesakes = {}) {
  return alerts::headline_of(captions_of(all), all.size(), captions_of(namesakes));
}

std::string title_of(FeatureContext& context, const AssessedAlerts& all,
                     const AssessedAlerts& namesakes, const Settings& settings) {
  const AssessedAlert& worst = *std::ranges::min_element(all, {}, [&](const AssessedAlert& one) {
    return settings.severity_position(one.alert->routing.severity);
  });
  users::SharedReader reader(users::view_of(context));
  return alerts::page_title(
      severity_of(worst, settings),
      oncall::display_name(reader, oncall::kServiceKeys, worst.alert->routing.service),
      headline_of(all, namesakes).text);
}

std::string silence_text(const alerts::Silence& silence) {
  using enum alerts::Silence::Reason;
  const std::string by = silence.by.empty() ? "" : " by " + mention(silence.by);
  const std::string entry = silence.entry.empty() ? "" : " (" + escape(silence.entry) + ')';
  const crdt::WallTime end = silence.until.value_or(crdt::WallTime::max());
  const std::string until = end == crdt::WallTime::max() ? "" : " until " + local_time(end);
  switch (silence.reason) {
    case kAcknowledged:
      return "Acknowledged" + by + until;
    case kSnoozed:
      return "Snoozed" + by + until;
    case kClosed:
      return "Closed" + by + ", but still reported. Muted" + until;
    case kMaintenance:
      return "Held for maintenance" + by + entry + until;
    case kDelay:
      if (silence.entry.starts_with("services/")) return "Waits for its group's next page" + until;
      return "Waits for its policy's delay" + entry + until;
    case kHours:
      return "Waits for its service's hours" + until;
    case kNotUrgent:
      return "Not urgent, so it wakes nobody unless its severity rises";
    case kConfigured:
      return "Pages nobody until the configuration" + entry + " changes";
    case kSender:
      return "No longer listed by its monitor, where it may be silenced or inhibited";
    case kNextReport:
      return "Pages when its monitor reports it again";
    case kStale:
      break;
  }
  return "Stale: it pages nobody until it is reported again. Whoever is on call should close it "
         "if the problem is over.";
}

// Returns "" for an alert that does not fire.
std::string state_of(const AssessedAlert& one) {
  const alerts::Assessment& now = one.assessment;
  if (now.silence) return silence_text(*now.silence);
  if (now.attention == Attention::kNone) return "";
  const std::set<std::string> paged = people_paged(now);
  std::vector<std::string> names;
  for (const std::string& user : paged) {
    if (names.size() < kStatesListedMax) names.push_back(mention(user));
  }
  const std::string people = paged.empty() ? "" : listed_some(std::move(names), paged.size());
  if (now.attention == Attention::kEscalating)
    return people.empty() ? "About to page" : "Paging " + people;
  return people.empty() ? "Nobody has answered" : "No answer from " + people;
}

void write_states(ReplyBuilder& out, const AssessedAlerts& firing) {
  std::map<std::string, std::size_t> counts;
  for (const AssessedAlert& one : firing) {
    std::string state = state_of(one);
    if (!state.empty() && (counts.size() < kStatesListedMax || counts.contains(state)))
      ++counts[std::move(state)];
  }
  for (const auto& [state, count] : counts)
    out.line(state + (count == firing.size() ? "" : " (" + count_of(count, "alert") + ')'));
}

void write_incidents(ReplyBuilder& out, FeatureContext& context, const alerts::Moment& moment,
                     const AssessedAlerts& all) {
  std::set<ChannelId> incidents;
  for (const AssessedAlert& one : all) {
    const Home& home = moment.incident(one.alert->record.current().incident).id;
    if (!home.is_service() && incidents.size() < kStatesListedMax)
      incidents.insert(home.as_incident());
  }
  for (const ChannelId& id : incidents) {
    const auto document = context.copy_of(id.incident_key());
    const auto channel = document ? read_incident(*document, id).channel : std::nullopt;
    out.line(channel && privacy_of(context, id) == Privacy::kPublic
                 ? "The incident is in " + channel_mention(channel->channel) + '.'
                 : "There is an incident.");
  }
}

void write_alerts(ReplyBuilder& out, const AssessedAlerts& firing, const Settings& settings) {
  if (firing.size() == 1) {
    const std::string& text = firing.front().alert->text;  // Its first line is the name.
    if (const std::size_t end = text.find('\n'); end != text.npos)
      out.line(with_slack_times(text.substr(end + 1)));
    return;
  }
  const std::vector<std::string> names = headline_of(firing).names;
  for (std::size_t i = 0; i < std::min(firing.size(), kAlertsListedMax); ++i)
    out.line("• " + alerts::page_title(severity_of(firing[i], settings), "", names[i]));
  if (firing.size() > kAlertsListedMax)
    out.line("and " + std::to_string(firing.size() - kAlertsListedMax) + " more");
}

nlohmann::json buttons_for(const std::string& topic, const AssessedAlerts& firing) {
  AlertPress press{"", topic, ""};
  bool is_unacknowledged = false;
  bool has_no_incident = false;
  bool are_all_stale = true;
  bool can_renew = false;
  for (std::size_t i = 0; i < std::min(firing.size(), kMembersMax); ++i) {
    const auto& [alert, now] = firing[i];
    press.stamps += stamp_of(alert->record, alert->routing.severity);
    is_unacknowledged |= now.attention > Attention::kAcknowledged;
    const std::optional<alerts::Silence>& silence = now.silence;
    are_all_stale &= silence && silence->reason == alerts::Silence::Reason::kStale;
    can_renew |= now.attention == Attention::kAcknowledged && now.until.has_value();
    has_no_incident |= alert->record.current().home().is_service();
  }
  nlohmann::json buttons = nlohmann::json::array();
  const auto add = [&](std::string_view label, std::string_view command) {
    press.command = command;
    buttons.push_back(
        kit::button(label, crdt::concat(kAlertActionPrefix, command.substr(0, command.find(' ')))));
    buttons.back()["value"] = press.encode();
  };
  if (is_unacknowledged) {
    add("Acknowledge", "ack");
    buttons.back()["style"] = "primary";
    add("Snooze 30 min", "snooze 30m");
  } else if (can_renew) {
    add("Renew", "ack");
  }
  if (has_no_incident) {
    if (are_all_stale) add("Close", "close");
    add("Declare incident", "declare");
    add("Attach to incident", kChooseIncident);
  }
  return buttons;
}

void write_closers(ReplyBuilder& out, const AssessedAlerts& members) {
  std::set<std::string> closers;
  for (const AssessedAlert& one : members) {
    const alerts::AlertRecord& record = one.alert->record;
    if (record.firing() || record.end.closed_by.empty() || closers.size() == kStatesListedMax)
      continue;
    closers.insert(record.end.closed_by);
  }
  for (const std::string& by : closers) {
    out.line(by == kPagerActor ? "Closed by Muster, because its monitor no longer reported it."
                               : "Closed by " + mention(by) + '.');
  }
}

}  // namespace

std::string AlertPress::encode() const {
  return command + ':' + topic + ':' + to_base64url(stamps);
}

std::optional<AlertPress> AlertPress::decode(std::string_view value) {
  const std::size_t first = value.find(':');
  const std::size_t last = value.rfind(':');
  if (first == last) return std::nullopt;
  return AlertPress{std::string(value.substr(0, first)),
                    std::string(value.substr(first + 1, last - first - 1)),
                    from_base64url(value.substr(last + 1))};
}

bool AlertPress::has(std::string_view stamp) const {
  for (std::size_t at = 0; at < stamps.size(); at += kStampBytes) {
    if (stamps.compare(at, kStampBytes, stamp) == 0) return true;
  }
  return false;
}

MessageText draw_firing(FeatureContext& context, const alerts::Moment& moment,
                        const std::string& topic, const AssessedAlerts& firing, std::size_t total,
                        const AssessedAlerts& namesakes) {
  const Settings& settings = moment.around().config.settings;
  const bool is_summary = topic == kSummaryTopic;
  ReplyBuilder out;
  out.line("🔴 " + (is_summary ? "Too many alerts for a message each: " +
                                     std::to_string(firing.size()) + " more firing"
                               : title_of(context, firing, namesakes, settings)));
  if (is_summary && firing.size() == 1) out.line(title_of(context, firing, namesakes, settings));
  if (!is_summary && total > 1)
    out.line(std::to_string(firing.size()) + " of " + count_of(total, "alert") + " firing");
  write_alerts(out, firing, settings);
  write_states(out, firing);
  write_incidents(out, context, moment, firing);
  if (firing.size() > kMembersMax)
    out.footer("The buttons take " + count_of(kMembersMax, "alert") + " at a time.");
  const Message message = to_message(out.finish());
  nlohmann::json blocks = kit::message_blocks(message.blocks);
  if (nlohmann::json buttons = buttons_for(topic, firing); !buttons.empty())
    blocks.push_back(kit::actions(std::move(buttons)));
  return {message.fallback, json_text(blocks)};
}

MessageText draw_ended(FeatureContext& context, const alerts::Moment& moment,
                       const std::string& topic, const AssessedAlerts& members,
                       const AssessedAlerts& namesakes) {
  const auto has = [&](alerts::AlertState state) {
    return std::ranges::any_of(
        members, [&](const AssessedAlert& one) { return one.assessment.state == state; });
  };
  const std::string verdict = has(alerts::AlertState::kFiring)   ? "No longer shown here"
                              : has(alerts::AlertState::kClosed) ? "✅ Closed"
                                                                 : "✅ Resolved";
  ReplyBuilder out;
  out.line(verdict + " · " +
           (topic == kSummaryTopic
                ? "The alerts that had no message of their own"
                : title_of(context, members, namesakes, moment.around().config.settings)));
  write_closers(out, members);
  write_incidents(out, context, moment, members);
  const Message message = to_message(out.finish());
  return {message.fallback, to_json(message.blocks)};
}

}  // namespace slack::alert_messages
