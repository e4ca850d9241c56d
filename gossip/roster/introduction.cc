#include "gossip/roster/introduction.h"

#include <algorithm>
#include <map>
#include <utility>

#include "crdt/base/byte_io.h"
#include "gossip/crypto/secure_channel.h"

namespace gossip {
namespace {

constexpr char kRecordsFollow = '\0';

}  // namespace

std::vector<crdt::Record> credentials_of(const Roster& roster, const PublicKey& node) {
  std::vector<crdt::Record> records = roster.lineage(node);
  if (records.empty()) return records;
  std::map<crdt::Bytes, crdt::Bytes, std::greater<>> short_forms;
  std::optional<crdt::Record> latest;
  for (Rotation& rotation : roster.keys().rotations()) {
    if (rotation.kept) latest = to_record(roster.cluster(), rotation);
    rotation.kept.reset();
    const crdt::Record record = to_record(roster.cluster(), rotation);
    short_forms.emplace(record.key, record.value);
  }
  std::ptrdiff_t place = 1;
  for (const auto& [key, value] : short_forms) {
    records.insert(records.begin() + std::min(place, std::ssize(records)), {key, value});
    place += 2;
  }
  // Only a full form shows that a removal is void.
  if (latest) records.push_back(std::move(*latest));
  return records;
}

crdt::Bytes introduce(const std::string& software, const std::vector<crdt::Record>& lineage) {
  crdt::Bytes payload = software;
  if (lineage.empty()) return payload;
  payload.push_back(kRecordsFollow);
  for (const crdt::Record& record : lineage) {
    const crdt::Bytes next =
        crdt::ByteWriter().length_prefixed(record.key).length_prefixed(record.value).take();
    if (payload.size() + next.size() > kHandshakePayloadBytesMax) break;
    payload += next;
  }
  return payload;
}

std::string_view software_in(crdt::BytesView payload) {
  return payload.substr(0, payload.find(kRecordsFollow));
}

std::vector<crdt::Record> records_in(crdt::BytesView payload) {
  const std::size_t software = software_in(payload).size();
  if (software == payload.size()) return {};
  std::vector<crdt::Record> records;
  crdt::ByteReader in(payload.substr(software + 1));
  while (!in.bad() && !in.at_end()) {
    crdt::Bytes key(in.length_prefixed());
    records.push_back({std::move(key), crdt::Bytes(in.length_prefixed())});
  }
  if (in.bad()) return {};
  return records;
}

}  // namespace gossip
