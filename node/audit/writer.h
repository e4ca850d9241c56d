// Writes the audit entries of one request.
#pragma once

#include <cstddef>
#include <cstdint>
#include <string>

#include "crdt/repository/read_view.h"
#include "crdt/repository/repository.h"
#include "gossip/peer/peer.h"
#include "node/audit/entry.h"
#include "node/core/effects.h"
#include "node/core/event.h"
#include "slack/runtime/feature/route.h"

namespace node {

inline constexpr std::size_t kAuditUserBytesMax = 64;  // Login names have at most 32.
// A longer target or detail is cut. This holds the keys of a large `muster apply`.
inline constexpr std::size_t kAuditTextBytesMax = 2'000;

// A value that can outlive the request.
class AuditWriter {
 public:
  AuditWriter(const std::string& peer_name, const HttpRequest& http, const slack::Caller& caller);

  // Returns the entry for the next change that `repository` applies. Add its record to that change.
  [[nodiscard]] AuditEntry entry(const slack::AuditEvent& event, crdt::WallTime now,
                                 const crdt::ReadView& repository) const;
  [[nodiscard]] LogLine log_line(const AuditEntry& entry) const;

  // Stores, pushes and logs an entry as a change of its own, and returns its log row. Unlike other
  // changes, this is allowed on a peer that is joining or catching up.
  std::uint64_t write(const slack::AuditEvent& event, crdt::WallTime now,
                      crdt::Repository& repository, gossip::Peer& peer, Effects& effects) const;

 private:
  std::string peer_name_;
  Uuid request_;
  std::string token_name_;
  std::string slack_user_;
  std::string reported_user_;
};

}  // namespace node
