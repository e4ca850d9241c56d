// The lines of a prompt that act as a user of the fake Slack, however its requests reach a peer.
// The state is who types, and in which channel.
#pragma once

#include <ostream>
#include <set>
#include <string>
#include <vector>

#include "crdt/base/result.h"
#include "node/demo/prompt/chat.h"
#include "node/demo/prompt/line.h"
#include "node/demo/prompt/people.h"
#include "node/demo/prompt/profiles.h"
#include "node/demo/prompt/prompt_output.h"
#include "node/demo/prompt/slack.h"

namespace node::cli {

class ChatSession {
 public:
  using Pause = PromptOutput::Pause;

  ChatSession(const ChatSession&) = delete;
  ChatSession& operator=(const ChatSession&) = delete;
  virtual ~ChatSession() = default;

  [[nodiscard]] bool quit() const { return quit_; }

  // "ann #incident: ": who types, and where.
  [[nodiscard]] std::string prompt() const;

 protected:
  using Messages = std::vector<slack::fake::ChannelMessage>;

  ChatSession(ChatRoute route, DemoSlack& slack, const DemoProfiles& profiles, std::ostream& out,
              bool colours, Pause pause);

  // What a hint shows in front of a line for this peer.
  [[nodiscard]] virtual std::string line_prefix(int peer) const = 0;

  // Call this before each line.
  void begin_line(const DemoLine& line);

  [[nodiscard]] crdt::Result<void> perform_one(const SlackLine& line);
  [[nodiscard]] crdt::Result<void> perform_one(const AgainLine& line);
  [[nodiscard]] crdt::Result<void> perform_one(const QuitLine&);
  [[nodiscard]] crdt::Result<void> perform_one(const SleepLine& line);
  [[nodiscard]] crdt::Result<void> perform_one(const AsLine& line);
  [[nodiscard]] crdt::Result<void> perform_one(const ChannelLine& line);
  [[nodiscard]] crdt::Result<void> perform_one(const LookLine&);
  [[nodiscard]] crdt::Result<void> perform_one(const ExpectLine& line);
  [[nodiscard]] crdt::Result<void> perform_one(const ProfileLine& line);
  [[nodiscard]] crdt::Result<void> perform_one(const SubmitLine& line);
  [[nodiscard]] crdt::Result<void> perform_one(const PressLine& line);
  [[nodiscard]] crdt::Result<void> perform_one(const SayLine& line);
  [[nodiscard]] crdt::Result<void> perform_one(const PinLine& line);
  [[nodiscard]] crdt::Result<void> perform_one(const DirectLine& line);
  [[nodiscard]] crdt::Result<void> perform_one(const ChannelsLine&);
  [[nodiscard]] crdt::Result<void> perform_one(const NothingLine&) { return {}; }

  // Adds the line's user to the current channel and closes any open modal.
  [[nodiscard]] ChatActor enter_channel(const AddressedLine& line);
  // What the user sees in the current channel and in the DM with the app.
  [[nodiscard]] Messages visible_messages(const std::string& user) const;
  // The app's visible messages that differ from `before`.
  [[nodiscard]] Messages changed_messages(const std::string& user, const Messages& before) const;

  DemoSlack& fake_slack;
  const DemoProfiles& sample_profiles;
  DemoChat demo_chat;
  PromptOutput answers;
  Pause wait_for;
  std::string current_user = "ann";

 private:
  void print_answer(const HttpAnswer& answer);
  // Waits up to three seconds for a modal, a reply or another changed message, and prints it.
  [[nodiscard]] crdt::Result<void> await_result(int peer, const std::string& user,
                                                const Messages& before);
  void watch_modal(const std::string& user);

  std::string channel_ = kDemoChannel;
  std::set<std::string> printed_replies_;  // By ts. `channel` leaves these out.
  std::string last_reply_ts_;
  bool quit_ = false;
};

}  // namespace node::cli
