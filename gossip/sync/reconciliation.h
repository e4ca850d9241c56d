// Runs set reconciliation, which finds the items that two peers lack if there is no cursor. Its
// traffic is proportional to the difference, whereas a scan would name every item.
//
// One side sends a sketch (crdt/base/set_sketch.h) and the other decodes it. Both read their keys
// in order, one range ("part") at a time. The steps are those of Compare:
// 1. The sender sends kPart with the end key and the first symbols, or kBarePart if the decoder
//    supports bare symbols.
// 2. The decoder replies kPartMore and receives kPartSymbols until it can decode the difference.
// 3. The decoder sends kPartFound, with the keys and version vectors of its differing items and the
//    hashes of the sender's.
// 4. The sender replies kPartNames with the keys and version vectors for those hashes.
// Both sides then know both versions of every differing item. Each sends what the other lacks
// without a request (gossip/recovery/reconciler.h).
//
// Invariants:
// 1. A peer that receives all items that it is found to lack covers the local log up to
//    ours().head. That is the head before the first key was read. Version vectors shrink only in a
//    repair, which logs a new row, and a differing item is named by key however it has changed
//    since.
// 2. Unacknowledged writes (gossip/sync/unacknowledged_writes.h) are treated as absent, and
//    ours().head precedes them. The following scan names them, which lets a peer with another
//    history of those writes reveal the fork.
//
// The sender keeps Config::reconciliation_part_max names in memory, and the decoder up to twice as
// many. Each side lists at most Compare::kDifferencesMax documents, as many records, and
// kEntriesMax vector entries. The anti-entropy check finds any difference that a sketch misses.
#pragma once

#include <cstdint>
#include <optional>
#include <string>
#include <utility>
#include <vector>

#include "crdt/base/instant.h"
#include "crdt/base/set_sketch.h"
#include "crdt/repository/read_view.h"
#include "gossip/protocol/message.h"
#include "gossip/protocol/reconciliation_wire.h"
#include "gossip/sync/unacknowledged_writes.h"

namespace gossip {

class Reconciliation {
 public:
  // Symbols per part, as in the anti-entropy check.
  static constexpr std::size_t kSymbolsMax = 9'216;
  static constexpr std::size_t kSymbolsFirst = 32;
  // Each kPartMore costs about fifty bytes, so the number of symbols doubles up to this value. Then
  // it grows by a sixteenth, rising to an eighth.
  static constexpr std::size_t kSymbolsDoubled = 256;
  // Keeps a list of items well below the frame size.
  static constexpr std::size_t kItemListBytesMax = 512 << 10;
  // The session is abandoned after this time without progress. Other sessions may run first, for a
  // second or two each.
  static constexpr std::chrono::seconds kTimeout{60};

  struct Options {
    bool sends_sketch = false;
    std::uint32_t round = 0;   // Equal on both sides. Messages of another round are ignored.
    bool offers = false;       // The result starts the peer's scan of the local log.
    std::size_t part_max = 0;  // Names that the sender of the sketch reads per part.
    bool bare = false;         // Symbols are bare. The decoder learns this from each part.
  };

  // `self` is the local epoch. `unacknowledged` must outlive this object.
  Reconciliation(crdt::Instant now, const Options& options,
                 const UnacknowledgedWrites& unacknowledged, crdt::ReplicaId self);

  [[nodiscard]] bool sends_sketch() const { return options_.sends_sketch; }
  // Whether the caller must call collect(), and whether names are in memory. To limit memory, only
  // one session should read at a time.
  [[nodiscard]] bool collecting() const { return phase_ == Phase::kCollecting; }
  [[nodiscard]] bool holds_names() const { return !hashes_.empty(); }
  void collect(crdt::Instant now, crdt::ReadView& repository, std::size_t count_max);

  std::optional<std::string> on_message(crdt::Instant now, crdt::ReadView& repository,
                                        const Compare& compare);
  [[nodiscard]] std::vector<Compare> take_messages() { return std::exchange(messages_, {}); }
  [[nodiscard]] crdt::Instant deadline() const { return deadline_; }

  // Whether the session is over, and whether it has named the whole difference.
  [[nodiscard]] bool ended() const {
    return phase_ == Phase::kCompleted || phase_ == Phase::kGivenUp;
  }
  [[nodiscard]] bool completed() const { return phase_ == Phase::kCompleted; }
  void give_up();
  [[nodiscard]] const ItemList& ours() const { return ours_; }
  [[nodiscard]] const ItemList& theirs() const { return theirs_; }

 private:
  enum class Phase { kWaiting, kCollecting, kCompleted, kGivenUp };
  using ProtocolError = std::optional<std::string>;

  void send(Compare::Step step, crdt::Bytes body = {}, std::vector<std::uint32_t> wanted = {});
  void decode_difference(crdt::ReadView& repository);
  void end_part();
  [[nodiscard]] crdt::SymbolForm form() const;
  [[nodiscard]] std::optional<crdt::Bytes> encode_items(crdt::ReadView& repository,
                                                        std::vector<std::uint32_t> wanted);
  ProtocolError on_symbols(crdt::ReadView& repository, crdt::BytesView encoded);
  ProtocolError on_part(crdt::ReadView& repository, const Compare& part);
  ProtocolError on_names(const Compare& compare);

  Options options_;
  const UnacknowledgedWrites& unacknowledged_;
  crdt::ReplicaId self_;
  crdt::Instant deadline_;
  Phase phase_;
  ItemList ours_;
  ItemList theirs_;
  ItemList decoder_items_;  // The decoder's list for the current part.
  std::vector<Compare> messages_;

  crdt::Bytes next_;         // The first store key that was not read.
  crdt::Bytes part_end_;     // The end of the current part. Empty for the last part.
  bool part_known_ = false;  // The decoder has received the current part's end.
  // The items of the current part. `names_` concatenates each item's kind byte and key, and `ends_`
  // holds the end offset of each.
  std::vector<std::uint64_t> hashes_;
  crdt::Bytes names_;
  std::vector<std::uint32_t> ends_;
  std::optional<crdt::SymbolSource> source_;
  std::optional<crdt::SetDecoder> decoder_;
  std::vector<crdt::CodedSymbol> early_symbols_;  // Received but not decoded yet.
};

}  // namespace gossip
