#include "tests/work/counting_store.h"

#include <algorithm>
#include <cstdlib>
#include <new>

#include "crdt/repository/keyspace.h"

namespace {

std::int64_t allocations = 0;

}  // namespace

// These replace the allocator of the whole program, so it has no other tests.
void* operator new(std::size_t bytes) {
  ++allocations;
  void* memory = std::malloc(std::max<std::size_t>(bytes, 1));
  if (memory == nullptr) throw std::bad_alloc();
  return memory;
}
void operator delete(void* memory) noexcept { std::free(memory); }
void operator delete(void* memory, std::size_t) noexcept { std::free(memory); }

namespace tests::work {

crdt::Transaction& CountingStore::begin() {
  transaction_ = &ForwardingStore::begin();
  allocations_before_ = allocations;
  return *this;
}

void CountingStore::end_batch() {
  counts[kAllocations] += allocations - allocations_before_;
  counts[kLargestBatch] = std::max(counts[kLargestBatch], allocations - allocations_before_);
}

boost::system::result<void, node::CommitError> CountingStore::commit() {
  end_batch();
  return ForwardingStore::commit();
}

void CountingStore::abort() {
  end_batch();
  ForwardingStore::abort();
}

std::optional<crdt::BytesView> CountingStore::get(crdt::BytesView key) {
  ++counts[kRowsRead];
  return transaction_->get(key);
}

void CountingStore::put(crdt::BytesView key, crdt::BytesView value) {
  ++counts[kRowsWritten];
  transaction_->put(key, value);
}

void CountingStore::erase(crdt::BytesView key) {
  ++counts[kRowsWritten];
  transaction_->erase(key);
}

// A search that finds nothing counts as one row.
void CountingStore::scan(crdt::BytesView from, crdt::BytesView to, const Visitor& visit) {
  // These are keyspace::document_begin() and document_end() of one key.
  const bool is_document = from.starts_with(crdt::keyspace::documents()) && from.ends_with('\0') &&
                           to.size() == from.size();
  std::int64_t rows = 0;
  transaction_->scan(from, to, [&](crdt::BytesView key, crdt::BytesView value) {
    ++rows;
    return visit(key, value);
  });
  counts[kRowsRead] += std::max<std::int64_t>(rows, 1);
  if (is_document && rows > 0) ++counts[kDocuments];
}

std::optional<crdt::Bytes> CountingStore::last_key(crdt::BytesView from, crdt::BytesView to) {
  ++counts[kRowsRead];
  return transaction_->last_key(from, to);
}

}  // namespace tests::work
