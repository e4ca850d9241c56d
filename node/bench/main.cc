// The `muster-bench` program, which `muster bench` runs. It starts `muster` for every peer.
#include <CLI/CLI.hpp>
#include <iostream>
#include <memory>
#include <string>
#include <vector>

#include "node/bench/figures.h"
#include "node/bench/load/load.h"
#include "node/bench/load/workload.h"
#include "node/bench/replication.h"
#include "node/bench/requests.h"
#include "node/cli/program/launcher.h"
#include "node/cli/program/program.h"

extern "C" {
// As in node/main.cc, so that the store baseline allocates as the server does.
const char* malloc_conf = "narenas:1";
}

namespace node::bench {
namespace {

struct RequestsOptions {
  BenchRequestsOptions bench;
  bool json = false;
  bool sweep = false;
};

crdt::Result<void> check(const BenchRequestsOptions& options) {
  if (options.target.empty()) {
    if (!options.secret_file.empty()) return crdt::Error("--secret-file requires --target");
    const std::uint64_t task_count = options.channels * options.tasks;
    if (task_count < Workload::kTasksPerConnectionMin * options.connections) {
      return crdt::Error("--channels times --tasks must be at least " +
                         std::to_string(Workload::kTasksPerConnectionMin) +
                         " times --connections, so that no task is changed twice at once");
    }
    return {};
  }
  if (options.secret_file.empty()) {
    return crdt::Error("--target needs --secret-file, the signing secret of that server");
  }
  return {};
}

int run(RequestsOptions& options) {
  if (const auto good = check(options.bench); !good)
    return cli::failed(good.error(), cli::kUnusable);
  if (options.bench.target.empty()) {
    const auto server = cli::find_server();
    if (!server) return cli::failed(server.error(), cli::kUnusable);
    options.bench.binary = *server;
  }
  std::vector<std::uint64_t> sizes = {options.bench.connections};
  if (options.sweep) sizes.insert(sizes.end(), {8, 1});
  std::vector<BenchFigures> points;
  bool good = true;
  for (const std::uint64_t size : sizes) {
    options.bench.connections = size;
    auto figures = bench_requests(options.bench);
    if (!figures) return cli::failed(figures.error());
    good = good && figures->errors == 0 && figures->requests_without_change == 0;
    points.push_back(std::move(*figures));
    if (!options.json) std::cout << to_table(points.back()) << std::flush;
  }
  if (options.json) std::cout << to_json(points) << "\n";
  return good ? cli::kDone : cli::kFailed;
}

constexpr const char* kRequestsFooter = R"(Method
  The benchmark starts one or three peers with the default configuration, fills the channels, and
  sends signed slash commands to one peer over persistent connections. Every command is a durable
  change, which the peer's counters must confirm. With 16 tasks per channel, 14 of every 17
  commands set a status, one edits a text, one changes an assignee, and one adds a task in a
  separate channel. Requests are signed in advance, and only the servers' CPU time counts.
  The run with the median CPU time is shown, with two baselines for comparing machines: LMDB alone
  with the same rows and batch size, and the disk's fdatasync rate.
  With --rate, latency counts from the time at which each request was due.
  With --target, the benchmark sends "add" commands to any server.

Examples
  muster bench requests --sweep
  muster bench requests --peers 3 --json
  muster bench requests --rate 2000
  muster bench requests --target http://127.0.0.1:3001/slack/events --secret-file secret \
      --command /incident --rate 2000 --pid 4711 --pid 4712

The exit code is 1 if the benchmark fails or a request does not cause a durable change.)";

void add_requests(CLI::App& bench, cli::Action& action) {
  auto options = std::make_shared<RequestsOptions>();
  BenchRequestsOptions& to = options->bench;
  CLI::App* command = bench.add_subcommand(
      "requests", "Measure the server CPU, rate and latency of slash commands");
  command->add_flag("--json", options->json, "Print JSON");
  command->add_option("--seconds", to.seconds, "The length of each run (default: 10)")
      ->check(CLI::Range(0.1, 200.0));  // With the warm-up, below a signature's 300 s.
  command
      ->add_option("--runs", to.runs,
                   "The number of runs, of which the median is shown (default: 3)")
      ->check(CLI::Range(1, 99));
  command
      ->add_option("--connections", to.connections,
                   "The number of persistent connections (default: 64)")
      ->check(CLI::Range(std::size_t{1}, LoadGenerator::kConnectionsMax));
  command->add_option("--peers", to.peers, "The number of peers, 1 (default) or 3")
      ->check(CLI::IsMember({1, 2, 3}));
  command->add_option("--channels", to.channels, "The number of channels (default: 200)")
      ->check(CLI::Range(1, 100'000));
  command->add_option("--tasks", to.tasks, "The number of tasks in each channel (default: 16)")
      ->check(CLI::Range(static_cast<int>(Workload::kTasksMin), 1'000));
  command->add_option("--rate", to.rate, "Send this many requests per second, in an open loop")
      ->check(CLI::Range(0.1, 1e6));
  command->add_flag("--sweep", options->sweep, "Repeat with 8 connections and with 1");
  command->add_flag("!--no-anchors,!--no-baselines", to.baselines,
                    "Skip the LMDB and disk baselines");
  command->add_option("--dir", to.dir, "The directory for the peers' files (default: /tmp)");
  command->add_flag("--keep", to.keep, "Keep the peers' files");
  command->add_option("--target", to.target, "The URL of a running server to measure instead");
  command->add_option("--secret-file", to.secret_file,
                      "With --target: a file with the server's signing secret");
  command->add_option("--command", to.command, "With --target: the slash command (default: /ir)");
  command->add_option("--pid", to.pids,
                      "With --target: a process whose CPU time counts. Can be repeated");
  command->footer(kRequestsFooter);
  command->callback([options, &action] { action = [options] { return run(*options); }; });
}

struct ReplicationOptions {
  BenchReplicationOptions bench;
  bool json = false;
};

int run(ReplicationOptions& options) {
  const auto server = cli::find_server();
  if (!server) return cli::failed(server.error(), cli::kUnusable);
  options.bench.binary = *server;
  const auto figures = bench_replication(options.bench);
  if (!figures) return cli::failed(figures.error());
  std::cout << (options.json ? to_json(*figures) + "\n" : to_table(*figures));
  const bool whole = figures->propagation.missed == 0 && figures->crash.unseen == 0 &&
                     figures->revoke.open == 0 && figures->false_deaths == 0;
  return whole ? cli::kDone : cli::kFailed;
}

constexpr const char* kReplicationFooter = R"(Method
  The benchmark starts a roster cluster, in its own network namespace if the kernel allows it.
  It does not poll the peers while it measures these steps:
  writes     PUT /config/bench?wait=all on one peer every 100 ms, until the slowest peer has it
  copies     The encrypted bytes sent for 20 writes of 8 KiB, as copies per receiving peer
  idle       Loopback traffic with TCP and IP headers, starting 30 s after the last change
  kill -9    The time until every other peer has logged that the killed peer is dead
  removal    The time until every other peer has closed its link to a removed peer
  If serf is installed, as many serf agents get 200-byte user events and a kill -9.
  With --channels, a peer with that many channels (12 tasks, 3.3 KB each) is killed and restarted.
  It then fills an empty peer three times under 200 commands per second, each peer on its own core.
  Finally, the two reconcile with and without cursors, both in sync and with 100 channels
  differing. This takes minutes, and progress goes to standard error.

JSON
  peers, private_network (false: others share the loopback, and wire figures are null)
  fdatasync_per_second                       the disk before the run
  slowest_sync_ms, other_cpu_percent         during the writes: the slowest sync of one page, and
                                             the CPU use of other processes
  start_s, rss_anon_mib                      all started and linked; a peer's anonymous memory
  write    {writes, missed, p50_ms, p90_ms, max_ms, limit_p50_ms, limit_max_ms}
  copies   {writes, value_octets, per_node_and_update, limit}
  idle     {seconds, wire_octets_per_second, packets_per_second, sealed_octets_per_second,
           cpu_percent, limit_octets_per_second}, each of one peer; null with --idle-seconds 0
  crash    {first_s, all_s, unseen, limit_s}; unseen counts peers that did not notice
  false_deaths                               reports that a running peer was dead
  revoke   {closed_everywhere_s, open, limit_s}
  serf     {path, write, crash, idle} as above, write.node_p50_ms over single nodes; {absent: why};
           null with --no-serf
  repair   {channels, store_mib, restart_s, fill_s, live_p99_alone_ms, live_p99_during_ms,
           live_at_once, own_cores, rss_anon_mib, rss_anon_filled_mib, empty_octets,
           cursor_same_octets, cursor_differ_octets, bare_same_octets, bare_differ_octets,
           differing_octets, bare_differing_octets, limit_*,
           other_disk: {fill_s, live_p99_alone_ms, live_p99_during_ms, in_memory} or null};
           *_octets counts encrypted bytes in both directions until two peers converge (the least
           of three runs); empty_octets is the cost for two empty peers; differing_octets and
           bare_differing_octets are the sizes of the changes alone, with and without a cursor
  The limit keys are constants. They do not affect the exit code.

Examples
  muster bench replication --peers 32
  muster bench replication --peers 3 --channels 100000 --json

The exit code is 1 if the benchmark fails, or a peer misses an event or reports a false death.)";

void add_replication(CLI::App& bench, cli::Action& action) {
  auto options = std::make_shared<ReplicationOptions>();
  BenchReplicationOptions& to = options->bench;
  CLI::App* command = bench.add_subcommand(
      "replication", "Measure how quickly writes, crashes and removals reach all peers");
  command->add_flag("--json", options->json, "Print JSON");
  command->add_option("--peers", to.peers, "The number of local peers (default: 3)")
      ->check(CLI::Range(std::uint64_t{2}, std::uint64_t{100}));
  command->add_option("--writes", to.writes, "The number of sequential writes (default: 100)")
      ->check(CLI::Range(1, 100'000));
  command
      ->add_option("--idle-seconds", to.idle_seconds,
                   "How long to measure idle traffic, or 0 to skip it (default: 20)")
      ->check(CLI::Range(0.0, 3'600.0));
  command
      ->add_option("--channels", to.channels,
                   "Also restart, fill and compare peers that store this many channels")
      ->check(CLI::Range(std::uint64_t{0}, std::uint64_t{1'000'000}));
  command->add_option("--serf", to.serf, "The path of serf (default: found on PATH)")
      ->check(CLI::ExistingFile);
  command->add_flag("!--no-serf", to.compare_with_serf, "Skip the comparison with serf");
  command
      ->add_option("--other-disk", to.other_disk,
                   "Also fill a new peer in this directory, which is on another disk")
      ->check(CLI::ExistingDirectory)
      ->needs("--channels");
  command->add_option("--dir", to.dir, "The directory for the peers' files (default: /tmp)");
  command->add_flag("--keep", to.keep, "Keep the peers' files");
  command->footer(kReplicationFooter);
  command->callback([options, &action] { action = [options] { return run(*options); }; });
}

void define_benchmarks(CLI::App& app, cli::Action& action) {
  CLI::App* bench = cli::add_external(app, cli::kBenchCommand);
  bench->require_subcommand(1);
  bench->footer("Example:\n  muster bench requests --sweep");
  add_requests(*bench, action);
  add_replication(*bench, action);
}

}  // namespace
}  // namespace node::bench

int main(int argc, char** argv) {
  std::vector<std::string> words(argv + 1, argv + argc);
  // `muster-bench ARGUMENTS` is short for `muster bench ARGUMENTS`.
  const bool asks_version = words.size() == 1 && words.front() == "--version";
  if (!asks_version && !node::cli::find_external(words)) words.insert(words.begin(), "bench");
  return node::cli::run_program(node::bench::define_benchmarks, words);
}
