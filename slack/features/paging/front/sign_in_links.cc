#include "slack/features/paging/front/sign_in_links.h"

#include <algorithm>
#include <nlohmann/json.hpp>
#include <utility>

#include "slack/base/json/json_reader.h"
#include "slack/domain/oncall/admission.h"
#include "slack/domain/oncall/setup.h"
#include "slack/domain/oncall/teams.h"
#include "slack/domain/sites/addresses.h"
#include "slack/features/paging/send/allowance.h"
#include "slack/features/paging/send/tickets.h"
#include "slack/features/paging/send/transmit.h"
#include "slack/runtime/feature/web_page.h"

namespace slack::paging {
namespace {

constexpr std::size_t kRequestedAddressBytesMax = 320;
// Sending in the request's own batch would delay its response.
constexpr std::chrono::milliseconds kLinkRequestDelay{250};
constexpr std::string_view kNoSignInKey =
    "links in messages sign people in only with peers.cluster_secret_file; an operator can make a "
    "link with `muster sign-ins link`";

std::vector<Contact> personal_contacts(OnCallSetup& setup, const std::string& user) {
  std::vector<Contact> contacts = setup.contacts(user);
  for (Contact& contact : contacts) {
    if (const Provider* other = find_provider(contact.provider->sign_in_provider))
      contact.provider = other;
  }
  if (const auto email = setup.person(user).email) contacts.push_back(*email);
  std::erase_if(contacts, [](const Contact& contact) { return !is_personal(contact); });
  return contacts;
}

// Returns whether the ticket can still sign its user in, and marks it as used.
crdt::Result<bool> spend_ticket(FeatureContext& context, const Ticket& ticket,
                                const Caller& caller) {
  const crdt::WallTime now = context.cluster_time();
  const crdt::WallTime expires = ticket.issued + std::chrono::minutes(ticket.sign_in_minutes);
  if (!ticket.can_sign_in || now >= expires) return false;
  bool unused = false;
  const bool stored =
      context.update(Credential{subject_of(caller), {}}.key(), now, [&](crdt::Edit& edit) {
        unused = !is_revoked(edit.document(), ticket.issued) &&
                 !find_sign_in(edit.document(), SignInKind::kSpent, ticket.id, now);
        if (unused && ticket.sign_in_minutes == kInvitationMinutes) spend_invitations(edit);
        // The mark outlasts the ticket, because peers' clocks differ.
        if (unused)
          add_sign_in(edit, SignInKind::kSpent, ticket.id,
                      {caller, ticket.issued, expires + std::chrono::days(1)});
      });
  if (!stored) return crdt::Error("this peer could not store the sign-in; try again");
  return unused;
}

// For `muster sign-ins list`, and so that using one invitation ends the others.
void list_invitation(const OnCallRequest& call, const std::string& token) {
  const auto ticket = redeem_token(call.context, token);
  if (!ticket) return;
  const Caller invited{Role::kResponder, call.setup.label(ticket->user), ticket->user};
  call.context.update(sign_in_key_of(invited.user), ticket->issued, [&](crdt::Edit& edit) {
    add_sign_in(edit, SignInKind::kInvitation, ticket->id,
                {invited, ticket->issued, ticket->issued + kTicketLifetime});
  });
}

}  // namespace

RouteResponse serve_sign_in_link(FeatureContext& context, const RouteRequest& request,
                                 bool signs_in) {
  const auto ticket = redeem_token(context, request.query.at("t"));
  const std::string console = sites::working_console_url(context, request.host) + "/ui/#";
  const std::string expired = console + "/link/";
  if (!ticket) return redirect_to(expired);
  if (!signs_in) {
    return web_page(200, "Sign in to Muster", "This link is personal, and works once.",
                    {{"Sign in"}});
  }
  std::string next = ticket->sign_in_minutes == kInvitationMinutes ? "/on-call/me" : "";
  if (!ticket->pages.empty()) {
    const auto found = PageStore(context).find(ticket->pages.front());
    next = found && ticket->pages.size() == 1 ? found->console_path()
                                              : console_path_of(ticket->pages.front().incident);
  }
  if (ticket->sign_in_minutes == 0) return redirect_to(console + next);
  const auto refuse = [](const crdt::Error& error, int status) {
    return web_page(status, "You are not signed in", "The reason: " + error.message + '.');
  };
  auto caller = admit_user(context, ticket->user);
  if (!caller) return refuse(caller.error(), 403);
  caller->is_from_page = !ticket->pages.empty();
  const auto unused = spend_ticket(context, *ticket, *caller);
  if (!unused) return refuse(unused.error(), 503);
  if (!*unused) return redirect_to(expired + (next.empty() ? "" : '?' + form_encode("next", next)));
  const auto link = create_sign_in_link(context, *caller, next, ticket->issued, request.host);
  return link ? redirect_to(*link) : refuse(link.error(), 503);
}

void serve_invitation(const OnCallRequest& call, const Respond& respond) {
  const Caller& caller = call.caller;
  const bool is_operator = caller.role == Role::kOperator;
  if (!is_operator && Teams(call.setup).managed_by(caller.user).empty())
    return respond(error_response(403, "only an operator or a team's manager can invite people"));
  const auto user =
      call.setup.people().find(decode_path_part(call.request.parts.at(0)).value_or(""));
  if (!user) return respond(error_response(404, user.error().message));
  if (!call.setup.lists(*user) || call.setup.is_deactivated(*user))
    return respond(error_response(422, "this person is not in `people`, or is deactivated"));
  if (!has_sign_in_key(call.context)) return respond(error_response(422, kNoSignInKey));
  if (true_at(parse_json(call.request.body).value_or(nullptr), "link")) {
    if (!is_operator) return respond(error_response(403, "only an operator can see the link"));
    const std::string token = issue_token(call.context, {*user, {}, kInvitationMinutes});
    if (token.empty())
      return respond(error_response(503, "this peer cannot store data; try another"));
    list_invitation(call, token);
    call.audit({"signin.link", subject_of({.user = *user})});
    const auto addresses =
        sites::addresses_for_links(call.context, public_base_url(call.context.settings()));
    return respond(json_response(
        {{"url", crdt::concat(addresses.front().url, kSignInPath, "?t=", token)}}, 201));
  }
  const std::optional<Contact> email = call.setup.person(*user).email;
  if (!email || !can_send(call.context, *email)) {
    return respond(error_response(
        422, email ? "no mail server is set up; an operator can pass on a link instead"
                   : "this person has no e-mail address"));
  }
  const Recipient recipient{*user, *email};
  if (wait_for_cap(call.context, recipient, Cap::kSignIns))
    return respond(error_response(429, "this person has had three links within 15 minutes"));
  count_toward_cap(call.context, recipient, Cap::kSignIns);
  call.audit({"signin.link", subject_of({.user = *user})});
  const std::string token = send_sign_in_link(
      call.context, recipient, caller.user.empty() ? "An operator" : caller.name,
      [respond](const SendResult& result) {
        respond(result.error.empty()
                    ? json_response({{"url", nullptr}}, 201)
                    : error_response(
                          422, "the mail server did not take the invitation: " + result.error));
      });
  list_invitation(call, token);
}

RouteResponse LinkRequests::serve(const RouteRequest& request) {
  const std::string address =
      comparable_address(string_at(parse_json(request.body).value_or(nullptr), "address"));
  if (address.empty() || address.size() > kRequestedAddressBytesMax) {
    return error_response(
        400, R"(the body needs an "address", such as an e-mail address or a phone number)");
  }
  if (!has_sign_in_key(context_)) return error_response(422, kNoSignInKey);
  if (waiting_.size() == kWaitingMax)
    return error_response(429, "too many links are being requested; try again");
  if (waiting_.empty()) send_at_ = context_.now().steady + kLinkRequestDelay;
  waiting_.insert(address);
  return json_response({{"minutes", kRequestedSignInMinutes}}, 202);
}

std::optional<crdt::Instant> LinkRequests::tick() {
  if (waiting_.empty()) return std::nullopt;
  if (context_.now().steady < send_at_) return send_at_;
  for (const auto& [address, users] : addresses_.users_with(std::exchange(waiting_, {}))) {
    for (const std::string& user : users) send_link(user, address);
  }
  return std::nullopt;
}

void LinkRequests::send_link(const std::string& user, const std::string& address) {
  OnCallSetup setup(context_);
  const std::vector<Contact> contacts = personal_contacts(setup, user);
  const auto contact = std::ranges::find_if(contacts, [&](const Contact& one) {
    return comparable_address(one.address) == address && can_send(context_, *one.provider);
  });
  if (contact == contacts.end() || !admit_user(context_, user)) return;
  if (!addresses_.belongs_to(user, contact->address)) return;
  const Recipient recipient{user, *contact};
  if (wait_for_cap(context_, recipient, Cap::kSignIns)) return;
  count_toward_cap(context_, recipient, Cap::kSignIns);
  send_sign_in_link(context_, recipient, "", [this, user](const SendResult& result) {
    if (!result.error.empty())
      context_.warn("could not send " + user + " a sign-in link: " + result.error);
  });
}

}  // namespace slack::paging
