#include "node/demo/browser/state.h"

#include <algorithm>
#include <cstdlib>
#include <nlohmann/json.hpp>

#include "node/cli/common/mrkdwn_text.h"
#include "node/demo/interpreter/chat.h"
#include "node/demo/language/people.h"
#include "slack/base/json/json_reader.h"

namespace node::cli {
namespace {

constexpr std::size_t kPageMessagesMax = 200;  // Older messages are left out unless pinned.
constexpr std::size_t kPageFileBytesMax = 64 << 10;

nlohmann::json page_message(const slack::fake::ChannelMessage& message) {
  nlohmann::json files = nlohmann::json::array();
  for (const slack::fake::SharedFile& file : message.files) {
    files.push_back({{"name", file.name},
                     {"text", file.bytes.substr(0, kPageFileBytesMax)},
                     {"cut", file.bytes.size() > kPageFileBytesMax}});
  }
  return {{"ts", message.ts},
          {"user", message.user},
          {"text", message.text},
          {"blocks", slack::parse_json(message.blocks).value_or(nlohmann::json::array())},
          {"ephemeral", !message.seen_by.empty()},
          {"pinned", message.pinned},
          {"in_thread", !message.thread_ts.empty()},
          {"files", std::move(files)}};
}

nlohmann::json page_messages(const std::vector<slack::fake::ChannelMessage>& all,
                             const std::string& user) {
  nlohmann::json shown = nlohmann::json::array();
  std::size_t left = all.size();
  for (const slack::fake::ChannelMessage& message : all) {
    const bool recent = left-- <= kPageMessagesMax;
    const bool visible = message.seen_by.empty() || message.seen_by == user;
    if (visible && (recent || message.pinned)) shown.push_back(page_message(message));
  }
  return shown;
}

nlohmann::json page_channels(DemoSlack::Workspace& workspace, const std::string& user) {
  nlohmann::json channels = nlohmann::json::array();
  for (const auto& [id, channel] : workspace.directory().all()) {
    if (!can_open_channel(workspace, user, id)) continue;
    const auto count = std::ranges::count_if(workspace.messages(id), [&](const auto& message) {
      return message.seen_by.empty() || message.seen_by == user;
    });
    channels.push_back({{"id", id},
                        {"name", channel.name},
                        {"private", channel.is_private},
                        {"direct", channel.is_direct()},
                        {"messages", count}});
  }
  return channels;
}

nlohmann::json page_users(const slack::fake::Users& all) {
  nlohmann::json users = nlohmann::json::array();
  for (const auto& [id, user] : all.all()) {
    users.push_back({{"id", id},
                     {"handle", user.handle},
                     {"name", user.name.empty() ? user.handle : user.name},
                     {"status", user.emoji},
                     {"photo", user.photo.empty() ? "" : user.avatar_hash}});
  }
  return users;
}

// The newest open incident that the peer knows, or null.
nlohmann::json newest_open_incident(AdminClient& admin) {
  const auto page = admin.ask("GET", "/api/v1/incidents?state=open&limit=1");
  if (!page) return nullptr;
  const nlohmann::json& incidents = slack::child(*page, "incidents");
  return incidents.is_array() && !incidents.empty() ? incidents.front() : nlohmann::json();
}

nlohmann::json page_peer(const DemoWorld& world, int number) {
  const LocalCluster& cluster = world.cluster;
  nlohmann::json peer = {{"number", number},
                         {"up", cluster[number].running()},
                         {"status_port", cluster[number].status_port()},
                         {"state_hash", ""},
                         {"linked", nlohmann::json::array()},
                         {"cut", nlohmann::json::array()},
                         {"incident", nullptr}};
  for (int other = 1; other <= cluster.size(); ++other) {
    if (cluster.links().is_cut(number, other)) peer["cut"].push_back(other);
  }
  if (!world.backend.require_running(number)) return peer;  // A frozen peer would not answer.
  const auto status = cluster[number].status();
  if (!status) return peer;
  peer["state_hash"] = status->state_hash;
  peer["incident"] = newest_open_incident(cluster[number].admin());
  for (const LinkStatus& link : status->peers) {
    if (link.state == "linked") peer["linked"].push_back(link.name);
  }
  peer["name"] = status->name;
  return peer;
}

long pages_sent_by(AdminClient& admin) {
  constexpr std::string_view kMetric = "\nmuster_page_delay_seconds_count ";
  const auto metrics = admin.call("GET", "/metrics");
  const std::size_t at = metrics ? metrics->body.find(kMetric) : std::string::npos;
  return at == std::string::npos ? 0
                                 : std::strtol(&metrics->body[at + kMetric.size()], nullptr, 10);
}

}  // namespace

bool can_open_channel(DemoSlack::Workspace& workspace, const std::string& user,
                      const std::string& channel) {
  const auto& all = workspace.directory().all();
  const auto found = all.find(channel);
  return found != all.end() && (!found->second.is_private || found->second.contains(user));
}

nlohmann::json demo_slack_state(DemoSlack& slack, const std::string& user, std::string channel) {
  nlohmann::json state = {{"down", slack.is_down()}, {"app", slack::fake::kBotUserId}};
  for (const auto& [name, glyph] : known_emoji()) state["emoji"][std::string(name)] = glyph;
  slack.with([&](DemoSlack::Workspace& workspace) {
    // The directory lists a channel from its first use on.
    const std::string first = demo_channel_id(workspace, kDemoChannel);
    workspace.directory().at(first).name = kDemoChannel;
    workspace.invite(slack::fake::Directory::direct_channel(user));
    if (!can_open_channel(workspace, user, channel)) channel = first;
    state["users"] = page_users(workspace.users());
    state["channels"] = page_channels(workspace, user);
    state["channel"] = channel;
    state["messages"] = page_messages(workspace.messages(channel), user);
    state["modal"] = workspace.views().top(user);
    state["home"] = workspace.views().home(user);
  });
  return state;
}

nlohmann::json demo_paging_state(LocalCluster& cluster) {
  nlohmann::json state = {{"alerts", nlohmann::json::array()}};
  for (int peer = 1; peer <= cluster.size(); ++peer) {
    state["sent"].push_back(cluster[peer].running() ? pages_sent_by(cluster[peer].admin()) : 0);
    if (!cluster[peer].running() || !state["alerts"].empty()) continue;
    if (const auto list = cluster[peer].admin().ask("GET", "/api/v1/alerts"))
      state["alerts"] = slack::child(*list, "alerts");
  }
  return state;
}

nlohmann::json demo_cluster_state(const DemoWorld& world) {
  nlohmann::json state = {{"firing", world.session.alerts().firing(kDemoAlert)},
                          {"warning", world.session.alerts().firing(kDemoWarning)}};
  state["pushes"] = nlohmann::json::array();
  for (const DemoPhone::Push& push : world.phone.pushes()) {
    state["pushes"].push_back(
        {{"id", push.id}, {"to", push.topic}, {"title", push.title}, {"message", push.message}});
  }
  for (int peer = 1; peer <= world.cluster.size(); ++peer) {
    state["peers"].push_back(page_peer(world, peer));
  }
  return state;
}

}  // namespace node::cli
