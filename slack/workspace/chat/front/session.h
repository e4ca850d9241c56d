// One request from a user, whatever its entry point, with the incident that it concerns.
#pragma once

#include <functional>
#include <optional>
#include <string>
#include <string_view>

#include "slack/domain/incident/change/draft.h"
#include "slack/domain/incident/fold/stats_source.h"
#include "slack/workspace/chat/front/exporter.h"
#include "slack/workspace/chat/front/home_publisher.h"
#include "slack/workspace/chat/notify/shared.h"
#include "slack/workspace/feature/outcome.h"
#include "slack/workspace/feature/pending.h"
#include "slack/workspace/users/lookup.h"

namespace slack::chat {

// The parts of the incident feature that outlive a request.
struct Services {
  Services(FeatureContext& feature_context, Shared& shared_state)
      : context(feature_context), shared(shared_state) {}

  FeatureContext& context;
  Shared& shared;
  Exporter exporter{context};
  HomePublisher home{context, shared};
  Pending<users::LookupResult> senders;
  Pending<StatsAnswer> stats;
};

class Session {
 public:
  // `sender` is the request in the form of a slash command. `key` is the incident's document.
  Session(Services& services, SlashCommand sender, const std::string& key);
  Session(const Session&) = delete;
  Session& operator=(const Session&) = delete;

  [[nodiscard]] Services& services() { return services_; }
  [[nodiscard]] FeatureContext& context() { return services_.context; }
  [[nodiscard]] const SlashCommand& sender() const { return sender_; }
  [[nodiscard]] const Situation& situation() const { return situation_; }

  // Both are valid until the next write through the context.
  [[nodiscard]] const crdt::Document& document();
  [[nodiscard]] crdt::Edit edit();

  // See change_outcome().
  [[nodiscard]] Outcome change(std::string_view verb, const std::function<void(Draft&)>& write);

  // The sender has answered a question with "do it anyway".
  void confirm() { situation_.is_confirmed = true; }

  // Whether a peer is out of reach, or its changes are still arriving.
  [[nodiscard]] bool may_lack_changes();

  // Asks Slack about the sender. Return defer_reply() while the result is empty.
  [[nodiscard]] std::optional<users::LookupResult> look_up_sender();

  // Situation::is_member asks Slack about a sender whom Muster has never met, and says no while it
  // waits. This then defers the outcome, which has refused the request.
  [[nodiscard]] Outcome defer_if_waiting(Outcome outcome) const;

  // Sets Situation::sender_offset if the zone is known. Returns false while Slack is being asked.
  [[nodiscard]] bool look_up_time_zone();

  // Sends a message to the sender later, for example when a call fails.
  [[nodiscard]] std::function<void(const Message&)> late_message();
  [[nodiscard]] std::function<void(const std::string& markup)> late_reply();

  std::string thread;      // Of a mention.
  bool from_home = false;  // App Home is to be redrawn after a modal that this request opens.

 private:
  [[nodiscard]] bool is_from_member();

  Services& services_;
  SlashCommand sender_;
  std::string key_;
  Situation situation_;
  bool waits_for_slack_ = false;
};

}  // namespace slack::chat
