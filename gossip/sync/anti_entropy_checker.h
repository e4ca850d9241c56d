// Runs the anti-entropy check, which finds the items in which two stores differ. It finds
// differences that cursors cannot, such as lost rows or a VM snapshot rollback. Its traffic is
// proportional to the difference.
//
// An item is a document or a record, identified by the hash that it adds to the store's digest. The
// peer with the smaller key is the initiator. The steps are those of Compare:
// 1. The initiator sends kTotal. The responder ends the check with kSame, or replies kUnequal.
//    Changes may be in flight, so the initiator sends its digests up to kTries times.
// 2. The last try is kSums, with a digest for each part of the key space. The responder replies
//    kMask with the parts that differ. Both scrub their stores and collect those parts' items.
// 3. The initiator sends kSymbols of a sketch (crdt/base/set_sketch.h). The responder replies kMore
//    until it can decode the difference.
// 4. The responder sends kNames with the items that the initiator lacks, then kFound with the
//    hashes of those that only the initiator has.
// 5. The initiator sends kNames for those hashes, then kDone.
//
// Each side requests the items that it receives names for. An item that has replicated in the
// meantime causes no change. The responder replies kBusy if it is in another check or has not
// computed its digest yet. It sends kAll if a side has more than Compare::kDifferencesMax differing
// items, and both sides then rescan from the start of the log.
//
// The initiator numbers the rounds, and messages of an earlier round are ignored. A check needs 32
// bytes of memory per collected item. It collects about kItemsMax items, or one of the 32 parts if
// that is larger.
#pragma once

#include <chrono>
#include <cstdint>
#include <optional>
#include <set>
#include <string>
#include <utility>
#include <vector>

#include "crdt/base/instant.h"
#include "crdt/base/set_sketch.h"
#include "crdt/repository/read_view.h"
#include "crdt/repository/scrub.h"
#include "gossip/protocol/link_id.h"
#include "gossip/protocol/message.h"

namespace gossip {

class AntiEntropyChecker {
 public:
  // Computing the first symbols for this many items takes about 10 ms.
  static constexpr std::size_t kItemsMax = 131'072;
  // 1.5 symbols per differing item, plus a margin of 50%.
  static constexpr std::size_t kSymbolsMax = 9'216;
  static constexpr std::size_t kSymbolsFirst = 32;
  // Changes replicate within a second, so stores that do not really differ soon have equal digests.
  static constexpr unsigned kTries = 4;
  static constexpr std::chrono::seconds kTryAfter{1};
  // A scrub of the largest store takes several hours.
  static constexpr std::chrono::hours kScrubTimeout{12};
  // The timeout for a reply. If the peer must scrub first, it gets an additional kSlowPeerFactor
  // times the duration of the local scrub.
  static constexpr std::chrono::minutes kReplyTimeout{1};
  static constexpr int kSlowPeerFactor = 10;

  AntiEntropyChecker(const crdt::ReadView& repository, const crdt::Scrub& scrub)
      : repository_(repository), scrub_(scrub) {}

  // Checks the peers on these links one after another. Discards the links of an earlier call that
  // are still waiting.
  void begin(crdt::Instant now, std::vector<LinkId> links);

  // Handles a message, and returns a description if it violates the protocol. Sets `accepted` if
  // the caller should request the items of a kNames message.
  std::optional<std::string> on_message(crdt::Instant now, LinkId link, const Compare& compare,
                                        bool& accepted);
  void tick(crdt::Instant now);
  void on_closed(crdt::Instant now, LinkId link);
  [[nodiscard]] std::optional<crdt::Instant> wake_at() const;

  // Returns the link of the current check, if the other side initiated it.
  [[nodiscard]] std::optional<LinkId> remote_initiator() const {
    return session_ && !session_->is_initiator ? std::optional(session_->link) : std::nullopt;
  }

  // Whether the current scrub serves this check. If so, the caller must pass every item to
  // on_item() and then call on_scrub_finished().
  [[nodiscard]] bool scrubbing() const;
  void on_item(const crdt::DigestItem& item);
  void on_scrub_finished(crdt::Instant now);

  // Each of these returns the requests since its last call. The caller must restart the scrub from
  // the first row, send the messages, and rescan the whole logs of the links, respectively.
  [[nodiscard]] bool take_scrub_request() { return std::exchange(scrub_requested_, false); }
  [[nodiscard]] std::vector<std::pair<LinkId, Compare>> take_messages() {
    return std::exchange(messages_, {});
  }
  // Returns whether a check ended because either side was busy. The caller should retry soon.
  [[nodiscard]] bool take_busy() { return std::exchange(busy_, false); }
  [[nodiscard]] std::vector<LinkId> take_rescans() { return std::exchange(rescans_, {}); }

  struct Counts {
    std::uint64_t same = 0;      // Checks that found no difference.
    std::uint64_t differed = 0;  // Checks that found a difference.
  };
  [[nodiscard]] const Counts& counts() const { return counts_; }

 private:
  enum class Phase { kComparingDigests, kCollecting, kExchanging, kFindingNames };

  struct Session {
    LinkId link;
    std::uint32_t round = 0;
    bool is_initiator = false;  // This side started the check.
    crdt::Instant deadline{};
    crdt::Instant scrub_started_at{};
    Phase phase = Phase::kComparingDigests;
    unsigned tries = 0;
    std::optional<crdt::Instant> try_at;
    std::uint64_t mask = 0;  // A bit for each part that is compared.
    std::vector<std::uint64_t> items;
    std::optional<crdt::SymbolSource> source;
    std::optional<crdt::SetDecoder> decoder;
    std::vector<crdt::CodedSymbol> early_symbols;  // Received but not decoded yet.
    std::set<std::uint32_t> wanted;                // Short hashes of the local items to look up.
    // Short hashes of the items that only the initiator has.
    std::vector<std::uint32_t> remote_only;
    Compare names;  // Names that were found and not sent yet.
    std::size_t names_received = 0;
  };

  using ProtocolError = std::optional<std::string>;

  void next(crdt::Instant now);
  void send_digests(crdt::Instant now);
  void end(crdt::Instant now);
  void send(Compare compare);
  void answer(LinkId link, std::uint32_t round, Compare::Step step);
  void start_scrub(crdt::Instant now, Phase phase);
  void find_names(crdt::Instant now);
  void send_names(std::size_t at_least);
  void send_symbols();
  void take_symbols(crdt::Instant now);
  void give_up(crdt::Instant now);
  [[nodiscard]] std::uint64_t mask_of(const Compare& sums) const;
  ProtocolError on_digests(crdt::Instant now, LinkId link, const Compare& compare);
  ProtocolError on_digest_reply(crdt::Instant now, const Compare& compare);
  ProtocolError on_symbols(crdt::Instant now, const Compare& compare);

  const crdt::ReadView& repository_;
  const crdt::Scrub& scrub_;
  std::optional<Session> session_;
  std::vector<LinkId> waiting_links_;  // The last link is checked next.
  std::uint32_t round_ = 0;
  bool scrub_requested_ = false;
  bool busy_ = false;
  std::vector<std::pair<LinkId, Compare>> messages_;
  std::vector<LinkId> rescans_;
  Counts counts_;
};

}  // namespace gossip
