// Random valid messages of every kind.
#pragma once

#include "crdt/codec/codec.h"
#include "gossip/protocol/wire.h"
#include "tests/support/crdt/choices.h"

namespace gossip {

class MessageGenerator {
  using Bytes = crdt::Bytes;
  using ReplicaId = crdt::ReplicaId;

 public:
  explicit MessageGenerator(std::uint64_t seed) : choices_(seed) {}

  Message message(std::size_t kind) {
    switch (kind) {
      case 0:
        return Hello{static_cast<std::uint16_t>(below(65'536)),
                     {number() | 1},
                     number(),
                     bytes(kNameBytesMax),
                     flag() ? 'x' : '\0',
                     static_cast<std::uint16_t>(below(65'536))};
      case 1:
        return Resume{static_cast<std::uint32_t>(number()),      {{number()}, number()},
                      static_cast<std::uint8_t>(1 + below(255)), number(),
                      static_cast<std::uint32_t>(number()),      flag()};
      case 2:
        return Linked{list<ReplicaId>([&] { return ReplicaId{number()}; }), flag(),
                      static_cast<Feed>(below(3)), flag(), number()};
      case 3:
        return Push{number() | 1, flag(), change()};
      case 4:
        return Pushed{list<std::uint64_t>([&] { return number(); })};
      case 5:
        return offer();
      case 6:
        return Expand{static_cast<std::uint32_t>(number()), number()};
      case 7:
        return Resolved{static_cast<std::uint32_t>(number()), number()};
      case 8:
        return Want{list<DocumentVersion>([&] { return DocumentVersion{key(), vector()}; }), keys(),
                    flag()};
      case 9:
        return FragmentPart{key(), static_cast<std::uint32_t>(number()), flag(), bytes(300),
                            flag()};
      case 10:
        return Records{records()};
      case 11:
        return Ping{};
      case 12:
        return Pong{};
      case 13:
        return Compare{static_cast<Compare::Step>(below(18)),
                       static_cast<std::uint32_t>(number()),
                       list<std::uint64_t>([&] { return number(); }),
                       bytes(50),
                       list<std::uint32_t>([&] { return static_cast<std::uint32_t>(number()); }),
                       list<DocumentHash>([&] { return DocumentHash{key(), number()}; }),
                       keys()};
      case 14:
        return Lacking{list<std::string>([&] { return key(); }), keys()};
      case 15:
        return Inquiry{{number()}, static_cast<std::uint32_t>(number()), number()};
      case 16:
        return Holding{{number()},
                       static_cast<std::uint32_t>(number()),
                       number(),
                       list<MemberId>([&] { return MemberId{number()}; })};
      case 17:
        return Addresses{list<MemberAddress>([&] { return MemberAddress{{}, key()}; })};
      case 18:
        return Removal{static_cast<Removal::Step>(below(5)), static_cast<std::uint32_t>(number()),
                       bytes(300)};
      case 19:
        return bulletin_step();
      default:
        return swim();
    }
  }

  std::uint64_t below(std::uint64_t bound) { return choices_.below(bound); }

 private:
  std::uint64_t number() { return below(~std::uint64_t{0}) >> below(64); }
  BulletinStep bulletin_step() {
    return {static_cast<BulletinStep::Kind>(below(3)), {{number()}, number(), bytes(300)}};
  }
  bool flag() { return below(2) == 0; }
  Bytes bytes(std::size_t size_max) {
    Bytes out(below(size_max + 1), '\0');
    for (char& byte : out) byte = static_cast<char>(below(256));
    return out;
  }
  std::string key() { return "channel/T/C" + std::to_string(below(1'000)); }
  template <class Item, class Make>
  std::vector<Item> list(Make make) {
    std::vector<Item> items;
    for (std::uint64_t left = below(5); left > 0; --left) items.push_back(make());
    return items;
  }
  std::vector<Bytes> keys() {
    return list<Bytes>([&] { return "t" + bytes(crdt::kRecordKeyBytesMax - 1); });
  }
  std::vector<crdt::Record> records() {
    return list<crdt::Record>([&] { return crdt::Record{"t" + bytes(50), bytes(100)}; });
  }
  crdt::VersionVector vector() {
    crdt::VersionVector vector;
    for (std::uint64_t i = 0, count = below(4); i < count; ++i)
      vector.advance({i + 1}, 1 + below(9));
    return vector;
  }
  crdt::Change change() {
    crdt::Change change;
    for (std::uint64_t i = 0, count = below(4); i < count; ++i) {
      crdt::Delta delta;
      delta.after = {{{7}, 3}};
      delta.advance = {{{7}, 4 + i}};
      delta.written = {{"t/1/text", {{7}, 4 + i}, {9}, {{1, 2}, "U1"}, bytes(50)}};
      change.deltas.push_back({"k" + std::to_string(i), delta});
    }
    change.records = records();
    return change;
  }
  Swim swim() {
    Swim sent_message{static_cast<SwimKind>(below(6)),
                      static_cast<std::uint32_t>(number()),
                      {number()},
                      number() | 1,
                      flag(),
                      static_cast<std::uint32_t>(number()),
                      {}};
    sent_message.updates = list<MembershipUpdate>([&] {
      return MembershipUpdate{
          {number()}, number() | 1, static_cast<Liveness>(below(3)), {number()}, flag()};
    });
    return sent_message;
  }

  Offer offer() {
    const std::uint64_t from = number() >> 1;
    return {static_cast<std::uint32_t>(number()),
            from,
            from + below(1'000),
            flag(),
            list<crdt::Cursor>([&] { return crdt::Cursor{{number()}, number()}; }),
            list<DocumentHash>([&] { return DocumentHash{key(), number()}; }),
            keys()};
  }

  tests::SeededChoices choices_;
};

}  // namespace gossip
