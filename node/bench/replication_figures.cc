#include "node/bench/replication_figures.h"

#include <nlohmann/json.hpp>

#include "node/bench/load/table.h"

namespace node::bench {
namespace {

// The values of the JSON's limit keys, which scripts may read. Nothing is compared with them.
constexpr double kCrashSecondsMax = 5;
constexpr double kIdleBytesMax = 400;
constexpr double kCopiesMax = 1.1;
constexpr double kRevokeSecondsMax = 1;
constexpr double kRestartSecondsMax = 0.3;
constexpr double kFillSecondsMax = 10;
constexpr double kLiveFactorMax = 2;
// For reconciliation traffic, in bytes above the traffic of two empty peers.
constexpr double kCursorSameMax = 24;
constexpr double kNoCursorSameMax = 64;
constexpr double kNoCursorDigestMax = 6'144;  // Also excludes the changes themselves.

struct PropagationLimit {
  double p50_ms;
  double max_ms;
};

PropagationLimit propagation_limit(std::uint64_t peers) {
  if (peers <= 3) return {5, 20};
  if (peers <= 32) return {15, 60};
  return {40, 150};
}

OrderedJson object(const PropagationFigures& propagation) {
  return {{"writes", propagation.writes},
          {"missed", propagation.missed},
          {"p50_ms", rounded(propagation.p50_ms)},
          {"p90_ms", rounded(propagation.p90_ms)},
          {"max_ms", rounded(propagation.max_ms)}};
}

OrderedJson object(const CrashFigures& crash) {
  return {{"first_s", rounded(crash.first_s)},
          {"all_s", rounded(crash.all_s)},
          {"unseen", crash.unseen}};
}

OrderedJson object(const IdleFigures& idle) {
  return {{"seconds", rounded(idle.seconds)},
          {"wire_octets_per_second", rounded(idle.wire_bytes_per_second)},
          {"packets_per_second", rounded(idle.packets_per_second)},
          {"sealed_octets_per_second", rounded(idle.encrypted_bytes_per_second)},
          {"cpu_percent", rounded(idle.cpu_percent)}};
}

OrderedJson object(const FillFigures& fill) {
  return {{"fill_s", rounded(fill.took_s)},
          {"live_p99_alone_ms", rounded(fill.live_p99_alone_ms)},
          {"live_p99_during_ms", rounded(fill.live_p99_during_ms)},
          {"in_memory", fill.in_memory}};
}

OrderedJson object(const RepairFigures& repair) {
  return {{"channels", repair.channels},
          {"store_mib", rounded(repair.store_mib)},
          {"restart_s", rounded(repair.restart_s)},
          {"limit_restart_s", kRestartSecondsMax},
          {"fill_s", rounded(repair.fill.took_s)},
          {"limit_fill_s", kFillSecondsMax},
          {"live_p99_alone_ms", rounded(repair.fill.live_p99_alone_ms)},
          {"live_p99_during_ms", rounded(repair.fill.live_p99_during_ms)},
          {"other_disk", repair.other_disk ? object(*repair.other_disk) : OrderedJson()},
          {"live_at_once", repair.live_realtime_priority},
          {"own_cores", repair.own_cores},
          {"limit_live_p99_factor", kLiveFactorMax},
          {"rss_anon_mib", rounded(repair.rss_anon_mib)},
          {"rss_anon_filled_mib", rounded(repair.rss_anon_filled_mib)},
          {"empty_octets", repair.empty_bytes},
          {"cursor_same_octets", repair.cursor_same_bytes},
          {"cursor_differ_octets", repair.cursor_differ_bytes},
          {"bare_same_octets", repair.no_cursor_same_bytes},
          {"bare_differ_octets", repair.no_cursor_differ_bytes},
          {"differing_octets", repair.cursor_payload_bytes},
          {"bare_differing_octets", repair.no_cursor_payload_bytes},
          {"limit_cursor_same_octets", kCursorSameMax},
          {"limit_bare_same_octets", kNoCursorSameMax},
          {"limit_bare_digest_octets", kNoCursorDigestMax}};
}

OrderedJson object(const SerfFigures& serf) {
  if (!serf.absent.empty()) return {{"absent", serf.absent}};
  OrderedJson out{{"path", serf.path}};
  out["write"] = serf.propagation ? object(*serf.propagation) : OrderedJson(nullptr);
  if (serf.propagation) out["write"]["node_p50_ms"] = rounded(serf.node_p50_ms);
  out["crash"] = serf.crash ? object(*serf.crash) : OrderedJson(nullptr);
  out["idle"] = serf.idle ? object(*serf.idle) : OrderedJson(nullptr);
  return out;
}

void add_propagation(Table& table, const ReplicationFigures& figures) {
  const PropagationFigures& propagation = figures.propagation;
  table.row("write durable on all, p50", format("%.2f ms", propagation.p50_ms));
  table.row("  p90", format("%.2f ms", propagation.p90_ms));
  table.row("  max", format("%.2f ms", propagation.max_ms));
  table.row("  slowest sync meanwhile", format("%.2f ms", figures.slowest_sync_ms),
            "of one page on this disk, beside the peers");
  table.row("  writes", std::to_string(propagation.writes),
            propagation.missed == 0 ? "until the answer to wait=all, fsync on each peer included"
                                    : std::to_string(propagation.missed) + " NOT ON ALL IN TIME");
}

void add_crash(Table& table, const ReplicationFigures& figures) {
  const CrashFigures& crash = figures.crash;
  table.row("kill -9 seen by all", format("%.2f s", crash.all_s),
            crash.unseen > 0
                ? std::to_string(crash.unseen) + " PEERS DID NOT SEE IT"
                : format("first %.2f s", crash.first_s) + "; by the stamps of their logs");
  table.row("false deaths", std::to_string(figures.false_deaths), "in the whole run");
}

void add_idle(Table& table, const IdleFigures& idle) {
  if (idle.wire_bytes_per_second) {
    table.row("idle, on the wire", format("%.0f B/s", *idle.wire_bytes_per_second),
              format("a node, TCP and IP headers included, %.1f packets/s",
                     idle.packets_per_second.value_or(0)));
  }
  if (idle.encrypted_bytes_per_second) {
    table.row("idle, sealed", format("%.0f B/s", *idle.encrypted_bytes_per_second),
              "a node; what its link_bytes_sent counts");
  }
  table.row("idle, CPU", format("%.2f %%", idle.cpu_percent), "of one core, a node");
}

void add_serf(Table& table, const SerfFigures& serf, const ReplicationFigures& figures) {
  if (!serf.absent.empty()) return table.line("serf: " + serf.absent);
  table.line("serf beside it, same machine, same run: " + serf.path + " (nothing is durable)");
  if (serf.propagation) {
    const auto times = [](double theirs, double ours) {
      return ours > 0 ? format("%.1f times Muster's", theirs / ours) : std::string();
    };
    table.row("event on all, p50", format("%.0f ms", serf.propagation->p50_ms),
              times(serf.propagation->p50_ms, figures.propagation.p50_ms));
    table.row("  max", format("%.0f ms", serf.propagation->max_ms),
              times(serf.propagation->max_ms, figures.propagation.max_ms));
    table.row("  p50 of single nodes", format("%.0f ms", serf.node_p50_ms));
    if (serf.propagation->missed > 0) {
      table.row("  events", std::to_string(serf.propagation->writes),
                std::to_string(serf.propagation->missed) + " not on all in time");
    }
  }
  if (serf.crash) {
    table.row("kill -9 seen by all", format("%.1f s", serf.crash->all_s),
              serf.crash->unseen > 0 ? std::to_string(serf.crash->unseen) + " did not see it"
                                     : format("first %.1f s", serf.crash->first_s));
  }
  if (serf.idle && serf.idle->wire_bytes_per_second) {
    table.row("idle, on the wire", format("%.0f B/s", *serf.idle->wire_bytes_per_second),
              format("a node, UDP and IP headers included, %.1f packets/s",
                     serf.idle->packets_per_second.value_or(0)));
  }
}

void add_bytes(Table& table, const RepairFigures& repair) {
  const double empty = repair.empty_bytes;
  const auto row = [&](const char* name, double bytes) {
    table.row(name, format("%.0f B", bytes - empty));
  };
  // Shows the overhead beyond the changes and the traffic of two peers that are in sync.
  const auto digest = [&](const char* name, double bytes, double changes, double same) {
    const double above = bytes - changes - same;
    table.row(name, format("%.0f B", bytes - empty), format("%.0f above the changes", above));
  };
  table.row("two empty peers, both ways", format("%.0f B", empty),
            "handshake, first words, probes: taken off below");
  row("in sync, with a cursor", repair.cursor_same_bytes);
  digest("100 differ, with a cursor", repair.cursor_differ_bytes, repair.cursor_payload_bytes,
         repair.cursor_same_bytes);
  row("in sync, without", repair.no_cursor_same_bytes);
  digest("100 differ, without", repair.no_cursor_differ_bytes, repair.no_cursor_payload_bytes,
         repair.no_cursor_same_bytes);
}

void add_fill(Table& table, const char* label, const FillFigures& fill,
              const RepairFigures& repair) {
  table.row(label, format("%.2f s", fill.took_s), "under 200 commands/s, the middle of three");
  table.row("live p99 alone", format("%.2f ms", fill.live_p99_alone_ms),
            repair.own_cores && repair.live_realtime_priority
                ? "each peer on a core of its own"
                : "peers and this program wait for cores; with two of them, root need not");
  const double factor = fill.live_p99_during_ms / fill.live_p99_alone_ms;
  table.row("  while it is filled", format("%.2f ms", fill.live_p99_during_ms),
            format("%.1f times", factor));
}

void add_repair(Table& table, const RepairFigures& repair) {
  table.line("repair: " + std::to_string(repair.channels) + " channels" +
             format(", a store of %.0f MiB", repair.store_mib));
  table.row("kill -9 to first answer", format("%.3f s", repair.restart_s),
            "process start included");
  add_fill(table, "new peer filled", repair.fill, repair);
  if (const auto& other_fill = repair.other_disk) {
    add_fill(table, other_fill->in_memory ? "filled into memory" : "filled on another disk",
             *other_fill, repair);
  }
  table.row("anonymous memory", format("%.1f MiB", repair.rss_anon_mib));
  table.row("  of the filled peer", format("%.1f MiB", repair.rss_anon_filled_mib));
  add_bytes(table, repair);
}

}  // namespace

std::string to_json(const ReplicationFigures& figures) {
  const PropagationLimit limit = propagation_limit(figures.peers);
  OrderedJson out;
  out["peers"] = figures.peers;
  out["private_network"] = figures.shared_network.empty();
  out["fdatasync_per_second"] = rounded(figures.fdatasync_per_second);
  out["slowest_sync_ms"] = rounded(figures.slowest_sync_ms);
  out["other_cpu_percent"] = rounded(figures.other_cpu_percent);
  out["start_s"] = rounded(figures.start_s);
  out["rss_anon_mib"] = rounded(figures.rss_anon_mib);
  out["write"] = object(figures.propagation);
  out["write"]["limit_p50_ms"] = limit.p50_ms;
  out["write"]["limit_max_ms"] = limit.max_ms;
  out["crash"] = object(figures.crash);
  out["crash"]["limit_s"] = kCrashSecondsMax;
  out["false_deaths"] = figures.false_deaths;
  out["idle"] = figures.idle ? object(*figures.idle) : OrderedJson(nullptr);
  if (figures.idle) out["idle"]["limit_octets_per_second"] = kIdleBytesMax;
  out["copies"] = {{"writes", figures.copies.writes},
                   {"value_octets", figures.copies.value_bytes},
                   {"per_node_and_update", rounded(figures.copies.copies)},
                   {"limit", kCopiesMax}};
  out["revoke"] = {{"closed_everywhere_s", rounded(figures.revoke.all_s)},
                   {"open", figures.revoke.open},
                   {"limit_s", kRevokeSecondsMax}};
  out["serf"] = figures.serf ? object(*figures.serf) : OrderedJson(nullptr);
  out["repair"] = figures.repair ? object(*figures.repair) : OrderedJson(nullptr);
  return out.dump(2);
}

std::string to_table(const ReplicationFigures& figures) {
  Table table;
  table.line("replication: " + std::to_string(figures.peers) +
             " peers, each a process with a store of its own");
  if (!figures.shared_network.empty()) {
    table.line("  the loopback is shared with whatever else runs: " + figures.shared_network);
  }
  add_propagation(table, figures);
  add_crash(table, figures);
  if (figures.idle) add_idle(table, *figures.idle);
  table.row("copies, a node and update", format("%.3f", figures.copies.copies),
            "encrypted bytes of " + std::to_string(figures.copies.writes) + " writes of " +
                std::to_string(figures.copies.value_bytes) + " bytes, all overhead included");
  table.row("revoked peer cut off by all", format("%.3f s", figures.revoke.all_s),
            figures.revoke.open > 0
                ? std::to_string(figures.revoke.open) + " PEERS STILL HELD A LINK"
                : std::string());
  table.row("all started and linked", format("%.1f s", figures.start_s), "one after another");
  table.row("anonymous memory", format("%.1f MiB", figures.rss_anon_mib), "a node");
  table.row("fdatasync of 4 KiB", format("%.0f /s", figures.fdatasync_per_second),
            "this disk, before the run");
  table.row("everything else", format("%.0f %%", figures.other_cpu_percent),
            "of one core, while writes were measured");
  if (figures.serf) add_serf(table, *figures.serf, figures);
  if (figures.repair) add_repair(table, *figures.repair);
  return table.take();
}

}  // namespace node::bench
