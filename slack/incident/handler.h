// Runs one /ir command against a document, without a replica. For benchmarks, tests and fuzzers.
#pragma once

#include <optional>
#include <string>
#include <string_view>
#include <vector>

#include "crdt/base/instant.h"
#include "crdt/document/delta.h"
#include "crdt/document/document.h"
#include "slack/inbound/request.h"

namespace slack {

struct HandlerContext {
  crdt::WallTime now;
  char letter = 'a';   // This peer's task-number suffix.
  bool split = false;  // Some peer is unreachable.
  crdt::ReplicaId self;
  crdt::VersionVector previous;  // See crdt::Edit.
  std::uint64_t event = 0;       // The log row that the change will get.
  // The values of the channel's timeline records, for `undo` and `timeline`.
  const std::vector<crdt::Bytes>* timeline = nullptr;
};

struct HandlerResult {
  std::string_view verb;  // Static.
  std::string reply;      // The JSON of an ephemeral message.
  bool remarks = false;   // The reply says more than that the command succeeded.
  // The rest is set only if the command changed something.
  std::optional<crdt::Delta> delta;
  std::string answer;    // The reply as it is stored, for reply_again().
  std::string entry;     // The Entry record.
  std::string activity;  // The record of the events.
  std::string detail;
};

// Returns the key of the command's incident, if its channel has no links.
[[nodiscard]] std::string document_key(const SlashCommand& command);

[[nodiscard]] HandlerResult handle(const SlashCommand& command, const crdt::Document& document,
                                   HandlerContext context);

}  // namespace slack
