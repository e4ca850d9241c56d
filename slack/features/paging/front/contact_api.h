// The API for a person's contacts, and for test pages. See docs/openapi.yaml.
#pragma once

#include <functional>
#include <map>
#include <string>
#include <vector>

#include "slack/features/paging/front/request.h"
#include "slack/features/paging/send/outboxes.h"
#include "slack/features/paging/send/outcomes.h"

namespace slack::paging {

// Returns the user whom a part of a path names, if the caller is that user or an operator.
[[nodiscard]] OrDenial<std::string> own_user(const OnCallScope& call, std::string_view named);
[[nodiscard]] OrDenial<std::string> own_user_in(const OnCallRequest& call);

[[nodiscard]] RouteResponse get_contacts(const OnCallRequest& call);
[[nodiscard]] RouteResponse put_contacts(const OnCallRequest& call);
[[nodiscard]] RouteResponse get_notice_choices(const OnCallRequest& call);
[[nodiscard]] RouteResponse patch_notice_choices(const OnCallRequest& call);

// Sends from this peer alone and without delays, so that the response can have the results. It does
// so during a pause too, which is how a corrected account is tried.
class TestPages {
 public:
  TestPages(Outboxes& outboxes, Outcomes& outcomes) : outboxes_(outboxes), outcomes_(outcomes) {}

  void serve_person(const OnCallRequest& call, const Respond& respond);
  void serve_room(const OnCallRequest& call, const Respond& respond);
  void serve_provider(const OnCallRequest& call, const Respond& respond);

  // `done` gets one result for each contact.
  void send(FeatureContext& context, const std::string& user, const std::vector<Contact>& contacts,
            const std::function<void(const std::vector<SendResult>&)>& done);

 private:
  void test_contacts(const OnCallRequest& call, const std::string& user, const Respond& respond);
  void send_and_respond(FeatureContext& context, const std::string& user,
                        const std::vector<Contact>& contacts, const Respond& respond);

  Outboxes& outboxes_;
  Outcomes& outcomes_;
  std::map<std::string, crdt::Instant> next_at_;  // By user.
};

}  // namespace slack::paging
