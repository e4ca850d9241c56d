// The part of a back end that consists of real time and the fake Slack on loopback.
#pragma once

#include <utility>

#include "node/demo/interpreter/backend.h"
#include "node/demo/prompt/photos.h"
#include "node/demo/prompt/slack.h"
#include "node/os/clock.h"

namespace node::cli {

// Lets the time pass. Returns false to end a wait early.
using Pause = std::function<bool(std::chrono::milliseconds)>;

template <class Backend>
class LoopbackSlack : public Backend {
 public:
  LoopbackSlack(DemoSlack& slack, Pause pause) : slack_(slack), pause_(std::move(pause)) {}

  crdt::Now now() override { return read_clock(); }
  bool pause(std::chrono::milliseconds time) override { return pause_(time); }
  void with_slack(const std::function<void(ChatBackend::Workspace&)>& action) override {
    slack_.with(action);
  }
  bool is_slack_down() override { return slack_.is_down(); }
  std::map<std::string, std::string> photos() override { return paint_demo_photos(); }

 protected:
  [[nodiscard]] DemoSlack& fake_slack() const { return slack_; }

 private:
  DemoSlack& slack_;
  Pause pause_;
};

}  // namespace node::cli
