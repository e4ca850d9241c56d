#include "slack/features/alerts/formats/mail_event.h"

#include <re2/re2.h>
#include <nlohmann/json.hpp>
#include <set>
#include <utility>

#include "slack/features/alerts/formats/monitors.h"
#include "slack/features/alerts/formats/states.h"

namespace slack::alerts {
namespace {

const MailFormat* format_of_mail(BodyReader& reader) {
  for (const auto& [name, monitor] : monitors()) {
    if (monitor.mail && monitor.mail->mapping.recognizes(reader)) return &*monitor.mail;
  }
  return nullptr;
}

std::vector<std::string> mailed_members(const MailFormat& format, BodyReader& reader) {
  if (!format.member) return {};
  const std::string list = reader.read(format.members, BodyReader::Length::kWhole);
  std::set<std::string> members;
  re2::StringPiece unread(list);
  for (std::string one; re2::RE2::FindAndConsume(&unread, *format.member, &one);)
    members.insert(one);
  return {members.begin(), members.end()};
}

}  // namespace

nlohmann::json with_subject_parts(nlohmann::json fields) {
  SubjectParts parts = split_subject(BodyReader(fields).read(FieldRule{{"${subject}"}}));
  fields["sent_subject"] = std::move(parts.whole);
  fields["state"] = std::move(parts.state);
  fields["topic"] = std::move(parts.topic);
  return fields;
}

crdt::Result<AlertEvent> read_mail_event(const nlohmann::json& fields) {
  BodyReader reader(fields);
  const Monitor& any = monitors().find(kMailSource)->second;
  const MailFormat* format = format_of_mail(reader);
  auto event = apply_mapping(format == nullptr ? any.mapping : format->mapping, fields);
  if (!event) return event;
  // Each address has keys of its own. A key that Muster has made has the label `from` in it.
  if (event->has_own_key) event->key.insert(0, reader.read(FieldRule{{"${from}", "nobody"}}) + ' ');
  event->has_own_key &= format != nullptr;
  if (format != nullptr) event->members = mailed_members(*format, reader);
  return event;
}

}  // namespace slack::alerts
