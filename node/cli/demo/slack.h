// DemoSlack: the pretend Slack's Web API (slack/fake/web_api.h) at a loopback port, for the
// peers of a demo.
//
// Shape    its own thread. Plain HTTP: nothing leaves this machine.
// Size     a request of kBodyBytesMax; as many connections as peers open.
#pragma once

#include <memory>
#include <string>
#include <vector>

#include "crdt/base/result.h"
#include "slack/fake/web_api.h"

namespace node::cli {

// No secret: whoever can reach it may play with it.
inline constexpr const char* kDemoToken = "xoxb-pretend";

class DemoSlack {
 public:
  static constexpr std::size_t kBodyBytesMax = 1 << 20;  // Slack takes no longer message, either.

  // Lets in whoever shows kDemoToken.
  [[nodiscard]] static crdt::Result<std::unique_ptr<DemoSlack>> open();
  ~DemoSlack();

  DemoSlack(const DemoSlack&) = delete;
  DemoSlack& operator=(const DemoSlack&) = delete;

  [[nodiscard]] std::string url() const;  // "http://127.0.0.1:40117/api/"

  // What people see in a channel, oldest first.
  [[nodiscard]] std::vector<slack::fake::ChannelMessage> messages(const std::string& channel) const;

 private:
  class Impl;
  explicit DemoSlack(std::unique_ptr<Impl> impl);
  std::unique_ptr<Impl> impl_;
};

}  // namespace node::cli
