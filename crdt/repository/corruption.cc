#include "crdt/repository/corruption.h"

#include "crdt/base/byte_io.h"
#include "crdt/codec/codec.h"

namespace crdt {

Bytes encode(const CorruptDocument& state) {
  ByteWriter out;
  out.number(state.found_in.value).number(state.header_lost).number(state.repaired);
  out.length_prefixed64(encode(state.known));
  for (const Bytes& peer : state.answered) out.length_prefixed64(peer);
  return out.take();
}

Result<CorruptDocument> decode_corrupt_document(BytesView bytes) {
  ByteReader in(bytes);
  CorruptDocument state;
  state.found_in.value = in.number();
  state.header_lost = in.number() != 0;
  state.repaired = in.number() != 0;
  Result<VersionVector> known = decode_version_vector(in.length_prefixed64());
  if (!known) return known.error();
  state.known = std::move(*known);
  while (!in.bad() && !in.at_end()) state.answered.emplace(in.length_prefixed64());
  if (in.bad()) return Error("the repair state of a damaged document is unreadable");
  return state;
}

}  // namespace crdt
