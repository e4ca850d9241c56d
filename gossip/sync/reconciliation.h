// Survey: finds out what two peers lack of each other where no cursor says it, at a cost of what
// that is. A scan would name all they hold.
//
// Shape    the one that tells walks over its names, and the one that finds over the same ones, part
//          by part:
//
//            kPart         ->               up to which key, and symbols (crdt/base/set_sketch.h);
//                                           kBarePart where the finder understands bare ones
//                          <-  kPartMore    too few of them
//            kPartSymbols  ->
//                          <-  kPartFound   what the finder holds otherwise, by name and context,
//                                           and by hash what only the teller does
//            kPartNames    ->               that by name and context
//
//          Then both know both contexts of whatever differs. Each sends what the other lacks, and
//          the other knows what will come: nobody asks for it (gossip/recovery/reconciler.h).
// Laws     ours().head is where the log stood before the first name was read. What was read covers
//          what was held then: no context shrinks but by a repair, which writes a new row of the
//          log; and what differs is named by its key, however it has changed since. So whoever gets
//          all that it is told to lack covers that place of the log.
//          What this process wrote and nobody is known to have
//          (gossip/sync/unacknowledged_writes.h) counts as not held, and ours().head lies before
//          it: the scan that follows names it, and a peer that holds another history of it says so.
// Size     Config::reconciliation_part_max names in memory, twice as many on the side that finds; a
//          side names Compare::kDifferencesMax documents, as many records, and kEntriesMax of
//          contexts. What a sketch misses is found by the hourly comparison
//          (gossip/sync/anti_entropy_checker.h).
// Errors   a peer that breaks a rule: take() returns a sentence.
#pragma once

#include <cstdint>
#include <optional>
#include <string>
#include <utility>
#include <vector>

#include "crdt/base/instant.h"
#include "crdt/base/set_sketch.h"
#include "crdt/repository/repository.h"
#include "gossip/protocol/message.h"
#include "gossip/protocol/reconciliation_wire.h"
#include "gossip/sync/unacknowledged_writes.h"

namespace gossip {

class Reconciliation {
 public:
  // Of symbols a part: as in a comparison (gossip/sync/anti_entropy_checker.h).
  static constexpr std::size_t kSymbolsMax = 9'216;
  static constexpr std::size_t kSymbolsFirst = 32;
  // As often as they are too few there are twice as many, up to here; each answer costs some fifty
  // bytes. Then a sixteenth more, and in the end an eighth.
  static constexpr std::size_t kSymbolsDoubled = 256;
  // Of one side's names, so that no message nears the frame's limit.
  static constexpr std::size_t kItemListBytesMax = 512 << 10;
  // Without a word for so long it is given up: others may be served first, a second or two each.
  static constexpr std::chrono::seconds kTimeout{60};

  struct Options {
    bool sends_sketch = false;
    std::uint32_t round = 0;   // The same on both sides; what belongs to another one is ignored.
    bool offers = false;       // The peer awaits what this side names.
    std::size_t part_max = 0;  // Names in memory.
    bool bare = false;         // Symbols are; whoever finds is told with each part.
  };

  // `unacknowledged`, of run `self`, must outlive this.
  Reconciliation(crdt::Instant now, const Options& options,
                 const UnacknowledgedWrites& unacknowledged, crdt::ReplicaId self);

  [[nodiscard]] bool sends_sketch() const { return options_.sends_sketch; }
  // It reads the store next, and has names of it in memory: one at a time should.
  [[nodiscard]] bool collecting() const { return phase_ == Phase::kCollecting; }
  [[nodiscard]] bool holds_names() const { return !hashes_.empty(); }
  void collect(crdt::Instant now, crdt::Repository& repository, std::size_t count_max);

  std::optional<std::string> on_message(crdt::Instant now, crdt::Repository& repository,
                                        const Compare& compare);
  [[nodiscard]] std::vector<Compare> take_messages() { return std::exchange(messages_, {}); }
  [[nodiscard]] crdt::Instant deadline() const { return deadline_; }

  // Whether it is over, and whether everything that differs was named then.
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
  void decode_difference(crdt::Repository& repository);
  void end_part();
  [[nodiscard]] crdt::SymbolForm form() const;
  [[nodiscard]] std::optional<crdt::Bytes> encode_items(crdt::Repository& repository,
                                                        std::vector<std::uint32_t> wanted);
  ProtocolError on_symbols(crdt::Repository& repository, crdt::BytesView encoded);
  ProtocolError on_part(crdt::Repository& repository, const Compare& part);
  ProtocolError on_names(const Compare& compare);

  Options options_;
  const UnacknowledgedWrites& unacknowledged_;
  crdt::ReplicaId self_;
  crdt::Instant deadline_;
  Phase phase_;
  ItemList ours_;
  ItemList theirs_;
  ItemList decoder_items_;  // What the finder has named of the part.
  std::vector<Compare> messages_;

  crdt::Bytes next_;         // The first row that was not read.
  crdt::Bytes part_end_;     // Where the part ends; empty for the end of all.
  bool part_known_ = false;  // Of a finder: it was told.
  // Of the part: hashes, and behind one another the rows' kinds and keys, by where each ends.
  std::vector<std::uint64_t> hashes_;
  crdt::Bytes names_;
  std::vector<std::uint32_t> ends_;
  std::optional<crdt::SymbolSource> source_;
  std::optional<crdt::SetDecoder> decoder_;
  std::vector<crdt::CodedSymbol> early_symbols_;  // That came before this side had read the part.
};

}  // namespace gossip
