// How far one page has taken an escalation. An alert's record keeps this beyond the page's life.
#pragma once

#include <cstdint>
#include <optional>
#include <string>
#include <tuple>
#include <vector>

#include "slack/domain/alert/model/scope.h"
#include "slack/domain/incident/model/pages.h"

namespace slack::alerts {

struct Progress {
  crdt::WallTime started_at{};
  std::uint32_t steps = 0;  // That have begun.
  PageStep last_step{};
  std::vector<Tried> tried{};
  std::uint32_t tried_from = 0;  // `tried` says nothing about the steps before this one.
  std::string reached{};         // The first of Page::reached(). See join_names().
  std::optional<crdt::WallTime> ran_out_at{};
  std::optional<crdt::WallTime> stopped_at{};
  std::optional<PageHold> hold{};
  std::string ended_windows{};  // See Page::ended_windows and join_names().
  bool is_waiting = true;
  bool is_answered = false;
  bool is_stopped_for_good = false;  // No longer set. Only stored_silence.cc reads it.
  bool has_moved = false;

  // These are not stored.
  std::vector<std::string> people{};  // See Page::people().
  crdt::WallTime reached_at{};        // When the oldest message that has not failed was accepted.

  static auto fields(auto& self) {
    return std::tie(self.started_at, self.steps, self.last_step, self.tried, self.tried_from,
                    self.reached, self.ran_out_at, self.stopped_at, self.hold, self.ended_windows,
                    self.is_waiting, self.is_answered, self.is_stopped_for_good, self.has_moved);
  }

  [[nodiscard]] bool is_running() const { return is_waiting && !ran_out_at && !hold; }
};

[[nodiscard]] Progress progress_of(const Page& page);

}  // namespace slack::alerts
