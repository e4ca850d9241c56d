#include "gossip/protocol/wire.h"

#include <gmock/gmock.h>
#include <gtest/gtest.h>
#include <rapidcheck/gtest.h>

#include "crdt/base/byte_io.h"
#include "crdt/codec/codec.h"
#include "crdt/document/version_hash.h"
#include "crdt/repository/keyspace.h"
#include "tests/gossip/protocol/message_generator.h"
#include "tests/support/case_count.h"
#include "tests/support/crdt/choices.h"

namespace {

using crdt::Bytes;
using crdt::ReplicaId;
using namespace gossip;

constexpr std::size_t kKinds = std::variant_size_v<Message>;

// Decodes with an empty name table, as for the first frame of a link.
crdt::Result<std::vector<Message>> decode_frame(crdt::BytesView frame) {
  crdt::ReceivedNames names;
  return gossip::decode_frame(frame, names);
}

std::string refusal(crdt::BytesView frame) {
  const auto messages = decode_frame(frame);
  return messages ? "" : messages.error().message;
}

bool accepted(const Message& message) { return decode_frame(encode(message)).has_value(); }

bool within_limits(const std::vector<crdt::Record>& records) {
  return records.size() <= kListMax && std::all_of(records.begin(), records.end(), [](auto& one) {
           return !one.key.empty() && one.key.size() <= crdt::kRecordKeyBytesMax &&
                  one.value.size() <= crdt::kRecordValueBytesMax;
         });
}

bool within_limits(const std::vector<Bytes>& keys) {
  return keys.size() <= kListMax && std::all_of(keys.begin(), keys.end(), [](auto& key) {
           return !key.empty() && key.size() <= crdt::kRecordKeyBytesMax;
         });
}

template <class List>
bool document_keys_within_limits(const List& list) {
  return list.size() <= kListMax && std::all_of(list.begin(), list.end(), [](const auto& item) {
           return crdt::keyspace::valid_document_key(item.key);
         });
}

// The limits that every decoded message must satisfy, whatever the input.
struct WithinLimits {
  bool operator()(const Hello& m) const {
    return m.epoch.value != 0 && m.name.size() <= kNameBytesMax;
  }
  bool operator()(const Linked& m) const { return m.epochs.size() <= kListMax; }
  bool operator()(const Holding& m) const { return m.members.size() <= kListMax; }
  bool operator()(const Push& m) const {
    for (const crdt::DocumentDelta& part : m.change.deltas) {
      if (!crdt::decode_delta(crdt::encode(part.delta))) return false;
    }
    return m.seq != 0 && document_keys_within_limits(m.change.deltas) &&
           within_limits(m.change.records);
  }
  bool operator()(const Pushed& m) const { return m.seqs.size() <= kListMax; }
  bool operator()(const Offer& m) const {
    return m.from <= m.to && m.sources.size() <= kListMax &&
           document_keys_within_limits(m.documents) && within_limits(m.records);
  }
  bool operator()(const Want& m) const {
    return document_keys_within_limits(m.documents) && within_limits(m.records);
  }
  bool operator()(const FragmentPart& m) const {
    return crdt::keyspace::valid_document_key(m.key) && m.bytes.size() <= kFragmentPartMax;
  }
  bool operator()(const Records& m) const { return within_limits(m.records); }
  template <class Other>
  bool operator()(const Other&) const {
    return true;
  }
};

void expect_within_limits(const Bytes& frame) {
  const auto messages = decode_frame(frame);
  if (!messages) return;
  ASSERT_LE(messages->size(), kMessagesMax);
  for (const Message& message : *messages) ASSERT_TRUE(std::visit(WithinLimits{}, message));
}

RC_GTEST_PROP(Wire, EveryKindOfMessageRoundTrips, (std::uint64_t seed)) {
  MessageGenerator generator(seed);
  std::vector<Message> sent;
  Bytes frame;
  for (std::size_t kind = 0; kind < kKinds; ++kind) {
    sent.push_back(generator.message(kind));
    frame += encode(sent.back());
  }
  const auto received = decode_frame(frame);
  RC_ASSERT(received.has_value());
  RC_ASSERT(*received == sent);
}

TEST(Wire, AnEmptyFrameHoldsNothing) {
  const auto messages = decode_frame("");
  ASSERT_TRUE(messages);
  EXPECT_TRUE(messages->empty());
}

// --- Limits: the largest accepted value and the smallest refused one ---

TEST(Wire, MessagesPerFrameAreBounded) {
  const Bytes ping = encode(Ping{});
  Bytes frame;
  for (std::size_t i = 0; i < kMessagesMax; ++i) frame += ping;
  EXPECT_TRUE(decode_frame(frame));
  EXPECT_FALSE(decode_frame(frame + ping));
}

TEST(Wire, NamesAreBounded) {
  EXPECT_TRUE(accepted(Hello{1, {1}, 0, std::string(kNameBytesMax, 'n')}));
  EXPECT_FALSE(accepted(Hello{1, {1}, 0, std::string(kNameBytesMax + 1, 'n')}));
}

TEST(Wire, AnInvalidSuffixDecodesAsAbsent) {
  const auto messages = decode_frame(encode(Hello{1, {1}, 0, "n", '7'}));
  ASSERT_TRUE(messages.has_value());
  EXPECT_EQ(std::get<Hello>(messages->front()).suffix, '\0');
}

TEST(Wire, RefusesAZeroEpoch) { EXPECT_FALSE(accepted(Hello{1, {0}, 0, "n"})); }

TEST(Wire, ListsAreBounded) {
  const auto lists = [](std::size_t size) -> std::vector<Message> {
    const std::vector<Bytes> keys(size, "t");
    std::vector<crdt::DocumentDelta> deltas;
    for (std::size_t i = 0; i < size; ++i) deltas.push_back({"k" + std::to_string(i), {}});
    return {Linked{std::vector<ReplicaId>(size), false},
            Pushed{std::vector<std::uint64_t>(size)},
            Push{1, false, {std::move(deltas), {}}},
            Push{1, false, {{}, std::vector<crdt::Record>(size, {"t", ""})}},
            Offer{1, 0, 1, true, std::vector<crdt::Cursor>(size), {}, {}},
            Offer{1, 0, 1, true, {}, std::vector<DocumentHash>(size, {"k", 0}), {}},
            Offer{1, 0, 1, true, {}, {}, keys},
            Want{std::vector<DocumentVersion>(size, {"k", {}}), {}},
            Want{{}, keys},
            Records{std::vector<crdt::Record>(size, {"t", ""})}};
  };
  for (const Message& message : lists(kListMax)) EXPECT_TRUE(accepted(message)) << message.index();
  for (const Message& message : lists(kListMax + 1)) {
    EXPECT_FALSE(accepted(message)) << message.index();
  }
}

TEST(Wire, DocumentKeysAreBoundedAndHoldNoZero) {
  const auto messages = [](const std::string& key) -> std::vector<Message> {
    return {Push{1, false, {{{key, {}}}, {}}}, Offer{1, 0, 1, true, {}, {{key, 0}}, {}},
            Want{{{key, {}}}, {}}, FragmentPart{key, 0, true, ""}};
  };
  const std::string longest(crdt::keyspace::kDocumentKeyBytesMax, 'k');
  for (const Message& message : messages(longest)) EXPECT_TRUE(accepted(message));
  for (const std::string& key : {std::string(), longest + "k", std::string("a\0b", 3)}) {
    for (const Message& message : messages(key)) EXPECT_FALSE(accepted(message));
  }
}

TEST(Wire, RecordsAreBounded) {
  const auto messages = [](const Bytes& key, const Bytes& value) -> std::vector<Message> {
    return {Push{1, false, {{}, {{key, value}}}}, Records{{{key, value}}}};
  };
  const Bytes longest(crdt::kRecordKeyBytesMax, 't');
  const Bytes largest(crdt::kRecordValueBytesMax, 'v');
  for (const Message& message : messages(longest, largest)) EXPECT_TRUE(accepted(message));
  for (const Message& message : messages(longest + "t", "")) EXPECT_FALSE(accepted(message));
  for (const Message& message : messages("", "")) EXPECT_FALSE(accepted(message));
  for (const Message& message : messages("t", largest + "v")) EXPECT_FALSE(accepted(message));
  for (const Bytes& key : {Bytes(), longest + "t"}) {
    EXPECT_FALSE(accepted(Offer{1, 0, 1, true, {}, {}, {key}}));
    EXPECT_FALSE(accepted(Want{{}, {key}}));
  }
}

TEST(Wire, PartsOfFragmentsAreBounded) {
  EXPECT_TRUE(accepted(FragmentPart{"k", 0, true, Bytes(kFragmentPartMax, 'x')}));
  EXPECT_FALSE(accepted(FragmentPart{"k", 0, true, Bytes(kFragmentPartMax + 1, 'x')}));
}

TEST(Wire, RowsCountFromOneAndOffersGoForward) {
  EXPECT_FALSE(accepted(Push{0, false, {}}));
  EXPECT_TRUE(accepted(Offer{1, 5, 5, true, {}, {}, {}}));
  EXPECT_FALSE(accepted(Offer{1, 5, 4, true, {}, {}, {}}));
}

TEST(Wire, OneChangeTouchesADocumentOnce) {
  EXPECT_FALSE(accepted(Push{1, false, {{{"k", {}}, {"j", {}}, {"k", {}}}, {}}}));
}

// --- Malformed input ---

TEST(Wire, AFrameThatIsCutAnywhereButBetweenMessagesIsRefused) {
  MessageGenerator generator(1);
  for (std::size_t kind = 0; kind < kKinds; ++kind) {
    const Bytes whole = encode(generator.message(kind));
    for (std::size_t size = 1; size < whole.size(); ++size) {
      // A push starts with its name definitions.
      const auto cut = decode_frame(whole.substr(0, size));
      ASSERT_TRUE(!cut || cut->empty()) << "kind " << kind << " cut at " << size;
    }
  }
}

TEST(Wire, AnErrorInTheLastMessageRefusesTheWholeFrame) {
  EXPECT_FALSE(decode_frame(encode(Ping{}) + encode(Hello{1, {0}, 0, ""})));
}

TEST(Wire, MutatedFramesNeverDecodeBeyondTheLimits) {
  MessageGenerator generator(2);
  for (int i = 0; i < tests::case_count(20'000, 100'000); ++i) {
    Bytes frame = encode(generator.message(i % kKinds));
    if (generator.below(3) == 0) frame += encode(generator.message(generator.below(kKinds)));
    for (std::uint64_t left = 1 + generator.below(4); left > 0; --left) {
      const std::size_t at = generator.below(frame.size());
      switch (generator.below(4)) {
        case 0:
          frame[at] = static_cast<char>(frame[at] ^ 1 << generator.below(8));
          break;
        case 1:
          frame[at] = static_cast<char>(generator.below(256));
          break;
        case 2:
          frame.erase(at, 1 + generator.below(8));
          break;
        default:
          frame.insert(at, 1 + generator.below(8), static_cast<char>(generator.below(256)));
      }
      if (frame.empty()) break;
    }
    ASSERT_NO_FATAL_FAILURE(expect_within_limits(frame)) << "mutation " << i;
  }
}

TEST(Wire, RandomBytesNeverCrash) {
  MessageGenerator generator(3);
  for (int i = 0; i < 10'000; ++i) {
    Bytes body(generator.below(120), '\0');
    for (char& byte : body) byte = static_cast<char>(generator.below(256) & generator.below(256));
    const Bytes head{static_cast<char>(generator.below(6)), static_cast<char>(body.size())};
    ASSERT_NO_FATAL_FAILURE(expect_within_limits(head + body)) << "noise " << i;
  }
}

// Returns two future messages: one with an unknown union tag, one with an unknown first byte.
std::vector<Bytes> unknown_messages() {
  const Bytes ping = encode(Ping{});
  Bytes unknown = encode(Pong{});
  EXPECT_EQ(ping.size(), unknown.size());
  for (std::size_t i = 0; i < unknown.size(); ++i) {
    if (ping[i] != unknown[i]) unknown[i] = 99;  // Ping and Pong differ only in the tag.
  }
  return {unknown, "\x77\x03xyz"};
}

TEST(Wire, SkipsAndCountsAnUnknownMessageAndDecodesTheRest) {
  for (const Bytes& unknown : unknown_messages()) {
    crdt::ReceivedNames names;
    const auto read = read_frame(encode(Expand{1}) + unknown + encode(Expand{2}), names);
    ASSERT_TRUE(read);
    EXPECT_EQ(read->messages, (std::vector<Message>{Expand{1}, Expand{2}}));
    EXPECT_EQ(read->skipped, 1u);
  }
}

TEST(Wire, NameDefinitionsAreNotCountedAsSkipped) {
  crdt::ReceivedNames names;
  const auto read = read_frame(encode_names({}), names);
  ASSERT_TRUE(read);
  EXPECT_EQ(read->skipped, 0u);
}

TEST(Wire, SkipsUnknownSwimKindsAndUpdatesWithUnknownStates) {
  const MembershipUpdate dead{{1}, 2, Liveness::kDead, {3}};
  const MembershipUpdate later{{1}, 2, static_cast<Liveness>(9), {3}};
  const Swim known{SwimKind::kUpdates, 0, {}, 1, false, 0, {dead}};
  Swim sent_message = known;
  sent_message.updates = {later, dead, later};
  Swim unknown = known;
  unknown.kind = static_cast<SwimKind>(99);
  const auto messages = decode_frame(encode(unknown) + encode(sent_message));
  ASSERT_TRUE(messages);
  EXPECT_EQ(*messages, std::vector<Message>{known});
}

// memberlist #178: zero fields were forwarded, and made the update unreadable for later receivers.
TEST(Wire, SwimWithoutAnIncarnationIsRefused) {
  EXPECT_FALSE(decode_frame(encode(Swim{SwimKind::kUpdates, 0, {}, 0, false, 0, {}})));
  const MembershipUpdate updates{{1}, 0, Liveness::kDead, {3}};
  EXPECT_FALSE(decode_frame(encode(Swim{SwimKind::kUpdates, 0, {}, 1, false, 0, {updates}})));
}

TEST(Wire, UnknownMessagesCountAgainstTheFramesLimit) {
  for (const Bytes& unknown : unknown_messages()) {
    Bytes frame;
    for (std::size_t i = 0; i <= kMessagesMax; ++i) frame += unknown;
    EXPECT_FALSE(decode_frame(frame));
  }
}

// Packing encodes 2 KiB of zeros in two bytes. A frame of zeros must not unpack to a gigabyte.
TEST(Wire, RefusesAPackedMessageThatUnpacksBeyondTheLimit) {
  const auto claim = [](std::uint32_t words) {  // One segment of `words` zero words.
    Bytes packed("\x70", 1);
    for (int shift = 0; shift < 24; shift += 8) packed += static_cast<char>(words >> shift);
    for (std::uint32_t left = words; left > 0; left -= std::min(left, 256u)) {
      packed += Bytes(1, '\0') + static_cast<char>(std::min(left, 256u) - 1);
    }
    return Bytes(1, '\x01') + crdt::ByteWriter().varint(packed.size()).bytes(packed).take();
  };
  const std::uint32_t words = kPackedBytesMax / 8;
  EXPECT_NE(refusal(claim(words)).find("exceeds a limit"), std::string::npos);  // It was unpacked.
  EXPECT_NE(refusal(claim(1'000'000)).find("malformed"), std::string::npos);
}

TEST(Wire, MessagesOfEverySizeAroundThePackingLimitRoundTrip) {
  for (std::size_t keys = 1; keys < 60; ++keys) {  // Each key adds 160 bytes.
    const Want want{{}, std::vector<Bytes>(keys, Bytes(150, 'k'))};
    const auto messages = decode_frame(encode(want));
    ASSERT_TRUE(messages) << messages.error().message;
    EXPECT_EQ(*messages, std::vector<Message>{want});
  }
}

TEST(Wire, ShortMessagesArePackedAndLongOnesAreNot) {
  EXPECT_LE(encode(Ping{}).size(), 12u);
  EXPECT_LE(encode(Swim{SwimKind::kProbe, 60'000, {}, 90'000, true, ~0u, {}}).size(), 36u);
  EXPECT_LE(encode(Offer{9, 1'000, 1'003, true, {{{~std::uint64_t{0}}, 999}}, {}, {}}).size(), 48u);
  const FragmentPart part{"k", 0, true, Bytes(kFragmentPartMax, '\0')};
  EXPECT_GT(encode(part).size(), kFragmentPartMax);
  EXPECT_TRUE(accepted(part));
}

TEST(Wire, DifferentVersionVectorsHaveDifferentHashes) {
  EXPECT_EQ(crdt::version_hash({{{1}, 2}}), crdt::version_hash({{{1}, 2}}));
  EXPECT_NE(crdt::version_hash({}), crdt::version_hash({{{1}, 1}}));
  EXPECT_NE(crdt::version_hash({{{1}, 2}}), crdt::version_hash({{{2}, 1}}));
  EXPECT_NE(crdt::version_hash({{{1}, 2}}), crdt::version_hash({{{1}, 2}, {{2}, 1}}));
}

}  // namespace
