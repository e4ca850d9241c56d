// The paging providers and Slack, and the messages that they receive.
#pragma once

#include <map>
#include <string>
#include <utility>
#include <vector>

#include "node/core/effects.h"
#include "simulation/long_run/story/story.h"
#include "slack/fake/providers.h"
#include "slack/fake/web_api.h"

namespace simulation::long_run {

// One attempt to reach a contact, a room or the announcements channel.
struct Message {
  using Volume = slack::fake::ProviderRequest::Volume;
  enum class Result { kDelivered, kProviderDown, kAddressRefused };

  Time at{0};
  std::string provider;  // As in a contact or a room, or kAnnouncement.
  std::string address;
  std::string text{};  // Without links.
  std::string link{};  // The path and query that acknowledge it, or "".
  Volume volume = Volume::kUnknown;
  Result result = Result::kDelivered;
  bool is_lost = false;  // The provider accepts it, and reports the refusal later.
  bool is_from_cut_off_peer = false;

  // A text about many pages has no room for the link.
  [[nodiscard]] bool offers_answer() const { return !link.empty() || text.contains("Reply ACK"); }
  [[nodiscard]] std::string contact() const { return provider + ' ' + address; }
};

// What Twilio tells the peer about a text or a call that it has accepted.
struct DeliveryReport {
  std::string target;
  std::map<std::string, std::string> form;
};

inline constexpr const char* kAnnouncement = "announcement";

class Providers {
 public:
  explicit Providers(const Story& story);

  [[nodiscard]] node::PostAnswer answer(const node::PostCall& call, Time now,
                                        bool is_cut_off = false);
  [[nodiscard]] node::ApiAnswer answer(const node::ApiCall& call, Time now,
                                       bool is_cut_off = false);

  // `what` is a provider, which is then down, or a Message::contact(), which is then refused.
  void fail_until(const std::string& what, Time until) { failures_[what] = until; }
  // Also if its messages are lost.
  [[nodiscard]] bool fails(const std::string& what, Time now) const;

  // The messages to this Message::contact() are accepted, and do not arrive.
  void lose_until(const std::string& contact, Time until) { losses_[contact] = until; }

  [[nodiscard]] Time next_report_at() const {
    return reports_.empty() ? Time::max() : reports_.begin()->first;
  }
  // REQUIRES one.
  [[nodiscard]] DeliveryReport take_report() {
    return std::move(reports_.extract(reports_.begin()).mapped());
  }

  [[nodiscard]] std::vector<Message> take_messages() { return std::exchange(messages_, {}); }
  // Returns the attempts to tell someone of their duties or of a handoff.
  [[nodiscard]] std::vector<Message> take_duty_notices() {
    return std::exchange(duty_notices_, {});
  }
  [[nodiscard]] slack::fake::SlackWebApi& slack() { return slack_; }

 private:
  void plan_report(const slack::fake::ProviderRequest& request, Message& message);

  slack::fake::FakeProviders fakes_;
  slack::fake::SlackWebApi slack_;
  std::string announcements_;
  std::map<std::string, Time> failures_;
  std::map<std::string, Time> losses_;
  std::multimap<Time, DeliveryReport> reports_;
  std::vector<Message> messages_;
  std::vector<Message> duty_notices_;
};

}  // namespace simulation::long_run
