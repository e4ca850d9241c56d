// The client through which commands call a running peer's admin API.
//
// --data or --config locates the peer's data directory, which holds its address and tokens
// (node/config/local_access.h). The process then drops its privileges to the owner of that
// directory. --address and --token-file replace the values from there.
//
// Not thread-safe.
#pragma once

#include <chrono>
#include <list>
#include <nlohmann/json.hpp>
#include <string>
#include <string_view>
#include <vector>

#include "crdt/base/result.h"
#include "node/cli/common/command.h"
#include "node/net/http_client.h"

namespace node::cli {

struct AdminOptions {
  std::string data;                    // The peer's data_dir.
  std::string config;                  // The peer's configuration file, which names data_dir.
  std::vector<std::string> addresses;  // Each is "host:port", or a URL.
  std::string token;  // Read from --token-file during parsing, before privileges are dropped.

  [[nodiscard]] bool names_peer() const {
    return !data.empty() || !config.empty() || !addresses.empty();
  }
};

// Adds the four options. `options` outlives `command`.
void add_admin_options(CLI::App& command, AdminOptions& options);

// For a command's callback. If the line names no peer, uses require_default_config().
void require_peer(AdminOptions& options);

// Returns options.data, or the data_dir in options.config. Returns "" if neither is set.
[[nodiscard]] crdt::Result<std::string> data_dir_of(const AdminOptions& options);

class AdminClient {
 public:
  AdminClient(AdminClient&&) = default;
  AdminClient& operator=(AdminClient&&) = default;

  static constexpr std::chrono::seconds kAnswerWithin{10};  // A person waits at the terminal.
  // For requests that wait for replication. Above the largest --timeout.
  static constexpr std::chrono::seconds kWriteConcernTimeout{90};

  // Of several addresses, it uses the first whose peer is ready, or else the last.
  [[nodiscard]] static crdt::Result<AdminClient> open(
      const AdminOptions& options, std::chrono::milliseconds timeout = kAnswerWithin);

  // Returns the response, whatever its status. Fails only if there is none.
  [[nodiscard]] crdt::Result<HttpAnswer> call(std::string_view method, std::string_view target,
                                              const nlohmann::json& body = {});

  // Returns the JSON body of a successful response. Otherwise fails with the peer's error message.
  [[nodiscard]] crdt::Result<nlohmann::json> ask(std::string_view method, std::string_view target,
                                                 const nlohmann::json& body = {});

  // Like ask(), but numbers keep their spelling in both directions (slack/base/json/exact_json.h).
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

  // Returns a client that uses the same token with another peer.
  [[nodiscard]] crdt::Result<AdminClient> at(const std::string& address,
                                             std::chrono::milliseconds timeout) const;

  // The exit code to use if the last request failed.
  [[nodiscard]] int failure() const { return failure_; }

  // Whether the last request got no response, or one that tells it to try another peer.
  [[nodiscard]] bool was_unavailable() const { return was_unavailable_; }
  // Moves on to the next address, and prints why. Returns false if there is none.
  bool fail_over(const crdt::Error& why);

  [[nodiscard]] const std::string& address() const { return endpoints_.front().address; }

 private:
  struct Endpoint {
    std::string address;
    HttpClient http;
  };

  AdminClient() = default;

  [[nodiscard]] static crdt::Result<Endpoint> endpoint_at(const std::string& address,
                                                          std::chrono::milliseconds timeout);
  [[nodiscard]] crdt::Result<void> check_ready() const;

  [[nodiscard]] HttpCall call_of(std::string_view method, std::string_view target,
                                 const nlohmann::json& body) const;
  [[nodiscard]] crdt::Result<HttpAnswer> send(const HttpCall& call);

  std::list<Endpoint> endpoints_;  // The first is in use.
  std::string token_;
  int failure_ = kFailed;
  bool was_unavailable_ = false;
};

// Returns the JSON body of a 200 or 201 response. Otherwise fails with the peer's error message.
// `who` names the peer in errors.
[[nodiscard]] crdt::Result<nlohmann::json> body_in(const HttpAnswer& answer,
                                                   const std::string& who);
// The same for a 200 response whose numbers keep their spelling.
[[nodiscard]] crdt::Result<nlohmann::json> exact_body_in(const HttpAnswer& answer,
                                                         const std::string& who);

// Parses JSON from a peer and keeps the spelling of its numbers. `who` sent it.
[[nodiscard]] crdt::Result<nlohmann::json> exact_json_from(std::string_view text,
                                                           const std::string& who);

// Returns the error message in a response that is not a success.
[[nodiscard]] crdt::Error refusal_in(const HttpAnswer& answer);

}  // namespace node::cli
