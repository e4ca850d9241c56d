#include "tests/cluster/cluster.h"

#include <gtest/gtest.h>

#include <algorithm>

#include "node/cli/common/blocks_text.h"
#include "node/demo/language/people.h"
#include "node/os/clock.h"

namespace tests {
namespace {

node::HttpCall signed_in_channel(const std::string& team, const std::string& channel,
                                 const std::string& text) {
  return sign_command({.team_id = team,
                       .channel_id = channel,
                       .text = text,
                       .trigger_id = node::cli::fresh_trigger_id()});
}

}  // namespace

LocalCluster create_cluster(LocalCluster::Options options) {
  if (options.binary.empty()) options.binary = muster_binary();
  options.signing_secret = kSigningSecret;
  if (options.membership != LocalCluster::kListed) {  // Such peers drain before they stop.
    options.timeouts = {Process::kPatience, Process::kPatience,
                        node::cli::AdminClient::kAnswerWithin};
  }
  return LocalCluster::create(std::move(options)).value();
}

LocalCluster found_cluster(int peers) {
  return create_cluster({.peers = peers, .membership = LocalCluster::kInvited});
}

LocalCluster start_listed(const std::string& slack_api_url) {
  LocalCluster cluster = create_cluster(
      {.relayed = true, .slack_api_url = slack_api_url, .bot_token = node::cli::kDemoToken});
  cluster.start_all().value();
  if (const std::string problem = settle(cluster); !problem.empty())
    throw std::runtime_error(problem);
  return cluster;
}

LocalCluster start_invited(LocalCluster::Options options, OAuth oauth) {
  options.membership = LocalCluster::kInvited;
  if (options.bot_token.empty()) options.bot_token = node::cli::kDemoToken;
  LocalCluster cluster = create_cluster(std::move(options));
  for (LocalPeer& peer : cluster) {
    if (peer.number() > 1) invite_and_join(cluster, peer).value();
    if (oauth == OAuth::kOn) add_oauth_settings(peer);
    peer.start().value();
  }
  return cluster;
}

void add_oauth_settings(const LocalPeer& peer) {
  peer.merge_settings(node::cli::write_oauth_settings(peer.folder(), kPublicUrl).value()).value();
}

std::string settle(const LocalCluster& cluster) {
  const auto settled = cluster.settle(kClusterPatience);
  return settled ? std::string() : settled.error().message + logs_of(cluster);
}

bool converged(const LocalCluster& cluster, const std::vector<int>& running) {
  for (LocalPeer& peer : cluster) {
    const auto status = peer.status();
    const bool should_run = std::ranges::contains(running, peer.number());
    if (should_run ? !status || !status->ready : peer.running()) return false;
  }
  return cluster.settled().has_value();
}

void await_convergence(const LocalCluster& cluster, const std::vector<int>& running) {
  await(cluster, "convergence", [&] { return converged(cluster, running); });
}

std::string logs_of(const LocalCluster& cluster) {
  std::string out;
  for (LocalPeer& peer : cluster) {
    out += "\n--- peer " + std::to_string(peer.number());
    if (const auto status = peer.status()) {
      out += ": log " + std::to_string(status->log_head) + " " + status->state_hash;
      for (const auto& link : status->peers) out += ", " + link.name + " " + link.state;
    } else {
      out += ": " + status.error().message;
    }
    for (const std::string& file : {peer.file("log"), peer.file("output")}) {
      if (std::filesystem::exists(file))
        out += "\n" + checked_output({"/usr/bin/tail", "-20", file});
    }
  }
  return out;
}

std::string hash_on(LocalPeer& peer) {
  const auto status = peer.status();
  return status ? status->state_hash : "?";
}

node::cli::SlashCommand slash(const UserCommand& input) {
  node::cli::SlashCommand command;
  command.user_id = node::cli::user_id_of(input.user);
  command.user_name = input.user;
  command.channel_id = node::cli::channel_id_of(input.channel);
  command.channel_name = input.channel;
  command.text = node::cli::escape_typed(input.text);
  command.trigger_id = input.trigger.empty() ? node::cli::fresh_trigger_id() : input.trigger;
  return command;
}

node::HttpCall sign_command(const node::cli::SlashCommand& command, std::chrono::seconds ago) {
  const auto now =
      std::chrono::floor<std::chrono::seconds>(node::read_clock().wall.time_since_epoch());
  return node::cli::signed_call(command, kSigningSecret, now - ago);
}

std::string send_to(LocalPeer& peer, const node::HttpCall& call) {
  const auto answer = peer.send(call);
  if (!answer) return "FAILED: " + answer.error().message;
  const std::string text = node::cli::draw_body(answer->body, {false, node::cli::demo_names()});
  return answer->status == 200 ? text : "FAILED: " + std::to_string(answer->status) + " " + text;
}

std::string send_to(LocalPeer& peer, const UserCommand& input) {
  return send_to(peer, sign_command(slash(input)));
}

std::string list_on(LocalPeer& peer, std::string_view channel) {
  std::string pages =
      send_to(peer, UserCommand{.text = "list all", .channel = std::string(channel)});
  constexpr std::string_view kFooter = "Page 1 of ";
  const std::size_t footer = pages.rfind(kFooter);
  const int count =
      footer == std::string::npos ? 1 : std::stoi(pages.substr(footer + kFooter.size()));
  for (int page = 2; page <= count; ++page) {
    const std::string text = "list all page " + std::to_string(page);
    pages.append("\n").append(
        send_to(peer, UserCommand{.text = text, .channel = std::string(channel)}));
  }
  return pages;
}

node::HttpClient public_client(const LocalPeer& peer) {
  return {"127.0.0.1", peer.slack_port(), Process::kPatience};
}

std::string deliver_to(const LocalPeer& peer, const node::HttpCall& call) {
  const node::HttpAnswer answer = public_client(peer).call(call).value();
  if (answer.status == 200) return answer.body;
  throw std::runtime_error(call.target + ": " + std::to_string(answer.status) + " " + answer.body);
}

std::string reply_on(const LocalPeer& peer, const std::string& channel, const std::string& text) {
  return deliver_to(peer, signed_in_channel("T1", channel, text));
}

bool send_balanced(const LocalCluster& cluster, int first, const std::string& channel,
                   const std::string& text, const std::string& team) {
  node::HttpCall call = signed_in_channel(team, channel, text);
  call.headers.emplace_back("X-Muster-Balanced", "1");  // Makes a peer decline with 503.
  int turn = first - 1;
  const auto accepted = [&] {
    const auto answer = public_client(cluster[1 + turn++ % cluster.size()]).call(call);
    return answer && answer->status == 200;
  };
  return poll_until(accepted, std::chrono::milliseconds(10));
}

std::string run_slack(const LocalPeer& peer, const std::string& text) {
  Process process({peer.binary, "slack", "--url",
                   "http://" + node::cli::loopback_address(peer.slack_port()), "--secret-file",
                   peer.file("../signing-secret"), "--user", "U1", "--channel", "C1",
                   "/ir " + text});
  process.finish();
  return process.output();
}

std::string readiness_of(const LocalPeer& peer) {
  node::HttpClient client("127.0.0.1", peer.admin_port(), std::chrono::seconds(5));
  const auto answer = client.call({"GET", "/readyz"});
  return answer ? answer->body : "FAILED: " + answer.error().message;
}

nlohmann::json roster_on(const LocalPeer& peer) {
  Process list({peer.binary, "peers", "list", "--json", "--config", peer.config()});
  if (list.finish() != 0) return nullptr;
  return nlohmann::json::parse(list.output(), nullptr, false);
}

int links_on(const LocalPeer& peer) {
  const nlohmann::json roster = roster_on(peer);
  if (!roster.is_object()) return -1;
  int count = 0;
  for (const nlohmann::json& other : roster["peers"]) count += other["link"] == "linked" ? 1 : 0;
  return count;
}

std::string run_muster(std::vector<std::string> words, int expected) {
  words.insert(words.begin(), muster_binary());
  Process process(words);
  process.end_input();
  EXPECT_EQ(process.finish(), expected) << process.output();
  return process.output();
}

int count_of(std::string_view text, std::string_view part) {
  int count = 0;
  for (std::size_t at = text.find(part); at != std::string_view::npos;
       at = text.find(part, at + part.size())) {
    ++count;
  }
  return count;
}

}  // namespace tests
