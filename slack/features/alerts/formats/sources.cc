#include "slack/features/alerts/formats/sources.h"

#include "slack/base/json/json_reader.h"
#include "slack/base/text/ascii.h"
#include "slack/base/text/typed_text.h"
#include "slack/features/alerts/formats/body.h"
#include "slack/features/alerts/formats/mail_event.h"
#include "slack/features/alerts/formats/pager_formats.h"
#include "slack/features/alerts/mail/message.h"

namespace slack::alerts {
namespace {

bool sends_groups(std::string_view source) {
  return source == "alertmanager" || source == "grafana";
}

bool sends_titled_events(std::string_view source) {
  return source == "datadog" || source == "grafana-legacy" || source == "grafana-oncall" ||
         source == "new-relic";
}

// Declared sources come first, then Muster's own format, and then the monitors. A script can add
// any field to its body, so a body with a title is its own unless the monitor sends titles too.
std::string_view recognize_source(const Sources& sources, std::string_view named,
                                  const nlohmann::json& body) {
  if (named != kGenericSource && named != kMailSource) return named;
  BodyReader reader(body);
  for (const auto& [name, mapping] : sources.declared) {
    if (mapping.recognizes(reader)) return name;
  }
  if (named == kMailSource || sources.declared.contains(named) ||
      sources.find(named)->recognizes(reader))
    return named;
  const bool has_title = !scalar_text(reader.find("title")).empty();
  for (const auto& [name, monitor] : monitors()) {
    const bool is_group =
        sends_groups(name) && (body.contains("groupKey") || body.contains("groupLabels"));
    const bool needs_title_test = has_title && !is_group && !sends_titled_events(name);
    if (needs_title_test ? monitor.mapping.recognizes_by_title(reader)
                         : monitor.mapping.recognizes(reader))
      return name;
  }
  return named;
}

crdt::Result<SentItem> read_sent_group(std::string_view source, std::string_view body) {
  auto payload = parse_payload(body);
  if (!payload) return payload.error();
  return SentItem{std::string(source), {}, *std::move(payload)};
}

crdt::Result<AlertEvent> read_sent_event(const Sources& sources, std::string_view source,
                                         const nlohmann::json& body) {
  if (source == "pagerduty") return read_pagerduty_event(body);
  if (source == "opsgenie") return read_opsgenie_alert(body);
  const auto declared = sources.declared.find(source);
  if (declared == sources.declared.end())
    return source == kMailSource ? read_mail_event(body)
                                 : monitors().find(source)->second.read(body);
  auto event = apply_mapping(declared->second, body);
  if (event && source == kMailSource) event->has_own_key = false;
  return event;
}

crdt::Result<SentItem> read_sent_item(const Sources& sources, std::string_view named,
                                      const nlohmann::json& given) {
  if (!given.is_object()) return crdt::Error("expected an object");
  const nlohmann::json mail = named == kMailSource ? with_subject_parts(given) : nullptr;
  const nlohmann::json& body = mail.is_null() ? given : mail;
  std::string_view source = recognize_source(sources, named, body);
  if (sends_groups(source)) return read_sent_group(source, json_text(body));
  auto event = read_sent_event(sources, source, body);
  if (!event) return event.error();
  if (!sources.declared.contains(source) && monitors().find(source)->second.is_generic)
    source = named;
  event->is_also_generic = named == kGenericSource && source != named && body.contains("title");
  return SentItem{std::string(source), *std::move(event)};
}

// A script fires with {"title": "Down", "state": "alerting"}, which fits a monitor. It resolves by
// adding a status, which makes the body Muster's own. Such a resolution also ends the alert that
// the body would raise without its status.
void add_sent_item(const Sources& sources, SentItem item, const nlohmann::json& body,
                   SentBody& sent) {
  const bool is_own_resolution =
      item.source == kGenericSource && item.event.action == EventAction::kResolve;
  sent.items.push_back(std::move(item));
  if (!is_own_resolution) return;
  nlohmann::json trigger = nlohmann::json::object();
  for (const auto& field : body.items()) {
    if (!equal_ignoring_case(trim(field.key()), "status")) trigger[field.key()] = field.value();
  }
  auto other = read_sent_item(sources, kGenericSource, trigger);
  if (!other || !sends_titled_events(other->source)) return;
  sent.items.back().event.is_guessed = other->event.is_guessed = true;
  other->event.action = EventAction::kResolve;
  other->event.failing_since.reset();
  sent.items.push_back(*std::move(other));
}

SentBody read_sent_list(const Sources& sources, std::string_view named,
                        const nlohmann::json& list) {
  SentBody sent;
  nlohmann::json unread = nlohmann::json::array();
  for (std::size_t i = 0; i < list.size(); ++i) {
    auto item =
        i < kListedEventsMax
            ? read_sent_item(sources, named, list[i])
            : crdt::Error("a list can have " + std::to_string(kListedEventsMax) + " alerts");
    if (item) {
      add_sent_item(sources, *std::move(item), list[i], sent);
      continue;
    }
    if (unread.empty()) sent.error = "$[" + std::to_string(i) + "]: " + item.error().message;
    unread.push_back(list[i]);
  }
  if (unread.size() > 1)
    sent.error += "; in all, " + std::to_string(unread.size()) + " items could not be read";
  if (!unread.empty()) sent.unread = json_text(unread.size() > 1 ? unread : unread.front());
  return sent;
}

SentBody body_of_one(crdt::Result<SentItem> item, std::string_view body) {
  if (!item) return {.error = item.error().message, .unread = std::string(body)};
  SentBody sent;
  sent.items.push_back(*std::move(item));
  return sent;
}

SentBody read_sent_mail(const Sources& sources, std::string_view body) {
  const auto mail = read_mail(body);
  if (!mail) return body_of_one(mail.error(), body);
  if (mail->is_own) return {};
  SentBody sent =
      body_of_one(read_sent_item(sources, kMailSource, mail->fields), json_text(mail->fields));
  sent.recipients = mail->recipients;
  sent.has_other_bytes = mail->has_other_bytes;
  sent.from = string_at(mail->fields, "from");
  if (mail->is_automatic_reply) make_quiet(sent, "It is an automatic reply");
  return sent;
}

}  // namespace

void make_quiet(SentBody& sent, const std::string& reason) {
  for (SentItem& item : sent.items) {
    AlertEvent& event = item.event;
    event.key.insert(0, "quiet ");
    event.severity = "info";
    event.note = reason + ", so it is quiet.";
    event.is_guessed = true;
  }
}

const Mapping* Sources::find(std::string_view source) const {
  if (const auto own = declared.find(source); own != declared.end()) return &own->second;
  const auto known = monitors().find(source);
  return known == monitors().end() || known->second.only_mails() ? nullptr : &known->second.mapping;
}

SentBody Sources::read(std::string_view source, std::string_view body) const {
  if (sends_groups(source)) return body_of_one(read_sent_group(source, body), body);
  if (source == kMailSource && !without_padding(body).starts_with('{'))
    return read_sent_mail(*this, body);
  const auto parsed = parse_sent_body(body);
  if (!parsed) return body_of_one(parsed.error(), body);
  if (parsed->is_array()) return read_sent_list(*this, source, *parsed);
  auto item = read_sent_item(*this, source, *parsed);
  if (!item) return body_of_one(item.error(), body);
  SentBody sent;
  add_sent_item(*this, *std::move(item), *parsed, sent);
  return sent;
}

}  // namespace slack::alerts
