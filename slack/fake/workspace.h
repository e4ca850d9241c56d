// The fake Slack's requests. SlackWorkspace signs slash commands and button presses as Slack does,
// and classifies the replies.
//
// It is pure: the caller supplies the time. A retry has the body of the first delivery. Unless it
// is signed again, it also has the same timestamp and signature. Timestamps are whole seconds since
// the Unix epoch.
#pragma once

#include <chrono>
#include <cstdint>
#include <optional>
#include <string>
#include <string_view>
#include <vector>

#include "crdt/base/instant.h"
#include "crdt/base/request_id.h"
#include "slack/fake/reply_facts.h"
#include "slack/workspace/inbound/signature.h"

namespace slack::fake {

// When Slack tries again after a delivery failed, and how often: at once, after a minute, after
// five more.
inline constexpr std::size_t kAttemptsMax = 4;
[[nodiscard]] std::chrono::seconds pause_before(std::size_t attempt);

// Slack waits this long for an answer.
inline constexpr std::chrono::seconds kAnswerMax{3};

struct Typed {
  std::string user;
  std::string channel;
  std::string text;
  std::uint64_t trigger = 0;
  std::string block_id = {};  // Of the button that was pressed; empty where it was typed.
};

struct SignedRequest {
  std::string body;
  std::string timestamp;
  std::string signature;

  // The route and the Content-Type that Slack uses for this body.
  [[nodiscard]] std::string path() const;
  [[nodiscard]] std::string content_type() const;
};

class SlackWorkspace {
 public:
  explicit SlackWorkspace(std::string_view signing_secret) : signer_(signing_secret) {}

  [[nodiscard]] SignedRequest sign(const Typed& typed, crdt::WallTime now);
  // Signs an event's envelope, or a form from Client.
  [[nodiscard]] SignedRequest sign_body(std::string body, crdt::WallTime now);

  [[nodiscard]] static crdt::RequestId request_id(std::uint64_t trigger);
  [[nodiscard]] static std::string document_key(std::string_view channel);

  [[nodiscard]] static ReplyKind classify_reply(int status, std::string_view body);

  // Returns ReplyFacts::added_label.
  [[nodiscard]] static std::optional<std::string> added_label(std::string_view body);
  // The commands that a reply's buttons run.
  [[nodiscard]] static std::vector<std::string> offered_commands(std::string_view body);

 private:
  [[nodiscard]] static std::string typed_body(const Typed& typed);
  [[nodiscard]] static std::string pressed_body(const Typed& typed);

  slack::Verifier signer_;
};

}  // namespace slack::fake
