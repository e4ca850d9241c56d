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
  using Messages = std::vector<slack::fake::ChannelMessage>;

  // `numbers_peers`: a line names the peer that receives it, so hints must do so too.
  ChatSession(ChatRoute route, DemoSlack& slack, const DemoProfiles& profiles, std::ostream& out,
              bool colours, Pause pause, bool numbers_peers);
  ChatSession(const ChatSession&) = delete;
  ChatSession& operator=(const ChatSession&) = delete;

  [[nodiscard]] bool quit() const { return quit_; }

  // "ann #incident: ": who types, and where.
  [[nodiscard]] std::string prompt() const;

  [[nodiscard]] const std::string& user() const { return user_; }
  [[nodiscard]] PromptOutput& answers() { return answers_; }
  [[nodiscard]] DemoChat& client() { return client_; }
  [[nodiscard]] const Pause& pause() const { return pause_; }

  // Call this before each line.
  void begin_line(const DemoLine& line);

  [[nodiscard]] crdt::Result<void> perform(const SlackLine& line);
  [[nodiscard]] crdt::Result<void> perform(const AgainLine& line);
  [[nodiscard]] crdt::Result<void> perform(const QuitLine&);
  [[nodiscard]] crdt::Result<void> perform(const SleepLine& line);
  [[nodiscard]] crdt::Result<void> perform(const AsLine& line);
  [[nodiscard]] crdt::Result<void> perform(const ChannelLine& line);
  [[nodiscard]] crdt::Result<void> perform(const ShowChannelLine&);
  [[nodiscard]] crdt::Result<void> perform(const ExpectLine& line);
  [[nodiscard]] crdt::Result<void> perform(const ProfileLine& line);
  [[nodiscard]] crdt::Result<void> perform(const SubmitLine& line);
  [[nodiscard]] crdt::Result<void> perform(const PressLine& line);
  [[nodiscard]] crdt::Result<void> perform(const SayLine& line);
  [[nodiscard]] crdt::Result<void> perform(const PinLine& line);
  [[nodiscard]] crdt::Result<void> perform(const DirectLine& line);
  [[nodiscard]] crdt::Result<void> perform(const ChannelsLine&);
  [[nodiscard]] crdt::Result<void> perform(const BlankLine&) { return {}; }

  // Adds the line's user to the current channel and closes any open modal.
  [[nodiscard]] ChatActor enter_channel(const AddressedLine& line);
  // What the user sees in the current channel and in the DM with the app.
  [[nodiscard]] Messages visible_messages(const std::string& user) const;
  // The app's visible messages that differ from `before`.
  [[nodiscard]] Messages changed_messages(const std::string& user, const Messages& before) const;

 private:
  // What a hint shows in front of a line for this peer.
  [[nodiscard]] std::string line_prefix(int peer) const {
    return numbers_peers_ ? std::to_string(peer) + "> " : "";
  }
  void print_answer(const HttpAnswer& answer);
  // Waits up to three seconds for a modal, a reply or another changed message, and prints it.
  [[nodiscard]] crdt::Result<void> await_result(int peer, const std::string& user,
                                                const Messages& before);
  void watch_modal(const std::string& user);

  DemoSlack& slack_;
  const DemoProfiles& profiles_;
  DemoChat client_;
  PromptOutput answers_;
  Pause pause_;
  bool numbers_peers_;
  std::string user_ = "ann";
  std::string channel_ = kDemoChannel;
  std::set<std::string> printed_replies_;  // By ts. `channel` leaves these out.
  std::string last_reply_ts_;
  bool quit_ = false;
};

}  // namespace node::cli
