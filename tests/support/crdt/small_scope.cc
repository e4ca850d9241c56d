#include "tests/support/crdt/small_scope.h"

#include <algorithm>
#include <array>
#include <memory>
#include <optional>
#include <unordered_set>
#include <utility>
#include <vector>

#include "crdt/base/request_id.h"

namespace tests {
namespace {

using crdt::Applied;
using crdt::Delta;
using crdt::Document;
using crdt::Fragment;

constexpr int kReplicas = 3;

// Compact forms of a version vector and of a set of dots (one bit each), indexed by author.
using Counters = std::array<std::uint8_t, kReplicas>;
using Dots = std::array<std::uint32_t, kReplicas>;

// The inverse of replica_id().
std::size_t author_of(crdt::ReplicaId replica) {
  std::size_t author = 0;
  while (replica_id(static_cast<int>(author)) != replica) ++author;
  return author;
}

Counters counters_of(const crdt::VersionVector& vector) {
  Counters counters{};
  for (const auto& [replica, counter] : vector.entries()) {
    counters[author_of(replica)] = static_cast<std::uint8_t>(counter);
  }
  return counters;
}

void add(Dots& dots, const crdt::Dot& dot) {
  require(dot.counter < 32, "the scope is not small");
  dots[author_of(dot.replica)] |= std::uint32_t{1} << dot.counter;
}

struct ScopePeer {
  Document document;
  Seen seen = 0;
  crdt::VersionVector previous;
  Counters version{};  // The document's version vector, cached for Signature.
  Dots live{};

  void summarize() {
    version = counters_of(document.version());
    live = {};
    for (const crdt::Leaf& leaf : document.leaves()) add(live, leaf.dot);
  }
};

struct Event {
  int author = 0;
  unsigned choice = 0;
  Counters before{};  // The author's version vector before the event.
  Delta delta;
  Seen base = 0;
  Seen gains = 0;
};

struct Flight {
  int from = 0;
  int to = 0;
  Fragment fragment;
  Seen seen = 0;  // The operations that the sender had seen.
  Counters requester{};
  Counters version{};
  Dots fresh{};
  Dots kept{};

  void summarize() {
    requester = counters_of(fragment.requester);
    version = counters_of(fragment.version);
    for (const crdt::Leaf& leaf : fragment.fresh) add(fresh, leaf.dot);
    for (const crdt::Dot& dot : fragment.kept) add(kept, dot);
  }
};

// States share the parts that a step does not change.
struct State {
  std::array<std::shared_ptr<const ScopePeer>, kReplicas> peers;
  std::shared_ptr<const ReferenceDocument> reference;
  std::vector<std::shared_ptr<const Event>> events;  // In order of creation.
  std::vector<std::shared_ptr<const Flight>> flights;
  std::string path;  // The steps that led to this state, for failure messages.

  [[nodiscard]] int made_by(int author) const {
    return static_cast<int>(std::count_if(events.begin(), events.end(),
                                          [&](const auto& one) { return one->author == author; }));
  }
};

Document merged(Document a, const Document& b) {
  require(a.merge(b.fragment(a.version())).has_value(), "a fresh fragment was refused");
  return a;
}

// A permutation: order[i] is the author who is renamed to i.
using Order = std::array<int, kReplicas>;

// Serializes a state with the replicas renamed. The result includes everything that determines the
// state's successors.
class Signature {
 public:
  explicit Signature(const Order& order) : order_(order) { text_.reserve(160); }

  std::string of(const State& state) {
    for (const int author : order_) {
      const ScopePeer& peer = *state.peers[author];
      put(peer.version);
      put(peer.live);
      for (const auto& event : state.events) {
        if (event->author != author) continue;
        text_ += static_cast<char>('A' + event->choice);
        put(event->before);
      }
      text_ += '.';
    }
    for (int from = 0; from < kReplicas; ++from) {
      for (int to = 0; to < kReplicas; ++to) put_flight(state, from, to);
    }
    return std::move(text_);
  }

 private:
  template <class ByAuthor>
  void put(const ByAuthor& values) {
    for (const int author : order_) {
      text_.append(reinterpret_cast<const char*>(&values[author]), sizeof values[author]);
    }
  }

