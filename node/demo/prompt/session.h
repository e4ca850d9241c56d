// Performs the lines of the demo on its cluster, and prints the results. A failed line is an Error.
#pragma once

#include <ostream>
#include <string>

#include "crdt/base/result.h"
#include "node/demo/harness/local_cluster.h"
#include "node/demo/prompt/chat_session.h"
#include "node/demo/prompt/controls.h"
#include "node/demo/prompt/personas.h"

namespace node::cli {

class DemoSession {
 public:
  DemoSession(LocalCluster& cluster, DemoSlack& slack, DemoPersonas& personas,
              DemoControls& controls, std::ostream& out, bool colours, Pause pause);

  [[nodiscard]] crdt::Result<void> perform(const DemoLine& line);

  [[nodiscard]] const ChatSession& chat() const { return chat_; }

 private:
  [[nodiscard]] crdt::Result<void> perform_one(const ControlLine auto& line);
  [[nodiscard]] crdt::Result<void> perform_one(const AlertLine& line);
  [[nodiscard]] crdt::Result<void> perform_one(const StatusLine&);
  [[nodiscard]] crdt::Result<void> perform_one(const WaitLine&);
  [[nodiscard]] crdt::Result<void> perform_one(const HelpLine&);
  [[nodiscard]] crdt::Result<void> perform_one(const EmojiLine& line);
  [[nodiscard]] crdt::Result<void> perform_one(const ConnectLine& line);

  [[nodiscard]] std::string draw_status(const TextStyle& style);
  // `equal`: all running peers have the same state.
  [[nodiscard]] std::string draw_peer(int peer, const TextStyle& style,
                                      const crdt::Result<PeerStatus>& status, bool equal);

  ChatSession chat_;
  LocalCluster& cluster_;
  DemoPersonas& personas_;
  DemoControls& controls_;
};

}  // namespace node::cli
