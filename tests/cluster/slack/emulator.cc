#include "tests/cluster/slack/emulator.h"

#include <filesystem>
#include <stdexcept>

#include "node/cli/harness/loopback_port.h"
#include "node/net/http_client.h"
#include "node/os/text_file.h"
#include "tests/support/deployment.h"
#include "tests/support/places.h"

namespace tests {
namespace {

constexpr const char* kObserverToken = "xoxb-observer";
constexpr std::chrono::minutes kInstallTimeout{10};  // Downloading Node on a slow network.

std::string emulator_seed(const SlackEmulator::Tokens& tokens) {
  nlohmann::json slack = {{"strict_scopes", true}};
  slack["users"][0]["name"] = "muster";
  for (const auto& [token, scopes] : tokens) {
    slack["tokens"].push_back({{"token", token}, {"user", "muster"}, {"scopes", scopes}});
  }
  return nlohmann::json{{"slack", slack}}.dump();
}

}  // namespace

SlackEmulator::SlackEmulator(Tokens tokens) {
  const auto home = std::filesystem::path(muster_binary()).parent_path() / "slack-emulator";
  checked_output({source_dir() + "/tests/cluster/slack/install_emulator.sh", home},
                 kInstallTimeout);

  tokens[kObserverToken] = {"channels:manage", "channels:history", "pins:read"};
  const std::string seed = folder_.path() / "seed.json";
  node::write_new_file(seed, emulator_seed(tokens)).value();

  port_ = node::cli::free_loopback_ports(1).value().front();
  const std::string output = folder_.path() / "output";
  std::vector<std::string> command = {home / "node", home / "node_modules/emulate/dist/index.js"};
  command.insert(command.end(), {"start", "--service", "slack", "--seed", seed});
  command.insert(command.end(), {"--host", "127.0.0.1", "--port", std::to_string(port_)});
  process_ = node::cli::ChildProcess::start(command, output).value();

  node::HttpClient client("127.0.0.1", port_, Process::kPatience);
  const auto decided = [&] {
    return !process_->running() || client.call({"POST", "/api/auth.test"});
  };
  if (!poll_until(decided) || !process_->running()) {
    throw std::runtime_error("the emulator did not start: " +
                             node::read_text_file(output).value().text);
  }
}

std::string SlackEmulator::url() const {
  return "http://" + node::cli::loopback_address(port_) + "/api/";
}

std::string SlackEmulator::create_channel(const std::string& name) const {
  return call("conversations.create", {{"name", name}}).at("channel").at("id");
}

std::vector<SlackEmulator::Message> SlackEmulator::messages(const std::string& channel) const {
  const nlohmann::json history = call("conversations.history", {{"channel", channel}});
  const nlohmann::json pins = call("pins.list", {{"channel", channel}});
  std::set<std::string> pinned;
  for (const auto& item : pins.at("items")) {
    pinned.insert(item.at("message").at("ts").get<std::string>());
  }
  std::vector<Message> found;
  for (const auto& message : history.at("messages")) {
    const std::string ts = message.at("ts");
    found.push_back({ts, message.value("blocks", nlohmann::json()).dump(), pinned.contains(ts)});
  }
  return found;
}

nlohmann::json SlackEmulator::call(const std::string& method, const nlohmann::json& body) const {
  const node::HttpHeaders headers = {{"Authorization", std::string("Bearer ") + kObserverToken},
                                     {"Content-Type", "application/json"}};
  node::HttpClient client("127.0.0.1", port_, Process::kPatience);
  const std::string text =
      client.call({"POST", "/api/" + method, headers, body.dump()}).value().body;
  nlohmann::json response = nlohmann::json::parse(text);
  if (!response.value("ok", false)) throw std::runtime_error(method + " failed: " + text);
  return response;
}

}  // namespace tests
