#include "slack/features/paging/send/transmit.h"

#include <algorithm>
#include <span>
#include <utility>

#include "crdt/base/parse_integer.h"
#include "slack/base/ids/person_id.h"
#include "slack/base/markup/markup.h"
#include "slack/base/markup/mrkdwn.h"
#include "slack/base/text/typed_text.h"
#include "slack/domain/alert/model/record.h"
#include "slack/domain/incident/grammar/verbs.h"
#include "slack/domain/incident/render/phrases.h"
#include "slack/domain/people/local_time.h"
#include "slack/domain/people/people.h"
#include "slack/domain/sites/addresses.h"
#include "slack/domain/sites/place.h"
#include "slack/features/paging/pages/page_history.h"
#include "slack/features/paging/providers/http.h"
#include "slack/features/paging/send/tickets.h"

namespace slack::paging {
namespace {

// In markup.
struct PageWording {
  std::string title;
  std::vector<std::string> lines;
};

constexpr std::size_t kAlertsNamedPerLine = 3;
constexpr std::size_t kNotifiedAlertsMax = 500;
constexpr std::chrono::hours kStatedAgeMin{1};

std::string names_of_alerts(const std::vector<PagedAlert>& alerts) {
  std::vector<std::string> names;
  for (const PagedAlert& alert : alerts) {
    if (names.size() < kAlertsNamedPerLine) names.push_back(alert.name);
  }
  return listed_some(std::move(names), alerts.size());
}

std::vector<PagedAlert> alerts_of(const std::vector<FoundPage>& pages) {
  std::vector<PagedAlert> alerts;
  for (const FoundPage& one : pages)
    alerts.insert(alerts.end(), one.alerts.begin(), one.alerts.end());
  return alerts;
}

std::vector<std::string> age_lines(FeatureContext& context, const MessageContent& content) {
  const crdt::WallTime now = context.cluster_time();
  const FoundPage& first = content.pages.front();
  const auto is_old = [&](crdt::WallTime time) {
    return time != crdt::WallTime() && time + kStatedAgeMin < now && content.endings.empty();
  };
  std::vector<std::string> lines;
  if (is_old(first.began)) {
    lines.push_back("This began " + duration_text(now - first.began) + " ago.");
  } else if (!first.alerts.empty()) {
    lines.push_back("Since " + absolute_time(first.began) + '.');
  }
  if (content.pages.size() == 1 && is_old(first.reported))
    lines.push_back("It was last reported " + duration_text(now - first.reported) + " ago.");
  return lines;
}

// A provider may cut the end. What an answer covers comes first, then what is wrong, and why the
// page has come.
PageWording wording_of(FeatureContext& context, const MessageContent& content,
                       const std::string& user) {
  const std::vector<FoundPage>& pages = content.pages;
  if (pages.empty()) return {"Test page", {"Pages will reach you here. Try to acknowledge it."}};
  const FoundPage& first = pages.front();
  PageWording wording{first.title, {}};
  std::vector<std::string>& lines = wording.lines;
  std::vector<std::string> background = age_lines(context, content);
  if (first.page)
    background.insert(background.begin(), why_paged(context, *first.page, user,
                                                    content.endings.empty() ? "are" : "were"));

  if (pages.size() > 1) {
    wording.title = count_of(pages.size(), "page") + ", starting with " + first.title;
    for (const FoundPage& one : pages)
      lines.push_back("• " + one.title + (one.names.empty() ? "" : ": " + one.names));
    lines.insert(lines.end(), background.begin(), background.end());
  } else {
    // The title has the headline.
    for (const std::string_view line : grammar::split(first.text, '\n')) {
      if (line.empty() || first.alerts.empty() || !first.title.ends_with(line))
        lines.emplace_back(line);
    }
    if (!first.call.empty()) background.push_back("Call: <" + escape(first.call) + '>');
    const std::size_t leading =
        first.alerts.empty() ? lines.size() : std::min<std::size_t>(first.alerts.size(), 2);
    lines.insert(lines.begin() + static_cast<std::ptrdiff_t>(std::min(leading, lines.size())),
                 background.begin(), background.end());
  }
  if (!content.unanswered.empty())
    lines.insert(lines.begin(),
                 "Still unanswered: " + names_of_alerts(alerts_of(content.unanswered)));
  return wording;
}

bool has_private_page(FeatureContext& context, const MessageContent& content) {
  const auto is_private = [&](const FoundPage& one) { return is_hidden_from_rooms(context, one); };
  return std::ranges::any_of(content.pages, is_private) ||
         std::ranges::any_of(content.unanswered, is_private);
}

// Such as "1.0-3.1", for two pages with their steps and repeats.
std::string attempts_text(const std::vector<PageOutcome>& attempts) {
  std::string text;
  for (const PageOutcome& one : attempts) {
    text.append(text.empty() ? "" : "-").append(std::to_string(one.steps));
    text.append(".").append(std::to_string(one.repeats));
  }
  return text;
}

// Texts and calls have only the title. The buttons of a direct message go to the peers that the
// proxy prefers, so it also gets the link.
void say_cut_off(FeatureContext& context, Notification& notification) {
  const auto is_heartbeat = [&](const Notification::Alert& alert) {
    const auto record = alerts::view_record(context, alerts::record_key(alert.id));
    return record && record->details && record->is_heartbeat();
  };
  const bool is_about_beats =
      !notification.alerts.empty() && std::ranges::all_of(notification.alerts, is_heartbeat);
  notification.markup.front() += is_about_beats ? kCutOffBeatMark : kCutOffMark;
  const bool lacks_link = notification.contact.provider->name == kDirectMessages;
  std::string line = "The Muster peer " + escape(context.peer_names().front()) +
                     " is cut off from the others, so this may already be answered or resolved. "
                     "To stop its pages, use ";
  line +=
      lacks_link ? '<' + escape(notification.action_url()) + "|this link>." : "this page's link.";
  notification.markup.insert(notification.markup.begin() + 1, std::move(line));
}

// Puts the markup's times into the reader's zone, and sets the title and the text from it.
void derive_plain_text(FeatureContext& context, Notification& notification, const NameOf& name_of) {
  const ReaderClock reader = users::clock_of(context, notification.user);
  for (std::string& line : notification.markup) {
    line = notification.contact.provider->name == kDirectMessages ? with_slack_times(line)
                                                                  : with_reader_times(line, reader);
  }
  notification.title = to_prose(notification.markup.at(0), name_of);
  std::ranges::replace_if(notification.title, [](char c) { return is_control(c); }, ' ');
  for (const std::string& line : std::span(notification.markup).subspan(1)) {
    notification.text.append(notification.text.empty() ? "" : "\n") += to_prose(line, name_of);
  }
}

// Returns Notification::peer. A peer that reaches most others gets every answer through them.
std::string peer_for_links(const FeatureContext& context) {
  const ClusterView cluster = context.cluster();
  return 2 * cluster.reachable > cluster.peers ? "" : context.peer_names().front();
}

// The second address is a site's, because the shared one may lead to the same machine as the first.
void choose_addresses(FeatureContext& context, Notification& notification,
                      const std::string& console_path = "") {
  const std::string usual = public_base_url(context.settings());
  const auto addresses = sites::addresses_for_links(context, usual);
  notification.base_url = addresses.front().url;
  if (!console_path.empty()) {
    const bool is_same = usual == sites::console_url(context.settings());
    notification.incident_url =
        (is_same ? notification.base_url : sites::working_console_url(context)) + "/ui/#" +
        console_path;
  }
  const auto second = std::ranges::find_if(addresses, [&](const sites::Address& one) {
    return !one.site.empty() && one.site != addresses.front().site;
  });
  if (second != addresses.end()) notification.second_site = {second->site, second->url};
}

Notification notification_of(FeatureContext& context, const std::string& id,
                             const Recipient& recipient, const MessageContent& content,
                             bool signs_in) {
  const std::vector<FoundPage>& pages = content.pages;
  Notification notification{id, recipient.user, recipient.contact, recipient.route()};
  users::SharedReader reader(view_of(context));
  notification.peer = peer_for_links(context);
  notification.signs_in = signs_in && has_sign_in_key(context);
  notification.endings = content.endings;
  notification.attempts = attempts_text(content.attempts);
  Ticket ticket{recipient.user,
                {},
                notification.signs_in ? kPageSignInMinutes : 0,
                recipient.contact.address};
  for (const FoundPage& one : pages) {
    ticket.pages.push_back({one.incident, one.page ? one.page->id : ""});
    const bool is_service = one.incident.is_service();
    notification.subjects.push_back(
        {is_service ? "" : one.incident.name(), ticket.pages.back().page,
         is_service ? present_name(reader, kServiceKeys, one.incident.service()) : ""});
    notification.is_urgent = !one.page || !one.page->alerts.is_quiet;
    notification.is_back |= one.page && one.page->alerts.is_back;
  }
  for (const FoundPage& one : content.unanswered)
    ticket.pages.push_back({one.incident, one.page ? one.page->id : ""});
  notification.token = issue_token(context, ticket);
  ticket.sign_in_minutes = 0;
  if (notification.signs_in) notification.report_token = issue_token(context, ticket);
  if (ticket.pages.size() > 1)
    notification.first_token = issue_token(context, {ticket.user, {ticket.pages.front()}});
  notification.code = reply_code(pages.empty() ? "" : ticket.pages.front().page);
  if (pages.empty()) {
    choose_addresses(context, notification);
  } else {
    choose_addresses(context, notification,
                     ticket.pages.size() == 1 ? pages.front().console_path()
                                              : console_path_of(pages.front().incident));
    const ChannelId channel = content.channel();
    notification.installation = channel.installation;
    notification.channel = channel.channel;
  }
  users::NameCache names(context);
  const NameOf name_of = [&names](std::string_view user) { return names(user); };
  for (const auto* covered : {&pages, &content.unanswered}) {
    for (const PagedAlert& alert : alerts_of(*covered)) {
      if (++notification.alert_count <= kNotifiedAlertsMax)
        notification.alerts.push_back({alert.id, to_named_text(alert.name, name_of)});
    }
  }
  const PageWording wording =
      recipient.contact.provider->is_room && has_private_page(context, content)
          ? PageWording{"A page about a private incident", {"Its details are in the console."}}
          : wording_of(context, content, recipient.user);
  notification.markup = wording.lines;
  notification.markup.insert(notification.markup.begin(), wording.title);
  if (!pages.empty() && content.endings.empty() && context.isolation().is_cut_off)
    say_cut_off(context, notification);
  derive_plain_text(context, notification, name_of);
  return notification;
}

}  // namespace

bool MessageContent::has(const PageRef& ref) const {
  return std::ranges::any_of(pages, [&](const FoundPage& one) {
    return one.incident == ref.incident && one.page && one.page->id == ref.page;
  });
}

// A service's name reads as the address of a channel.
ChannelId MessageContent::channel() const {
  return pages.empty() ? ChannelId() : pages.front().channel.value_or(ChannelId());
}

std::vector<PageOutcome> read_attempts(std::string_view text) {
  std::vector<PageOutcome> attempts;
  const auto take_number = [&text](char separator) {
    const std::string_view digits = text.substr(0, text.find(separator));
    text.remove_prefix(std::min(digits.size() + 1, text.size()));
    return crdt::parse_integer<std::uint32_t>(digits).value_or(0);
  };
  while (!text.empty()) {
    attempts.emplace_back().steps = take_number('.');
    attempts.back().repeats = take_number('-');
  }
  return attempts;
}

void transmit(FeatureContext& context, const std::string& id, const Recipient& recipient,
              const MessageContent& content, bool signs_in, OnSendResult on_result) {
  recipient.contact.provider->send(
      context, notification_of(context, id, recipient, content, signs_in), std::move(on_result));
}

bool retransmit(FeatureContext& context, const std::string& external_id, const Recipient& recipient,
                const MessageContent& content, OnSendResult on_result) {
  return recipient.contact.provider->revise(
      context, notification_of(context, external_id, recipient, content, false), external_id,
      std::move(on_result));
}

void transmit_notice(FeatureContext& context, const std::string& id, const Recipient& recipient,
                     std::string_view kind, const NoticeContent& content, OnSendResult on_result) {
  Notification notification{id, recipient.user, recipient.contact, recipient.route()};
  notification.peer = peer_for_links(context);
  notification.notice = kind;
  notification.is_urgent = content.is_urgent;
  notification.markup = content.markup;
  choose_addresses(context, notification, content.console_path);
  if (!content.renews.empty())
    notification.token = issue_token(context, {recipient.user, content.renews});
  users::NameCache names(context);
  derive_plain_text(context, notification, [&names](std::string_view user) { return names(user); });
  recipient.contact.provider->send(context, notification, std::move(on_result));
}

std::string send_sign_in_link(FeatureContext& context, const Recipient& recipient,
                              const std::string& inviter, OnSendResult on_result) {
  Notification notification{to_string(context.unique_id()), recipient.user, recipient.contact,
                            recipient.route()};
  notification.title = "Your link to sign in to Muster";
  notification.text = "It works once, within " + count_of(kRequestedSignInMinutes, "minute") +
                      ". If you did not ask for it, ignore this message.";
  if (!inviter.empty()) {
    notification.title = "You are invited to be on call with Muster";
    notification.text = inviter +
                        " has invited you. Sign in, and choose how you want to be paged. The link "
                        "works once, within " +
                        count_of(kTicketLifetime.count(), "day") + '.';
  }
  choose_addresses(context, notification);
  notification.token =
      issue_token(context, {recipient.user,
                            {},
                            inviter.empty() ? kRequestedSignInMinutes : kInvitationMinutes,
                            recipient.contact.address});
  notification.report_token = issue_token(context, {recipient.user});
  notification.signs_in = true;
  recipient.contact.provider->send(context, notification, std::move(on_result));
  return notification.token;
}

}  // namespace slack::paging
