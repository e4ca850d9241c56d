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
//          What this process wrote and nobody is known to have (gossip/sync/unshared.h) counts as
//          not held, and ours().head lies before it: the scan that follows names it, and a peer
//          that holds another history of it says so.
// Size     Config::survey_part_max names in memory, twice as many on the side that finds; a side
//          names Compare::kDifferMax documents, as many records, and kEntriesMax of contexts.
//          What a sketch misses is found by the hourly comparison (gossip/sync/comparer.h).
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
#include "gossip/protocol/survey_wire.h"
#include "gossip/sync/unshared.h"

namespace gossip {

class Survey {
 public:
  // Of symbols a part: as in a comparison (gossip/sync/comparer.h).
  static constexpr std::size_t kSymbolsMax = 9'216;
  static constexpr std::size_t kSymbolsFirst = 32;
  // As often as they are too few there are twice as many, up to here; each answer costs some fifty
  // bytes. Then a sixteenth more, and in the end an eighth.
  static constexpr std::size_t kSymbolsDoubled = 256;
  // Of one side's names, so that no message nears the frame's limit.
  static constexpr std::size_t kNamedBytesMax = 512 << 10;
  // Without a word for so long it is given up: others may be served first, a second or two each.
  static constexpr std::chrono::seconds kEnds{60};

  struct Terms {
    bool tells = false;
    std::uint32_t round = 0;   // The same on both sides; what belongs to another one is ignored.
    bool offers = false;       // The peer awaits what this side names.
    std::size_t part_max = 0;  // Names in memory.
    bool bare = false;         // Symbols are; whoever finds is told with each part.
  };

  // `unshared`, of run `self`, must outlive this.
  Survey(crdt::Instant now, const Terms& terms, const Unshared& unshared, crdt::ReplicaId self);

  [[nodiscard]] bool tells() const { return terms_.tells; }
  // It reads the store next, and has names of it in memory: one at a time should.
  [[nodiscard]] bool collects() const { return phase_ == Phase::kCollecting; }
  [[nodiscard]] bool holds_names() const { return !hashes_.empty(); }
  void collect(crdt::Instant now, crdt::Repository& repository, std::size_t count_max);

  std::optional<std::string> take(crdt::Instant now, crdt::Repository& repository,
                                  const Compare& compare);
  [[nodiscard]] std::vector<Compare> take_said() { return std::exchange(said_, {}); }
  [[nodiscard]] crdt::Instant until() const { return until_; }

  // Whether it is over, and whether everything that differs was named then.
  [[nodiscard]] bool ended() const { return phase_ == Phase::kNamed || phase_ == Phase::kGivenUp; }
  [[nodiscard]] bool named() const { return phase_ == Phase::kNamed; }
  void give_up();
  [[nodiscard]] const Named& ours() const { return ours_; }
  [[nodiscard]] const Named& theirs() const { return theirs_; }

 private:
  enum class Phase { kListening, kCollecting, kNamed, kGivenUp };
  using Verdict = std::optional<std::string>;

  void say(Compare::Step step, crdt::Bytes body = {}, std::vector<std::uint32_t> wanted = {});
  void find(crdt::Repository& repository);
  void end_part();
  [[nodiscard]] crdt::SymbolForm form() const;
  [[nodiscard]] std::optional<crdt::Bytes> name(crdt::Repository& repository,
                                                std::vector<std::uint32_t> wanted);
  Verdict hear_symbols(crdt::Repository& repository, crdt::BytesView encoded);
  Verdict hear_part(crdt::Repository& repository, const Compare& part);
  Verdict hear_names(const Compare& compare);

  Terms terms_;
  const Unshared& unshared_;
  crdt::ReplicaId self_;
  crdt::Instant until_;
  Phase phase_;
  Named ours_;
  Named theirs_;
  Named found_;  // What the finder has named of the part.
  std::vector<Compare> said_;

  crdt::Bytes next_;         // The first row that was not read.
  crdt::Bytes part_end_;     // Where the part ends; empty for the end of all.
  bool part_known_ = false;  // Of a finder: it was told.
  // Of the part: hashes, and behind one another the rows' kinds and keys, by where each ends.
  std::vector<std::uint64_t> hashes_;
  crdt::Bytes names_;
  std::vector<std::uint32_t> ends_;
  std::optional<crdt::SymbolSource> source_;
  std::optional<crdt::SetDecoder> decoder_;
  std::vector<crdt::CodedSymbol> early_;  // That came before this side had read the part.
};

}  // namespace gossip
