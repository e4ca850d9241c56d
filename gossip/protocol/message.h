// The messages between peers. A frame carries a sequence of them.
//
// Each side of a link is both the sender of its own log and the receiver of the other's:
// 1. Both sides send Hello and Linked.
// 2. The receiver sends Resume with its cursor, which starts a scan.
// 3. The sender sends the changes that only it has written since (gossip/sync/missed.h), then
//    Offers until it reaches the end of its log.
// 4. The receiver answers each Offer with Wants, and with Resolved once everything is durable.
// 5. From then on, the sender pushes its own changes at once. It offers the changes of third peers
//    later and by name, because a receiver that is linked with their source already has them.
//
// `seq` is a row number in the sender's log (crdt/repository/log_row.h). `scan` numbers the
// receiver's Resume messages. Messages of an earlier scan are ignored.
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
#include "gossip/protocol/bulletin.h"
#include "gossip/protocol/member.h"

namespace gossip {

inline constexpr std::uint16_t kWireVersion = 1;

inline constexpr std::size_t kListMax = 16'384;  // Entries of any list in one message.

// Lets two peers detect that their secrets differ (gossip/crypto/secret_fingerprint.h). A
// fingerprint of 0 means that it was not announced.
struct SecretFingerprints {
  std::uint64_t signing = 0;  // Fingerprint of the Slack signing secret.
  std::uint64_t cluster = 0;  // Fingerprint of Config::cluster_secret.

  bool operator==(const SecretFingerprints&) const = default;
};

// Returns whether both fingerprints were announced and are different.
[[nodiscard]] constexpr bool differ(std::uint64_t fingerprint, std::uint64_t other) {
  return fingerprint != 0 && other != 0 && fingerprint != other;
}

struct Hello {
  std::uint16_t version = kWireVersion;
  crdt::ReplicaId epoch;   // The sender's replica id, which also identifies this epoch of its log.
  std::uint64_t head = 0;  // The last row of the sender's log.
  std::string name;
  char suffix = 0;              // The sender's task-number suffix, or 0 if not announced.
  std::uint16_t keep_days = 0;  // The sender's retention period, or 0 if not announced.
  SecretFingerprints secrets;
  FeatureVersions features{};

  bool operator==(const Hello&) const = default;
};

struct Resume {
  std::uint32_t scan = 0;
  crdt::Cursor cursor;  // The receiver has everything that the sender had at this position.
  // Unresolved offers that the receiver accepts at a time. At least 1.
  std::uint8_t offers_max = 1;
  // The hash of the receiver's crdt::StoreDigest, sent only if it has no cursor. A sender with the
  // same hash need not name anything. 0 if not sent.
  std::uint64_t digest_hash = 0;
  // The receiver's number of documents and records, sent only if it has no cursor. A sender with a
  // similar number runs set reconciliation (gossip/sync/reconciliation.h) before the scan. 0 if not
  // sent.
  std::uint32_t items = 0;
  // The receiver supports the smaller crdt::SymbolForm::kBare in set reconciliation.
  bool bare_symbols = false;
  // The receiver accepts unrequested data before the first offer (gossip/sync/missed.h).
  bool takes_missed = false;

  bool operator==(const Resume&) const = default;
};

// The changes that a peer wants pushed on a link. The others are offered later by name.
enum class Feed : std::uint8_t {
  kAll,       // All changes, because the peer regards the cluster as a full mesh.
  kBranches,  // Changes only if the link is a branch of the tree (gossip/swim/overlay.h).
  kGrafted,   // All changes, because the tree does not deliver everything to the peer.
};

// The sender's state. `epochs` lists the peers that it has an established link with, so that the
// receiver need not forward the sender's changes to them. It is empty in a sparse cluster.
struct Linked {
  std::vector<crdt::ReplicaId> epochs;
  // The sender's store is catching up, so a complete scan of its log may still lack data.
  bool catching_up = false;
  Feed feed = Feed::kAll;
  bool duplicate_identity = false;        // Two processes use the receiver's key.
  std::uint64_t signing_fingerprint = 0;  // Replaces the fingerprint in Hello, unless it is 0.
  std::uint16_t keep_days = 0;            // Replaces the period in Hello, unless it is 0.

  bool operator==(const Linked&) const = default;
};

struct Push {
  std::uint64_t seq = 0;  // The change's row in the sender's log.
  // The sender made the change, so every dot belongs to its announced epoch.
  bool firsthand = false;
  crdt::Change change;

  bool operator==(const Push&) const = default;
};

// Acknowledges that these pushes are durable.
struct Pushed {
  std::vector<std::uint64_t> seqs;

  bool operator==(const Pushed&) const = default;
};

struct DocumentHash {
  std::string key;
  std::uint64_t hash = 0;  // version_hash() of the document's version vector.

