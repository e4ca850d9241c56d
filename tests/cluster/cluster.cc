#include "tests/cluster/cluster.h"
#include "tests/support/places.h"

#include <gtest/gtest.h>

#include <algorithm>
#include <thread>

#include "node/cli/common/blocks_text.h"
#include "node/demo/prompt/people.h"
#include "node/demo/prompt/slack.h"
#include "node/os/clock.h"
#include "node/os/text_file.h"

namespace tests {

using node::cli::DemoCluster;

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

Cluster::Cluster(const std::string& slack_api_url) {
  auto made = DemoCluster::create({.folder = folder_.path() / "demo",
                                   .binary = tests::muster_binary(),
                                   .slack_api_url = slack_api_url,
                                   .bot_token = node::cli::kDemoToken});
  if (!made) {
    problem_ = made.error().message;
    return;
  }
  peers_ = std::move(*made);
  for (int peer = 1; peer <= peers_->size() && problem_.empty(); ++peer) {
    if (auto started = peers_->start(peer); !started) problem_ = started.error().message;
  }
  if (problem_.empty()) problem_ = settle();
}

node::HttpCall Cluster::sign(const node::cli::SlashCommand& command,
                             std::chrono::seconds ago) const {
  const auto now =
      std::chrono::floor<std::chrono::seconds>(node::read_clock().wall.time_since_epoch());
  return node::cli::signed_call(command, peers_->signing_secret(), now - ago);
}

std::string Cluster::send(int peer, const node::HttpCall& call) {
  const auto answer = peers_->send(peer, call);
  if (!answer) return "FAILED: " + answer.error().message;
  const std::string text = node::cli::draw_body(answer->body, {false, node::cli::demo_names()});
  return answer->status == 200 ? text : "FAILED: " + std::to_string(answer->status) + " " + text;
}

std::string Cluster::list(int peer, std::string_view channel) {
  std::string pages = send(peer, UserCommand{.text = "list all", .channel = std::string(channel)});
  constexpr std::string_view kFooter = "Page 1 of ";
  const std::size_t footer = pages.rfind(kFooter);
  const int count =
      footer == std::string::npos ? 1 : std::stoi(pages.substr(footer + kFooter.size()));
  for (int page = 2; page <= count; ++page) {
    const std::string text = "list all page " + std::to_string(page);
    pages.append("\n").append(
        send(peer, UserCommand{.text = text, .channel = std::string(channel)}));
  }
  return pages;
}

std::string Cluster::settle(std::chrono::milliseconds patience) {
  const auto pause = [](std::chrono::milliseconds time) {
    std::this_thread::sleep_for(time);  // The polling interval.
    return true;
  };
  auto settled = peers_->settle(pause, patience);
  return settled ? std::string() : settled.error().message + evidence();
}

std::string Cluster::evidence() {
  constexpr std::size_t kTailBytes = 3000;  // The last twenty lines or so.
  std::string out;
  for (int peer = 1; peer <= peers_->size(); ++peer) {
    out += "\n--- peer " + std::to_string(peer);
    const auto status = peers_->status(peer);
    if (!status) out += ": " + status.error().message;
    if (status) out += ": log " + std::to_string(status->log_head) + " " + status->state_hash;
    if (status) {
      for (const auto& link : status->peers) out += ", " + link.name + " " + link.state;
    }
    const auto log = node::read_text_file((peers_->folder_of(peer) / "log").string());
    if (log) {
      const std::size_t size = log->text.size();
      out += "\n" + log->text.substr(size - std::min(size, kTailBytes));
    }
  }
  return out;
}

void Cluster::isolate(int peer) {
  for (int other = 1; other <= peers_->size(); ++other) {
    if (other != peer) peers_->cut({peer, other});
  }
}

void Cluster::rejoin(int peer) {
  for (int other = 1; other <= peers_->size(); ++other) {
    if (other != peer) peers_->heal({peer, other});
  }
}

std::string Cluster::hash_of(int peer) {
  const auto status = peers_->status(peer);
  return status ? status->state_hash : "?";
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
