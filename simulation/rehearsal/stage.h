// Runs one case's scenario on the production code, and watches the phones.
#pragma once

#include <optional>
#include <sstream>
#include <string>
#include <vector>

#include "node/demo/interpreter/session.h"
#include "simulation/rehearsal/rings.h"
#include "simulation/scenario/virtual_backend.h"

namespace simulation::rehearsal {

class Stage {
 public:
  // `installation` and what `night` refers to must outlive it.
  Stage(const Installation& installation, const Night& night)
      : installation_(installation), night_(night) {}

  [[nodiscard]] crdt::Result<void> set_up();
  // REQUIRES set_up(). It ends as soon as the result is certain. Call it once in each process, so
  // that forked processes can share one setup.
  [[nodiscard]] crdt::Result<Rings> play(const Outage& failure);

 private:
  [[nodiscard]] crdt::Result<void> perform(const std::string& lines);
  void note_direct_message(const ExecutedCall& sent);
  [[nodiscard]] Rings rings_since(crdt::WallTime fired);

  const Installation& installation_;
  Night night_;
  std::ostringstream transcript_;
  std::optional<VirtualBackend> backend_;
  std::optional<node::cli::DemoSession> session_;
  std::vector<node::cli::PhoneMessage> direct_messages_;
};

}  // namespace simulation::rehearsal
