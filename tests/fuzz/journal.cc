// The replay of a store's journal.
//
// Most pages get valid checksums and sequence numbers, so that the input reaches the code that
// follows those checks.
#include "node/engine/journal.h"
#include "crdt/base/checksum.h"
#include "node/engine/journal_rows.h"
#include "node/engine/memory_store.h"
#include "tests/support/fuzz_target.h"

FUZZ_TARGET(journal) {
  node::MemoryStore store;
  node::JournalRows rows(store);
  node::Journal journal(rows);
  CHECK(journal.create_file());
  const node::Journal::Position begin = journal.begin();
  node::Journal::Position next = begin;
  while (!bytes.empty() && next.seq < begin.seq + rows.pages()) {
    const std::uint8_t kind = fuzz::take_byte(bytes);
    const crdt::BytesView piece = fuzz::take_piece(bytes);
    crdt::Bytes page =
        crdt::big_endian(next.identity) + crdt::big_endian(next.seq) + crdt::big_endian(next.chain);
    page += static_cast<char>(kind & 3);
    page += static_cast<char>(piece.size() >> 8);
    page += static_cast<char>(piece.size() & 0xff);
    page += piece;
    page.resize(rows.kPageBytes - crdt::kChecksumBytes);
    crdt::append_checksum(page, 0);
    if (kind >= 0xf0) page[kind] ^= 1;
    CHECK(rows.write(next.seq % rows.pages(), page));
    CHECK(rows.sync());
    next = {
        next.identity, next.seq + (kind == 0xef ? 2 : 1),
        crdt::from_big_endian(crdt::BytesView(page).substr(page.size() - crdt::kChecksumBytes))};
  }
  std::uint64_t changes = 0;
  const auto replayed =
      journal.replay(begin, [&](crdt::BytesView key, std::optional<crdt::BytesView>) {
        CHECK(!key.empty());
        ++changes;
      });
  if (!replayed || journal.room() == 0) return;
  node::Journal::Batch batch;
  batch.add("k", "v");
  CHECK(journal.append(batch));
  std::uint64_t after = 0;
  CHECK(journal.replay(begin, [&](crdt::BytesView, std::optional<crdt::BytesView>) { ++after; }));
  CHECK(after == changes + 1);
}
