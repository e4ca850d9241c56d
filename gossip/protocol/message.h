// Message: what one peer says to another. A frame carries some of them, in order.
//
// Shape    a link begins with Hello and Linked both ways, then each side, as receiver, says Resume:
//          how far it covers the other's log. The other, as sender, sends what only it has written
//          since (gossip/sync/missed.h), and Offers up to its tail; each is answered by Wants and,
//          when all of it is covered durably, by Resolved. From then on local changes are Pushed at
//          once, and what came from third peers is offered late and by name only: whoever is linked
//          to its source has it already.
// Units    seq counts rows of the sender's log (crdt/repository/log_row.h). scan numbers the
//          receiver's Resumes: what belongs to an earlier scan is ignored.
#pragma once

#include <cstdint>
#include <string>
#include <variant>
#include <vector>

#include "crdt/base/bytes.h"
#include "crdt/document/dot.h"
#include "crdt/document/record.h"
#include "crdt/document/version_vector.h"
#include "crdt/repository/log_row.h"
#include "crdt/repository/repository.h"
#include "gossip/protocol/member.h"

namespace gossip {

inline constexpr std::uint16_t kWireVersion = 1;

inline constexpr std::size_t kListMax = 16'384;  // Entries of any list in one message.

// By which two peers see that they hold other secrets (gossip/crypto/secret_fingerprint.h); 0: not
// said.
struct SecretFingerprints {
  std::uint64_t signing = 0;  // That of Slack's requests.
  std::uint64_t cluster = 0;  // Config::cluster_secret.

  bool operator==(const SecretFingerprints&) const = default;
};

// Whether both are said, and are not of one secret.
[[nodiscard]] constexpr bool differ(std::uint64_t fingerprint, std::uint64_t other) {
  return fingerprint != 0 && other != 0 && fingerprint != other;
}

struct Hello {
  std::uint16_t version = kWireVersion;
  crdt::ReplicaId epoch;   // The sender's replica id and the run of its log: one per process start.
  std::uint64_t head = 0;  // Where its log stands.
  std::string name;
  char suffix = 0;              // Of the tasks that it makes; 0 where it does not say.
  std::uint16_t keep_days = 0;  // For how long it would keep records; 0 where it does not say.
  SecretFingerprints secrets;
  FeatureVersions features{};

  bool operator==(const Hello&) const = default;
};

struct Resume {
  std::uint32_t scan = 0;
  crdt::Cursor cursor;          // "I cover everything your store held there."
  std::uint8_t offers_max = 1;  // That the sender of this settles at a time; at least 1.
  // Where there is no cursor: the sum of all that the sender of this holds (crdt::StoreDigest). Who
  // holds the same has nothing to name. 0: not said.
  std::uint64_t digest_hash = 0;
  // And how many documents and records that is: who holds about as many finds out in what the two
  // differ (gossip/sync/reconciliation.h) before it names all. 0: not said, and no survey is
  // understood.
  std::uint32_t items = 0;
  // It understands a survey in bare symbols, which take less.
  bool bare_symbols = false;
  // What it lacks for certain may come unasked, before the first offer (gossip/sync/missed.h).
  bool takes_missed = false;

  bool operator==(const Resume&) const = default;
};

// What a peer wants to have pushed on a link, rather than offered late and by name.
enum class Feed : std::uint8_t {
  kAll,       // All: it links with everybody.
  kBranches,  // What passes there as on a branch of the tree (gossip/swim/overlay.h).
  kGrafted,   // All: the tree does not bring it everything.
};

// The runs that the sender holds an established link to: what it receives first-hand need not be
// forwarded to these. None where it pushes to some of them only.
struct Linked {
  std::vector<crdt::ReplicaId> epochs;
  bool catching_up = false;  // The sender's store is: whole sessions with it prove nothing.
  Feed feed = Feed::kAll;
  bool duplicate_identity = false;        // Two processes have the key of whom this is sent to.
  std::uint64_t signing_fingerprint = 0;  // Replaces the fingerprint in Hello, unless it is 0.

  bool operator==(const Linked&) const = default;
};

struct Push {
  std::uint64_t seq = 0;   // The row that logs it at the sender.
  bool firsthand = false;  // Made by the sender itself: every dot is of the run it announced.
  crdt::Change change;

  bool operator==(const Push&) const = default;
};

// These pushes are durable here.
struct Pushed {
  std::vector<std::uint64_t> seqs;

  bool operator==(const Pushed&) const = default;
};

struct DocumentHash {
  std::string key;
  std::uint64_t hash = 0;  // version_hash() of its version vector.

  bool operator==(const DocumentHash&) const = default;
};

// What the sender's log holds in (from, to].
struct Offer {
  std::uint32_t scan = 0;
  std::uint64_t from = 0;
  std::uint64_t to = 0;
  bool tail = false;  // `to` is the end of the log: once resolved, the cursor may move there.
  // Rows that came first-hand from third peers: whoever covers these cursors has them.
  std::vector<crdt::Cursor> sources;
  std::vector<DocumentHash> documents;
  std::vector<crdt::Bytes> records;  // Keys.

  bool operator==(const Offer&) const = default;
};

// The sources of the offer that begins there are not all covered here: spell its rows out. Offers
// behind it are passed over, and come again.
struct Expand {
  std::uint32_t scan = 0;
  std::uint64_t from = 0;

