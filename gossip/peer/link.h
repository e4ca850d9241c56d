// Link: all that a Peer remembers of one connection. It dies with the connection, and nothing is
// lost: cursors and documents are in the store.
#pragma once

#include <cstdint>
#include <deque>
#include <map>
#include <optional>
#include <set>
#include <string>
#include <utility>
#include <vector>

#include "crdt/base/instant.h"
#include "crdt/codec/compact_names.h"
#include "gossip/crypto/secure_channel.h"
#include "gossip/protocol/link_id.h"
#include "gossip/protocol/message.h"
#include "gossip/roster/entry.h"
#include "gossip/sync/answer_queue.h"
#include "gossip/sync/log_receiver.h"
#include "gossip/sync/log_sender.h"
#include "gossip/sync/survey.h"

namespace gossip {

struct Link {
  Link(LinkId link, SecureChannel secure, crdt::Instant now, std::size_t offer_rows_max)
      : id(link),
        channel(std::move(secure)),
        opened(now),
        sent(now),
        rekeyed(now),
        sender(offer_rows_max) {}

  LinkId id;
  SecureChannel channel;
  crdt::Instant opened;
  std::optional<crdt::Instant> asked;  // The first thing that it has not answered with anything.
  bool asks = false;                   // Something in the outbox wants an answer.
  crdt::Instant pinged;                // When that was last done out of doubt.
  crdt::Instant sent;                  // When bytes last went out.
  crdt::Instant rekeyed;               // When this side last changed its key.
  std::string address;                 // The dialled one; empty when accepted.
  std::string from;                    // The remote end of an accepted link or a seed dial.
  crdt::Bytes first;     // Of an accepted one, until it is known for a peer's or a joiner's.
  bool greeted = false;  // It is.

  // From the peer's Hello on.
  std::optional<Hello> hello;
  std::string name;                       // As the config or the roster calls the peer.
  std::uint64_t their_head = 0;           // Where the peer's log stood, as last heard.
  std::set<crdt::ReplicaId> their_links;  // Runs that the peer holds a link to.
  bool catching_up = false;               // The peer's store is.
  bool blameless = false;                 // It ends, and the peer broke no rule.

  // Where peers link with some of many (gossip/peer/tree.cc).
  bool branch = true;      // Changes pass here at once, as long as all see the same members.
  bool grafted = false;    // They do so because this side asked for it.
  Feed feed = Feed::kAll;  // What the peer asks for.
  bool placed = false;     // The tree was looked at since it is there.
  std::size_t lacked = 0;  // Late offers in a row that named something new.
  std::optional<crdt::Instant> spare;  // Since when both could do without the link.

  // Whether changes are pushed here, and not only offered.
  [[nodiscard]] bool eager() const { return branch || grafted || feed != Feed::kBranches; }

  LogSender sender;
  LogReceiver receiver;
  std::optional<crdt::Cursor> stored;     // Of the peer's log: what a restart would begin from.
  std::optional<crdt::Instant> offer_at;  // When rows of third peers are offered.
  bool offers_again = false;  // The last event made an offer, and the next one makes another.
  bool unpushed = false;    // A change could not be pushed, while a scan lasts or for its size: the
                            // next offer does not wait.
  bool unreadable = false;  // The last offer failed: the next one is at offer_at.
  std::optional<crdt::Instant> stuck_at;  // When an offer that makes no progress ends the link.

  // How far each side covers the other's log, as last said and heard, and where this log stood when
  // it was said.
  Resume said;
  std::uint64_t said_at = 0;
  std::optional<Resume> heard;
  std::optional<Survey> survey;  // The sender waits for it where the peer has no cursor.

  // Pushes that came before what they build on, by row: usually it is on its way from a third peer.
  std::map<std::uint64_t, Push> parked;
  std::size_t parked_bytes = 0;
  std::optional<crdt::Instant> parked_until;

  std::map<std::string, crdt::Bytes> fragments;  // Parts so far, by document.
  std::size_t fragment_bytes = 0;

  // What was asked of the peer because it is damaged here, and not answered yet.
  std::set<std::string> repaired_documents;
  std::set<crdt::Bytes> repaired_records;
  // Documents that were asked of it because a comparison found them differing.
  std::set<std::string> compared;

  // Documents of which the peer knows what nobody has acknowledged. They are asked of it before it
  // is told any more (gossip/peer/fork.cc).
  struct Doubt {
    std::uint64_t claimed = 0;           // The counter of this process that it must know there.
    std::vector<DocumentContext> wants;  // It waits for an answer to each: one for every offer.
  };
  std::map<std::string, Doubt> doubted;
  bool held = false;  // The peer began a scan, which waits until none of them is left,
  std::optional<crdt::Instant> doubted_until;  // or this comes.

  // What the peer wants. A Ping follows kAnswersAPing bytes of it, and the rest waits while
  // kAnswerWindow of them are on their way.
  AnswerQueue answers;
  bool told_missed = false;                // See gossip/sync/missed.h.
  std::size_t answered_bytes = 0;          // Since the last such Ping.
  std::deque<std::uint64_t> answer_marks;  // One for each so many bytes: the Ping behind them, by
                                           // number, as long as it is not answered.
  std::uint64_t pings = 0;                 // Sent.
  std::uint64_t pongs = 0;                 // Heard; at most as many as pings.

  crdt::ToldNames told;          // The peer, of the names that pushes refer to;
  crdt::HeardNames heard_names;  // and by it.

  std::vector<crdt::Bytes> outbox;  // Encoded messages, until the end of the batch.

  // What may linger: pushes to acknowledge, and that the peer does not know all links of this side.
  std::vector<std::uint64_t> acknowledge;
  bool links_changed = false;
  std::optional<crdt::Instant> lingers_until;
};

// A joining peer's connection, until its request is answered.
struct JoinLink {
  crdt::Instant opened;
  crdt::Bytes hail;  // The part of the join preamble received so far.
  TokenId token{};
  std::optional<SecureChannel> channel;
};

// An open Inquiry: which peers hold everything that the asker's log held at `seq`?
struct Question {
  std::optional<LinkId> asker;  // Absent if this peer asked.
  std::uint64_t seq = 0;
  bool passed_on = false;  // This peer holds it all and has forwarded the inquiry.
  crdt::Instant until;
  std::size_t named = 0;                            // Peers named in all answers so far.
  std::vector<std::pair<LinkId, Holding>> answers;  // Held until their peers' data has arrived.
};

// Returns the "host:port" at which this side reached the peer, or "" for an accepted link.
[[nodiscard]] std::string dialed_address(const Link& link);

// What its peer is called in the store. REQUIRES an established channel.
[[nodiscard]] crdt::Bytes key_of(const Link& link);

}  // namespace gossip
