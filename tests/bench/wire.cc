// Wire: bytes that one change to a channel takes between peers, against the unavoidable minimum
#include <algorithm>

#include "crdt/codec/codec.h"
#include "crdt/codec/compact_delta.h"
#include "gossip/crypto/link_cipher.h"
#include "gossip/protocol/wire.h"
#include "node/bench/load/chat_replica.h"
#include "node/state/records.h"
#include "tests/bench/stopwatch.h"
#include "tests/support/replica_cluster.h"

namespace {

using node::bench::ChatReplica;

constexpr std::uint64_t kTasks = 16;

// Overhead per part of a frame: its length, kind and tag (gossip/crypto/secure_channel.h).
constexpr double kEncryptionOverheadBytes = 2 + 1 + gossip::kTagBytes;

double size_of(const crdt::Bytes& bytes) { return static_cast<double>(bytes.size()); }
double size_of(const crdt::Record& record) { return size_of(record.key) + size_of(record.value); }

double values_of(const crdt::Delta& delta) {
  double size = 0;
  for (const crdt::Leaf& leaf : delta.written) size += size_of(leaf.value);
  return size;
}

// Returns the size of the document key and the path, which any encoding must send once. The
// idempotency marker's path is not counted, because it repeats the request id in the leaf's origin.
double key_and_path_bytes(const std::string& key, const crdt::Delta& delta) {
  return size_of(key) + size_of(delta.written.front().path);
}

// The sender's state for one direction of a link.
struct Line {
  crdt::SentNames sent;
  crdt::DefinedNames defined_names;

