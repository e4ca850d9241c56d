// The fake providers of a scenario, and the messages that they have delivered.
#pragma once

#include <deque>
#include <map>
#include <nlohmann/json_fwd.hpp>
#include <set>
#include <string>
#include <utility>

#include "slack/fake/providers.h"

namespace node::cli {

struct PhoneMessage {
  crdt::WallTime at;
  std::string person;   // Or "room NAME".
  std::string contact;  // The kind, such as "sms". Empty for a room.
  std::string title;
  bool rings = false;
  std::string link{};  // The path that acknowledges it, if it is a page.
};

// Returns the settings with which a peer reaches a fake, as `muster providers set` takes them.
// REQUIRES one of provider_names() that has a section.
[[nodiscard]] nlohmann::json fake_provider_form(const std::string& name,
                                                const std::string& phones_url,
                                                const std::string& mail_url);

class PhoneNetwork {
 public:
  // The call is a mail, or its URL is what follows the `phones_url` of fake_provider_form().
  [[nodiscard]] slack::HttpResult serve(slack::HttpCall call, crdt::WallTime now);

  // These providers answer every request with a temporary error.
  void set_down(std::set<std::string> providers) { down_ = std::move(providers); }
  // Takes people's names by their addresses. Any other address is its own name.
  void add_owners(const std::map<std::string, std::string>& owners) {
    owners_.insert_range(owners);
  }

  [[nodiscard]] const std::deque<PhoneMessage>& messages() const { return messages_; }

 private:
  void deliver(const slack::fake::ProviderRequest& request, crdt::WallTime now);

  slack::fake::FakeProviders fakes_;
  std::set<std::string> down_;
  std::map<std::string, std::string> owners_;
  std::deque<PhoneMessage> messages_;  // Oldest first.
};

}  // namespace node::cli
