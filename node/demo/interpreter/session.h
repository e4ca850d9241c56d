// The interpreter of scenarios: performs their lines on a back end, and prints the transcript.
#pragma once

#include <functional>
#include <ostream>
#include <string>
#include <string_view>
#include <utility>

#include "node/demo/interpreter/alerts.h"
#include "node/demo/interpreter/chat_session.h"
#include "node/demo/interpreter/controls.h"
#include "node/demo/interpreter/heartbeats.h"
#include "node/demo/interpreter/operator_lines.h"
#include "node/demo/interpreter/personas.h"
#include "node/demo/interpreter/phones.h"

namespace node::cli {

class DemoSession {
 public:
  using Done = crdt::Result<void>;

  // Adds the sample users to the fake Slack, so construct it before the peers start.
  DemoSession(ClusterBackend& backend, int peers, SettingsReader read_settings,
              const OutputOptions& output);
  DemoSession(const DemoSession&) = delete;
  DemoSession& operator=(const DemoSession&) = delete;
  ~DemoSession() { backend_.set_routine(nullptr); }

  // Applies the sample settings and personas, as far as `start` has them. Ann's turn on call begins
  // on the day of `today`.
  [[nodiscard]] Done set_up(crdt::WallTime today, const Situation& start = {});

  // In a script, this first waits for the peers to settle. It does not print the line itself.
  [[nodiscard]] Done perform(std::string_view text);
  // Does not wait.
  [[nodiscard]] Done perform_parsed(DemoLine line);
  // Like the line `finally`, but possible at any time.
  [[nodiscard]] Done end_faults() {
    controls_.allow_finally();
    return perform_parsed(FinallyLine{});
  }

  // `observer` sees each line just before it is performed, when its peer has been chosen.
  void observe(std::function<void(const DemoLine&)> observer) { observer_ = std::move(observer); }

  // The person and the peer of the last line, where it had any.
  [[nodiscard]] const AddressedLine& last_address() const { return last_address_; }

  [[nodiscard]] ChatSession& chat() { return chat_; }
  [[nodiscard]] DemoControls& controls() { return controls_; }
  [[nodiscard]] DemoAlerts& alerts() { return alerts_; }
  [[nodiscard]] DemoPersonas& personas() { return personas_; }
  [[nodiscard]] const Phones& phones() const { return phones_; }

 private:
  [[nodiscard]] Done prepare_for(DemoLine& line);
  void await_messages();
  [[nodiscard]] Done answer_with(const crdt::Result<std::string>& report);

  template <class Line>
  [[nodiscard]] Done perform_one(const Line& line);
  [[nodiscard]] Done perform_one(const BeginLine& line);
  [[nodiscard]] Done perform_one(const AlertLine& line);
  [[nodiscard]] Done perform_one(const HeartbeatLine& line);
  [[nodiscard]] Done perform_one(const FinallyLine&);
  [[nodiscard]] Done perform_one(const AnswerLine& line);
  [[nodiscard]] Done perform_one(const PhoneLine& line);
  [[nodiscard]] Done perform_one(const PhonesLine&) { return perform_one(PhoneLine{""}); }
  [[nodiscard]] Done perform_one(const StatusLine&);
  [[nodiscard]] Done perform_one(const WaitLine&) { return controls_.settle(); }
  [[nodiscard]] Done perform_one(const HelpLine&);
  [[nodiscard]] Done perform_one(const EmojiLine& line);
  [[nodiscard]] Done perform_one(const ConnectLine& line);

  ClusterBackend& backend_;
  bool is_script_;
  DemoControls controls_;
  DemoPersonas personas_{backend_, controls_.cast()};
  DemoAlerts alerts_{backend_};
  DemoHeartbeats heartbeats_{backend_, controls_.situation()};
  Phones phones_{backend_};
  OperatorLines operator_;
  ChatSession chat_;
  std::function<void(const DemoLine&)> observer_;
  AddressedLine last_address_;
  crdt::WallTime last_request_{};
  bool has_fresh_alert_ = false;  // Its pages and its channel may still be on their way.
};

}  // namespace node::cli
