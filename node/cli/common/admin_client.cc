#include "node/cli/common/admin_client.h"

#include <CLI/CLI.hpp>
#include <iostream>

#include "node/cli/common/default_config.h"
#include "node/cli/common/invoking_user.h"
#include "node/cli/common/store_location.h"
#include "node/config/base_url.h"
#include "node/config/config.h"
#include "node/config/local_access.h"
#include "node/net/host_port.h"
#include "node/os/log.h"
#include "node/os/named_file.h"
#include "slack/base/json/exact_json.h"
#include "slack/base/json/json_reader.h"

namespace node::cli {
namespace {

constexpr std::chrono::seconds kReadyWithin{3};

crdt::Result<std::vector<std::string>> addresses_of(const AdminOptions& options,
                                                    const std::string& data_dir) {
  if (!options.addresses.empty()) return options.addresses;
  if (data_dir.empty()) return crdt::Error("name a peer with --config, --data or --address");
  const auto own = read_admin_address(data_dir);
  if (!own) return own.error();
  return std::vector{to_string(*own)};
}

// Also takes an address that was copied from the browser.
crdt::Result<std::string> console_url_in(std::string_view typed) {
  const auto url = parse_base_url(typed.substr(0, typed.find("/ui/")));
  if (!url) return crdt::Error("--address: " + url.error().message);
  return url->text;
}

// Returns the first word of the file.
std::string named_token(const std::string& file) {
  const auto line = read_first_line(file);
  if (!line) throw CLI::ValidationError("--token-file", line.error().message);
  const std::string token = line->substr(0, line->find_first_of(" \t"));
  if (token.empty()) throw CLI::ValidationError("--token-file", file + " is empty");
  return token;
}

crdt::Result<std::string> token_of(const AdminOptions& options, const std::string& data_dir) {
  if (!options.token.empty()) return options.token;
  if (data_dir.empty()) {
    return crdt::Error(
        "--address needs --token-file; use a token from `muster admins grant`, or a copy of "
        "operator.token or reader.token from the peer's data_dir");
  }
  auto token = read_token(operator_token_file(data_dir));
  if (token) return token;
  // A user with read-only access can read only reader.token.
  auto reader = read_token(reader_token_file(data_dir));
  return reader ? reader : token;
}

}  // namespace

void add_admin_options(CLI::App& command, AdminOptions& options) {
  CLI::Option* config = command.add_option("--config", options.config, kConfigOptionHelp);
  command.add_option("--data", options.data, kDataOptionHelp)->excludes(config);
  command
      .add_option("--address", options.addresses,
                  "A peer's admin address, as host:port, or an https:// URL that leads to it. "
                  "Repeat it to fail over")
      ->allow_extra_args(false);
  command.add_option_function<std::string>(
      "--token-file", [&options](const std::string& file) { options.token = named_token(file); },
      "A file with the admin token, or - for standard input (default: operator.token in data_dir)");
}

void require_peer(AdminOptions& options) {
  if (!options.names_peer()) options.config = require_default_config();
}

crdt::Result<std::string> data_dir_of(const AdminOptions& options) {
  if (options.config.empty() && options.data.empty()) {
    return std::string();
  }
  auto place = enter_store_location({options.config, options.data});
  if (!place) return place.error();
  return std::move(place->data_dir);
}

crdt::Result<AdminClient> AdminClient::open(const AdminOptions& options,
                                            std::chrono::milliseconds timeout) {
  const auto data_dir = data_dir_of(options);
  if (!data_dir) return data_dir.error();
  const auto addresses = addresses_of(options, *data_dir);
  if (!addresses) return addresses.error();
  AdminClient client;
  for (const std::string& address : *addresses) {
    auto endpoint = endpoint_at(address, timeout);
    if (!endpoint) return endpoint.error();
    client.endpoints_.push_back(*std::move(endpoint));
  }
  auto token = token_of(options, *data_dir);
  if (!token) return token.error();
  client.token_ = *std::move(token);
  while (client.endpoints_.size() > 1) {
    const auto ready = client.check_ready();
    if (ready) break;
    client.fail_over(ready.error());
  }
  return client;
}

crdt::Result<AdminClient::Endpoint> AdminClient::endpoint_at(const std::string& address,
                                                             std::chrono::milliseconds timeout) {
  if (address.contains("://")) {
    const auto url = console_url_in(address);
    if (!url) return url.error();
    return Endpoint{*url, HttpClient(*url, timeout)};
  }
  const auto parsed = parse_host_port(address);
  if (!parsed) return parsed.error();
  return Endpoint{to_string(*parsed), HttpClient(parsed->host, parsed->port, timeout)};
}

crdt::Result<void> AdminClient::check_ready() const {
  auto probe = endpoint_at(address(), kReadyWithin);
  if (!probe) return probe.error();
  const auto answer = probe->http.call({"GET", "/readyz?for=alerts", {}, {}});
  if (!answer) return answer.error();
  if (answer->status != 200) return crdt::Error(address() + " is not ready");
  return {};
}

bool AdminClient::fail_over(const crdt::Error& why) {
  if (endpoints_.size() == 1) return false;
  endpoints_.pop_front();
  std::cerr << "muster: " << escape_control(why.message) << "; trying " << address() << "\n";
  return true;
}

HttpCall AdminClient::call_of(std::string_view method, std::string_view target,
                              const nlohmann::json& body) const {
  HttpCall call{std::string(method), std::string(target), {}, {}};
  call.headers.emplace_back("Authorization", "Bearer " + token_);
  if (const auto user = invoking_user(); !user.empty())
    call.headers.emplace_back("X-Muster-User", user);
  if (body.is_null()) return call;
  call.headers.emplace_back("Content-Type", "application/json");
  call.body = slack::exact_json_text(body);
  return call;
}

crdt::Result<HttpAnswer> AdminClient::call(std::string_view method, std::string_view target,
                                           const nlohmann::json& body) {
  return send(call_of(method, target, body));
}

crdt::Result<HttpAnswer> AdminClient::send(const HttpCall& call) {
  auto answer = endpoints_.front().http.call(call);
  failure_ = answer && answer->status == 400 ? kUnusable : kFailed;  // 400 is a usage error.
  was_unavailable_ = !answer || answer->status >= 500;
  if (!answer) {
    return crdt::Error(
        answer.error().message +
        "; check that the peer is running and that this is its admin.listen address");
  }
  return answer;
}

crdt::Result<nlohmann::json> AdminClient::ask(std::string_view method, std::string_view target,
                                              const nlohmann::json& body) {
  const auto answer = call(method, target, body);
  if (!answer) return answer.error();
  return body_in(*answer, address());
}

crdt::Result<nlohmann::json> AdminClient::ask_exact(std::string_view method,
                                                    std::string_view target,
                                                    const nlohmann::json& body) {
  const auto answer = call(method, target, body);
  if (!answer) return answer.error();
  return exact_body_in(*answer, address());
}

crdt::Result<nlohmann::json> AdminClient::post(std::string_view target, const nlohmann::json& body,
                                               const std::string& idempotency_key) {
  HttpCall call = call_of("POST", target, body);
  if (!idempotency_key.empty()) call.headers.emplace_back("Idempotency-Key", idempotency_key);
  const auto answer = send(call);
  if (!answer) return answer.error();
  return body_in(*answer, address());
}

crdt::Result<nlohmann::json> AdminClient::upload(std::string_view target,
                                                 std::string_view media_type, std::string bytes) {
  HttpCall call = call_of("POST", target, nullptr);
  call.headers.emplace_back("Content-Type", media_type);
  call.body = std::move(bytes);
  const auto answer = send(call);
  if (!answer) return answer.error();
  return body_in(*answer, address());
}

crdt::Result<HttpAnswer> AdminClient::stream(std::string_view target,
                                             const std::string& last_event_id,
                                             const HttpClient::OnPart& on_part) {
  HttpCall call = call_of("GET", target, nullptr);
  if (!last_event_id.empty()) call.headers.emplace_back("Last-Event-ID", last_event_id);
  return endpoints_.front().http.stream(call, on_part);
}

crdt::Result<AdminClient> AdminClient::at(const std::string& address,
                                          std::chrono::milliseconds timeout) const {
  return open({.addresses = {address}, .token = token_}, timeout);
}

crdt::Result<nlohmann::json> body_in(const HttpAnswer& answer, const std::string& who) {
  if (answer.status != 200 && answer.status != 201) return refusal_in(answer);
  auto json = nlohmann::json::parse(answer.body, nullptr, false);
  if (json.is_discarded()) return crdt::Error(who + " did not answer with JSON");
  return json;
}

crdt::Result<nlohmann::json> exact_body_in(const HttpAnswer& answer, const std::string& who) {
  if (answer.status != 200) return refusal_in(answer);
  return exact_json_from(answer.body, who);
}

crdt::Result<nlohmann::json> exact_json_from(std::string_view text, const std::string& who) {
  // A response wraps the deepest allowed value in a few more levels.
  auto json = slack::parse_exact_json(text, 2 * slack::kJsonNestingMax);
  if (!json) return crdt::Error(who + " did not answer with JSON");
  return *std::move(json);
}

crdt::Error refusal_in(const HttpAnswer& answer) {
  const auto json = nlohmann::json::parse(answer.body, nullptr, false);
  if (json.is_object() && json.contains("error") && json["error"].is_string()) {
    const auto error = json["error"].get<std::string>();
    if (answer.status != 404 || !error.starts_with("unknown path")) return crdt::Error(error);
    return crdt::Error(
        "unknown path: the peer probably runs an older release than this command; upgrade and "
        "restart it, or ask another peer");
  }
  return crdt::Error("this does not look like a peer's admin address: it returned HTTP " +
                     std::to_string(answer.status) +
                     (answer.status == 404 ? ". A proxy publishes only the console's routes, so "
                                             "give this command a peer's admin.listen"
                                           : ""));
}

}  // namespace node::cli
