// DemoSession: does what a DemoLine asks, on a DemoCluster, and prints what came of it.
//
// Shape    perform() is one line. Who types, in which channel, and the last answer are its state.
// Errors   a line that failed is an Error; at a prompt one types on, a script ends with it.
#pragma once

#include <functional>
#include <ostream>
#include <set>
#include <string>
#include <utility>
#include <vector>

#include "crdt/base/result.h"
#include "node/cli/common/mrkdwn_text.h"
#include "node/cli/demo/chat.h"
#include "node/cli/demo/controls.h"
#include "node/cli/demo/line.h"
#include "node/cli/demo/people.h"
#include "node/cli/demo/personas.h"
#include "node/cli/demo/slack.h"
#include "node/cli/harness/demo_cluster.h"

namespace node::cli {

class DemoSession {
 public:
  static constexpr std::chrono::seconds kBoardWithin{60};  // Covers the wait after a lost post.

  // `pause` sleeps and says false when somebody wants the demo to stop.
  DemoSession(DemoCluster& cluster, DemoSlack& slack, DemoPersonas& personas,
              DemoControls& controls, std::ostream& out, bool colours, DemoCluster::Pause pause);

  [[nodiscard]] crdt::Result<void> perform(const DemoLine& line);

  [[nodiscard]] bool quit() const { return quit_; }

  // "ann #incident: ": who types, and where.
  [[nodiscard]] std::string prompt() const;

 private:
  using View = std::function<std::string(const TextStyle&)>;
  using Messages = std::vector<slack::fake::ChannelMessage>;

  [[nodiscard]] crdt::Result<void> perform_one(const NothingLine&) { return {}; }
  [[nodiscard]] crdt::Result<void> perform_one(const SlackLine& line);
  [[nodiscard]] crdt::Result<void> perform_one(const AgainLine& line);
  [[nodiscard]] crdt::Result<void> perform_one(const ControlLine auto& line);
  [[nodiscard]] crdt::Result<void> perform_one(const AlertLine& line);
  [[nodiscard]] crdt::Result<void> perform_one(const StatusLine&);
  [[nodiscard]] crdt::Result<void> perform_one(const WaitLine&);
  [[nodiscard]] crdt::Result<void> perform_one(const HelpLine&);
  [[nodiscard]] crdt::Result<void> perform_one(const QuitLine&);
  [[nodiscard]] crdt::Result<void> perform_one(const SleepLine& line);
  [[nodiscard]] crdt::Result<void> perform_one(const AsLine& line);
  [[nodiscard]] crdt::Result<void> perform_one(const ChannelLine& line);
  [[nodiscard]] crdt::Result<void> perform_one(const LookLine&);
  [[nodiscard]] crdt::Result<void> perform_one(const ExpectLine& line);
  [[nodiscard]] crdt::Result<void> perform_one(const EmojiLine& line);
  [[nodiscard]] crdt::Result<void> perform_one(const ProfileLine& line);
  [[nodiscard]] crdt::Result<void> perform_one(const ConnectLine& line);
  [[nodiscard]] crdt::Result<void> perform_one(const SubmitLine& line);
  [[nodiscard]] crdt::Result<void> perform_one(const PressLine& line);
  [[nodiscard]] crdt::Result<void> perform_one(const SayLine& line);
  [[nodiscard]] crdt::Result<void> perform_one(const PinLine& line);
  [[nodiscard]] crdt::Result<void> perform_one(const DirectLine& line);
  [[nodiscard]] crdt::Result<void> perform_one(const ChannelsLine&);

  void print_answer(const HttpAnswer& answer);
  // Adds the line's user to the current channel and closes any open modal.
  [[nodiscard]] ChatActor enter_channel(const AddressedLine& line);
  // What the user sees in the current channel and in the DM with the app.
  [[nodiscard]] Messages visible_messages(const std::string& user) const;
  // The app's visible messages that differ from `before`.
  [[nodiscard]] Messages changed_messages(const std::string& user, const Messages& before) const;
  // Waits up to three seconds for a modal, a reply or another changed message, and prints it.
  [[nodiscard]] crdt::Result<void> await_result(int peer, const std::string& user,
                                                const Messages& before);
  [[nodiscard]] std::string draw_status(const TextStyle& style);
  // `equal`: all peers that are up hold the same.
  [[nodiscard]] std::string draw_peer(int peer, const TextStyle& style,
                                      const crdt::Result<PeerStatus>& status, bool equal);
  [[nodiscard]] crdt::Result<void> show_modal(int peer, const std::string& user);
  [[nodiscard]] std::string draw_modal(const std::string& user, const TextStyle& style) const;
  // Prints something that can still change. A following `expect` polls it.
  void watch(View view);
  void print(std::string_view answer);
  void say(std::string_view text);

  DemoCluster& cluster_;
  DemoSlack& slack_;
  DemoPersonas& personas_;
  DemoControls& controls_;
  DemoChat chat_;
  std::ostream& out_;
  TextStyle style_;
  TextStyle plain_;
  DemoCluster::Pause pause_;
  std::string user_ = "ann";
  std::string channel_ = kDemoChannel;
  std::set<std::string> printed_replies_;  // By ts. `channel` leaves these out.
  std::string last_reply_ts_;
  std::string last_answer_;  // As text without colours: what `expect` looks at.
  View watched_;             // Empty unless the last answer came from watch().
  bool quit_ = false;
};

}  // namespace node::cli
