// Builds the Cap'n Proto form of each message.
#include <capnp/message.h>
#include <capnp/serialize-packed.h>
#include <capnp/serialize.h>

#include <cstring>
#include <type_traits>

#include "crdt/base/bytes.h"
#include "crdt/codec/codec.h"
#include "gossip/protocol/capnp_data.h"
#include "gossip/protocol/capnp_wire.h"
#include "gossip/protocol/wire.capnp.h"
#include "gossip/protocol/wire.h"

namespace gossip {
namespace {

using crdt::Bytes;

template <class Builder>
void set_features(Builder out, const FeatureVersions& features) {
  if (features.empty()) return;
  auto list = out.initFeatures(features.size());
  unsigned i = 0;
  for (const auto& [name, version] : features) {
    list[i].setName(data_of(name));
    list[i++].setVersion(version);
  }
}

void set(wire::Cursor::Builder out, const crdt::Cursor& cursor) {
  out.setRun(cursor.epoch.value);
  out.setSeq(cursor.seq);
}

template <class List>
void set_records(List list, const std::vector<crdt::Record>& records) {
  for (unsigned i = 0; i < records.size(); ++i) {
    list[i].setKey(data_of(records[i].key));
    list[i].setValue(data_of(records[i].value));
  }
}

template <class List>
void set_keys(List list, const std::vector<Bytes>& keys) {
  for (unsigned i = 0; i < keys.size(); ++i) list.set(i, data_of(keys[i]));
}

void build(wire::Message::Builder out, const Hello& hello) {
  auto to = out.initHello();
  to.setVersion(hello.version);
  to.setRun(hello.epoch.value);
  to.setHead(hello.head);
  to.setName(data_of(hello.name));
  to.setLetter(static_cast<std::uint8_t>(hello.suffix));
  to.setKeepDays(hello.keep_days);
  to.setSigningMark(hello.secrets.signing);
  to.setClusterMark(hello.secrets.cluster);
  set_features(to, hello.features);
}

void build(wire::Message::Builder out, const Resume& resume) {
  auto to = out.initResume();
  to.setScan(resume.scan);
  set(to.initCursor(), resume.cursor);
  to.setOffersMax(resume.offers_max);
  to.setHolds(resume.digest_hash);
  to.setItems(resume.items);
  to.setBareSymbols(resume.bare_symbols);
  to.setTakesMissed(resume.takes_missed);
}

void build(wire::Message::Builder out, const Linked& linked) {
  auto to = out.initLinked();
  to.setCatchingUp(linked.catching_up);
  to.setFeed(static_cast<std::uint8_t>(linked.feed));
  to.setDoubled(linked.duplicate_identity);
  to.setSigningMark(linked.signing_fingerprint);
  to.setKeepDays(linked.keep_days);
  auto epochs = to.initRuns(linked.epochs.size());
  for (unsigned i = 0; i < linked.epochs.size(); ++i) epochs.set(i, linked.epochs[i].value);
}

void build(wire::Message::Builder out, const Offer& offer) {
  auto to = out.initOffer();
  to.setScan(offer.scan);
  to.setFrom(offer.from);
  to.setTo(offer.to);
  to.setTail(offer.tail);
  auto sources = to.initSources(offer.sources.size());
  for (unsigned i = 0; i < offer.sources.size(); ++i) set(sources[i], offer.sources[i]);
  auto documents = to.initDocuments(offer.documents.size());
  for (unsigned i = 0; i < offer.documents.size(); ++i) {
    documents[i].setKey(data_of(offer.documents[i].key));
    documents[i].setHash(offer.documents[i].hash);
  }
  set_keys(to.initRecords(offer.records.size()), offer.records);
}

void build(wire::Message::Builder out, const Expand& expand) {
  auto to = out.initExpand();
  to.setScan(expand.scan);
  to.setFrom(expand.from);
}

void build(wire::Message::Builder out, const Resolved& resolved) {
  auto to = out.initResolved();
  to.setScan(resolved.scan);
  to.setTo(resolved.to);
}

void build(wire::Message::Builder out, const Want& want) {
  auto to = out.initWant();
  auto documents = to.initDocuments(want.documents.size());
  for (unsigned i = 0; i < want.documents.size(); ++i) {
    documents[i].setKey(data_of(want.documents[i].key));
    documents[i].setContext(data_of(crdt::encode(want.documents[i].version)));
  }
  set_keys(to.initRecords(want.records.size()), want.records);
  to.setStored(want.stored);
}

void build(wire::Message::Builder out, const FragmentPart& part) {
  auto to = out.initFragment();
  to.setKey(data_of(part.key));
  to.setIndex(part.index);
  to.setLast(part.last);
  to.setBytes(data_of(part.bytes));
  to.setStored(part.stored);
  to.setMissed(part.missed);
}

void build(wire::Message::Builder out, const Records& records) {
  auto to = out.initRecords();
  set_records(to.initRecords(records.records.size()), records.records);
  to.setMissed(records.missed);
}

void build(wire::Message::Builder out, const Lacking& lacking) {
  auto to = out.initLacking();
  auto documents = to.initDocuments(lacking.documents.size());
  for (unsigned i = 0; i < lacking.documents.size(); ++i) {
    documents.set(i, data_of(lacking.documents[i]));
  }
  set_keys(to.initRecords(lacking.records.size()), lacking.records);
}

void build(wire::Message::Builder out, const Ping&) { out.setPing(); }
void build(wire::Message::Builder out, const Pong&) { out.setPong(); }

void build(wire::Message::Builder out, const Swim& swim) {
  auto to = out.initSwim();
  to.setKind(static_cast<std::uint8_t>(swim.kind));
  to.setNumber(swim.number);
  to.setTarget(swim.target.value);
  to.setIncarnation(swim.incarnation);
  to.setReady(swim.ready);
  to.setView(swim.view);
  to.setFeatureView(swim.feature_view);
  to.setClock(swim.clock_ms);
  if (swim.updates.empty()) return;
  auto updates = to.initNews(swim.updates.size());
  for (unsigned i = 0; i < swim.updates.size(); ++i) {
    updates[i].setMember(swim.updates[i].member.value);
    updates[i].setIncarnation(swim.updates[i].incarnation);
    updates[i].setBy(swim.updates[i].by.value);
    updates[i].setState(static_cast<std::uint8_t>(swim.updates[i].state));
    updates[i].setReady(swim.updates[i].ready);
    set_features(updates[i], swim.updates[i].features);
  }
}

void build(wire::Message::Builder out, const Inquiry& inquiry) {
  auto to = out.initInquiry();
  to.setOrigin(inquiry.origin.value);
  to.setNumber(inquiry.number);
  to.setSeq(inquiry.seq);
}

void build(wire::Message::Builder out, const Holding& holding) {
  auto to = out.initHolding();
  to.setOrigin(holding.origin.value);
  to.setNumber(holding.number);
  to.setHead(holding.head);
  auto members = to.initMembers(holding.members.size());
  for (unsigned i = 0; i < holding.members.size(); ++i) members.set(i, holding.members[i].value);
}

}  // namespace

CapnpBody capnp_body(const Message& message) {
  // A message that is small enough to be packed fits here, which saves an allocation. Cap'n Proto
  // requires zeroed memory.
  capnp::word scratch[kPackedBytesMax / sizeof(capnp::word)];
  std::memset(static_cast<void*>(scratch), 0, sizeof(scratch));
  capnp::MallocMessageBuilder builder(kj::arrayPtr(scratch, std::size(scratch)));
  const auto root = builder.initRoot<wire::Message>();
  std::visit(
      [&](const auto& body) {
        if constexpr (requires { build(root, body); }) build(root, body);
      },
      message);
  const auto segments = builder.getSegmentsForOutput();
  const std::size_t size = capnp::computeSerializedSizeInWords(segments) * sizeof(capnp::word);
  const bool packed = size <= kPackedBytesMax;
  kj::VectorOutputStream out(size);
  if (packed) {
    capnp::writePackedMessage(out, segments);
  } else {
    capnp::writeMessage(out, segments);
  }
  return {bytes_of(out.getArray()), packed};
}

}  // namespace gossip
