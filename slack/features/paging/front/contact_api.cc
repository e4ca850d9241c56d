#include "slack/features/paging/front/contact_api.h"

#include <algorithm>
#include <memory>
#include <nlohmann/json.hpp>

#include "slack/base/ids/person_id.h"
#include "slack/base/json/json_reader.h"
#include "slack/base/text/ascii.h"
#include "slack/base/text/calendar.h"
#include "slack/base/text/comma_list.h"
#include "slack/domain/oncall/contacts/public_topics.h"
#include "slack/domain/oncall/entries/values.h"
#include "slack/domain/people/notice_choices.h"
#include "slack/features/paging/send/allowance.h"
#include "slack/features/paging/send/transmit.h"

namespace slack::paging {
namespace {

constexpr std::chrono::seconds kTestPagePause{5};

nlohmann::json statuses_of(const OnCallRequest& call, const std::string& user,
                           const std::vector<Contact>& contacts) {
  nlohmann::json statuses = nlohmann::json::array();
  for (const Contact& contact : contacts) {
    nlohmann::json& one = statuses.emplace_back();
    if (const auto status = read_contact_status(call.setup.peer(), user, contact)) {
      one = {{"state", name_of(status->state)},
             {"sent_at", timestamp_text(status->sent_at)},
             {"error", text_or_null(status->error)}};
    }
  }
  return statuses;
}

RouteResponse contacts_response(const OnCallRequest& call, const std::string& user) {
  nlohmann::json available = nlohmann::json::array();
  nlohmann::json ringing = nlohmann::json::array();
  for (const Provider* provider : contact_providers()) {
    if (provider->rings) ringing.push_back(provider->name);
    const bool needs_slack = provider->name == kDirectMessages && PersonId(user).is_local();
    if (can_send(call.context, *provider) && !needs_slack) available.push_back(provider->name);
  }
  // People subscribe there. An address with credentials is not shown.
  const std::string& ntfy = find_provider("ntfy")->settings_in(call.context.settings()).url;
  const std::vector<Contact> contacts = call.setup.person(user).contacts;
  return json_response(
      {{"person", user},
       {"contacts", to_json(contacts)},
       {"statuses", statuses_of(call, user, contacts)},
       {"channels", std::move(available)},
       {"ntfy_server", text_or_null(!ntfy.contains('@') ? ntfy.substr(0, ntfy.find('?')) : "")},
       {"urgent_only_by_default", std::move(ringing)}});
}

struct TestResults {
  std::vector<SendResult> all;
  std::function<void(const std::vector<SendResult>&)> done;
  std::size_t missing = all.size();

