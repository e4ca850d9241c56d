#include "slack/domain/incident/render/phrases.h"

#include <algorithm>

#include "slack/base/ids/person_id.h"
#include "slack/base/ids/slack_id.h"
#include "slack/base/markup/markup.h"
#include "slack/base/markup/mrkdwn.h"
#include "slack/base/text/ascii.h"
#include "slack/base/text/calendar.h"
#include "slack/base/text/typed_text.h"
#include "slack/domain/incident/grammar/command.h"
#include "slack/domain/incident/model/incident.h"

namespace slack::incident {
namespace {

constexpr std::size_t kWordCharsMax = 80;  // Of a name or a status. Slack's limit for names.

}  // namespace

std::string count_of(std::size_t count, std::string_view noun) {
  return std::to_string(count) + ' ' + std::string(noun) + (count == 1 ? "" : "s");
}

std::string listed(const std::vector<std::string>& items) {
  std::string out;
  for (std::size_t i = 0; i < items.size(); ++i) {
    if (i > 0) out += i + 1 == items.size() ? " and " : ", ";
    out += items[i];
  }
  return out;
}

std::string listed_some(std::vector<std::string> names, std::size_t total) {
  if (total > names.size()) names.push_back(std::to_string(total - names.size()) + " more");
  return listed(names);
}

std::string capitalized(std::string text) {
  if (!text.empty() && is_lower(text.front())) text.front() += 'A' - 'a';
  return text;
}

std::string escaped(std::string_view plain, std::size_t chars_max) {
  std::string out;
  append_escaped_cut(out, plain, chars_max);
  return out;
}

std::string passage(std::string_view markup, std::size_t shown_max) {
  constexpr std::size_t kLinkCharsMax = 800;  // Room for a dashboard's address.
  return shorten(markup, shown_max, shown_max + kLinkCharsMax);
}

std::string excerpt(std::string_view markup, std::size_t shown_max) {
  std::string out = passage(markup, shown_max);
  std::ranges::replace(out, '\n', ' ');
  return out;
}

std::string in_quotes(std::string_view markup, std::size_t shown_max) {
  return "“" + excerpt(markup, shown_max) + "”";
}

std::string mention(std::string_view user) {
  if (user.empty()) return "someone";
  return is_slack_id(user) ? PersonId(user).mention() : escaped(user, kWordCharsMax);
}

std::string channel_mention(std::string_view channel) {
  return is_slack_id(channel) ? "<#" + std::string(channel) + '>' : "its channel";
}

std::string typed(std::string_view command_name, std::string_view text) {
  return '`' + escaped(command_name, kWordCharsMax) + ' ' + std::string(text) + '`';
}

std::string utc_text(crdt::WallTime time) {
  std::string text = timestamp_text(time);
  text.pop_back();
  text[text.find('T')] = ' ';
  return text;
}

std::string local_time(crdt::WallTime time, std::string_view format) {
  const TimePrecision precision =
      format.ends_with("_secs}") ? TimePrecision::kSeconds : TimePrecision::kMinutes;
  return crdt::concat("<!date^", std::to_string(unix_seconds(time)), "^", format, "|",
                      absolute_time(time, precision), ">");
}

std::string with_slack_times(std::string_view markup) {
  std::string out;
  while (!markup.empty()) {
    // A link's label cannot hold a time of Slack's.
    const std::size_t open = std::min(markup.find('<'), markup.size());
    const std::size_t end = std::min(markup.find('>', open), markup.size() - 1) + 1;
    out += rewrite_times(markup.substr(0, open),
                         [](crdt::WallTime time, TimePrecision) { return local_time(time); });
    out += markup.substr(open, end - open);
    markup.remove_prefix(end);
  }
  return out;
}

std::string mark_phrase(std::string_view value) {
  const Mark mark = Mark::from_value(value);
  if (mark.kind == kDuplicate) {
    return "a duplicate of " + (mark.channel.empty()
                                    ? escaped(mark.original, kWordCharsMax)
                                    : "an incident in " + channel_mention(mark.channel));
  }
  if (mark.kind == kFalseAlarm) return "a false alarm";
  return mark.kind.empty() ? "real" : "a drill";
}

std::string due_phrase(std::string_view date) {
  const auto day = parse_date(date);
  return day ? shown_day(*day) : escaped(date, kWordCharsMax);
}

std::string value_phrase(const FieldId& id, std::string_view value, const Settings& settings) {
  using enum FieldKind;
  if (id.kind == kStatus) return '!' + escaped(value, kWordCharsMax);
  if (id.kind == kAssignee)
    return mention(id.subject) + (value == kOn ? " assigned" : " unassigned");
  if (id.kind == kLead || id.kind == kRole) return value.empty() ? "nobody" : mention(value);
  if (id.kind == kMark) return mark_phrase(value);
  if (value.empty()) return "none";
  if (id.kind == kCall) return is_web_address(value) ? '<' + escape(value) + '>' : "none";
  if (is_correction(id.kind)) return absolute_time(parse_rfc3339(value).value_or(crdt::WallTime()));
  if (id.kind == kSeverity) return escaped(settings.severity_label(value), kWordCharsMax);
  if (id.kind == kLabel) return excerpt(value, kWordCharsMax);
  if (id.kind == kReview && value == kInReview) return "in review";
  if (id.kind == kService || id.kind == kPhase || id.kind == kDue || id.kind == kReview)
    return escaped(value, kWordCharsMax);
  if (id.kind == kText || id.kind == kTitle || id.kind == kUpdate || id.kind == kSection) {
    std::string text = shorten(value, 120, 250);
    std::ranges::replace(text, '\n', ' ');
    return "“" + text + "”";
  }
  return value == kOff ? "off" : "on";
}

std::string field_phrase(const FieldId& id, std::string_view label) {
  using enum FieldKind;
  if (id.kind == kDue) return "The due date of #" + std::string(label);
  if (!id.task.empty()) return '#' + std::string(label);
  if (id.kind == kRole) return "The " + escaped(id.subject, kWordCharsMax) + " role";
  if (id.kind == kSection) return "The postmortem's " + escaped(id.subject, kWordCharsMax);
  if (id.kind == kReview) return "The postmortem";
  if (id.kind == kKeyEvent) return "That key event";
  if (id.kind == kTitle) return "The title";
  if (id.kind == kSeverity) return "The severity";
  if (id.kind == kLead) return "The lead";
  if (id.kind == kCall) return "The call";
  if (id.kind == kService) return "The service";
  if (id.kind == kLabel) return "The label " + escaped(id.subject, kWordCharsMax);
  if (id.kind == kPhase) return "The phase";
  if (id.kind == kUpdate) return "The status update";
  if (id.kind == kSnooze) return "The snooze";
  if (id.kind == kStarted) return "The start";
  if (id.kind == kDetected) return "The time of detection";
  if (id.kind == kResolvedAt) return "The time of resolution";
  return "The incident";
}

}  // namespace slack::incident
