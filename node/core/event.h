// The inputs of a Replica, as plain values. Its outputs are in node/core/effects.h.
//
// Events carry bytes as they were received. The Replica parses, verifies and decrypts them, so the
// simulator covers that code too.
#pragma once

#include <chrono>
#include <cstdint>
#include <string>
#include <variant>
#include <vector>

#include "crdt/base/bytes.h"
#include "crdt/base/instant.h"
#include "gossip/protocol/link_id.h"
#include "slack/runtime/feature/http_call.h"
#include "slack/workspace/feature/picture.h"

namespace node {

// Identifies an HTTP request and its response. A process never reuses an id.
struct ExchangeId {
  std::uint64_t value = 0;

  auto operator<=>(const ExchangeId&) const = default;
};

// Identifies an outbound call (node/core/effects.h). A process never reuses an id.
struct ApiCallId {
  std::uint64_t value = 0;

  auto operator<=>(const ApiCallId&) const = default;
};

// Identifies a request in log lines.
struct Uuid {
  std::uint64_t high = 0;
  std::uint64_t low = 0;

  auto operator<=>(const Uuid&) const = default;
};

// 8-4-4-4-12 lower-case hexadecimal digits.
[[nodiscard]] std::string to_string(const Uuid& uuid);

// Where a request arrived: at Slack's listener, at the admin listener (loopback by default), or at
// that of the status page. With kSocket, the request is a Socket Mode envelope, which the
// connection has authenticated.
enum class Listener { kPublic, kAdmin, kSocket, kStatus };

struct HttpRequest {
  ExchangeId exchange;
  Uuid uuid;
  Listener listener = Listener::kPublic;
  std::string method;                   // "GET"
  std::string target;                   // "/slack/commands", with any query
  std::string content_type;             // As sent, with parameters, or empty.
  std::vector<std::string> signatures;  // All X-Slack-Signature headers, in order.
  std::vector<std::string> timestamps;  // All X-Slack-Request-Timestamp headers, in order.
  std::string authorization;            // The Authorization header, or empty.
  // X-Muster-Balanced is present: the sender tries another peer after a 503.
  bool balanced = false;
  crdt::Bytes body;               // Not parsed. Within the server's body limit.
  std::string cookie{};           // All Cookie headers, joined by "; ".
  bool retry = false;             // X-Slack-Retry-Num is 1 or more.
  std::string last_event_id{};    // The Last-Event-ID header, or empty.
  std::string idempotency_key{};  // The Idempotency-Key header, or empty.
  std::string origin{};           // The Origin header, or empty.
  bool csrf = false;              // X-Muster-CSRF is present.
  std::string reported_user{};    // The X-Muster-User header, or empty. Not authenticated.
  // The names and values of If-None-Match, and of the non-standard headers with no member above.
  std::vector<std::pair<std::string, std::string>> other_headers{};
  bool from_google_check = false;  // The User-Agent is that of Google Cloud's health checks.
  bool from_previewer = false;     // A GET with the User-Agent of a chat's link previews.
  // The Host header, or X-Muster-Via, in which another site's proxy passes on the client's.
  std::string host{};

  bool operator==(const HttpRequest&) const = default;
};

// The admin listener has refused a delivery of alerts without passing it on.
struct DeliveryRefused {
  std::string authorization;
  int status = 0;
  std::string error;

  bool operator==(const DeliveryRefused&) const = default;
};

// The client of an unanswered or streamed exchange has disconnected.
struct HttpGone {
  ExchangeId exchange;

  bool operator==(const HttpGone&) const = default;
};

// The socket has accepted a stream's bytes up to a part that set StreamPart::report_drained.
struct StreamDrained {
  ExchangeId exchange;

  bool operator==(const StreamDrained&) const = default;
};

// A TCP connection with a peer is established. An outbound one has the dialled `address`. An
// inbound one has an empty `address`, and its remote address in `from`.
struct LinkOpened {
  gossip::LinkId link;
  std::string address;
  std::string from{};

  bool operator==(const LinkOpened&) const = default;
};

struct LinkBytes {
  gossip::LinkId link;
  crdt::Bytes bytes;

