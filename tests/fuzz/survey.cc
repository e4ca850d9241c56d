// What peers say in a survey, and the whole documents that follow it.
//
// What one side names comes back as it was. A document that lies as it does here is the same
// whether it is put down or merged.
#include "gossip/protocol/survey_wire.h"

#include "crdt/repository/repository.h"
#include "crdt/repository/stored_document.h"
#include "node/engine/memory_store.h"
#include "tests/fuzz/target.h"

namespace {

using crdt::BytesView;
using gossip::Named;

void read_names(BytesView bytes) {
  const auto heard = gossip::decode_named(fuzz::take_piece(bytes));
  const Named before = heard ? *heard : Named();
  const auto named = gossip::decode_named(bytes, before);
  if (!named) return;
  const auto again = gossip::decode_named(gossip::encode(*named, before), before);
  CHECK(again && *again == *named);
}

// A store that holds nothing yet.
struct Shelf {
  Shelf() {
    repository.use(store.begin());
    CHECK(repository.open());
    repository.begin_run({2});
  }

  const crdt::Document& document() {
    const auto held = repository.document("k");
    CHECK(held);
    return **held;
  }

  node::MemoryStore store;
  crdt::Repository repository;
};

void read_document(BytesView bytes) {
  const auto document = crdt::StoredDocument::read(bytes);
  if (!document) return;
  Shelf merges;
  const bool merged = merges.repository.merge("k", document->fragment(), {1}).has_value();
  if (!document->as_here()) return;
  Shelf adopts;
  CHECK(merged && adopts.repository.adopt("k", *document, {1}) == 1);
  CHECK(adopts.document() == merges.document());
  CHECK(adopts.repository.digest() == merges.repository.digest());
}

}  // namespace

FUZZ_TARGET(survey) {
  if (fuzz::take_byte(bytes) % 2 == 0) return read_names(bytes);
  read_document(bytes);
}
