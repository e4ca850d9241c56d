// Verifies that a request comes from Slack and is recent.
//
// The signature is v0=<lower-case hex of HMAC-SHA256(secret, "v0:" + timestamp + ":" + raw body)>.
// One secret signs events, slash commands and interactivity. The timestamp is in whole seconds
// since the Unix epoch.
//
// The body is hashed as received, never re-encoded. Signatures are compared in constant time. A
// timestamp too far in the future is refused like one that is too old. The Verdict names the
// problem for the log; the sender gets status 401 in every case.
//
// Source: docs.slack.dev/authentication/verifying-requests-from-slack
#pragma once

#include <array>
#include <chrono>
#include <cstddef>
#include <memory>
#include <optional>
#include <span>
#include <string>
#include <string_view>

#include "crdt/base/instant.h"
#include "slack/runtime/feature/request_origin.h"

struct evp_mac_ctx_st;

namespace slack {

// A header as the HTTP layer found it. `count` is how often it occurred: a second one is an attack
// or a broken proxy, and guessing which of the two counts is not ours to do.
struct Header {
  std::string_view value;
  std::size_t count = 0;
};

enum class Verdict {
  kGenuine,
  kMissing,          // No signature or no timestamp.
  kDuplicateHeader,  // Either header more than once.
  kMalformed,        // Not "v0=" and 64 lower-case hex digits, or a timestamp that is not a number.
  kStale,
  kFuture,
  kForged,
};

// The first of the values that a header came with, and how many there were.
[[nodiscard]] inline Header header_of(std::span<const std::string> values) {
  return values.empty() ? Header{} : Header{values.front(), values.size()};
}

// A phrase for logs and metrics, such as "stale signature".
[[nodiscard]] std::string_view describe(Verdict verdict);

// Whole seconds since the Unix epoch; nothing but 1 to 12 digits will do.
[[nodiscard]] std::optional<std::chrono::seconds> parse_timestamp(std::string_view text);

// Keyed once: deriving the two HMAC pads again costs as much as hashing a short request.
// Thread   one caller at a time: the keyed state is reused, not copied.
class Verifier {
 public:
  // check() also accepts `previous_secret`, unless it is empty.
  explicit Verifier(std::string_view signing_secret, std::string_view previous_secret = {});

  // `now` is the reader's wall clock. Ages count in whole seconds, so 300.9 s is 300.
  [[nodiscard]] Verdict check(const Header& timestamp, const Header& signature,
                              std::string_view body, crdt::WallTime now);

  // What Slack would send for these bytes: "v0=" and 64 hex digits.
  [[nodiscard]] std::string sign(std::string_view timestamp, std::string_view body);

 private:
  using Digest = std::array<unsigned char, 32>;  // SHA-256.
  struct Free {
    void operator()(evp_mac_ctx_st* context) const;
  };

  using Hmac = std::unique_ptr<evp_mac_ctx_st, Free>;

  [[nodiscard]] static Hmac keyed_with(std::string_view secret);
  [[nodiscard]] static Digest digest(const Hmac& hmac, std::string_view timestamp,
                                     std::string_view body);

  Hmac current_;
  Hmac previous_;  // Null if there is no previous secret.
};

// For clients that stand in for Slack: the demo, the bench, tests.
[[nodiscard]] std::string sign(std::string_view signing_secret, std::chrono::seconds timestamp,
                               std::string_view body);

}  // namespace slack
