// The outputs of a Replica, as plain values.
//
// The Driver performs them only after their transaction is durable, so no reply and no dot leaves a
// peer earlier. They are performed in the order of the fields of Effects. Their size is bounded by
// the events of one batch (node/engine/driver.h).
#pragma once

#include <optional>
#include <string>
#include <string_view>
#include <utility>
#include <vector>

#include "crdt/base/bytes.h"
#include "crdt/base/instant.h"
#include "gossip/protocol/link_id.h"
#include "gossip/protocol/notice_code.h"
#include "node/core/admin_token.h"
#include "node/core/event.h"
#include "slack/runtime/feature/sample.h"

namespace node {

inline constexpr std::string_view kJson = "application/json";

// The response to an HttpRequest. If `streamed` is set, StreamParts follow the body.
struct HttpReply {
  ExchangeId exchange;
  int status = 200;
  std::string_view content_type = kJson;  // A static string.
  crdt::Bytes body;
  bool streamed = false;
  std::vector<std::pair<std::string, std::string>> headers{};  // In addition to the standard ones.
  // The body is a copy of the cluster. A server rehearses it, and streams the result in its place.
  bool is_to_rehearse = false;

  bool operator==(const HttpReply&) const = default;
};

struct StreamPart {
  ExchangeId exchange;
  crdt::Bytes bytes;
  bool last = false;            // Closes the exchange after these bytes.
  bool report_drained = false;  // Requests a StreamDrained event.

  bool operator==(const StreamPart&) const = default;
};

struct LinkSend {
  gossip::LinkId link;
  crdt::Bytes bytes;

  bool operator==(const LinkSend&) const = default;
};

struct LinkClose {
  gossip::LinkId link;

  bool operator==(const LinkClose&) const = default;
};

// Answered by LinkOpened with this address, or by DialFailed.
struct Dial {
  std::string address;  // "host:port"

  bool operator==(const Dial&) const = default;
};

// A call of Slack's Web API, answered by one ApiAnswer.
struct ApiCall {
  ApiCallId call;
  std::string installation;  // The workspace (T...) or organization (E...) whose token is used.
  std::string_view method;   // A static string, such as "chat.postMessage".
  crdt::Bytes body;          // JSON.
  std::string token{};       // Empty selects the configured bot token.
  crdt::Bytes image{};       // If not empty, sent as the multipart field "image" instead of `body`.
  std::string url{};         // Set if slack::posts_to_url(method). The call then carries no token.

  bool operator==(const ApiCall&) const = default;
};

// Fetches and converts a picture. Answered by one PictureAnswer.
struct PictureCall {
  ApiCallId call;
  slack::PictureJob job;
  std::string token{};  // For a Slack file. Empty selects the configured bot token.

  bool operator==(const PictureCall&) const = default;
};

// Answered by one PostAnswer.
struct PostCall {
  ApiCallId call;
  slack::HttpCall request;

  bool operator==(const PostCall&) const = default;
};

enum class Level { kDebug, kInfo, kWarning, kError };

// A log line.
struct LogLine {
  Level level = Level::kInfo;
  Uuid request;  // The request that it belongs to, or zero.
  std::string text;
  gossip::NoticeCode code = gossip::NoticeCode::kNone;
  std::string document{};  // As in gossip::LogLine.

  bool operator==(const LogLine&) const = default;
};

struct Effects {
  std::vector<HttpReply> replies;
  std::vector<StreamPart> parts;
  std::vector<LinkSend> sends;
  std::vector<LinkClose> closes;  // Performed after `sends`, so a final message still leaves.
  std::vector<Dial> dials;
  std::vector<ApiCall> calls;
  std::vector<PictureCall> pictures;
  std::vector<PostCall> posts;
  std::vector<slack::Sample> samples;
  std::vector<LogLine> notices;
  // All granted tokens, if they have changed. The admin listener accepts large bodies from them.
  std::optional<std::vector<AdminToken>> granted;
  bool new_epoch = false;  // Asks the Driver to replace the Replica after performing these effects.
  std::optional<crdt::Instant> wake_at;  // Set by BatchEnd: the Replica's next deadline.

  // Appends the effects of `other`, whose wake_at replaces this one.
  void append(Effects&& other);

  bool operator==(const Effects&) const = default;
};

}  // namespace node
