// Replays sessions that were recorded with wire version 1 (recorded/v1). Every later release must
// understand them and reach the same state.
//
// MUSTER_RECORD_WIRE=1 records the missing sessions of the current wire version. It never
// overwrites a recording.
#include <gmock/gmock.h>
#include <gtest/gtest.h>

#include <algorithm>
#include <chrono>
#include <cstdlib>
#include <filesystem>
#include <fstream>
#include <set>
#include <sstream>

#include "crdt/repository/keyspace.h"
#include "gossip/protocol/wire.h"
#include "tests/gossip/protocol/recording.h"
#include "tests/support/places.h"

namespace gossip {
namespace {

namespace fs = std::filesystem;
using crdt::Bytes;
using crdt::BytesView;
using test::Mesh;
using testing::HasSubstr;
using testing::IsSupersetOf;
using testing::Not;
using namespace std::chrono_literals;

const std::string kRecorded = tests::source_dir() + "/tests/gossip/recorded/";

// --- Recording ---

// Returns the first seed from `seed` on for which all other nodes dial node 0, or, unless
// `dialled`, node 0 dials them all.
std::uint64_t seed_of(std::size_t nodes, bool dialled, std::uint64_t seed) {
  for (;; ++seed) {
    const Mesh mesh(nodes, seed);
    const auto key = [&](std::size_t node) { return public_key_of(mesh.config(node).identity); };
    bool found = true;
    for (std::size_t node = 1; node < nodes; ++node) {
      found = found && (key(node) < key(0)) == dialled;
    }
    if (found) return seed;
  }
}

void configure_all(std::size_t, Config& config) { configure(config); }

const std::vector<std::string> kKeys{"channel/T/C1", "channel/T/C2", "channel/T/C3"};

void write_some(Mesh& mesh, std::size_t node, const std::string& word) {
  for (std::size_t i = 0; i < 2 * kKeys.size(); ++i) {
    const std::string& key = kKeys[i % kKeys.size()];
    mesh.write(node, key, "t/" + std::to_string(i / 2) + "/text", word + std::to_string(i));
    if (i % 4 == 1) mesh.remove(node, key, "t/0/text");
  }
}

Recording first_contact(bool dialled) {
  Mesh mesh(2, seed_of(2, dialled, 60), configure_all);
  Recorder recorder(mesh, "Two peers that differ meet, then change things at once.");
  write_some(mesh, 0, "a");
  write_some(mesh, 1, "b");
  EXPECT_TRUE(mesh.settle());
  write_some(mesh, 0, "c");
  write_some(mesh, 1, "d");
  EXPECT_TRUE(mesh.settle());
  mesh.pass(10s);
  EXPECT_TRUE(mesh.equal());
  return recorder.finish(kKeys);
}

Recording repair() {
  Mesh mesh(3, seed_of(3, true, 61), configure_all);
  Recorder recorder(mesh,
                    "Of three peers two are cut off in turn; changes go round, gaps are "
                    "filled, and one comes back as a new process.");
  EXPECT_TRUE(mesh.settle());
  write_some(mesh, 1, "a");
  recorder.cut(1);
  write_some(mesh, 1, "b");
  write_some(mesh, 0, "c");
  EXPECT_TRUE(mesh.settle());
  mesh.cut(1, 2);
  write_some(mesh, 2, "d");
  write_some(mesh, 1, "e");
  mesh.pass(5s);
  mesh.heal(0, 1);
  mesh.heal(1, 2);
  EXPECT_TRUE(mesh.settle());
  recorder.restart(2);
  write_some(mesh, 2, "f");
  EXPECT_TRUE(mesh.settle());
  mesh.pass(10s);
  EXPECT_TRUE(mesh.equal());
  return recorder.finish(kKeys);
}

// A record is corrupted between its offer and the answer.
Recording lacking() {
  Mesh mesh(2, seed_of(2, true, 62), configure_all);
  tests::FrameDecoderV1 decoder;
  bool corrupted = false;
  Recorder recorder(mesh, "A peer offers a record, and its disk spoils it before it is sent.",
                    [&](std::size_t from, std::size_t, BytesView frame) {
                      if (from == 0) return Bytes(frame);
                      for (const tests::MessageV1& message : decoder.decode(frame)) {
                        if (message.name != "offer" || std::exchange(corrupted, true)) continue;
                        mesh.flip_bit(1, crdt::keyspace::record("tspoilt"));
                      }
                      return Bytes(frame);
                    });
  mesh.insert(1, crdt::Record{"tspoilt", "value"});
  mesh.insert(1, crdt::Record{"tsound", "value"});
  write_some(mesh, 1, "a");
  mesh.pass(20s);
  return recorder.finish(kKeys);
}

// Emulates a release without SWIM, whose peers use Ping instead.
Recording without_membership() {
  Mesh mesh(2, seed_of(2, true, 63), configure_all);
  Recorder recorder(
      mesh, "Two peers that do not speak about who is alive.",
      [](std::size_t, std::size_t, BytesView frame) {
        Bytes passed;
        for (const tests::MessageV1& message : tests::FrameDecoderV1().decode(frame)) {
          if (message.name != "swim") passed += message.bytes;
        }
        return passed;
      });
  EXPECT_TRUE(mesh.settle());
  mesh.pass(20s);
  return recorder.finish(kKeys);
}

// Peer 1 silently loses documents that its cursors cover, and anti-entropy restores them.
Recording comparison(bool dialled) {
  Mesh mesh(2, seed_of(2, dialled, 64), configure_all);
  Recorder recorder(mesh, "A peer has lost some of what it held; a comparison finds it.");
  for (std::size_t i = 0; i < 40; ++i) {
    mesh.write(i % 2, "k" + std::to_string(i), "t/1/text", "v");
  }
  EXPECT_TRUE(mesh.settle());
  recorder.restart(1);
  mesh.alter(1, [](crdt::Transaction& txn) {
    for (const char* key : {"k3", "k4", "k17"}) {
      txn.erase(crdt::keyspace::document_header(key));
      txn.erase(crdt::keyspace::document_group(key, "t/1"));
    }
  });
  EXPECT_TRUE(mesh.settle());
  mesh.pass(2min);
  EXPECT_TRUE(mesh.equal());
  return recorder.finish({"k3", "k5"});
}

struct Scenario {
  std::string name;
  std::function<Recording()> record;
};

const std::vector<Scenario> kScenarios{
    {"first_contact_dialled", [] { return first_contact(true); }},
    {"first_contact_dialling", [] { return first_contact(false); }},
    {"repair", repair},
    {"lacking", lacking},
    {"without_membership", without_membership},
    {"comparison_dialled", [] { return comparison(true); }},
    {"comparison_dialling", [] { return comparison(false); }},
};

void record_missing() {
  const fs::path folder = kRecorded + "v" + std::to_string(kWireVersion);
  fs::create_directories(folder);
  for (const Scenario& scenario : kScenarios) {
    const fs::path file = folder / (scenario.name + ".session");
    if (!fs::exists(file)) std::ofstream(file) << to_text(scenario.record());
  }
}

// --- Replay ---

std::string text_of(const fs::path& path) {
  std::ifstream file(path);
  std::ostringstream text;
  text << file.rdbuf();
  return text.str();
}

std::vector<fs::path> sessions() {
  std::vector<fs::path> found;
  for (const auto& entry : fs::directory_iterator(kRecorded + "v1")) {
    if (entry.path().extension() == ".session") found.push_back(entry.path());
  }
  std::sort(found.begin(), found.end());
  return found;
}

std::set<std::string> names_of(const std::vector<Bytes>& frames) {
  std::set<std::string> names;
  tests::FrameDecoderV1 decoder;
  for (const Bytes& frame : frames) {
    for (const tests::MessageV1& message : decoder.decode(frame)) names.insert(message.name);
  }
  return names;
}

std::vector<Bytes> frames_of(const Recording& recording, Recording::EventKind what,
                             const std::string& name) {
  std::vector<Bytes> frames;
  for (const auto& event : recording.events) {
    if (event.what == what && (name.empty() || event.name == name)) frames.push_back(event.bytes);
  }
  return frames;
}

TEST(RecordedSession, VersionOneReplaysToTheSameState) {
  if (std::getenv("MUSTER_RECORD_WIRE") != nullptr) record_missing();
  ASSERT_GE(sessions().size(), kScenarios.size());
  for (const fs::path& path : sessions()) {
    SCOPED_TRACE(path.filename());
    const Recording recording = recording_of(text_of(path));
    const ReplayResult played = play(recording);
    EXPECT_EQ(played.documents, recording.documents);
    EXPECT_EQ(played.digest, recording.digest);
    EXPECT_THAT(played.notices, Not(testing::Contains(HasSubstr("dropped the link"))));
  }
}

// The current peer must send at least the recorded kinds of messages, readable by version 1.
TEST(RecordedSession, VersionOneIsAnsweredInVersionOne) {
  for (const fs::path& path : sessions()) {
    SCOPED_TRACE(path.filename());
    const Recording recording = recording_of(text_of(path));
    std::set<std::string> before;
    for (const auto& peer : recording.peers) {
      before.merge(names_of(frames_of(recording, Recording::EventKind::kSent, peer.name)));
    }
    EXPECT_THAT(play(recording).sent, Not(testing::IsEmpty()));
    EXPECT_THAT(names_of(play(recording).sent), IsSupersetOf(before));
  }
}

TEST(RecordedSession, VersionOneCoversEveryKindOfMessage) {
  std::set<std::string> incoming;
  for (const fs::path& path : sessions()) {
    const Recording recording = recording_of(text_of(path));
    for (const auto& peer : recording.peers) {
      incoming.merge(names_of(frames_of(recording, Recording::EventKind::kReceived, peer.name)));
    }
  }
  EXPECT_THAT(incoming, testing::UnorderedElementsAre("hello", "resume", "linked", "names", "push",
                                                      "pushed", "offer", "expand", "resolved",
                                                      "want", "fragment", "records", "ping", "pong",
                                                      "lacking", "swim", "compare"));
}

TEST(RecordedSession, RoundTripsThroughText) {
  const std::string text = text_of(sessions().front());
  EXPECT_EQ(to_text(recording_of(text)), text);
}

}  // namespace
}  // namespace gossip
