#include "slack/features/paging/work/transmit.h"

#include <algorithm>
#include <utility>

#include "slack/base/ids/person_id.h"
#include "slack/base/markup/markup.h"
#include "slack/base/text/typed_text.h"
#include "slack/domain/incident/render/phrases.h"
#include "slack/domain/people/people.h"
#include "slack/features/paging/work/tickets.h"

namespace slack::paging {
namespace {

// In markup.
struct PageWording {
  std::string title;
  std::vector<std::string> lines;
};

PageWording wording_of(const std::vector<FoundPage>& pages) {
  if (pages.empty()) return {"Test page", {"Pages will reach you here. Try to acknowledge it."}};
  const FoundPage& first = pages.front();
  if (pages.size() > 1) {
    PageWording bundle{count_of(pages.size(), "page") + ", starting with " + first.title, {}};
    for (const FoundPage& one : pages) bundle.lines.push_back("• " + one.title);
    return bundle;
  }
  const PageStart start = first.page.value_or(Page()).start;
  PageWording wording{first.title, {}};
  if (!start.text.empty()) wording.lines.push_back(start.text);
  wording.lines.push_back(
      "Paged by " + mention(start.by) +
      (PersonId(start.target).is_person() ? "" : " through " + page_target(start.target)) + '.');
  return wording;
}

Notification notification_of(FeatureContext& context, const std::string& id,
                             const Recipient& recipient, const std::vector<FoundPage>& pages,
                             bool signs_in) {
  Notification notification{id, recipient.user, recipient.contact, recipient.route()};
  notification.signs_in = signs_in;
  Ticket ticket{recipient.user, {}, notification.signs_in ? kPageSignInMinutes : 0};
  for (const FoundPage& one : pages) {
    ticket.pages.push_back({one.incident, one.page ? one.page->id : ""});
    notification.subjects.push_back({one.incident.name(), ticket.pages.back().page});
  }
  notification.token = issue_token(context, ticket);
  ticket.sign_in_minutes = 0;
  if (notification.signs_in) notification.report_token = issue_token(context, ticket);
  notification.code = reply_code(pages.empty() ? "" : ticket.pages.front().page);
  notification.base_url = public_base_url(context.settings());
  if (!pages.empty()) {
    notification.incident_url =
        context.settings().console_url + "/ui/#/incidents/" + pages.front().incident.name();
    const ChannelId channel = pages.front().channel.value_or(ChannelId());
    notification.installation = channel.installation;
    notification.channel = channel.channel;
  }
  users::NameCache names(context);
  const NameOf name_of = [&names](std::string_view user) { return names(user); };
  const PageWording wording = wording_of(pages);
  notification.markup = wording.lines;
  notification.markup.insert(notification.markup.begin(), wording.title);
  notification.title = to_named_text(wording.title, name_of);
  std::ranges::replace_if(
      notification.title, [](char c) { return is_control(c); }, ' ');
  for (const std::string& line : wording.lines) {
    notification.text.append(notification.text.empty() ? "" : "\n") += to_named_text(line, name_of);
  }
  return notification;
}

}  // namespace

void transmit(FeatureContext& context, const std::string& id, const Recipient& recipient,
              const std::vector<FoundPage>& pages, bool signs_in, OnSendResult on_result) {
  recipient.contact.provider->send(
      context, notification_of(context, id, recipient, pages, signs_in), std::move(on_result));
}

void send_sign_in_link(FeatureContext& context, const Recipient& recipient,
                       OnSendResult on_result) {
  Notification notification{to_string(context.unique_id()), recipient.user, recipient.contact,
                            recipient.route()};
  notification.title = "Your link to sign in to Muster";
  notification.text = "It works once, within " + count_of(kRequestedSignInMinutes, "minute") +
                      ". If you did not ask for it, ignore this message.";
  notification.base_url = public_base_url(context.settings());
  notification.token = issue_token(context, {recipient.user, {}, kRequestedSignInMinutes});
  notification.signs_in = true;
  recipient.contact.provider->send(context, notification, std::move(on_result));
}

}  // namespace slack::paging