  void put_flight(const State& state, int from, int to) {
    for (const auto& flight : state.flights) {
      if (flight->from != order_[from] || flight->to != order_[to]) continue;
      text_ += static_cast<char>('a' + from * kReplicas + to);
      put(flight->requester);
      put(flight->version);
      put(flight->fresh);
      put(flight->kept);
    }
  }

  const Order& order_;
  std::string text_;
};

// Returns a 128-bit hash of a state. With 10 million states, one search in 10^24 has a collision.
crdt::RequestId fingerprint(const State& state) {
  Order order{0, 1, 2};  // The smallest signature over all six permutations is canonical.
  std::string least;
  do {
    std::string text = Signature(order).of(state);
    if (least.empty() || text < least) least = std::move(text);
  } while (std::next_permutation(order.begin(), order.end()));
  return crdt::request_id_of({least});
}

struct FingerprintHash {
  std::size_t operator()(const crdt::RequestId& id) const { return id.low; }
};

class Search {
 public:
  Search(const Subject& subject, const Scope& scope) : subject_(subject), scope_(scope) {}

  SearchResult go() {
    push(initial());
    while (!open_.empty()) {
      if (known_.size() >= scope_.states_max) return {known_.size(), false};
      const State state = std::move(open_.back());
      open_.pop_back();
      try {
        operate(state);
        deliver(state);
        answer(state);
        arrive(state);
        if (state.flights.empty()) check_joins(state);
      } catch (const LawViolation& violation) {
        throw LawViolation(std::string(subject_.name) + " after" + state.path + ": " +
                           violation.what());
      }
    }
    return {known_.size(), true};
  }

 private:
  State initial() {
    State state;
    state.reference = std::make_shared<ReferenceDocument>();
    for (auto& peer : state.peers) peer = std::make_shared<ScopePeer>();
    if (!subject_.prepared) return state;
    State prepared = with_event(state, 0, 0);
    for (auto& peer : prepared.peers) peer = prepared.peers[0];
    for (int author = 1; author < kReplicas; ++author) {
      ScopePeer other = *prepared.peers[author];
      other.previous = {};
      set_peer(prepared, author, std::move(other));
    }
    prepared.events.clear();  // The shared initial event does not count as an operation.
    return prepared;
  }

  void push(State state) {
    if (known_.insert(fingerprint(state)).second) open_.push_back(std::move(state));
  }

  static void set_peer(State& state, int replica, ScopePeer peer) {
    peer.summarize();
    state.peers[replica] = std::make_shared<ScopePeer>(std::move(peer));
  }

  void check(const State& state, int replica) {
    const ScopePeer& peer = *state.peers[replica];
    check_leaves(peer.document, *state.reference, peer.seen, kReplicas);
    subject_.check(peer.document, *state.reference, peer.seen);
  }

  static void note(State& state, char kind, int a, int b) {
    state.path += {' ', kind, static_cast<char>('0' + a), static_cast<char>('0' + b)};
  }

  // The k-th events of all replicas share one request id, which models a retry on another peer.
  State with_event(const State& state, int author, unsigned choice) {
    const std::uint64_t request = static_cast<std::uint64_t>(state.made_by(author)) + 1;
    const crdt::LwwTimestamp time{request_time(request)};
    auto reference = std::make_shared<ReferenceDocument>(*state.reference);
    ScopePeer peer = *state.peers[author];
    crdt::Edit edit(peer.document, replica_id(author), {request_id(request), "U1"}, time,
                    peer.previous);
    ReferenceEvent made(*reference, author, peer.seen, request, time.micros);
    subject_.operate(choice, edit, made);
    Event event{author, choice, peer.version, edit.finish(), peer.seen, made.made()};
    if (!edit.empty()) {
      require(peer.document.apply(event.delta) == Applied::kApplied, "an own delta has a gap");
      peer.seen |= event.gains;
      peer.previous = peer.document.version();
    }
    State next = state;
    next.reference = std::move(reference);
    set_peer(next, author, std::move(peer));
    next.events.push_back(std::make_shared<Event>(std::move(event)));
    note(next, 'o', author, static_cast<int>(choice));
    check(next, author);
    return next;
  }

