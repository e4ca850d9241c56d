#include "node/bench/figures.h"

#include <nlohmann/json.hpp>

#include "node/bench/load/table.h"

namespace node::bench {
namespace {

constexpr double kQuietPercent = 15;

OrderedJson object(const BenchFigures& figures) {
  OrderedJson out;
  if (!figures.target.empty()) out["target"] = figures.target;
  out["cpu_us_per_request"] = rounded(figures.cpu_us_per_request);
  out["requests_per_second"] = rounded(figures.requests_per_second);
  out["latency_ms"] = {{"p50", rounded(figures.latency.p50_ms)},
                       {"p99", rounded(figures.latency.p99_ms)},
                       {"p99_9", rounded(figures.latency.p99_9_ms)},
                       {"max", rounded(figures.latency.max_ms)}};
  out["connections"] = figures.connections;
  out["peers"] = figures.peers;
  out["rate"] = figures.rate > 0 ? OrderedJson(figures.rate) : OrderedJson(nullptr);
  out["seconds"] = rounded(figures.seconds);
  out["requests"] = figures.requests;
  out["errors"] = figures.errors;
  out["non_changes"] = figures.requests_without_change;
  if (!figures.first_error.empty()) out["first_error"] = figures.first_error;
  out["batch_mean"] = rounded(figures.batch_mean);
  out["rss_anon_mib"] = rounded(figures.rss_anon_mib);
  out["generator_cpu_percent"] = rounded(figures.generator_cpu_percent);
  out["other_cpu_percent"] = rounded(figures.other_cpu_percent);
  OrderedJson runs = OrderedJson::array();
  for (const double cpu : figures.cpu_us_of_runs) runs.push_back(rounded(cpu));
  out["cpu_us_per_request_of_runs"] = std::move(runs);
  if (!figures.baselines) return out;
  const Baselines& baselines = *figures.baselines;
  out["lmdb_group_commit_writes_per_second"] =
      rounded(baselines.lmdb_group_commit_writes_per_second);
  out["lmdb_group_commit_cpu_us_per_write"] = rounded(baselines.lmdb_group_commit_cpu_us_per_write);
  out["lmdb_single_commit_writes_per_second"] =
      rounded(baselines.lmdb_single_commit_writes_per_second);
  out["fdatasync_per_second"] = rounded(baselines.fdatasync_per_second);
  out["rows_per_write"] = rounded(baselines.rows_per_write);
  out["bytes_per_write"] = rounded(baselines.bytes_per_write);
  return out;
}

void add_cpu(Table& table, const BenchFigures& figures) {
  if (!figures.cpu_us_per_request) {
    return table.row("server CPU a request", "?", "name its processes with --pid");
  }
  table.row("server CPU a request", format("%.1f us", *figures.cpu_us_per_request));
}

void add_baselines(Table& table, const BenchFigures& figures) {
  const Baselines& baselines = *figures.baselines;
  const double share = figures.requests_per_second / baselines.lmdb_group_commit_writes_per_second;
  const double factor =
      figures.requests_per_second / baselines.lmdb_single_commit_writes_per_second;
  table.line("beside it, in the same run and folder");
  table.row("bare LMDB, same batch",
            format("%.0f /s", baselines.lmdb_group_commit_writes_per_second),
            "Muster has " + format("%.0f %%", share * 100) + " of it");
  table.row("  its CPU a write", format("%.1f us", baselines.lmdb_group_commit_cpu_us_per_write));
  table.row("bare LMDB, a commit a write",
            format("%.0f /s", baselines.lmdb_single_commit_writes_per_second),
            "Muster has " + format("%.1f times", factor) + " that");
  table.row("fdatasync of 4 KiB", format("%.0f /s", baselines.fdatasync_per_second));
  table.row("a write has", format("%.1f rows", baselines.rows_per_write),
            format("%.0f bytes of keys and values", baselines.bytes_per_write));
}

}  // namespace

std::string to_json(const std::vector<BenchFigures>& points) {
  OrderedJson out = object(points.front());
  for (std::size_t i = 1; i < points.size(); ++i) out["sweep"].push_back(object(points[i]));
  return out.dump(2);
}

std::string to_table(const BenchFigures& figures) {
  Table table;
  const std::string loop =
      figures.rate > 0 ? format("open loop, %.0f/s", figures.rate) : "closed loop";
  const std::string subject =
      figures.target.empty()
          ? std::to_string(figures.peers) + (figures.peers == 1 ? " peer" : " connected peers")
          : figures.target;
  table.line("requests: " + subject + ", " + std::to_string(figures.connections) +
             " connections, " + loop + format(", %.1f s", figures.seconds));
  add_cpu(table, figures);
  std::string runs;
  for (const double cpu : figures.cpu_us_of_runs)
    runs += (runs.empty() ? "" : " ") + format("%.1f", cpu);
  if (figures.cpu_us_of_runs.size() > 1) table.row("  of all runs (this: the median)", runs);
  table.row("requests a second", format("%.0f", figures.requests_per_second));
  table.row("latency p50", format("%.2f ms", figures.latency.p50_ms));
  table.row("latency p99", format("%.2f ms", figures.latency.p99_ms));
  table.row("latency p99.9", format("%.2f ms", figures.latency.p99_9_ms));
  table.row("latency max", format("%.2f ms", figures.latency.max_ms));
  table.row("requests", std::to_string(figures.requests),
            std::to_string(figures.errors) + " errors, " +
                std::to_string(figures.requests_without_change) + " without a change");
  if (!figures.first_error.empty()) table.line("    first error: " + figures.first_error);
  if (figures.batch_mean) table.row("requests a commit", format("%.1f", *figures.batch_mean));
  if (figures.rss_anon_mib) {
    table.row("anonymous memory", format("%.1f MiB", *figures.rss_anon_mib));
  }
  table.row("load generator", format("%.0f %%", figures.generator_cpu_percent), "of one core");
  table.row("everything else", format("%.0f %%", figures.other_cpu_percent),
            figures.other_cpu_percent > kQuietPercent ? "of one core: NOT QUIET, repeat it"
                                                      : "of one core: quiet");
  if (figures.baselines) add_baselines(table, figures);
  return table.take();
}

}  // namespace node::bench