  bool operator==(const LinkBytes&) const = default;
};

struct LinkClosed {
  gossip::LinkId link;
  std::string reason;

  bool operator==(const LinkClosed&) const = default;
};

struct DialFailed {
  std::string address;
  std::string reason;

  bool operator==(const DialFailed&) const = default;
};

// The result of an ApiCall. Each call gets exactly one, unless the process ends. A Replica ignores
// the results of calls that an earlier Replica made.
struct ApiAnswer {
  ApiCallId call;
  // The HTTP status, or 0 if no response came. Slack may then still have executed the call.
  int status = 0;
  std::chrono::seconds retry_after{0};  // The Retry-After header, or 0.
  crdt::Bytes body;
  bool unsent = false;    // With status 0: the call certainly did not reach Slack.
  crdt::WallTime date{};  // The Date header, or zero if there was none.
  std::string scopes{};   // The header that lists the token's scopes. Only for auth.test.

  bool operator==(const ApiAnswer&) const = default;
};

// The result of a PictureCall.
struct PictureAnswer {
  ApiCallId call;
  slack::PictureOutcome outcome;

  bool operator==(const PictureAnswer&) const = default;
};

// The result of a PostCall.
struct PostAnswer {
  ApiCallId call;
  slack::HttpResult result;

  bool operator==(const PostAnswer&) const = default;
};

// How the running settings relate to the configuration file.
struct ReloadStatus {
  std::string file;                           // The configuration's absolute path.
  std::uint64_t reloads = 0;                  // Reloads that changed a setting.
  std::string error{};                        // Why the files are not applied. Empty if they are.
  std::vector<std::string> restart_needed{};  // Keys whose new value is not in effect.

  bool operator==(const ReloadStatus&) const = default;
};

// The state of this peer's scheduled backups to S3.
struct BackupStatus {
  std::uint64_t every_seconds = 0;  // 0 if backups are not scheduled.
  std::uint64_t last_success = 0;   // Unix time of the newest backup. 0 if none is known.
  std::string error{};              // Why the last attempt failed. Empty if it succeeded.

  bool operator==(const BackupStatus&) const = default;
};

// Measurements of the machine and the process. The server sends them before each admin request.
struct SystemFacts {
  std::uint64_t store_bytes = 0;         // The pages that LMDB uses.
  std::uint64_t disk_free_bytes = 0;     // Free space on the store's disk.
  std::uint64_t disk_bytes = 0;          // The size of that disk.
  std::uint64_t disk_reserve_bytes = 0;  // With less free space, changes are refused.
  std::uint64_t journal_pages = 0;       // Journal pages that are not flushed to LMDB yet.
  std::uint64_t commits = 0;             // Commits that wrote, since the process started.
  std::uint64_t descriptors = 0;         // Open file descriptors.
  std::uint64_t descriptors_max = 0;
  std::uint64_t memory_bytes = 0;     // Resident memory, without mapped files.
  std::uint64_t link_bytes_sent = 0;  // Encrypted bytes on peer links, since the process started.
  std::uint64_t link_bytes_received = 0;
  std::string metrics{};       // Prometheus text for the server's own metrics.
  std::string export_error{};  // Why the last export to S3 failed. Empty if it succeeded.
  ReloadStatus config{};
  BackupStatus backup{};

  bool operator==(const SystemFacts&) const = default;
};

// A deadline may have passed. An early Wake is harmless.
struct Wake {
  bool operator==(const Wake&) const = default;
};

// The process will stop soon. From now on /readyz fails, so that load balancers avoid this peer.
// Everything else is served as before.
struct Draining {
  bool operator==(const Draining&) const = default;
};

// The last event of every transaction. The batch's messages for each link leave as one frame.
struct BatchEnd {
  bool operator==(const BatchEnd&) const = default;
};

using Event = std::variant<HttpRequest, HttpGone, LinkOpened, LinkBytes, LinkClosed, DialFailed,
                           ApiAnswer, Wake, SystemFacts, Draining, BatchEnd, PictureAnswer,
                           StreamDrained, PostAnswer, DeliveryRefused>;

}  // namespace node