  void set(std::size_t index, const SendResult& result) {
    all[index] = result;
    if (--missing == 0) done(all);
  }
};

}  // namespace

OrDenial<std::string> own_user(const OnCallScope& call, std::string_view named) {
  const Caller& caller = call.caller;
  const auto found =
      call.setup.people().find(named == "me" ? caller.user : decode_path_part(named).value_or(""));
  if (!found && caller.role == Role::kOperator && named != "me")
    return Denial(404, found.error().message);
  if (!found)
    return Denial(404,
                  "expected a handle, a Slack user id, or `me` for a person who has signed in");
  std::string user = *found;
  if (user != caller.user && caller.role != Role::kOperator) {
    return Denial(403, "only operators can do this for another person");
  }
  return user;
}

OrDenial<std::string> own_user_in(const OnCallRequest& call) {
  return own_user(call, call.request.parts.at(0));
}

RouteResponse get_contacts(const OnCallRequest& call) {
  const auto user = own_user_in(call);
  return user ? contacts_response(call, *user) : user.error();
}

RouteResponse patch_notice_choices(const OnCallRequest& call) {
  const auto user = own_user_in(call);
  if (!user) return user.error();
  const auto chosen = parse_input(call.request.body, [](const ValueReader& body) {
    std::map<std::string, bool> kinds;
    if (!body.json().is_object()) body.fail(R"(expected an object such as {"swap": false})");
    for (const auto& one : body.json().items()) {
      if (!std::ranges::contains(users::kNoticeKinds, one.key()))
        body[one.key()].fail("there is no such kind; use " + comma_list(users::kNoticeKinds));
      kinds[one.key()] = body[one.key()].boolean();
    }
    return kinds;
  });
  if (!chosen) return error_response(400, chosen.error().message);
  for (const auto& [kind, is_wanted] : *chosen) {
    if (!users::choose_notice(call.context, *user, kind, is_wanted))
      return error_response(503, "this peer could not store the change; try another peer");
  }
  return get_notice_choices(call);
}

RouteResponse get_notice_choices(const OnCallRequest& call) {
  const auto user = own_user_in(call);
  if (!user) return user.error();
  nlohmann::json kinds;
  for (const std::string_view kind : users::kNoticeKinds)
    kinds[std::string(kind)] = users::wants_notice(call.context, *user, kind);
  return json_response(kinds);
}

RouteResponse put_contacts(const OnCallRequest& call) {
  const auto user = own_user_in(call);
  if (!user) return user.error();
  const auto person = parse_input(call.request.body, [](const ValueReader& body) {
    body.expect_keys({"contacts", "deactivated"});
    Pageable read = read_pageable(body);
    if (read.deactivated) body["deactivated"].fail("set it with `muster apply`");
    if (!body["contacts"].present())
      body["contacts"].fail(R"(is missing; to remove all, send {"contacts": []})");
    return read;
  });
  if (!person) return error_response(400, person.error().message);
  const auto safe = refuse_guessable_topics(call.context.settings(), person->contacts,
                                            call.setup.person(*user).contacts);
  if (!safe) return error_response(400, '$' + safe.error().message);
  if (!store_contacts(call.context, *user, person->contacts)) {
    return error_response(503, "this peer could not store the change; try another peer");
  }
  call.audit({"contacts.set", *user});
  return contacts_response(call, *user);
}

void TestPages::serve_person(const OnCallRequest& call, const Respond& respond) {
  const auto user = own_user_in(call);
  user ? test_contacts(call, *user, respond) : respond(user.error());
}

void TestPages::serve_room(const OnCallRequest& call, const Respond& respond) {
  const std::string room = PersonId::of_room(to_lower(call.request.parts.at(0)));
  if (call.setup.contacts(room).empty())
    return respond(error_response(404, "there is no such room"));
  test_contacts(call, room, respond);
}

void TestPages::test_contacts(const OnCallRequest& call, const std::string& user,
                              const Respond& respond) {
  FeatureContext& context = call.context;
  const crdt::Instant now = context.now().steady;
  std::erase_if(next_at_, [&](const auto& entry) { return entry.second <= now; });
  if (!next_at_.try_emplace(user, now + kTestPagePause).second) {
    return respond(error_response(429, "wait a few seconds before the next test page"));
  }
  const std::vector<Contact> contacts = call.setup.contacts(user);
  if (contacts.empty())
    return respond(error_response(422, call.setup.is_deactivated(user)
                                           ? "this person is deactivated"
                                           : "this person has no contact"));
  send_and_respond(context, user, contacts, respond);
}

void TestPages::serve_provider(const OnCallRequest& call, const Respond& respond) {
  std::string name = to_lower(call.request.parts.at(0));
  std::ranges::replace(name, '-', '_');
  const auto provider = std::ranges::find_if(providers(), [&](const Provider& one) {
    return one.section != nullptr && (one.name == name || one.has_section(name));
  });
  if (provider == providers().end())
    return respond(error_response(404, "there is no such provider of pages"));
  const auto address = parse_input(call.request.body, [&](const ValueReader& body) {
    body.expect_keys({"to"});
    return (provider->read_address != nullptr ? provider->read_address
                                              : read_name)(body["to"].named("to"));
  });
  if (!address) return respond(error_response(400, address.error().message));
  // The address may be anyone's, so the message's link is for no person.
  send_and_respond(call.context, PersonId::of_token("operator"), {{&*provider, *address}}, respond);
}

void TestPages::send_and_respond(FeatureContext& context, const std::string& user,
                                 const std::vector<Contact>& contacts, const Respond& respond) {
  std::vector<Contact> shown = contacts;
  for (Contact& contact : shown) {
    if (contact.provider->is_room) contact.address.clear();
  }
  send(context, user, contacts,
       [respond, shown, time = context.cluster_time()](const std::vector<SendResult>& all) {
         nlohmann::json results = to_json(shown);
         for (std::size_t i = 0; i < all.size(); ++i) {
           results[i]["error"] = text_or_null(all[i].error);
           results[i]["awaits_report"] = all[i].awaits_report;
         }
         respond(json_response({{"results", results}, {"sent_at", timestamp_text(time)}}));
       });
}

void TestPages::send(FeatureContext& context, const std::string& user,
                     const std::vector<Contact>& contacts,
                     const std::function<void(const std::vector<SendResult>&)>& done) {
  if (contacts.empty()) return done({});
  const crdt::WallTime time = context.cluster_time();
  const auto results =
      std::make_shared<TestResults>(TestResults{std::vector<SendResult>(contacts.size()), done});
  for (std::size_t i = 0; i < contacts.size(); ++i) {
    const Sending sending{{user, contacts[i]}, {}, time, time};
    const Recipient& recipient = sending.recipient;
    const Provider& provider = *recipient.contact.provider;
    if (!can_send(context, recipient.contact)) {
      results->set(i, {"it is not configured"});
    } else if (wait_for_cap(context, recipient, Cap::kTests)) {
      results->set(i, {"the limit for 15 minutes has been reached"});
    } else {
      count_toward_cap(context, recipient, Cap::kTests);
      outboxes_.throttle().begin(provider);
      transmit(context, to_string(context.unique_id()), recipient, {}, /*signs_in=*/false,
               [this, results, i, sending, &provider](const SendResult& result) {
                 outboxes_.throttle().end(sending.recipient.contact, result);
                 if (result.error.empty())
                   outboxes_.throttle().end_shared_pause(sending.recipient.contact);
                 outboxes_.record_test(provider, result);
                 if (!PersonId(sending.recipient.user).is_token())
                   outcomes_.record_test(sending, result);
                 results->set(i, result);
               });
    }
  }
}

}  // namespace slack::paging
