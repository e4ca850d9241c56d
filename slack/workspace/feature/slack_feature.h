// A feature that takes Slack's requests or calls its Web API. See docs/design/features.md.
#pragma once

#include <set>
#include <string>
#include <string_view>
#include <vector>

#include "slack/runtime/feature/feature.h"
#include "slack/workspace/feature/outcome.h"
#include "slack/workspace/feature/samples.h"
#include "slack/workspace/feature/slack_services.h"
#include "slack/workspace/inbound/request.h"

namespace slack {

struct CommandInfo {
  std::string_view name;  // Such as "/poll". "" takes unclaimed commands.
  std::string_view description{};
  std::string_view usage_hint{};
};

struct ShortcutInfo {
  std::string_view callback_id;  // Must start with one of the feature's action prefixes.
  std::string_view name;
  std::string_view description;
  bool on_message = true;  // Otherwise it is a global shortcut.
};

// OAuth scopes.
struct Scopes {
  std::set<std::string_view> bot;
  std::set<std::string_view> user;
};

// What a feature adds to the Slack app. All views must refer to static strings.
struct SlackManifest {
  // Requests to route to SlackFeature::handle(). No two features may list the same entry.
  std::vector<CommandInfo> commands{};
  // Prefixes of a button's action_id or a modal's callback_id. The longest match wins.
  std::vector<std::string_view> action_prefixes{};
  std::vector<ShortcutInfo> shortcuts{};
  // Subscriptions, such as "user_change". "message.channels" routes all events of type "message".
  std::vector<std::string_view> events{};

  std::vector<std::string_view> bot_scopes{};
  std::vector<std::string_view> user_scopes{};
  // One for each kind of message and view that the feature draws itself.
  std::vector<SlackSample> samples{};

  // If set, a peer that cannot call Slack neither runs nor announces the feature. Such a
  // feature cannot take requests, because every peer must be able to serve those.
  bool needs_bot_token = false;
  // If set, a peer without OAuth settings runs the feature but does not announce it, so that peers
  // with those settings never leave work to it.
  bool prefers_oauth = false;
  // If set, the replica calls SlackFeature::intercepts() and overhear(). Only one feature may.
  bool intercepts = false;
};

// What reaches a peer and may be from Slack, as far as the transport knows it.
struct Arrival {
  std::string_view target;
  std::string_view body;
  const Rejection* rejection = nullptr;  // Set if the peer refuses it. It is then unauthenticated.
  bool is_envelope = false;              // It has come by Socket Mode.
};

class SlackFeature : public Feature {
 public:
  [[nodiscard]] virtual SlackManifest slack_manifest() const = 0;

  // Whether to take a request away from the feature whose manifest lists it.
  [[nodiscard]] virtual bool intercepts(const Request&) const { return false; }
  // Reports each refused request and each envelope.
  virtual void overhear(FeatureContext&, const Arrival&) {}

  // Returns the key of the document that a request reads or changes. The replica detects retries
  // in that document. An empty or invalid key acknowledges the request without handling it.
  [[nodiscard]] virtual std::string document_key(const Request&) const { return {}; }

  // Handles an authenticated request that the manifest lists. Return the change in the outcome, or
  // commit it here if repeating it is harmless. `key` is the result of document_key(). Its document
  // has just been loaded, so reading or editing it cannot fail unless another one is read first.
  [[nodiscard]] virtual Outcome handle(FeatureContext&, const Request&,
                                       const std::string& /*key*/) {
    return {};
  }
};

// Returns an empty manifest for a feature that is no SlackFeature.
[[nodiscard]] inline SlackManifest slack_manifest_of(const Feature& feature) {
  const auto* in_slack = dynamic_cast<const SlackFeature*>(&feature);
  return in_slack == nullptr ? SlackManifest() : in_slack->slack_manifest();
}

}  // namespace slack
