// What a feature decided about one request.
#pragma once

#include <cstdint>
#include <optional>
#include <string>
#include <string_view>
#include <vector>

#include "crdt/base/instant.h"
#include "crdt/document/edit.h"
#include "crdt/document/record.h"
#include "slack/workspace/outbound/blocks.h"

namespace slack {

// Whether an event is refused with status 503, and whether Slack should send it again.
enum class Overload { kNone, kRetry, kNoRetry };
// The body of the response to an overload. The simulator tells it from other 503s by this.
inline constexpr const char* kOverloadText = "The event cannot be queued.\n";

// Who is shown the reply to an event.
struct ReplyTarget {
  std::string installation;
  std::string channel;
  std::string user;
  std::string thread{};
};

struct Outcome {
  // Encodes what a delta changes in a document, for the request record.
  using Describe = std::string (*)(const crdt::Document&, const crdt::Delta&,
                                   const crdt::RequestId&, crdt::ReplicaId);

  // Shown only to the sender. The reply to an event is shown only if `reply_to` is set.
  std::optional<Message> reply{};
  std::optional<ReplyTarget> reply_to{};
  // The reply only confirms success, so it is not shown after a press on a channel's message.
  bool confirmation = false;
  // The request refers to a change that has not reached this peer. The replica calls handle() again
  // for up to a second, and sends `reply` if the change does not arrive.
  bool defer = false;
  // A JSON response to send instead of `reply`. It is not stored, so a retry gets `reply`.
  std::string body{};
  Overload overload = Overload::kNone;

  // The change to the document named by SlackFeature::document_key(), from FeatureContext::edit().
  std::optional<crdt::Edit> edit{};
  // An optional timeline record. It must depend on the request alone, so that all peers agree.
  std::string timeline_entry{};
  std::vector<crdt::Record> records{};  // Stored with the change, even if the edit writes nothing.
  Describe describe = nullptr;
  std::string_view verb = "change";  // A static string for the debug log.

  [[nodiscard]] bool changes() const { return edit && !(edit->empty() && records.empty()); }
};

struct FinishedChange {
  crdt::Delta delta;
  std::string answer;  // The encoded reply, which answers retries.
  std::string detail;  // The result of Outcome::describe.
};

// Adds the request's idempotency marker to the edit and consumes it. `row` is the log row that the
// change will get. The replica calls this; features do not. REQUIRES outcome.changes().
[[nodiscard]] FinishedChange finish_change(Outcome& outcome, std::uint64_t row, crdt::WallTime now);

}  // namespace slack
