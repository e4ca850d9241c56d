// Reads Cap'n Proto messages. Each reader returns nullopt if its input is invalid or exceeds a
// limit.
#include <capnp/message.h>
#include <capnp/serialize-packed.h>
#include <capnp/serialize.h>

#include <algorithm>
#include <cstring>
#include <optional>

#include "crdt/base/bytes.h"
#include "crdt/codec/codec.h"
#include "crdt/repository/keyspace.h"
#include "gossip/protocol/capnp_data.h"
#include "gossip/protocol/capnp_wire.h"
#include "gossip/protocol/change_wire.h"
#include "gossip/protocol/wire.capnp.h"
#include "gossip/protocol/wire.h"

namespace gossip {
namespace {

using crdt::Bytes;
using crdt::BytesView;
using crdt::Error;
using crdt::Result;

std::optional<std::string> document_key(capnp::Data::Reader in) {
  std::string key = bytes_of(in);
  if (!crdt::keyspace::valid_document_key(key)) return std::nullopt;
  return key;
}

template <class List>
std::optional<std::vector<Bytes>> record_keys(List list) {
  if (list.size() > kListMax) return std::nullopt;
  std::vector<Bytes> keys;
  for (const auto key : list) {
    if (key.size() == 0 || key.size() > crdt::kRecordKeyBytesMax) return std::nullopt;
    keys.push_back(bytes_of(key));
  }
  return keys;
}

template <class List>
std::optional<std::vector<crdt::Record>> records_of(List list) {
  if (list.size() > kListMax) return std::nullopt;
  std::vector<crdt::Record> records;
  for (const auto record : list) {
    const auto key = record.getKey();  // Each getter call counts toward the traversal limit.
    const auto value = record.getValue();
    if (!record_fits(key.size(), value.size())) return std::nullopt;
    records.push_back({bytes_of(key), bytes_of(value)});
  }
  return records;
}

std::optional<FeatureVersions> read_features(capnp::List<wire::Feature>::Reader in) {
  if (in.size() > kFeaturesMax) return std::nullopt;
  FeatureVersions features;
  for (const auto feature : in) {
    if (feature.getName().size() > kFeatureNameBytesMax) return std::nullopt;
    features.emplace(bytes_of(feature.getName()), feature.getVersion());
  }
  return features;
}

std::optional<Message> read(wire::Message::Hello::Reader in) {
  auto features = read_features(in.getFeatures());
  if (!features || in.getRun() == 0 || in.getName().size() > kNameBytesMax) return std::nullopt;
  const char suffix = static_cast<char>(in.getLetter());
  return Hello{in.getVersion(),
               {in.getRun()},
               in.getHead(),
               bytes_of(in.getName()),
               suffix >= 'a' && suffix <= 'z' ? suffix : '\0',
               in.getKeepDays(),
               {in.getSigningMark(), in.getClusterMark()},
               *std::move(features)};
}

std::optional<Message> read(wire::Message::Resume::Reader in) {
  return Resume{in.getScan(),
                {{in.getCursor().getRun()}, in.getCursor().getSeq()},
                std::max<std::uint8_t>(in.getOffersMax(), 1),
                in.getHolds(),
                in.getItems(),
                in.getBareSymbols(),
                in.getTakesMissed()};
}

std::optional<Message> read(wire::Message::Linked::Reader in) {
  if (in.getRuns().size() > kListMax) return std::nullopt;
  const Feed feed = std::min(static_cast<Feed>(in.getFeed()), Feed::kGrafted);
  Linked linked{{}, in.getCatchingUp(), feed, in.getDoubled()};
  linked.signing_fingerprint = in.getSigningMark();
  linked.keep_days = in.getKeepDays();
  for (const std::uint64_t epoch : in.getRuns()) linked.epochs.push_back({epoch});
  return linked;
}

std::optional<Message> read(wire::Message::Offer::Reader in) {
  Offer offer{in.getScan(), in.getFrom(), in.getTo(), in.getTail(), {}, {}, {}};
  if (offer.to < offer.from || in.getSources().size() > kListMax ||
      in.getDocuments().size() > kListMax) {
    return std::nullopt;
  }
  for (const auto source : in.getSources()) {
    offer.sources.push_back({{source.getRun()}, source.getSeq()});
  }
  for (const auto document : in.getDocuments()) {
    std::optional<std::string> key = document_key(document.getKey());
    if (!key) return std::nullopt;
    offer.documents.push_back({std::move(*key), document.getHash()});
  }
  auto keys = record_keys(in.getRecords());
  if (!keys) return std::nullopt;
  offer.records = std::move(*keys);
  return offer;
}

std::optional<Message> read(wire::Message::Want::Reader in) {
  if (in.getDocuments().size() > kListMax) return std::nullopt;
  Want want;
  for (const auto document : in.getDocuments()) {
    std::optional<std::string> key = document_key(document.getKey());
    const Bytes encoded = bytes_of(document.getContext());
    Result<crdt::VersionVector> version = crdt::decode_version_vector(encoded);
    if (!key || !version) return std::nullopt;
    want.documents.push_back({std::move(*key), std::move(*version)});
  }
  auto keys = record_keys(in.getRecords());
  if (!keys) return std::nullopt;
  want.records = std::move(*keys);
  want.stored = in.getStored();
  return want;
}

std::optional<Message> read(wire::Message::Fragment::Reader in) {
  std::optional<std::string> key = document_key(in.getKey());
  if (!key || in.getBytes().size() > kFragmentPartMax) return std::nullopt;
  return FragmentPart{std::move(*key),         in.getIndex(),  in.getLast(),
                      bytes_of(in.getBytes()), in.getStored(), in.getMissed()};
}

std::optional<Message> read(wire::Message::Records::Reader in) {
  auto records = records_of(in.getRecords());
  if (!records) return std::nullopt;
  return Records{std::move(*records), in.getMissed()};
}

std::optional<Message> read(wire::Message::Lacking::Reader in) {
  if (in.getDocuments().size() > kListMax) return std::nullopt;
  Lacking lacking;
  for (const auto document : in.getDocuments()) {
    std::optional<std::string> key = document_key(document);
    if (!key) return std::nullopt;
    lacking.documents.push_back(std::move(*key));
  }
  auto keys = record_keys(in.getRecords());
  if (!keys) return std::nullopt;
  lacking.records = std::move(*keys);
  return lacking;
}

// Skips a message of an unknown kind, and an update with an unknown state.
std::optional<Message> read(wire::Message::Swim::Reader in, bool& known) {
  known = in.getKind() <= static_cast<std::uint8_t>(SwimKind::kView);
  if (!known || in.getIncarnation() == 0 || in.getNews().size() > kListMax) return std::nullopt;
  Swim swim{static_cast<SwimKind>(in.getKind()),
            in.getNumber(),
            {in.getTarget()},
            in.getIncarnation(),
            in.getReady(),
            in.getView(),
            {},
            in.getFeatureView(),
            in.getClock()};
  for (const auto update : in.getNews()) {
    auto features = read_features(update.getFeatures());
    if (!features || update.getIncarnation() == 0) return std::nullopt;
    const auto state = static_cast<Liveness>(update.getState());
    if (state > Liveness::kDead) continue;
    const MemberId member{update.getMember()};
    swim.updates.push_back({member,
                            update.getIncarnation(),
                            state,
                            {update.getBy()},
                            update.getReady(),
                            *std::move(features)});
  }
  return swim;
}

std::optional<Message> read(wire::Message::Holding::Reader in) {
  if (in.getMembers().size() > kListMax) return std::nullopt;
  Holding holding{{in.getOrigin()}, in.getNumber(), in.getHead(), {}};
  for (const std::uint64_t member : in.getMembers()) holding.members.push_back({member});
  return holding;
}

// Sets `known` to false for a kind of message that this release does not know.
std::optional<Message> read(wire::Message::Reader in, bool& known) {
  known = true;
  switch (in.which()) {
    case wire::Message::HELLO:
      return read(in.getHello());
    case wire::Message::RESUME:
      return read(in.getResume());
    case wire::Message::LINKED:
      return read(in.getLinked());
    case wire::Message::OFFER:
      return read(in.getOffer());
    case wire::Message::EXPAND:
      return Expand{in.getExpand().getScan(), in.getExpand().getFrom()};
    case wire::Message::RESOLVED:
      return Resolved{in.getResolved().getScan(), in.getResolved().getTo()};
    case wire::Message::WANT:
      return read(in.getWant());
    case wire::Message::FRAGMENT:
      return read(in.getFragment());
    case wire::Message::RECORDS:
      return read(in.getRecords());
    case wire::Message::PING:
      return Ping{};
    case wire::Message::PONG:
      return Pong{};
    case wire::Message::LACKING:
      return read(in.getLacking());
    case wire::Message::SWIM:
      return read(in.getSwim(), known);
    case wire::Message::INQUIRY:
      return Inquiry{
          {in.getInquiry().getOrigin()}, in.getInquiry().getNumber(), in.getInquiry().getSeq()};
    case wire::Message::HOLDING:
      return read(in.getHolding());
  }
  known = false;
  return std::nullopt;
}

// Copies a message into aligned words, because received bytes may be unaligned.
std::vector<capnp::word> words_of(BytesView bytes) {
  std::vector<capnp::word> words(bytes.size() / sizeof(capnp::word));
  if (!words.empty()) {  // memcpy() forbids null pointers, even for zero bytes.
    std::memcpy(static_cast<void*>(words.data()), bytes.data(), words.size() * sizeof(capnp::word));
  }
  return words;
}

using Decoded = Result<std::optional<Message>>;

capnp::ReaderOptions limits(std::size_t bytes) {
  capnp::ReaderOptions limits;
  // Allows each word to be read twice, with a margin for small messages.
  limits.traversalLimitInWords = 2 * bytes / sizeof(capnp::word) + 64;
  limits.nestingLimit = 8;  // The schema is four deep.
  return limits;
}

Decoded message_of(capnp::MessageReader& reader) {
  bool known = false;
  std::optional<Message> message = read(reader.getRoot<wire::Message>(), known);
  if (!message && known) return Error("a message is invalid or exceeds a limit");
  return message;
}

Decoded decode_unpacked(BytesView body) {
  if (body.size() % sizeof(capnp::word) != 0) return Error("a message is truncated");
  const std::vector<capnp::word> words = words_of(body);
  capnp::FlatArrayMessageReader reader(kj::arrayPtr(words.data(), words.size()),
                                       limits(body.size()));
  return message_of(reader);
}

Decoded decode_packed(BytesView body) {
  kj::ArrayInputStream in(data_of(body));
  capnp::word scratch[kPackedBytesMax / sizeof(capnp::word)];
  Decoded message = std::optional<Message>();
  bool has_trailing_bytes = false;
  {
    // The limit also bounds the unpacked size in advance. The reader's destructor throws if an
    // unreferenced segment is missing, which would leak a return value. It therefore runs first.
    capnp::PackedMessageReader reader(in, limits(kPackedBytesMax), scratch);
    message = message_of(reader);
    has_trailing_bytes = in.tryGetReadBuffer().size() > 0;
  }
  if (has_trailing_bytes) return Error("a message has trailing bytes");
  return message;
}

}  // namespace

Decoded decode_capnp(BytesView body, bool packed) {
  try {
    return packed ? decode_packed(body) : decode_unpacked(body);
  } catch (const kj::Exception& exception) {
    return Error(std::string("a message is malformed: ") + exception.getDescription().cStr());
  }
}

}  // namespace gossip
