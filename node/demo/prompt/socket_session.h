// The prompt of `muster fake-slack`. It takes the demo's lines without a peer number, because Slack
// picks one of the peers that are connected in Socket Mode.
#pragma once

#include <ostream>
#include <string>
#include <string_view>

#include "crdt/base/result.h"
#include "node/demo/interpreter/chat_session.h"
#include "node/demo/prompt/loopback_slack.h"

namespace node::cli {

class SocketSession final : private LoopbackSlack<ChatBackend> {
 public:
  SocketSession(DemoSlack& slack, const OutputOptions& output, const Pause& pause)
      : LoopbackSlack(slack, pause), chat_(*this, profiles_, output) {}

  [[nodiscard]] crdt::Result<void> perform(std::string_view text);

  [[nodiscard]] static std::string_view help();

  [[nodiscard]] const ChatSession& chat() const { return chat_; }

 private:
  // The lines that control the demo's own peers.
  template <class Line>
  [[nodiscard]] crdt::Result<void> perform_one(const Line&) {
    return crdt::Error("this line works only in muster demo; type help");
  }
  [[nodiscard]] crdt::Result<void> perform_one(const StatusLine&);
  [[nodiscard]] crdt::Result<void> perform_one(const HelpLine&);
  [[nodiscard]] crdt::Result<void> perform_one(const EmojiLine& line);
  [[nodiscard]] crdt::Result<void> perform_one(const ConnectLine& line);

  Done require_running(int peer) override;
  crdt::Result<HttpReply> send(int peer, HttpRequest request) override;
  std::string signing_secret() override { return "unused"; }  // Socket Mode has no signatures.

  LineScope scope_{.peers = 1};
  DemoProfiles profiles_{*this, scope_.cast};
  ChatSession chat_;
};

}  // namespace node::cli
