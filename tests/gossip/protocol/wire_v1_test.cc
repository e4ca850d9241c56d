// Pins the bytes of every message of wire version 1, and the values that all releases must compute
// identically. The expected values must never change.
#include <gmock/gmock.h>
#include <gtest/gtest.h>

#include <cstdlib>
#include <filesystem>
#include <fstream>
#include <map>
#include <set>
#include <sstream>

#include "crdt/base/hash64.h"
#include "crdt/base/set_sketch.h"
#include "crdt/codec/compact_names.h"
#include "crdt/document/idempotency_marker.h"
#include "crdt/document/state_hash.h"
#include "crdt/document/version_hash.h"
#include "crdt/repository/keyspace.h"
#include "gossip/crypto/noise_hash.h"
#include "gossip/peer/peer.h"
#include "gossip/protocol/wire.h"
#include "gossip/roster/invitation.h"
#include "gossip/roster/join.h"
#include "gossip/swim/owner_selection.h"
#include "tests/support/gossip/frame_v1.h"
#include "tests/support/gossip/roster_entries.h"
#include "tests/support/places.h"

namespace gossip {
namespace {

namespace fs = std::filesystem;
using crdt::Bytes;
using crdt::BytesView;
using crdt::ReplicaId;
using testing::SizeIs;

const std::string kFolder = tests::source_dir() + "/tests/gossip/recorded/v1/";
const std::string kMessages = kFolder + "messages.txt";

constexpr ReplicaId kEpochA{0x0123456789abcdef};
constexpr ReplicaId kEpochB{0xfedcba9876543210};

crdt::Leaf leaf(const std::string& path, crdt::Dot dot, const std::string& value) {
  return {path, dot, {1'790'000'000'000'000}, {{11, 12}, "U0123"}, value};
}

// Returns a change to two documents and two records. It includes an idempotency marker and the
// removal of two siblings.
crdt::Change change() {
  crdt::Delta first;
  first.after = {{kEpochA, 3}, {kEpochB, 9}};
  first.advance = {{kEpochA, 6}};
  first.written = {leaf("t/1/text", {kEpochA, 4}, "disk full"),
                   leaf("t/1/state", {kEpochA, 5}, "red"),
                   leaf(crdt::marker_path({11, 12}), {kEpochA, 6}, Bytes(8, '\1'))};
  first.killed = {{kEpochA, 2}, {kEpochB, 9}};
  crdt::Delta second;
  second.advance = {{kEpochA, 1}, {kEpochB, 1}};
  second.written = {leaf("m/x", {kEpochB, 1}, "")};
  second.written.front().timestamp = {-5};
  second.written.front().origin = {{1, 2}, "U9"};
  return {{{"channel/T/C", first}, {"persona/T/U", second}}, {{"tkey", "value"}, {"x", ""}}};
}

crdt::Document document() {
  crdt::Document document;
  for (const crdt::DocumentDelta& part : change().deltas) {
    crdt::Delta delta = part.delta;
    delta.after = {};
    delta.killed.clear();
    document.apply(delta);
  }
  return document;
}

Compare compare(Compare::Step step) {
  return {step, 7, {1, ~std::uint64_t{0}}, "symbols", {1, 0xfffffffe}, {{"k", 5}}, {"tkey"}};
}

std::map<std::string, Message> messages() {
  std::map<std::string, Message> all{
      {"hello", Hello{1, kEpochA, 300, "north", 'n'}},
      {"hello-without-letter", Hello{1, kEpochB, 0, ""}},
      {"resume", Resume{2, {kEpochB, 70'000}}},
      {"linked", Linked{{kEpochA, kEpochB}, true}},
      {"push", Push{901, true, change()}},
      {"push-second-hand", Push{902, false, {{}, {{"tkey", "value"}}}}},
      {"pushed", Pushed{{900, 901, 5}}},
      {"offer", Offer{3, 10, 20, true, {{kEpochB, 4}}, {{"channel/T/C", 99}}, {"tkey", "x"}}},
      {"offer-of-nothing", Offer{4, 20, 20, false, {}, {}, {}}},
      {"expand", Expand{3}},
      {"resolved", Resolved{3, 20}},
      {"want", Want{{{"channel/T/C", {{kEpochA, 3}, {kEpochB, 9}}}, {"k", {}}}, {"tkey"}}},
      {"fragment", FragmentPart{"k", 0, true, encode(document().fragment({{kEpochA, 4}}))}},
      {"fragment-second-part", FragmentPart{"k", 1, true, "rest"}},
      {"fragment-unpacked", FragmentPart{"k", 1, false, Bytes(kPackedBytesMax, 'x')}},
      {"records", Records{{{"tkey", "value"}, {"x", ""}}}},
      {"ping", Ping{}},
      {"pong", Pong{}},
      {"lacking", Lacking{{"channel/T/C"}, {"tkey"}}},
  };
  const MembershipUpdate dead{{1}, 2, Liveness::kDead, {3}};
  const MembershipUpdate suspect{{4}, 5, Liveness::kSuspect, {6}};
  for (int kind = 0; kind <= static_cast<int>(SwimKind::kView); ++kind) {
    all["swim-" + std::to_string(kind)] =
        Swim{static_cast<SwimKind>(kind), 60'000, {77}, 65'536, kind % 2 == 0, 5, {dead, suspect}};
  }
  for (int step = 0; step <= static_cast<int>(Compare::Step::kAll); ++step) {
    all["compare-" + std::to_string(step)] = compare(static_cast<Compare::Step>(step));
  }
  return all;
}

std::map<std::string, Bytes> recorded_messages() {
  std::map<std::string, Bytes> all;
  std::ifstream file(kMessages);
  for (std::string name, bytes; file >> name >> bytes;) all[name] = crdt::from_hex(bytes);
  return all;
}

std::string as_version_one_reads(BytesView frame) {
  std::string text;
  for (const tests::MessageV1& message : tests::FrameDecoderV1().decode(frame))
    text += message.text + "\n";
  return text;
}

// Does nothing if the file exists.
void record_missing_messages() {
  if (fs::exists(kMessages)) return;
  std::ofstream file(kMessages);
  for (const auto& [name, message] : messages()) {
    file << name << " " << crdt::to_hex(encode(message)) << "\n";
  }
}

TEST(WireV1, HasARecordingOfEveryKindOfMessage) {
  if (std::getenv("MUSTER_RECORD_WIRE") != nullptr) record_missing_messages();
  std::set<std::size_t> kinds;
  for (const auto& [name, message] : messages()) kinds.insert(message.index());
  constexpr std::size_t kCameLater = 5;  // Inquiry, Holding, Addresses, Removal and BulletinStep.
  EXPECT_THAT(kinds, SizeIs(std::variant_size_v<Message> - kCameLater));
  EXPECT_THAT(recorded_messages(), SizeIs(messages().size()));
}

TEST(WireV1, RecordedMessagesDecodeToTheirOriginals) {
  const auto recorded = recorded_messages();
  for (const auto& [name, message] : messages()) {
    SCOPED_TRACE(name);
    crdt::ReceivedNames names;
    const auto read = decode_frame(recorded.at(name), names);
    ASSERT_TRUE(read) << read.error().message;
    EXPECT_EQ(*read, std::vector<Message>{message});
  }
}

TEST(WireV1, CurrentMessagesLookUnchangedToAVersionOnePeer) {
  const auto recorded = recorded_messages();
  for (const auto& [name, message] : messages()) {
    EXPECT_EQ(as_version_one_reads(encode(message)), as_version_one_reads(recorded.at(name)))
        << name;
  }
}

// Truncated BLAKE2b hashes of the files from when version 1 was frozen. Files may be added.
TEST(WireV1, RecordingsAreUnchanged) {
  const std::map<std::string, std::string> frozen{
      {"comparison_dialled.session", "7d4b2412a104b453"},
      {"comparison_dialling.session", "ef9c38c479650958"},
      {"document.capnp", "7b6a9a11e7f01f59"},
      {"first_contact_dialled.session", "a83c7a1346d263e2"},
      {"first_contact_dialling.session", "f1e23aebb45fe795"},
      {"lacking.session", "df271d6487cbd169"},
      {"messages.txt", "80e632fa5f4a7ac1"},
      {"repair.session", "6767d355a0927d48"},
      {"secure_channel.txt", "804a554f423939d5"},
      {"wire.capnp", "ff04d02b8aff8478"},
      {"without_membership.session", "afd29a448b513f14"},
  };
  for (const auto& [name, sum] : frozen) {
    std::ifstream file(kFolder + name);
    std::ostringstream text;
    text << file.rdbuf();
    EXPECT_EQ(crdt::to_hex(view_of(blake2b({text.str()})).substr(0, 8)), sum) << name;
  }
}

// --- Values that all releases must compute identically ---

std::string hex_of(std::uint64_t value) { return crdt::to_hex(crdt::big_endian(value)); }

std::string sum_of(BytesView bytes) {
  return crdt::to_hex(view_of(blake2b({bytes})).substr(0, 16));
}

TEST(WireV1, PinsTheHandshakePrologue) {
  EXPECT_EQ(link_prologue("test"), "muster wire 1 cluster test");
}

TEST(WireV1, PinsHashesOfDocumentsAndRecords) {
  const crdt::StateHash state = state_hash(document());
  const std::map<std::string, std::string> hashes{
      {"octets", hex_of(crdt::hash64("octets"))},
      {"context", hex_of(crdt::version_hash({{kEpochA, 3}, {kEpochB, 9}}))},
      {"state", hex_of(state.high) + hex_of(state.low)},
      {"leaves", hex_of(document().leaf_sum())},
      {"document", hex_of(crdt::document_hash("channel/T/C", document()))},
      {"record", hex_of(crdt::record_hash("tkey", BytesView("value")))},
      {"part", std::to_string(crdt::digest_part_of("channel/T/C"))},
      {"handled", crdt::marker_path({11, 12})},
  };
  const std::map<std::string, std::string> frozen{
      {"octets", "803fc1a120e2ea40"},
      {"context", "18777c58ee2c5624"},
      {"state", "88d5283af196867448c20a55835f51df"},
      {"leaves", "3c068dd8deee06aa"},
      {"document", "60e1224193c2d61c"},
      {"record", "f3e593e14925484b"},
      {"part", "31"},
      {"handled", "h/000000000000000b000000000000000c"},
  };
  EXPECT_EQ(hashes, frozen);
}

TEST(WireV1, PinsTheSketchOfASet) {
  crdt::SymbolSource source({1, 2, 0xfedcba9876543210});
  EXPECT_EQ(crdt::to_hex(encode(source.next(4))),
            "fedcba98765432139b00dbef03fedcba98765432127fd9aa9802"
            "0000000000000001e4d9717701fedcba9876543210e8819f4601");
}

TEST(WireV1, PinsTheChoiceOfOwner) {
  const std::vector<MemberId> members{{1}, {2}, {3}, {4}, {5}};
  std::string owners;
  for (const char* key : {"board/1", "board/2", "board/3", "reminder/1", "profile/U1", "x"}) {
    owners += std::to_string(owner_of(key, members)->value);
  }
  EXPECT_EQ(owners, "524312");
  EXPECT_EQ(hex_of(member_of(public_key_of(tests::identity("a"))).value), "4049502db92ca234");
}

TEST(WireV1, PinsRosterEntriesInvitationsAndJoining) {
  const tests::Admissions membership;
  const Member about = tests::member("b", RosterState::kJoining);
  const Permit permit = membership.permit(9);
  const auto record = [](const RosterEntry& entry) { return to_record(tests::kCluster, entry); };
  const Invitation withdrawal = withdraw(tests::kCluster, membership.operator_seed, permit.id);
  PreSharedKey secret;
  secret.bytes.fill(5);
  const std::map<std::string, std::string> sums{
      {"founder", sum_of(record(membership.founder()).value)},
      {"founder's key", sum_of(record(membership.founder()).key)},
      {"joined", sum_of(record(membership.joined(about, 9)).value)},
      {"permit", sum_of(encode(permit))},
      {"invitation", sum_of(to_record(tests::kCluster, Invitation(permit)).value)},
      {"withdrawal", sum_of(to_record(tests::kCluster, withdrawal).value)},
      {"hail", crdt::to_hex(join_preamble(permit.id))},
      {"joining key", sum_of(view_of(joining_key(secret, permit.id).bytes))},
      {"request", sum_of(encode(JoinRequest{permit, about, {}}))},
      {"answer", sum_of(encode(JoinAnswer{"", {{"r", "v"}}, {permit.operator_key}, secret, "s"}))},
  };
  const std::map<std::string, std::string> frozen{
      {"founder", "d80376f9b06b37b10c73f84b83988a09"},
      {"founder's key", "08a44ef4a7dc389a94fbc4aeae456465"},
      {"joined", "de7054447da6b9a9465bcd2045199c70"},
      {"permit", "6ffab790bd749207725a08878061d552"},
      {"invitation", "023c26cd88b854662ced40de843bfe22"},
      {"withdrawal", "f01798ad0cb6e14bfbb34335574bdaca"},
      {"hail", "00110109090909090909090909090909090909"},
      {"joining key", "19c7c022a09546646c42b878201368b1"},
      {"request", "08055116da95ebd4d1445caabb2f6207"},
      {"answer", "998311886e4a8962075dcde888aa6057"},
  };
  EXPECT_EQ(sums, frozen);
}

}  // namespace
}  // namespace gossip
