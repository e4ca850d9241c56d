#include "tests/node/replica/incident/team.h"

#include <cstdlib>
#include <fstream>
#include "crdt/repository/local_rows.h"
#include "node/replica/expiry_clock.h"

namespace tests::incident {

Team::Team(slack::fake::SlackSetup setup, const std::function<void(slack::AppSettings&)>& configure)
    : World(configure, std::move(setup)) {
  slack.users().add({"U1", "Ann"});
  slack.users().add({"U2", "Bob"});
  slack.users().add({"U3", "Cy"});
  slack.users().add({.id = "U4", .name = "Guest", .guest = true});
}

Team::~Team() {
  const char* path = std::getenv("MUSTER_PAYLOADS");
  if (path == nullptr) return;
  static std::ofstream out(path);
  for (const auto& payload : slack.accepted()) {
    out << payload.type << '(' << payload.json << ");\n";
  }
}

std::string Team::ir(const std::string& text, const std::string& user, std::size_t peer,
                     const std::string& channel) {
  const node::HttpReply reply =
      send(slack.client().command(now(), user, "/ir " + text, channel), peer);
  EXPECT_EQ(reply.status, 200) << text;
  cluster.pass(100ms);
  return reply.body;
}

void Team::act(const crdt::Result<std::string>& body, std::size_t peer) {
  ASSERT_TRUE(body.has_value()) << body.error().message;
  act(*body, peer);
}

void Team::act(const std::string& body, std::size_t peer) {
  EXPECT_EQ(send(body, peer).status, 200);
  run(1s);
}

std::string Team::press(const std::string& reply, const std::string& label,
                        const std::string& user) {
  act(slack.client().press(now(), user, reply, label));
  return last_ephemeral(user);
}

std::string Team::submit(const std::string& user, const slack::fake::ModalInput& input) {
  const auto body = slack.client().submit(now(), user, input);
  if (!body) return body.error().message;
  const auto shown = slack.views().respond(user, send(*body, 1).body);
  run(1s);
  return shown ? "" : shown.error().message;
}

void Team::configure(const std::string& key, const std::string& json) {
  const auto reply = cluster.ask(0, {.listener = node::Listener::kAdmin,
                                     .method = "PUT",
                                     .target = "/config/incident/" + key,
                                     .authorization = kOperator,
                                     .body = "{\"value\":" + json + '}'});
  EXPECT_EQ(reply.status, 200) << reply.body;
  cluster.pass(100ms);
}

void Team::split_off(std::size_t peer) {
  cluster.cut(peer, (peer + 1) % 3);
  cluster.cut(peer, (peer + 2) % 3);
  run(10s);
}

void Team::stop_until(crdt::WallTime time, std::optional<std::size_t> absent) {
  run();
  for (std::size_t peer = 0; peer < cluster.size(); ++peer) {
    if (cluster.running(peer)) cluster.crash(peer);
    // The stop stands for idle time, so it is no outage, and it counts toward expiry.
    crdt::Transaction& txn = cluster.store(peer).begin();
    crdt::LocalRows(txn, "alerts").erase("uptime");
    node::ExpiryClock::write(txn, time);
    ASSERT_TRUE(cluster.store(peer).commit());
  }
  ASSERT_GT(time, now());
  cluster.pass(std::chrono::floor<std::chrono::milliseconds>(time - now()));
  for (std::size_t peer = 0; peer < cluster.size(); ++peer) {
    if (peer != absent) cluster.start(peer);
  }
  run();
}

std::vector<std::string> Team::posts(const std::string& kind, const std::string& channel) const {
  std::vector<std::string> found;
  for (const auto& message : slack.messages(channel)) {
    if (message.metadata.contains('"' + kind + '-')) found.push_back(message.blocks);
  }
  return found;
}

std::vector<std::string> Team::boards(const std::string& channel) const {
  std::vector<std::string> found;
  for (const auto& message : slack.messages(channel)) {
    const bool is_board = !message.metadata.empty() && !message.metadata.contains('-');
    if (is_board) found.push_back(message.blocks);
  }
  return found;
}

std::vector<std::string> Team::dms(const std::string& user) const {
  return posts("notice", "D" + user);
}

std::string Team::last_ephemeral(const std::string& user) const {
  const auto messages = slack.ephemeral_messages(user);
  return messages.empty() ? "" : messages.back().blocks;
}

std::string Team::home(const std::string& user) {
  run(2s);
  slack.people().open_home(now(), user);
  run(3s);
  return slack.views().home(user).dump();
}

std::string Team::exported(const std::string& format, const std::string& channel) {
  ir("export " + format, "U1", 0, channel);
  run(10s);
  const auto& messages = slack.direct_messages("U1");
  for (auto message = messages.rbegin(); message != messages.rend(); ++message) {
    if (!message->files.empty()) return message->files.front().bytes;
  }
  return "no file";
}

}  // namespace tests::incident
