// Signs people in through their paging contacts, which works while Slack is down.
#pragma once

#include <cstddef>
#include <optional>
#include <set>
#include <string>
#include <string_view>

#include "slack/domain/oncall/address_book.h"
#include "slack/features/paging/front/request.h"
#include "slack/features/paging/pages/page_store.h"
#include "slack/runtime/feature/route.h"
#include "slack/runtime/feature/worker.h"

namespace slack::paging {

inline constexpr std::string_view kSignInRequestPath = "/api/v1/sign-in/link";

// GET shows a button, and only POST signs in, because mail scanners open links. A link that has
// been used or has expired leads to the console without signing in.
[[nodiscard]] RouteResponse serve_sign_in_link(FeatureContext& context, const RouteRequest& request,
                                               bool signs_in);

// Sends the person an e-mail with a link that lasts a week. Only an operator gets to see one.
void serve_invitation(const OnCallRequest& call, const Respond& respond);

// Sends a link to the contact that has an address.
class LinkRequests final : public work::Ticker {
 public:
  static constexpr std::size_t kWaitingMax = 256;

  LinkRequests(FeatureContext& context, AddressBook& addresses)
      : context_(context), addresses_(addresses) {}

  // The response is the same, and takes the same work, whether or not the address is known.
  [[nodiscard]] RouteResponse serve(const RouteRequest& request);
  [[nodiscard]] std::optional<crdt::Instant> tick() override;

 private:
  void send_link(const std::string& user, const std::string& address);

  FeatureContext& context_;
  AddressBook& addresses_;
  std::set<std::string> waiting_;  // Addresses, as comparable_address() returns them.
  crdt::Instant send_at_;
};

}  // namespace slack::paging
