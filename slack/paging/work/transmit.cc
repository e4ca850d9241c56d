#include "slack/paging/work/transmit.h"

#include <algorithm>
#include <utility>

#include "slack/ids/person_id.h"
#include "slack/incident/model/audience.h"
#include "slack/incident/view/message.h"
#include "slack/incident/view/phrases.h"
#include "slack/json/json_reader.h"
#include "slack/outbound/block_kit.h"
#include "slack/outbound/markup.h"
#include "slack/paging/work/tickets.h"
#include "slack/text/typed_text.h"
#include "slack/users/people.h"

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
  }
  users::NameCache names(context);
  const NameOf name_of = [&names](std::string_view user) { return names(user); };
  const PageWording wording = wording_of(pages);
  notification.title = to_named_text(wording.title, name_of);
  std::ranges::replace_if(
      notification.title, [](char c) { return is_control(c); }, ' ');
  for (const std::string& line : wording.lines) {
    notification.text.append(notification.text.empty() ? "" : "\n") += to_named_text(line, name_of);
  }
  return notification;
}

MessageText slack_text_of(const Notification& notification, const std::vector<FoundPage>& pages) {
  const PageWording wording = wording_of(pages);
  ReplyBuilder out;
  out.line("📟 " + wording.title);
  for (const std::string& line : wording.lines) out.line(line);
  const auto channel = pages.size() == 1 ? pages.front().channel : std::nullopt;
  if (channel) out.last_line("The incident is in " + channel_mention(channel->channel) + '.');
  const Message message = to_message(out.finish());
  nlohmann::json button = kit::button("Acknowledge", kAcknowledgeAction);
  button["value"] = notification.token;
  button["style"] = "primary";
  nlohmann::json blocks = kit::message_blocks(message.blocks);
  blocks.push_back(kit::actions(nlohmann::json::array({button})));
  return {message.fallback, json_text(blocks)};
}

void send_to_provider(FeatureContext& context, Notification notification, OnSendResult on_result) {
  HttpCall call =
      notification_call(context.settings().paging, notification, context.cluster_time());
  context.request(std::move(call), [notification = std::move(notification),
                                    on_result = std::move(on_result)](const HttpResult& result) {
    on_result(read_send_result(notification, result));
  });
}

}  // namespace

bool can_send(const FeatureContext& context, Channel channel) {
  const PagingSettings::Provider* provider = provider_of(context.settings().paging, channel);
  return provider == nullptr ? context.calls_slack() : !provider->url.empty();
}

bool can_send(const FeatureContext& context, const Contact& contact) {
  return contact.channel == Channel::kPagerDuty
             ? context.settings().paging.routing_keys.contains(contact.address)
             : can_send(context, contact.channel);
}

void transmit(FeatureContext& context, const std::string& id, const Recipient& recipient,
              const std::vector<FoundPage>& pages, bool signs_in, OnSendResult on_result) {
  Notification notification = notification_of(context, id, recipient, pages, signs_in);
  if (recipient.contact.channel == Channel::kSlack) {
    return context.call_soon(
        direct_message_target(context, recipient.user,
                              pages.empty() ? std::nullopt : pages.front().channel),
        post_arguments(recipient.user, slack_text_of(notification, pages),
                       "page-" + to_string(context.unique_id())),
        [on_result = std::move(on_result)](const ApiOutcome& outcome) {
          on_result(read_slack_result(outcome));
        });
  }
  send_to_provider(context, std::move(notification), std::move(on_result));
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
  send_to_provider(context, std::move(notification), std::move(on_result));
}

CallTarget direct_message_target(FeatureContext& context, const std::string& user,
                                 const std::optional<ChannelId>& channel) {
  CallTarget target{std::string(kDefaultWorkspace), kPostMessage, user};
  const AppSettings& settings = context.settings();
  if (channel) {
    target.installation = channel->installation;
  } else if (const auto known = users::find_person_entries(context, user); !known.empty()) {
    target.installation = known.begin()->second.installation;
  } else if (serves_one_workspace(settings) && !settings.workspaces.empty()) {
    target.installation = *settings.workspaces.begin();
  }
  return target;
}

SendResult read_slack_result(const ApiOutcome& outcome) {
  if (outcome.verdict == ApiVerdict::kDone) return {};
  if (outcome.transient()) return {"Slack is not answering"};
  return {"Slack answered " + outcome.error, outcome.verdict == ApiVerdict::kRefused};
}

}  // namespace slack::paging
