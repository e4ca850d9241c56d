#include "node/demo/harness/local_peer.h"

#include <algorithm>

#include "node/demo/harness/loopback_port.h"
#include "node/demo/harness/serve_process.h"
#include "node/os/text_file.h"

namespace node::cli {

crdt::Result<void> LocalPeer::take_free_ports(bool serves_status_page) {
  const auto ports = free_loopback_ports(serves_status_page ? 4 : 3);
  if (!ports) return ports.error();
  ports_ = *ports;
  slack_port_ = ports_[0];
  return {};
}

void LocalPeer::take_ports_of(const LocalPeer& gone) {
  ports_ = gone.ports_;
  slack_port_ = ports_[0];
}

nlohmann::json LocalPeer::listen_settings() const {
  constexpr const char* kSections[] = {"slack", "admin", "peers", "status"};
  nlohmann::json settings;
  for (std::size_t i = 0; i < ports_.size(); ++i) {
    settings[kSections[i]]["listen"] = loopback_address(ports_[i]);
  }
  return settings;
}

crdt::Result<void> LocalPeer::merge_settings(const nlohmann::json& patch) const {
  const auto stored = read_text_file(config());
  if (!stored) return stored.error();
  auto settings = nlohmann::json::parse(stored->text, nullptr, false);
  if (!settings.is_object()) return crdt::Error(config() + ": expected a JSON object");
  settings.merge_patch(patch);
  return replace_file(config(), settings.dump(2) + "\n");
}

crdt::Result<void> LocalPeer::start() {
  if (running()) return crdt::Error(name_of(number_) + " runs already");
  if (links != nullptr && !std::ranges::all_of(ports_, is_free_on_loopback)) {
    if (auto taken = take_free_ports(listen_settings().contains("status")); !taken) return taken;
    if (auto merged = merge_settings(listen_settings()); !merged) return merged;
    links->retarget(number_, peers_port());
  }
  if (links != nullptr) links->set_process(number_, Relay::kOtherProcesses);
  auto process = start_serving(binary, config(), file("output"), timeouts_.start, launcher);
  if (links != nullptr) links->set_process(number_, process ? process->pid() : -1);
  if (!process) return crdt::Error(name_of(number_) + ": " + process.error().message);
  auto client = AdminClient::open({.data = store()}, timeouts_.answer);
  if (!client) return client.error();
  process_ = std::move(*process);
  admin_ = std::move(*client);
  slack_.emplace("127.0.0.1", slack_port(), timeouts_.answer);
  return {};
}

crdt::Result<void> LocalPeer::restart() {
  kill();
  return start();
}

bool LocalPeer::stop() { return process_ && process_->stop(timeouts_.stop) && exit_code() == 0; }

void LocalPeer::kill() {
  if (process_) process_->kill();
}

void LocalPeer::signal(int number) {
  if (process_) process_->signal(number);
}

crdt::Result<HttpAnswer> LocalPeer::send(const HttpCall& call) {
  if (!running()) return crdt::Error(name_of(number_) + " is down");
  return slack_->call(call);
}

crdt::Result<std::string> LocalPeer::status_text() {
  if (!running()) return crdt::Error(name_of(number_) + " is down");
  auto answer = admin_->call("GET", "/status");
  if (!answer) return answer.error();
  if (answer->status == 200) return std::move(answer->body);
  return crdt::Error(name_of(number_) + ": " + refusal_in(*answer).message);
}

crdt::Result<PeerStatus> LocalPeer::status() {
  const auto text = status_text();
  if (!text) return text.error();
  return parse_peer_status(*text);
}

}  // namespace node::cli
