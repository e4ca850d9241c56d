// Runs one /ir command against a channel's document. Equal inputs give equal bytes.
#pragma once

#include <optional>
#include <string>
#include <string_view>

#include "crdt/base/instant.h"
#include "crdt/base/result.h"
#include "crdt/document/delta.h"
#include "crdt/document/document.h"
#include "crdt/document/dot.h"
#include "crdt/document/version_vector.h"
#include "slack/feature/outcome.h"
#include "slack/inbound/request.h"
#include "slack/incident/grammar/status_set.h"
#include "slack/incident/model/channel_key.h"
#include "slack/incident/model/click.h"
#include "slack/incident/model/decide.h"

namespace slack {

// What a command depends on besides its text and the document.
struct CommandContext {
  crdt::WallTime now;
  char letter = 'a';                     // This peer's task-number suffix.
  bool split = false;                    // Some peer is unreachable.
  const incident::Seen* seen = nullptr;  // For a button press: what the board showed.
  const incident::StatusSet& statuses = incident::StatusSet::standard();
};

// REQUIRES an unused edit of the channel's document, with the command's id, author and time.
[[nodiscard]] Outcome run_command(const SlashCommand& command, const CommandContext& context,
                                  crdt::Edit edit);

// The rest of this file runs a command without a replica, for benchmarks and tests.

struct HandlerContext : CommandContext {
  crdt::ReplicaId self;
  crdt::VersionVector previous;  // See crdt::Edit.
  std::uint64_t event = 0;       // The log row that the change will get.
};

struct HandlerResult {
  std::string_view verb;  // "add", "board", "ask": for metrics and logs. Static.
  std::string reply;      // JSON of an ephemeral message, to be sent with 200.
  bool remarks = false;   // It says more than that what was asked for is done.
  std::optional<crdt::Delta> delta;
  std::string answer;  // With a delta: the reply as it is kept, for reply_again().
  std::string entry;   // With a delta: the timeline record, from the request alone.
  std::string detail;  // With a delta: what this replica did.
};

[[nodiscard]] HandlerResult handle(const SlashCommand& command, const crdt::Document& document,
                                   HandlerContext context);

}  // namespace slack