  bool operator==(const Expand&) const = default;
};

// All that was offered up to `to` is covered here, durably.
struct Resolved {
  std::uint32_t scan = 0;
  std::uint64_t to = 0;

  bool operator==(const Resolved&) const = default;
};

struct DocumentVersion {
  std::string key;
  crdt::VersionVector version;  // The asker's: the fragment is relative to it.

  bool operator==(const DocumentVersion&) const = default;
};

struct Want {
  std::vector<DocumentVersion> documents;
  std::vector<crdt::Bytes> records;  // Keys.
  bool stored = false;               // Documents without a context may come as they are stored.

  bool operator==(const Want&) const = default;
};

// A part of an encoded crdt::Fragment; merged whole, after its last part.
struct FragmentPart {
  std::string key;
  std::uint32_t index = 0;
  bool last = false;
  crdt::Bytes bytes;
  bool stored =
      false;  // Of a document as it is stored (crdt/repository/stored_document.h) instead.
  bool missed = false;  // All of it, and nobody has asked: see Resume::takes_missed.

  bool operator==(const FragmentPart&) const = default;
};

// Answers a Want: those of its records that the sender holds.
struct Records {
  std::vector<crdt::Record> records;
  bool missed = false;  // Nobody has asked, either.

  bool operator==(const Records&) const = default;
};

// Answers a Want, too: what of it the sender does not hold, or not sound.
struct Lacking {
  std::vector<std::string> documents;
  std::vector<crdt::Bytes> records;

  bool operator==(const Lacking&) const = default;
};

// Two peers compare all they hold (gossip/sync/anti_entropy_checker.h).
struct Compare {
  static constexpr std::size_t kNumbersMax = 64;         // Sums.
  static constexpr std::size_t kDifferencesMax = 2'048;  // Items that one side alone holds.
  static constexpr std::size_t kNamesMax = 256;          // In one message; as in one Want.

  enum class Step : std::uint8_t {
    kTotal,    // numbers: the sum of all items.
    kSame,     // Nothing differs.
    kUnequal,  // Something does, at the moment.
    kBusy,
    kSums,     // numbers: the sum of each part of the keys.
    kMask,     // numbers: which parts are compared, one bit each.
    kSymbols,  // symbols: the next ones of the sketch of these parts' items.
    kMore,     // They were too few.
    kNames,    // documents, records: what the sender holds and the receiver does not, or not so.
    kFound,    // wanted: what the receiver alone holds, by the upper halves of the hashes.
    kDone,
    kAll,  // Too much differs.
    // A survey (gossip/sync/reconciliation.h); `symbols` holds what each says.
    kPart,         // Up to which key, and the first symbols of what lies before it.
    kPartSymbols,  // The next ones.
    kPartMore,     // They were too few.
    kPartFound,    // wanted: what the receiver alone holds. And what the sender does, by name.
    kPartNames,    // That by name.
    kPartAll,      // Too much differs.
    kBarePart,     // As kPart, to who said Resume::bare_symbols; kPartSymbols are bare then, too.
  };

  Step step = Step::kTotal;
  std::uint32_t round = 0;
  std::vector<std::uint64_t> numbers;
  crdt::Bytes symbols;
  std::vector<std::uint32_t> wanted;
  std::vector<DocumentHash> documents;
  std::vector<crdt::Bytes> records;

  bool operator==(const Compare&) const = default;
};

// Where peers link with some of many: "who holds all that my log held at `seq`?" Whoever does says
// so, and passes the question on. Origin and number name it.
struct Inquiry {
  MemberId origin;
  std::uint32_t number = 0;
  std::uint64_t seq = 0;  // Of the log of who passes it on.

  bool operator==(const Inquiry&) const = default;
};

// "These do, and what they held is in my log, up to `head`."
struct Holding {
  MemberId origin;
  std::uint32_t number = 0;
  std::uint64_t head = 0;
  std::vector<MemberId> members;

  bool operator==(const Holding&) const = default;
};

struct MemberAddress {
  PublicKey key;
  std::string address;  // "host:port". The sender's own entry may have a wildcard host.

  bool operator==(const MemberAddress&) const = default;
};

// Where the sender and the members that it is linked with accept connections. Sent only in clusters
// that use seeds (gossip/cluster/address_book.h).
struct Addresses {
  std::vector<MemberAddress> entries;

  bool operator==(const Addresses&) const = default;
};

// One step of the exchange that removes a peer without losing its data (gossip/peer/departure.h).
struct Removal {
  enum class Step : std::uint8_t {
    kRequest,  // To the leaving peer: stop accepting changes, and send the rest of the log.
    kReady,    // From the leaving peer: the receiver has acknowledged the whole log.
    kCommit,   // To the leaving peer: store `entry`.
    kCancel,   // To the leaving peer: resume normal operation.
    kRefuse,   // From the leaving peer: it does not take part in this attempt.
  };

  Step step = Step::kRequest;
  std::uint32_t attempt = 0;  // Chosen by the sender of kRequest.
  crdt::Bytes entry{};        // With kCommit, the value of the signed roster entry.

  bool operator==(const Removal&) const = default;
};

struct Ping {
  bool operator==(const Ping&) const = default;
};

struct Pong {
  bool operator==(const Pong&) const = default;
};

using Message =
    std::variant<Hello, Resume, Linked, Push, Pushed, Offer, Expand, Resolved, Want, FragmentPart,
                 Records, Ping, Pong, Lacking, Swim, Compare, Inquiry, Holding, Addresses, Removal>;

}  // namespace gossip