  void operate(const State& state) {
    for (int author = 0; author < kReplicas; ++author) {
      if (state.made_by(author) == scope_.operations_each) continue;
      for (unsigned kind = 0; kind < subject_.small_choices; ++kind) {
        const bool turn = static_cast<int>(kind) == state.made_by(author);
        if (scope_.in_turn && !turn) continue;
        push(with_event(state, author, subject_.small_first + kind));
      }
    }
  }

  void deliver(const State& state) {
    for (int to = 0; to < kReplicas; ++to) {
      for (const auto& event : state.events) {
        const ScopePeer& old = *state.peers[to];
        ScopePeer peer = old;
        const bool known = (event->gains & ~peer.seen) == 0;
        const bool gap = (event->base & ~peer.seen) != 0;
        const Applied wanted = known ? Applied::kDuplicate
                               : gap ? Applied::kGap
                                     : Applied::kApplied;
        require(peer.document.apply(event->delta) == wanted, "apply gave another verdict");
        if (wanted != Applied::kApplied) {
          require(peer.document == old.document, "a refused delta left a trace");
          continue;
        }
        peer.seen |= event->gains;
        State next = state;
        set_peer(next, to, std::move(peer));
        note(next, 'd', event->author, to);
        check(next, to);
        push(std::move(next));
      }
    }
  }

  void answer(const State& state) {
    if (static_cast<int>(state.flights.size()) == scope_.flights) return;
    for (int from = 0; from < kReplicas; ++from) {
      for (int to = 0; to < kReplicas; ++to) {
        const bool busy =
            std::any_of(state.flights.begin(), state.flights.end(),
                        [&](const auto& one) { return one->from == from && one->to == to; });
        if (from == to || busy) continue;
        const Document& asking = state.peers[to]->document;
        Fragment fragment = state.peers[from]->document.fragment(asking.version());
        // Versions only grow, so a fragment that adds nothing now will add nothing later.
        if (asking.version().covers(fragment.version)) {
          require(merged(asking, state.peers[from]->document) == asking,
                  "nothing new, yet a change");
          continue;
        }
        State next = state;
        const Seen seen = state.peers[from]->seen;
        Flight flight{from, to, std::move(fragment), seen};
        flight.summarize();
        next.flights.push_back(std::make_shared<Flight>(std::move(flight)));
        note(next, 'a', from, to);
        push(std::move(next));
      }
    }
  }

  void arrive(const State& state) {
    for (std::size_t i = 0; i < state.flights.size(); ++i) {
      const Flight& flight = *state.flights[i];
      ScopePeer peer = *state.peers[flight.to];
      const Document old = peer.document;
      const std::optional<Delta> interval = peer.document.merge(flight.fragment);
      require(interval.has_value(), "a fragment was refused by who asked for it");
      peer.seen |= flight.seen;
      const Document once = peer.document;
      require(peer.document.merge(flight.fragment)->advance.empty() && peer.document == once,
              "a fragment merged twice");
      Document replayed = old;
      replayed.apply(*interval);
      require(replayed == once, "an interval is not what the fragment brought");
      State next = state;
      next.flights.erase(next.flights.begin() + static_cast<long>(i));
      set_peer(next, flight.to, std::move(peer));
      note(next, 'm', flight.from, flight.to);
      check(next, flight.to);
      push(std::move(next));
    }
  }

  void check_joins(const State& state) {
    const Document& a = state.peers[0]->document;
    const Document& b = state.peers[1]->document;
    const Document& c = state.peers[2]->document;
    const Document ab = merged(a, b);
    const Document all = merged(ab, c);
    require(ab == merged(b, a), "join does not commute");
    if (static_cast<int>(state.events.size()) == kReplicas * scope_.operations_each) {
      require(all == merged(a, merged(b, c)), "join does not associate");
      require(merged(all, all) == all && merged(all, b) == all, "join is not idempotent");
    }
    const Seen seen = state.peers[0]->seen | state.peers[1]->seen | state.peers[2]->seen;
    check_leaves(all, *state.reference, seen, kReplicas);
    subject_.check(all, *state.reference, seen);
  }

  const Subject& subject_;
  Scope scope_;
  std::vector<State> open_;
  std::unordered_set<crdt::RequestId, FingerprintHash> known_;
};

}  // namespace

SearchResult search(const Subject& subject, const Scope& scope) {
  return Search(subject, scope).go();
}

}  // namespace tests
