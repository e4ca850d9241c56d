#include "tests/cluster/incident/responders.h"

#include <stdexcept>
#include <thread>

#include "node/demo/harness/event_sender.h"
#include "node/os/clock.h"
#include "slack/base/markup/reply_phrases.h"
#include "tests/cluster/cluster.h"

namespace tests {
namespace {

bool has_effect_kind(const slack::fake::ChannelMessage& message, const std::string& kind) {
  return message.metadata.contains('"' + kind + '-');
}

}  // namespace

Responders::Responders(const std::string& channel_name) {
  slack_->send_events_to(cluster_.slack_ports(), kSigningSecret);
  // The app has not been invited, so it has to join by itself.
  slack_->with([&](auto& api) {
    api.directory().add({.id = kChannel, .name = channel_name, .has_everyone = true});
  });
}

// Returns the Web API's URL behind the relay.
std::string Responders::open_lane() {
  lane_ = relay_.open(node::parse_url(slack_->url()).value().port).value();
  const std::string origin = "http://" + node::cli::loopback_address(lane_);
  slack_->with([&](auto& api) { api.setup().base_url = origin + "/" + api.setup().team; });
  return origin + "/api/";
}

void Responders::add_user(const std::string& id, const std::string& real_name) {
  slack_->with([&](auto& api) { api.users().add({.id = id, .real_name = real_name}); });
}

void Responders::configure(const std::string& key, const std::string& json) {
  checked_output({muster_binary(), "config", "set", key, json, "--config", cluster_[1].config()});
  settle();
}

void Responders::set_slack_down(bool down) { relay_.set(lane_, {.refusing = down}); }

void Responders::type(int peer, const std::string& user, const std::string& command) {
  const std::string reply = ask(peer, user, command);
  if (reply.contains(slack::phrase::kNothingChanged)) {
    throw std::runtime_error("`" + command + "` was refused: " + reply);
  }
  settle();
}

void Responders::press(int peer, const std::string& user, const std::string& button,
                       const std::string& channel) {
  crdt::Result<std::string> body;
  slack_->with([&](auto& api) {
    body = api.client().press_in_channel(node::read_clock().wall, user, button, channel);
  });
  deliver(peer, body.value());
  settle();
}

void Responders::settle() {
  if (const std::string problem = tests::settle(cluster_); !problem.empty()) {
    throw std::runtime_error(problem);
  }
}

std::string Responders::say(const std::string& user, const std::string& text) {
  std::string ts;
  slack_->with(
      [&](auto& api) { ts = api.people().say(node::read_clock().wall, kChannel, user, text); });
  return ts;
}

void Responders::pin(const std::string& user, const std::string& ts) {
  slack_->with([&](auto& api) { api.people().pin(node::read_clock().wall, kChannel, user, ts); });
}

Responders::Messages Responders::posted(const std::string& channel) const {
  Messages messages = slack_->messages(channel);
  std::erase_if(messages, [](const auto& message) {
    return message.user != slack::fake::kBotUserId || !message.seen_by.empty();
  });
  return messages;
}

Responders::Messages Responders::direct_messages(const std::string& user) const {
  return posted(slack::fake::Directory::direct_channel(user));
}

Responders::Messages Responders::boards() const {
  Messages messages = posted(kChannel);
  std::erase_if(messages, [](const auto& message) {
    // The id of every other kind of message begins with the kind and a dash.
    return message.metadata.empty() || message.metadata.contains('-');
  });
  return messages;
}

Responders::Messages Responders::notices() const {
  Messages messages = posted(kChannel);
  std::erase_if(messages, [](const auto& message) { return !has_effect_kind(message, "notice"); });
  return messages;
}

std::string Responders::ask(int peer, const std::string& user, const std::string& command) {
  std::string body;
  slack_->with([&](auto& api) {
    body = api.client().command(node::read_clock().wall, user, command, kChannel);
  });
  return deliver(peer, body);
}

int Responders::notifying_peer() {
  std::pair<std::uint64_t, int> most;
  for (int peer = 1; peer <= cluster_.size(); ++peer) {
    if (!cluster_[peer].running()) continue;
    const auto status = nlohmann::json::parse(cluster_[peer].status_text().value());
    most = std::max(most, {status.at("counters").at("notices_posted").get<std::uint64_t>(), peer});
  }
  return most.second;
}

void Responders::await(const std::string& what, const std::function<bool()>& condition) {
  if (poll_until(condition, std::chrono::milliseconds(20))) return;
  std::string problem = "timed out waiting for " + what;
  for (const auto& message : posted(kChannel)) problem.append("\n").append(message.blocks);
  throw std::runtime_error(problem + logs_of(cluster_));
}

void Responders::await_board(const std::string& text) {
  await("a pinned board with " + text, [&] {
    const Messages found = containing(boards(), text);
    return !found.empty() && found.front().pinned;
  });
}

void Responders::await_notice(const std::string& text) {
  await("a notice with " + text, [&] { return !containing(notices(), text).empty(); });
}

std::string Responders::deliver(int peer, const std::string& body) {
  return deliver_to(cluster_[peer], node::cli::signed_body(body, kSigningSecret));
}

Responders::Messages containing(Responders::Messages messages, std::string_view text) {
  std::erase_if(messages, [&](const auto& message) { return !message.blocks.contains(text); });
  return messages;
}

void wait_for_next_second() {
  const auto now = std::chrono::system_clock::now();
  std::this_thread::sleep_until(std::chrono::floor<std::chrono::seconds>(now) +
                                std::chrono::seconds(1));
}

}  // namespace tests
