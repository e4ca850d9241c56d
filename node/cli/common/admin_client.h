// AdminClient: how commands reach a running peer's admin API.
//
// Shape    --data or --config names the peer's folder, where its address and a token lie
//          (node/config/local_access.h), and this process has the rights of its owner from then on;
//          --address and --token-file say them outright, or instead of what lies there.
// Errors   one sentence: what could not be found, reached, or what the peer refused.
// Thread   one.
#pragma once

#include <chrono>
#include <nlohmann/json.hpp>
#include <string>
#include <string_view>

#include "crdt/base/result.h"
#include "node/cli/common/command.h"
#include "node/net/http_client.h"

namespace node::cli {

struct AdminOptions {
  std::string data;     // The peer's data_dir.
  std::string config;   // Its configuration, which names that.
  std::string address;  // "host:port"
  std::string token;    // From --token-file, which is read with the line: before the peer's folder.

  [[nodiscard]] bool names_peer() const {
    return !data.empty() || !config.empty() || !address.empty();
  }
};

// Adds the four options. `options` outlives `command`.
void add_admin_options(CLI::App& command, AdminOptions& options);

// For a command's callback. If the line names no peer, uses require_default_config().
void require_peer(AdminOptions& options);

// options.data, or what options.config says; empty where neither is given.
[[nodiscard]] crdt::Result<std::string> data_dir_of(const AdminOptions& options);

class AdminClient {
 public:
  static constexpr std::chrono::seconds kAnswerWithin{10};  // A person waits at the terminal.
  // For what is answered once others have it: above the longest that can be waited for.
  static constexpr std::chrono::seconds kWriteConcernTimeout{90};

  [[nodiscard]] static crdt::Result<AdminClient> open(
      const AdminOptions& options, std::chrono::milliseconds timeout = kAnswerWithin);

  // Any answer; an Error where there is none.
  [[nodiscard]] crdt::Result<HttpAnswer> call(std::string_view method, std::string_view target,
                                              const nlohmann::json& body = {});

  // The body of an answer of 200. A refusal is an Error, in the peer's words.
  [[nodiscard]] crdt::Result<nlohmann::json> ask(std::string_view method, std::string_view target,
                                                 const nlohmann::json& body = {});

  // Like ask(), but numbers keep their spelling in both directions (slack/text/exact_json.h).
  [[nodiscard]] crdt::Result<nlohmann::json> ask_exact(std::string_view method,
                                                       std::string_view target,
                                                       const nlohmann::json& body = {});

  // Like ask() with POST. Sends an Idempotency-Key unless `idempotency_key` is empty.
  [[nodiscard]] crdt::Result<nlohmann::json> post(std::string_view target,
                                                  const nlohmann::json& body,
                                                  const std::string& idempotency_key);

  // Like ask(), but posts `bytes` instead of JSON.
  [[nodiscard]] crdt::Result<nlohmann::json> upload(std::string_view target,
                                                    std::string_view media_type, std::string bytes);

  // Requests server-sent events (HttpClient::stream). `last_event_id` may be empty.
  [[nodiscard]] crdt::Result<HttpAnswer> stream(std::string_view target,
                                                const std::string& last_event_id,
                                                const HttpClient::OnPart& on_part);

  // Returns a client that shows the same token to another peer.
  [[nodiscard]] crdt::Result<AdminClient> at(const std::string& address,
                                             std::chrono::milliseconds timeout) const;

  // The exit code where the last call or ask did not bring what was wanted.
  [[nodiscard]] int failure() const { return failure_; }

  [[nodiscard]] const std::string& address() const { return address_; }

 private:
  AdminClient(HttpClient http, std::string address, std::string token)
      : http_(std::move(http)), address_(std::move(address)), token_(std::move(token)) {}

  [[nodiscard]] HttpCall call_of(std::string_view method, std::string_view target,
                                 const nlohmann::json& body) const;
  [[nodiscard]] crdt::Result<HttpAnswer> send(const HttpCall& call);

  HttpClient http_;
  std::string address_;
  std::string token_;
  int failure_ = kFailed;
};

// The body of an answer of 200; an Error, in the peer's words, where it refused. `who` answered.
[[nodiscard]] crdt::Result<nlohmann::json> body_in(const HttpAnswer& answer,
                                                   const std::string& who);

// Parses JSON from a peer and keeps the spelling of its numbers. `who` sent it.
[[nodiscard]] crdt::Result<nlohmann::json> exact_json_from(std::string_view text,
                                                           const std::string& who);

// What the peer said where it refused.
[[nodiscard]] crdt::Error refusal_in(const HttpAnswer& answer);

}  // namespace node::cli
