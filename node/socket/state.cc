#include "node/socket/state.h"

#include <utility>

#include "node/telemetry/prometheus.h"

namespace node {
namespace {

constexpr std::string_view kSocketStateMetric = "muster_socket_mode_state";
constexpr std::pair<SocketState, std::string_view> kSocketStateLabels[] = {
    {SocketState::kStandby, R"({state="standby"})"},
    {SocketState::kConnecting, R"({state="connecting"})"},
    {SocketState::kConnected, R"({state="connected"})"},
    {SocketState::kUnreachable, R"({state="unreachable"})"},
    {SocketState::kRefusedToken, R"({state="refused_token"})"},
    {SocketState::kDisabled, R"({state="disabled"})"},
    {SocketState::kTooMany, R"({state="too_many_connections"})"},
};

}  // namespace

std::string socket_metrics(SocketState state, const SocketCounters& counters) {
  std::string out;
  MetricFamily states(out, kSocketStateMetric, "gauge",
                      "1 for the current state of the Socket Mode connection.");
  for (const auto& [value, label] : kSocketStateLabels) states.add(label, value == state ? 1 : 0);
  const auto counter = [&](std::string_view name, std::string_view help, std::uint64_t value) {
    MetricFamily(out, name, "counter", help).add("", static_cast<double>(value));
  };
  counter("muster_socket_mode_connections_total", "Socket Mode connections established.",
          counters.connections);
  counter("muster_socket_mode_envelopes_total", "Socket Mode envelopes received.",
          counters.envelopes);
  counter("muster_socket_mode_unacknowledged_total",
          "Envelopes that were declined or lost their connection.", counters.unacknowledged);
  return out;
}

std::optional<SocketState> socket_state_in(std::string_view metrics) {
  for (const auto& [state, label] : kSocketStateLabels) {
    const std::string line = std::string(kSocketStateMetric).append(label).append(" 1\n");
    if (metrics.find(line) != std::string_view::npos) return state;
  }
  return std::nullopt;
}

}  // namespace node
