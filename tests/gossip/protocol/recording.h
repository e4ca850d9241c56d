// A recording of the plaintext frames that one peer, "here", sent and received, and of its final
// documents.
//
// The text form lists the participants, the events and the final state, one per line:
//
//   here NAME ADDRESS IDENTITY EPOCH
//   peer NAME ADDRESS IDENTITY
//   at T made CHANGE          a local change, as the frame that pushes it
//   at T heard NAME FRAME     a received frame; a Hello in it starts a new link
//   at T said NAME FRAME      a sent frame
//   at T lost NAME            the link to NAME closed
//   at T ends
//   document KEY STATE
//   digest HASH
//
// T is in microseconds, and bytes are hexadecimal. A line that starts with # is the title.
#pragma once

#include <cstdint>
#include <map>
#include <memory>
#include <string>
#include <vector>

#include "tests/support/gossip/frame_v1.h"
#include "tests/support/gossip/mesh.h"

namespace gossip {

struct Recording {
  struct Member {
    std::string name;
    std::string address;
    PrivateKey identity;
  };
  enum class EventKind : std::uint8_t { kMade, kReceived, kSent, kLost, kEnds };
  struct Event {
    crdt::Instant at;
    EventKind what = EventKind::kMade;
    std::string name;
    crdt::Bytes bytes;
  };

  std::string title;
  Member here;
  crdt::ReplicaId epoch;
  std::vector<Member> peers;
  std::vector<Event> events;
  std::map<std::string, std::string> documents;  // State hashes, by document key.
  std::string digest;
};

[[nodiscard]] std::string to_text(const Recording& recording);
// Throws std::runtime_error if `text` is malformed.
[[nodiscard]] Recording recording_of(const std::string& text);

// Applies the settings that all peers of a recording share. The scrub, and with it the anti-entropy
// check, starts early.
void configure(Config& config);

// Records node 0 of a Mesh.
class Recorder {
 public:
  // May alter a frame before it is recorded and delivered.
  using Filter = std::function<crdt::Bytes(std::size_t from, std::size_t to, crdt::BytesView)>;

  Recorder(test::Mesh& mesh, std::string title, Filter filter = {});

  void cut(std::size_t node);      // Cuts the link between `node` and node 0.
  void restart(std::size_t node);  // REQUIRES node != 0
  [[nodiscard]] Recording finish(const std::vector<std::string>& keys);

 private:
  void note(Recording::EventKind what, std::size_t node, crdt::BytesView bytes);

  test::Mesh& mesh_;
  Recording recording_;
};

// The result of replaying a recording against the current Peer.
struct ReplayResult {
  std::map<std::string, std::string> documents;
  std::string digest;
  std::vector<std::string> notices;
  std::vector<crdt::Bytes> sent;  // The frames that the peer sent.
};
[[nodiscard]] ReplayResult play(const Recording& recording);

}  // namespace gossip
