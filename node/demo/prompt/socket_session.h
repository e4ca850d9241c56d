// The prompt of `muster fake-slack`. It takes the demo's lines without a peer number, because Slack
// picks one of the peers that are connected in Socket Mode.
#pragma once

#include <ostream>
#include <string>
#include <string_view>

#include "crdt/base/result.h"
#include "node/demo/prompt/chat_session.h"

namespace node::cli {

class SocketSession {
 public:
  SocketSession(DemoSlack& slack, const DemoProfiles& profiles, std::ostream& out, bool colours,
                const Pause& pause);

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

  ChatSession chat_;
  DemoSlack& slack_;
  const DemoProfiles& profiles_;
};

}  // namespace node::cli
