// The lines of a prompt that act as a user of the fake Slack, however its requests reach a peer.
// The state is who types, and in which channel.
#pragma once

#include <nlohmann/json_fwd.hpp>
#include <set>
#include <string>
#include <vector>

#include "crdt/base/result.h"
#include "node/demo/interpreter/chat.h"
#include "node/demo/interpreter/profiles.h"
#include "node/demo/interpreter/prompt_output.h"
#include "node/demo/language/line.h"
#include "node/demo/language/people.h"

namespace node::cli {

class ChatSession {
 public:
  using Messages = std::vector<slack::fake::ChannelMessage>;

  ChatSession(ChatBackend& backend, const DemoProfiles& profiles, const OutputOptions& output);
  ChatSession(const ChatSession&) = delete;
  ChatSession& operator=(const ChatSession&) = delete;

  [[nodiscard]] bool quit() const { return quit_; }

  // "ann #incident: ": who types, and where.
  [[nodiscard]] std::string prompt() const;

  [[nodiscard]] const std::string& user() const { return user_; }
  [[nodiscard]] const std::string& channel() const { return channel_; }  // Its name.
  [[nodiscard]] PromptOutput& answers() { return answers_; }
  [[nodiscard]] DemoChat& client() { return client_; }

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
  [[nodiscard]] static std::string line_prefix(int peer) {
    return peer > 0 ? std::to_string(peer) + "> " : "";
  }
  void print_answer(const HttpReply& answer);
  // Waits up to three seconds for a modal, a reply or another changed message, and prints it.
  [[nodiscard]] crdt::Result<void> await_result(int peer, const std::string& user,
                                                const Messages& before);
  void watch_modal(const std::string& user);
  [[nodiscard]] Messages messages_in(const std::string& channel) const;
  [[nodiscard]] nlohmann::json modal_of(const std::string& user) const;

  ChatBackend& backend_;
  const DemoProfiles& profiles_;
  DemoChat client_;
  PromptOutput answers_;
  std::string user_ = "ann";
  std::string channel_ = kDemoChannel;
  std::set<std::string> printed_replies_;  // By ts. `channel` leaves these out.
  std::string last_reply_ts_;
  bool quit_ = false;
};

}  // namespace node::cli