  bool operator==(const DocumentHash&) const = default;
};

// Names the items in the rows (from, to] of the sender's log.
struct Offer {
  std::uint32_t scan = 0;
  std::uint64_t from = 0;
  std::uint64_t to = 0;
  // `to` is the end of the log. Once the offer is resolved, the cursor may move there.
  bool tail = false;
  // Stands for the rows that third peers pushed first-hand. A receiver that covers these cursors
  // has those rows.
  std::vector<crdt::Cursor> sources;
  std::vector<DocumentHash> documents;
  std::vector<crdt::Bytes> records;  // Keys.

  bool operator==(const Offer&) const = default;
};

// The receiver does not cover all `sources` of the offer that starts at `from`, and asks for its
// items by name. It ignores the offers after that one, and the sender repeats them.
struct Expand {
  std::uint32_t scan = 0;
  std::uint64_t from = 0;

  bool operator==(const Expand&) const = default;
};

// Everything that was offered up to row `to` is durable at the receiver.
struct Resolved {
  std::uint32_t scan = 0;
  std::uint64_t to = 0;

  bool operator==(const Resolved&) const = default;
};

struct DocumentVersion {
  std::string key;
  crdt::VersionVector version;  // The requester's version. The fragment is relative to it.

  bool operator==(const DocumentVersion&) const = default;
};

struct Want {
  std::vector<DocumentVersion> documents;
  std::vector<crdt::Bytes> records;  // Keys.
  bool stored = false;  // A document with an empty version may be sent in its stored form.

  bool operator==(const Want&) const = default;
};

// A part of an encoded crdt::Fragment. The receiver merges the fragment after its last part.
struct FragmentPart {
  std::string key;
  std::uint32_t index = 0;
  bool last = false;
  crdt::Bytes bytes;
  bool stored =
      // The bytes are a stored document (crdt/repository/stored_document.h) instead of a fragment.
      false;
  bool missed = false;  // The fragment was not requested. See Resume::takes_missed.

  bool operator==(const FragmentPart&) const = default;
};

// Answers a Want with the requested records that the sender has.
struct Records {
  std::vector<crdt::Record> records;
  bool missed = false;  // The records were not requested. See Resume::takes_missed.

  bool operator==(const Records&) const = default;
};

// Answers a Want with the keys of the requested items that are absent or corrupt at the sender.
struct Lacking {
  std::vector<std::string> documents;
  std::vector<crdt::Bytes> records;

  bool operator==(const Lacking&) const = default;
};

// One step of an anti-entropy check (gossip/sync/anti_entropy_checker.h) or of set reconciliation.
// The comment on each step names the fields that it uses.
struct Compare {
  static constexpr std::size_t kNumbersMax = 64;         // Digests in one message.
  static constexpr std::size_t kDifferencesMax = 2'048;  // Items that only one side has.
  static constexpr std::size_t kNamesMax = 256;          // Names in one message, as in one Want.

  enum class Step : std::uint8_t {
    kTotal,    // numbers: the digest of the whole store.
    kSame,     // The digests are equal.
    kUnequal,  // The digests differ, perhaps only briefly.
    kBusy,
    kSums,     // numbers: the digest of each part of the key space.
    kMask,     // numbers: a bit for each part that will be compared.
    kSymbols,  // symbols: the next symbols of the sketch of those parts.
    kMore,     // The receiver of the sketch needs more symbols.
    kNames,    // documents, records: items that the receiver lacks or has in another version.
    kFound,    // wanted: the short hashes of the items that only the receiver has.
    kDone,
    kAll,  // The difference is too large to list.
    // Steps of set reconciliation (gossip/sync/reconciliation.h). The payload is in `symbols`.
    kPart,         // The end key of a range, and the first symbols of its sketch.
    kPartSymbols,  // The next symbols.
    kPartMore,     // The receiver of the sketch needs more symbols.
    kPartFound,    // The sender's differing items. wanted: the short hashes of the receiver's.
    kPartNames,    // The items that kPartFound asked for.
    kPartAll,      // The difference is too large to list.
    kBarePart,     // Like kPart, if Resume::bare_symbols was set. Later kPartSymbols are bare too.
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

// In a sparse cluster, asks which peers have the sender's log up to row `seq`. A peer that has it
// replies with Holding and forwards the query. `origin` and `number` identify the query.
struct Inquiry {
  MemberId origin;
  std::uint32_t number = 0;
  std::uint64_t seq = 0;  // A row in the log of the peer that forwards the query.

  bool operator==(const Inquiry&) const = default;
};

// Replies to an Inquiry: `members` have the data, and their own data is in the sender's log up to
// row `head`.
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

using Message = std::variant<Hello, Resume, Linked, Push, Pushed, Offer, Expand, Resolved, Want,
                             FragmentPart, Records, Ping, Pong, Lacking, Swim, Compare, Inquiry,
                             Holding, Addresses, Removal, BulletinStep>;

}  // namespace gossip
