// Publishes a user's App Home, and answers `/ir incidents` and `my tasks` in a DM.
//
// It asks Slack each time which channels the user is in. An incident in any other channel is shown
// only if Slack says that the channel is public and that the user is not a guest.
#pragma once

#include <functional>
#include <map>
#include <optional>
#include <set>
#include <string>
#include <vector>

#include "slack/workspace/chat/notify/shared.h"
#include "slack/workspace/outbound/blocks.h"

namespace slack::chat {

class HomePublisher {
 public:
  HomePublisher(FeatureContext& context, Shared& shared) : context_(context), shared_(shared) {}

  // Returns at once. Nothing is published if Slack is unavailable.
  void publish(const Tenant& tenant, const std::string& user);
  // Returns at once, and calls `reply` later. REQUIRES a bot token.
  void list_incidents(const Tenant& tenant, const std::string& user,
                      std::function<void(const Message&)> reply);
  // The same. It also lists the tasks of `direct`, which is the DM in which the user has asked.
  void list_tasks(const Tenant& tenant, const std::string& user, const ChannelId& direct,
                  std::function<void(const Message&)> reply);

 private:
  struct Job {
    Tenant tenant;
    std::string user;
    std::string installation;
    std::function<void(const Message&)> reply{};  // Empty for App Home.
    std::optional<ChannelId> direct{};            // Set by list_tasks().
    std::set<std::string> member_of{};
    std::vector<ChannelId> outside{};  // Open incidents in the workspace's other channels.
    std::vector<ChannelId> visible{};  // Those of them that are public.
    int pages = 0;
  };
  using JobPtr = std::shared_ptr<Job>;

  void start(const JobPtr& job);
  void list_channels(const JobPtr& job, const std::string& cursor);
  void check_guest(const JobPtr& job);
  void check_next_channel(const JobPtr& job);
  void draw(const Job& job);
  void send(const Job& job, const Message& home);

  FeatureContext& context_;
  Shared& shared_;
};

}  // namespace slack::chat
