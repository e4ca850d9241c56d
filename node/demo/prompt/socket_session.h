// The prompt of `muster fake-slack`. It takes the demo's lines without a peer number, because Slack
// picks one of the peers that are connected in Socket Mode.
#pragma once

#include <ostream>
#include <string>
#include <string_view>

#include "crdt/base/result.h"
#include "node/demo/prompt/chat_session.h"

namespace node::cli {

class SocketSession : public ChatSession {
 public:
  SocketSession(DemoSlack& slack, const DemoProfiles& profiles, std::ostream& out, bool colours,
                const Pause& pause);

  [[nodiscard]] crdt::Result<void> perform(std::string_view text);

  [[nodiscard]] static std::string_view help();

 private:
  [[nodiscard]] std::string line_prefix(int) const override { return ""; }

  using ChatSession::perform_one;
  // The lines that control the demo's own peers.
  template <class Line>
  [[nodiscard]] crdt::Result<void> perform_one(const Line&) {
    return crdt::Error("this line works only in muster demo; type help");
  }
  [[nodiscard]] crdt::Result<void> perform_one(const StatusLine&);
  [[nodiscard]] crdt::Result<void> perform_one(const HelpLine&);
  [[nodiscard]] crdt::Result<void> perform_one(const EmojiLine& line);
  [[nodiscard]] crdt::Result<void> perform_one(const ConnectLine& line);
};

}  // namespace node::cli
