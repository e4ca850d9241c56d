// Event: everything that can happen to a Replica. Effects (node/core/effects.h) are its answers.
//
// Shape    values with ==, bytes as they came: the Replica parses, verifies and decrypts, so the
//          simulator exercises the very same code.
#pragma once

#include <chrono>
#include <cstdint>
#include <string>
#include <variant>
#include <vector>

#include "crdt/base/bytes.h"
#include "crdt/base/instant.h"
#include "gossip/protocol/link_id.h"
#include "slack/feature/http_call.h"
#include "slack/feature/picture.h"

namespace node {

// One HTTP exchange of this process; never reused while the process lives.
struct ExchangeId {
  std::uint64_t value = 0;

  auto operator<=>(const ExchangeId&) const = default;
};

// One call of Slack's Web API (node/core/effects.h); never reused while the process lives.
struct ApiCallId {
  std::uint64_t value = 0;

  auto operator<=>(const ApiCallId&) const = default;
};

// Follows one request through every log line.
struct Uuid {
  std::uint64_t high = 0;
  std::uint64_t low = 0;

  auto operator<=>(const Uuid&) const = default;
};

// 8-4-4-4-12 lower-case hexadecimal digits.
[[nodiscard]] std::string to_string(const Uuid& uuid);

// Which door a request came through: Slack's, or the operators' (loopback unless configured).
// With kSocket, the request is a Socket Mode envelope, which the connection has authenticated.
enum class Listener { kPublic, kAdmin, kSocket };

struct HttpRequest {
  ExchangeId exchange;
  Uuid uuid;
  Listener listener = Listener::kPublic;
  std::string method;                   // "GET"
  std::string target;                   // "/slack/commands", with any query
  std::string content_type;             // as sent, parameters included; empty if absent
  std::vector<std::string> signatures;  // every X-Slack-Signature header, in order
  std::vector<std::string> timestamps;  // every X-Slack-Request-Timestamp header, in order
  std::string authorization;            // the header as sent; empty if absent
  bool balanced = false;                // X-Muster-Balanced: whoever sent it tries others on 503
  crdt::Bytes body;                     // raw, at most the server's body limit
  std::string cookie{};                 // All Cookie headers, joined by "; ".
  bool retry = false;                   // X-Slack-Retry-Num is 1 or more.
  std::string last_event_id{};          // The Last-Event-ID header, or empty.
  std::string idempotency_key{};        // The Idempotency-Key header, or empty.
  std::string origin{};                 // The Origin header, or empty.
  bool csrf = false;                    // X-Muster-CSRF is present.
  std::string reported_user{};          // The X-Muster-User header, or empty. Not authenticated.
  std::string twilio_signature{};       // The X-Twilio-Signature header, or empty.

  bool operator==(const HttpRequest&) const = default;
};

// The admin listener has refused a delivery of alerts without passing it on.
struct DeliveryRefused {
  std::string authorization;
  int status = 0;
  std::string error;

  bool operator==(const DeliveryRefused&) const = default;
};

// The client of an unanswered or streamed exchange has gone.
struct HttpGone {
  ExchangeId exchange;

  bool operator==(const HttpGone&) const = default;
};

// The socket has accepted a stream's bytes up to a part that set StreamPart::report_drained.
struct StreamDrained {
  ExchangeId exchange;

  bool operator==(const StreamDrained&) const = default;
};

// A TCP connection to or from a peer stands. `address` is the dialled one, empty when accepted;
// `from` is where an accepted one comes from.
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

// What became of an ApiCall: each is answered once, while the process lives. A Replica may get
// answers to calls of the one before it, and passes over them.
struct ApiAnswer {
  ApiCallId call;
  int status = 0;  // HTTP's; 0: none came (refused, reset, timed out), so Slack may have done it.
  std::chrono::seconds retry_after{0};  // The header; 0 where there was none.
  crdt::Bytes body;
  bool unsent = false;    // With status 0: the call certainly did not reach Slack.
  crdt::WallTime date{};  // The Date header, or the epoch if there was none.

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

// What the shell measured of its machine. It says so before every request of an operator.
struct SystemFacts {
  std::uint64_t store_bytes = 0;         // In the store's own pages.
  std::uint64_t disk_free_bytes = 0;     // Beneath it;
  std::uint64_t disk_bytes = 0;          // in all;
  std::uint64_t disk_reserve_bytes = 0;  // and with less than this, changes are refused.
  std::uint64_t journal_pages = 0;       // Of changes that wait to be brought to their places.
  std::uint64_t commits = 0;             // Of changes, since this process began.
  std::uint64_t descriptors = 0;         // Open; the kernel allows descriptors_max.
  std::uint64_t descriptors_max = 0;
  std::uint64_t memory_bytes = 0;     // Resident and not a mapped file.
  std::uint64_t link_bytes_sent = 0;  // On links with peers, sealed, since the process began;
  std::uint64_t link_bytes_received = 0;
  std::string metrics{};       // Prometheus text for what the shell measures.
  std::string export_error{};  // Why the last export to S3 failed. Empty if it succeeded.
  ReloadStatus config{};
  BackupStatus backup{};

  bool operator==(const SystemFacts&) const = default;
};

// A deadline may have passed. Harmless when none has.
struct Wake {
  bool operator==(const Wake&) const = default;
};

// The process will soon stop: from now on /readyz says so, so that load balancers send no more, and
// everything else is served as before.
struct Draining {
  bool operator==(const Draining&) const = default;
};

// The last event of every transaction: what the batch gathered for a link leaves as one frame.
struct BatchEnd {
  bool operator==(const BatchEnd&) const = default;
};

using Event = std::variant<HttpRequest, HttpGone, LinkOpened, LinkBytes, LinkClosed, DialFailed,
                           ApiAnswer, Wake, SystemFacts, Draining, BatchEnd, PictureAnswer,
                           StreamDrained, PostAnswer, DeliveryRefused>;

}  // namespace node
