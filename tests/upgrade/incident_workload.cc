// Adds tasks to several channels through all peers, and checks the tasks and the boards.
#include <gtest/gtest.h>

#include <atomic>
#include <iostream>
#include <sstream>

#include "tests/upgrade/workload.h"

namespace tests {
namespace {

class IncidentWorkload final : public UpgradeWorkload {
 public:
  IncidentWorkload(const LocalCluster& cluster, const node::cli::DemoSlack& slack)
      : cluster_(cluster), slack_(slack) {}

  void step() override {
    const std::size_t task = acknowledged_;
    const int peer = kThreePeers[task % kThreePeers.size()];
    ASSERT_TRUE(
        send_balanced(cluster_, peer, channel_id(task % kBusyChannels), "add " + text_of(task)));
    ++acknowledged_;
  }

  // A new channel must get a pinned board, and every busy board must count a task sent during this
  // stage. The release pins only once a channel is quiet, so check_final() checks the other pins.
  void check_stage(int upgraded) override {
    const std::size_t sent = acknowledged_ + 1;
    const std::size_t fresh = channels_++;
    ASSERT_TRUE(send_balanced(cluster_, upgraded + 1, channel_id(fresh), "add only-task"));
    ASSERT_TRUE(poll_until([&] { return pinned_with(fresh, 1); })) << describe(fresh);
    for (std::size_t channel = 0; channel < kBusyChannels; ++channel) {
      ASSERT_TRUE(poll_until([&] { return shown_in(channel) > share_of(channel, sent); }))
          << describe(channel);
      const std::string ts = slack_.messages(channel_id(channel)).at(0).ts;
      if (board_ts_[channel].empty()) board_ts_[channel] = ts;
      EXPECT_EQ(ts, board_ts_[channel]) << "the board was replaced";
    }
  }

  void check_final() override {
    for (std::size_t channel = 0; channel < channels_; ++channel) {
      const std::size_t expected = channel < kBusyChannels ? share_of(channel, acknowledged_) : 1;
      ASSERT_TRUE(poll_until([&] { return pinned_with(channel, expected); }))
          << "expected " << expected << " tasks in " << describe(channel);
    }
    for (const int peer : kThreePeers) {
      const std::string stored = documents_of(peer);
      for (std::size_t task = 0; task < acknowledged_; ++task) {
        ASSERT_NE(stored.find(text_of(task)), std::string::npos)
            << "peer " << peer << " lost " << text_of(task);
      }
    }
    std::cout << acknowledged_ << " acknowledged tasks are on every peer\n";
  }

 private:
  // Coprime with the number of peers, so every peer writes to every channel.
  static constexpr std::size_t kBusyChannels = 4;

  static std::string channel_id(std::size_t channel) { return "CUP" + std::to_string(channel); }
  static std::string text_of(std::size_t task) { return "job-" + std::to_string(task) + "-end"; }

  // How many of the first `tasks` tasks went to this channel.
  static std::size_t share_of(std::size_t channel, std::size_t tasks) {
    return tasks / kBusyChannels + (channel < tasks % kBusyChannels ? 1 : 0);
  }

  // The total in the board's headline, "*7 unfinished tasks* of 7". Returns 0 unless the board is
  // the channel's only message.
  [[nodiscard]] std::size_t shown_in(std::size_t channel) const {
    const auto messages = slack_.messages(channel_id(channel));
    if (messages.size() != 1) return 0;
    return std::stoul(messages[0].text.substr(messages[0].text.rfind(' ')));
  }

  [[nodiscard]] bool pinned_with(std::size_t channel, std::size_t tasks) const {
    return shown_in(channel) == tasks && slack_.messages(channel_id(channel)).at(0).pinned;
  }

  [[nodiscard]] std::string describe(std::size_t channel) const {
    std::string text = channel_id(channel);
    for (const auto& message : slack_.messages(channel_id(channel))) {
      text.append(message.pinned ? "\npinned: " : "\nnot pinned: ").append(message.text);
    }
    return text;
  }

  // Leaves out records, where the timeline also mentions each task.
  [[nodiscard]] std::string documents_of(int peer) const {
    std::istringstream lines(
        checked_output({cluster_[peer].binary, "export", "--config", cluster_[peer].config()}));
    std::string documents;
    for (std::string line; std::getline(lines, line);) {
      if (line.contains("\"leaves\"")) documents += line;
    }
    return documents;
  }

  const LocalCluster& cluster_;
  const node::cli::DemoSlack& slack_;
  std::atomic<std::size_t> acknowledged_ = 0;
  std::size_t channels_ = kBusyChannels;  // The busy channels, then one for each stage.
  std::array<std::string, kBusyChannels> board_ts_;
};

}  // namespace

std::unique_ptr<UpgradeWorkload> incident_workload(const LocalCluster& cluster,
                                                   const node::cli::DemoSlack& slack) {
  return std::make_unique<IncidentWorkload>(cluster, slack);
}

}  // namespace tests
