// Serves the connections of nodes that join with a token (gossip/roster/join.h). Each connection
// carries one request and one answer, and is then closed.
#pragma once

#include <cstddef>
#include <map>
#include <optional>
#include <string>
#include <utility>

#include "crdt/base/instant.h"
#include "crdt/base/result.h"
#include "crdt/base/rng.h"
#include "crdt/repository/repository.h"
#include "gossip/crypto/secure_channel.h"
#include "gossip/link/local_node.h"
#include "gossip/link/refusals.h"
#include "gossip/protocol/link_id.h"
#include "gossip/protocol/output.h"
#include "gossip/roster/join.h"
#include "gossip/send/roster_sync.h"

namespace gossip {

class JoinService {
 public:
  JoinService(const LocalNode& self, crdt::Repository& repository, RosterSync& roster,
              Refusals& refusals, crdt::Rng& rng, Output& output)
      : self_(self),
        repository_(repository),
        roster_(roster),
        refusals_(refusals),
        rng_(rng),
        output_(output),
        member_secrets_(self.config.member_secrets) {}

  // Replaces Config::member_secrets.
  void set_member_secrets(crdt::Bytes secrets) { member_secrets_ = std::move(secrets); }

  // Takes over a connection that was accepted at `opened`.
  void adopt(LinkId id, crdt::Instant opened) { sessions_[id] = Session{opened}; }
  // `wall` determines whether the token has expired. REQUIRES serves(id).
  void on_bytes(LinkId id, crdt::BytesView bytes, crdt::WallTime wall);
  void on_closed(LinkId id) { sessions_.erase(id); }

  void tick(crdt::Instant now);
  [[nodiscard]] std::optional<crdt::Instant> wake_at() const;

  [[nodiscard]] bool serves(LinkId id) const { return sessions_.contains(id); }
  [[nodiscard]] std::size_t connections() const { return sessions_.size(); }

 private:
  struct Session {
    crdt::Instant opened;
    crdt::Bytes preamble;
    std::optional<SecureChannel> channel;  // Present once the preamble is complete.
  };

  [[nodiscard]] crdt::Result<void> read_preamble(Session& session, crdt::BytesView& bytes);
  [[nodiscard]] crdt::Result<void> admit(const crdt::Bytes& encoded, const PublicKey& node,
                                         crdt::WallTime wall);
  [[nodiscard]] JoinAnswer welcome(const PublicKey& node) const;
  void reject(LinkId id, const std::string& reason);
  void close(LinkId id);

  const LocalNode& self_;
  crdt::Repository& repository_;
  RosterSync& roster_;
  Refusals& refusals_;
  crdt::Rng& rng_;
  Output& output_;
  crdt::Bytes member_secrets_;
  std::map<LinkId, Session> sessions_;
};

}  // namespace gossip
