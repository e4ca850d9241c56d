#include "node/telemetry/loop_monitor.h"

#include <utility>

#include "node/core/request_line.h"
#include "slack/base/text/typed_text.h"

namespace node {
namespace {

constexpr std::chrono::milliseconds kSlowTurn{250};
constexpr std::chrono::milliseconds kNamedStepMin{10};
constexpr std::chrono::seconds kSlowTurnLoggedEvery{10};
constexpr std::size_t kSlowRequestBytesMax = 200;

std::string cause_of_step(const Event& event) {
  if (const auto* request = std::get_if<HttpRequest>(&event))
    return slack::escape_control(logged_request_line(*request).substr(0, kSlowRequestBytesMax));
  return std::holds_alternative<LinkBytes>(event) ? "data from another peer" : "background work";
}

}  // namespace

void LoopMonitor::begin_turn(crdt::Instant now) {
  turn_began_ = step_began_ = now;
  longest_step_ = kNamedStepMin;
  cause_.clear();
}

bool LoopMonitor::ends_longest_step(crdt::Instant now) {
  const auto time = now - std::exchange(step_began_, now);
  if (time <= longest_step_) return false;
  longest_step_ = time;
  return true;
}

void LoopMonitor::end_step(crdt::Instant now, const Event& event) {
  if (ends_longest_step(now)) cause_ = cause_of_step(event);
}

std::optional<std::string> LoopMonitor::end_turn(crdt::Instant now) {
  const auto time = now - turn_began_;
  turns_.add(std::chrono::duration<double, std::milli>(time).count());
  if (time < kSlowTurn || (now < quiet_until_ && time < 2 * logged_)) return std::nullopt;
  logged_ = time;
  quiet_until_ = now + kSlowTurnLoggedEvery;
  if (ends_longest_step(now)) cause_ = "writing to the disk and sending";
  const auto text = [](auto part) {
    return std::to_string(part / std::chrono::milliseconds(1)) + " ms";
  };
  return "the event loop was busy for " + text(time) + ": " +
         (cause_.empty() ? "many short requests" : text(longest_step_) + " for " + cause_);
}

std::string LoopMonitor::to_prometheus() const {
  std::string out;
  MetricFamily family(out, "muster_event_loop_turn_duration_seconds", "histogram",
                      "Time for one batch of requests and background work, with its commit.");
  turns_.write_to(family);
  return out;
}

}  // namespace node
