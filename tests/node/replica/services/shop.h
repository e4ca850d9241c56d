// A team whose alerts belong to the service "shop".
#pragma once

#include <string>
#include <vector>

#include "tests/node/replica/paging/pager.h"

namespace tests::paging {

// The service pages the policy "checkout": Ann, and after a minute Bob. Cy (U3) is in "managers".
class Shop : public Pager {
 public:
  explicit Shop(const std::string& more = "{}",
                const std::function<void(slack::AppSettings&)>& configure = {});

  // Grants a token for a service, and returns its Authorization header.
  std::string token_for(const std::string& name, const std::string& service);
  // These send a generic event with the shop's token, and return the response. A second passes.
  json trigger(const std::string& key, const std::string& severity = "error", std::size_t peer = 0);
  json recover(const std::string& key, std::size_t peer = 0);
  // Sends any bytes with that token. A second passes.
  node::HttpReply send_body(const std::string& body, const std::string& source = "generic");
  // Sends alerts as Alertmanager does.
  json send_group(const std::vector<json>& alerts, const std::string& group = "shop");

  // Returns the alert with this title, whatever its state, or null.
  [[nodiscard]] json listed(const std::string& title, std::size_t peer = 0);
  // Runs a command on it. A second passes.
  api::Answer say(const std::string& title, const std::string& text, const api::Via& via = {});
  // Returns what has been received since the last call.
  [[nodiscard]] std::vector<std::string> news();

  std::string token;

 private:
  std::size_t told_ = 0;
};

}  // namespace tests::paging
