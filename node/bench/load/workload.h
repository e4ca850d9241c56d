// Generates the slash commands that the load generator sends.
//
// A command depends only on its index, so commands can be signed in advance and one run can
// continue where another stopped. There are C channels with T tasks each.
//
// - kIncidents: every command is a change. Of T + 1 commands for a channel, T - 2 alternate a
//   task's status between red and yellow, one edits a text, one assigns or unassigns a user, and
//   one adds a task. The adds go to separate channels, T to each, so no channel exceeds T tasks.
// - kAdds: only "add" commands, into C growing channels. For servers that support nothing else.
//
// Channels and their tasks are visited round-robin, so at least C * T commands separate two updates
// of one task. Each is then a change even if requests overtake each other. The caller must ensure
// that C * T >= kTasksPerConnectionMin * connections.
#pragma once

#include <cstdint>
#include <string>

#include "node/cli/common/slack_request.h"

namespace node::bench {

class Workload {
 public:
  enum class Kind { kIncidents, kAdds };

  struct Options {
    Kind kind = Kind::kIncidents;
    std::uint64_t channels = 200;
    std::uint64_t tasks = 16;
    std::string command = "/ir";
  };

  // kIncidents needs one task each for status, text and assignee changes.
  static constexpr std::uint64_t kTasksMin = 3;
  // Connections are served in turn, so this margin keeps two updates of one task apart.
  static constexpr std::uint64_t kTasksPerConnectionMin = 4;

  explicit Workload(Options options);

  // The commands that create the initial tasks for kIncidents.
  [[nodiscard]] std::uint64_t fill_size() const { return options_.channels * options_.tasks; }
  [[nodiscard]] cli::SlashCommand fill(std::uint64_t index) const;

  [[nodiscard]] cli::SlashCommand command(std::uint64_t index) const;

 private:
  [[nodiscard]] cli::SlashCommand in_channel(std::uint64_t channel, std::uint64_t trigger) const;
  [[nodiscard]] std::string update(std::uint64_t task, std::uint64_t visit) const;

  Options options_;
};

}  // namespace node::bench
