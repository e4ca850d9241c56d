#include "tests/support/gossip/change_v1.h"

#include <utility>
#include <vector>

#include "tests/support/gossip/bytes_v1.h"

namespace tests {
namespace {

using crdt::Bytes;
using crdt::BytesView;

struct DotV1 {
  std::size_t replica_index = 0;
  std::uint64_t counter = 0;
};

class PushV1 {
 public:
  PushV1(BytesView body, const NamesV1& names) : in_(body), names_(names) {}

  std::string read() {
    text_ = "push " + std::to_string(in_.number());
    const std::uint64_t head = in_.number();
    if (head % 2 == 1) text_ += " first-hand";
    for (std::uint64_t left = head / 2; left > 0; --left) {
      text_ += " document " + crdt::to_hex(name());
      delta();
    }
    while (!in_.empty()) {
      text_ += " record " + crdt::to_hex(in_.length_prefixed());
      text_ += " = " + crdt::to_hex(in_.length_prefixed());
    }
    return text_;
  }

 private:
  BytesView name() {
    const std::uint64_t reference = in_.number();
    if (reference % 2 == 0) return in_.take(reference / 2);
    const auto known = names_.find(reference / 2);
    if (known == names_.end()) throw std::runtime_error("it refers to a name that was not told");
    return known->second;
  }

  void vectors() {
    replicas_.clear();
    for (std::uint64_t left = in_.number(); left > 0; --left) {
      replicas_.push_back(crdt::to_hex(name()));
    }
    after_.assign(replicas_.size(), 0);
    for (std::uint64_t& counter : after_) counter = in_.number();
    text_ += " after";
    for (std::size_t i = 0; i < after_.size(); ++i) {
      if (after_[i] > 0) text_ += " " + dot_text({i, after_[i]});
    }
    text_ += " advance";
    dot_ = {};  // Becomes the dot that precedes the first leaf.
    bool first = true;
    for (std::size_t i = 0; i < after_.size(); ++i) {
      const std::uint64_t more = in_.number();
      if (more == 0) continue;
      if (std::exchange(first, false)) dot_ = {i, after_[i]};
      text_ += " " + dot_text({i, after_[i] + more});
    }
  }

  std::string dot_text(const DotV1& dot) const {
    return replicas_.at(dot.replica_index) + ":" + std::to_string(dot.counter);
  }

  DotV1 dot(const DotV1& before) {
    const std::uint64_t further = in_.number();
    const std::uint64_t counter = in_.number();
    return {before.replica_index + further, further == 0 ? before.counter + counter : counter};
  }

  void delta() {
    vectors();
    text_ += " killed";
    DotV1 dead;
    for (std::uint64_t left = in_.number(); left > 0; --left) {
      dead = dot(dead);
      text_ += " " + dot_text(dead);
    }
    request_id_ = Bytes(16, '\0');
    author_.clear();
    timestamp_ = 0;
    for (std::uint64_t left = in_.number(); left > 0; --left) leaf();
  }

  void leaf() {
    const std::uint64_t flags = in_.fixed(1);
    if (flags > 15) throw std::runtime_error("a leaf has a flag of a later version");
    if ((flags & 1) != 0) {
      ++dot_.counter;
    } else {
      dot_ = dot(dot_);
    }
    if ((flags & 2) == 0) {
      request_id_ = in_.take(16);
      author_ = name();
    }
    std::string path = "h/" + crdt::to_hex(request_id_);
    if ((flags & 8) == 0) {
      path = name();
      path += name();
    }
    if ((flags & 4) == 0) timestamp_ += in_.difference();
    text_ += " leaf " + dot_text(dot_) + " " + crdt::to_hex(path) + " rank " +
             std::to_string(static_cast<std::int64_t>(timestamp_)) + " of " +
             crdt::to_hex(request_id_) + " by " + crdt::to_hex(author_) + " = " +
             crdt::to_hex(in_.length_prefixed());
  }

  BytesV1 in_;
  const NamesV1& names_;
  std::string text_;
  std::vector<std::string> replicas_;
  std::vector<std::uint64_t> after_;
  // Fields of the previous leaf. The next leaf is encoded relative to them.
  DotV1 dot_;
  Bytes request_id_;
  Bytes author_;
  std::uint64_t timestamp_ = 0;
};

}  // namespace

void define_v1(BytesView body, NamesV1& names) {
  for (BytesV1 in(body); !in.empty();) {
    const std::uint64_t slot = in.number();
    names[slot] = in.length_prefixed();
  }
}

std::string push_v1(BytesView body, const NamesV1& names) { return PushV1(body, names).read(); }

std::string pushed_v1(BytesView body) {
  std::string text = "pushed";
  std::uint64_t seq = 0;
  for (BytesV1 in(body); !in.empty();) text += " " + std::to_string(seq += in.difference());
  return text;
}

std::string compare_v1(BytesView body) {
  BytesV1 in(body);
  std::string text = "compare step " + std::to_string(in.number());
  text += " round " + std::to_string(in.number()) + " numbers";
  for (auto left = in.number(); left > 0; --left) text += " " + std::to_string(in.fixed(8));
  text += " symbols " + crdt::to_hex(in.length_prefixed()) + " wanted";
  for (auto left = in.number(); left > 0; --left) text += " " + std::to_string(in.fixed(4));
  text += " documents";
  for (auto left = in.number(); left > 0; --left) {
    text += " " + crdt::to_hex(in.length_prefixed());
    text += ":" + std::to_string(in.fixed(8));
  }
  text += " records";
  for (auto left = in.number(); left > 0; --left) text += " " + crdt::to_hex(in.length_prefixed());
  if (!in.empty()) throw std::runtime_error("a comparison goes on past its end");
  return text;
}

}  // namespace tests
