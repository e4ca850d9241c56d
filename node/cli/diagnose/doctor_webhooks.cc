#include "node/cli/diagnose/doctor_webhooks.h"

#include <nlohmann/json.hpp>
#include <string>

#include "node/os/log.h"

namespace node::cli {

Findings check_webhooks(std::string_view listing) {
  Findings findings;
  const auto json = nlohmann::json::parse(listing, nullptr, false);
  if (!json.is_object()) return findings;
  for (const auto& webhook : json.value("webhooks", nlohmann::json::array())) {
    const std::string subject = "The webhook " + escape_control(webhook.value("name", "")) + " (" +
                                escape_control(webhook.value("host", "")) + ")";
    const auto failure = webhook.value("last_failure", nlohmann::json());
    const auto waiting = webhook.value("waiting", std::uint64_t{0});
    const auto given_up = webhook.value("given_up", std::uint64_t{0});
    if (failure.is_object() && waiting > 0) {
      findings.push_back({"failing-webhook",
                          subject + " is failing, and " + std::to_string(waiting) +
                              (waiting == 1 ? " event is waiting: " : " events are waiting: ") +
                              escape_control(failure.value("error", "")),
                          "Check the receiver, and this webhook's url and secret in the "
                          "configuration. Each event is retried for 72 hours"});
    }
    if (given_up > 0) {
      findings.push_back(
          {"lost-webhook-events",
           subject + " never received " + std::to_string(given_up) +
               (given_up == 1 ? " event" : " events"),
           "Search the peers' logs for \"gave up\", and read the events with `muster events`",
           failure.is_object()});
    }
  }
  return findings;
}

}  // namespace node::cli
