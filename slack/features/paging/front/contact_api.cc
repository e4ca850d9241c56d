#include "slack/features/paging/front/contact_api.h"

#include <algorithm>
#include <memory>
#include <nlohmann/json.hpp>

#include "slack/base/ids/person_id.h"
#include "slack/base/json/json_reader.h"
#include "slack/features/paging/work/allowance.h"
#include "slack/features/paging/work/transmit.h"

namespace slack::paging {
namespace {

constexpr std::chrono::seconds kTestPagePause{5};

RouteResponse contacts_response(const OnCallRequest& call, const std::string& user) {
  nlohmann::json available = nlohmann::json::array();
  nlohmann::json ringing = nlohmann::json::array();
  for (const Provider* provider : contact_providers()) {
    if (provider->rings) ringing.push_back(provider->name);
    if (can_send(call.context, *provider)) available.push_back(provider->name);
  }
  return json_response({{"person", user},
                        {"contacts", to_json(call.setup.person(user).contacts)},
                        {"channels", std::move(available)},
                        {"urgent_only_by_default", std::move(ringing)}});
}

// Answers the request when the last result is in.
class TestResults {
 public:
  TestResults(const std::vector<Contact>& contacts, Respond respond)
      : results_(to_json(contacts)), missing_(contacts.size()), respond_(std::move(respond)) {}

  void set(std::size_t index, const std::string& error) {
    results_[index]["error"] = error.empty() ? nlohmann::json() : nlohmann::json(error);
    if (--missing_ == 0) respond_(json_response({{"results", results_}}));
  }

 private:
  nlohmann::json results_;
  std::size_t missing_;
  Respond respond_;
};

}  // namespace

boost::system::result<std::string, RouteResponse> own_user_in(const OnCallRequest& call) {
  const Caller& caller = call.request.caller;
  const std::string_view named = call.request.parts.at(0);
  std::string user = named == "me" ? caller.user : std::string(named);
  if (!PersonId(user).is_person()) {
    return error_response(404, "expected a Slack user id, or `me` after signing in from Slack");
  }
  if (user != caller.user && caller.role != Role::kOperator) {
    return error_response(403, "only operators can see or change another person's contacts");
  }
  return user;
}

RouteResponse get_contacts(const OnCallRequest& call) {
  const auto user = own_user_in(call);
  return user ? contacts_response(call, *user) : user.error();
}

RouteResponse put_contacts(const OnCallRequest& call) {
  const auto user = own_user_in(call);
  if (!user) return user.error();
  const auto person = parse_input(call.request.body, [](const ValueReader& body) {
    Pageable read = read_pageable(body);
    if (read.deactivated) body["deactivated"].fail("set it with `muster apply`");
    if (!body["contacts"].present())
      body["contacts"].fail(R"(is missing; to remove all, send {"contacts": []})");
    return read;
  });
  if (!person) return error_response(400, person.error().message);
  if (std::ranges::any_of(person->contacts, &Contact::overrides_urgency) &&
      call.context.has_older_peer(kAlertRecordsVersion)) {
    return error_response(409, "urgent_only works once all peers have been upgraded");
  }
  if (!store_contacts(call.context, *user, person->contacts)) {
    return error_response(503, "this peer could not store the change; try another peer");
  }
  call.request.audit({"contacts.set", *user});
  return contacts_response(call, *user);
}

void TestPages::serve(const OnCallRequest& call, const Respond& respond) {
  const auto user = own_user_in(call);
  if (!user) return respond(user.error());
  FeatureContext& context = call.context;
  const crdt::Instant now = context.now().steady;
  std::erase_if(next_at_, [&](const auto& entry) { return entry.second <= now; });
  if (!next_at_.try_emplace(*user, now + kTestPagePause).second) {
    return respond(error_response(429, "wait a few seconds before the next test page"));
  }
  const std::vector<Contact> contacts = call.setup.contacts(*user);
  if (contacts.empty()) return respond(error_response(422, "this person is deactivated"));
  const auto results = std::make_shared<TestResults>(contacts, respond);
  for (std::size_t i = 0; i < contacts.size(); ++i) {
    const Recipient recipient{*user, contacts[i]};
    const Provider& provider = *recipient.contact.provider;
    if (!can_send(context, provider)) {
      results->set(i, "it is not configured");
    } else if (wait_for_cap(context, recipient, Cap::kTests)) {
      results->set(i, "the limit for 15 minutes has been reached");
    } else {
      count_toward_cap(context, recipient, Cap::kTests);
      transmit(context, to_string(context.unique_id()), recipient, {}, /*signs_in=*/false,
               [this, results, i, &provider](const SendResult& result) {
                 outboxes_.record_test(provider, result);
                 results->set(i, result.error);
               });
    }
  }
}

}  // namespace slack::paging
