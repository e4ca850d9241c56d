// The wire and storage encodings of documents.
//
// Any input that decodes must satisfy the codec's invariants, survive a round trip, and be safe to
// apply twice.
#include "crdt/codec/codec.h"
#include "crdt/codec/compact_delta.h"
#include "crdt/document/document.h"
#include "tests/support/fuzz_target.h"

namespace {

using crdt::BytesView;
using crdt::Delta;
using crdt::Document;

// The local document to which fuzzed input is applied.
Document some_document() {
  Delta delta;
  delta.advance = {{{7}, 2}};
  delta.written = {{"title", {{7}, 1}, {1}, {{1, 2}, "U1"}, "a title"},
                   {"t/0123456789abcdef/status", {{7}, 2}, {2}, {{3, 4}, "U2"}, "done"}};
  Document document;
  CHECK(document.apply(delta) == crdt::Applied::kApplied);
  return document;
}

void apply(const Delta& delta) {
  CHECK(crdt::fault_of(delta) == nullptr);
  for (Document document : {Document(), some_document()}) {
    const auto outcome = document.apply(delta);
    const auto context = document.version();
    if (outcome == crdt::Applied::kApplied) {
      CHECK(document.apply(delta) == crdt::Applied::kDuplicate);
    }
    CHECK(document.version() == context);
  }
}

void merge(const crdt::Fragment& fragment) {
  for (Document document : {Document(), some_document()}) {
    if (!document.merge(fragment)) continue;
    const auto context = document.version();
    static_cast<void>(document.merge(fragment));
    CHECK(document.version() == context);
  }
}

void read_compact(BytesView bytes) {
  crdt::ReceivedNames names;
  static_cast<void>(names.define(fuzz::take_piece(bytes)));
  crdt::ByteReader in(bytes);
  const auto delta = crdt::read_compact(in, names);
  if (!delta) return;
  apply(*delta);
  crdt::SentNames sent;
  crdt::DefinedNames defined_names;
  crdt::ReceivedNames received_names;
  crdt::ByteWriter out;
  crdt::write_compact(out, *delta, sent);
  CHECK(received_names.define(defined_names.take_definitions(sent)));
  const crdt::Bytes written = out.take();
  crdt::ByteReader again(written);
  const auto same = crdt::read_compact(again, received_names);
  CHECK(same && *same == *delta && again.at_end());
}

}  // namespace

FUZZ_TARGET(deltas) {
  const auto comes_back = [](const auto& decoded, auto decode) {
    const auto again = decode(crdt::encode(*decoded));
    CHECK(again && *again == *decoded);
  };
  // The corpus depends on these numbers.
  switch (fuzz::take_byte(bytes) % 6) {
    case 0:
      if (const auto delta = crdt::decode_delta(bytes)) {
        comes_back(delta, crdt::decode_delta);
        apply(*delta);
      }
      return;
    case 1:
      if (const auto fragment = crdt::decode_fragment(bytes)) {
        comes_back(fragment, crdt::decode_fragment);
        merge(*fragment);
      }
      return;
    case 2:
      if (const auto vector = crdt::decode_version_vector(bytes)) {
        comes_back(vector, crdt::decode_version_vector);
      }
      return;
    case 4:
      if (const auto group = crdt::decode_leaves(bytes)) {
        const auto again = crdt::decode_leaves(crdt::encode_leaves(*group));
        CHECK(again && *again == *group);
      }
      return;
    default:
      return read_compact(bytes);
  }
}
