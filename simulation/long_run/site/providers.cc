#include "simulation/long_run/site/providers.h"

#include "simulation/long_run/story/calendar.h"
#include "slack/base/json/json_reader.h"

#include <algorithm>
#include <array>

namespace simulation::long_run {
namespace {

using nlohmann::json;
using slack::fake::ProviderRequest;
using Volume = Message::Volume;

constexpr std::chrono::seconds kReportAfter{8};

bool lasts(const std::map<std::string, Time>& ends, const std::string& what, Time now) {
  const auto found = ends.find(what);
  return found != ends.end() && now < found->second;
}

// A link's token could contain the name of a problem.
std::string without_links(std::string text) {
  for (std::size_t at = 0; (at = text.find("https://", at)) != std::string::npos;)
    text.erase(at, text.find_first_of(" \n\r\"<)", at) - at);
  return text;
}

// A room's Markdown has a backslash before a hyphen, which JSON doubles.
std::string without_escapes(std::string text) {
  for (std::size_t at = 0; (at = text.find(R"(\\-)", at)) != std::string::npos;) text.erase(at, 2);
  return text;
}

// Notices such as reminders are no pages. Most providers show that only in the title.
bool is_reminder(const std::string& text) {
  return text.contains("Missed: ") || text.contains("you acknowledged ") ||
         text.contains("Reminder: the holder of ") || text.contains(" stale alert");
}

bool is_about_duties(const std::string& text) {
  return std::ranges::any_of(
      std::array{"You are now ", "You are no longer ", " You are on call for ", "Your shift for "},
      [&](const char* words) { return text.contains(words); });
}

}  // namespace

Providers::Providers(const Story& story)
    : slack_("xoxb-long-run", {.record_payloads = false}),
      announcements_(slack::string_at(slack::child(story.setup, "settings"), "announcements")) {
  for (const auto& [name, person] : slack::child(story.setup, "people").items()) {
    const std::string id = slack::string_at(person, "slack");
    if (!id.empty()) slack_.users().add({.id = id, .name = name, .real_name = name});
  }
}

bool Providers::fails(const std::string& what, Time now) const {
  return lasts(failures_, what, now) || lasts(losses_, what, now);
}

// A call that nobody acknowledges with a key ends as if voicemail had taken it.
void Providers::plan_report(const ProviderRequest& request, Message& message) {
  const std::string url = slack::string_at(request.fields, "StatusCallback");
  if (url.empty()) return;
  message.is_lost = lasts(losses_, message.contact(), message.at);
  DeliveryReport report{url.substr(url.find("/paging/")), {}};
  if (message.provider == "sms") {
    report.form["MessageStatus"] = message.is_lost ? "undelivered" : "delivered";
  } else {
    report.form["CallStatus"] = message.is_lost ? "failed" : "completed";
  }
  if (message.is_lost) {
    report.form["ErrorCode"] = "30003";
    message.result = Message::Result::kAddressRefused;
  }
  reports_.emplace(message.at + kReportAfter, std::move(report));
}

node::PostAnswer Providers::answer(const node::PostCall& call, Time now, bool is_cut_off) {
  ProviderRequest request{.call = call.request};
  slack::HttpResult result = fakes_.serve(request);
  if (request.to.empty()) return {call.call, std::move(result)};
  const std::string text = request.text();
  Message message{now,
                  request.channel,
                  request.to,
                  without_links(without_escapes(text)),
                  slack::fake::acknowledgement_link_in(text),
                  request.volume()};
  message.is_from_cut_off_peer = is_cut_off;
  if (text.contains(" unattended") && message.link.empty()) message.volume = Volume::kQuiet;
  const bool is_mail = request.call.mail.has_value();
  if (fails(message.provider, now)) {
    message.result = Message::Result::kProviderDown;
    result = {is_mail ? 421 : 503};
  } else if (lasts(failures_, message.contact(), now) || result.status / 100 != 2) {
    message.result = Message::Result::kAddressRefused;
    if (result.status / 100 == 2) result = {is_mail ? 550 : 400};
  } else {
    plan_report(request, message);
  }
  // A long push lacks the footer of a personal notice.
  const bool is_duty_notice = message.link.empty() && is_about_duties(text);
  if (is_duty_notice && !is_cut_off) duty_notices_.push_back(message);
  const bool is_notice_by_text =
      message.provider == "sms" && !message.offers_answer() && !text.contains(" unattended");
  if (!(is_reminder(text) || request.is_personal_notice() || is_notice_by_text || is_duty_notice) ||
      message.volume == Volume::kRing)
    messages_.push_back(std::move(message));
  return {call.call, std::move(result)};
}

node::ApiAnswer Providers::answer(const node::ApiCall& call, Time now, bool is_cut_off) {
  const crdt::WallTime wall = wall_time(now);
  auto reply = slack_.perform(wall, call.method, call.body, call.token, call.image, call.url);
  static_cast<void>(slack_.events().take());  // No page depends on them.
  if (call.method == "chat.postMessage" && reply.status == 200) {
    const json body = slack::parse_json(call.body).value_or(nullptr);
    const std::string channel = slack::string_at(body, "channel");
    const bool is_page = channel.starts_with('U') && call.body.contains("\"Acknowledge\"");
    if (!is_page && !is_cut_off && is_about_duties(call.body))
      duty_notices_.push_back({now, "slack", channel, call.body});
    if (is_page || channel == announcements_) {
      messages_.push_back({now, is_page ? "slack" : kAnnouncement, channel,
                           without_links(slack::string_at(body, "text") + '\n' + call.body)});
      messages_.back().is_from_cut_off_peer = is_cut_off;
    }
  }
  return {call.call,
          reply.status,
          reply.retry_after,
          std::move(reply.body),
          false,
          std::chrono::floor<std::chrono::seconds>(wall)};
}

}  // namespace simulation::long_run
