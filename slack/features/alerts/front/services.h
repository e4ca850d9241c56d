// What the console shows of a service: how to connect monitors, what they have delivered, and its
// test alert.
//
// The document "service-status/<name>" has the leaves `delivery`, `tested` and `unreadable`.
#pragma once

#include <map>
#include <optional>
#include <string>
#include <vector>

#include "slack/features/alerts/front/intake_setup.h"
#include "slack/runtime/feature/route.h"

namespace slack::alerts {

class ServiceDesk {
 public:
  explicit ServiceDesk(IntakeSetup& setup) : setup_(setup), context_(setup.context()) {}

  // `desk` must have a value when a handler runs.
  [[nodiscard]] static std::vector<Route> routes(std::optional<ServiceDesk>& desk);

  // Call it after each request of a sender. A token's outcome is stored once a minute, or when it
  // changes between acceptance and refusal.
  void note_delivery(const Caller& caller, const RouteResponse& response);

 private:
  enum class Action { kShow, kSendTest, kTryMapping };

  struct Noted {
    crdt::Instant at;
    bool is_accepted = false;
  };

  [[nodiscard]] RouteResponse serve(Action action, const RouteRequest& request);
  [[nodiscard]] RouteResponse send_test(const std::string& service, const Caller& caller);

  IntakeSetup& setup_;
  FeatureContext& context_;
  std::map<std::string, Noted> noted_;  // By token.
};

}  // namespace slack::alerts
