#include "slack/features/alerts/formats/sources.h"

#include "slack/base/json/json_reader.h"
#include "slack/base/text/typed_text.h"
#include "slack/features/alerts/formats/body.h"
#include "slack/features/alerts/formats/monitors.h"
#include "slack/features/alerts/formats/pager_formats.h"
#include "slack/features/alerts/mail/message.h"

namespace slack::alerts {
namespace {

bool sends_groups(std::string_view source) {
  return source == "alertmanager" || source == "grafana";
}

// Declared sources come first, then Muster's own format, and then the monitors.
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
  for (const auto& [name, monitor] : monitors()) {
    if (monitor.mapping.recognizes(reader)) return name;
  }
  return named;
}

crdt::Result<SentItem> read_sent_group(std::string_view source, std::string_view body) {
  auto payload = parse_payload(body);
  if (!payload) return payload.error();
  return SentItem{std::string(source), {}, *std::move(payload)};
}

crdt::Result<SentItem> read_sent_item(const Sources& sources, std::string_view named,
                                      const nlohmann::json& body) {
  if (!body.is_object()) return crdt::Error("expected an object");
  const std::string_view source = recognize_source(sources, named, body);
  if (sends_groups(source)) return read_sent_group(source, json_text(body));
  auto event = source == "pagerduty"  ? read_pagerduty_event(body)
               : source == "opsgenie" ? read_opsgenie_alert(body)
                                      : apply_mapping(*sources.find(source), body);
  if (!event) return event.error();
  event->is_also_generic = named == kGenericSource && source != named && body.contains("title");
  return SentItem{std::string(source), *std::move(event)};
}

SentBody read_sent_list(const Sources& sources, std::string_view named,
                        const nlohmann::json& list) {
  SentBody sent;
  for (std::size_t i = 0; i < std::min(list.size(), kListedEventsMax + 1); ++i) {
    auto item =
        i < kListedEventsMax
            ? read_sent_item(sources, named, list[i])
            : crdt::Error("a list can have " + std::to_string(kListedEventsMax) + " alerts");
    if (item) {
      sent.items.push_back(*std::move(item));
    } else if (sent.error.empty()) {
      sent.error = "$[" + std::to_string(i) + "]: " + item.error().message;
      sent.unread = json_text(list[i]);
    }
  }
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
  return sent;
}

}  // namespace

const Mapping* Sources::find(std::string_view source) const {
  if (const auto own = declared.find(source); own != declared.end()) return &own->second;
  const auto known = monitors().find(source);
  return known == monitors().end() ? nullptr : &known->second.mapping;
}

SentBody Sources::read(std::string_view source, std::string_view body) const {
  if (sends_groups(source)) return body_of_one(read_sent_group(source, body), body);
  if (source == kMailSource && !without_padding(body).starts_with('{'))
    return read_sent_mail(*this, body);
  const auto parsed = parse_sent_body(body);
  if (!parsed) return body_of_one(parsed.error(), body);
  return parsed->is_array() ? read_sent_list(*this, source, *parsed)
                            : body_of_one(read_sent_item(*this, source, *parsed), body);
}

}  // namespace slack::alerts
