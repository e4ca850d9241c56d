// Set reconciliation: its item lists, and the stored documents that peers send afterwards.
//
// An item list must survive a round trip. For a document in the local storage layout, adopt() and
// merge() must produce the same state.
#include "gossip/protocol/reconciliation_wire.h"

#include "crdt/repository/repository.h"
#include "crdt/repository/stored_document.h"
#include "node/engine/memory_store.h"
#include "tests/support/fuzz_target.h"

namespace {

using crdt::BytesView;
using gossip::ItemList;

void read_names(BytesView bytes) {
  const auto incoming = gossip::decode_item_list(fuzz::take_piece(bytes));
  const ItemList before = incoming ? *incoming : ItemList();
  const auto named = gossip::decode_item_list(bytes, before);
  if (!named) return;
  const auto again = gossip::decode_item_list(gossip::encode(*named, before), before);
  CHECK(again && *again == *named);
}

struct EmptyStore {
  EmptyStore() {
    repository.use(store.begin());
    CHECK(repository.open());
    repository.begin_epoch({2});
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
  EmptyStore merges;
  const bool merged = merges.repository.merge("k", document->fragment(), {1}).has_value();
  if (!document->has_local_layout()) return;
  EmptyStore adopts;
  CHECK(merged && adopts.repository.import_rows("k", *document, {1}) == 1);
  CHECK(adopts.document() == merges.document());
  CHECK(adopts.repository.digest() == merges.repository.digest());
}

}  // namespace

FUZZ_TARGET(survey) {
  if (fuzz::take_byte(bytes) % 2 == 0) return read_names(bytes);
  read_document(bytes);
}
