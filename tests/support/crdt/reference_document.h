// A reference model of a document. It is as simple as possible and shares no code with crdt/.
//
// The model stores every operation together with the set of operations that its author had seen. A
// peer's state is the set of operations that it has received. A write is live at a peer unless the
// peer has received an operation on the same path that had seen the write. The model has no
// vectors, dots or deltas, and merging is set union.
//
// It holds at most kOperationsMax operations, so that a set fits in one machine word.
#pragma once

#include <cstddef>
#include <cstdint>
#include <string>
#include <string_view>
#include <vector>

namespace tests {

using Seen = std::uint64_t;  // A set of operations. Bit n stands for operation n.

inline constexpr std::size_t kOperationsMax = 64;

struct Operation {
  int author = 0;
  int number = 0;  // Position among the author's operations, from 1.
  bool writes = false;
  std::string path;
  std::string value;
  std::int64_t timestamp = 0;
  std::uint64_t request = 0;
  std::int64_t amount = 0;  // The increment, for counters.
  Seen history = 0;         // The operations that the author had seen.
  Seen killers = 0;         // Later operations on the same path that had seen this one.
};

class ReferenceDocument {
 public:
  // Adds `operation`, whose history must be set, and assigns its number. Returns its bit.
  Seen add(Operation operation);

  [[nodiscard]] const std::vector<Operation>& operations() const { return operations_; }

  [[nodiscard]] bool is_live(std::size_t index, Seen seen) const;
  [[nodiscard]] std::vector<const Operation*> live(Seen seen) const;
  [[nodiscard]] std::vector<const Operation*> live_at(std::string_view path, Seen seen) const;

  // Returns how many of `author`'s operations are in `seen`.
  [[nodiscard]] int count_of(int author, Seen seen) const;

 private:
  std::vector<Operation> operations_;
};

// Operations of one author that are applied atomically.
class ReferenceEvent {
 public:
  ReferenceEvent(ReferenceDocument& document, int author, Seen seen, std::uint64_t request,
                 std::int64_t time)
      : document_(document), author_(author), before_(seen), request_(request), time_(time) {}

  void write(std::string path, std::string value, std::int64_t amount = 0);
  void write_with_timestamp(std::string path, std::string value, std::int64_t timestamp);
  void remove(std::string path);

  [[nodiscard]] const ReferenceDocument& document() const { return document_; }
  [[nodiscard]] int author() const { return author_; }
  [[nodiscard]] Seen before() const { return before_; }
  [[nodiscard]] Seen made() const { return made_; }
  [[nodiscard]] std::uint64_t request() const { return request_; }

 private:
  ReferenceDocument& document_;
  int author_;
  Seen before_;
  Seen made_ = 0;
  std::uint64_t request_;
  std::int64_t time_;
};

}  // namespace tests
