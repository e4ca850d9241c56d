// The current binary keeps every command, flag, route, status key and metric of the release.
#include <gtest/gtest.h>

#include <algorithm>
#include <iostream>
#include <set>
#include <sstream>

#include "node/demo/prompt/slack.h"
#include "tests/cluster/cluster.h"
#include "tests/upgrade/release.h"

namespace tests {
namespace {

using Names = std::set<std::string>;

std::vector<std::string> split(const std::string& text, char separator) {
  std::istringstream stream(text);
  std::vector<std::string> parts;
  for (std::string part; std::getline(stream, part, separator);) parts.push_back(part);
  return parts;
}

// Adds "muster peers list" and "muster peers list --json" for `command` and its subcommands.
void add_commands(const std::string& binary, const std::string& command, Names& names) {
  std::vector<std::string> words = split(command + " --help", ' ');
  words[0] = binary;
  Process help(words);
  const std::string prefix = command + " ";
  // An indented word of an example is not a command, and has no usage line of its own.
  if (help.finish() != 0 || !help.output().contains("Usage: " + prefix)) return;
  names.insert(command);
  const bool has_subcommands = help.output().contains("SUBCOMMAND");
  for (const std::string& line : split(help.output(), '\n')) {
    if (line.find_first_not_of(' ') != 2) continue;
    const std::string word = line.substr(2, line.find_first_of(" {", 2) - 2);
    if (word.starts_with('-')) {
      for (const std::string& flag : split(word, ',')) names.insert(prefix + flag);
    } else if (has_subcommands) {
      add_commands(binary, prefix + word, names);
    }
  }
}

// Adds the path and type of every value, such as "status.peers[].name: string".
void add_keys(const std::string& path, const nlohmann::json& value, Names& names) {
  names.insert(path + ": " + value.type_name());
  if (!value.is_structured()) return;
  for (const auto& item : value.items()) {
    add_keys(path + (value.is_array() ? "[]" : "." + item.key()), item.value(), names);
  }
}

// Adds the declared type of every metric and the name of every sample.
void add_metrics(const std::string& text, Names& names) {
  for (const std::string& line : split(text, '\n')) {
    if (line.starts_with("# TYPE ")) names.insert(line);
    if (!line.starts_with('#')) names.insert("metric " + line.substr(0, line.find_first_of(" {")));
  }
}

// Calls every route without a body and adds it with its status code.
void add_routes(const LocalCluster& cluster, Names& names) {
  const auto add = [&](const std::string& access, const node::HttpCall& call,
                       const crdt::Result<node::HttpAnswer>& answer) {
    names.insert(access + " " + call.method + " " + call.target + " " +
                 std::to_string(answer.value().status));
  };
  auto& admin = cluster[1].admin();
  const nlohmann::json index = admin.ask("GET", "/").value();
  for (const auto& route : index.at("routes")) {
    node::HttpCall call{route.at("method"), route.at("path")};
    if (call.target == "/watch" || call.target == "/events") continue;  // They never end.
    if (call.target.size() > 1 && call.target.ends_with('/')) call.target += "key";
    const auto answer = admin.call(call.method, call.target);
    add(route.at("role"), call, answer);
    add("operator", call, answer);  // An operator's route may be opened to further roles.
  }
  // The index does not list these.
  for (const char* path : {"/healthz", "/readyz"}) {
    add("admin", {"GET", path}, admin.call("GET", path));
    add("public", {"GET", path}, public_client(cluster[1]).call({"GET", path}));
  }
  for (const char* path : {"/slack/commands", "/slack/events", "/slack/interactions"}) {
    add("public", {"POST", path}, public_client(cluster[1]).call({"POST", path}));
  }
  for (const char* path : {"/paging/ack", "/paging/sign-in", "/paging/twilio/sms",
                           "/paging/twilio/call", "/paging/twilio/status"}) {
    add("public", {"POST", path}, public_client(cluster[1]).call({"POST", path}));
  }
}

Names http_interface_of(const std::string& binary) {
  const auto slack = node::cli::DemoSlack::open().value();
  const LocalCluster cluster = start_invited({.binary = binary, .slack_api_url = slack->url()});
  EXPECT_TRUE(poll_until([&] { return converged(cluster); })) << logs_of(cluster);
  EXPECT_TRUE(send_balanced(cluster, 1, "C1", "add first-task"));
  // Some keys appear only while a peer lags, so both binaries are compared at rest.
  auto& admin = cluster[1].admin();
  nlohmann::json status;
  EXPECT_TRUE(poll_until([&] {
    status = admin.ask("GET", "/status").value();
    return std::ranges::all_of(status.at("peers"), [](auto& peer) { return peer["lag"] == 0; });
  }));
  Names names;
  add_keys("status", status, names);
  add_metrics(admin.call("GET", "/metrics").value().body, names);
  add_routes(cluster, names);
  return names;
}

// The changelog or the upgrade guide lists these removals.
bool is_removed_name(const std::string& name) {
  return std::ranges::any_of(
      Names{"status.damage_", "status.letter:", "status.peers[].letter:",
            "muster_damage_healed_total", "muster_peer_lies", "muster_retention_waits_for_slack"},
      [&](const std::string& part) { return name.contains(part); });
}

// `samples` guards against a parser that finds nothing in either binary.
void expect_kept(const Names& released, const Names& current, const Names& samples) {
  for (const std::string& name : samples) {
    EXPECT_TRUE(released.contains(name)) << "not found in the release: " << name;
  }
  for (const std::string& name : released) {
    EXPECT_TRUE(current.contains(name) || is_removed_name(name)) << "removed or changed: " << name;
  }
  std::cout << released.size() << " released names compared\n";
}

TEST(ReleasedInterface, KeepsEveryCommandAndFlag) {
  Names released, current;
  add_commands(released_binary(), "muster", released);
  add_commands(muster_binary(), "muster", current);
  expect_kept(released, current,
              {"muster --version", "muster peers remove --force", "muster forget --before",
               "muster bench requests --no-anchors", "muster demo --serve",
               "muster fake-slack --port", "muster models show", "muster maintenance start --for",
               "muster alerts test --source", "muster sign-ins link"});
}

TEST(ReleasedInterface, KeepsEveryRouteStatusKeyAndMetric) {
  expect_kept(http_interface_of(released_binary()), http_interface_of(muster_binary()),
              {"reader GET /status 200", "public GET /readyz 200", "status.peers[].lag: number",
               "metric muster_ready", "viewer GET /api/v1/schedules 200",
               "public POST /paging/twilio/sms 404", "metric muster_page_messages_sent_total"});
}

}  // namespace
}  // namespace tests
