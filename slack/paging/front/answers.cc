#include "slack/paging/front/answers.h"

#include <algorithm>

#include "slack/feature/web_page.h"
#include "slack/incident/view/message.h"
#include "slack/incident/view/phrases.h"
#include "slack/outbound/markup.h"
#include "slack/paging/providers/twilio.h"
#include "slack/paging/work/steps.h"
#include "slack/paging/work/tickets.h"
#include "slack/text/ascii.h"
#include "slack/text/typed_text.h"
#include "slack/users/people.h"

namespace slack::paging {
namespace {

constexpr std::string_view kInvalidTicket =
    "This page is too old, or its link is incomplete. Open the incident in Slack or in the "
    "console.";
constexpr std::string_view kAcknowledgementFailed =
    "The acknowledgement could not be stored. Please try again.";

// What the holder of a ticket is told. The texts are plain.
struct TicketState {
  bool waiting = false;
  std::string heading = "This page has ended";
  std::string titles{};
};

TicketState state_of(PageStore& store, const Ticket& ticket) {
  if (ticket.pages.empty()) return {true, {}, "This is a test page."};
  users::NameCache names(store.context());
  const NameOf name_of = [&names](std::string_view user) { return names(user); };
  TicketState state;
  for (const PageRef& ref : ticket.pages) {
    const auto found = store.find(ref);
    state.waiting |= !found || !found->page || found->waiting();
    if (!found || !found->page) continue;
    state.titles.append(to_named_text(found->title, name_of)).append("\n");
    if (const auto& answers = found->page->acknowledgements; !answers.empty()) {
      state.heading = "Acknowledged by " + to_named_text(mention(answers.front().by), name_of);
    }
  }
  return state;
}

bool acknowledge_all(PageStore& store, const Ticket& ticket) {
  bool stored = true;
  for (const PageRef& ref : ticket.pages) stored &= store.acknowledge(ref, ticket.user);
  return stored;
}

// Returns a sentence for the person who has answered, or nothing if the store failed.
std::optional<std::string> answer_ticket(PageStore& store, const Ticket& ticket) {
  const TicketState before = state_of(store, ticket);
  if (!acknowledge_all(store, ticket)) return std::nullopt;
  if (ticket.pages.empty()) return "The test worked. Real pages are acknowledged in the same way.";
  return before.waiting ? "Acknowledged. Nobody else will be paged for this."
                        : before.heading + '.';
}

RouteResponse twiml_response(std::string_view verb, std::string_view text) {
  return {200, "text/xml; charset=utf-8", twiml(verb, text)};
}

// Accepts "ack", "OK 1234", "1234" and the like. Returns the code, which may be empty.
std::optional<std::string> read_text_reply(std::string_view body) {
  std::string word;
  std::string code;
  for (const char c : to_lower(body.substr(0, 100))) {
    if (is_digit(c)) code += c;
    if (is_letter(c)) word += c;
  }
  constexpr std::array kWords{"a", "ack", "acked", "acknowledge", "acknowledged", "ok", "okay"};
  const bool meant = word.empty() ? !code.empty() : std::ranges::count(kWords, word) > 0;
  return meant ? std::optional(code) : std::nullopt;
}

struct TextedPage {
  PageRef ref;
  std::string user;
  std::string bundle_code;  // Empty if this peer does not know of a text.
};

std::vector<TextedPage> pages_waiting_for(FeatureContext& context, const Escalator& escalator,
                                          std::string_view number) {
  std::vector<TextedPage> found;
  Roster roster(context);
  for (const ChannelId& id : escalator.incidents()) {
    const auto document = context.copy_of(id.incident_key());
    for (const Page& page : document ? read_pages(*document) : std::vector<Page>()) {
      if (!page.waiting()) continue;
      for (const Recipient& one : recipients_of(page, roster)) {
        if (one.contact.channel != Channel::kSms || one.contact.address != number) continue;
        const auto sent = page.sent.find(one.route());
        found.push_back(
            {{id, page.id}, one.user, sent == page.sent.end() ? "" : sent->second.external_id});
      }
    }
  }
  return found;
}

// Each reply costs a text, so numbers that no page is waiting for get none.
RouteResponse serve_text_reply(PageStore& store, const Escalator& escalator, const Form& form) {
  std::vector<TextedPage> pages = pages_waiting_for(store.context(), escalator, form.at("From"));
  if (pages.empty()) return twiml_response("Message", "");
  const auto code = read_text_reply(form.at("Body"));
  if (!code) return twiml_response("Message", "Not acknowledged. Reply ACK to acknowledge.");
  const bool any_texted =
      std::ranges::any_of(pages, [](const TextedPage& one) { return !one.bundle_code.empty(); });
  std::erase_if(pages, [&](const TextedPage& one) {
    if (code->empty()) return any_texted && one.bundle_code.empty();
    return *code != reply_code(one.ref.page) && *code != one.bundle_code;
  });
  if (pages.empty()) {
    return twiml_response("Message",
                          "No page with that number is waiting, but another is. Reply ACK.");
  }
  for (const TextedPage& one : pages) {
    if (!store.acknowledge(one.ref, one.user)) return error_response(503, kAcknowledgementFailed);
  }
  return twiml_response("Message", "Acknowledged.");
}

// A text that Twilio has accepted can still be refused by the carrier.
RouteResponse serve_delivery_report(PageStore& store, const Ticket& ticket,
                                    const std::string& route, const Form& form) {
  const std::string status(form.has("CallStatus") ? form.at("CallStatus")
                                                  : form.at("MessageStatus"));
  constexpr std::array kFailures{"busy", "failed", "no-answer", "undelivered"};
  if (std::ranges::count(kFailures, status) == 0 || !route.starts_with(ticket.user + ' ')) {
    return twiml_response("", "");
  }
  const std::string code(form.at("ErrorCode"));
  const std::string error = "Twilio reported " + status + (is_name(code) ? ", error " + code : "");
  for (const PageRef& ref : ticket.pages) {
    const auto found = store.find(ref);
    if (!found || !found->page) continue;
    const auto sent = found->page->sent.find(route);
    if (sent == found->page->sent.end()) continue;
    store.record_failure(
        ref, route,
        {.steps = sent->second.steps, .at = store.context().cluster_time(), .final = true}, error);
  }
  return twiml_response("", "");
}

}  // namespace

RouteResponse serve_link(PageStore& store, const RouteRequest& request) {
  const auto ticket = redeem_token(store.context(), request.query.at("t"));
  if (!ticket) return web_page(404, "This link does not work", kInvalidTicket);
  const TicketState state = state_of(store, *ticket);
  const PageButton acknowledge{"Acknowledge"};
  std::vector<PageButton> buttons;
  if (!ticket->pages.empty())
    buttons.push_back({"Open the incident", "sign-in?" + form_encode("t", request.query.at("t"))});
  if (request.route.method == "GET") {
    if (state.waiting) buttons.insert(buttons.begin(), acknowledge);
    return web_page(200, state.waiting ? "You are being paged" : state.heading, state.titles,
                    buttons);
  }
  const auto answer = answer_ticket(store, *ticket);
  return answer ? web_page(200, *answer, state.titles, buttons)
                : web_page(503, "Not acknowledged", kAcknowledgementFailed, {acknowledge});
}

Outcome handle_button(PageStore& store, const ButtonPress& press) {
  const auto ticket = redeem_token(store.context(), press.command.text);
  std::string text(kInvalidTicket);
  if (ticket && ticket->user == press.command.user_id) {
    text = answer_ticket(store, *ticket).value_or(std::string(kAcknowledgementFailed));
  }
  ReplyBuilder out;
  out.line(escaped(text, 300));
  return {.reply = to_message(out.finish()), .verb = "ack"};
}

RouteResponse serve_twilio(PageStore& store, const Escalator& escalator,
                           const RouteRequest& request) {
  const AppSettings& settings = store.context().settings();
  if (settings.paging.twilio.url.empty()) return error_response(404, "Twilio is not configured");
  const auto form = Form::parse(request.body);
  if (!form) return error_response(400, "invalid form: " + form.error().message);
  if (!has_twilio_signature(settings.paging.twilio.secret,
                            public_base_url(settings) + std::string(request.target), *form,
                            request.twilio_signature)) {
    return error_response(403,
                          "the signature does not match; check paging.public_url and "
                          "paging.twilio.auth_token_file");
  }
  if (request.route.path == kTextReplyPath) return serve_text_reply(store, escalator, *form);
  const auto ticket = redeem_token(store.context(), request.query.at("t"));
  if (!ticket) return twiml_response("Say", "This page is too old.");
  if (request.route.path == kDeliveryReportPath) {
    return serve_delivery_report(store, *ticket, std::string(request.query.at("route")), *form);
  }
  if (form->at("Digits") != "1") return twiml_response("Say", "The page was not acknowledged.");
  const auto answer = answer_ticket(store, *ticket);
  return answer ? twiml_response("Say", *answer) : error_response(503, kAcknowledgementFailed);
}

}  // namespace slack::paging
