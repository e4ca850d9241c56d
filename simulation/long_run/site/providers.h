// The paging providers and Slack, and the messages that they receive.
#pragma once

#include <map>
#include <string>
#include <utility>
#include <vector>

#include "node/core/effects.h"
#include "simulation/long_run/story/story.h"
#include "simulation/providers/fake_providers.h"
#include "slack/fake/web_api.h"

namespace simulation::long_run {

// One attempt to reach a contact, a room or the announcements channel.
struct Message {
  // A direct message in Slack, for example, looks the same for an urgent and a quiet page.
  enum class Volume { kRing, kQuiet, kUnknown };
  enum class Result { kDelivered, kProviderDown, kAddressRefused };

  Time at{0};
  std::string provider;  // As in a contact or a room, or kAnnouncement.
  std::string address;
  std::string text{};  // Without links.
  std::string link{};  // The path and query that acknowledge it, or "".
  Volume volume = Volume::kUnknown;
  Result result = Result::kDelivered;

  [[nodiscard]] std::string contact() const { return provider + ' ' + address; }
};

inline constexpr const char* kAnnouncement = "announcement";

class Providers {
 public:
  explicit Providers(const Story& story);

  [[nodiscard]] node::PostAnswer answer(const node::PostCall& call, Time now);
  [[nodiscard]] node::ApiAnswer answer(const node::ApiCall& call, Time now);

  // `what` is a provider, which is then down, or a Message::contact(), which is then refused.
  void fail_until(const std::string& what, Time until) { failures_[what] = until; }
  [[nodiscard]] bool fails(const std::string& what, Time now) const;

  [[nodiscard]] std::vector<Message> take_messages() { return std::exchange(messages_, {}); }
  [[nodiscard]] slack::fake::SlackWebApi& slack() { return slack_; }

 private:
  FakeProviders fakes_;
  slack::fake::SlackWebApi slack_;
  std::string announcements_;
  std::map<std::string, Time> failures_;
  std::vector<Message> messages_;
};

}  // namespace simulation::long_run
