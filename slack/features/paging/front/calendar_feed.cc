#include "slack/features/paging/front/calendar_feed.h"

#include <openssl/crypto.h>

#include <algorithm>
#include <nlohmann/json.hpp>

#include "slack/base/ids/person_id.h"
#include "slack/base/text/calendar.h"
#include "slack/base/text/typed_text.h"
#include "slack/base/text/utf8.h"
#include "slack/domain/incident/render/phrases.h"
#include "slack/domain/oncall/duties.h"
#include "slack/domain/oncall/lifetimes.h"
#include "slack/domain/oncall/past.h"
#include "slack/features/paging/front/contact_api.h"
#include "slack/features/paging/send/tickets.h"

namespace slack::paging {
namespace {

constexpr std::size_t kCalendarLineBytesMax = 75;
constexpr std::chrono::days kFeedLooksBack{35};

std::string calendar_time(crdt::WallTime time) {
  std::string text = timestamp_text(time);
  std::erase_if(text, [](char c) { return c == '-' || c == ':'; });
  return text;
}

// In the person's document. Each lifetime has a secret of its own.
std::string feed_secret_path(std::uint32_t lifetime) {
  return lifetime == 0 ? "feed" : "feed" + std::to_string(lifetime);
}

// Returns "" unless the token is "<user>.<secret>" of an active person.
std::string feed_owner(const OnCallRequest& call) {
  const std::string_view token = call.request.query.at("t");
  const std::string user(token.substr(0, token.find('.')));
  if (!PersonId(user).is_person() || user.size() == token.size()) return "";
  const std::string_view secret = token.substr(user.size() + 1);
  const auto document = call.context.copy_of(person_key(user));
  const auto matches = [&](const crdt::Leaf& leaf) {
    return leaf.value.size() == secret.size() &&
           CRYPTO_memcmp(leaf.value.data(), secret.data(), secret.size()) == 0;
  };
  const auto lifetime = lifetime_of(call.setup.peer(), user);
  const bool valid = document && lifetime &&
                     std::ranges::any_of(document->at(feed_secret_path(*lifetime)), matches);
  return valid && call.setup.admits(user) && !call.setup.is_deactivated(user)
             ? call.setup.people().id_of(user)
             : "";
}

// Events are single and in UTC, because calendars disagree about rules and zones.
std::string duty_events(const OnCallRequest& call, const Duties& duties, bool are_own) {
  const crdt::WallTime today = std::chrono::floor<std::chrono::days>(call.setup.peer().now);
  std::string events;
  for (const Duty& duty : duties) {
    if (duty.kind == Duty::Kind::kStep) continue;
    const std::string start = calendar_time(duty.start);
    const std::string name =
        duty.kind == Duty::Kind::kShift ? duty.entry : duty.entry + std::string(kNextInRotation);
    events += "BEGIN:VEVENT\r\n" +
              calendar_line("UID", to_string(crdt::request_id_of({name, duty.person, start})));
    events += calendar_line("DTSTAMP", calendar_time(today)) + calendar_line("DTSTART", start);
    events += calendar_line("DTEND", calendar_time(duty.end));
    const std::string text = duty_text(call.setup, duty);
    events += calendar_line(
        "SUMMARY", are_own ? capitalized(text) : call.setup.label(duty.person) + ' ' + text);
    events += "TRANSP:TRANSPARENT\r\nEND:VEVENT\r\n";
  }
  return events;
}

RouteResponse change_calendar_address(const OnCallRequest& call, bool revokes) {
  const auto user = own_user_in(call);
  if (!user) return user.error();
  std::string secret = call.context.draw_secret();
  const auto lifetime = lifetime_of(call.setup.peer(), *user);
  const bool stored =
      lifetime &&
      call.context.update(person_key(*user), call.setup.peer().now, [&](crdt::Edit& edit) {
        const std::string path = feed_secret_path(*lifetime);
        const crdt::Leaf* existing = edit.document().winner(path);
        if (revokes) return edit.remove(path);
        if (existing == nullptr) return edit.write(path, secret);
        secret = existing->value;
      });
  if (!stored) return error_response(503, "this peer could not store the change; try another peer");
  if (revokes) return json_response({{"url", nullptr}});
  return json_response(
      {{"url", public_base_url(call.context.settings()) + std::string(kCalendarFeedPath) +
                   "?t=" + *user + '.' + secret}});
}

}  // namespace

std::string calendar_line(std::string_view name, std::string_view text) {
  std::string line = std::string(name) + ':';
  for (const char c : to_valid_utf8(text)) {
    if (c == '\\' || c == ';' || c == ',' || c == '\n') line += '\\';
    if (c == '\n' || !is_control(c)) line += c == '\n' ? 'n' : c;
  }
  std::string folded;
  std::size_t width = 0;
  for (std::string_view rest = line; !rest.empty();) {
    const std::size_t size = first_code_point(rest).bytes;
    if (width + size > kCalendarLineBytesMax) {
      folded += "\r\n ";
      width = 1;
    }
    folded += rest.substr(0, size);
    width += size;
    rest.remove_prefix(size);
  }
  return folded + "\r\n";
}

RouteResponse post_calendar_address(const OnCallRequest& call) {
  return change_calendar_address(call, /*revokes=*/false);
}

RouteResponse delete_calendar_address(const OnCallRequest& call) {
  return change_calendar_address(call, /*revokes=*/true);
}

RouteResponse get_calendar_feed(const OnCallRequest& call) {
  const std::string user = feed_owner(call);
  if (user.empty()) return error_response(404, "this calendar address is invalid or was revoked");
  const std::string chosen(call.request.query.at("schedule"));
  std::string body = "BEGIN:VCALENDAR\r\nVERSION:2.0\r\nPRODID:-//Muster//On-call//EN\r\n" +
                     calendar_line("X-WR-CALNAME", chosen.empty() ? "On call" : chosen);
  const crdt::WallTime today = std::chrono::floor<std::chrono::days>(call.setup.peer().now);
  const Interval range{today - kFeedLooksBack, today + kLookAhead};
  auto schedule = chosen.empty() ? std::nullopt : call.setup.schedule(chosen);
  if (!schedule && !chosen.empty()) return error_response(404, "there is no such schedule");
  if (schedule) add_past(call.setup, chosen, *schedule);
  body += duty_events(call,
                      schedule ? duties_in_schedule(call.setup, chosen, *schedule, range)
                               : duties_of(call.setup, user, range),
                      !schedule);
  // A calendar would delete the events that are missing.
  if (call.setup.incomplete()) return error_response(503, "this peer is repairing a schedule");
  return {200, "text/calendar; charset=utf-8", body + "END:VCALENDAR\r\n"};
}

}  // namespace slack::paging
