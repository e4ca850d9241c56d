#include "node/socket/state.h"

#include "node/telemetry/prometheus.h"

namespace node {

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

}  // namespace node