  // carry() returns the size of the delta and of the reference to its key. It sets `definitions` to
  // the size of the name definitions that the delta needed.
  double definitions = 0;
  double carry(const std::string& key, const crdt::Delta& delta) {
    crdt::ByteWriter out;
    sent.begin_message();
    sent.refer(out, key);
    crdt::write_compact(out, delta, sent);
    definitions = size_of(defined_names.take_definitions(sent));
    return size_of(out.take());
  }
};

// Returns the overhead of the push message and of encryption.
double framing_bytes(const std::string& key, const crdt::Delta& delta, std::uint64_t seq) {
  crdt::SentNames names;
  crdt::ByteWriter bare;
  names.begin_message();
  names.refer(bare, key);
  crdt::write_compact(bare, delta, names);
  const crdt::Change change{{{key, delta}}, {}};
  return size_of(gossip::encode_push(seq, true, change, names)) - size_of(bare.take()) +
         kEncryptionOverheadBytes;
}

void status_change() {
  bench::heading("one status change of a channel of 16 tasks with 3 writers");
  ChatReplica first(0x1111111111111111);
  ChatReplica second(0x2222222222222222);
  ChatReplica third(0x3333333333333333);
  first.add_tasks(kTasks, 1'000'000);
  second.learn_from(first);
  third.learn_from(first);
  std::uint64_t trigger = 0;
  for (int round = 0; round < 3; ++round) {
    const std::string status = round % 2 == 0 ? " !yellow" : " !red";
    for (std::uint64_t task = 1; task <= kTasks; ++task) {
      ChatReplica& writer = task % 3 == 0 ? first : task % 3 == 1 ? second : third;
      const crdt::Delta delta = writer.change(std::to_string(task) + status, ++trigger);
      for (ChatReplica* other : {&first, &second, &third}) {
        if (other != &writer) other->take(delta);
      }
    }
  }
  const std::string key = slack::fake::ChatHost().key_of(node::bench::channel_command("", 1));
  // Both other writers have made a change, so the delta carries three version vector entries.
  const auto by_second = [&](const std::string& text) {
    first.learn_from(second);
    third.learn_from(second);
    first.change("6" + text, ++trigger);
    third.change("7" + text, ++trigger);
    second.learn_from(first);
    second.learn_from(third);
    return second.change("5" + text, ++trigger);
  };
  Line line;
  const crdt::Delta early = by_second(" !done");
  const double first_bytes = line.carry(key, early) + line.definitions;
  bench::row("the first on a link", first_bytes, "bytes", 0, "with the definitions of its names");
  bench::row("of it key, path and values", key_and_path_bytes(key, early) + values_of(early),
             "bytes", 0, "cannot be done without");
  bench::row("the first without them",
             first_bytes - key_and_path_bytes(key, early) - values_of(early), "bytes", 0,
             "three replica ids, the author, the request");
  const crdt::Delta late = by_second(" !red");
  const double later_bytes = line.carry(key, late);
  CHECK(line.definitions == 0);
  CHECK(late.after.entries().size() == 3);
  bench::row("a later one", later_bytes, "bytes", 0, "all of it, names as references");
  bench::row("a later one without its values", later_bytes - values_of(late), "bytes", 64,
             "Yjs 26, Loro 84, Automerge 129 (without request, author, handled mark)");
  bench::row("frame and seal around it", framing_bytes(key, late, 1'000'000), "bytes", 26,
             "as the millionth row of its log");
  bench::row("as it would be stored", size_of(crdt::encode(late)), "bytes", 0,
             "crdt/codec/codec.h");
}

void costs() {
  bench::heading("what a push of it costs");
  ChatReplica writer(1);
  writer.add_tasks(kTasks, 1'000'000);
  const std::string key = slack::fake::ChatHost().key_of(node::bench::channel_command("", 1));
  std::vector<crdt::Change> changes;
  for (std::uint64_t i = 0; i < 1'024; ++i) {
    const std::string text =
        std::to_string(1 + i % kTasks) + (i / kTasks % 2 == 0 ? " !done" : " !red");
    changes.push_back({{{key, writer.change(text, i)}}, {{"t", crdt::Bytes(780, 'x')}}});
  }
  crdt::SentNames names;
  crdt::DefinedNames defined_names[2];
  crdt::Bytes encoded;
  const auto push = [&](std::uint64_t i) {
    encoded = gossip::encode_push(i + 1, true, changes[i % changes.size()], names);
    for (crdt::DefinedNames& link : defined_names) bench::keep(link.take_definitions(names));
  };
  bench::row("encode it for two links", bench::microseconds_of(push), "us", 0, "CPU time");
  const auto stored = [&](std::uint64_t i) {
    bench::keep(crdt::encode(changes[i % changes.size()].deltas.front().delta));
  };
  bench::row("encode its stored form", bench::microseconds_of(stored), "us", 0,
             "crdt/codec/codec.h");
  crdt::ReceivedNames received_names;
  crdt::DefinedNames new_link;
  push(0);
  CHECK(received_names.define(new_link.take_definitions(names)));
  const auto decode = [&](std::uint64_t) {
    bench::keep(gossip::decode_frame(encoded, received_names));
  };
  bench::row("decode it", bench::microseconds_of(decode), "us", 0, "");
  const crdt::Bytes bytes = crdt::encode(changes.front().deltas.front().delta);
  const auto decode_stored = [&](std::uint64_t) { bench::keep(crdt::decode_delta(bytes)); };
  bench::row("decode its stored form", bench::microseconds_of(decode_stored), "us", 0, "");
}

// Returns the bytes that each node has sent since `from`, an index into effects().
std::vector<double> sent_since(const tests::ReplicaCluster& cluster, std::size_t from) {
  std::vector<double> sent(cluster.size());
  for (std::size_t i = from; i < cluster.effects().size(); ++i) {
    const auto& [node, effects] = cluster.effects()[i];
    for (const node::LinkSend& send : effects.sends) sent[node] += size_of(send.bytes);
  }
  return sent;
}

void on_links() {
  bench::heading("the same among three nodes, sealed, with its two records");
  tests::ReplicaCluster cluster(3, 1);
  CHECK(cluster.settle());
  for (std::uint64_t i = 0; i < kTasks; ++i) cluster.type(i % 3, "add look at the orders table");
  for (int round = 0; round < 2; ++round) {
    const std::string status = round == 0 ? " !yellow" : " !red";
    for (std::uint64_t task = 1; task <= kTasks; ++task) {
      cluster.type(task % 3, std::to_string(task) + status);
    }
  }
  CHECK(cluster.settle());
  const std::size_t before = cluster.effects().size();
  cluster.submit(0, cluster.request(cluster.command("5 !done")));
  cluster.pump();
  const std::vector<double> at_once = sent_since(cluster, before);
  const std::size_t then = cluster.effects().size();
  cluster.pass(std::chrono::milliseconds(500));
  cluster.pump();
  const std::vector<double> later = sent_since(cluster, then);
  bench::row("pushed to each peer", at_once[0] / 2, "bytes", 0, "the delta and both records");
  bench::row("acknowledged by each peer", (at_once[1] + at_once[2]) / 2, "bytes", 0, "");
  bench::row("offered by source, and answered", (later[0] + later[1] + later[2]) / 3, "bytes", 0,
             "a link, 200 ms later; however many changes there were");
}

void records() {
  bench::heading("the records of such a change");
  ChatReplica channel(1);
  channel.add_tasks(kTasks, 1'000'000);
  const slack::SlashCommand command = node::bench::channel_command("5 !done", 99);
  const slack::fake::Served result = channel.handle(command);
  const crdt::Record timeline = node::timeline_record(slack::fake::ChatHost().key_of(command),
                                                      command.signed_at, command.id, result.entry);
  const crdt::Record request =
      node::request_record(channel.self(), 1, {result.reply, result.detail});
  bench::row("its timeline record", size_of(timeline), "bytes", 0, "key and value");
  bench::row("its request record", size_of(request), "bytes", 0,
             "key and value, the answer included");
}

}  // namespace

int main() {
  status_change();
  costs();
  records();
  on_links();
  return 0;
}
