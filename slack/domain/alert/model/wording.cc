#include "slack/domain/alert/model/wording.h"

#include <algorithm>

#include "crdt/base/bytes.h"
#include "slack/base/markup/markup.h"
#include "slack/base/markup/mrkdwn.h"
#include "slack/base/text/ascii.h"
#include "slack/domain/alert/model/scope.h"
#include "slack/domain/incident/grammar/command.h"
#include "slack/domain/incident/render/phrases.h"

namespace slack::alerts {
namespace {

// Together, these keep an alert within one paragraph of a Slack message.
constexpr std::size_t kAlertNameCharsMax = 120;
constexpr std::size_t kSummaryCharsMax = 100;  // In a title.
constexpr std::size_t kAnnotationCharsMax = 400;
constexpr std::size_t kDetailCharsMax = 200;
constexpr std::size_t kLabelListCharsMax = 500;
constexpr std::size_t kAlertUrlBytesMax = 2000;  // A Prometheus link includes the whole query.

std::string_view summary_of(const Alert& alert) {
  const std::string_view summary = label_value(alert.annotations, "summary");
  return summary.empty() ? label_value(alert.annotations, "message") : summary;
}

// Grafana names all alerts about a failed query alike, and puts the rule's name in another label.
std::string full_name_of(const Alert& alert) {
  if (!alert.title.empty()) return alert.title;
  std::string name(label_value(alert.labels, "alertname"));
  const std::string_view rule = label_value(alert.labels, "rulename");
  if (rule.empty() || rule == name) return name;
  return name.append(name.empty() ? "" : " in ").append(rule);
}

// Returns "" unless `read` returns the same for all alerts.
template <class Read>
std::string_view shared_by(AlertList alerts, Read read) {
  const std::string_view first = read(*alerts.front());
  const auto agrees = [&](const Alert* alert) { return read(*alert) == first; };
  return std::ranges::all_of(alerts, agrees) ? first : std::string_view();
}

void append_part(std::string& text, std::string_view separator, std::string_view part) {
  if (!part.empty()) text.append(text.empty() ? "" : separator).append(part);
}

// Returns "" for anything but a web address.
std::string link_markup(const AlertLink& link) {
  const std::string scheme = to_lower(link.url.substr(0, link.url.find("://")));
  if ((scheme != "http" && scheme != "https") || scheme.size() == link.url.size()) return {};
  std::string url;
  for (const char c : link.url) {
    const bool safe = c > ' ' && c <= '~' && c != '<' && c != '>' && c != '|';
    url += safe ? std::string(1, c) : '%' + crdt::to_hex(std::string(1, c));
  }
  url = escape(url);
  return url.size() > kAlertUrlBytesMax ? "" : '<' + url + '|' + link.label + '>';
}

void add_labeled(std::string& text, std::string_view label, std::string_view plain) {
  if (!plain.empty())
    append_part(text, "\n", std::string(label) + inert_line(plain, kDetailCharsMax));
}

// "db-30" does not name "db-3".
bool names_place(std::string_view text, std::string_view place) {
  const auto is_within_name = [&](std::size_t at) {
    return at < text.size() && (is_letter(text[at]) || is_digit(text[at]) || text[at] == '-');
  };
  for (std::size_t at = 0; (at = text.find(place, at)) != text.npos; ++at) {
    if (place.empty() || (!is_within_name(at - 1) && !is_within_name(at + place.size())))
      return true;
  }
  return false;
}

// kube-state-metrics reports on other objects, so its own address and names say nothing.
std::string_view place_label(const Alert& alert, std::string_view label) {
  constexpr std::string_view kExporter = "kube-state-metrics";
  const auto is_exporter = [&](std::string_view text) { return text.contains(kExporter); };
  const std::string_view value = label_value(alert.labels, label);
  return is_exporter(label == "instance" ? label_value(alert.labels, "job") : value) ? "" : value;
}

// An alert about a pod also has the `instance` of the exporter that has seen it.
std::string_view target_of(const Alert& alert) {
  const std::string_view description = label_value(alert.annotations, "description");
  const auto is_mentioned = [&](std::string_view value) {
    return summary_of(alert).contains(value) || description.contains(value);
  };
  const std::string_view pod = label_value(alert.labels, "pod");
  if (!pod.empty() && is_mentioned(pod)) return pod;
  for (const std::string_view label : kTargetLabels) {
    if (const std::string_view value = place_label(alert, label); !value.empty()) return value;
  }
  return {};
}

std::string kind_of(const Alert& alert) {
  const std::string name = full_name_of(alert);
  return name.empty() ? "Unnamed alert" : name;
}

// A title goes on after it, so it has no final period.
std::string summary_line(const Alert& alert, std::size_t chars_max) {
  std::string_view summary = trim(summary_of(alert));
  if (summary.ends_with('.') && !summary.ends_with("..")) summary.remove_suffix(1);
  return inert_line(summary, chars_max);
}

// What the sender has written about the alert, without a summary that `headline` has.
std::string described(const Alert& alert, std::string_view headline = {}) {
  std::string text;
  const std::string_view description = label_value(alert.annotations, "description");
  if (alert.title.size() > kAlertNameCharsMax)
    append_part(text, "\n", inert_line(alert.title, kAnnotationCharsMax));
  if (!headline.contains(summary_line(alert, kAnnotationCharsMax)))
    append_part(text, "\n", inert_line(summary_of(alert), kAnnotationCharsMax));
  if (description != summary_of(alert))
    append_part(text, "\n", inert_line(description, kAnnotationCharsMax));
  add_labeled(text, "note: ", label_value(alert.annotations, "note"));
  add_labeled(text, "error: ", label_value(alert.annotations, "error"));
  add_labeled(text, "values: ", alert.values);
  return text;
}

std::string label_line(const Alert& alert, std::initializer_list<std::string_view> left_out) {
  std::string labels;
  for (const auto& [name, value] : alert.labels) {
    if (!std::ranges::contains(left_out, name))
      append_part(labels, ", ", crdt::concat(name, "=", value));
  }
  return inert_line(labels, kLabelListCharsMax);
}

}  // namespace

std::string inert_line(std::string_view plain, std::size_t chars_max) {
  std::string line = to_markup(escaped(plain, chars_max));
  std::ranges::replace(line, '\n', ' ');
  return line;
}

std::string group_title(const Labels& group_labels, AlertList alerts) {
  const std::string first = full_name_of(*alerts.front());
  const auto is_other = [&](const Alert* alert) { return full_name_of(*alert) != first; };
  std::string title = first.empty() ? "Alert" : first;
  if (std::ranges::any_of(alerts, is_other)) title += " and others";
  std::string scope;
  for (const auto& [name, value] : group_labels) {
    const bool in_title = name == "alertname" || name == "rulename";
    if (!in_title && name != "severity") append_part(scope, ", ", value);
  }
  // An event has no labels of a group. Zabbix's names, for one, do not say where.
  if (const std::string_view host = label_value(alerts.front()->labels, "host");
      !alerts.front()->title.empty() && scope.empty() && !names_place(title, host)) {
    append_part(title, " on ", host);
  }
  if (!scope.empty()) title += " (" + scope + ')';
  append_part(title, ": ", shared_by(alerts, summary_of));
  return inert_line(title, kTitleCharsMax);
}

Caption caption_of(const Alert& alert) {
  return {alert_name(alert), inert_line(kind_of(alert), kAlertNameCharsMax),
          summary_line(alert, kSummaryCharsMax)};
}

std::string alert_name(const Alert& alert) {
  std::string name = kind_of(alert);
  const std::string_view target = target_of(alert);
  if (!names_place(name.substr(0, kAlertNameCharsMax), target)) append_part(name, " on ", target);
  return inert_line(name, kAlertNameCharsMax);
}

std::string alert_text(const Alert& alert, std::string_view token) {
  std::string text = alert_name(alert);
  append_part(text, "\n", described(alert));
  append_part(text, "\n", "since " + absolute_time(alert.since.value_or(alert.id.start)));
  append_part(text, "\n", label_line(alert, {"alertname"}));
  for (const AlertLink& link : alert.links) append_part(text, "\n", link_markup(link));
  if (token != "operator") add_labeled(text, "sent by ", token);
  return text;
}

std::string alert_place(const Alert& alert) {
  const std::string name = plain_text(alert_name(alert));
  std::string places;
  for (const char* label :
       {"service", "instance", "pod", "node", "host", "namespace", "cluster", "env"}) {
    const std::string_view value = place_label(alert, label);
    if (!names_place(name, value)) append_part(places, ", ", value);
  }
  return places;
}

std::string page_text_of(const Alert& alert, std::string_view headline) {
  std::string text = described(alert, headline);
  if (text.empty() && summary_of(alert).empty()) {
    append_part(text, "\n", label_line(alert, {"alertname", "severity", "integration"}));
  } else {
    add_labeled(text, "Where: ", alert_place(alert));
  }
  for (const AlertLink& link : alert.links) append_part(text, "\n", link_markup(link));
  return text;
}

}  // namespace slack::alerts
